// In `cp` mode, a node that has lost data (lost disk, truncated log, unreadable record) is amnesiac. It may lack writes
// that it acknowledged, which would break quorum intersection. Until it has rebuilt (rebuilding.ts), it serves no reads
// and coordinates no writes. It still stores and acknowledges replica writes, and reads get their majority from the
// other nodes.
import type { NodeId } from '#base/ids.ts';
import { type Core, trace } from '../core';
import { rangesOf } from '../ring/ranges';
import type { Settings } from '../settings';
import type { DataLossCause, RebuildState, RebuildStream } from './rebuilding-state';
import { maxRequestLifetimeUs } from './tombstone';

/** Only `cp` mode needs rebuilding, and with N = 1 there is no replica to rebuild from. */
export const rebuildsAfterDataLoss = ({ consistency, n }: Settings): boolean => consistency === 'cp' && n > 1;

/** True if this node has lost data and has not rebuilt it yet, or if it never received its ranges. */
export const isAwaitingRebuild = (core: Core): boolean =>
  core.rebuilding !== undefined || isOwnerWithoutData(core, core.self);

/** `cp`: true if a ring change made the node an owner without its data. It serves no reads until it is removed. */
export const isOwnerWithoutData = ({ settings, ringState }: Core, node: NodeId): boolean =>
  ringState.configuration.unfilled?.includes(node) === true && settings.consistency === 'cp';

/** True if this node has not yet rebuilt its ranges in the current ring, so others cannot rely on it as a source. */
export const hasIncompleteRanges = (core: Core): boolean =>
  core.rebuilding?.hasOwned === false || isOwnerWithoutData(core, core.self);

/** Returns a fingerprint of this node's current ranges and their owners. */
export const rangesFingerprint = ({ ring, self, settings }: Core): string =>
  rangesOf(ring, settings.n)
    .ofNode(self)
    .map(({ name, layout }) => `${name} ${layout}`)
    .join('; ');

/** Starts a rebuild and discards earlier progress. Called whenever data loss is detected, at start-up or later. */
export function beginRebuilding(core: Core, because: DataLossCause): void {
  const startsAt = core.now + maxRequestLifetimeUs(core.settings);
  if (core.rebuilding !== undefined && core.now < core.rebuilding.startsAt) {
    core.rebuilding.startsAt = startsAt;
    return;
  }
  core.rebuilding = newRebuildState(core, because, startsAt);
  trace(core, { kind: 'CopiesForgotten', because });
}

export function newRebuildState(core: Core, because: DataLossCause, startsAt: number): RebuildState {
  const { ring, self, settings, incarnation } = core;
  core.rebuildCount += 1;
  const sources = rangesOf(ring, settings.n)
    .ofNode(self)
    .flatMap(({ homeReplicas }) => homeReplicas.filter((node) => node !== self));
  const newStream = (): RebuildStream => ({
    after: '',
    requestedAt: undefined,
    storing: false,
    ended: false,
    isIncomplete: false,
  });
  return {
    because,
    name: `${incarnation}.${core.rebuildCount}`,
    startsAt,
    ranges: rangesFingerprint(core),
    streams: new Map(sources.map((source) => [source, newStream()])),
    purges: [],
    keys: 0,
    hasOwned: false,
    ending: false,
  };
}
