// Tracks the newest ring that any node has adopted, and the requested ring changes. Rejects conflicting changes.

import type { NodeId } from '../../../base/ids';
import { LabError } from '../../../base/lab-error';
import { describeReason } from '../../../base/reasons';
import type { KnownRing } from '../../../protocol/membership/ring-events';
import { MAX_PROPOSALS, type RingRequest } from '../../../protocol/membership/ring-state';
import {
  initialConfiguration,
  isInitialRing,
  isNewerRing,
  knownChanges,
  leavingNodeOf,
  membersAfter,
  nodeShortageError,
  type RingChange,
  type RingConfiguration,
  type RingOutline,
  ringChangeError,
  sameChange,
} from '../../../protocol/ring/configuration';
import type { Ring } from '../../../protocol/ring/ring';
import { sharedRing } from '../../../protocol/ring/shared-ring';
import type { NodeSettings, Settings } from '../../../protocol/settings';
import type { LabEvent } from '../../wire/lab-event';
import type { Command } from '../commands/command';
import type { Roster } from './roster';

/** A node added after the cluster was created. */
export interface AddedNode {
  readonly member: NodeSettings;
  readonly seed: NodeId;
  readonly replaces: NodeId | undefined;
}

export const ringChangeForAddedNode = ({ member, replaces }: AddedNode): RingChange =>
  replaces === undefined ? { kind: 'add', member } : { kind: 'replace', node: replaces, member };

type RingCommand = Extract<Command, { kind: 'AddNode' | 'RemoveNode' }>;

const requestedChange = (command: RingCommand): RingChange =>
  command.kind === 'AddNode' ? ringChangeForAddedNode(command) : { kind: 'remove', node: command.node };

const isDead = (roster: Roster, node: NodeId): boolean => roster.has(node) && !roster.isLive(node);

export class RingTracker {
  readonly #settings: Settings;
  #requested: readonly RingChange[];
  /** Nodes that the user removed twice. Ring changes no longer wait for their data or votes. */
  readonly #abandoned = new Set<NodeId>();
  /** The highest term seen in this session's elections of a claimant (the coordinator of ring changes). */
  #highestTerm = 0;
  #newest: KnownRing;
  #ring: Ring;
  #blockedReason: string | undefined;

  /** `ring` and `asked` are the ring and requested changes from earlier sessions. */
  constructor(settings: Settings, ring: KnownRing | undefined, asked: readonly RingChange[]) {
    this.#settings = settings;
    this.#newest = ring ?? { ...initialConfiguration(settings), change: undefined };
    this.#ring = sharedRing(settings, this.#newest.changes);
    this.#requested = asked;
  }

