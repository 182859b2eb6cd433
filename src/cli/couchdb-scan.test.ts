// The failures of a scan, from a stand-in server. scripts/databases tests the scan against a real CouchDB.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { fixturePath } from '../base/testing/fixtures';
import { openDatabase } from './couchdb-client';
import { scanDatabase } from './couchdb-scan';

const recorded = (name: string) => readFileSync(fixturePath('couchdb', name), 'utf8');

/** Serves one good page of changes, and leaves the next one to `fail`. */
async function serve(fail: (response: ServerResponse) => unknown) {
  const paths: string[] = [];
  const server = createServer(({ url = '' }, response) => {
    paths.push(url);
    if (url.includes('_bulk_get')) response.end(recorded('all.bulk_get.json'));
    else if (url.endsWith('since=0'))
      response.end(recorded('all.changes-bare.json').replace('"pending":0', '"pending":5'));
    else fail(response);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return { paths, read: openDatabase(`http://127.0.0.1:${(server.address() as AddressInfo).port}/lists/`) };
}

it.each<[string, (response: ServerResponse) => unknown]>([
  ['the connection dropped', (response) => response.write('{"results":[', () => response.destroy())],
  ['the response is cut off', (response) => response.end('{"results":[]}')],
  ['the server redirects', (response) => response.writeHead(307, { location: '/elsewhere' }).end()],
  ['HTTP status 500', (response) => response.writeHead(500).end()],
])('a scan is unfinished, and says "%s"', async (message, fail) => {
  const { paths, read } = await serve(fail);
  const { conflicts, unfinished } = await scanDatabase(read);
  expect(conflicts.length).toBeGreaterThan(0);
  expect(unfinished).toContain(message);
  expect(paths).not.toContain('/elsewhere');
});

it('a scan drops a conflict that is resolved while it runs', async () => {
  const keysAfter = async (results: readonly object[]) => {
    const { read } = await serve((response) => response.end(JSON.stringify({ results, last_seq: 'end', pending: 0 })));
    return (await scanDatabase(read)).conflicts.map(({ key }) => key);
  };
  const [resolved, ...others] = await keysAfter([]);

  expect(others).not.toEqual([]);
  expect(await keysAfter([{ id: resolved, changes: [{ rev: '3-a1' }] }])).toEqual(others);
});

it('a scan is unfinished at its limit', async () => {
  const { read } = await serve((response) => response.end());
  const { conflicts, unfinished } = await scanDatabase(read, { maxConflicts: 3 });
  expect(conflicts).toHaveLength(3);
  expect(unfinished).toContain('limit is 3 conflicts');
});

it.each(['ann:secret@localhost/lists', 'http://ann:12/secret@localhost/lists', 'http://ann:secret@localhost/'])(
  'the address %s is rejected without being repeated',
  (address) => expect(() => openDatabase(address)).toThrow(/^--couchdb takes(?!.*secret)/),
);
