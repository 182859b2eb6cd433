// The workload of Jepsen's 2013 Riak test: five clients add numbers to one set by read-modify-write.
// See docs/comparison.md.
import { create } from '#simulator/lab/node-lab.ts';

const MINORITY = ['n1', 'n2'];
const MAJORITY = ['n3', 'n4', 'n5'];
const NODES = [...MINORITY, ...MAJORITY];
/** This key has one home replica on the minority side of the partition and two on the majority side. */
const KEY = 'cart:alice';
/** When the partition starts and ends, as the fraction of all additions that have begun by then. */
const PARTITION = { from: 0.05, to: 0.5 };
const ERROR_BACKOFF_MS = 1000;
const RECOVERY_MS = 30_000;

export interface Setup {
  readonly conflicts: 'last-write-wins' | 'siblings';
  /** Makes the clients take turns, as if they shared a global lock that survives partitions. */
  readonly lock: boolean;
  readonly partition: boolean;
  readonly read: { readonly r: 'one' | 'quorum'; readonly pr?: 'quorum' };
  readonly write: { readonly w: 'one' | 'quorum'; readonly pw?: 'quorum' };
}

export interface Counts {
  readonly acknowledged: number;
  /** The size of the final set. */
  readonly present: number;
  /** Numbers that were acknowledged but are missing from the final set. */
  readonly lost: number;
}

const union = (siblings: readonly unknown[] = []): Set<unknown> => new Set(siblings.flat());

/** Adds the numbers 0 to `total` − 1 without retries, then compares the final set with the acknowledgements. */
export async function runSetWorkload(setup: Setup, total: number, seed: number): Promise<Counts> {
  const lab = await create({ nodes: NODES.length, n: 3, conflicts: setup.conflicts }, { seed });
  const acknowledged: number[] = [];
  let begun = 0;

  async function add(number: number): Promise<void> {
    const position = begun++;
    if (setup.partition && position === Math.floor(total * PARTITION.from)) await lab.partition([MINORITY, MAJORITY]);
    if (setup.partition && position === Math.floor(total * PARTITION.to)) await lab.heal();
    const via = `n${(number % NODES.length) + 1}`;
    const client = lab.client(`client-${via}`);
    let result = await client.get(KEY, { via, ...setup.read });
    if (result.outcome === 'ok')
      result = await client.put(KEY, [...union(result.siblings), number], { via, ...setup.write });
    if (result.outcome === 'ok') acknowledged.push(number);
    else await client.wait(ERROR_BACKOFF_MS);
  }

  const concurrency = setup.lock ? 1 : NODES.length;
  await Promise.all(
    Array.from({ length: concurrency }, async (_, first) => {
      for (let number = first; number < total; number += concurrency) await add(number);
    }),
  );
  await lab.runFor(RECOVERY_MS);
  const final = await lab.get(KEY, { pr: 'all' });
  await lab.close();
  if (final.outcome !== 'ok') throw new Error(`The final read failed: ${final.reason}`);
  const present = union(final.siblings);
  return {
    acknowledged: acknowledged.length,
    present: present.size,
    lost: acknowledged.filter((number) => !present.has(number)).length,
  };
}
