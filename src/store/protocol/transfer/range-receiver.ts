// Receives the ranges that a ring change assigns to this node (rule 32). The node pulls bounded batches from all
// previous owners and persists its cursor, so a crash on either side costs one batch. Batches are merged, so duplicates
// are harmless. The node also receives all new writes during the change, so it has every acknowledged version once
// enough streams are complete.

import { hashedText } from '#base/frozen-reasons.ts';
import { type NodeId, usFromMs } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import { describeReason, type Reason, reasonFor } from '#base/reasons.ts';
import { type Core, send, setTimer, trace, write } from '../core';
import { isDiskFull } from '../full-disk';
import { recordRangesReceived } from '../membership/claimant';
import { isDown, isHealthy } from '../membership/health';
import { decodeText, encodeText, STREAM_KEY } from '../records';
import { isOwnerWithoutData, rebuildsAfterDataLoss } from '../repair/amnesia';
import { inheritPurges } from '../repair/purged-keys';
import { mergeIntoReplica } from '../replica/replica';
import { knownChanges, leavingNodeOf } from '../ring/configuration';
import { movesBetween } from '../ring/moves';
import type { Settings } from '../settings';
import { adoptCounterFloor } from '../versions/counter-floor';
import type { RangeStream, RangeTransfer } from './range-receiver-state';
import type { SendRange } from './transfer-messages';

/**
 * How many copies of a batch are merged at once. A source that resumes from a pause answers every retry, and merging all
 * its answers would hold the keys' locks until clients' writes time out.
 */
const MAX_COPIES_IN_PROGRESS = 2;

interface StoredTransfer {
  readonly since: string;
  readonly streams: readonly StoredStream[];
}

interface StoredStream extends Pick<RangeStream, 'source' | 'after' | 'keys' | 'bytes' | 'ended'> {
  /**
   * The source's disk error, if any. The text must not change when error messages are reworded, because the trace
   * includes the size of every stored record.
   */
  readonly damage: string | undefined;
}

/**
 * Starts or resumes this node's transfer for the pending ring change, and discards any earlier transfer. Called at
 * start-up and for each new ring configuration.
 */
export function beginRangeTransfer(core: Core, record?: Uint8Array): void {
  const { ring, nextRing, settings, self } = core;
  const since = core.ringState.configuration.joint?.since;
  const gain = nextRing === undefined ? undefined : movesBetween(ring, nextRing, settings.n).gains.get(self);
  if (since === undefined || gain === undefined) {
    core.rangeTransfer = undefined;
    return;
  }
  if (core.rangeTransfer?.since === since) return;
  const stored = record === undefined ? undefined : (JSON.parse(decodeText(record)) as StoredTransfer);
  const known = new Map(stored?.since === since ? stored.streams.map((stream) => [stream.source, stream]) : []);
  const streams = [...new Set(gain.from.flat())].map((source): [NodeId, RangeStream] => {
    const from = known.get(source) ?? { after: '', keys: 0, bytes: 0, ended: false, damage: undefined };
    const { ended } = from;
    const damage = from.damage === undefined ? undefined : reasonFor('damage-before-restart', from.damage);
    return [
      source,
      {
        ...from,
        source,
        damage,
        state: ended ? 'complete' : 'open',
        isBatchPending: false,
        copiesInProgress: 0,
        hasTracedStart: ended,
      },
    ];
  });
  core.rangeTransfer = { since, gain, begunAt: core.now, streams: new Map(streams), received: false };
}

// False if this `cp` node has lost data since the transfer began, because the received batches may be gone. The
// transfer then restarts at `rebuilding.startsAt`.
const hasNoDataLossSinceTransferBegan = ({ rebuilding }: Core, { begunAt }: RangeTransfer): boolean =>
  rebuilding === undefined || begunAt >= rebuilding.startsAt;

function restartAfterDataLoss(core: Core): void {
  const { rangeTransfer, rebuilding, now } = core;
  if (
    rangeTransfer === undefined ||
    rebuilding === undefined ||
    hasNoDataLossSinceTransferBegan(core, rangeTransfer) ||
    now < rebuilding.startsAt
  )
    return;
  probe('transfer-restarted');
  core.rangeTransfer = undefined;
  beginRangeTransfer(core);
}

/**
 * True if the node has received all its new ranges and lost no data since. A node with nothing to receive counts only
 * if it is in the ring.
 */
export function hasReceivedRanges(core: Core): boolean {
  const { rangeTransfer, ring, self } = core;
  return rangeTransfer === undefined
    ? ring.nodes.includes(self)
    : rangeTransfer.received && hasNoDataLossSinceTransferBegan(core, rangeTransfer);
}

