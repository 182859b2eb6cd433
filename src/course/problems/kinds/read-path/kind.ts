// Which SSTables a get skips and reads, and its result (rule 35).
import { textOf, utf8 } from '#base/bytes.ts';
import { getOrInsert } from '#base/collections.ts';
import { expectSync } from '#base/maybe-promise.ts';
import type { RandomStream } from '#base/random.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { dataKey, IDENTITY_KEY, INCARNATION_KEY } from '#store/protocol/records.ts';
import { memoryDisk } from '#store/storage/disk/memory-disk.ts';
import { openEngine } from '#store/storage/engine/engine.ts';
import { bloomHash, bloomMayContain, buildBloomFilter } from '#store/storage/sstable/bloom-filter.ts';
import type { TableProbe } from '#store/storage/storage-event.ts';
import { sorted, type Values } from '../../answers';
import { NO_REPAIR, upTo } from '../../clusters';
import { firstDifference } from '../../marking';
import { type Choices, defineKind, type Problem } from '../../problem';

/** `value` is undefined for a tombstone. */
interface Entry {
  readonly key: string;
  readonly value: number | undefined;
}

interface Numbers {
  readonly key: string;
  /** The SSTables from the oldest, then the memtable. */
  readonly layers: readonly (readonly Entry[])[];
  /** The numbers in the SSTables' names, from the oldest. Default: the engine's file numbers. */
  readonly labels?: readonly number[];
}

/** The engine numbers logs and SSTables in one sequence, and the Storage view shows these numbers. */
const TABLE_NUMBERS = [4, 6, 8];
const TABLES = TABLE_NUMBERS.length;
const MEMTABLE_BYTES = 256;
/** Three values of this length fill the memtable, with or without a tombstone or the node's own records. */
const VALUE_CHARACTERS = 52;
/** About the size of such a value as a node stores it, with its clock. */
const RECORD_BYTES = 85;
/** Bounds the search for a false positive, which a filter gives about once in some thousand tables. */
const MAX_TRIES = 20_000;
const NOT_FOUND = 'not found';

const OWN_RECORDS = [INCARNATION_KEY, IDENTITY_KEY];

const hashes = new Map<string, number>();
const hashOf = (record: string): number => getOrInsert(hashes, record, () => bloomHash(utf8(record)));

function filterPasses(entries: readonly Entry[], layer: number, key: string): boolean {
  const keys = [...entries.map((entry) => dataKey(entry.key)), ...(layer === 0 ? OWN_RECORDS : [])];
  return bloomMayContain(buildBloomFilter(keys.map(hashOf)), hashOf(dataKey(key)));
}

function generate(random: RandomStream): Numbers {
  const wanted = random.integer(35, 75);
  const key = `k${wanted}`;
  const values = random.sample(upTo(90), 4).map((value) => value + 10);
  const holds = [random.chance(0.7), random.chance(0.4), random.chance(0.2), random.chance(0.08)];
  const layers: Entry[][] = [];
  for (const [layer, hasKey] of holds.entries()) {
    const isDeleted =
      hasKey && layer < TABLES && holds.slice(0, layer).filter(Boolean).length === 1 && random.chance(0.4);
    const own = hasKey ? [{ key, value: isDeleted ? undefined : values[layer] }] : [];
    const count = layer === TABLES ? 2 - own.length : hasKey && !isDeleted ? 2 : 3;
    const passes = hasKey || (layer < TABLES && random.chance(0.35));
    const used = new Set([key, ...layers.flat().map((entry) => entry.key)]);
    let entries: Entry[] = [];
    for (let tries = 0; tries < MAX_TRIES; tries++) {
      // Every table has keys on both sides of the wanted one, so that its key range never rules it out.
      const numbers = [random.integer(10, wanted - 1), random.integer(wanted + 1, 99), random.integer(10, 99)];
      const keys = [...new Set(numbers.slice(0, count).map((number) => `k${number}`))];
      if (keys.length < count || keys.some((one) => used.has(one))) continue;
      entries = [...own, ...keys.map((one) => ({ key: one, value: random.integer(10, 99) }))];
      if (filterPasses(entries, layer, key) === passes) break;
    }
    layers.push(entries);
  }
  return { key, layers };
}

/** Writes the entries to a storage engine in memory, and returns the tables that its get checks and the result. */
function serveGet({ key, layers, labels = TABLE_NUMBERS }: Numbers) {
  const probes: TableProbe[] = [];
  const engine = expectSync(
    openEngine(memoryDisk(), {
      memtableBytes: MEMTABLE_BYTES,
      onEvent(event) {
        if (event.kind === 'ReadServed') probes.push(...event.tables);
      },
    }),
  );
  const append = (record: string, value: string | undefined): void =>
    expectSync(engine.append([{ key: utf8(record), value: value === undefined ? undefined : utf8(value) }]));
  for (const record of OWN_RECORDS) append(record, '');
  for (const entry of layers.flat()) append(dataKey(entry.key), entry.value?.toString().padEnd(RECORD_BYTES));
  const value = expectSync(engine.get(utf8(dataKey(key))));
  const named = (bloom: TableProbe['bloom']): Values =>
    probes.flatMap((probe) => (probe.bloom === bloom ? `T${labels[TABLE_NUMBERS.indexOf(probe.table)]}` : []));
  return { skipped: sorted(named('no')), read: named('maybe'), result: value ? textOf(value).trim() : NOT_FOUND };
}

