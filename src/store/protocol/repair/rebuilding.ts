// Rebuilds a `cp` node that has lost data (amnesia.ts) from the other home replicas.
//
// A completed write is on at least Q = min(R, W) nodes, so reading any N − Q + 1 other intact replicas finds every
// version that this node acknowledged. If too few are intact, reading all other replicas also suffices, provided that
// at most Q − 1 nodes have lost their disks. Before it starts, the rebuild waits for the end of every request that may
// have counted an acknowledgement from the lost disk. (Viewstamped Replication Revisited, 2012, section 4.3, recovers a
// replica from a majority for the same reason.)

import { type NodeId, usFromMs } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import { type Core, send, trace, write } from '../core';
import { isDiskFull } from '../full-disk';
import { isHealthy } from '../membership/health';
import { REBUILDING_KEY } from '../records';
import { mergeIntoReplica } from '../replica/replica';
import { isNewerRing, isSupersededByNewestRing, requestRingOf } from '../ring/configuration';
import { movesBetween } from '../ring/moves';
import { rangesOf } from '../ring/ranges';
import { hasReceivedRanges } from '../transfer/range-receiver';
import { scanReplicas } from '../transfer/range-sender';
import { adoptCounterFloor } from '../versions/counter-floor';
import type { VersionSet } from '../versions/version-set';
import { hasIncompleteRanges, newRebuildState, rangesFingerprint } from './amnesia';
import { deletedVersions } from './purge-record';
import { purgeRecordOf } from './purged-keys';
import type { RebuildState, RebuildStream } from './rebuilding-state';
import type { SendCopies, StreamCopies } from './repair-messages';
import { markUnverified } from './unverified-values';

/** Requests outstanding batches, and finishes when enough sources are complete. Called every gossip interval. */
export function tickRebuild(core: Core): void {
  const { rebuilding } = core;
  if (rebuilding === undefined || core.now < rebuilding.startsAt || isDiskFull(core)) return;
  if (rebuilding.ranges !== rangesFingerprint(core)) {
    probe('rebuild-restarted');
    core.rebuilding = newRebuildState(core, rebuilding.because, rebuilding.startsAt);
    tickRebuild(core);
    return;
  }
  for (const [source, stream] of rebuilding.streams)
    if (isHealthy(core, source)) requestBatch(core, rebuilding, source, stream);
  endIfRebuilt(core, rebuilding);
}

function requestBatch(core: Core, { name }: RebuildState, source: NodeId, stream: RebuildStream): void {
  const { ended, storing, after, requestedAt } = stream;
  const isAwaited = requestedAt !== undefined && core.now - requestedAt < usFromMs(core.settings.replicaTimeoutMs);
  if (ended || storing || isAwaited) return;
  stream.requestedAt = core.now;
  const { term, epoch, changes } = core.ringState.configuration;
  const ring = { term, epoch };
  send(core, source, { kind: 'StreamCopies', rebuilding: name, ring, changes: changes.length, after });
}

export function onSendCopies(core: Core, from: NodeId, batch: SendCopies): void {
  const { rebuilding } = core;
  const stream = rebuilding?.name === batch.rebuilding ? rebuilding.streams.get(from) : undefined;
  if (rebuilding === undefined || stream === undefined || stream.ended || stream.storing) return;
  if (stream.after !== batch.after) return;
  stream.storing = true;
  if (batch.isIncomplete) stream.isIncomplete = true;
  rebuilding.purges.push(...batch.purges);
  let left = batch.records.length + 1;
  const onDurable = (): void => {
    left -= 1;
    if (left > 0 || core.rebuilding !== rebuilding) return;
    Object.assign(stream, { storing: false, requestedAt: undefined, after: batch.next ?? stream.after });
    stream.ended = batch.next === undefined;
    rebuilding.keys += batch.records.length;
    if (stream.ended) endIfRebuilt(core, rebuilding);
    else requestBatch(core, rebuilding, from, stream);
  };
  // If a key cannot be stored, the batch does not complete and is requested again.
  const onNotStored = (): void => {
    stream.storing = false;
  };
  for (const record of batch.records) {
    const onMerged = (merged: VersionSet, changed: boolean): void => {
      if (changed && batch.isIncomplete) markUnverified(core.unverified, record.key, merged);
      onDurable();
    };
    mergeIntoReplica(core, record, 'rebuilt', { onDurable: onMerged, onNotStored });
  }
  const floor = adoptCounterFloor(core, batch.counterFloor);
  if (floor.length === 0) onDurable();
  else write(core, floor, () => {}, onDurable);
}

