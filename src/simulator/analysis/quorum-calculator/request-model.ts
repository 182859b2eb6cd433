// Predicts a request's outcome under known faults by applying rules 7 and 16 to 20, without running a cluster.

import { getOrInsert } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { isSloppy, isStrict } from '#store/protocol/quorum-kind.ts';
import type { Datacenters } from '#store/protocol/ring/datacenters.ts';
import { countReachable, planTargets, type Target } from '#store/protocol/ring/preference.ts';
import type { Settings } from '#store/protocol/settings.ts';

export interface Faults {
  readonly down: ReadonlySet<NodeId>;
  /** The link directions that are cut, such as `n1>n2`. */
  readonly cut: ReadonlySet<string>;
}

export interface PredictedOutcome {
  readonly ok: boolean;
  /** Undefined if no eligible coordinator is reachable. */
  readonly coordinator: NodeId | undefined;
  readonly needed: number;
  /** The nodes that count towards the quorum: each home replica or its fallback, at most once. */
  readonly copies: readonly Target[];
}

export class RequestModel {
  private readonly heardBy = new Map<NodeId, ReadonlySet<NodeId>>();
  private readonly n: number;
  private readonly sloppy: boolean;

  /** `believesUp` says which peers a node considers up. By default, gossip is assumed to have detected all faults. */
  constructor(
    private readonly settings: Settings,
    private readonly nodes: readonly NodeId[],
    private readonly faults: Pick<Faults, 'down'> & { readonly cut: Pick<Faults['cut'], 'has'> },
    private readonly datacenters: Datacenters = new Map(),
    private readonly believesUp?: (observer: NodeId, node: NodeId) => boolean,
  ) {
    this.n = settings.n;
    this.sloppy = isSloppy(settings);
  }

  /** True if the direct link works in both directions. */
  areConnected(a: NodeId, b: NodeId): boolean {
    return a === b || (this.canReceive(a, b) && this.canReceive(b, a));
  }

  /** True if the sender's messages reach the receiver directly. */
  canReceive(receiver: NodeId, sender: NodeId): boolean {
    const { down, cut } = this.faults;
    return !down.has(sender) && !down.has(receiver) && !cut.has(`${sender}>${receiver}`);
  }

  /** Models a get sent to node `via`. `walk` is the key's preference list, followed by all its fallbacks. */
  get(via: NodeId, walk: readonly NodeId[]): PredictedOutcome {
    const plan = this.planTargetsAt(via, walk);
    return this.contactReplicas(via, walk, plan.targets, countReachable(plan), this.settings.r);
  }

  /** Models a put or delete. */
  put(via: NodeId, walk: readonly NodeId[]): PredictedOutcome {
    const { consistency, replication, w, replicaTimeoutMs, requestTimeoutMs } = this.settings;
    const noCoordinator = { ok: false, coordinator: undefined, needed: w, copies: [] };
    const mayForward = consistency === 'ap' && replication === 'peer-to-peer';
    const homeReplicas = walk.slice(0, this.n);
    const candidates = [
      ...homeReplicas.filter((node) => this.inSameDc(via, node)),
      ...(this.sloppy ? walk : homeReplicas),
    ];
    const contacted: NodeId[] = [];
    let next = this.firstCoordinator(via, walk);
    while (next !== undefined && contacted.length * replicaTimeoutMs <= requestTimeoutMs) {
      if (this.areConnected(via, next)) return this.predictForwardedWrite(via, next, walk, contacted.length);
      if (!mayForward) return noCoordinator;
      contacted.push(next);
      next = candidates.find((node) => !contacted.includes(node) && this.isSeenAsUp(via, node));
    }

    const takesOver = next !== undefined && this.sloppy && contacted.length > this.n;
    return takesOver ? this.predictWrite(via, walk, 0) : noCoordinator;
  }

  /** If time runs out on a fallback coordinator, the entry node takes over with a new request timeout (rule 7). */
  private predictForwardedWrite(via: NodeId, coordinator: NodeId, walk: readonly NodeId[], retries: number) {
    const spentMs = coordinator === via ? 0 : retries * this.settings.replicaTimeoutMs;
    const outcome = this.predictWrite(coordinator, walk, spentMs);
    if (outcome.ok || retries < this.n) return outcome;

    const lacksOnlyTime = this.predictWrite(coordinator, walk, 0).ok;
    return lacksOnlyTime ? this.predictWrite(via, walk, 0) : outcome;
  }

