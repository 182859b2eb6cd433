// How the news that one node is down spreads: who knows it, since when and from whom (rules 22, 23). Unlike the
// membership view, it covers every node of a large cluster.
import type { LabTime, NodeId } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import type { ClusterView } from '../views/views';

/** How one node came to mark the subject down. */
export interface Hearing {
  readonly node: NodeId;
  readonly at: LabTime;
  /** The peer whose gossip brought the news. Undefined if the node reached the verdict itself. */
  readonly from: NodeId | undefined;
  /** How that peer had heard, if the trace shows it. */
  readonly source: Hearing | undefined;
}

export interface SpreadCurve {
  /** The share of the running nodes that knew, by the time since the first verdict. It ends when all know. */
  readonly points: readonly { readonly us: number; readonly share: number }[];
  /** The time from the first verdict until all knew. */
  readonly completeUs: number | undefined;
}

/** Bounds the curve of news that never reaches everyone, while nodes keep restarting and hearing it again. */
const MAX_POINTS = 20_000;

export class NewsSpread implements SpreadCurve {
  /** The running nodes, other than the subject. */
  readonly audience = new Set<NodeId>();
  /** Those of the audience that have the subject marked down, in the order in which they heard. */
  readonly informed = new Map<NodeId, Hearing>();
  /** Those of the audience that suspect it, and have no verdict yet. */
  readonly suspecting = new Set<NodeId>();
  /** The time of the first verdict on the subject's latest failure. */
  firstAt: LabTime | undefined;
  points: SpreadCurve['points'][number][] = [];
  completeUs: number | undefined;

  /** `start` is the view before the first event that will be applied. */
  constructor(
    readonly subject: NodeId,
    start: Pick<ClusterView, 'nodes'>,
  ) {
    for (const { node, state } of start.nodes.values())
      if (state === 'live' && node !== subject) this.audience.add(node);
  }

  apply(event: LabEvent): void {
    switch (event.kind) {
      case 'NodeStarted':
        this.forget(event.subject);
        if (event.subject !== this.subject) this.audience.add(event.subject);
        return;
      case 'NodeKilled':
      case 'NodeCrashed':
      case 'NodeLeft':
        this.forget(event.subject);
        this.audience.delete(event.subject);
        if (this.informed.size > 0) this.addPoint(event.at);
        else if (event.subject === this.subject) this.restartCurve(undefined);
        return;

      case 'NodeSuspected':
        if (event.of === this.subject) this.suspecting.add(event.node as NodeId);
        return;
      case 'NodeDeclaredDown':
      case 'VerdictLearned':
        if (event.of === this.subject)
          this.inform(event.node as NodeId, event.at, 'from' in event ? event.from : undefined);
        return;
      case 'NodeSeenUp':
        if (event.of === this.subject) this.forget(event.node as NodeId);
        return;
      default:
    }
  }

  /** Returns the chain of nodes that passed the news on, ending with `node`. Empty if it does not know. */
  pathTo(node: NodeId): readonly Hearing[] {
    const path: Hearing[] = [];
    for (let hearing = this.informed.get(node); hearing !== undefined; hearing = hearing.source) path.push(hearing);
    return path.reverse();
  }

  private inform(node: NodeId, at: LabTime, from: NodeId | undefined): void {
    if (this.informed.has(node)) return;
    if (this.informed.size === 0) this.restartCurve(at);

    this.suspecting.delete(node);
    this.informed.set(node, { node, at, from, source: from && this.informed.get(from) });
    this.addPoint(at);
  }

  private forget(node: NodeId): void {
    this.informed.delete(node);
    this.suspecting.delete(node);
  }

  private restartCurve(firstAt: LabTime | undefined): void {
    this.firstAt = firstAt;
    this.points = [];
    this.completeUs = undefined;
  }

  private addPoint(at: LabTime): void {
    if (this.firstAt === undefined || this.completeUs !== undefined) return;

    const us = at - this.firstAt;
    if (this.points.length < MAX_POINTS) this.points.push({ us, share: this.informed.size / this.audience.size });
    if (this.informed.size === this.audience.size) this.completeUs = us;
  }
}
