// View types for anti-entropy rounds.
import type { LabTime, NodeId } from '#base/ids.ts';
import type { ComparedNode, DifferingKey } from '#store/protocol/repair/comparison.ts';
import type { RepairEvent } from '#store/protocol/repair/repair-events.ts';

type AntiEntropyEnded = Extract<RepairEvent, { readonly kind: 'AntiEntropyEnded' }>;

/** One anti-entropy round, as seen by its initiator. */
export interface MerkleRoundView {
  readonly round: string;
  readonly node: NodeId;
  readonly peer: NodeId;
  readonly range: string;
  /** Number of keys that `node` held in the range at the start. */
  readonly keysHere: number;
  readonly buckets: number;
  readonly startedAt: LabTime;
  readonly endedAt: LabTime | undefined;
  /** `cut-short` means that the initiator went down during the round. */
  readonly outcome: AntiEntropyEnded['outcome'] | 'running' | 'cut-short';
  /** The Merkle tree nodes compared at each level, from the root down. */
  readonly levels: readonly { readonly level: number; readonly nodes: readonly ComparedNode[] }[];
  /** Buckets whose keys were listed. */
  readonly bucketsListed: readonly number[];
  readonly keysListed: number;
  readonly keysDiffering: number;
  /** The first 200 differing keys. */
  readonly differing: readonly DifferingKey[];
  readonly repairedHere: number;
  readonly repairedThere: number;
  readonly hashes: number;
  readonly sentBytes: number;
  readonly fullCopyBytes: number;
}

export interface MerkleView {
  /** The latest round for each key `node peer range`. Only the 1,000 most recently started rounds are kept. */
  readonly latest: ReadonlyMap<string, MerkleRoundView>;
  /** The last 100 rounds whose root hashes differed, keyed by round, oldest first. */
  readonly differed: ReadonlyMap<string, MerkleRoundView>;
  /** This and the following fields are totals over all finished rounds. */
  readonly rounds: number;
  readonly agreed: number;
  /** Completed rounds whose root hashes differed. Timeouts and ring mismatches count neither here nor in `agreed`. */
  readonly walked: number;
  readonly repaired: number;
  readonly hashes: number;
  readonly sentBytes: number;
  /** For comparison with `sentBytes`: the bytes needed to copy the whole range in each `walked` round. */
  readonly fullCopyBytes: number;
  readonly tombstonesReaped: number;
}