  private firstCoordinator(via: NodeId, walk: readonly NodeId[]): NodeId | undefined {
    const { preference, targets } = this.planTargetsAt(via, walk);
    const [first] = preference;
    if (this.settings.replication === 'primary-secondary')
      return first !== undefined && this.isSeenAsUp(via, first) ? first : undefined;
    if (preference.includes(via)) return via;
    return (
      targets.find(({ node, standsInFor }) => standsInFor === undefined && this.inSameDc(via, node)) ?? targets[0]
    )?.node;
  }

  private predictWrite(coordinator: NodeId, walk: readonly NodeId[], spentMs: number): PredictedOutcome {
    const { w } = this.settings;
    const plan = this.planTargetsAt(coordinator, walk);
    const own = plan.targets.find(({ node }) => node === coordinator) ?? {
      node: coordinator,
      standsInFor: plan.preference.find((node) => this.inSameDc(coordinator, node)),
    };
    if (isStrict(this.settings) && own.standsInFor !== undefined)
      return { ok: false, coordinator, needed: w, copies: [] };
    const targets = [own, ...plan.targets.filter(({ node }) => node !== coordinator)];
    return this.contactReplicas(coordinator, walk, targets, countReachable({ ...plan, targets }), w, spentMs);
  }

  /** Contacts the targets and, after each timeout, the next fallbacks. */
  private contactReplicas(
    coordinator: NodeId,
    walk: readonly NodeId[],
    targets: readonly Target[],
    reached: number,
    needed: number,
    spentMs = 0,
  ): PredictedOutcome {
    if (reached < needed)
      return { ok: false, coordinator, needed, copies: onePerHomeReplica(targets, walk.slice(0, this.n)) };
    const { replicaTimeoutMs, requestTimeoutMs } = this.settings;
    const fallbacks = this.sloppy ? walk.slice(this.n).filter((node) => this.isSeenAsUp(coordinator, node)) : [];
    const contacted = new Set(targets.map(({ node }) => node));
    const answered: Target[] = [];
    let waiting = targets;
    for (let round = 1; waiting.length > 0; round++) {
      const silent = waiting.filter(({ node }) => !this.areConnected(coordinator, node));
      answered.push(...waiting.filter((target) => !silent.includes(target)));
      if (spentMs + round * replicaTimeoutMs >= requestTimeoutMs) break;
      waiting = silent.flatMap(({ node, standsInFor = node }) => {
        if (answered.some((one) => (one.standsInFor ?? one.node) === standsInFor)) return [];

        const instead = fallbacks.find((each) => !contacted.has(each) && this.inSameDc(each, standsInFor));
        if (instead === undefined) return [];
        contacted.add(instead);
        return [{ node: instead, standsInFor }];
      });
    }
    const copies = onePerHomeReplica(answered, walk.slice(0, this.n));
    return { ok: copies.length >= needed, coordinator, needed, copies };
  }

  private inSameDc(a: NodeId, b: NodeId): boolean {
    return this.datacenters.get(a) === this.datacenters.get(b);
  }

  private planTargetsAt(at: NodeId, walk: readonly NodeId[]) {
    return planTargets(walk, this.n, (node) => this.isSeenAsUp(at, node), this.sloppy, this.datacenters);
  }

  /** True if the heartbeat of `node` reaches `at`, directly or through gossip. */
  private isSeenAsUp(at: NodeId, node: NodeId): boolean {
    if (this.believesUp !== undefined) return at === node || this.believesUp(at, node);
    return getOrInsert(this.heardBy, at, () => this.nodesWhoseGossipReaches(at)).has(node);
  }

  private nodesWhoseGossipReaches(at: NodeId): ReadonlySet<NodeId> {
    const heard = new Set([at]);
    for (const receiver of heard) {
      for (const sender of this.nodes) if (this.canReceive(receiver, sender)) heard.add(sender);
    }
    return heard;
  }
}

/** Keeps one target per home replica, because a replica and its fallback count as one towards the quorum. */
function onePerHomeReplica(targets: readonly Target[], preference: readonly NodeId[]): readonly Target[] {
  return preference.flatMap((owner) => targets.find(({ node, standsInFor = node }) => standsInFor === owner) ?? []);
}
