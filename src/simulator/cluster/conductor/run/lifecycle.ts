// Starts, kills and wipes nodes through the executor, and traces the result.

import { insertByTime } from '#base/collections.ts';
import { addTime, type LabTime, type NodeId } from '#base/ids.ts';
import { LabError, thrownReason } from '#base/lab-error.ts';
import { type Steps, wait } from '#base/maybe-promise.ts';
import { describeReason, type Reason, reasonFields, reasonFor } from '#base/reasons.ts';
import { toleratedDiskLosses } from '#store/protocol/loss-budget.ts';
import type { JoinSpec } from '#store/protocol/membership/ring-state.ts';
import type { FileStore } from '#store/storage/disk/disk.ts';
import { CORRUPT } from '#store/storage/format/corruption.ts';
import type { ExportedFile } from '#store/storage/import-export/export-files.ts';
import type { StartReport, StartSpec } from '../../wire/grant';
import { ACCURATE_CLOCK } from '../../wire/node-clock';
import type { DiskImage } from '../disk-images/disk-image';
import type { NodeRecord } from '../state/roster';
import type { ClusterState, Crash } from './cluster-state';
import { highestTermOf, recoverRingIfNeeded } from './ring-recovery';

/**
 * Starts the given nodes at the same instant. A node that cannot start is traced as crashed.
 *
 * If its disk is corrupt, the node restarts on an empty one and its peers rebuild it (rule 37). A disk that may
 * hold the only replica of an acknowledged write is kept until the user discards it.
 */
export function* startNodes(
  state: ClusterState,
  records: readonly NodeRecord[],
  at: LabTime,
  neededBytes?: number,
): Steps<void> {
  const damaged = yield* startAndFindCorruptDisks(state, records, at, neededBytes);
  if (damaged.length === 0) return;
  const { dataLoss, options, recorder } = state;
  for (const { record } of damaged) dataLoss.recordDiskLoss(record.node);
  const lost = dataLoss.nodes;
  const replaced: NodeRecord[] = [];
  for (const { record, damage } of damaged) {
    const subject = record.node;
    if (lost.length > toleratedDiskLosses(options.settings, false)) {
      recorder.recordLabEvent(at, {
        kind: 'DiskKept',
        subject,
        ...corruptionEventFields(damage),
        lost: lost.filter((node) => node !== subject),
      });
    } else if (yield* quarantineCorruptDisk(state, subject, damage, at)) {
      replaced.push(record);
    }
  }
  if (replaced.length > 0) yield* startAndFindCorruptDisks(state, replaced, at);
}

interface CorruptNode {
  readonly record: NodeRecord;
  readonly damage: Reason;
}

const corruptionEventFields = (damage: Reason) => ({ damage: describeReason(damage), reasonData: damage });

function* startAndFindCorruptDisks(
  state: ClusterState,
  records: readonly NodeRecord[],
  at: LabTime,
  neededBytes?: number,
): Steps<CorruptNode[]> {
  state.window++;
  for (const record of records) state.roster.markStarting(record);
  const isRingUntouched = state.ring.known === undefined && highestTermOf(state) === 0;
  const specs = records.map((record) => ({ ...buildStartSpec(state, record, at), isRingUntouched, neededBytes }));
  yield* wait(state.saveSnapshot(at)); // save the new incarnation numbers first, so none is reused
  const reports = yield* wait(state.executor.start(specs));
  for (const [i, report] of reports.entries()) state.roster.applyReport(records[i] as NodeRecord, report);
  for (const report of reports) state.roster.expectSentMessages(report);
  for (const [i, report] of reports.entries()) yield* recordStart(state, records[i] as NodeRecord, report, at);
  yield* recoverRingIfNeeded(state, at);
  return reports.flatMap(({ failure, events }, i) => {
    const found = events.findLast((event) => event.kind === 'CorruptionFound');
    if (failure?.code !== CORRUPT || found?.reasonData === undefined) return [];
    return [{ record: records[i] as NodeRecord, damage: reasonFor('damage', found.where, found.reasonData) }];
  });
}