function endIfRebuilt(core: Core, rebuilding: RebuildState): void {
  const { settings, self, ring, rangeTransfer } = core;
  if (rebuilding.ending || rebuilding.ranges !== rangesFingerprint(core)) return;
  if (deletePurgedValues(core, rebuilding)) return;
  rebuilding.hasOwned = rangesOf(ring, settings.n)
    .ofNode(self)
    .every(({ homeReplicas }) =>
      hasEnoughSources(
        core,
        rebuilding,
        homeReplicas.filter((node) => node !== self),
      ),
    );
  if (!rebuilding.hasOwned || !hasReceivedRanges(core)) return;
  if (mayHaveOutdatedRing(core)) {
    probe('behind-after-data-loss');
    return;
  }
  rebuilding.ending = true;
  const owned = [...rebuilding.streams].filter(([, { ended }]) => ended).map(([source]) => source);
  const gained = [...(rangeTransfer?.streams.values() ?? [])].filter(({ ended }) => ended);
  const sources = [...new Set([...owned, ...gained.map(({ source }) => source)])];
  const keys = gained.reduce((sum, stream) => sum + stream.keys, rebuilding.keys);
  const noop = (): void => {};
  write(core, [{ key: REBUILDING_KEY, value: undefined }], noop, () => {
    if (core.rebuilding !== rebuilding) return; // more data was lost in the meantime
    core.rebuilding = undefined;
    core.unverified.clear();
    trace(core, { kind: 'CopiesRebuilt', sources, keys });
  });
}

/** Replaces each unverified value that a purge had deleted with its tombstone. Returns false if there is none. */
function deletePurgedValues(core: Core, { purges }: RebuildState): boolean {
  const tombstones = new Map<string, VersionSet>();
  for (const [key, record] of purges) {
    const held = core.unverified.get(key);
    if (held === undefined || record.kind !== 'causal') continue;
    if (deletedVersions(core, record, held).length > 0) tombstones.set(key, record.tombstone);
  }

  for (const [key, set] of tombstones) {
    probe('purge-repeated-in-rebuild');
    mergeIntoReplica(core, { key, set }, 'rebuilt', { onDurable: () => core.unverified.delete(key) });
  }
  return tombstones.size > 0;
}

// True if this node may have an outdated ring, and so cannot tell which ranges it has lost.
function mayHaveOutdatedRing({ ringState, rangeTransfer, ring, nextRing, settings }: Core): boolean {
  if (isSupersededByNewestRing(requestRingOf(ringState.configuration), ringState.fence)) return true;
  if (rangeTransfer === undefined || nextRing === undefined) return false;
  // This node may have forgotten that the ring change completed and that it then acknowledged writes. A previous owner
  // also has those writes, unless the new owners of a range can form a quorum alone. If they can, the node must wait
  // for the new ring and rebuild its ranges in that ring.
  const hasAllSources = [...rangeTransfer.streams.values()].every(({ state }) => state === 'complete');
  return !hasAllSources || movesBetween(ring, nextRing, settings.n).maxNewOwners >= Math.min(settings.r, settings.w);
}

function hasEnoughSources(
  { settings, ringState }: Core,
  { streams }: RebuildState,
  owners: readonly NodeId[],
): boolean {
  const { n, r, w } = settings;
  const others = owners.filter(
    (node) => streams.get(node)?.ended || !ringState.configuration.abandoned?.includes(node),
  );
  const ended = others.filter((node) => streams.get(node)?.ended === true);
  const intact = ended.filter((node) => streams.get(node)?.isIncomplete === false);
  if (ended.length === others.length && intact.length < others.length) probe('rebuilt-from-all');
  return ended.length === others.length || intact.length >= n - Math.min(r, w) + 1;
}

/** Sends a rebuilding node its next batch of keys, if both rings have the same members. The sender is stateless. */
export function onStreamCopies(core: Core, from: NodeId, { rebuilding, ring, changes, after }: StreamCopies): void {
  const hasSameRing = (): boolean => changes === core.ringState.configuration.changes.length;
  if (!hasSameRing()) {
    const { configuration } = core.ringState;
    if (isNewerRing(configuration, ring)) send(core, from, { kind: 'AdoptRing', ring: configuration });
    return;
  }
  const isWanted = (key: string): boolean =>
    core.ring.preference(core.ring.tokenOf(key), core.settings.n).includes(from);
  scanReplicas(core, after, isWanted, (batch) => {
    if (!hasSameRing()) return; // the ring changed during the scan; the requester retries
    const { records, next, damage } = batch;
    if (damage !== undefined) probe('rebuilt-from-unreadable');
    const { counterFloor } = core;
    send(core, from, {
      kind: 'SendCopies',
      rebuilding,
      after,
      records,
      next,
      isIncomplete: hasIncompleteRanges(core),
      counterFloor,
      purges: next === undefined ? purgeRecordsOf(core, isWanted) : [],
    });
  });
}

const purgeRecordsOf = (core: Core, isWanted: (key: string) => boolean): SendCopies['purges'] =>
  [...core.purgedKeys.keys()].filter(isWanted).flatMap((key) => {
    const record = purgeRecordOf(core, key);
    return record === undefined ? [] : [[key, record] as const];
  });
