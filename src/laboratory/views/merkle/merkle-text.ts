// The Merkle view's sentences and captions.
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import type { MerkleComparison, MerkleSurvey, ReplicaSummary } from '#simulator/lab/inspection/queries.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import { lagText } from '#simulator/trace/facts/replicas.ts';
import { roundObstacle } from '#simulator/trace/headlines/replica-differences.ts';
import { versionLabel } from '#simulator/trace/text/version-label.ts';
import type { ClusterView, KeyView, MerkleRoundView } from '#simulator/trace/views/views.ts';
import { clockText } from '../../format/numbers';
import { vectorClockText } from '../../format/values';
import type { Sibling } from '../picture/sibling-chips';
import type { Branch } from './drawn-tree';
import { findKeyRepair } from './key-repair';
import {
  bucketsUnder,
  differsAt,
  isAboveRepair,
  isEmptyAt,
  levelOf,
  type NodeState,
  shownInChain,
  sumBucketsUnder,
  type TreeScene,
  treeNodeState,
} from './merkle-scene';

const numberText = (count: number): string => count.toLocaleString('en');

export const hashCountText = (count: number): string => `${numberText(count)} ${count === 1 ? 'hash' : 'hashes'}`;

export const replicasOfRange = (range: string): string[] =>
  range.split(',').sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));

export const rangeReplicasText = (range: string): string => replicasOfRange(range).join(' ');

/** Says how a tree is made, and why it lacks the keys of the other `ranges` that hold some. */
export function rangeText(range: string, ranges: number): string {
  if (ranges === 1) return 'A key’s hash goes into its bucket’s, and each hash above is made from the two below it.';
  return `Each set of replicas has its own tree. This one is for ${rangeReplicasText(range)}; other keys are in ${numberText(ranges - 1)} more.`;
}

/** Abbreviates two hashes to four digits each: the first four, unless those would hide a difference. */
export function shortHashes([a, b]: readonly [string, string]): readonly [string, string] {
  const first = [...a].findIndex((digit, i) => digit !== b[i]);
  const shortHash = (hash: string): string => (first < 4 ? hash.slice(0, 4) : `…${hash.slice(first - 2, first + 1)}`);
  return [shortHash(a) || 'none', shortHash(b) || 'none'];
}

/** Returns the reason, if any, why two replicas cannot run a round. */
export function whyRoundCannotRun(view: ClusterView, [a, b]: readonly [NodeId, NodeId]): string | undefined {
  const obstacle = roundObstacle(view, [a, b]);
  if (obstacle?.kind === 'down') return `${obstacle.node} is down, so its tree is built from its disk.`;
  if (obstacle?.kind === 'paused') return `${obstacle.node} is paused, so no round can finish.`;
  return obstacle && `The link between ${a} and ${b} is cut.`;
}

/** Says what the step that a round has reached compares, or what the whole round has sent. */
export function roundDetail(round: MerkleRoundView, isStored: boolean): string {
  const { outcome, levels, bucketsListed } = round;
  if (outcome === 'exchanged') return sentText(round);
  if (outcome !== 'running')
    return `That round exchanged these hashes for the range on ${rangeReplicasText(round.range)}.`;
  if (isStored) return 'The tree still shows the hashes that were compared, before the repair.';
  if (bucketsListed.length > 0) return 'The hashes of the bucket’s keys show which differ. Only those keys are sent.';

  const hashes = levels.reduce((sum, { nodes }) => sum + nodes.length, 0);
  return `Sent so far: ${hashCountText(hashes)} and no values. Everything below two equal hashes is skipped.`;
}

/** REQUIRES: the round has ended. */
export function sentText({ hashes, bucketsListed, keysDiffering, differing: [first] }: MerkleRoundView): string {
  const tree = `${hashCountText(hashes)} of the tree`;
  if (bucketsListed.length === 0) return `Sent: ${tree}, and no values.`;

  const buckets = bucketsListed.length === 1 ? `bucket ${bucketsListed[0]}` : countOf(bucketsListed.length, 'bucket');
  const only =
    keysDiffering === 1 && first ? `only the key ${truncateMiddle(first.key, 24)}` : countOf(keysDiffering, 'key');
  return `Sent: ${tree}, the key hashes of ${buckets}, and ${keysDiffering === 0 ? 'no values' : only}.`;
}

export function repairsText({ node, peer, repairedHere, repairedThere }: MerkleRoundView): string {
  const repairs = [
    [node, repairedHere],
    [peer, repairedThere],
  ] as const;
  const repaired = repairs.flatMap(([name, count]) => (count === 0 ? [] : `${countOf(count, 'key')} on ${name}`));
  return repaired.length === 0 ? '' : `The round repaired ${repaired.join(' and ')}.`;
}