function* quarantineCorruptDisk(state: ClusterState, subject: NodeId, damage: Reason, at: LabTime): Steps<boolean> {
  try {
    const files = yield* wait(state.executor.quarantine(subject));
    state.recorder.recordLabEvent(at, { kind: 'DiskWiped', subject });
    state.recorder.recordLabEvent(at, {
      kind: 'DiskPutAside',
      subject,
      ...corruptionEventFields(damage),
      ...sizeFields(files),
    });
    return true;
  } catch (thrown) {
    emitCrash(state, subject, thrown, 'not-put-aside', at);
    return false;
  }
}

const sizeFields = (files: readonly ExportedFile[]) => ({
  files: files.length,
  bytes: files.reduce((sum, [, file]) => sum + file.length, 0),
});

function emitCrash(state: ClusterState, subject: NodeId, thrown: unknown, defaultCode: string, at: LabTime): void {
  const code = thrown instanceof LabError ? thrown.code : defaultCode;
  state.recorder.recordLabEvent(at, { kind: 'NodeCrashed', subject, code, ...reasonFields(thrownReason(thrown)) });
}

/**
 * Schedules one restart of a node that crashed on a full disk, as a supervisor would, so that it can serve reads. The
 * delay is the minimum link latency, because other nodes may already have run that far ahead.
 */
export function scheduleRestart({ restarts, links }: ClusterState, { record, at: crashedAt, failure }: Crash): void {
  const at = addTime(crashedAt, links.lookaheadUs);
  insertByTime(restarts, { at, record, neededBytes: failure.neededBytes });
}

export function* runScheduledRestart(state: ClusterState): Steps<void> {
  const restart = state.restarts.shift();
  if (restart?.record.state === 'down') yield* startNodes(state, [restart.record], restart.at, restart.neededBytes);
}

/** Kills the node if it is live, and cancels its scheduled restart if there is one. */
export function* killNode(state: ClusterState, record: NodeRecord, at: LabTime): Steps<void> {
  const planned = state.restarts.findIndex((restart) => restart.record === record);
  if (planned !== -1) state.restarts.splice(planned, 1);
  if (record.state !== 'live') return;
  yield* wait(state.executor.kill(record.node));
  state.recorder.recordLabEvent(at, { kind: 'NodeKilled', subject: record.node });
  state.handleNodeDown(record, at);
}

/** Erases the node's disk. A live node is killed first and restarted afterwards. */
export function* wipeNode(state: ClusterState, record: NodeRecord, at: LabTime): Steps<void> {
  if (record.state === 'left') return;
  const wasLive = record.state === 'live';
  yield* killNode(state, record, at);
  try {
    yield* wait(state.executor.wipe(record.node));
  } catch (thrown) {
    emitCrash(state, record.node, thrown, 'wipe-failed', at);
    return;
  }
  if (record.hasStored) state.dataLoss.recordDiskLoss(record.node);
  state.recorder.recordLabEvent(at, { kind: 'DiskWiped', subject: record.node });
  if (wasLive) yield* startNodes(state, [record], at);
}

/** Flips one bit on the node's disk, then restarts the node if it was running or scheduled to restart. */
export function* flipBit(state: ClusterState, record: NodeRecord, store: FileStore, at: LabTime): Steps<void> {
  if (record.state === 'left') return;
  const { node: subject } = record;
  const shouldRestart = record.state === 'live' || state.restarts.some((restart) => restart.record === record);
  yield* killNode(state, record, at);
  try {
    const file = yield* wait(state.executor.flipBit(subject, store, state.flips++));
    if (file !== undefined) state.recorder.recordLabEvent(at, { kind: 'BitFlipped', subject, file });
  } catch (thrown) {
    emitCrash(state, subject, thrown, 'not-damaged', at);
  }
  if (shouldRestart) yield* startNodes(state, [record], at);
}

/** Replaces the node's data with the disk image. At its next start, the node takes a new actor ID for vector clocks. */
export function* importDisk(state: ClusterState, record: NodeRecord, image: DiskImage, at: LabTime): Steps<void> {
  if (record.state !== 'down') return;
  const { node: subject } = record;
  try {
    yield* wait(state.executor.importDisk(subject, image.files));
  } catch (thrown) {
    emitCrash(state, subject, thrown, 'import-failed', at);
    return;
  }
  state.markDiskWritten(record);
  state.dataLoss.recordDiskLoss(subject);
  const { files, records } = image;
  state.recorder.recordLabEvent(at, { kind: 'DiskWiped', subject });
  state.recorder.recordLabEvent(at, { kind: 'DiskImported', subject, ...sizeFields(files), records });
}

