// @module-tag long
import { afterEach, assert, expect, it } from 'vitest';
import { addTime, type LabTime, nodeId } from '#base/ids.ts';
import { storageNode } from '#laboratory/selectors/subject.ts';
import { Narrator } from '#laboratory/story/narrator.ts';
import { CompactionLoader } from '#laboratory/views/storage/compaction-loader.ts';
import { engineQuery, storageModel, storageStep, storageSubject } from '#laboratory/views/storage/storage-model.ts';
import { chooseEntries, entriesOf } from '#laboratory/views/storage/storage-picture.ts';
import { tombstoneNotes } from '#laboratory/views/storage/storage-text.ts';
import { realClock } from '#simulator/cluster/wall-clock.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { Query, ResultOf } from '#simulator/lab/inspection/queries.ts';
import { ReplayInspector } from '#simulator/lab/inspection/replay-inspector.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { branchOf } from '#simulator/lab/runs/branch.ts';
import { FILL_CLIENT, SMALL_PRINT } from '#simulator/trace/facts/sample-writes.ts';
import { storageHeadlineText } from '#simulator/trace/headlines/storage-headline.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';

const node = nodeId('n1');
let lab: ObservableLab;
afterEach(() => lab.close());

async function open(config: Parameters<typeof create>[0] = { nodes: 1, n: 1, r: 1, w: 1 }) {
  lab = await create(config, { seed: 1 });
  return lab.client('phone');
}

/** Leaves two SSTables. The newer overwrites mango and deletes apple. */
async function writeTwoTables(fillers = 0) {
  const phone = await open();
  for (let i = 0; i < fillers; i++) await lab.client(FILL_CLIENT).put(`fill${i}`, `1 €, ${SMALL_PRINT}`);
  for (const [key, value] of Object.entries({ mango: 'ripe', apple: 'red', kiwi: 'green' }))
    await phone.put(key, value);
  await lab.flush(node);
  await phone.put('mango', 'rotten');
  await phone.delete('apple');
  await lab.flush(node);
}

async function inspectPast<Q extends Query>(query: Q, at: LabTime): Promise<ResultOf<Q> | undefined> {
  const replay = new ReplayInspector(await branchOf(lab, lab.now()), realClock);
  return (await replay.inspect(query, addTime(at, 1), () => false))?.result;
}

/** Returns the view's captions, and what the live view shows with each. */
async function narrate(key: string) {
  await lab.runFor(1);
  const compactions = new CompactionLoader(lab.trace, {
    inspect: inspectPast,
    prepareForFuture: () => undefined,
    close: () => undefined,
  });
  const narrator = new Narrator(lab.trace, { compactions });
  const read = () => narrator.narrate({ key, open: { stage: 'storage', node } });
  read();
  await compactions.loaded;
  const { beats, outline } = read();

  const view = lab.trace.latest();
  const choices = { asked: storageSubject({ view, selection: { key }, caption: undefined }, node) };
  const snapshot = storageModel({ view }, choices, await lab.inspect(engineQuery(choices.asked)));
  assert(snapshot.engine !== undefined);
  const stepAt = (caption: Beat | undefined) => {
    const upcoming = beats.slice(beats.findIndex(({ id }) => id === caption?.id) + 1);
    return storageStep({ caption, upcoming }, choices, snapshot, compactions);
  };
  return { beats, outline, picture: snapshot.engine.picture, stepAt };
}

it('lists the user’s keys before a hundred others, and shows what a compaction drops of them', async () => {
  await writeTwoTables(100);
  const { picture } = await narrate('fill50');
  const rows = chooseEntries(entriesOf(picture.levels[0]?.tables[1]), 4, picture, false);
  expect(rows.map(({ key }) => key)).toEqual(['d/apple', 'd/fill50', 'd/kiwi', 'd/mango']);

  await lab.compact(node);
  const { beats, stepAt } = await narrate('mango');
  expect(beats.filter(({ kind }) => kind === 'key-merged').map(({ text }) => text)).toEqual([
    '“apple” was deleted. The compaction drops “red”, but keeps the tombstone, in case a replica missed it.',
    '“mango” was overwritten. The compaction keeps “rotten”, and drops “ripe”.',
  ]);
  // Most of the entries were not listed, so their number is unknown.
  expect(stepAt(beats.at(-1)).headline).toMatchObject({ kind: 'compacted', dropped: undefined });
});

