// The scan of a database and the guide to fixing a conflict, against a real CouchDB whose conflicts come from replication.
// @module-tag long
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { execa } from 'execa';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { openDatabase } from '#debugger/cli/couchdb-client.ts';
import { scanDatabase } from '#debugger/cli/couchdb-scan.ts';
import { parseMergeCheck } from '#debugger/conflicts/checker/check-input.ts';
import { runOwnCheck } from '#debugger/conflicts/checker/check-merge.ts';
import { judgeList } from '#debugger/conflicts/checker/judge-list.ts';
import { propertyOf } from '#debugger/conflicts/model/field.ts';
import { bundleModule } from '#simulator/cli/testing/bundle-module.ts';
import { readConflictExport } from '#simulator/interop/data/database-export.ts';
import { type CouchDb, hasCouchDb, LOGIN, startCouchDb } from './couchdb-server';
import { BUG, FIX, type List, moduleOf } from './guide';

let couch: CouchDb;

const pathOf = (database: string, id: string) =>
  `${database}/${id.startsWith('_design/') ? id : encodeURIComponent(id)}`;
const read = (database: string, id: string) => couch.send<List>('GET', `${pathOf(database, id)}?conflicts=true`);
const sequenceOf = async (database: string) => (await couch.send<{ update_seq: string }>('GET', database)).update_seq;

async function edit(database: string, id: string, change: object): Promise<void> {
  await couch.send('PUT', pathOf(database, id), { ...(await read(database, id)), ...change });
}

const MERGEABLE = ['list:1', 'lists/一覧 é', 'list:2', 'three'];

async function makeGuideConflicts(): Promise<void> {
  const ids = [...MERGEABLE, 'attached', '_design/app'];
  const list = { title: 'Shopping', items: ['jam', 'tea'] };
  for (const name of ['lists', 'phone', 'laptop']) await couch.send('PUT', name);
  await couch.send('POST', 'lists/_bulk_docs', {
    docs: [...ids, 'calm'].map((_id) => ({ _id, ...list, items: ['jam'] })),
  });
  // The first revision lacks tea, so it would hide the removal if it were taken for the base.
  for (const id of ids) await edit('lists', id, list);
  await couch.send('PUT', 'phone/unreplicated', list);
  await couch.replicate('lists', 'phone');
  await couch.replicate('phone', 'laptop');

  for (const id of [...ids, 'unreplicated']) {
    await edit('phone', id, { title: 'Weekend', items: ['jam'] });
    await edit('laptop', id, { items: ['jam', 'tea', 'oil'] });
  }
  await edit('lists', 'three', { items: ['figs', 'jam', 'tea'] });
  await edit('phone', 'attached', { _attachments: { 'map.txt': { content_type: 'text/plain', data: btoa('left') } } });
  for (const name of ['phone', 'laptop']) {
    await couch.send('PUT', `${name}/both-created`, { ...list, items: [name] });
    await couch.replicate(name, 'lists');
  }
}

const LOGIN_PROBE = `if (JSON.stringify([process.env, process.argv]).includes('et-7')) throw new Error('The module has the password.');\n`;

async function followGuide(): Promise<void> {
  const { folder, file, remove } = await bundleModule('src/app/cli/ringside-lab.ts');
  onTestFinished(remove);
  const address = `${couch.origin}/lists`;
  const node = (args: string[], env: Record<string, string> = LOGIN) =>
    execa(process.execPath, args, { cwd: folder, env, reject: false, all: true });
  const check = (url = address, env?: Record<string, string>, ...flags: string[]) =>
    node([file, 'check-merge', '--module', 'sync.mjs', '--couchdb', url, ...flags], env);
  const expectCheck = async (checking: ReturnType<typeof check>, code: number, text: string) => {
    const { all, exitCode } = await checking;
    expect(all).toContain(text);
    expect(all).not.toContain('et-7');
    expect(exitCode).toBe(code);
  };

  await makeGuideConflicts();
  const before = await sequenceOf('lists');
  writeFileSync(join(folder, 'sync.mjs'), LOGIN_PROBE + BUG);
  await expectCheck(
    check(),
    1,
    '7 conflicts: 5 bring back a removed item, 2 have no base.\n✗ items[]: a removed item comes back, 5\n',
  );
  await expectCheck(check(address, { ...LOGIN, COUCHDB_PASSWORD: 'wrong' }), 2, 'the user name or password is wrong');
  await expectCheck(check(couch.addressWithLogin('absent'), {}), 2, 'there is no such database');

  // The fix still drops an attachment.
  writeFileSync(join(folder, 'sync.mjs'), LOGIN_PROBE + FIX);
  const url = couch.addressWithLogin('lists');
  await expectCheck(
    check(url, { COMMAND: url }),
    1,
    '7 conflicts: 1 loses an edit, 2 have no base, 4 keep every edit.',
  );
  writeFileSync(join(folder, 'model.json'), '{ "fields": { "_attachments": "ignore" } }');
  await expectCheck(
    check(address, LOGIN, '--model', 'model.json'),
    3,
    '5 keep every edit. Declared: _attachments (ignore).',
  );
  expect(await sequenceOf('lists')).toBe(before);

  for (const id of [...MERGEABLE, 'attached'])
    for (const rev of (await read('lists', id))._conflicts ?? [])
      await couch.send('DELETE', `${pathOf('lists', id)}?rev=${rev}`);
  await expectCheck(check(), 3, '2 conflicts: 2 have no base.');

  for (const id of ['both-created', 'unreplicated']) await edit('lists', id, { _deleted: true });
  await expectCheck(check(), 0, 'No document has a conflict.\nNot judged: 7 documents in which a delete');
}

