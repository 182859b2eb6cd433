// What became of each write. A fate is derived from a view, so it is the fate at that view's time and can change: a
// restart can bring back a version that was lost with a removed node.

import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import { covers, versionId } from '../events/causality';
import type { FactView, HintView, KeyView, Removal, VersionNode } from '../views/views';
import { isCut, isGone, isResponsive } from './faults';
import { descendsFrom, isLateRepeatOver, isSameWrite } from './overwrite';
import { hasUntracedLoad, type KeyState, keyStateOf, outranks } from './replicas';
import { travellingWrites } from './travelling-writes';

/** Where and when the last copies of a version went, or those of a write that had replaced it. */
interface Loss {
  readonly nodes: readonly NodeId[];
  readonly at: LabTime;
}

type Outcome =
  /** `undoes` is the delete that had removed this value, if a replica stores it again. */
  | { readonly kind: 'current'; readonly undoes: VersionNode | undefined }
  /** With `isLosing`, the mode keeps no siblings and `others[0]` will replace this version when they meet. */
  | {
      readonly kind: 'sibling';
      readonly others: readonly VersionNode[];
      readonly isLosing: boolean;
      readonly undoes: VersionNode | undefined;
    }
  /**
   * `hadSeen`: the client of `by` had read the version or, in an overwrite, its coordinator held it. Otherwise `by` is
   * a retry of the same request, or an overlapping write in `cp`.
   */
  | { readonly kind: 'replaced'; readonly by: VersionNode; readonly hadSeen: boolean }
  /** `skewed` is the one of the two versions whose coordinator's clock reversed their order, if any did. */
  | { readonly kind: 'discarded'; readonly by: VersionNode | undefined; readonly skewed: VersionNode | undefined }
  /** Every node that holds it is down or paused. A client can reach any other node, even in a partition. */
  | { readonly kind: 'unreachable' }
  | { readonly kind: 'lost'; readonly loss: Loss | undefined }
  /** A delete whose tombstone has been purged. */
  | { readonly kind: 'purged' };

export type WriteFate = Outcome & {
  readonly key: string;
  readonly version: VersionNode;
  /** The nodes that store the version, as a replica or a hint. */
  readonly holders: readonly NodeId[];
};

export type LossFate = Extract<WriteFate, { kind: 'lost' | 'discarded' }>;

export const isLoss = (fate: WriteFate | undefined): fate is LossFate =>
  fate?.kind === 'lost' || fate?.kind === 'discarded';

/** Returns the time from which the trace shows the loss. */
export function lossTimeOf(fate: LossFate): LabTime {
  const { mintedAt, overruled, removal } = fate.version;
  if (fate.kind === 'lost') return fate.loss?.at ?? mintedAt;
  return Math.max(mintedAt, fate.by?.mintedAt ?? 0, (overruled ?? removal)?.at ?? 0) as LabTime;
}

/** Returns the fate of a put or delete. Undefined if it created no version, or the view has evicted that version. */
export function fateOfWrite(view: FactView, key: string, request: RequestId): WriteFate | undefined {
  const fates = new KeyFates(view, key);
  // A retry can give one request two versions. The write survives if either does.
  const all = fates.versions.flatMap((version) => (version.request === request && fates.of(version)) || []);
  const isKept = (fate: WriteFate) =>
    !isLoss(fate) && !(fate.kind === 'replaced' && isSameWrite(fate.by, fate.version));
  return all.find(isKept) ?? all.find(isLoss) ?? all[0];
}

/** Returns the fate of the version with this id, such as `n1:2`. */
export function fateOfVersion(view: FactView, key: string, id: string): WriteFate | undefined {
  const version = view.versions.get(key)?.versions.get(id);
  return version && new KeyFates(view, key).of(version);
}

/** Whether no node has the version any more, although no write has replaced it. */
export function isBeyondReach(view: FactView, key: string, id: string): boolean {
  const holders = [...(view.versions.get(key)?.holders ?? [])];
  if (holders.some(([node, { holds }]) => holds.includes(id) && !isGone(view, node))) return false;

  const fate = fateOfVersion(view, key, id);
  return isLoss(fate) && fate.holders.length === 0 && (fate.kind === 'lost' || fate.version.removal !== undefined);
}

/** Returns the delete that a read undoes by returning this version, even if only a hint has it. */
export const deleteUndoneBy = (view: FactView, fate: WriteFate): VersionNode | undefined =>
  'undoes' in fate && !('isLosing' in fate && fate.isLosing)
    ? new KeyFates(view, fate.key).deleteUndoneBy(fate.version)
    : undefined;

