// Integers of 16 to 20 digits keep every digit on their way through each reader of data and back out. Conflict files
// and the scan of a database have the same test in src/debugger.
import { describe, expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { expectSync } from '#base/maybe-promise.ts';
import { longIntegers } from '#base/testing/long-integers.ts';
import { sweep } from '#base/testing/sweep.ts';
import { exportFiles } from '#store/storage/import-export/export-files.ts';
import { diskFromFiles, openEngineSync } from '../../cluster/conductor/disk-images/leveldb-files';
import { create, replay } from '../../lab/node-lab';
import { captureRun, parseRun, serialiseRun } from '../../lab/runs/run-file';
import { readConflictExport } from '../data/database-export';
import { keysAsCsv, keysAsJson } from '../data/ringside-format';
import { parseHistory } from '../histories/history-file';
import { detectFile, type FileContent } from './detect-file';

const integersIn = (text: string): readonly string[] => [...new Set(text.match(/-?\d{16,}/g))];

const multipart = (...bodies: readonly string[]): string =>
  `${bodies.map((body) => `\r\n--B\r\nContent-Type: application/json\r\n\r\n${body}`).join('')}\r\n--B--\r\n`;

const leaves = (n: string): readonly string[] =>
  ['b', 'c'].map((rev) => `{"_id":"doc","_rev":"2-${rev}","owner":${n},"title":"${rev}"}`);

const bulkGet = (n: string): string =>
  `{"results":[{"id":"doc","docs":[${leaves(n).map((leaf) => `{"ok":${leaf}}`)}]}]}`;

function levelDbWith(value: string): FileContent {
  const disk = diskFromFiles([]);
  const engine = openEngineSync(disk);
  expectSync(engine.append([{ key: utf8('a'), value: utf8(value) }]));
  expectSync(engine.close());
  return expectSync(exportFiles(disk)).map(([name, bytes]) => [name, bytes]);
}

const CONFLICT_EXPORTS: Readonly<Record<string, (n: string) => string>> = {
  'CouchDB’s _bulk_get': bulkGet,
  'CouchDB’s multipart leaves': (n) => multipart(...leaves(n)),
  'PouchDB’s console output': (n) =>
    `[${['b', 'c'].map((rev) => `{ ok: { _id: 'doc', _rev: '2-${rev}', owner: ${n} } }`)}]`,
  'Riak’s siblings': (n) => multipart(`{"owner":${n}}`, '{"owner":1}'),
};

const IMPORTS: Readonly<Record<string, (n: string) => string | FileContent>> = {
  ...CONFLICT_EXPORTS,
  'a JSON list': (n) => `[{"id":${n},"replyTo":${n},"text":"a"}]`,
  'a JSON object': (n) => `{"a":{"owners":[${n}]}}`,
  'JSON pairs': (n) => `[["a",${n}]]`,
  'JSON Lines': (n) => `{"id":${n},"text":"a"}\n{"id":1,"text":${n}}`,
  'a CSV file': (n) => `id,replyTo\n${n},${n}\n1,2`,
  'JSON in a CSV cell': (n) => `id,owners\na,[${n}]`,
  'Ringside’s JSON': (n) => `{"format":"ringside-data","version":1,"keys":[{"key":"a","value":${n}}]}`,
  'Ringside’s CSV': (n) => `key,type,value\na,json,${n}\nb,json,[${n}]`,
  'a Riak value': (n) => `HTTP/1.1 200 OK\r\nX-Riak-Vclock: a\r\nContent-Type: application/json\r\n\r\n{"owner":${n}}`,
  'DynamoDB items': (n) => `{"Items":[{"id":{"N":"${n}"},"owners":{"NS":["${n}"]}}]}`,
  'a LevelDB folder': (n) => levelDbWith(`{"owner":${n}}`),
};

/** Each is a read that returns the integer. */
const HISTORIES: Readonly<Record<string, (n: string) => string>> = {
  EDN: (n) => `{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value ${n}; a comment\n}`,
  JSON: (n) => `[{"process":0,"type":"invoke","f":"read"},{"process":0,"type":"ok","f":"read","value":${n}}]`,
  'history.txt': (n) => `0\t:invoke\t:read\tnil\n0\t:ok\t:read\t${n}`,
};

function importedEntries(content: string | FileContent) {
  const file = detectFile('data', typeof content === 'string' ? utf8(content) : content);
  if (file.is !== 'data') throw new Error(`it is a ${file.is}`);
  return file.data.read({}).entries.map(({ key, values }) => ({ key, values }));
}

describe.each(sweep({ whole: 20, sample: 1 }))('every digit survives (seed %i)', (seed) => {
  it.each(Object.entries(IMPORTS))('an import of %s, and its exports', async (_name, fileWith) => {
    for (const n of await longIntegers(seed)) {
      const entries = importedEntries(fileWith(n));
      for (const exported of [keysAsJson(entries), keysAsCsv(entries)]) {
        expect(integersIn(exported)).toEqual([n]);
        expect(importedEntries(exported)).toEqual(entries);
      }
    }
  });

  it.each(Object.entries(CONFLICT_EXPORTS))('a conflict from %s', async (_name, exportWith) => {
    for (const n of await longIntegers(seed)) {
      const owner = Number.isSafeInteger(Number(n)) ? Number(n) : n;
      expect(readConflictExport(exportWith(n))?.conflicts[0]?.siblings[0]).toMatchObject({ owner });
    }
  });

  it.each(Object.entries(HISTORIES))('a history in %s, and its initial value', async (_name, historyWith) => {
    for (const n of await longIntegers(seed)) {
      const { file, check } = parseHistory({ format: 'jepsen', text: historyWith(n) });
      expect(integersIn(JSON.stringify(file))).toEqual([n]);
      expect(check?.(n).verdict.valid, n).toBe(true);
      expect(check?.(String(BigInt(n) + 1n)).verdict.valid, n).toBe(false);
    }
  });

  it('a double that a program has stored stays a double in runs and exports', async () => {
    const doubles = (await longIntegers(seed)).map(Number);
    const lab = await create({ nodes: 3 }, { seed });
    await lab.put('doubles', doubles);
    const replayed = await replay(parseRun(serialiseRun(await captureRun(lab))));
    expect(await replayed.traceHash()).toBe(await lab.traceHash());
    await Promise.all([lab.close(), replayed.close()]);

    const stored = [{ key: 'doubles', values: [doubles] as const }];
    expect(importedEntries(keysAsJson(stored))).toEqual(stored);
    expect(importedEntries(keysAsCsv(stored))).toEqual(stored);
  });
});