const winnersOf = async (database: string) =>
  (
    await couch.send<{ rows: { doc: List }[] }>('GET', `${database}/_all_docs?include_docs=true&conflicts=true`)
  ).rows.map(({ doc }) => doc);

/** Returns the parent and the items of each revision, as its writer knew them. */
async function writeRandomHistory(seed: number, databases: readonly string[]) {
  const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 5000 });
  const below = (limit: number) => (numbers.pop() ?? 0) % limit;
  const written = new Map<string, { readonly parent: string | undefined; readonly items: readonly string[] }>();
  const write = async (database: string, docs: readonly Partial<List>[]) => {
    const stored = await couch.send<{ id: string; rev: string }[]>('POST', `${database}/_bulk_docs`, { docs });
    for (const [i, { id, rev }] of stored.entries())
      written.set(`${id} ${rev}`, { parent: docs[i]?._rev, items: docs[i]?.items ?? [] });
  };
  const changesTo = ({ _conflicts = [], ...list }: List) => {
    const action = below(7);
    if (action === 0) return [{ ...list, items: [...list.items, `item ${numbers.length}`].sort() }];
    if (action === 1) return [{ ...list, items: list.items.toSpliced(below(3), 1) }];
    return action === 2 && _conflicts.length > 0
      ? [list, ..._conflicts.map((_rev) => ({ _id: list._id, _rev, _deleted: true }))]
      : [];
  };

  const [hub = '', ...devices] = databases;
  for (const name of databases) await couch.send('PUT', name);
  await write(
    hub,
    Array.from({ length: 80 }, (_, i) => ({ _id: `list:${i}`, title: 'Shopping', items: ['jam', 'oil', 'tea'] })),
  );
  for (const name of devices) await couch.replicate(hub, name);

  const compactionRound = 1 + below(2);
  for (let round = 0; round < 6; round++) {
    for (const name of databases) await write(name, (await winnersOf(name)).flatMap(changesTo));
    await couch.replicate(devices[below(2)] ?? '', hub);
    await couch.replicate(hub, devices[below(2)] ?? '');
    if (round === compactionRound) await couch.compact(hub);
  }
  for (const name of devices) await couch.replicate(name, hub);
  return written;
}

async function compareWithDatabase(seed: number): Promise<void> {
  const hub = `hub${seed}`;
  const written = await writeRandomHistory(seed, [hub, `phone${seed}`, `laptop${seed}`]);
  const before = await sequenceOf(hub);
  Object.assign(process.env, LOGIN); // opening the database removes them again
  const { conflicts, unfinished } = await scanDatabase(openDatabase(`${couch.origin}/${hub}`), { pageSize: 16 });
  const withBug = await judgeList({ conflicts }, { module: moduleOf(BUG) });
  const withFix = await judgeList({ conflicts }, { module: moduleOf(FIX) });

  const winners = (await winnersOf(hub)).filter(({ _conflicts }) => _conflicts !== undefined);
  expect(unfinished).toBeUndefined();
  expect(await sequenceOf(hub)).toBe(before);
  expect(conflicts.map(({ key }) => key).sort()).toEqual(winners.map(({ _id }) => _id).sort());
  expect(withFix.filter(({ tone }) => tone === 'bad')).toEqual([]);

  const seen = new Set<string>();
  for (const { key, base, siblings, deletedLeaves } of conflicts) {
    const { _rev = '', _conflicts = [] } = winners.find(({ _id }) => _id === key) ?? {};
    const leaves = [_rev, ..._conflicts];
    expect(
      siblings.map((one) => propertyOf(one, '_rev')),
      key,
    ).toEqual(leaves);

    const historyOf = (rev?: string): string[] =>
      rev ? [rev, ...historyOf(written.get(`${key} ${rev}`)?.parent)] : [];
    const forkOf = (...revs: string[]) =>
      historyOf(revs[0]).find((old) => revs.every((rev) => historyOf(rev).includes(old)));
    const itemsOf = (rev?: string) => written.get(`${key} ${rev}`)?.items ?? [];
    const { ancestry } = parseMergeCheck({ base, siblings });
    const state = await couch.send('GET', `${pathOf(hub, key)}?rev=${forkOf(...leaves)}`).then(
      () => 'given',
      () => 'gone',
    );
    expect(ancestry, key).toMatchObject({ rev: forkOf(...leaves), base: state });

    const bringsBack = leaves.some((a) =>
      leaves.some((b) => itemsOf(forkOf(a, b)).some((item) => !itemsOf(a).includes(item) && itemsOf(b).includes(item))),
    );
    const verdict = withBug.find((one) => one.key === key);
    if (bringsBack) expect(verdict?.tone, `${key}: ${verdict?.text}`).not.toBe('good');

    seen.add(String(verdict?.group));
    if (ancestry?.hasSeveralForks) seen.add('several forks');
    if (deletedLeaves?.length) seen.add('resolved before');
  }
  expect([...seen]).toEqual(expect.arrayContaining(['brought back', 'no base', 'several forks', 'resolved before']));
}