/** Whether a retry gave the write of `version` a second version, and `other` had seen only that one. */
export function sawOnlyDuplicate(view: FactView, key: string, other: VersionNode, version: VersionNode): boolean {
  if (version.request === undefined || covers(other.context, version.dot)) return false;
  const versions = [...(view.versions.get(key)?.versions.values() ?? [])];
  return versions.some((twin) => isSameWrite(twin, version) && covers(other.context, twin.dot));
}

/** Whether `other` is a delete that was made after the write of `version`. */
export const isLaterDelete = (view: FactView, key: string, other: VersionNode, version: VersionNode): boolean =>
  other.value === undefined && (other.mintedAt > version.mintedAt || sawOnlyDuplicate(view, key, other, version));

/** Whether the version is a sibling of a delete that was made after its write. */
export const survivesDelete = (view: FactView, fate: WriteFate): boolean =>
  fate.kind === 'sibling' && fate.others.some((other) => isLaterDelete(view, fate.key, other, fate.version));

/** Lists the acknowledged writes that are lost or discarded, oldest first. It scans `keys`, so cache the result. */
export function lostWrites(view: FactView, keys: Iterable<string> = view.versions.keys()): readonly LossFate[] {
  const lost: LossFate[] = [];
  for (const fates of KeyFates.ofKeys(view, keys)) {
    for (const version of fates.versions) {
      const fate = version.acknowledged && fates.of(version);
      if (isLoss(fate) && !fates.hasSurvivingDuplicate(version)) lost.push(fate);
    }
  }
  return lost.sort((a, b) => a.version.mintedAt - b.version.mintedAt);
}

/** After these, a node expects that another has the version, or one that replaces it. */
const HANDOVERS: readonly Removal['kind'][] = ['KeyHandedOff', 'HintDeleted', 'HintExpired', 'TombstoneReaped'];

/** The fates of one key's versions. Valid until the view changes. */
export class KeyFates {
  readonly versions: readonly VersionNode[];
  readonly state: KeyState;
  private readonly key: KeyView | undefined;
  /** The key's hints, including those on nodes that are gone. */
  private readonly hints: readonly HintView[];
  private readonly known = new Map<string, WriteFate | undefined>();

  constructor(
    private readonly view: FactView,
    readonly name: string,
    hints?: readonly HintView[],
  ) {
    this.key = view.versions.get(name);
    this.hints = hints ?? [...view.hints.held.values()].filter(({ key }) => key === name);
    this.state = keyStateOf(view, name, undefined, this.hints);
    this.versions = [...(this.key?.versions.values() ?? [])];
  }

  /** Like constructing one for each key, but scans the hints only once. */
  static *ofKeys(view: FactView, keys: Iterable<string>): Iterable<KeyFates> {
    const hints = new Map<string, HintView[]>([...keys].map((key) => [key, []]));
    for (const hint of hints.size === 0 ? [] : view.hints.held.values()) hints.get(hint.key)?.push(hint);
    for (const [key, ofKey] of hints) yield new KeyFates(view, key, ofKey);
  }

  /** Undefined if the trace does not show it, as between the creation of a version and its first VersionStored. */
  of(version: VersionNode): WriteFate | undefined {
    if (this.known.has(version.id)) return this.known.get(version.id);
    this.known.set(version.id, undefined); // the assumed contexts of untraced versions can form a cycle
    const nodes = this.nodesWith(version);
    const holders = nodes.filter((node) => !isGone(this.view, node));
    const outcome =
      this.asCurrent(version, holders) ??
      this.asSuperseded(version, holders.length > 0) ??
      (holders.length > 0 ? this.asLosing(version) : this.asMissing(version, nodes));
    const fate = outcome && { ...outcome, key: this.name, version, holders };
    this.known.set(version.id, fate);
    return fate;
  }

  hasSurvivingDuplicate(version: VersionNode): boolean {
    return this.versions.some((other) => {
      const fate = other.id !== version.id && isSameWrite(other, version) ? this.of(other) : undefined;
      if (fate?.kind !== 'replaced') return fate !== undefined && !isLoss(fate);
      return !isSameWrite(fate.by, version) && !isLateRepeatOver(fate.by, version);
    });
  }