const OUTCOMES: Readonly<Record<Exclude<MerkleRoundView['outcome'], 'exchanged'>, string>> = {
  running: 'in progress',
  agreed: 'roots matched',
  silent: 'no response',
  'cut-short': 'interrupted',
  preempted: 'postponed',
  'other-ring': 'different rings',
};

export const roundLabel = ({ node, peer, startedAt, outcome, keysDiffering }: MerkleRoundView): string =>
  `${clockText(startedAt)} ${node} → ${peer}: ${outcome === 'exchanged' ? countOf(keysDiffering, 'key') : OUTCOMES[outcome]}`;

export function treeNodeName(id: number, { depth, numbersBoxes }: TreeScene): string {
  if (numbersBoxes) return `box ${id}`;
  if (id === 1) return 'root';
  const [first, end] = bucketsUnder(id, depth);
  return end - first === 1 ? `bucket ${first}` : `buckets ${first}–${end - 1}`;
}

const countsDifferingKeys = (scene: TreeScene, id: number): boolean =>
  treeNodeState(scene, id) === 'differs' && scene.onlyTotals !== true;

/** The number of keys that a node's caption counts. With 0, it counts buckets. */
function captionedKeys(scene: TreeScene, id: number): number {
  const { counts, depth } = scene;
  if (counts === undefined || isEmptyAt(scene, id)) return 0;
  return sumBucketsUnder(countsDifferingKeys(scene, id) ? counts.differing : counts.keys, id, depth);
}

/** Returns the two parts of a collapsed node's caption, e.g. `6 keys` and `skipped`. */
function captionOf(scene: TreeScene, id: number): readonly [what: string, verb: string] {
  const { depth } = scene;
  const state = treeNodeState(scene, id);
  if (isEmptyAt(scene, id)) return ['empty', ''];
  const [first, end] = bucketsUnder(id, depth);
  const keys = captionedKeys(scene, id);
  const what = keys ? countOf(keys, 'key') : countOf(end - first, 'bucket');
  if (isAboveRepair(scene, id)) return ['repaired', ''];
  if (!countsDifferingKeys(scene, id)) return [what, state === 'matches' ? 'skipped' : ''];
  if (scene.isBeforeRepair) return [what, 'differed'];
  if (!keys) return [what, end - first === 1 ? 'differs' : 'to search'];
  return [what, keys === 1 ? 'differs' : 'differ'];
}

/** What the card below a leaf says about its keys, and the state whose colour that has. */
export function leafStatus(scene: TreeScene, id: number, isWordy: boolean): { text: string; state: NodeState } {
  const { counts, depth, round, repaired } = scene;
  const state = treeNodeState(scene, id);
  const keys = counts && countOf(sumBucketsUnder(counts.keys, id, depth), 'key');
  const isBucket = levelOf(id) === depth;
  if (isEmptyAt(scene, id)) return { text: 'empty', state: 'unvisited' };
  if (isAboveRepair(scene, id)) return { text: 'repaired', state: 'matches' };

  if (state === 'differs') {
    if (scene.isBeforeRepair) return { text: isWordy ? 'before repair' : 'differed', state };

    const isListed = isBucket && round?.listed.includes(id - 2 ** depth);
    return { text: isListed && isWordy ? 'hashes sent' : 'differs', state };
  }
  if (state !== 'pending' && (round !== undefined || repaired !== undefined))
    return { text: isWordy && keys && isBucket ? `${keys} skipped` : 'skipped', state: 'matches' };
  if (state !== 'pending' && differsAt(scene, 1)) return { text: isWordy ? 'same hash' : 'same', state: 'matches' };
  return { text: (isBucket && keys) || '', state: 'unvisited' };
}

/** A lesson builds one replica's tree, which has nothing to compare. */
export const isSingleTree = ({ pair }: TreeScene): boolean => pair[0] === pair[1];

/** The tree's summary for screen readers. */
export function describeTree(scene: TreeScene): string {
  const buckets = countOf(2 ** scene.depth, 'bucket');
  if (isSingleTree(scene)) return `Merkle tree of ${scene.pair[0]}, with ${buckets}`;

  const trees = `Merkle trees of ${scene.pair.join(' and ')}, with ${buckets}`;
  if (scene.isHidden?.(1)) return trees;

  const roots = { differs: 'differ', matches: 'match', unvisited: 'match', pending: 'are not compared yet' };
  return `${trees}. The roots ${roots[treeNodeState(scene, 1)]}`;
}