interface Stock {
  readonly qty: number;
  readonly items: readonly string[];
}

/** One edit by a device. It adds an item of its own, so that no two edits give the same revision. */
interface Sale {
  readonly taken: number;
  readonly added: string;
  readonly removed: string | undefined;
}

const stockAfter = (sales: readonly Sale[]): Stock => ({
  qty: sales.reduce((qty, { taken }) => qty - taken, 1000),
  items: sales
    .map(({ added }) => added)
    .filter((item) => !sales.some(({ removed }) => removed === item))
    .sort(),
});

const mergeStock = (base: Stock, local: Stock, remote: Stock): Stock => ({
  qty: local.qty + remote.qty - base.qty,
  items: [...new Set([...local.items, ...remote.items])]
    .filter((item) => !base.items.includes(item) || (local.items.includes(item) && remote.items.includes(item)))
    .sort(),
});

/** The hub resolves its conflicts in every round, while devices that have not pulled go on editing. */
async function resolveWhileDevicesEdit(seed: number): Promise<void> {
  const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 5000 });
  const below = (limit: number) => (numbers.pop() ?? 0) % limit;
  const hub = `depot${seed}`;
  const vans = [`van${seed}`, `truck${seed}`];

  /** The edits that each revision really includes. */
  const truth = new Map<string, readonly Sale[]>();
  const salesOf = (id: string, rev: string) => truth.get(`${id} ${rev}`) ?? [];
  const write = async (database: string, writes: readonly { _id: string; _rev?: string; sales: readonly Sale[] }[]) => {
    const docs = writes.map(({ sales, ...ids }) => ({ ...ids, ...stockAfter(sales) }));
    const stored = await couch.send<{ id: string; rev: string }[]>('POST', `${database}/_bulk_docs`, { docs });
    for (const [i, { id, rev }] of stored.entries()) truth.set(`${id} ${rev}`, writes[i]?.sales ?? []);
  };
  const sell = ({ _id, _rev, items }: List) => {
    const sale = { taken: 1 + below(9), added: `item ${numbers.length}`, removed: items[below(4)] };
    return below(3) === 0 ? [] : { _id, _rev, sales: [...salesOf(_id, _rev), sale] };
  };

  for (const name of [hub, ...vans]) await couch.send('PUT', name);
  await write(
    hub,
    Array.from({ length: 30 }, (_, i) => ({ _id: `stock:${i}`, sales: [] })),
  );

  const seen = new Set<string>();
  for (const pulling of [vans, vans.slice(1), vans, []]) {
    for (const van of pulling) await couch.replicate(hub, van);
    for (const van of vans) {
      await write(van, (await winnersOf(van)).flatMap(sell));
      await couch.replicate(van, hub);
    }

    Object.assign(process.env, LOGIN);
    const { conflicts } = await scanDatabase(openDatabase(`${couch.origin}/${hub}`));
    const options = { module: { mergeStock }, call: 'mergeStock(base, local, remote)' };
    const verdicts = await judgeList({ conflicts }, options);
    const winners = (await winnersOf(hub)).filter(({ _conflicts }) => _conflicts !== undefined);
    const merges = winners.map(({ _id, _rev, _conflicts = [] }) => ({
      _id,
      _rev,
      sales: [...new Set([_rev, ..._conflicts].flatMap((rev) => salesOf(_id, rev)))],
    }));

    for (const { key, base, siblings, deletedLeaves } of conflicts) {
      const { tone, group, text } = verdicts.find((one) => one.key === key) ?? {};
      const { result } = (await runOwnCheck({ base, siblings }, options)).own;
      const isRight = isDeepStrictEqual(result, stockAfter(merges.find(({ _id }) => _id === key)?.sales ?? []));
      expect(tone, `${key}: ${text}`).not.toBe(isRight ? 'bad' : 'good');
      if (deletedLeaves?.length) seen.add(`${group}, ${isRight ? 'right' : 'wrong'}`);
    }

    await write(hub, merges);
    const docs = winners.flatMap(({ _id, _conflicts = [] }) =>
      _conflicts.map((_rev) => ({ _id, _rev, _deleted: true })),
    );
    await couch.send('POST', `${hub}/_bulk_docs`, { docs });
  }
  expect([...seen]).toEqual(expect.arrayContaining(['merged before, wrong', 'kept, right']));
}