  /** Whether the version, or an unacknowledged write that has replaced it, exists only in messages, which can be lost. */
  isAtRisk(version: VersionNode): boolean {
    const fate = this.of(version);
    if (fate === undefined) return this.isOnItsWay(version);
    if (fate.kind !== 'replaced' || fate.holders.length > 0 || fate.by.acknowledged !== undefined) return false;
    return fate.by.mintedAt > version.mintedAt && this.isAtRisk(fate.by);
  }

  /** Whether no disk has the version, but a replica that its coordinator sent it to can still store it. */
  private isOnItsWay(version: VersionNode): boolean {
    const { replicas = [] } = (version.request && this.view.requests.recent.get(version.request)) ?? {};
    if (replicas.every(({ state }) => state === 'acknowledged') || this.nodesWith(version).length > 0) return false;

    return travellingWrites(this.view).some(
      ({ request, from, to, end }) => request === version.request && (end !== undefined || !isCut(this.view, from, to)),
    );
  }

  /** Returns the nodes that store the version as a replica or a hint, including those that are gone. */
  private nodesWith({ id }: VersionNode): readonly NodeId[] {
    const nodes = new Set<NodeId>();
    for (const [node, { holds }] of this.key?.holders ?? []) if (holds.includes(id)) nodes.add(node);
    for (const { holder, holds } of this.hints) if (holds.includes(id)) nodes.add(holder);
    return [...nodes];
  }

  private outranks(one: VersionNode, other: VersionNode): boolean | undefined {
    return outranks(one, other, this.view.cluster.settings);
  }

  /** Whether `one` was written with knowledge of `other`, and wins against it. */
  private succeeds(one: VersionNode, other: VersionNode): boolean {
    return one !== other && descendsFrom(one, other) && this.outranks(one, other) !== false;
  }

  private asCurrent(version: VersionNode, holders: readonly NodeId[]): Outcome | undefined {
    const { siblings } = this.state;
    if (!siblings.includes(version)) return undefined;
    if (!holders.some((node) => isResponsive(this.view, node))) return { kind: 'unreachable' };
    const isOnReplica = holders.some((node) => this.key?.holders.get(node)?.holds.includes(version.id));
    const undoes = isOnReplica ? this.deleteUndoneBy(version) : undefined;
    const others = siblings.filter((other) => other !== version);
    return others.length === 0 ? { kind: 'current', undoes } : { kind: 'sibling', others, isLosing: false, undoes };
  }

  deleteUndoneBy(version: VersionNode, isEligible = (_deletion: VersionNode) => true): VersionNode | undefined {
    if (version.value === undefined) return undefined;
    return this.versions.findLast(
      (other) =>
        other.value === undefined &&
        isEligible(other) &&
        (other.acknowledged ?? other.purge) !== undefined &&
        (this.succeeds(other, version) || (other.mintedAt > version.mintedAt && this.outranks(other, version))) &&
        !this.isOnItsWay(other),
    );
  }

  private asSuperseded(version: VersionNode, isHeld: boolean): Outcome | undefined {
    const { purge, overruled } = version;
    if (purge !== undefined && !isHeld) return { kind: 'purged' };

    const by = this.successorOf(version);
    if (by !== undefined && isLateRepeatOver(by, version)) return this.asOutranked(version, by);

    // A write that its own late attempt has replaced shares the fate of that attempt.
    const next = by !== undefined && isSameWrite(by, version) ? this.successorOf(by) : undefined;
    if (next !== undefined && !isSameWrite(next, version) && isLateRepeatOver(next, version))
      return this.asOutranked(version, next);

    if (by !== undefined) return { kind: 'replaced', by, hadSeen: true };
    if (overruled === undefined) return undefined;
    return this.asOutranked(version, this.key?.versions.get(versionId(overruled.winner.dot)));
  }

  /** Returns the first write that replaced the version knowingly or, if the view has evicted that, a later one. */
  private successorOf(version: VersionNode): VersionNode | undefined {
    const { replacedBy, overruled, mintedAt } = version;
    if (replacedBy !== undefined && !this.key?.versions.has(replacedBy))
      return this.versions.find((other) => other.mintedAt > mintedAt && this.outranks(other, version) !== false);

    // Under last-write-wins, a context also covers discarded writes, which its client never saw. And a successor that
    // was lost before it was acknowledged does not account for the version.
    const isLww = this.view.cluster.settings?.conflicts === 'last-write-wins';
    const wasUnseen = isLww && version.request !== undefined && replacedBy === undefined;
    return this.versions.find(
      (other) =>
        !(wasUnseen && other.request !== undefined) &&
        this.succeeds(other, version) &&
        (overruled === undefined || other.mintedAt <= overruled.at || other.id === replacedBy) &&
        (other.acknowledged !== undefined || this.of(other)?.kind !== 'lost'),
    );
  }

