// Runs one simulation window: lets every node with events due process them, then merges the nodes' reports into the
// trace in time order.
import TinyQueue from 'tinyqueue';
import { insertByTime } from '../../../base/collections';
import { addTime, type LabTime, type NodeId } from '../../../base/ids';
import { isLoadRequest } from '../../../base/load-request-ids';
import { isPromise, type MaybePromise, type Steps, wait } from '../../../base/maybe-promise';
import { DISK_FULL } from '../../../storage/disk/disk';
import { type Grant, type HostFailure, type HostReport, LEFT, type TimedReply } from '../../wire/grant';
import type { LabEvent } from '../../wire/lab-event';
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
    const { expect, pending: commands } = record;
    const { from, until, maxEvents } = span;
    const grant: Grant = { window, from, until, maxEvents, logged: state.logged, expect, commands };
    record.pending = [];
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
  visitInTimeOrder<TimedReply>(
    reports.map(({ replies }) => replies),
    (timed) => (isLoadRequest(timed.reply.request) ? state.clients.onReply(timed) : state.router.forwardReply(timed)),
  );
  visitInTimeOrder<LabEvent>(
    reports.map(({ events }) => events),
    (event) => {
      state.emitDueEvents(event.at, event.at + 1);
      state.observe(event);
    },
  );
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

interface Timed {
  readonly at: number;
}

/** Up to this many lists are merged by linear scan; more are merged with a heap. */
const MAX_LINEAR_SCAN_LISTS = 24;

/**
 * Visits the items of all lists in time order. On a tie, the list with the lower index goes first. REQUIRES: each list
 * is sorted by time.
 */
export function visitInTimeOrder<T extends Timed>(lists: readonly (readonly T[])[], visit: (item: T) => void): void {
  if (lists.length > MAX_LINEAR_SCAN_LISTS) mergeWithHeap(lists, visit);
  else mergeByScan(lists, visit);
}

function mergeWithHeap<T extends Timed>(lists: readonly (readonly T[])[], visit: (item: T) => void): void {
  interface Cursor {
    readonly items: readonly T[];
    readonly list: number;
    next: number;
    at: number;
  }
  const isBefore = (a: Cursor, b: Cursor): boolean => a.at < b.at || (a.at === b.at && a.list < b.list);
  const cursors = lists.flatMap((items, list): Cursor[] =>
    items[0] === undefined ? [] : [{ items, list, next: 0, at: items[0].at }],
  );
  const heap = new TinyQueue(cursors, (a, b) => (isBefore(a, b) ? -1 : 1));
  for (let cursor = heap.pop(); cursor !== undefined; cursor = heap.pop()) {
    const other = heap.peek();
    do {
      visit(cursor.items[cursor.next++] as T);
      cursor.at = cursor.items[cursor.next]?.at ?? Number.POSITIVE_INFINITY;
    } while (cursor.at !== Number.POSITIVE_INFINITY && (other === undefined || isBefore(cursor, other)));
    if (cursor.at !== Number.POSITIVE_INFINITY) heap.push(cursor);
  }
}

function mergeByScan<T extends Timed>(lists: readonly (readonly T[])[], visit: (item: T) => void): void {
  const cursors = lists.map(() => 0);
  for (;;) {
    let first = -1;
    let firstAt = Number.POSITIVE_INFINITY;
    // The runner-up list: the time of its next item, and whether it wins a tie (it has a lower index).
    let nextAt = Number.POSITIVE_INFINITY;
    let nextIsEarlier = false;
    for (let list = 0; list < lists.length; list++) {
      const at = lists[list]?.[cursors[list] ?? 0]?.at ?? Number.POSITIVE_INFINITY;
      if (at < firstAt) {
        nextAt = firstAt;
        nextIsEarlier = true;
        first = list;
        firstAt = at;
      } else if (at < nextAt) {
        nextAt = at;
        nextIsEarlier = false;
      }
    }
    const earliestList = lists[first];
    if (earliestList === undefined) return;
    // Visit this list's items until the runner-up is due, so that a node's simultaneous events stay together.
    let cursor = cursors[first] ?? 0;
    for (let item = earliestList[cursor]; item !== undefined; item = earliestList[++cursor]) {
      if (nextIsEarlier ? item.at >= nextAt : item.at > nextAt) break;
      visit(item);
    }
    cursors[first] = cursor;
  }
}