/** Stores a document's base and leaves, given as hashes and JSON fields, and scans the database. */
async function scanRevisions(database: string, base: string, leaves: Readonly<Record<string, string>>) {
  const root = '1'.repeat(32);
  const revisions = Object.entries(leaves).map(
    ([hash, fields]) => `"_rev":"2-${hash}","_revisions":{"start":2,"ids":["${hash}","${root}"]},${fields}`,
  );
  await couch.send('PUT', database);
  for (const revision of [`"_rev":"1-${root}",${base}`, ...revisions])
    await couch.send('POST', `${database}/_bulk_docs`, `{"new_edits":false,"docs":[{"_id":"one",${revision}}]}`);

  Object.assign(process.env, LOGIN);
  return (await scanDatabase(openDatabase(`${couch.origin}/${database}`))).conflicts;
}

async function scanLargeIntegers(): Promise<void> {
  const conflicts = await scanRevisions('integers', '"owner":9007199254740992,"title":"a"', {
    ['a'.repeat(32)]: '"owner":9007199254740993,"title":"a"',
    ['b'.repeat(32)]: '"owner":9007199254740992,"title":"b"',
  });
  expect(conflicts[0]?.siblings.map((one) => propertyOf(one, 'owner'))).toEqual([
    '9007199254740992',
    '9007199254740993',
  ]);
  expect(conflicts[0]?.notes.join()).toMatch(/900719925474099[23], are read as text/);

  const module = { merge: (local: unknown) => local };
  const [verdict] = await judgeList({ conflicts }, { module, call: 'merge(local, remote, base)' });
  expect(verdict).toMatchObject({ tone: 'bad', text: expect.stringContaining('owner') });
}

/** CouchDB compares a hash of 32 hexadecimal digits as 16 bytes, and any other as text. */
async function scanUnusualHashes(): Promise<void> {
  const [conflict] = await scanRevisions('hashes', '"title":"a"', {
    ['a'.padEnd(32, '0')]: '"title":"server"',
    ['f'.padEnd(39, '0')]: '"title":"phone"',
  });
  const { _rev, title } = await read('hashes', 'one');
  expect(title).toBe('server');

  const input = { base: conflict?.base, siblings: conflict?.siblings };
  const module = { keep: (local: unknown) => local, resolve: (_: unknown, winner: unknown) => winner };
  for (const call of ['keep(local, remote)', 'pouchdb(resolve)']) {
    const { result } = (await runOwnCheck(input, { module, call })).own;
    expect(result, call).toMatchObject({ title });
    expect(result, call).not.toHaveProperty('_winner');
  }

  const leaves = await couch.send('GET', 'hashes/one?open_revs=all&revs=true');
  for (const path of ['_all_docs', '_changes?style=all_docs&include_docs=true']) {
    const exported = readConflictExport(JSON.stringify([await couch.send('GET', `hashes/${path}`), leaves]));
    expect(exported?.conflicts[0]?.siblings[0], path).toMatchObject({ _rev });
  }
}

describe.runIf(hasCouchDb() || process.env.CI === 'true')('with a running CouchDB', () => {
  beforeAll(async () => {
    couch = await startCouchDb();
  });
  afterAll(() => couch?.stop());

  it('the command judges the guide’s function, and only reads', followGuide);
  it('the scan keeps every digit of a large integer', scanLargeIntegers);
  it('the winner is the leaf that the database names', scanUnusualHashes);
  it('the scan finds the leaves, winner and ancestor of random histories', () => compareWithDatabase(1));
  it.each([2, 3, 4, 5])('it does so with the seed %i', { tags: 'nightly' }, compareWithDatabase);
  it('no merge is green that repeats the edits of a branch', () => resolveWhileDevicesEdit(1));
  it.each([2, 3, 4, 5])('none is with the seed %i', { tags: 'nightly' }, resolveWhileDevicesEdit);
});