  private asOutranked(version: VersionNode, by: VersionNode | undefined): Outcome {
    if (by === undefined) return { kind: 'discarded', by, skewed: undefined };
    const isCp = this.view.cluster.settings?.consistency === 'cp';
    const endedBefore = (by.acknowledged?.at ?? Number.POSITIVE_INFINITY) < (version.acknowledged?.startedAt ?? 0);
    const isInOrder = isCp && !endedBefore && !isLateRepeatOver(by, version);
    if (isInOrder || isSameWrite(by, version)) return { kind: 'replaced', by, hadSeen: false };
    const trueTimeOf = ({ writtenMs = 0, skewMs = 0 }: VersionNode) => writtenMs - skewMs;
    const isReversed = !isCp && by.writtenMs !== undefined && trueTimeOf(by) < trueTimeOf(version);
    const culprit = (by.skewMs ?? 0) >= -(version.skewMs ?? 0) ? by : version;
    return { kind: 'discarded', by, skewed: isReversed ? culprit : undefined };
  }

  /** A stored version that is not current, although no write has replaced it and no replica has discarded it. */
  private asLosing(version: VersionNode): Outcome | undefined {
    const others = this.state.siblings;
    const purged = this.versions.find((other) => other.purge !== undefined && this.outranks(other, version));
    if (purged !== undefined && !others.some((other) => this.outranks(other, version)))
      return this.asOutranked(version, purged);
    return others.length === 0 ? undefined : { kind: 'sibling', others, isLosing: true, undoes: undefined };
  }

  private asMissing(version: VersionNode, gone: readonly NodeId[]): Outcome | undefined {
    // An untraced request may have copied the version to another node.
    if (hasUntracedLoad(this.view, this.name)) return undefined;

    if (this.isOnItsWay(version)) return undefined;

    const own = this.lossOf(version, gone);
    const isUnread = (node: NodeId) => this.view.nodes.get(node)?.hasUnreadImport && !isGone(this.view, node);
    const removal = gone.length === 0 ? version.removal?.kind : undefined;
    if (removal === 'DiskImported' && own?.nodes.some(isUnread)) return undefined; // the import may hold it
    if (own !== undefined && !(removal && HANDOVERS.includes(removal))) return { kind: 'lost', loss: own };
    const isSeenByAReplica = [...(this.key?.holders.values() ?? [])].some(({ clock }) => covers(clock, version.dot));
    const isNew = version === this.versions.at(-1) && version.acknowledged === undefined;
    if (own === undefined && !isSeenByAReplica && isNew) return undefined; // not stored yet
    const rivals = this.versions.filter((other) => this.outranks(other, version));
    const survivors = rivals.filter((other) => other.acknowledged !== undefined || this.of(other)?.kind !== 'lost');
    const rival = survivors.findLast(({ mintedAt }) => mintedAt <= version.mintedAt) ?? survivors[0];
    if (rival !== undefined) return this.asOutranked(version, rival);
    // The version may have been overwritten by an unacknowledged write that was then lost.
    for (const other of [...rivals, ...this.versions.filter((each) => this.succeeds(each, version))]) {
      const fate = this.of(other);
      if (fate?.kind === 'lost') return { kind: 'lost', loss: fate.loss };
    }
    if (own !== undefined) return { kind: 'lost', loss: own };
    const isFullyTraced = this.versions.every(({ request }) => request !== undefined);
    return isSeenByAReplica && isFullyTraced ? { kind: 'lost', loss: undefined } : undefined;
  }

  private lossOf({ removal }: VersionNode, gone: readonly NodeId[]): Loss | undefined {
    if (gone.length > 0) {
      const { ring, nodes } = this.view;
      const times = gone.flatMap((node) => [ring.removed.get(node)?.at ?? 0, nodes.get(node)?.since ?? 0]);
      return { nodes: gone, at: Math.max(...times, removal?.at ?? 0) as LabTime };
    }
    return removal && { nodes: ['subject' in removal ? removal.subject : (removal.node as NodeId)], at: removal.at };
  }
}
