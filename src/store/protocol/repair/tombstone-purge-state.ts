// The state of the tombstone purges that a node leads (tombstone-purge.ts).
import type { NodeId } from '#base/ids.ts';
import type { VersionSet } from '../versions/version-set';

export interface Purge {
  readonly key: string;
  readonly number: number;
  readonly set: VersionSet;
  readonly layout: string;
  phase: 'confirm' | 'reap';
  /** The nodes that have not responded in this phase. */
  awaiting: ReadonlySet<NodeId>;
  attempts: number;
}

export interface PurgeState {
  readonly inProgress: Map<string, Purge>;
  begun: number;
}
