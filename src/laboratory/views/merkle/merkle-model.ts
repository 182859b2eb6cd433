// The model of the Merkle view: a real anti-entropy round, or else a comparison of two replicas at the playhead.

import { getOrInsert } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import type { MerkleComparison, MerkleSurvey, ReplicaSummary } from '#simulator/lab/inspection/queries.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { comparisonHeadline, pairByName, roundHeadline } from '#simulator/trace/headlines/merkle-headline.ts';
import type { ClusterView, MerkleRoundView } from '#simulator/trace/views/views.ts';
import { findRound, latestRepair, roundAtStep, runningRound } from '../../selectors/subject';
import { type MerkleChoice, NOW } from '../../state/view-choices';
import type { Moment } from '../common/moment';
import { findKeyRepair, heldBy, type KeyRepair } from './key-repair';
import { bucketOfKey, differsAt, sceneOfComparison, sceneOfRound, type TreeScene } from './merkle-scene';

/** The differing key at the end of the lit path. */
export interface FoundKey {
  readonly key: string;
  readonly bucket: number;
  /** Its record on each replica that has one, if they were read. */
  readonly records: ReadonlyMap<NodeId, ReplicaSummary | undefined> | undefined;
  /** Set if the scene shows the round that moves it. */
  readonly transfer: KeyRepair | undefined;
}

/** What the laboratory's view prefers to show, unless a round, a caption or the user's choice names other replicas. */
export interface Preference {
  /** Whether the range of the selected key comes before one that differs. */
  readonly followsKey?: boolean;
  readonly replica?: NodeId | undefined;
}

export interface MerkleModel {
  /** Undefined when the view shows the replicas' current state instead of a round. */
  readonly round: MerkleRoundView | undefined;
  /** `round`, or else the one that has just repaired the replicas. */
  readonly moving: MerkleRoundView | undefined;
  /** If a round is shown, `survey` and `comparison` describe the replicas as they were when it started. */
  readonly survey: MerkleSurvey | undefined;
  readonly comparison: MerkleComparison | undefined;
  readonly scene: TreeScene | undefined;
  /** While a round is shown: the two whole trees as it found them. */
  readonly outline: TreeScene | undefined;
  /** The latest comparison that found a difference. The view stays with its key until the user moves on. */
  readonly difference: MerkleComparison | undefined;
  /** The key that stands out: the found one, or else the selected one. */
  readonly markedKey: string | undefined;
  readonly found: FoundKey | undefined;
  /** Whether both replicas have only a tombstone of the key. */
  readonly isDeleted: (key: string) => boolean;
  /** A bucket that differs or was repaired, or else the selected key's. */
  readonly bucket: number | undefined;
  /** The value that `moving` moves, and whether that has arrived. */
  readonly repair: KeyRepair | undefined;
  readonly isStored: boolean;
  /** Says what updated the replica before the round could. */
  readonly overtakenBy: string | undefined;
  /** The round whose cost can be shown, and that can be replayed. */
  readonly lastRound: MerkleRoundView | undefined;
}

export interface InspectedTrees {
  /** The result of the query that `merkleSubject` asks for. While that `isPending`, the previous result. */
  readonly survey?: MerkleSurvey | undefined;
  readonly isPending?: boolean;
  /** The `difference` of the previous model with the same key. */
  readonly difference?: MerkleComparison | undefined;
}

type RoundMoment = Pick<Moment, 'view' | 'selection' | 'caption'>;

const narratedRound = ({ caption }: RoundMoment) =>
  caption?.subject?.view === 'merkle' && caption.subject.step !== 'ended' ? caption.subject : undefined;

/** Returns the round to show, as far as the caption has come. Without one, the user's choice and the state decide. */
export function shownRound(moment: RoundMoment, chosen?: string, range = moment.selection.range) {
  const { view, selection } = moment;
  const narrated = narratedRound(moment);
  const id = narrated?.round ?? chosen ?? (selection.pair ? undefined : runningRound(view, range)?.round);
  const whole = id === undefined || id === NOW ? undefined : findRound(view, id);
  return whole && roundAtStep(whole, narrated?.step ?? 'ended');
}