export function pauseNode(state: ClusterState, record: NodeRecord, at: LabTime): void {
  if (record.state !== 'live' || record.paused) return;
  state.roster.markPaused(record);
  state.recorder.recordLabEvent(at, { kind: 'NodePaused', subject: record.node });
  state.router.handleNodePaused(record.node, at);
  state.stalled.stallNode(record.node, 'paused', at);
}

export function resumeNode(state: ClusterState, record: NodeRecord, at: LabTime): void {
  if (!record.paused) return;
  state.roster.markResumed(record, at);
  state.stalled.resumeNode(record.node);
  state.recorder.recordLabEvent(at, { kind: 'NodeResumed', subject: record.node });
}

function* recordStart(state: ClusterState, record: NodeRecord, report: StartReport, at: LabTime): Steps<void> {
  const { incarnation, freshDisk, events, replies, failure } = report;
  const subject = record.node;
  record.incarnation = Math.max(record.incarnation, incarnation);
  if (failure === undefined)
    state.recorder.recordLabEvent(at, { kind: 'NodeStarted', subject, incarnation, freshDisk });
  state.resurrections.recordNodeStart(subject, record.starts);
  state.hints.clearCountsOf(subject); // reset the tracked hints; the start events list those still on disk
  for (const event of events) state.observe(event);
  if (!events.some(({ kind }) => kind === 'DiskFull')) state.markDiskWritten(record);
  record.nextSeq = (events.at(-1)?.seq ?? record.nextSeq - 1) + 1;
  for (const reply of replies) state.router.forwardReply(reply);
  if (failure === undefined) return;
  yield* wait(state.executor.kill(subject));
  const { code, reason } = failure;
  state.recorder.recordLabEvent(at, { kind: 'NodeCrashed', subject, code, ...reasonFields(reason) });
  state.handleNodeDown(record, at);
}

function buildStartSpec(state: ClusterState, record: NodeRecord, at: LabTime): StartSpec {
  const { settings, seed } = state.options;
  return {
    node: record.node,
    settings,
    seed,
    session: state.session,
    start: record.starts,
    incarnation: record.incarnation,
    hasStored: record.hasStored,
    at,
    logged: state.logged,
    window: state.window,
    firstSeq: record.nextSeq,
    links: state.links.nonDefaultLinksOf(record.node),
    disk: state.diskLatencies.get(record.node) ?? settings.disk,
    clock: state.clocks.get(record.node) ?? ACCURATE_CLOCK,
    lastNumbers: [...record.lastNumbers],
    source: record.source,
    joining: joinSpecWithLiveSeed(state, record),
    loads: state.loads.restartLoadsOn(record, at),
    contact: contactForRemovedNode(state, record),
    otherContacts: fallbackContactsForJoin(state, record),
    newestRing: state.ring.outline,
    ringRequests: state.ring.requests,
    finalMembers: state.ring.finalMembers,
    recovery: state.ring.recovery,
  };
}

// Returns an added node's join request. If its seed node is down or has left, a live member becomes the seed.
function joinSpecWithLiveSeed({ ring, roster }: ClusterState, { joining }: NodeRecord): JoinSpec | undefined {
  if (joining === undefined || roster.isLive(joining.seed)) return joining;
  return { ...joining, seed: ring.ring.nodes.find((member) => roster.isLive(member)) ?? joining.seed };
}

function fallbackContactsForJoin({ roster }: ClusterState, record: NodeRecord): NodeId[] {
  if (record.joining === undefined) return [];
  return roster.records.filter((other) => other !== record && other.state !== 'left').map(({ node }) => node);
}

// Returns a live member for a removed node to contact. If it was removed while down, it may know no current member.
function contactForRemovedNode({ ring, roster }: ClusterState, { node }: NodeRecord): NodeId | undefined {
  return ring.isRemovedFromRing(node) ? ring.ring.nodes.find((member) => roster.isLive(member)) : undefined;
}