  /** The newest ring; undefined while it is still the initial one. */
  get known(): KnownRing | undefined {
    const { term, epoch, claimant, changes, change, queue } = this.#newest;
    return isInitialRing(this.#newest) ? undefined : { term, epoch, claimant, changes, change, queue };
  }

  get asked(): readonly RingChange[] {
    return this.#requested;
  }

  get outline(): RingOutline {
    const { term, epoch, changes, change } = this.#newest;
    return { term, epoch, changes: changes.length, isChanging: change !== undefined };
  }

  /**
   * The unfinished ring changes to announce to every node: removals, and joins of nodes that are also leaving. Other
   * joins are omitted, because the joining node proposes them itself. Empty while more than `MAX_PROPOSALS` changes
   * are unfinished, since a node might reject the excess.
   *
   * While an abandoned node is leaving, returns every requested change, because only that node may know of some.
   */
  get requests(): readonly RingRequest[] {
    const incomplete = this.#incomplete;
    if (incomplete.length > MAX_PROPOSALS) return [];
    if (![...this.#abandoned].some((node) => this.isLeaving(node)))
      return incomplete.flatMap((change) =>
        change.kind === 'remove' || this.isLeaving(change.member.id) ? { change } : [],
      );
    const highestTerm = Math.max(this.#highestTerm, this.#newest.term);
    return this.#requested.map((change) => {
      const abandons = leavingNodeOf(change);
      return abandons !== undefined && this.isAbandoned(abandons) ? { change, abandons, highestTerm } : { change };
    });
  }

  /** The members once all requested changes are complete; empty until a node is asked to leave. */
  get finalMembers(): readonly NodeId[] {
    if (this.#requested.every(({ kind }) => kind === 'add')) return [];
    return membersAfter(this.#settings.nodes, this.#requested).map(({ id }) => id);
  }

  get #incomplete(): readonly RingChange[] {
    return this.#requested.filter((change) => !this.#newest.changes.some((done) => sameChange(done, change)));
  }

  /** Whether the node's removal or replacement is requested and not complete. */
  isLeaving(node: NodeId): boolean {
    return !this.isRemovedFromRing(node) && this.#requested.some((change) => leavingNodeOf(change) === node);
  }

  markAbandoned(node: NodeId): void {
    this.#abandoned.add(node);
  }

  isAbandoned(node: NodeId): boolean {
    return this.#abandoned.has(node);
  }

  get ring(): Ring {
    return this.#ring;
  }

  isRemovedFromRing(node: NodeId): boolean {
    return this.#newest.changes.some((change) => leavingNodeOf(change) === node);
  }

  /**
   * True if a stored ring could be from this cluster: it is not newer than the cluster's newest ring, and all of its
   * changes were requested here.
   */
  readonly isKnownRing = (ring: RingConfiguration): boolean =>
    !isNewerRing(ring, this.#newest) &&
    knownChanges(ring).every((change) => this.#requested.some((one) => sameChange(one, change)));

  /** Why the current or next ring change is blocked, as last reported by a node. */
  get blockedReason(): string | undefined {
    return this.#blockedReason;
  }

  get claimant(): NodeId {
    return this.#newest.claimant;
  }

  observe(event: LabEvent): void {
    if (event.kind === 'RingAdopted' && isNewerRing(event, this.#newest)) {
      this.#newest = event;
      this.#blockedReason = undefined;
      this.#ring = sharedRing(this.#settings, event.changes);
    }
    if (event.kind === 'ClaimantSought') this.#highestTerm = Math.max(this.#highestTerm, event.term);
    if (event.kind === 'RingChangeWaits') this.#blockedReason = event.reason;
    if (event.kind === 'RingChangeRefused') this.dropRequestedChange(event.change);
  }

  recordRequestedChange(change: RingChange): void {
    this.#requested = [...this.#requested, change];
  }

  /** Drops a rejected change, so that it can be requested again. */
  dropRequestedChange(change: RingChange): void {
    this.#requested = this.#requested.filter((one) => !sameChange(one, change));
  }

  /** Throws a LabError if the commands' ring changes conflict with those already requested. */
  checkRingCommands(commands: readonly Command[], roster: Roster): void {
    const asked = [...this.#requested];
    for (const command of commands) {
      if (command.kind !== 'AddNode' && command.kind !== 'RemoveNode') continue;
      if (command.kind === 'RemoveNode' && this.isLeaving(command.node) && !roster.isLive(command.node)) continue;
      const change = requestedChange(command);
      const reason = ringChangeError(this.#settings, asked, change) ?? nodeShortageError(this.#settings, asked, change);
      if (reason !== undefined)
        throw new LabError('bad-ring-change', `Cannot change the ring: ${describeReason(reason)}.`);
      const leavingNode = leavingNodeOf(change);
      if (leavingNode !== undefined && !this.ring.nodes.includes(leavingNode) && !isDead(roster, leavingNode)) {
        throw new LabError(
          'still-joining',
          `${leavingNode} is still joining: wait until it is a member of the ring, or kill it first.`,
        );
      }
      if (command.kind === 'AddNode' && !roster.isLive(command.seed)) {
        throw new LabError(
          'dead-seed',
          `${command.seed} is down: a new node joins through a live node. Start it, or name another.`,
        );
      }
      asked.push(change);
    }
  }
}