/** Returns the round to show, and the inspection that the model needs: at the round's start, or else at the playhead. */
export function merkleSubject(
  moment: Moment,
  choice: MerkleChoice,
  difference?: MerkleComparison,
  { followsKey, replica }: Preference = {},
) {
  const { view, nodes, settings, selection } = moment;
  const hasPair = selection.pair !== undefined;

  const followed = selection.range ?? choice.range ?? difference?.range;
  const round = shownRound(moment, choice.round, followed);
  const repaired = choice.round !== undefined && !hasPair ? undefined : latestRepair(view, followed);

  const ofRepair = repaired && { range: repaired.range, pair: [repaired.node, repaired.peer] as const };
  const wanted = hasPair ? selection : (ofRepair ?? { ...choice, range: selection.range ?? choice.range });
  const pair = wanted.pair && pairByName(wanted.pair);

  // Only the first nodes of a large cluster are inspected, so list the chosen pair and the key's replicas first.
  const { changes } = view.ring;
  const { key } = selection;
  const home = key ? preferenceListOf(settings, key, changes) : [];
  const first: readonly NodeId[] = [...(pair ?? []), ...home];
  const range = wanted.range ?? (followsKey && key ? home.toSorted().join() : undefined);
  const replicas =
    round === undefined
      ? { nodes: [...new Set([...first, ...nodes])], range, pair, node: selection.node ?? replica }
      : { nodes: [round.node, round.peer], range: round.range, pair: [round.node, round.peer] as const };

  return { round, repaired, query: { kind: 'Merkle' as const, changes, key, bucket: choice.bucket, ...replicas } };
}

export function merkleModel(moment: Moment, choice: MerkleChoice, inspected: InspectedTrees): MerkleModel {
  const { view } = moment;
  const { key } = moment.selection;
  const { survey, isPending } = inspected;
  const { round, repaired } = merkleSubject(moment, choice, inspected.difference);
  const moving = round ?? repaired;
  const comparison = round === undefined || survey?.comparison?.range === round.range ? survey?.comparison : undefined;
  const trees = comparison && treesOf(comparison);

  let { difference } = inspected;
  if (trees !== undefined && !isPending) difference = differsAt(trees, 1) ? comparison : moving && difference;
  const own = difference?.range === moving?.range ? difference : undefined;

  const isMatch = trees !== undefined && !differsAt(trees, 1);
  const whole =
    comparison ?? (round && own?.pair.every((node) => node === round.node || node === round.peer) ? own : undefined);
  const outline = round && whole && treesOf(whole);
  const current = isMatch && repaired ? { ...trees, repaired: repaired.bucketsListed } : trees;
  const scene = round === undefined ? current : sceneOfRound(round, outline?.counts);

  const repair = moving && repairIn(moving, moment, own);
  const { isStored, overtakenBy } = deliveryOf(view, moving, repair);
  const transfer = round !== undefined || (isMatch && moving?.range === comparison?.range) ? repair : undefined;

  const all = outline ?? scene;
  const isDifferent = all !== undefined && differsAt(all, 1);
  const bucket =
    (all && bucketOfKey(all, transfer?.key)) ??
    (isDifferent ? whole?.listed[0]?.bucket : (scene?.repaired?.[0] ?? (all && bucketOfKey(all, key))));

  // A round that is still descending has not found the bucket.
  const isReached = round === undefined || round.bucketsListed.includes(bucket ?? -1) || overtakenBy !== undefined;
  const found = isReached && bucket !== undefined ? foundKey(whole, bucket, transfer) : undefined;

  const hasRepaired = ({ range, repairedHere, repairedThere }: MerkleRoundView) =>
    isMatch && range === comparison?.range && repairedHere + repairedThere > 0;
  const lastRound = round ?? [...view.merkle.differed.values()].findLast(hasRepaired);
  return {
    round,
    moving,
    survey,
    comparison,
    scene,
    outline,
    difference,
    bucket,
    repair,
    isStored,
    overtakenBy: transfer && overtakenBy,
    found,
    isDeleted: (listed) => scene?.pair.every((node) => holdsTombstone(view, listed, node, round)) ?? false,
    markedKey: round === undefined ? key : found?.key,
    lastRound,
  };
}

