// Tracks the newest ring that any node has adopted: its members and pending changes.

import type { NodeId } from '#base/ids.ts';
import {
  isNewerRing,
  joiningNodeOf,
  leavingNodeOf,
  membersAfter,
  type RingChange,
  sameChange,
} from '#store/protocol/ring/configuration.ts';
import { datacentersOf } from '#store/protocol/ring/datacenters.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { type Command, ringChangeForAddedNode } from '../cluster/conductor/commands/command';
import { LAB, type LabEvent } from '../cluster/wire/lab-event';
import { type Finding, newFinding } from './finding';

type Adopted = Extract<LabEvent, { readonly kind: 'RingAdopted' }>;

export class RingMonitor {
  /** The datacenter of each node, including nodes that have left. */
  readonly datacenters: Map<NodeId, string>;
  readonly #settings: Settings;
  readonly #hosts: Set<NodeId>;
  /** The ring changes requested by commands that passed validation. */
  readonly #accepted: RingChange[] = [];
  #newest: Adopted | undefined;
  /** The term in which the latest ring change began, if the trace shows it. */
  #begunInTerm: number | undefined;
  hadElection = false;

  constructor(
    settings: Settings,
    private readonly report: (finding: Finding) => void,
  ) {
    this.#settings = settings;
    this.datacenters = new Map(datacentersOf(settings.nodes));
    this.#hosts = new Set(settings.nodes.map(({ id }) => id));
  }

  /** Records a command that has taken effect. */
  recordCommand(command: Command): void {
    if (command.kind === 'AddNode') this.#accepted.push(ringChangeForAddedNode(command));
    if (command.kind === 'RemoveNode' && !this.#accepted.some((one) => leavingNodeOf(one) === command.node))
      this.#accepted.push({ kind: 'remove', node: command.node });
  }

  apply(event: LabEvent): void {
    this.hadElection ||= event.kind === 'ClaimantSought';
    if (event.kind === 'NodeAdded' && event.dc !== undefined) this.datacenters.set(event.subject, event.dc);
    if (event.kind === 'RingChangeRefused' && event.node === LAB) {
      // If no member is running, the lab later rejects a node removal that it had accepted. Stop waiting for it.
      const index = this.#accepted.findLastIndex((one) => sameChange(one, event.change));
      this.#accepted.splice(index, 1);
    }
    if (event.kind === 'NodeAdded') this.#hosts.add(event.subject);
    else if (event.kind === 'NodeLeft') this.#hosts.delete(event.subject);
    else if (event.kind === 'RingAdopted' && (this.#newest === undefined || isNewerRing(event, this.#newest))) {
      this.#checkDeadJoinIsDropped(event);
      if (this.#newest?.change === undefined)
        this.#begunInTerm = event.term === (this.#newest?.term ?? 0) ? event.term : undefined;
      this.#newest = event;
    }
  }

  // A dead node may join without its data only if the claimant inherited the join, or another change must run first.
  #checkDeadJoinIsDropped({ term, changes, queue, extras, at }: Adopted): void {
    const join = this.#newest?.change;
    if (join?.kind !== 'add' || term !== this.#begunInTerm || !changes.some((done) => sameChange(done, join))) return;

    const { id } = join.member;
    const isRemovedNext = queue[0] !== undefined && leavingNodeOf(queue[0]) === id;
    const hasVoters = this.members.some((node) => !extras?.abandoned?.includes(node));
    if (isRemovedNext && hasVoters && extras?.unfilled?.includes(id))
      this.report(
        newFinding('dead-join-dropped', at, `${id} joined without its data, although its join could be dropped`),
      );
  }

  /** All nodes that have not left permanently, in the order they were added. */
  get hosts(): readonly NodeId[] {
    return [...this.#hosts];
  }

  hasExisted(node: NodeId): boolean {
    const isAdded = this.#accepted.some((one) => joiningNodeOf(one)?.id === node);
    return isAdded || this.#settings.nodes.some(({ id }) => id === node);
  }

  get members(): readonly NodeId[] {
    return membersAfter(this.#settings.nodes, this.#newest?.changes ?? []).map(({ id }) => id);
  }

  get abandoned(): readonly NodeId[] {
    return this.#newest?.extras?.abandoned ?? [];
  }

  /** True if at least half of the members are dead. `includeNext` also tests the ring after the current change. */
  lacksMajority(isDead: (node: NodeId) => boolean, includeNext: boolean): boolean {
    const { changes = [], change } = this.#newest ?? {};
    const rings = includeNext && change !== undefined ? [changes, [...changes, change]] : [changes];
    return rings.some((done) => {
      const members = membersAfter(this.#settings.nodes, done);
      return members.filter(({ id }) => isDead(id)).length >= members.length / 2;
    });
  }

  isLeavingOrRemoved(node: NodeId): boolean {
    return this.#known.some((one) => leavingNodeOf(one) === node);
  }

  /** True if the node's join is complete, in progress or queued. */
  isJoiningOrAdded(node: NodeId): boolean {
    return this.#known.some((one) => joiningNodeOf(one)?.id === node);
  }

  get #known(): readonly RingChange[] {
    const { changes = [], change, queue = [] } = this.#newest ?? {};
    return [...changes, ...(change === undefined ? [] : [change]), ...queue];
  }

  /** Returns a message for each accepted ring change that has not completed. */
  describeUnfinishedChanges(): string[] {
    const done = this.#newest?.changes ?? [];
    return this.#accepted
      .filter((one) => !done.some((other) => sameChange(one, other)))
      .map((one) => `a ring change is still pending: ${JSON.stringify(one)}`);
  }
}
