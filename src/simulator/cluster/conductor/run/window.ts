import { append, insertByTime, takeAll } from '#base/collections.ts';
import { addTime, type LabTime, type NodeId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import { isPromise, type MaybePromise, type Steps, wait } from '#base/maybe-promise.ts';
import { DISK_FULL } from '#store/storage/disk/disk.ts';
import { type Grant, type HostFailure, type HostReport, LEFT } from '../../wire/grant';
import type { NodeRecord } from '../state/roster';
import type { ClusterState, Crash } from './cluster-state';
import { scheduleRestart } from './lifecycle';

export type Span = Pick<Grant, 'from' | 'until' | 'maxEvents'>;

/** Runs the given nodes for one window. While it runs, `awaited` holds the nodes that have not reported yet. */
export function* runWindow(
  state: ClusterState,
  records: readonly NodeRecord[],
  span: Span,
  awaited: Set<NodeId>,
): Steps<void> {
  const window = ++state.window;
  const results: MaybePromise<HostReport>[] = [];
  let waits = false;
  for (const record of records) {
    const { expect, skippedTimeouts } = record;
    const commands = takeAll(record.pending);
    const { from, until, maxEvents } = span;
    const grant: Grant = { window, from, until, maxEvents, logged: state.logged, expect, skippedTimeouts, commands };
    const result = state.executor.run(record.node, grant);
    results.push(result);
    if (!isPromise(result)) continue;
    waits = true;
    awaited.add(record.node);
    const stopWaiting = (): unknown => awaited.delete(record.node);
    result.then(stopWaiting, stopWaiting);
  }
  const reports = waits ? yield* wait(Promise.all(results)) : (results as HostReport[]);
  for (let i = 0; i < reports.length; i++) {
    const record = records[i] as NodeRecord;
    const report = reports[i] as HostReport;
    applyReport(state, record, report, span.from);
    if (report.failure !== undefined) yield* recordCrash(state, record, report.failure);
  }
  for (const report of reports) state.roster.expectSentMessages(report);
  traceReportsInOrder(state, reports, span);
}

function applyReport(
  { roster, recorder, loads }: ClusterState,
  record: NodeRecord,
  report: HostReport,
  from: LabTime,
): void {
  roster.applyReport(record, report);
  loads.addNodeTallies(record, report.loads, from);
  record.nextSeq = (report.events.at(-1)?.seq ?? record.nextSeq - 1) + 1;
  if (report.foreign === undefined) return;
  recorder.recordForeignTraffic(from, { kind: 'ForeignMessageIgnored', channel: record.node, ...report.foreign });
}

function traceReportsInOrder(state: ClusterState, reports: readonly HostReport[], { until, maxEvents }: Span): void {
  for (const timed of inTimeOrder(reports.map(({ replies }) => replies))) {
    if (isLoadRequest(timed.reply.request)) state.clients.onReply(timed);
    else state.router.forwardReply(timed);
  }

  for (const event of inTimeOrder(reports.map(({ events }) => events))) {
    state.emitDueEvents(event.at, event.at + 1);
    state.observe(event);
  }

  // Skip this when single-stepping, because other events at the same instant may still be pending.
  if (maxEvents === undefined) state.emitDueEvents(until, until);
}

function* recordCrash(state: ClusterState, record: NodeRecord, failure: HostFailure): Steps<void> {
  state.roster.markStopped(record, 'failing');
  yield* wait(state.executor.kill(record.node));
  if (failure.code === LEFT) yield* wait(state.executor.wipe(record.node));
  const crash: Crash = { at: addTime(failure.at, 1), record, failure };
  insertByTime(state.crashes, crash);
  if (failure.code === DISK_FULL) scheduleRestart(state, crash);
}

/** Merges lists that are each in time order. The sort is stable, so on a tie the list with the lower index goes first. */
export function inTimeOrder<T extends { readonly at: number }>(lists: readonly (readonly T[])[]): readonly T[] {
  const filled = lists.length === 1 ? lists : lists.filter((list) => list.length > 0);
  if (filled.length <= 1) return filled[0] ?? [];

  const all: T[] = [];
  for (const list of filled) append(all, list); // several times as fast as `flat`
  return all.sort((a, b) => a.at - b.at);
}
