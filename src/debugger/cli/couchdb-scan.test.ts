// The failures of a scan, from a stand-in server. scripts/suites/databases tests the scan against a real CouchDB.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { longIntegers } from '#base/testing/long-integers.ts';
import { openDatabase } from './couchdb-client';
import { scanDatabase } from './couchdb-scan';

const recorded = (name: string) => readFileSync(fixturePath('couchdb', name), 'utf8');

/** Serves one good page of changes, and leaves the next one to `fail`. */
async function serve(fail: (response: ServerResponse) => unknown) {
  const paths: string[] = [];
  const server = createServer(({ url = '' }, response) => {
    paths.push(url);
    if (url.includes('_bulk_get')) response.end(recorded('all.bulk_get.json'));
    else if (url.endsWith('/_all_docs')) response.end('{"rows":[]}');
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
  ['may not read it, or the account is locked', (response) => response.writeHead(403).end()],
  ['rejected 5 attempts', (response) => response.writeHead(429, { 'retry-after': '0' }).end()],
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

it('a scan repeats a request after a 429', async () => {
  const statuses = [429, 429];
  const end = JSON.stringify({ results: [], last_seq: 'end', pending: 0 });
  const { read } = await serve((response) =>
    response.writeHead(statuses.pop() ?? 200, { 'retry-after': '0' }).end(end),
  );
  expect((await scanDatabase(read)).unfinished).toBeUndefined();
  expect(statuses).toEqual([]);
});

it('a scan repeats a request whose connection was closed before a response', async () => {
  let attempts = 0;
  const end = JSON.stringify({ results: [], last_seq: 'end', pending: 0 });
  const { read } = await serve((response) => (++attempts === 1 ? response.destroy() : response.end(end)));
  expect((await scanDatabase(read)).unfinished).toBeUndefined();
});

/** Scans seven documents with the leaves 2-a and 2-b, and accepts responses of up to 1 MiB. */
async function scanLeaves(rowOf: (id: string, rev: string) => object) {
  const changed = [...'abcdefg'].map((id) => ({ id, changes: [{ rev: '2-b' }, { rev: '2-a' }] }));
  const server = createServer(async (request, response) => {
    if (request.method === 'GET') return response.end(JSON.stringify({ results: changed, last_seq: 7, pending: 0 }));
    if (request.url?.endsWith('/_all_docs')) return response.end('{"rows":[]}');

    const { docs } = (await json(request)) as { docs: { id: string; rev: string }[] };
    return response.end(JSON.stringify({ results: docs.map(({ id, rev }) => ({ id, docs: [rowOf(id, rev)] })) }));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return scanDatabase(openDatabase(`http://127.0.0.1:${(server.address() as AddressInfo).port}/lists`, 1));
}

it('a scan halves a batch whose response is too large, and counts possible deletes', async () => {
  const scanWith = (length: number) =>
    scanLeaves((_id, _rev) => ({
      ok: { _id, _rev, ...(_rev === '2-a' ? { _deleted: true } : { text: 'x'.repeat(length) }) },
    }));
  expect(await scanWith(400_000)).toMatchObject({
    conflicts: [],
    unfinished: undefined,
    deletes: { keys: [...'abcdefg'] },
  });
  await expect(scanWith(2 ** 20)).rejects.toThrow('larger than 1 MiB');
});

it.each(['2-a', '1-f'])('a scan says that the server failed to read revision %s', async (failing) => {
  const { conflicts } = await scanLeaves((id, rev) =>
    rev === failing
      ? { error: { id, rev, error: 'internal_fabric_error', reason: 'timeout' } }
      : { ok: { _id: id, _rev: rev, _revisions: { start: 2, ids: [rev.slice(2), 'f'] } } },
  );
  expect(conflicts[0]?.incomplete).toContain('The server failed to read "a"');
});

it('a scan keeps every digit of long integers', async () => {
  const integers = await longIntegers(1);
  const changes = { results: [{ id: 'doc', changes: [{ rev: '2-b' }, { rev: '2-a' }] }], last_seq: 1, pending: 0 };
  const leaves = ['2-b', '2-a'].map((rev) => `{"ok":{"_id":"doc","_rev":"${rev}","owners":[${integers}]}}`);
  const server = createServer(({ url = '' }, response) => {
    if (url.includes('_bulk_get')) response.end(`{"results":[{"id":"doc","docs":[${leaves}]}]}`);
    else response.end(JSON.stringify(url.includes('_changes') ? changes : { rows: [] }));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());

  const { port } = server.address() as AddressInfo;
  const { conflicts } = await scanDatabase(openDatabase(`http://127.0.0.1:${port}/lists`));

  expect(Object(conflicts[0]?.siblings[0]).owners.map(String)).toEqual(integers);
});
