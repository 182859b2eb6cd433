// What a coordinator knows about the nodes that it can reach (fallback-search.ts).
import type { NodeId } from '#base/ids.ts';

/** The search within one datacenter, or in the whole cluster if it has none. */
export interface Sweep {
  /** The members that the current pass has yet to ping, in the order in which it will. */
  unpinged: NodeId[];
  passStartedAt: number;
  /** The number of members in the next wave of pings. */
  waveSize: number;
  lastWaveAt: number;
  /** The nodes that have answered, each with the time of its last answer. */
  readonly responders: Map<NodeId, number>;
}

export interface FallbackSearch {
  /** When a request of this node last got a response. */
  lastResponseAt: number;
  /** The nodes that were contacted after `lastResponseAt` and timed out. */
  readonly silent: Set<NodeId>;
  /** The node is searching until this time. */
  endsAt: number;
  /** By datacenter. Meaningful only until `endsAt`. */
  readonly sweeps: Map<string | undefined, Sweep>;
}

export const newFallbackSearch = (): FallbackSearch => ({
  lastResponseAt: -1,
  silent: new Set(),
  endsAt: 0,
  sweeps: new Map(),
});
