// A node's membership view (rule 22). In a small cluster it has a row for every peer. In a large cluster it has rows
// only for the peers it watches and those that were ever marked down; all others are assumed to be up.
import { isLargeCluster } from '#base/cluster-size.ts';
import type { LabTime, NodeId } from '#base/ids.ts';
import type { RandomStream } from '#base/random.ts';
import type { Membership } from './membership';
import { type MembershipRow, newRow } from './membership-row';

const EMPTY_MEMBERSHIP: Membership = { nodes: [], circle: [], places: new Map(), strides: [] };

export class Members {
  readonly #self: NodeId;
  /** The number of nodes that monitor each member's heartbeat in a large cluster. */
  readonly #watchers: number;
  readonly #rows = new Map<NodeId, MembershipRow>();
  #membership = EMPTY_MEMBERSHIP;
  /** Large clusters: the cached list of watched peers, including those marked down; undefined when invalidated. */
  #watched: readonly MembershipRow[] | undefined;

  constructor(self: NodeId, confirmations: number) {
    this.#self = self;
    this.#watchers = confirmations + 2; // the suspecting node, its confirmers and one spare
  }

  get isLarge(): boolean {
    return isLargeCluster(this.#membership.nodes.length);
  }

  /** The number of members, including this node. */
  get count(): number {
    return this.#membership.nodes.length;
  }

  /** Replaces the member list and keeps the rows of remaining members. */
  setMembership(membership: Membership, now: LabTime): void {
    const before = new Map(this.#rows);
    this.#membership = membership;
    this.#watched = undefined;
    this.#rows.clear();
    if (this.isLarge) {
      for (const [node, row] of before) if (this.has(node)) this.#rows.set(node, row);
      return;
    }
    for (const node of membership.nodes)
      if (node !== this.#self) this.#rows.set(node, before.get(node) ?? newRow(node, now));
  }

  has(node: NodeId): boolean {
    return node !== this.#self && this.#membership.places.has(node);
  }

  get isAlone(): boolean {
    return !this.#membership.nodes.some((node) => node !== this.#self);
  }

  /** Returns a peer's row. Most members of a large cluster have none. */
  get(node: NodeId): MembershipRow | undefined {
    return this.#rows.get(node);
  }

  /** True for a member that is neither suspected nor marked down. */
  isUp(node: NodeId): boolean {
    const row = this.#rows.get(node);
    return row === undefined ? this.isLarge && this.has(node) : row.status === 'up';
  }

  getOrCreate(node: NodeId, now: LabTime): MembershipRow | undefined {
    const known = this.#rows.get(node);
    if (known !== undefined || !this.isLarge || !this.has(node)) return known;
    const row = newRow(node, now);
    this.#rows.set(node, row);
    return row;
  }

  rows(): Iterable<MembershipRow> {
    return this.#rows.values();
  }

  others(): readonly NodeId[] {
    return this.#membership.nodes.filter((node) => node !== this.#self);
  }

  /** Returns the peers whose heartbeats this node monitors. */
  watchedRows(now: LabTime): readonly MembershipRow[] {
    if (!this.isLarge) return [...this.#rows.values()];
    this.#watched ??= this.#findWatched(now);
    return this.#watched;
  }

  /** Large clusters: returns the monitors of `node`, which are its next successors on `circle` not marked down. */
  watchersOf(node: NodeId): readonly NodeId[] {
    const { circle, places } = this.#membership;
    const place = places.get(node);
    const found: NodeId[] = [];
    if (place === undefined) return found;
    for (let i = 1; i < circle.length && found.length < this.#watchers; i++) {
      const next = circle[(place + i) % circle.length] as NodeId;
      if (this.#rows.get(next)?.status !== 'down') found.push(next);
    }
    return found;
  }

  /** Large clusters: picks up to `count` random gossip partners that are up. */
  gossipPartners(random: RandomStream, count: number): readonly NodeId[] {
    const { circle, places, strides } = this.#membership;
    const place = places.get(this.#self) ?? 0;
    const found: NodeId[] = [];
    for (const stride of random.sample(strides, count)) {
      const node = circle[(place + stride) % circle.length] as NodeId;
      if (this.isUp(node)) found.push(node);
    }
    return found;
  }

  /** Clears the cached list of watched peers. Call it when a peer is marked down or comes back up. */
  invalidateWatched(): void {
    this.#watched = undefined;
  }

  // Finds the peers that this node must monitor: its predecessors in name-hash order, plus any peer that it still
  // suspects. A newly monitored peer starts with a fresh timeout.
  #findWatched(now: LabTime): readonly MembershipRow[] {
    const { circle, places } = this.#membership;
    const place = places.get(this.#self);
    const found = new Set<MembershipRow>();
    let live = 0;
    for (let i = 1; place !== undefined && i < circle.length && live < this.#watchers; i++) {
      const node = circle[(place - i + circle.length) % circle.length] as NodeId;
      const row = this.getOrCreate(node, now) as MembershipRow;
      if (!row.isWatched) row.lastHeartbeatAt = now;
      if (row.status !== 'down') live++;
      found.add(row);
    }
    for (const row of this.#rows.values()) {
      if (row.status === 'suspected') found.add(row);
      row.isWatched = found.has(row);
    }
    return [...found];
  }
}
