// The conductor's record of each node: its state, the time of its next event, and the commands queued for it.
import { assert } from '#base/assert.ts';
import { countUpTo } from '#base/collections.ts';
import type { LabTime, NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { JoinSpec, Vote } from '#store/protocol/membership/ring-state.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { FIRST_SENDER, type HostCommand, type HostReport } from '../../wire/grant';

export interface NodeRecord {
  readonly node: NodeId;
  /** The node's number, which breaks ties between events at the same instant. */
  readonly source: number;
  /** Set for a node added after the cluster was created. */
  readonly joining: JoinSpec | undefined;
  /** `failing`: crashed, but the crash has not been traced yet. `left`: permanently removed. */
  state: 'down' | 'live' | 'failing' | 'left';
  /** A paused node is alive but processes no events, so they queue up. */
  paused: boolean;
  /** Number of starts in this session, including failed ones. */
  starts: number;
  /** The highest incarnation issued to or reported by the node in any session; 0 before its first start. */
  incarnation: number;
  /** Whether the node has ever written to its disk. Stays false if the disk has been full from the start. */
  hasStored: boolean;
  nextSeq: number;
  /** Time of the node's next event, including incoming messages. Infinity if there is none or the node is down. */
  nextAt: number;
  /** Time of the node's next event that is not one of its `staleTimeouts`. */
  workAt: number;
  /** From the node's last report, and how many of them have passed since. */
  staleTimeouts: readonly LabTime[];
  skippedTimeouts: number;
  /** Number of messages sent to the node since its last start. */
  expect: number;
  /** Commands to deliver to the node when it next runs. */
  pending: HostCommand[];
  busy: boolean;
  isOnlyComparingRoots?: boolean | undefined;
  /** Set if the node last reported that it cannot vote on ring changes or is in an election. */
  vote?: Vote | undefined;
  /** The sequence number of the last message sent to each destination. */
  readonly lastNumbers: Map<NodeId, number>;
}

export class Roster {
  readonly #records: NodeRecord[] = [];
  readonly #byId = new Map<NodeId, NodeRecord>();

  constructor(settings: Settings) {
    for (const { id } of settings.nodes) this.add(id, undefined);
  }

  /** Configured nodes first, then added nodes. Events at the same instant follow this order. */
  get records(): readonly NodeRecord[] {
    return this.#records;
  }

  /** Adds a node in the `down` state. REQUIRES: the name is new. */
  add(node: NodeId, joining: JoinSpec | undefined): NodeRecord {
    const record: NodeRecord = {
      node,
      source: FIRST_SENDER + this.#records.length,
      joining,
      state: 'down',
      paused: false,
      starts: 0,
      incarnation: 0,
      hasStored: false,
      nextSeq: 0,
      nextAt: Number.POSITIVE_INFINITY,
      workAt: Number.POSITIVE_INFINITY,
      staleTimeouts: [],
      skippedTimeouts: 0,
      expect: 0,
      pending: [],
      busy: false,
      lastNumbers: new Map(),
    };
    this.#records.push(record);
    this.#byId.set(node, record);
    return record;
  }

  has(node: NodeId): boolean {
    return this.#byId.has(node);
  }

  checkNode(node: NodeId): void {
    if (!this.has(node)) throw new LabError('no-such-node', `There is no node '${node}' in this cluster.`);
  }

  recordOf(node: NodeId): NodeRecord {
    const record = this.#byId.get(node);
    assert(record !== undefined, 'the node must belong to this cluster'); // no interpolation, as this is a hot path
    return record;
  }

  isLive(node: NodeId): boolean {
    return this.#byId.get(node)?.state === 'live';
  }

  isLiveAndUnpaused(node: NodeId): boolean {
    return this.isLive(node) && !this.isPaused(node);
  }

  /**
   * Whether the node is running, or its crash has not been traced yet. Accepts unknown IDs, because a peer may still
   * address a node that left in an earlier session.
   */
  isReachable(node: NodeId): boolean {
    const state = this.#byId.get(node)?.state;
    return state === 'live' || state === 'failing';
  }

  /** True if any member is down or paused. */
  get someUnavailable(): boolean {
    return this.#records.some(({ state, paused }) => paused || state === 'down' || state === 'failing');
  }

  isPaused(node: NodeId): boolean {
    return this.#byId.get(node)?.paused === true;
  }

  /** Returns the unpaused node whose next event is earliest. Ties go to the node that was added first. */
  nodeWithNextEvent(): NodeRecord | undefined {
    let first: NodeRecord | undefined;
    for (const record of this.#records) {
      if (record.paused) continue;
      if (record.nextAt < (first === undefined ? Number.POSITIVE_INFINITY : first.nextAt)) first = record;
    }
    return first;
  }

  nodesDueBefore(time: number): NodeRecord[] {
    return this.#records.filter((record) => !record.paused && record.nextAt < time);
  }

  /**
   * Lets the node's stale timeouts before `until` pass, if it has nothing else to do by then, which saves a round trip
   * to its worker. Returns false if the node must run.
   *
   * Such timeouts still open a window. A program's `await` returns at the end of a window, so other boundaries would
   * change the times of its later commands, and with them its trace.
   */
  skipStaleTimeouts(record: NodeRecord, until: LabTime): boolean {
    if (record.workAt < until || record.pending.length > 0) return false;

    record.skippedTimeouts = countUpTo(record.staleTimeouts, until - 1);
    record.nextAt = Math.min(record.workAt, record.staleTimeouts[record.skippedTimeouts] ?? Number.POSITIVE_INFINITY);
    return true;
  }

  get busy(): boolean {
    return this.#records.some((record) => record.busy);
  }

  markStarting(record: NodeRecord): void {
    record.state = 'live';
    record.starts++;
    record.incarnation++;
    record.expect = 0;
    record.pending = [];
    record.vote = undefined;
  }

  markStopped(record: NodeRecord, state: 'down' | 'failing' | 'left'): void {
    record.state = state;
    record.paused = false;
    record.nextAt = Number.POSITIVE_INFINITY;
    record.busy = false;
  }

  noteIncarnation(node: NodeId, incarnation: number): void {
    const record = this.recordOf(node);
    record.incarnation = Math.max(record.incarnation, incarnation);
  }

  markPaused(record: NodeRecord): void {
    record.paused = true;
  }

  /** Resumes a paused node. Events that became due during the pause run at `at`. */
  markResumed(record: NodeRecord, at: LabTime): void {
    record.paused = false;
    record.nextAt = Math.max(record.nextAt, at);
  }

  /** REQUIRES: all reports of a window are applied before `expectSentMessages`, because this overwrites `nextAt`. */
  applyReport(record: NodeRecord, report: HostReport): void {
    record.workAt = report.nextAt ?? Number.POSITIVE_INFINITY;
    record.nextAt = report.staleTimeouts[0] ?? record.workAt;
    record.staleTimeouts = report.staleTimeouts;
    record.skippedTimeouts = 0;
    record.busy = report.busy;
    record.vote = report.vote;
    record.isOnlyComparingRoots = report.isOnlyComparingRoots;
    for (const { to, lastNumber } of report.sent) record.lastNumbers.set(to, lastNumber);
  }

  /** Updates each destination's expected message count and next event time from a sender's report. */
  expectSentMessages(report: HostReport): void {
    for (const { to, count, earliestDue } of report.sent) {
      const record = this.#byId.get(to);
      if (record?.state !== 'live') continue;
      record.expect += count;
      addWork(record, earliestDue);
    }
  }

  enqueue(record: NodeRecord, command: HostCommand): void {
    if (record.state !== 'live') return;
    record.pending.push(command);
    if (command.kind === 'ChangeRing' || command.kind === 'Operate') record.busy = true; // until its next report
    if ('at' in command) addWork(record, command.at);
    if (command.kind === 'Message') for (const { due } of command.into) addWork(record, due);
  }
}

function addWork(record: NodeRecord, at: number): void {
  record.workAt = Math.min(record.workAt, at);
  record.nextAt = Math.min(record.nextAt, at);
}
