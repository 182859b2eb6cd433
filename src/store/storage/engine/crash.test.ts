// Exhaustive crash test (rules 34, 36, 37). Runs every workload of up to three operations from several initial states,
// and simulates a crash after each disk transaction, including those made during recovery.
// @module-tag long
import { createHash } from 'node:crypto';
import { serialize } from 'node:v8';
import { describe, expect, it } from 'vitest';
import type { CompactionStyle } from '../compaction/compaction-plan';
import type { DiskWrite } from '../disk/disk';
import type { StorageEvent } from '../storage-event';
import { expectSync, openEngineSync, put, remove, scanText } from '../testing/engine-helpers';
import { recordingDisk, replayed } from '../testing/recording-disk';
import type { Engine, EngineOptions } from './engine';

type Content = Record<string, string>;

/** An operation on the engine and its equivalent on a model map. Only `commit` makes data durable. */
interface Operation {
  readonly name: string;
  readonly isCommit?: true;
  run(engine: Engine): void;
  apply(content: Content): Content;
}

const LONG = 'v'.repeat(120);
const withoutKeys = (content: Content, ...keys: readonly string[]): Content =>
  Object.fromEntries(Object.entries(content).filter(([key]) => !keys.includes(key)));

const OPERATIONS: readonly Operation[] = [
  {
    name: 'put',
    run: (engine) => void engine.append([put('a', '1')]),
    apply: (content) => ({ ...content, a: '1' }),
  },
  {
    name: 'put long',
    run: (engine) => void engine.append([put('b', LONG)]),
    apply: (content) => ({ ...content, b: LONG }),
  },
  {
    name: 'delete',
    run: (engine) => void engine.append([remove('k3')]),
    apply: (content) => withoutKeys(content, 'k3'),
  },
  {
    name: 'batch',
    run: (engine) => void engine.append([put('k1', LONG), remove('a'), put('z', LONG)]),
    apply: (content) => ({ ...withoutKeys(content, 'a'), k1: LONG, z: LONG }),
  },
  { name: 'clear', run: (engine) => void engine.deleteRange({}), apply: () => ({}) },
  { name: 'commit', isCommit: true, run: (engine) => expectSync(engine.commit()), apply: (content) => content },
];

const REQUESTS: readonly Operation[] = [
  { name: 'flush', run: (engine) => void engine.flush(), apply: (content) => content },
  { name: 'compact all', run: (engine) => void engine.compactAll(), apply: (content) => content },
];

/** All sequences of one to three operations. The test adds a final commit, so sequences ending in one are omitted. */
const SEQUENCES: readonly (readonly Operation[])[] = [1, 2, 3].flatMap((length) =>
  Array.from({ length: OPERATIONS.length ** length }, (_, n) =>
    Array.from({ length }, (_, i) => OPERATIONS[Math.floor(n / OPERATIONS.length ** i) % OPERATIONS.length]).filter(
      (operation) => operation !== undefined,
    ),
  ).filter((workload) => !workload.at(-1)?.isCommit),
);

/** A requested flush, compaction or both also come before and after each other operation. */
const WORKLOADS: readonly (readonly Operation[])[] = [
  ...SEQUENCES,
  ...[REQUESTS, ...REQUESTS.map((request) => [request])].flatMap((requests) =>
    OPERATIONS.flatMap((operation) => [
      [operation, ...requests],
      [...requests, operation],
    ]),
  ),
];

/** How many large values to write before a workload. More values mean more tables and running compactions. */
const STATES = [0, 5, 12] as const;

function prepare(style: CompactionStyle, written: number) {
  const { disk, transactions } = recordingDisk();
  const events: StorageEvent[] = [];
  const options: EngineOptions = { memtableBytes: 100, compaction: style, onEvent: (event) => events.push(event) };
  const engine = openEngineSync(disk, options);
  const content: Content = {};
  for (let n = 0; n < written; n++) {
    expectSync(engine.append([put(`k${n % 5}`, `${n}`.padEnd(1_500, 'v'))]));
    content[`k${n % 5}`] = `${n}`.padEnd(1_500, 'v');
  }
  expectSync(engine.commit());
  return { engine, transactions, content, events, options };
}

const sorted = (content: Content): Content =>
  Object.fromEntries(Object.entries(content).sort(([a], [b]) => (a < b ? -1 : 1)));

type Transactions = readonly (readonly DiskWrite[])[];

/**
 * `found` is the data after recovery. `foundAgain` is the data after each possible second crash, during that recovery
 * or the next write.
 */
interface Recovery {
  readonly found: Content;
  readonly foundAgain: readonly Content[];
}

/** Caches recovery results by disk contents, because many workloads start with the same operations. */
const recoveries = new Map<string, Recovery>();

function recoveryOf(transactions: Transactions, options: EngineOptions): Recovery {
  const { onEvent: _, ...others } = options;
  const name = createHash('sha256')
    .update(serialize([others, transactions]))
    .digest('hex');
  const known = recoveries.get(name) ?? recover(transactions, options);
  recoveries.set(name, known);
  return known;
}

