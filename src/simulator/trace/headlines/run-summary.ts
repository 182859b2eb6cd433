// The closing summary of a run: what the replicas hold at its end, and whether a write was lost. It leaves out whatever
// the trace does not prove.

import { groupBy } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { isDown, isGone } from '../facts/faults';
import { homeReplicasOf } from '../facts/home-replicas';
import { isLoss, KeyFates, lostWrites, type WriteFate } from '../facts/write-fate';
import type { TraceLog } from '../log/trace-log';
import { MAX_REQUESTS } from '../projections/requests';
import { MAX_KEYS } from '../projections/versions';
import { agree, nodesText } from '../story/statements/wording';
import { shortKey } from '../text/short-value';
import { countText } from '../text/units';
import { labelledName } from '../text/version-names';
import type { ClusterView, KeyView, VersionNode } from '../views/views';

/** Home replicas that hold the same versions of a key. Hints do not count. */
interface ReplicaGroup {
  readonly nodes: readonly NodeId[];
  readonly versions: readonly VersionNode[];
  readonly names: readonly string[];
}

type Holdings =
  | { readonly kind: 'no-keys' }
  | { readonly kind: 'one-key'; readonly groups: readonly ReplicaGroup[] }
  /** `withSiblings` lists the keys of which a home replica holds several versions. */
  | {
      readonly kind: 'keys';
      readonly keys: number;
      readonly differing: number;
      readonly withSiblings: readonly string[];
    };

type Losses =
  /** Without `isExact`, the view has forgotten some writes, which may be lost too. */
  | { readonly kind: 'lost'; readonly versions: readonly VersionNode[]; readonly isExact: boolean }
  | { readonly kind: 'resurrected' }
  | { readonly kind: 'none'; readonly wereAllAcknowledged: boolean };

export interface RunSummary {
  readonly holdings: Holdings | undefined;
  readonly down: readonly NodeId[];
  /** The number of hints that have not been delivered. */
  readonly hints: number | undefined;
  readonly losses: Losses | undefined;
}

/** Scans every key, so cache the result. */
export function summariseRun(trace: TraceLog): RunSummary {
  const view = trace.latest();
  const down = [...view.nodes.keys()].filter((node) => isDown(view, node) && !isGone(view, node));

  // A node reports a flipped bit only when it reads it, so its disk may have less than the trace shows.
  const isKnown = showsEveryRecord(view) && trace.events({ kind: 'BitFlipped' }).length === 0;
  return {
    holdings: isKnown ? holdingsOf(view) : undefined,
    down,
    hints: isKnown ? view.hints.held.size : undefined,
    losses: lossesOf(view, isKnown),
  };
}

const showsEveryRecord = ({ cluster, nodes, versions }: ClusterView): boolean =>
  cluster.untracedPrefixes.length === 0 &&
  versions.size < MAX_KEYS &&
  [...nodes.values()].every((node) => node.startedAt !== undefined && !node.hasMoreKeys && !node.hasUnreadImport);

function holdingsOf(view: ClusterView): Holdings {
  const keys = [...view.versions.values()].map((key) => ({ key: key.key, groups: replicaGroups(view, key) }));
  const [first] = keys;
  if (first === undefined) return { kind: 'no-keys' };
  if (keys.length === 1) return { kind: 'one-key', groups: first.groups };

  return {
    kind: 'keys',
    keys: keys.length,
    differing: keys.filter(({ groups }) => groups.length > 1).length,
    withSiblings: keys.filter(({ groups }) => groups.some(({ versions }) => versions.length > 1)).map(({ key }) => key),
  };
}

function replicaGroups(view: ClusterView, history: KeyView): readonly ReplicaGroup[] {
  const { key, holders } = history;
  const heldBy = (node: NodeId) => holders.get(node)?.holds ?? [];
  const groups = groupBy(homeReplicasOf(view, key), (node) => heldBy(node).toSorted().join());
  return [...groups.values()].map((nodes) => {
    const held = new Set(nodes.flatMap(heldBy));
    const versions = [...history.versions.values()].filter(({ id }) => held.has(id));
    return { nodes, versions, names: versions.map((version) => labelledName(history, version)) };
  });
}

