// Tests that exported keys and values import unchanged, and that imports are ordinary requests in the run.
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { expectSync } from '#base/maybe-promise.ts';
import { exportFiles } from '#store/storage/import-export/export-files.ts';
import { diskFromFiles, openEngineSync } from '../../cluster/conductor/disk-images/leveldb-files';
import type { Lab, PlainValue } from '../../lab/api/lab-api';
import { create } from '../../lab/node-lab';
import type { Entry } from '../data/data-file';
import { exportAllDisks } from '../data/key-export';
import { putEntries } from '../data/put-entries';
import { keysAsCsv, keysAsJson } from '../data/ringside-format';
import { type StoredKey, storedKeysOnDisks } from '../data/stored-keys';
import { detectFile } from './detect-file';

const storedIn = async (lab: Lab): Promise<readonly StoredKey[]> =>
  storedKeysOnDisks(await exportAllDisks(lab), lab.config);
const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);

const AWKWARD: readonly (readonly [string, PlainValue])[] = [
  ['<img src=x onerror=alert(1)>', '</script><script>alert(1)</script>'],
  ['=cmd|calc!A1', '=HYPERLINK("http://x","y")'],
  ["'=1+1", "''=1+1"],
  ['@sum', '\t-1'],
  ['quotes " \' `', 'a "b", c\r\nd\re;f\ng '],
  [' spaces ', ''],
  ['__proto__', { __proto__x: 1, constructor: ['`$ {x}`'] }],
  ['bytes', Uint8Array.of(0, 255, 10)],
  ['none', new Uint8Array(0)],
  ['number', -5.5],
  ['digits', '0012'],
  ['null', null],
  ['yes', true],
  ['人 🜁', '\u2028 \u202e abc'],
];

async function entriesIn(file: Uint8Array): Promise<readonly Entry[]> {
  const opened = detectFile('x', file);
  if (opened.is !== 'data') throw new Error(opened.is);
  const { entries, skipped } = opened.data.read({});
  expect(skipped).toEqual([]);
  return entries;
}

async function storedAfter(entries: readonly Entry[]): Promise<readonly StoredKey[]> {
  const lab = await create({ nodes: 4 }, { seed: 2 });
  expect(await putEntries(lab, 'phone', entries)).toEqual({ stored: entries.length, rejected: [] });
  await lab.whenIdle();
  const stored = await storedIn(lab);
  await lab.close();
  return stored;
}

const inOrder = (stored: readonly StoredKey[]): readonly StoredKey[] =>
  stored.map(({ key, values: [first, ...others] }) => ({
    key,
    values: [first, ...others].sort((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1)) as never,
  }));

