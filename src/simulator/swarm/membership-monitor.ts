// Tracks each node's view of its peers through the trace. After healing, every node must see all others as up.
import type { NodeId } from '#base/ids.ts';
import type { NodeSettings } from '#store/protocol/settings.ts';
import type { LabEvent } from '../cluster/wire/lab-event';
import { gossipMembersOf } from '../trace/projections/ring';

export class MembershipMonitor {
  /** By observer: the peers that it suspects or has marked down. */
  readonly #unhealthyPeers = new Map<NodeId, Map<NodeId, string>>();
  readonly #isolated = new Set<NodeId>();
  readonly #live = new Set<NodeId>();
  #firstMembers: readonly NodeSettings[] = [];

  apply(event: LabEvent): void {
    if (event.node === 'lab') this.#applyLabEvent(event);
    else this.#applyNodeEvent(event, event.node);
  }

  isLive(node: NodeId): boolean {
    return this.#live.has(node);
  }

  /** Returns a message for each node in `among` that considers itself isolated or sees one of the others as not up. */
  describeDisagreements(among: ReadonlySet<NodeId>): string[] {
    const messages = [...this.#isolated]
      .filter((node) => among.has(node))
      .map((node) => `${node} considers itself isolated`);
    for (const [node, peers] of this.#unhealthyPeers) {
      if (!among.has(node)) continue;
      for (const [of, status] of peers) if (among.has(of)) messages.push(`${node} sees ${of} as ${status}`);
    }
    return messages;
  }

  #applyLabEvent(event: LabEvent): void {
    switch (event.kind) {
      case 'LabOpened':
        this.#firstMembers = event.settings.nodes;
        return;
      case 'NodeStarted':
        this.#forgetNode(event.subject);
        this.#live.add(event.subject);
        return;
      case 'NodeKilled':
      case 'NodeLeft':
      case 'NodeCrashed':
        this.#forgetNode(event.subject);
        return;
      default:
    }
  }

  #applyNodeEvent(event: LabEvent, node: NodeId): void {
    switch (event.kind) {
      case 'NodeSuspected':
        this.#unhealthyPeersOf(node).set(event.of, 'suspected');
        return;
      case 'NodeDeclaredDown':
      case 'VerdictLearned':
        this.#unhealthyPeersOf(node).set(event.of, 'down');
        return;
      case 'NodeSeenUp':
        this.#unhealthyPeersOf(node).delete(event.of);
        return;
      case 'RingAdopted': {
        const members = gossipMembersOf(this.#firstMembers, event);
        const peers = this.#unhealthyPeersOf(node);
        for (const peer of peers.keys()) if (!members.has(peer)) peers.delete(peer);
        return;
      }
      case 'SelfDoubted':
        this.#isolated.add(node);
        return;
      case 'SelfDoubtEnded':
        this.#isolated.delete(node);
        return;
      default:
    }
  }

  #unhealthyPeersOf(node: NodeId): Map<NodeId, string> {
    return this.#unhealthyPeers.getOrInsertComputed(node, () => new Map());
  }

  #forgetNode(node: NodeId): void {
    this.#live.delete(node);
    this.#unhealthyPeers.delete(node);
    this.#isolated.delete(node);
  }
}
