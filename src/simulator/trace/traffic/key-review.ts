// Follows which keys have differing replicas and which acknowledged writes are lost. Only the keys that have changed are
// examined, in batches, so the cost does not grow with the length of the run.
import { firstAttemptOf } from '#base/attempts.ts';
import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import { isGone } from '../facts/faults';
import { homeReplicasOf } from '../facts/home-replicas';
import { isLoss, KeyFates, type WriteFate } from '../facts/write-fate';
import { setBounded } from '../views/bounded';
import type { FactView } from '../views/views';

/** As many keys as the `versions` view keeps. */
const MAX_KEYS = 10_000;

/** A write that has been lost, or that is no longer lost because a copy has come back. */
export interface LossChange {
  readonly request: RequestId;
  readonly key: string;
  /** When the write was acknowledged, and where it had entered. */
  readonly at: LabTime;
  readonly node: NodeId | 'lab';
  readonly isLost: boolean;
}

/** What the last review found of one key's writes. */
interface Reviewed {
  /** The fates of the writes that were acknowledged before this time are final. */
  readonly openFrom: number;
  /** The reviewed writes that were lost. */
  readonly lost: readonly RequestId[];
}

export interface KeyReview {
  /** The keys that have changed since the last review. With `isAllChanged`, any key may have. */
  readonly changed: Set<string>;
  isAllChanged: boolean;
  /** Until a copy is removed other than by a merge, or an attempt is late, only last-write-wins can lose a write. */
  hasRemovals: boolean;
  readonly differing: Map<string, true>;
  readonly reviewed: Map<string, Reviewed>;
}

export const initialReview = (): KeyReview => ({
  changed: new Set(),
  isAllChanged: false,
  hasRemovals: false,
  differing: new Map(),
  reviewed: new Map(),
});

export const copyReview = (review: KeyReview): KeyReview => ({
  ...review,
  changed: new Set(review.changed),
  differing: new Map(review.differing),
  reviewed: new Map(review.reviewed),
});

/** Notes the keys whose replicas or fates the event may have changed. */
export function noteChanges(review: KeyReview, event: LabEvent, { ring, records }: FactView): void {
  switch (event.kind) {
    case 'RequestAnswered':
      if (event.op !== 'get') review.changed.add(event.key);
      return;
    case 'VersionMinted':
      review.hasRemovals ||= records.givenUp.has(event.request);
      return;
    case 'VersionStored':
    case 'WriteOverruled':
    case 'HintStored':
    case 'HintDeleted':
      review.changed.add(event.key);
      return;
    case 'TombstoneReaped':
    case 'RecordUnreadable':
    case 'HintLost':
    case 'HintExpired':
    case 'KeyHandedOff':
      review.changed.add(event.key);
      review.hasRemovals = true;
      return;
    case 'DiskWiped':
    case 'HintsRecovered':
    case 'NodeLeft':
      review.isAllChanged = true;
      review.hasRemovals = true;
      return;
    case 'RingAdopted':
    case 'NodeKilled':
    case 'NodeCrashed':
      review.isAllChanged ||= event.kind === 'RingAdopted'; // a key may have a new home replica
      if (ring.removed.size === 0) return; // the disk of a removed node stops counting when that node is down
      review.isAllChanged = true;
      review.hasRemovals = true;
      return;
    default:
  }
}

/** Examines the changed keys. Returns the writes that have been lost or recovered since the last review. */
export function reviewKeys(review: KeyReview, view: FactView): readonly LossChange[] {
  const keys = [...(review.isAllChanged ? view.versions.keys() : review.changed)];
  review.changed.clear();
  review.isAllChanged = false;

  for (const key of keys) {
    if (replicasDiffer(view, key)) setBounded(review.differing, key, true, MAX_KEYS);
    else review.differing.delete(key);
  }

  if (!review.hasRemovals && view.cluster.settings?.conflicts !== 'last-write-wins') return [];
  return [...KeyFates.ofKeys(view, keys)].flatMap((fates) => reviewWrites(review, fates));
}

/** Whether a replica lacks the key, or two store different versions. Hints are not replicas. */
function replicasDiffer(view: FactView, key: string): boolean {
  const { settings } = view.cluster;
  const holders = view.versions.get(key)?.holders;
  if (settings === undefined || holders === undefined) return false;

  // Once the ring begins to change, a former or future replica may have a copy, and a new one may have none.
  const isFirstRing = view.ring.changes.length === 0 && view.ring.change === undefined;
  const replicas = isFirstRing ? [...holders.keys()] : homeReplicasOf(view, key);
  const contents = replicas
    .filter((node) => !isGone(view, node))
    .flatMap((node) => holders.get(node)?.holds.toSorted().join() ?? []);

  const isStored = [...holders.keys()].some((node) => !isGone(view, node));
  return isStored && (contents.length < settings.n || contents.some((each) => each !== contents[0]));
}

function reviewWrites({ reviewed, changed }: KeyReview, fates: KeyFates): readonly LossChange[] {
  const key = fates.name;
  const before = reviewed.get(key) ?? { openFrom: 0, lost: [] };
  const changes: LossChange[] = [];
  const lost: RequestId[] = [];
  let firstOpen = Number.POSITIVE_INFINITY;
  let latest = before.openFrom;

  for (const version of fates.versions) {
    const { request, acknowledged } = version;
    if (request === undefined || acknowledged === undefined || acknowledged.at < before.openFrom) continue;

    const { at, node } = acknowledged;
    const fate = fates.of(version);
    const isLost = isLoss(fate) && !fates.hasSurvivingDuplicate(version);
    if (fates.isAtRisk(version)) changed.add(key); // its message may be lost without a change
    if (isLost) lost.push(request);
    if (isLost !== before.lost.includes(request)) changes.push({ request, key, at, node, isLost });

    latest = Math.max(latest, at);
    // An earlier attempt of a retried write may still take effect, and bring the write back.
    const dependsOnDuplicate = isLoss(fate) && (!isLost || request !== firstAttemptOf(request));
    if (!isFinal(fate) || dependsOnDuplicate) firstOpen = Math.min(firstOpen, at);
  }

  setBounded(reviewed, key, { openFrom: Math.min(firstOpen, latest), lost }, MAX_KEYS);
  return changes;
}

function isFinal(fate: WriteFate | undefined): boolean {
  if (fate === undefined || fate.holders.length > 0) return false;
  if (fate.kind === 'replaced') return fate.by.acknowledged !== undefined;
  return fate.kind === 'discarded' || fate.kind === 'purged';
}