/** Requests outstanding batches and reports completion. Called when the ring changes and every gossip interval. */
export function tickRangeStreams(core: Core): void {
  restartAfterDataLoss(core);
  const { rangeTransfer } = core;
  if (rangeTransfer === undefined || isDiskFull(core) || !hasNoDataLossSinceTransferBegan(core, rangeTransfer)) return;
  for (const stream of rangeTransfer.streams.values()) requestBatch(core, rangeTransfer, stream);
  finishIfComplete(core, rangeTransfer);
  if (rangeTransfer.received) reportRangesReceived(core, rangeTransfer);
}

function requestBatch(core: Core, { since, gain }: RangeTransfer, stream: RangeStream): void {
  const { source, after, keys } = stream;
  if (stream.isBatchPending || stream.ended) return;
  if (!stream.hasTracedStart) {
    const { ranges, share } = gain;
    trace(core, { kind: 'RangeStreamStarted', source, ranges, share, keys });
    stream.hasTracedStart = true;
  }
  stream.isBatchPending = true;
  send(core, source, { kind: 'StreamRange', since, after });
  setTimer(core, usFromMs(core.settings.replicaTimeoutMs), { kind: 'StreamTimeout', source, since, after });
}

/** Marks a batch request as timed out. Retries at once if the source is healthy, otherwise at the next tick. */
export function onStreamTimeout(core: Core, source: NodeId, since: string, after: string): void {
  const { rangeTransfer } = core;
  const stream = rangeTransfer?.since === since ? rangeTransfer.streams.get(source) : undefined;
  if (rangeTransfer === undefined || stream?.after !== after || stream.ended) return;
  stream.isBatchPending = false;
  if (isHealthy(core, source) && hasNoDataLossSinceTransferBegan(core, rangeTransfer))
    requestBatch(core, rangeTransfer, stream);
}

export function onSendRange(core: Core, from: NodeId, batch: SendRange): void {
  const { rangeTransfer } = core;
  const stream = rangeTransfer?.since === batch.since ? rangeTransfer.streams.get(from) : undefined;
  if (rangeTransfer === undefined || stream === undefined || stream.ended || stream.after !== batch.after) return;
  if (isDiskFull(core)) return; // the batch is requested again once there is space
  if (batch.unreadable) {
    stream.state = 'unreadable';
    finishIfComplete(core, rangeTransfer);
    return;
  }
  if (stream.copiesInProgress >= MAX_COPIES_IN_PROGRESS) return;

  stream.copiesInProgress += 1;
  let left = batch.records.length;
  let isStored = true;
  const onMergeEnded = (): void => {
    left -= 1;
    if (left > 0) return;
    stream.copiesInProgress -= 1;
    if (isStored) onBatchStored(core, rangeTransfer, stream, batch);
  };
  const onNotStored = (): void => {
    isStored = false;
    onMergeEnded();
  };
  for (const record of batch.records)
    mergeIntoReplica(core, record, 'streamed', { onDurable: onMergeEnded, onNotStored });
  if (batch.records.length === 0) onMergeEnded();
}

// Called when a batch is durable: persists the cursor, then requests the next batch. Ignores duplicates.
function onBatchStored(core: Core, rangeTransfer: RangeTransfer, stream: RangeStream, batch: SendRange): void {
  if (core.rangeTransfer !== rangeTransfer || stream.ended || stream.after !== batch.after) return;
  const { source } = stream;
  const keys = stream.keys + batch.records.length;
  const bytes = stream.bytes + batch.bytes;
  const isComplete = batch.next === undefined;
  const damage = stream.damage ?? batch.damage;
  Object.assign(stream, { after: batch.next ?? stream.after, keys, bytes, damage, ended: isComplete });
  const emitProgress = (): void => {
    const missing = damage === undefined ? {} : { unreadable: describeReason(damage), reasonData: damage };
    if (isComplete) trace(core, { kind: 'RangeStreamEnded', source, keys, bytes, ...missing });
    else trace(core, { kind: 'RangeStreamProgressed', source, keys, bytes });
  };
  const cursors = { key: STREAM_KEY, value: encodeStreams(rangeTransfer) };
  write(
    core,
    [cursors, ...adoptCounterFloor(core, batch.counterFloor), ...inheritPurges(core, batch.purges ?? [])],
    emitProgress,
    () => {
      stream.isBatchPending = false;
      if (isComplete) stream.state = 'complete';
      if (core.rangeTransfer === rangeTransfer) tickRangeStreams(core);
    },
  );
}

function encodeStreams({ since, streams }: RangeTransfer): Uint8Array {
  const each = [...streams.values()].map(({ source, after, keys, bytes, ended, damage }) => {
    return { source, after, keys, bytes, ended, damage: damage && hashedText(damage) };
  });
  return encodeText(JSON.stringify({ since, streams: each } satisfies StoredTransfer));
}