it('counts no dropped metadata, and shows a compaction’s result only after its steps', async () => {
  await writeTwoTables();
  await lab.kill(node);
  await lab.start(node);
  await lab.compact(node);
  expect(lab.view('storage').get(node)?.lastMerge?.droppedVersions).toBeGreaterThan(2);

  const { beats, outline, stepAt } = await narrate('mango');
  const flush = beats.findLastIndex(({ kind }) => kind === 'memtable-flushed');
  const headlines = beats.slice(flush).map((beat) => stepAt(beat).headline);
  expect(headlines.map((headline) => headline && storageHeadlineText(headline))).toEqual([
    ...Array(4).fill('n1 is compacting 3 SSTables into level 1'),
    'n1 compacted 3 SSTables and dropped 2 obsolete entries',
  ]);
  expect(beats.filter(({ text }) => /full|too large/.test(text))).toEqual([]);
  expect(outline.filter(({ kind }) => kind === 'engine-operated').map(({ text }) => text)).toEqual([
    ...Array(2).fill('n1 flushes its memtable.'),
    'n1 compacts its SSTables.',
  ]);
});

it('does not call a sibling overwritten, and drops a purged key whole', async () => {
  const phone = await open({ nodes: 1, n: 1, r: 1, w: 1, tombstoneGraceMs: 1000 });
  await phone.put('cart', 'pen');
  await phone.put('tea', 'green');
  await lab.flush(node);
  await lab.client('laptop').put('cart', 'ink');
  await phone.delete('tea');
  await lab.runFor(6000);
  await lab.compact(node);

  const { beats, stepAt } = await narrate('cart');
  const fates = stepAt(beats.at(-1)).compaction?.keys.map(({ entries }) => entries.map(({ fate }) => fate));
  expect(fates).toEqual([
    [expect.any(Number), 'repeated'],
    ['purged', 'deleted'],
  ]);
  expect(tombstoneNotes(0, 'confirmed')[0]).toContain('until every replica confirms');
});

it('says whether a get skips a table for its key range or its Bloom filter', async () => {
  const phone = await open();
  for (const keys of [['kiwi'], ['apple', 'mango'], ['pear']]) {
    for (const key of keys) await phone.put(key, 'ripe');
    await lab.flush(node);
  }
  await phone.get('kiwi');

  const { beats, picture } = await narrate('kiwi');
  expect(beats.filter(({ subject }) => subject?.view === 'storage').map(({ text }) => text)).toEqual([
    'n1 looks for “kiwi” in its memtable first, and does not find it.',
    '“kiwi” is outside the key range of SSTable 8, so n1 skips that file.',
    'The Bloom filter of SSTable 6 says “absent”, so n1 skips that file.',
    'The Bloom filter of SSTable 4 says “maybe”, so n1 reads one block and finds “kiwi”.',
  ]);
  expect(picture.levels[0]?.tables.map(({ passedAfter }) => passedAfter)).toEqual([0, undefined, undefined]);
});

it('stays on its node while that is a replica of each key, and ignores a key that is only typed', async () => {
  const phone = await open({ tokensPerNode: 3 });
  const shown = (key: string) =>
    storageNode(
      { view: lab.trace.latest(), nodes: [...lab.view('nodes').keys()], settings: lab.config },
      { key },
      false,
    );
  for (const key of ['mango', 'apple', 'kiwi']) {
    await phone.put(key, 'ripe');
    expect(shown(key)).toBe('n1');
  }

  expect(shown('user:42')).toBe('n1');
  await phone.put('user:42', 'Ada'); // on n3, n5 and n4
  expect(shown('user:42')).toBe('n4'); // which has the other three too
  expect(shown('mango')).toBe('n4');
});