function recover(transactions: Transactions, options: EngineOptions): Recovery {
  const { disk, transactions: recovery } = recordingDisk(replayed(transactions));
  const engine = openEngineSync(disk, options);
  const found = scanText(engine, '');
  expectSync(engine.append([put('later', LONG)]));
  expectSync(engine.commit());
  const foundAgain = Array.from({ length: recovery.length + 1 }, (_, step) =>
    scanText(openEngineSync(replayed([...transactions, ...recovery.slice(0, step)]), options), ''),
  );
  return { found, foundAgain };
}

/** Asserts that the disk recovers exactly `content`, is intact and writable, and survives a crash during recovery. */
function expectRecovered(transactions: Transactions, content: Content, options: EngineOptions): void {
  const { found, foundAgain } = recoveryOf(transactions, options);
  expect(found).toEqual(sorted(content));
  for (const [step, again] of foundAgain.entries()) {
    const later = step === foundAgain.length - 1 ? { later: LONG } : {};
    expect(again).toEqual(sorted({ ...content, ...later }));
  }
}

describe.each(['levelled', 'size-tiered'] as const)('with %s compaction, a crash at any disk step', (style) => {
  it.each(STATES)('recovers to just before or just after a commit (database preloaded with %i writes)', (written) => {
    let crashes = 0;
    for (const workload of WORKLOADS) {
      const { engine, transactions, content: before, options } = prepare(style, written);
      let content = before;
      const first = transactions.length;
      // durable[i] is the expected database content once disk transaction i has completed.
      const durable = transactions.map(() => before);
      for (const operation of [...workload, OPERATIONS.at(-1)]) {
        operation?.run(engine);
        content = operation?.apply(content) ?? content;
        while (durable.length < transactions.length) durable.push(content);
      }
      // A crash leaves a prefix of whole transactions on disk. With strict durability, the prefix includes all
      // acknowledged ones; with relaxed durability and a power loss, it may be shorter. So try every prefix.
      for (let step = first; step <= transactions.length; step++) {
        expectRecovered(transactions.slice(0, step), durable[step - 1] ?? {}, options);
        crashes++;
      }
    }
    expect(crashes).toBeGreaterThan(WORKLOADS.length);
  });

  it('loses no committed data, even if it leaves a compaction’s partial output on disk', () => {
    const { events } = prepare(style, Math.max(...STATES));
    expect(events.map(({ kind }) => kind)).toContain('CompactionEnded');
    const { engine, transactions, options, events: all } = prepare(style, 0);
    const random = (n: number): string => `k${(n * 7) % 40}`;
    let content: Content = {};
    const durable: Content[] = transactions.map(() => content);
    for (let n = 0; n < 120; n++) {
      // Each write advances compaction in proportion to its size, so the small writes leave a compaction unfinished.
      const value = `${n}`.padEnd(n % 4 === 0 ? 6_000 : 50, 'v');
      expectSync(engine.append([put(random(n), value)]));
      content = { ...content, [random(n)]: value };
      expectSync(engine.commit());
      while (durable.length < transactions.length) durable.push(content);
    }
    expect(all.filter(({ kind }) => kind === 'CompactionEnded').length).toBeGreaterThan(4);
    let orphans = 0;
    for (let step = 1; step <= transactions.length; step++) {
      const seen: StorageEvent[] = [];
      const engineThen = openEngineSync(replayed(transactions.slice(0, step)), {
        ...options,
        onEvent: (event) => seen.push(event),
      });
      expect(scanText(engineThen, '')).toEqual(sorted(durable[step - 1] ?? {}));
      for (const event of seen) if (event.kind === 'EngineRecovered') orphans += event.orphans;
    }
    expect(orphans).toBeGreaterThan(0);
  });

  it('loses no committed data while a large immutable memtable awaits its flush', () => {
    const { disk, transactions } = recordingDisk();
    const events: StorageEvent[] = [];
    // With a memtable this large, a flush is spread over several writes.
    const options: EngineOptions = {
      memtableBytes: 300_000,
      compaction: style,
      onEvent: (event) => events.push(event),
    };
    const engine = openEngineSync(disk, options);
    let content: Content = {};
    const durable: Content[] = transactions.map(() => content);
    for (let n = 0; n < 100; n++) {
      const key = `k${(n * 7) % 40}`;
      const value = `${n}`.padEnd(n % 3 === 0 ? 30_000 : 9_000, 'v');
      const isRemoved = n % 10 === 9;
      expectSync(engine.append([isRemoved ? remove(key) : put(key, value)]));
      content = isRemoved ? withoutKeys(content, key) : { ...content, [key]: value };
      if (n % 2 === 0) expectSync(engine.commit());
      while (durable.length < transactions.length) durable.push(content);
    }
    expect(events.filter(({ kind }) => kind === 'TableWritten').length).toBeGreaterThan(3);
    let logs = 0;
    for (let step = 1; step <= transactions.length; step++) {
      events.length = 0;
      expectRecovered(transactions.slice(0, step), durable[step - 1] ?? {}, options);
      for (const event of events) if (event.kind === 'EngineRecovered') logs = Math.max(logs, event.logs);
    }
    expect(logs).toBe(2);
  });
});