function questionOf(asks: Choices['asks']): string {
  if (!asks('read') && !asks('skipped')) return 'What does it return?';
  return `Which SSTables does it ${asks('read') ? 'read' : 'skip'}${asks('result') ? ', and what does it return' : ''}?`;
}

function pose(numbers: Numbers, { asks }: Choices): Problem {
  const { key, layers, labels = TABLE_NUMBERS } = numbers;
  const places = layers
    .map((entries, layer) => ({
      name: layer === TABLES ? 'the memtable' : `T${labels[layer]}`,
      isTable: layer < TABLES,
      entries,
      entry: entries.find((one) => one.key === key),
      passes: filterPasses(entries, layer, key),
    }))
    .reverse();
  const source = places.find(({ entry }) => entry !== undefined);
  const { skipped, read, result } = serveGet(numbers);
  const reached = places.filter(({ name }) => skipped.includes(name) || read.includes(name));
  const names = places.slice(1).map(({ name }) => name);

  const explainTables = (expected: Values) => (given: Values) => {
    const name = firstDifference(names, given, expected);
    const table = reached.find((place) => place.name === name);
    if (name === '')
      return 'Each SSTable is read at most once, and the newest first, so that the first entry found is the current one.';
    if (table === undefined)
      return `The get stops at ${source?.name}, which has an entry for ${key}. It never reaches ${name} or its filter.`;
    if (!table.passes)
      return `${name}’s filter says “absent”. A Bloom filter has no false negatives, so the get skips the table.`;
    return `${name}’s filter says “maybe”, so the get must read the table${table.entry ? '' : ', although this is a false positive'}.`;
  };

  const outcome =
    source === undefined
      ? `No table has ${key}, so it is not found.`
      : result === NOT_FOUND
        ? `The newest entry for ${key} is the tombstone in ${source.name}. It hides older values, so the key is not found.`
        : `The newest entry for ${key} is in ${source.name}, so the get returns ${result}.`;
  const entriesText = (entries: readonly Entry[]): string =>
    sorted(entries.map((entry) => `${entry.key}\u00a0=\u00a0${entry.value ?? 'tombstone'}`)).join(', ');
  const write = (entry: Entry) =>
    entry.value === undefined
      ? { delete: entry.key, client: 'shop' }
      : { put: [entry.key, `${entry.value} `.padEnd(VALUE_CHARACTERS, '.')], client: 'shop' };

  return {
    question: `A node serves a get of ${key}. ${questionOf(asks)}`,
    rules: [
      `SSTable ${labels[0]} (T${labels[0]}) was flushed first, and ${names[0]} last. Nothing is cached, and no SSTables are merged.`,
      'The node checks an SSTable’s Bloom filter only when the search reaches that table.',
    ],
    figure: {
      kind: 'tables',
      tables: [
        {
          title: 'The node’s storage',
          columns: ['Place', 'Entries', `Bloom filter for ${key}`],
          rows: places.map(({ name, isTable, entries, passes }) =>
            isTable
              ? [`SSTable ${name.slice(1)} (${name})`, entriesText(entries), passes ? 'maybe' : 'absent']
              : ['Memtable', entriesText(entries), 'no filter'],
          ),
        },
      ],
    },
    parts: [
      {
        topic: 'skipped',
        label: 'SSTables that it reaches, but skips because of their filter',
        format: { type: 'set', names: sorted(names) },
        expected: skipped,
        explain: explainTables(skipped),
      },
      {
        topic: 'read',
        label: 'SSTables that it reads, in order',
        format: { type: 'list', names: sorted(names) },
        expected: read,
        explain: explainTables(read),
      },
      {
        topic: 'result',
        label: 'Result',
        format: {
          type: 'choice',
          names: [
            ...sorted(places.flatMap(({ entry }) => (entry?.value === undefined ? [] : String(entry.value)))),
            ...(source ? [] : [String(layers[0]?.[0]?.value)]),
            NOT_FOUND,
          ],
        },
        expected: [result],
        explain: () => outcome,
      },
    ],
    config: { ...NO_REPAIR, nodes: 1, n: 1, r: 1, w: 1, memtableBytes: MEMTABLE_BYTES, cacheBytes: 0 },
    steps: [
      {
        setup: layers.flat().map(write),
        do: [{ get: key, client: 'shop', as: 'wanted' }],
        say: `The get skips ${joinWithAnd(skipped) || 'no table'} and reads ${joinWithAnd(read) || 'no table'}. ${outcome}`,
        show: {
          stage: 'storage',
          node: 'n1',
          request: 'wanted',
          key,
          highlight: ['bloom'],
          // Headlines and captions use the engine's file numbers.
          hide: ['metadata', 'legend', 'log', ...(numbers.labels ? ['numbers', 'headline', 'caption'] : [])],
        },
      },
    ],
  };
}

export const READ_PATH = defineKind<Numbers>({
  name: 'read-path',
  title: 'The read path',
  chapter: 'write-path',
  topics: [
    { name: 'skipped', title: 'The SSTables that are skipped' },
    { name: 'read', title: 'The SSTables that are read' },
    { name: 'result', title: 'The result' },
  ],
  earlier: [{ generate, pose }],
  generate: (random) => ({ ...generate(random), labels: [1, 2, 3] }),
  pose,
});