/** A round shows the replicas as it found them, and so without a later delete. */
function holdsTombstone(view: ClusterView, key: string, node: NodeId, round: MerkleRoundView | undefined): boolean {
  const since = view.versions.get(key)?.holders.get(node)?.since;
  if (since === undefined || (round !== undefined && since > round.startedAt)) return false;

  const held = heldBy(view, key, node);
  return held.length > 0 && held.every(({ value }) => value === undefined);
}

function foundKey(comparison: MerkleComparison | undefined, bucket: number, transfer: KeyRepair | undefined) {
  const keys = comparison?.listed.find((each) => each.bucket === bucket)?.keys ?? [];
  const row = keys.find(({ key, differs }) => (transfer === undefined ? differs : key === transfer.key));
  const key = transfer?.key ?? row?.key;
  const records = row?.versions && new Map(comparison?.pair.map((node, side) => [node, row.versions?.[side]]));
  return key === undefined ? undefined : { key, bucket, records, transfer };
}

/** Returns whether the round has delivered the value, or what else has. */
function deliveryOf(view: ClusterView, round: MerkleRoundView | undefined, repair: KeyRepair | undefined) {
  const holder = repair && view.versions.get(repair.key)?.holders.get(repair.to);
  if (round === undefined || repair === undefined || holder === undefined || holder.since <= round.startedAt)
    return { isStored: false, overtakenBy: undefined };

  const hasRepaired = round.outcome === 'running' || round.repairedHere + round.repairedThere > 0;
  if (holder.cause === 'anti-entropy' && hasRepaired) return { isStored: true, overtakenBy: undefined };

  const causes: Partial<Record<typeof holder.cause, string>> = {
    'hint-delivery': repair.hintHolder === undefined ? 'A hint' : `${repair.hintHolder}’s hint`,
    'read-repair': 'Read repair',
    'anti-entropy': 'Another round',
  };
  return { isStored: false, overtakenBy: `${causes[holder.cause] ?? 'A write'} reached ${repair.to} first.` };
}

/** With `predicts`, the headline of a difference also says what a round would exchange. */
export const headlineOf = ({ round, comparison }: MerkleModel, predicts: boolean) =>
  round ? roundHeadline(round) : comparison && comparisonHeadline(comparison, predicts);

const builtTrees = new WeakMap<MerkleComparison, TreeScene>();

const treesOf = (comparison: MerkleComparison): TreeScene =>
  getOrInsert(builtTrees, comparison, () => sceneOfComparison(comparison));

/** Finding a repair rewinds the trace, so the latest is kept. */
const latestRepairs = new WeakMap<Moment['trace'], { readonly id: string; readonly repair: KeyRepair | undefined }>();

/** Follows the caption's key, or else the one that was on display, or else the selected one. */
function repairIn(round: MerkleRoundView, moment: Moment, difference: MerkleComparison | undefined) {
  const { trace, caption } = moment;
  const narrated =
    caption?.subject?.view === 'merkle' && caption.subject.round === round.round ? caption.subject : undefined;
  const listed = difference?.listed[0];
  const found = round.differing.find(({ key }) => key === moment.selection.key) ?? round.differing[0];
  const shown = listed?.keys.find(({ differs }) => differs);
  const isListed = listed !== undefined && round.bucketsListed.includes(listed.bucket);
  // A round that ends without a differing key is still about the one that it set out for.
  const missed = round.outcome === 'exchanged' ? shown : undefined;
  const key = narrated?.key ?? ((isListed ? shown : found) ?? missed)?.key;
  if (key === undefined || round.startedAt < trace.beginsAt) return undefined;

  const id = `${round.round} ${round.startedAt} ${key}`;
  if (latestRepairs.get(trace)?.id !== id)
    latestRepairs.set(trace, {
      id,
      repair: findKeyRepair(trace.copyAtIndex(trace.indexAfter(round.startedAt)), round, key),
    });
  return latestRepairs.get(trace)?.repair;
}
