import { unzipSync } from 'fflate';
import { assert, describe, expect, it } from 'vitest';
import { type NodeId, nodeId } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { simulateRead } from '#simulator/trace/headlines/read-steps.ts';
import { storageHeadline, storageHeadlineText } from '#simulator/trace/headlines/storage-headline.ts';
import { currentClientRead, storageNode } from '../../selectors/subject';
import { withoutHiddenParts } from './shown-storage';
import { buildStoragePicture, type Card, entriesOf, type StoragePicture } from './storage-picture';
import { keyRangeText } from './storage-text';
import { type FileBlock, type FileEntry, parseLog, parseTable, probesOf } from './testing/leveldb-files';

type Lab = Awaited<ReturnType<typeof create>>;
const N1 = nodeId('n1');
const NODES = ['n1', 'n2', 'n3', 'n4'].map(nodeId);

async function shown(lab: Lab, node: NodeId, key: string, follows: 'key' | 'traced' = 'key') {
  const { result } = await lab.inspect({ kind: 'Engine', node, key: `d/${key}` });
  const storage = lab.view('storage').get(node);
  if (storage === undefined) throw new Error(`${node} has not started`);
  const traced = buildStoragePicture(storage, result, true);
  const isSimulated = follows === 'key' && storage.isOpen;
  const picture = isSimulated ? { ...traced, read: simulateRead(result, storage.lastRead) } : traced;
  const engine = { view: lab.trace.latest(), node, contents: result, read: traced.read, followsPuts: true };
  return { picture, headline: storageHeadlineText(storageHeadline(engine)) };
}

async function diskOf(lab: Lab, node: NodeId) {
  const files = Object.entries(unzipSync(await lab.exportDisk(node))).sort(([a], [b]) => (a < b ? -1 : 1));
  const ending = (pattern: RegExp) =>
    files
      .filter(([name]) => pattern.test(name))
      .map(([name, bytes]) => [Number.parseInt(name, 10), Buffer.from(bytes)] as const);
  // Keep only live tables: a running compaction's output files are already on disk but not yet in use.
  const live = lab
    .view('storage')
    .get(node)
    ?.tables.map(({ table }) => table);
  return {
    logs: ending(/^\d+\.log$/).map(([, bytes]) => parseLog(bytes)),
    tables: new Map(ending(/^\d+\.ldb$/).filter(([table]) => live?.includes(table))),
  };
}

/**
 * Checks that a card in the Storage view lists consecutive entries of a file and correctly shows whether there are
 * more.
 */
function expectListing(
  card: Card | undefined,
  file: readonly FileEntry[],
  all: readonly FileEntry[] | undefined,
): void {
  const entries = entriesOf(card);
  const start = Math.max(
    0,
    file.findIndex(({ sequence }) => sequence === entries[0]?.sequence),
  );
  const expected = file.slice(start, start + Math.max(entries.length, Math.min(16, file.length)));
  expect(entries.map(({ key, sequence, value }) => [key, sequence, value?.bytes])).toEqual(
    expected.map(({ key, sequence, value }) => [key, sequence, value?.length]),
  );
  expect(card?.listing).toMatchObject({ hasEarlier: start > 0, hasLater: start + entries.length < file.length });
  entries.forEach(({ key, sequence, value, isShadowed }, i) => {
    for (const sibling of value?.siblings ?? [])
      expect(expected[i]?.value).toContain(sibling.value?.preview.replace(/…$/, '') ?? '');
    if (all) expect(isShadowed).toBe(all.some((other) => other.key === key && other.sequence > sequence));
  });
}

const newestByKey = (log: readonly FileEntry[] = []): FileEntry[] =>
  [...new Map(log.map((entry) => [entry.key, entry])).values()].sort((a, b) => (a.key < b.key ? -1 : 1));

/**
 * Checks the displayed storage state against the disk, skipping `corrupted` tables. Returns labels for the cases seen
 * (such as 'shadowed'), so that the caller can check coverage.
 */
