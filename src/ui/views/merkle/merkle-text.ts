// The Merkle view's sentences and captions.
import type { NodeId } from '../../../base/ids';
import type { MerkleComparison, MerkleSurvey, ReplicaSummary } from '../../../lab/inspection/queries';
import { shortKey } from '../../../trace/text/short-value';
import type { ClusterView, MerkleRoundView } from '../../../trace/views/views';
import { clockText, countText } from '../../format/numbers';
import {
  bucketsUnder,
  isAboveRepair,
  isEmptyAt,
  levelOf,
  pairByName,
  sumBucketsUnder,
  type TreeScene,
  treeNodeState,
} from './merkle-scene';

const numberText = (count: number): string => count.toLocaleString('en');

export const hashCountText = (count: number): string => `${numberText(count)} ${count === 1 ? 'hash' : 'hashes'}`;

export const replicasOfRange = (range: string): string[] =>
  range.split(',').sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));

export const rangeReplicasText = (range: string): string => replicasOfRange(range).join(' ');

/** Abbreviates two hashes to four digits each: the first four, unless those would hide a difference. */
export function shortHashes([a, b]: readonly [string, string]): readonly [string, string] {
  const first = [...a].findIndex((digit, i) => digit !== b[i]);
  const shortHash = (hash: string): string => (first < 4 ? hash.slice(0, 4) : `…${hash.slice(first - 2, first + 1)}`);
  return [shortHash(a) || 'none', shortHash(b) || 'none'];
}

export function comparisonHeadline({ pair: [a, b], hashes, keys, counts }: MerkleComparison): string {
  if (hashes[0][1] === hashes[1][1]) return `The roots match: ${a} and ${b} agree on ${countText(keys, 'key')}`;
  if (counts === undefined) return `${a} and ${b} differ in a range of ${countText(keys, 'key')}`;
  return `${a} and ${b} differ in ${numberText(sumBucketsUnder(counts.differing, 1, levelOf(counts.keys.length)))} of ${countText(keys, 'key')}`;
}

/** Returns the reason, if any, why two replicas cannot run a round. */
export function whyRoundCannotRun(
  { nodes, links }: ClusterView,
  [a, b]: readonly [NodeId, NodeId],
): string | undefined {
  for (const node of [a, b]) {
    if (nodes.get(node)?.state !== 'live') return `${node} is down, so its tree is built from its disk.`;
    if (nodes.get(node)?.paused === true) return `${node} is paused, so no round can finish.`;
  }
  const isCut = links.cut.has(`${a}>${b}`) || links.cut.has(`${b}>${a}`);
  return isCut ? `The link between ${a} and ${b} is cut, so they cannot run anti-entropy.` : undefined;
}

export function roundHeadline(round: MerkleRoundView): string {
  const { node, peer, outcome, levels, buckets, keysDiffering } = round;
  const both = pairByName([node, peer]).join(' and ');
  const past = `Past round at ${clockText(round.startedAt)}:`;
  switch (outcome) {
    case 'running':
      if (levels.length === 0) return `${node} sends its root hash to ${peer}`;
      if (levels.length === 1 && buckets > 1) return `${both} have compared their root hashes`;
      if (2 ** levels.length <= buckets)
        return `${both} have compared level ${levels.length - 1} of ${Math.log2(buckets)}`;
      return `${both} are exchanging the keys that differ`;
    case 'agreed':
      return `${past} the roots of ${node} and ${peer} matched`;
    case 'exchanged':
      if (keysDiffering === 0) return `${past} ${node} and ${peer} found no key to repair`;
      return `${past} ${node} and ${peer} exchanged ${countText(keysDiffering, 'key')}`;
    case 'cut-short':
      return `${past} ${node} went down while comparing with ${peer}`;
    case 'silent':
      return `${past} ${peer} did not respond to ${node}`;
    case 'other-ring':
      return `${past} ${node} and ${peer} had different ring versions`;
  }
}

export function roundDetail({ node, peer, range, outcome, repairedHere, repairedThere }: MerkleRoundView): string {
  const where = `the range stored on ${rangeReplicasText(range)}`;
  if (outcome === 'running')
    return `Anti-entropy, a regular background check, is comparing ${where}. Each box has both nodes’ hashes of the keys below it.`;
  const repairs = [
    [node, repairedHere],
    [peer, repairedThere],
  ] as const;
  const repaired = repairs.flatMap(([name, count]) => (count === 0 ? [] : `${countText(count, 'key')} on ${name}`));
  return `That round exchanged these hashes for ${where}.${repaired.length === 0 ? '' : ` The round repaired ${repaired.join(' and ')}.`}`;
}

