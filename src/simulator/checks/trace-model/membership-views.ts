// Reconstructs each node's heartbeat and membership view from the trace (rules 22–24).

import { getOrInsert } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import type { EventOf, LabEvent, NodeSettings } from '../../trace/events/event';
import { gossipMembersOf } from '../../trace/projections/ring';

export interface Heartbeat {
  readonly incarnation: number;
  readonly heartbeat: number;
}

export const isNewerHeartbeat = (a: Heartbeat, b: Heartbeat): boolean =>
  a.incarnation > b.incarnation || (a.incarnation === b.incarnation && a.heartbeat > b.heartbeat);

interface Suspicion {
  readonly confirmedBy: Set<NodeId>;
  /** The number of confirmations required, according to the latest confirmation event. */
  needed: number;
}

/** One node's in-memory membership view, which is lost on restart. */
interface PeerView {
  isIsolated: boolean;
  /** The latest heartbeat received of each peer. */
  readonly rows: Map<NodeId, Heartbeat>;
  readonly suspicions: Map<NodeId, Suspicion>;
  /** The incarnation at which each peer was marked down. */
  readonly verdicts: Map<NodeId, number>;
}

export class MembershipViews {
  readonly #own = new Map<NodeId, Heartbeat>();
  readonly #views = new Map<NodeId, PeerView>();
  readonly #everDown = new Set<string>();
  #initialMembers: readonly NodeSettings[] = [];

  /** Returns the highest heartbeat that the node itself has issued. */
  ownHeartbeat(node: NodeId): Heartbeat | undefined {
    return this.#own.get(node);
  }

  everMarkedDown(node: NodeId, of: NodeId, incarnation: number): boolean {
    return this.#everDown.has(`${node} ${of} ${incarnation}`);
  }

  apply(event: LabEvent): void {
    if (event.kind === 'LabOpened') this.#initialMembers = event.settings.nodes;
    if (event.kind === 'NodeStarted') {
      this.#views.delete(event.subject);
      this.#raiseHeartbeat(event.subject, { incarnation: event.incarnation, heartbeat: 0 });
    }

    if (event.node === 'lab') return;
    const { node } = event;
    switch (event.kind) {
      case 'HeartbeatRaised':
        this.#raiseHeartbeat(node, event);
        break;
      case 'MembershipMerged':
        for (const [of, incarnation, heartbeat] of event.rose)
          this.viewOf(node).rows.set(of, { incarnation, heartbeat });
        break;

      case 'NodeSuspected':
        this.viewOf(node).suspicions.set(event.of, { confirmedBy: new Set(), needed: 1 });
        break;
      case 'SuspicionConfirmed': {
        const suspicion = this.viewOf(node).suspicions.get(event.of);
        suspicion?.confirmedBy.add(event.by);
        if (suspicion !== undefined) suspicion.needed = event.needed;
        break;
      }
      case 'NodeDeclaredDown':
      case 'VerdictLearned':
        this.viewOf(node).suspicions.delete(event.of);
        this.viewOf(node).verdicts.set(event.of, event.incarnation);
        this.#everDown.add(`${node} ${event.of} ${event.incarnation}`);
        break;
      case 'NodeSeenUp':
        this.viewOf(node).suspicions.delete(event.of);
        this.viewOf(node).verdicts.delete(event.of);
        break;

      case 'RingAdopted':
        this.#dropNonMembers(this.viewOf(node), event);
        break;
      case 'SelfDoubted':
      case 'SelfDoubtEnded':
        this.viewOf(node).isIsolated = event.kind === 'SelfDoubted';
        break;
      default:
    }
  }

  // Forgets removed nodes. If a ring change is superseded before it commits, a node that returns starts with no state.
  #dropNonMembers(view: PeerView, ring: EventOf<'RingAdopted'>): void {
    const members = gossipMembersOf(this.#initialMembers, ring);
    for (const table of [view.rows, view.suspicions, view.verdicts]) {
      for (const node of table.keys()) if (!members.has(node)) table.delete(node);
    }
  }

  #raiseHeartbeat(node: NodeId, { incarnation, heartbeat }: Heartbeat): void {
    const own = this.#own.get(node);
    if (own === undefined || isNewerHeartbeat({ incarnation, heartbeat }, own))
      this.#own.set(node, { incarnation, heartbeat });
  }

  viewOf(node: NodeId): PeerView {
    return getOrInsert(this.#views, node, () => ({
      isIsolated: false,
      rows: new Map(),
      suspicions: new Map(),
      verdicts: new Map(),
    }));
  }
}