async function expectEqualsDisk(lab: Lab, node: NodeId, picture: StoragePicture, corrupted: ReadonlySet<number>) {
  const disk = await diskOf(lab, node);
  const cards = picture.levels.flatMap(({ tables }) => tables);
  expect(cards.map(({ table }) => table).sort((a, b) => a - b)).toEqual([...disk.tables.keys()]);
  const intact = [...disk.tables].filter(([table]) => !corrupted.has(table));
  const tables = new Map<unknown, FileBlock[]>(intact.map(([table, bytes]) => [table, parseTable(bytes)]));
  const everything = [...disk.logs.flat(), ...[...tables.values()].flat().flatMap(({ entries }) => entries)];
  const all = intact.length === disk.tables.size ? everything : undefined;
  expectListing(picture.log, disk.logs.flat(), all);
  if (picture.memtable) expectListing(picture.memtable, newestByKey(disk.logs.at(-1)), all);
  if (picture.immutable) expectListing(picture.immutable, newestByKey(disk.logs.at(-2)), all);
  for (const card of cards.slice(0, 20)) {
    const file = tables.get(card.table)?.flatMap(({ entries }) => entries);
    if (file) expectListing(card, file, all);
  }
  const { key = '', steps = [] } = picture.read ?? {};
  for (const { place, outcome, block = 0, bloom } of steps) {
    const blocks = tables.get(place);
    if (blocks === undefined) continue;
    const { bits = '', entries = [] } = blocks[block] ?? {};
    const probes = probesOf(key, bits.length);
    const zero = probes.findIndex((bit) => bits[bit] === '0');
    expect(bloom).toEqual({ bits, probes: zero < 0 ? probes : probes.slice(0, zero + 1) });
    const holds = blocks.some((each) => each.entries.some((entry) => entry.key === key));
    expect(entries.some((entry) => entry.key === key)).toBe(holds);
    expect(outcome).toBe(holds ? 'found' : zero < 0 ? 'false-positive' : 'filtered');
  }
  return [
    ...steps.map(({ place, outcome }) => `${typeof place === 'number' ? 'table' : place} ${outcome}`),
    ...steps.filter(({ block = 0 }) => block > 0).map(() => 'later block'),
    ...picture.levels.map(({ level }) => `level ${level}`),
    ...cards.flatMap(entriesOf).map(({ isShadowed }) => (isShadowed ? 'shadowed' : 'current')),
    ...cards.map(({ listing }) => (listing && 'unlisted' in listing ? listing.unlisted : 'listed')),
    picture.memtable ? 'running' : 'stopped',
  ];
}

/** Runs random requests and faults, calling `look` between them. Returns the trace hash. */
async function runWithFaults(
  seed: number,
  look?: (lab: Lab, node: NodeId, key: string, corrupted: Set<number>) => Promise<void>,
) {
  const lab = await create({ nodes: 4, memtableBytes: seed % 2 === 0 ? 6000 : 1000, tombstoneGraceMs: 500 }, { seed });
  const random = randomStream(seed, 'storage view');
  const someNode = () => NODES[random.integer(0, 3)] ?? N1;
  const someKey = () => `k${random.integer(0, 99)}`;
  for (let step = 0; step < 250; step++) {
    const node = someNode();
    const key = someKey();
    const roll = random.integer(0, 99);
    const isLive = lab.view('nodes').get(node)?.state === 'live';
    if (!isLive && roll < 30) await lab.start(node);
    else if (roll < 3) await lab.kill(node);
    else if (roll < 5) await lab.partition([[node], NODES.filter((other) => other !== node)]);
    else if (roll < 12) await lab.heal();
    else if (step % 60 === 59 && lab.view('storage').get(node)?.tables.length) await lab.flipBit(node, 'table');
    else {
      const { context } = await lab.get(key);
      if (roll < 25 && context) await lab.delete(key, { context });
      else
        await lab.put(
          key,
          `value ${step} `.repeat(random.integer(1, seed % 2 === 0 ? 60 : 12)),
          context ? { context } : {},
        );
    }
    const looked = step % 60 === 59 ? node : someNode();
    const sought = someKey();
    if (step % 4 < 3 || look === undefined) continue;
    const flips = lab
      .events({ kind: 'BitFlipped' })
      .flatMap((event) => (event.kind === 'BitFlipped' && event.subject === looked ? event.file : []));
    await look(lab, looked, sought, new Set(flips.map((file) => Number(/\d+/.exec(file)?.[0]))));
  }
  const hash = await lab.traceHash();
  await lab.close();
  return hash;
}

