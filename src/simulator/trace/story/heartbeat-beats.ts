// Beats that follow one heartbeat: one when its node raises it, and one for each table that learns it.

import { isLargeCluster } from '#base/cluster-size.ts';
import type { LabTime, NodeId } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import { changesFaults } from '../facts/faults';
import { extendTrail, type HeartbeatTrail, isComplete, type Raise, startTrail } from '../facts/heartbeat-trail';
import type { TraceLog } from '../log/trace-log';
import type { Beat } from './beat';
import { BeatList } from './beat-list';
import type { Statement } from './statements/statement';

export class HeartbeatBeats {
  /** Set once no further beat can follow. */
  isOver: boolean;

  /** Adds the first beat. REQUIRES: the list is at the event that began the trail, whose trace index is `raiseIndex`. */
  constructor(
    private readonly list: BeatList,
    private trail: HeartbeatTrail,
    private readonly raiseIndex: number,
  ) {
    const { node, heartbeat, cutOff } = trail;
    this.say({ kind: 'heartbeat-raised', node, heartbeat, cutOff }, [node], []);
    this.isOver = isComplete(trail);
  }

  add(event: LabEvent): void {
    this.isOver ||= changesFaults(event);
    if (this.isOver) return;

    const known = this.trail.hops.length;
    this.trail = extendTrail(this.trail, event);
    const hop = this.trail.hops[known];
    if (hop === undefined) return;

    const { node: of, cutOff } = this.trail;
    const { to: node, from, heartbeat } = hop;
    const statement: Statement = cutOff.includes(node)
      ? { kind: 'heartbeat-relayed', node, from, of }
      : { kind: 'heartbeat-learned', node, from, of, heartbeat, isLater: heartbeat !== this.trail.heartbeat };
    this.say(statement, [node, from], [this.raiseIndex]);
    this.isOver = isComplete(this.trail);
  }

  private say(statement: Statement, nodes: readonly NodeId[], earlier: readonly number[]): void {
    const { trail } = this;
    const subject = { view: 'gossip', sender: trail.node, trail, isLast: isComplete(trail) } as const;
    this.list.add({ statement, topic: 'gossip', nodes, onlyIn: 'gossip', subject }, earlier);
  }
}

/** The first heartbeat that `node` raises at or after the time `since`. */
export interface FollowedHeartbeat {
  readonly node: NodeId;
  readonly since: LabTime;
}

/** Reads the beats of a heartbeat that the user has chosen. It can lie before the end of the story, which only grows. */
export class HeartbeatStory {
  private readonly list = new BeatList(undefined, Number.POSITIVE_INFINITY);
  private heartbeat: HeartbeatBeats | undefined;
  private index: number;
  private isOver = false;
  private known: readonly Beat[] = [];

  constructor(
    private readonly trace: TraceLog,
    private readonly followed: FollowedHeartbeat,
  ) {
    this.index = trace.indexAfter(followed.since - 1);
  }

  /** Returns the same array until there is another beat. Their ids are below 0.5, so they differ from those of the story. */
  beats(): readonly Beat[] {
    const { trace, list } = this;
    const { revision } = list;
    for (; !this.isOver && this.index < trace.length; this.index++) this.read(trace.eventAt(this.index));

    if (list.revision !== revision) this.known = list.all().map((beat) => ({ ...beat, id: 1 / (beat.index + 2) }));
    return this.known;
  }

  private read(event: LabEvent | undefined): void {
    const { trace, list, index } = this;
    if (event === undefined) {
      this.isOver = true; // the trace has dropped this gossip
      return;
    }

    list.moveTo(event.at, index);
    if (this.heartbeat !== undefined) this.heartbeat.add(event);
    else if (event.kind === 'HeartbeatRaised' && event.node === this.followed.node) {
      const view = trace.copyAtIndex(index);
      if (isLargeCluster(view.nodes.size)) this.isOver = true;
      else this.heartbeat = new HeartbeatBeats(list, startTrail(event as Raise, view), index);
    }
    this.isOver ||= this.heartbeat?.isOver ?? changesFaults(event);
  }
}