it('JSON and CSV exports round-trip special characters, siblings and data on a dead node', {
  tags: 'long',
}, async () => {
  const lab = await create({ nodes: 5 }, { seed: 7 });
  for (const [key, value] of AWKWARD) await lab.put(key, value);
  await lab.put('cart', ['pen']);
  await lab.put('cart', ['ink']);
  await lab.put('gone', 1);
  await lab.delete('gone', { context: (await lab.get('gone')).context ?? '' });
  await lab.whenIdle();
  await lab.kill('n1');
  const stored = await storedIn(lab);
  await lab.close();
  expect(new Map(stored.map(({ key, values }) => [key, values[0]]))).toEqual(
    new Map([...AWKWARD, ['cart', expect.anything()]]),
  );
  const csv = keysAsCsv(stored);
  expect(csv.match(/(?<=^|,)"?[=+@-].*/gm)).toEqual(['-5.5']);
  for (const text of [
    keysAsJson(stored),
    csv,
    csv
      .replaceAll(/,(text|json|bytes),/g, ';$1;')
      .replace('key,type,value', 'Key;Type;Value')
      .replace(';true', ';TRUE'),
  ])
    expect(inOrder(await storedAfter(await entriesIn(utf8(text))))).toEqual(inOrder(stored));
});

it('the importer recognises Ringside’s CSV export despite added rows or columns, but not a similar table', async () => {
  const stored: readonly StoredKey[] = [{ key: '=1+1', values: ['-5 apples'] }];
  const csv = keysAsCsv(stored).replace('\ufeff', '');
  for (const text of [`sep=,\n${csv}`, `Export of May,,\n \n${csv} , ,\n`, csv.replace('value\n', 'value,Remarks\n')])
    expect((await entriesIn(utf8(text))).map(({ key, values }) => ({ key, values }))).toEqual(stored);
  const [own] = await entriesIn(utf8('key,type,value\ntimeout,number,5\nname,word,x\n'));
  expect(own?.values).toEqual([{ type: 'number', value: '5' }]);
});

it('importing a key again replaces its value, and the import reports writes that the cluster rejects', async () => {
  const lab = await create({ nodes: 3, n: 3, w: 3 }, { seed: 1 });
  const one = await entriesIn(utf8('id,v\na,1\nb,2\n'));
  const two = await entriesIn(utf8('id,v\na,3\nb,4\n'));
  await putEntries(lab, 'phone', one);
  await putEntries(lab, 'laptop', two);
  expect((await storedIn(lab)).map(({ values }) => values)).toEqual([[3], [4]]);
  expect(
    lab.commandLog().filter(({ command }) => command.kind === 'Request' && command.request.client === 'laptop'),
  ).toHaveLength(4);
  await lab.kill('n2');
  const { stored, rejected } = await putEntries(lab, 'phone', one);
  expect([stored, rejected.map(({ key }) => key)]).toEqual([0, ['a', 'b']]);
  expect(rejected[0]?.reason).toMatch(/\S/);
  await lab.close();
});

it('an import into a paused lab writes every key, and restores the pause and the speed', async () => {
  const lab = await create({}, { seed: 1 });
  await lab.speed(2);
  await lab.pause();

  const report = await putEntries(lab, 'phone', await entriesIn(utf8('id,v\na,1\nb,2\n')));

  expect(report).toEqual({ stored: 2, rejected: [] });
  expect(lab.status()).toMatchObject({ transport: 'paused', speed: 2 });
  await lab.close();
});

it('a cancelled import sends no more requests', { tags: 'long' }, async () => {
  const lab = await create({}, { seed: 1 });
  const entries = Array.from({ length: 1000 }, (_, i): Entry => ({ location: '', key: `k${i}`, values: [i] }));
  const cancel = new AbortController();
  const { stored } = await putEntries(lab, 'phone', entries, {
    signal: cancel.signal,
    onProgress: (done) => done > 9 && cancel.abort(),
  });
  expect(stored).toBeLessThan(entries.length);
  expect((await storedIn(lab)).length).toBe(stored);
  await lab.close();
});

it('the importer reads the live keys of a node’s disk and of another program’s LevelDB directory', async () => {
  const disk = diskFromFiles([]);
  const engine = openEngineSync(disk);
  const put = (key: string, value: Uint8Array) => ({ key: utf8(key), value });
  expectSync(
    engine.append([
      put('a', utf8('{"n":1}')),
      put('b', utf8('30')),
      put('c', Uint8Array.of(0, 1)),
      put('d', utf8('x')),
    ]),
  );
  expectSync(engine.append([{ key: utf8('d'), value: undefined }]));
  expectSync(engine.close());
  const files = expectSync(exportFiles(disk)).map(([name, bytes]) => [`db/${name}`, bytes]);
  const found = await entriesIn(zipSync({ ...Object.fromEntries(files), 'db/LOCK': new Uint8Array(0) }));
  expect(found.map(({ key, values }) => [key, values[0]])).toEqual([
    ['a', { n: 1 }],
    ['b', '30'],
    ['c', Uint8Array.of(0, 1)],
  ]);
  const lab = await create({ nodes: 1, n: 1, r: 1, w: 1 }, { seed: 1 });
  await lab.put('cart', ['pen']);
  expect((await entriesIn(await lab.exportDisk('n1'))).map(({ key, values }) => [key, values])).toEqual([
    ['cart', [['pen']]],
  ]);
  await lab.close();
});