const OUTCOMES: Readonly<Record<Exclude<MerkleRoundView['outcome'], 'exchanged'>, string>> = {
  running: 'in progress',
  agreed: 'roots matched',
  silent: 'no response',
  'cut-short': 'interrupted',
  'other-ring': 'different rings',
};

export const roundLabel = ({ node, peer, startedAt, outcome, keysDiffering }: MerkleRoundView): string =>
  `${clockText(startedAt)} ${node} → ${peer}: ${outcome === 'exchanged' ? countText(keysDiffering, 'key') : OUTCOMES[outcome]}`;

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
export function captionOf(scene: TreeScene, id: number): readonly [what: string, verb: string] {
  const { depth } = scene;
  const state = treeNodeState(scene, id);
  if (isEmptyAt(scene, id)) return ['empty', ''];
  const [first, end] = bucketsUnder(id, depth);
  const keys = captionedKeys(scene, id);
  const what = keys ? countText(keys, 'key') : countText(end - first, 'bucket');
  if (isAboveRepair(scene, id)) return ['repaired', ''];
  if (!countsDifferingKeys(scene, id)) return [what, state === 'matches' ? 'skipped' : ''];
  if (!keys) return [what, end - first === 1 ? 'differs' : 'to search'];
  return [what, keys === 1 ? 'differs' : 'differ'];
}

export function inlineCaption(scene: TreeScene, id: number): { readonly long: string; readonly short: string } {
  const [what, verb] = captionOf(scene, id);
  const long = `${what} ${verb}`.trim();
  if (treeNodeState(scene, id) !== 'differs') return { long, short: what };

  const keys = captionedKeys(scene, id);
  const hasDifferingKeys = keys > 0 && countsDifferingKeys(scene, id) && !isAboveRepair(scene, id);
  if (levelOf(id) < scene.depth)
    return { long, short: hasDifferingKeys ? `${keys.toLocaleString('en-US')} ${verb}` : what };

  const name = treeNodeName(id, scene);
  return { long: keys > 0 ? `${name}: ${long}` : name, short: name };
}

/** A tree node's text alternative and tooltip. */
export function describeTreeNode(scene: TreeScene, id: number): string {
  const name = treeNodeName(id, scene);
  const hashes = scene.hashes.get(id);
  if (hashes === undefined) return `${name}: not compared yet`;
  const caption = captionOf(scene, id).join(' ').trim();
  const [a, b] = hashes.map((hash) => hash || 'no keys');
  if (hashes[0] !== hashes[1]) return `${name}: ${scene.pair[0]} has ${a}, ${scene.pair[1]} has ${b}; ${caption}`;
  return hashes[0] === '' ? `${name}: empty on both replicas` : `${name}: both have ${a}; ${caption}`;
}

/** Says why two replicas of a key differ, e.g. `n2 is stale` or `concurrent`. */
export function describeKeyDifference(
  pair: readonly [NodeId, NodeId],
  versions: readonly [ReplicaSummary | undefined, ReplicaSummary | undefined],
): string {
  const [a, b] = versions;
  if (a === undefined || b === undefined) return `missing on ${pair[a === undefined ? 0 : 1]}`;
  const descendsFrom = (one: ReplicaSummary, other: ReplicaSummary): boolean =>
    other.clock.every(({ actor, counter }) => one.clock.some((own) => own.actor === actor && own.counter >= counter));
  if (descendsFrom(a, b) === descendsFrom(b, a))
    return descendsFrom(a, b) ? 'equal clocks, data differs' : 'concurrent';
  return `${pair[descendsFrom(a, b) ? 1 : 0]} is stale`;
}

/** Gives the cause of the first listed difference, if one replica simply has an older version. */
export function missedWriteText({ pair, listed }: MerkleComparison): string | undefined {
  const rows = listed.flatMap(({ keys }) => keys);
  const row = rows.find(({ differs }) => differs);
  const difference = row?.versions && describeKeyDifference(pair, row.versions);
  const stale = pair.find((node) => difference === `${node} is stale`);
  return (
    row &&
    stale &&
    `${stale} lacks the latest write of ${
      shortKey(
        row.key,
        rows.map(({ key }) => key),
      ).text
    }.`
  );
}

/** Counts the differing pairs besides the displayed one, or names the only one. */
export function otherPairsText(
  { differing, differingCount }: MerkleSurvey,
  shown: MerkleComparison,
): string | undefined {
  const count = differingCount - Number(shown.hashes[0][1] !== shown.hashes[1][1]);
  if (count > 1) return `${countText(count, 'other pair')} of replicas differ.`;
  const other = differing.find(
    ({ range, pair }) => range !== shown.range || !pair.every((node) => shown.pair.includes(node)),
  );
  return (
    other &&
    `${other.pair.join(' and ')} differ ${other.range !== shown.range ? 'in another range' : count < differingCount ? 'too' : 'in this range'}.`
  );
}