describe('the Storage view', () => {
  it('shows the entries and Bloom bits that are on disk, even under faults, without changing the trace', {
    tags: 'nightly',
  }, async () => {
    const seen = new Set<string>();
    for (const seed of [1, 2, 3]) {
      const hash = await runWithFaults(seed, async (lab, node, key, corrupted) => {
        const { picture } = await shown(lab, node, key);
        for (const feature of await expectEqualsDisk(lab, node, picture, corrupted)) seen.add(feature);
      });
      expect(hash).toBe(await runWithFaults(seed));
    }
    const wanted = [
      'memtable found',
      'table found',
      'table filtered',
      'corrupt',
      'later block',
      'level 1',
      'shadowed',
      'stopped',
    ];
    expect([...seen]).toEqual(expect.arrayContaining(wanted));
  });

  it('distinguishes a Bloom filter false positive from a miss, and a real read from a simulated one', {
    tags: 'long',
  }, async () => {
    const lab = await create({ nodes: 1, n: 1, r: 1, w: 1, memtableBytes: 512 });
    for (let i = 1; i <= 11; i++) {
      await lab.put(`cart ${i}`, `In this cart are ${i} pens, a bottle of ink, and paper for letters.`);
      await lab.put(`user ${i}`, `This user has written ${i} letters and waits for the answers.`);
    }
    expect((await shown(lab, N1, 'cart 2')).picture.read?.tookPlace).toBe(false);
    expect((await shown(lab, N1, 'cart 2', 'traced')).picture.read).toBeUndefined();
    await lab.get('order 157');
    const { picture, headline } = await shown(lab, N1, 'order 157', 'traced');
    expect(headline).toBe('n1 did not find “order 157”: 1 false positive wasted 1 block read');
    expect(await expectEqualsDisk(lab, N1, picture, new Set())).toContain('table false-positive');
    await lab.get('cart 2');
    expect((await shown(lab, N1, 'cart 2')).headline).toBe(
      'n1 found “cart 2” in SSTable 4 using data cached in memory',
    );

    const storage = lab.view('storage').get(N1);
    const uninspected = storage && buildStoragePicture(storage, undefined, true);
    expect(uninspected?.levels[0]?.tables.map(({ table }) => table)).toEqual([8, 6, 4]);
    expect(uninspected?.read?.steps.at(-1)).toMatchObject({ place: 4, outcome: 'found', cache: 'hit' });
    await lab.close();
  });

  it('does not show an empty disk for a read that searched no table', async () => {
    const lab = await create({ nodes: 1, n: 1, r: 1, w: 1, memtableBytes: 512 });
    for (const key of ['a', 'b', 'c']) await lab.put(key, 'x'.repeat(600));
    expect(withoutHiddenParts((await shown(lab, N1, 'c')).picture, ['unsearched']).levels).not.toEqual([]);
    await lab.close();
  });

  it('gives a table the range of its client keys, and lists no hint among them', async () => {
    const lab = await create({ nodes: 2, n: 1, r: 1, w: 1, memtableBytes: 2048 });
    await lab.kill('n2');
    await lab.runFor(10_000);
    for (const key of 'abcdefgh') await lab.put(key, 'x'.repeat(300), { via: 'n1' });
    await lab.runFor(1000);

    const { picture } = await shown(lab, N1, '');
    const [whole, table] = [picture, withoutHiddenParts(picture, ['metadata'])].map(({ levels }) =>
      levels[0]?.tables.at(-1),
    );
    assert(whole !== undefined && table !== undefined);
    expect(entriesOf(whole).map(({ key }) => key[0])).toEqual(expect.arrayContaining(['d', 'h', 'm']));
    expect(new Set(entriesOf(table).map(({ key }) => key[0]))).toEqual(new Set('d'));

    const keys = entriesOf(table)
      .map(({ key }) => key.at(-1))
      .sort();
    expect(new Set(keys).size).toBeGreaterThan(1);
    expect(keyRangeText(whole)).toBe(`keys ${keys[0]} … ${keys.at(-1)}`);
    await lab.close();
  });

  it('shows no size for a memtable with hidden records, and can number the tables from 1', async () => {
    const lab = await create({ nodes: 1, n: 1, r: 1, w: 1, memtableBytes: 512 });
    const inLesson = async () => withoutHiddenParts((await shown(lab, N1, '')).picture, ['metadata', 'numbers']);
    await lab.runFor(10);
    expect((await inLesson()).memtable).toMatchObject({ size: '', share: 0 });
    await lab.put('cart', 'pen');
    expect((await inLesson()).memtable?.size).toBe('');
    expect((await inLesson()).memtable?.share).toBeGreaterThan(0);
    for (let i = 1; i <= 14; i++) await lab.put(`cart ${i}`, 'pens '.repeat(14));
    expect((await inLesson()).levels[0]?.tables.map(({ title }) => title)).toEqual(['SSTable 2', 'SSTable 1']);
    await lab.close();
  });

  it('defaults to a replica that served the latest get, and ignores the internal read of a put', async () => {
    const lab = await create({ nodes: 4, n: 1, r: 1, w: 1 });
    for (const key of ['a', 'b', 'c', 'd\\\n']) await lab.put(key, 1);
    expect(NODES.map((node) => currentClientRead(lab.trace.latest(), node))).toEqual(NODES.map(() => undefined));
    for (const key of ['a', 'b', 'c', 'd\\\n']) {
      await lab.get(key);
      const node = storageNode({ view: lab.trace.latest(), nodes: NODES, settings: lab.config }, {}, true) ?? N1;
      expect((await shown(lab, node, key, 'traced')).headline).toMatch(/found .* in the memtable/);
    }
    await lab.close();
  });
});
