// Truncates a vector clock before it is stored (rule 14). Traces truncations and losses to last-write-wins.
import { type Core, trace } from '../core';
import type { TimedDot } from '../versions/version-events';
import type { OverruledWrites, Timestamped, VersionSet } from '../versions/version-set';

export interface TruncatedReplica {
  readonly set: VersionSet;
  /** Emits ClockTruncated if entries were dropped. Call it from the write's `release` callback. */
  readonly emitTruncation: () => void;
}

export function truncateForStorage(core: Core, key: string, untruncated: VersionSet): TruncatedReplica {
  const { set, dropped } = core.versioning.truncate(untruncated);
  const emitTruncation = (): void => {
    if (dropped.length > 0) trace(core, { kind: 'ClockTruncated', key, dropped, kept: set.clock });
  };
  return { set, emitTruncation };
}

export function traceLwwDiscards(core: Core, key: string, overruled: OverruledWrites | undefined): void {
  if (overruled === undefined) return;
  const { winner, losers } = overruled;
  trace(core, { kind: 'WriteOverruled', key, winner: toTimedDot(winner), losers: losers.map(toTimedDot) });
}

const toTimedDot = ({ dot, writtenUs }: Timestamped): TimedDot => ({ dot, writtenMs: writtenUs / 1000 });