function finishIfComplete(core: Core, rangeTransfer: RangeTransfer): void {
  if (rangeTransfer.received || !hasNoDataLossSinceTransferBegan(core, rangeTransfer)) return;
  const all = [...rangeTransfer.streams.values()];
  if (all.some(({ source, state }) => state === 'open' && isHealthy(core, source))) return;
  const complete = all.filter(({ state }) => state === 'complete');
  if (!rangeTransfer.gain.from.every((owners) => hasEnoughSources(core, owners, complete))) return;
  rangeTransfer.received = true;
  trace(core, { kind: 'RangesReceived', sources: complete.map(({ source }) => source) });
  reportRangesReceived(core, rangeTransfer);
}

/**
 * True if the completed streams include every acknowledged write that can still be recovered. `ap` and `ca` do not wait
 * for a dead node that is being removed, so data that only it held is lost. In `cp` mode the streams must overlap every
 * write quorum, unless the user has abandoned the missing source. A source with disk damage counts only when no other
 * source is left. (In `cp` mode with N > 1, such a source rebuilds first; see amnesia.ts.)
 */
function hasEnoughSources(core: Core, owners: readonly NodeId[], complete: readonly RangeStream[]): boolean {
  const { settings, ringState } = core;
  const { joint, abandoned = [] } = ringState.configuration;
  const isReceivedFrom = (node: NodeId): boolean => complete.some(({ source }) => source === node);
  const intact = complete.filter(({ source, damage }) => owners.includes(source) && damage === undefined).length;
  let withoutDead: boolean;
  if (settings.consistency === 'cp') {
    if (intact > owners.length / 2 || (!rebuildsAfterDataLoss(settings) && owners.every(isReceivedFrom))) return true;
    const isAbandonedNode = (node: NodeId): boolean => abandoned.includes(node);
    withoutDead =
      owners.some(isAbandonedNode) &&
      owners.every((node) => isReceivedFrom(node) || isAbandonedNode(node) || isOwnerWithoutData(core, node));
    withoutDead ||=
      owners.some((node) => isDeadAndLeaving(core, node) || isOwnerWithoutData(core, node)) &&
      overlapsEveryQuorum(settings, intact);
  } else {
    const leavingNode = joint && leavingNodeOf(joint.change);
    const present = owners.filter((node) => node !== leavingNode || core.members.isUp(node));
    if (intact > owners.length - settings.w || present.every(isReceivedFrom)) return true;
    withoutDead = present.every((node) => isReceivedFrom(node) || isDeadAndLeaving(core, node));
  }
  if (withoutDead) probe('dead-source-skipped');
  return withoutDead;
}

const overlapsEveryQuorum = ({ n, r, w }: Settings, sources: number): boolean => sources > n - Math.min(r, w);

const isDeadAndLeaving = (core: Core, node: NodeId): boolean =>
  isDown(core, node) && knownChanges(core.ringState.configuration).some((change) => leavingNodeOf(change) === node);

/** In `cp` mode, returns the dead nodes that are being removed but whose data the transfer still needs. */
function blockingDeadSources(core: Core, { gain, streams }: RangeTransfer): NodeId[] {
  const { settings, ringState } = core;
  if (settings.consistency !== 'cp') return [];
  const isMissing = (node: NodeId): boolean => streams.get(node)?.state !== 'complete' && isDeadAndLeaving(core, node);
  const missing = gain.from.map((owners) => owners.filter(isMissing));
  const needed = missing.filter(({ length }) => !overlapsEveryQuorum(settings, settings.n - length)).flat();
  return [...new Set(needed)].filter((node) => !ringState.configuration.abandoned?.includes(node));
}

/** Returns a reason if the transfer is blocked by sources that are dead or must rebuild first. */
export function transferBlockedReason(core: Core): Reason | undefined {
  const { rangeTransfer, self } = core;
  if (rangeTransfer === undefined || rangeTransfer.received) return undefined;
  const open = [...rangeTransfer.streams.values()].filter(({ state }) => state !== 'complete');
  if (open.some(({ source, state }) => state === 'open' && isHealthy(core, source))) return undefined;
  const dead = blockingDeadSources(core, rangeTransfer);
  if (dead.length > 0) return reasonFor('awaiting-dead-sources', self, dead);
  const amnesiac = open.filter(({ state }) => state === 'unreadable').map(({ source }) => source);
  return amnesiac.length === 0 ? undefined : reasonFor('awaiting-rebuild', self, amnesiac);
}

function reportRangesReceived(core: Core, { since }: RangeTransfer): void {
  const { claimant } = core.ringState.configuration;
  const received = { since, incarnation: core.incarnation };
  if (claimant !== core.self) send(core, claimant, { kind: 'ReportRangesReceived', ...received });
  else recordRangesReceived(core, core.self, received);
}