/** A tree node's text alternative and tooltip: its sign in words, its caption, and its hashes as they are drawn. */
export function describeTreeNode(scene: TreeScene, node: Pick<Branch, 'id' | 'last'>, hasHashes = true): string {
  const id = shownInChain(scene, node);
  const chain =
    node.id === node.last
      ? ''
      : ` (levels ${levelOf(node.id)} to ${levelOf(node.last)}, whose other branches are empty)`;
  const name = treeNodeName(id, scene).replace('–', ' to ') + chain;
  const hashes = scene.hashes.get(id);
  if (hashes === undefined) return `${name}: ${isSingleTree(scene) ? 'no hash yet' : 'not compared yet'}`;

  const [a, b] = shortHashes(hashes);
  if (isSingleTree(scene)) return `${name}: hash ${a}`;

  const caption = captionOf(scene, id).join(' ').trim();
  if (!hasHashes) return `${name}: ${hashes[0] === hashes[1] ? 'matches' : 'differs'}; ${caption}`;
  if (hashes[0] !== hashes[1])
    return `${name}: differs; ${caption}; ${scene.pair[0]} has ${a}, ${scene.pair[1]} has ${b}`;
  return hashes[0] === '' ? `${name}: empty on both replicas` : `${name}: matches; ${caption}; both have ${a}`;
}

/** A replica of a key, or undefined for a node that has none. */
export type Clocked = Pick<ReplicaSummary, 'clock'> | undefined;
type Records = readonly [Clocked, Clocked];

const descendsFrom = (one: Clocked, other: Clocked): boolean =>
  (other?.clock ?? []).every(({ actor, counter }) =>
    one?.clock.some((own) => own.actor === actor && own.counter >= counter),
  );

/** Returns the replica whose clock is an ancestor of the other's. Under last-write-wins, it may still have the winner. */
const withOlderClock = (pair: readonly [NodeId, NodeId], [a, b]: Records): NodeId | undefined =>
  descendsFrom(a, b) === descendsFrom(b, a) ? undefined : pair[descendsFrom(a, b) ? 1 : 0];

export function valuesText(key: KeyView | undefined, siblings: readonly Sibling[] = []): string {
  const values = siblings.map(({ value }) => value);
  if (values.length > 2) return `${values.length} siblings`;
  return siblings.map((sibling) => versionLabel(key, sibling, values).text).join(' | ') || 'no value';
}

export const clockOf = (record: Clocked): string => (record ? `[${vectorClockText(record.clock)}]` : '');

/** Says what chooses between the two replicas of a key, and what it chooses. `winner` is known from the trace. */
export function decisionText(
  { conflicts, consistency }: Pick<Settings, 'conflicts' | 'consistency'>,
  pair: readonly [NodeId, NodeId],
  records: Records,
  winner: NodeId | undefined,
): { readonly rule: string; readonly result: string } {
  const isLastWrite = conflicts === 'last-write-wins';
  const judges = consistency === 'cp' ? 'version numbers' : isLastWrite ? 'timestamps' : 'clocks';
  const rule = `The tree finds the key; the ${judges} decide.`;

  const lacking = records.indexOf(undefined);
  if (lacking !== -1) return { rule, result: `${pair[lacking]} has no version, so it takes ${pair[1 - lacking]}’s.` };
  if (judges !== 'clocks')
    return { rule, result: winner ? `${winner}’s version is later, so it wins.` : 'The later version wins.' };

  const older = withOlderClock(pair, records);
  if (older === undefined && descendsFrom(...records))
    return { rule, result: 'The clocks are equal, so the two replicas merge their versions.' };
  if (older === undefined) return { rule, result: 'Neither clock descends from the other, so both versions are kept.' };

  const newer = pair[older === pair[0] ? 1 : 0];
  return { rule, result: `${newer}’s clock descends from ${older}’s, so ${older} takes what ${newer} has.` };
}

/** Says why two replicas of a key differ, e.g. `n2 is stale` or `concurrent`. */
export function describeKeyDifference(
  view: ClusterView,
  key: string,
  pair: readonly [NodeId, NodeId],
  [a, b]: Records,
): string {
  if (a === undefined || b === undefined) {
    const lacking = pair[a === undefined ? 0 : 1];
    return `${lacking} ${lagText(view, key, lacking)} (no value)`;
  }

  const repair = findKeyRepair(view, { node: pair[0], peer: pair[1] }, key);
  if (repair !== undefined) return repair.isMutual ? 'concurrent' : `${repair.to} ${lagText(view, key, repair.to)}`;

  const older = withOlderClock(pair, [a, b]);
  if (older !== undefined) return `${older} has an older clock`;
  return descendsFrom(a, b) ? 'equal clocks, data differs' : 'concurrent';
}

/** Counts the differing pairs besides the displayed one, or names the only one. */
export function otherPairsText(
  { differing, differingCount }: MerkleSurvey,
  shown: MerkleComparison,
): string | undefined {
  const count = differingCount - Number(shown.hashes[0][1] !== shown.hashes[1][1]);
  if (count > 1) return `${countOf(count, 'other pair')} of replicas differ.`;
  const other = differing.find(
    ({ range, pair }) => range !== shown.range || !pair.every((node) => shown.pair.includes(node)),
  );
  return (
    other &&
    `${other.pair.join(' and ')} differ ${other.range !== shown.range ? 'in another range' : count < differingCount ? 'too' : 'in this range'}.`
  );
}