function lossesOf(view: ClusterView, areRecordsKnown: boolean): Losses | undefined {
  const keys = [...view.versions.values()];
  const remembersWrites =
    areRecordsKnown && view.cluster.firstSession === 1 && keys.every(({ seen, versions }) => seen === versions.size);
  const lost = lostWrites(view).map(({ version }) => version);
  if (lost.length > 0) return { kind: 'lost', versions: lost, isExact: remembersWrites };

  const fates = [...KeyFates.ofKeys(view, view.versions.keys())].flatMap((key) =>
    key.versions.map((version) => ({ version, fate: key.of(version) })),
  );
  if (areRecordsKnown && fates.some(({ fate }) => fate !== undefined && 'undoes' in fate && fate.undoes))
    return { kind: 'resurrected' };

  // A merge function can drop an edit although the store keeps every version.
  const hasMerged = keys.some(({ notes }) => notes.some(({ kind }) => kind === 'merged'));
  const acknowledged = fates.filter(({ version }) => version.acknowledged !== undefined);
  if (!remembersWrites || hasMerged || acknowledged.length === 0) return undefined;

  // The view misses the acknowledgement of a request that it has already evicted.
  const requests = [...view.requests.recent.values()];
  const isCrowded = requests.length >= MAX_REQUESTS;
  if (!(isCrowded ? fates : acknowledged).every(({ fate }) => isSafe(fate))) return undefined;

  const wereAllAcknowledged =
    !isCrowded &&
    fates.every(({ fate }) => isSafe(fate)) &&
    requests.every(({ op, outcome }) => op === 'get' || outcome === 'ok');
  return { kind: 'none', wereAllAcknowledged };
}

/** A losing version is still stored, but will be discarded when the replicas meet. */
const isSafe = (fate: WriteFate | undefined): boolean =>
  fate !== undefined && !isLoss(fate) && !(fate.kind === 'sibling' && fate.isLosing);

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
const MAX_NAMED_GROUPS = 3;
const MAX_NAMED_SIBLINGS = 2;

export function runSummaryText({ holdings, down, hints, losses }: RunSummary): string {
  const sentences = [
    holdings && holdingsText(holdings),
    down.length > 0 && `${nodesText(down)} ${agree(down, 'is', 'are')} down.`,
    hints && `${countText(hints, 'hint is', 'hints are')} still waiting.`,
    losses && lossesText(losses),
  ];
  return sentences.filter(Boolean).join(' ') || 'This is the end of the run.';
}

function holdingsText(holdings: Holdings): string {
  if (holdings.kind === 'no-keys') return 'No node has stored a key.';
  if (holdings.kind === 'one-key') return groupsText(holdings.groups);

  const { keys, differing, withSiblings } = holdings;
  const all = keys === 2 ? 'both keys' : `all ${countText(keys, 'key')}`;
  const some = differing === keys ? all : `${differing} of the ${countText(keys, 'key')}`;
  const agreement = differing === 0 ? `The replicas of ${all} agree.` : `The replicas of ${some} still differ.`;
  const [only, second] = withSiblings;
  if (only === undefined) return agreement;
  if (second === undefined) return `${agreement} Only ${shortKey(only, []).text} has siblings.`;
  return `${agreement} ${countText(withSiblings.length, 'key')} have siblings.`;
}

function groupsText(groups: readonly ReplicaGroup[]): string {
  const heldText = ({ versions, names }: ReplicaGroup): string => {
    if (versions.length > MAX_NAMED_SIBLINGS) return `${versions.length} siblings`;
    const named = joinWithAnd(names);
    return versions.length > 1 ? `the siblings ${named}` : named || 'nothing';
  };

  const [first] = groups;
  if (first === undefined || groups.every(({ versions }) => versions.length === 0)) return 'No replica holds the key.';
  if (groups.length > MAX_NAMED_GROUPS) return 'The replicas still differ.';
  if (groups.length > 1) {
    const each = groups.map(
      (group) => `${nodesText(group.nodes)} ${agree(group.nodes, 'holds', 'hold')} ${heldText(group)}`,
    );
    return `The replicas still differ: ${each.join('; ')}.`;
  }

  const count = first.nodes.length;
  if (count === 1) return `The only replica holds ${heldText(first)}.`;
  return `${count === 2 ? 'Both' : `All ${NUMBERS[count] ?? count}`} replicas hold ${heldText(first)}.`;
}

function lossesText(losses: Losses): string {
  if (losses.kind === 'resurrected') return 'A deleted value is back.';
  if (losses.kind === 'none') return `No ${losses.wereAllAcknowledged ? '' : 'acknowledged '}write was lost.`;

  const count = countText(losses.versions.length, 'acknowledged write was', 'acknowledged writes were');
  return `${losses.isExact ? '' : 'At least '}${count} lost.`;
}
