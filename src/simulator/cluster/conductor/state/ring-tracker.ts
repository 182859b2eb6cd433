// Tracks the newest ring that any node has adopted, and the requested ring changes. Rejects conflicting changes.

import type { NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { describeReason } from '#base/reasons.ts';
import { toleratedDiskLosses } from '#store/protocol/loss-budget.ts';
import { MAX_PROPOSALS } from '#store/protocol/membership/ring-state.ts';
import {
  configurationOf,
  initialConfiguration,
  isInitialRing,
  isNewerRing,
  type KnownRing,
  knownChanges,
  knownRingOf,
  leavingNodeOf,
  membersAfter,
  nodeShortageError,
  type RingChange,
  type RingConfiguration,
  type RingOutline,
  ringChangeError,
  sameChange,
  votingGroupsOf,
} from '#store/protocol/ring/configuration.ts';
import type { Ring } from '#store/protocol/ring/ring.ts';
import { sharedRing } from '#store/protocol/ring/shared-ring.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { LabEvent } from '../../wire/lab-event';
import { type Command, ringChangeForAddedNode } from '../commands/command';
import type { ClusterSnapshot } from '../journal/cluster-snapshot';
import type { Roster } from './roster';

type RingCommand = Extract<Command, { kind: 'AddNode' | 'RemoveNode' }>;

const requestedChange = (command: RingCommand): RingChange =>
  command.kind === 'AddNode' ? ringChangeForAddedNode(command) : { kind: 'remove', node: command.node };

const isDead = (roster: Roster, node: NodeId): boolean => roster.has(node) && !roster.isLive(node);

export class RingTracker {
  readonly #settings: Settings;
  #requested: readonly RingChange[];
  /** Nodes that the user removed twice. Ring changes no longer wait for their data or votes. */
  readonly #abandoned = new Set<NodeId>();
  /** The highest term of any election or ring so far. */
  #highestTerm: number;
  /** The ring of the last recovery (ring-recovery.ts). */
  #recovery: KnownRing | undefined;
  #newest: KnownRing;
  #ring: Ring;
  #blockedReason: string | undefined;

  constructor(settings: Settings, standing: ClusterSnapshot | undefined) {
    this.#settings = settings;
    this.#newest = standing?.ring ?? knownRingOf(initialConfiguration(settings));
    this.#ring = sharedRing(settings, this.#newest.changes);
    this.#requested = standing?.asked ?? [];
    this.#highestTerm = Math.max(standing?.highestTerm ?? 0, this.#newest.term);
    this.#recovery = standing?.recovery;
    for (const node of this.#newest.extras?.abandoned ?? []) this.#abandoned.add(node);
  }

  /** The newest ring; undefined while it is still the initial one. */
  get known(): KnownRing | undefined {
    return isInitialRing(this.#newest) ? undefined : this.#newest;
  }

  get highestTerm(): number {
    return this.#highestTerm;
  }

  get recovery(): KnownRing | undefined {
    return this.#recovery;
  }

  /** True if a node was abandoned while no node that could become claimant was running. */
  get hasPendingAbandonment(): boolean {
    return this.#abandoned.size > (this.#recovery?.extras?.abandoned?.length ?? 0);
  }

  /** True if no majority can vote while these nodes cannot. A joining node counts, because its vote will be needed. */
  lacksMajorityWithout(nodes: readonly NodeId[]): boolean {
    const lost = nodes.filter(
      (node) => !this.isAbandoned(node) && (!this.isRemovedFromRing(node) || node === this.claimant),
    );
    if (lost.length === 0) return false;
    return votingGroupsOf(this.#settings, configurationOf(this.#newest)).some(
      (group) =>
        lost.filter((node) => group.includes(node) || !this.#ring.nodes.includes(node)).length >= group.length / 2,
    );
  }

  /** Continues the newest ring in a new term, without the votes of the abandoned nodes. Returns that ring. */
  appoint(claimant: NodeId, term: number): KnownRing {
    const { epoch, extras } = this.#newest;
    const abandoned = this.#abandoned.size > 0 && {
      extras: { ...extras, abandoned: [...this.#abandoned], ...this.#expiryByAbandonment(claimant) },
    };
    this.#recovery = { ...this.#newest, term, epoch: epoch + 1, claimant, ...abandoned };
    this.#adopt(this.#recovery);
    return this.#recovery;
  }

  // If abandoning nodes can lose a `cp` write, a node that was removed earlier may hold that write. Its handoff would
  // overwrite later ones, so it expires (rule 33). A removed claimant must stay to finish the ring change.
  #expiryByAbandonment(claimant: NodeId): { expired: number } | undefined {
    const { changes, extras } = this.#newest;
    const losses = new Set([...this.#abandoned, ...(extras?.unfilled ?? [])]).size;
    const mayLoseWrites = this.#settings.consistency === 'cp' && losses > toleratedDiskLosses(this.#settings, false);
    const expires = mayLoseWrites && this.hasPendingAbandonment && changes.length > 0;
    return expires && !this.isRemovedFromRing(claimant) ? { expired: changes.length } : undefined;
  }

  #adopt({ term, epoch, claimant, changes, change, queue, extras }: KnownRing): void {
    this.#newest = { term, epoch, claimant, changes, change, queue, ...(extras && { extras }) };
    this.#highestTerm = Math.max(this.#highestTerm, term);
    this.#blockedReason = undefined;
    this.#ring = sharedRing(this.#settings, changes);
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
   */
  get requests(): readonly RingChange[] {
    const incomplete = this.#requested.filter((one) => !this.#newest.changes.some((done) => sameChange(done, one)));
    if (incomplete.length > MAX_PROPOSALS) return [];
    return incomplete.filter((change) => change.kind === 'remove' || this.isLeaving(change.member.id));
  }

  /** The members once all requested changes are complete; empty until a node is asked to leave. */
  get finalMembers(): readonly NodeId[] {
    if (this.#requested.every(({ kind }) => kind === 'add')) return [];
    return membersAfter(this.#settings.nodes, this.#requested).map(({ id }) => id);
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

  /** False for a node that rejects every request: one that is removed or, in `cp`, abandoned (rule 33). */
  acceptsRequests(node: NodeId): boolean {
    return !this.isRemovedFromRing(node) && !(this.#settings.consistency === 'cp' && this.isAbandoned(node));
  }

  /** True once the newest ring has completed the node's removal or replacement, whether or not the node knows. */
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
    if (event.kind === 'RingAdopted' && isNewerRing(event, this.#newest)) this.#adopt(event);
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
