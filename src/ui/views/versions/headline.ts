// Describes a key's state at the playhead, most surprising fact first.
import { groupBy } from '../../../base/collections';
import { joinWithAnd } from '../../../base/text/format-list';
import { covers } from '../../../trace/events/causality';
import type { VersionNode } from '../../../trace/views/views';
import { falseSiblingsIn } from '../../selectors/key-notes';
import { replicaStatus } from '../../selectors/key-summary';
import type { KeyModel } from './key-model';
import { latestWriteLostTo } from './relation';
import { describeFate, labelsWithValue, originText, shortLabels } from './version-text';

/** A placeholder for the key's name in a headline. The view replaces it with the key chooser. */
export const KEY = '{key}';

export interface Headline {
  readonly headline: string;
  readonly detail: string;
}

export function keyHeadline(model: KeyModel): Headline {
  const { key, summary, fates, staleRead, home } = model;

  const [current] = summary.siblings;
  if (staleRead?.missed !== undefined) {
    const returned = labelsWithValue(key, staleRead.returned);
    const missed = labelsWithValue(key, [staleRead.missed.id]);
    const read = staleRead.request.missed === undefined ? `read of ${KEY} went backwards: it` : `stale read of ${KEY}`;
    const headline = `A ${read} returned ${returned} and missed ${missed}`;
    return { headline, detail: `${staleRead.missed.explanation}.` };
  }
  const newest = [...key.versions.values()].findLast(
    (one) => one.acknowledged !== undefined || summary.siblings.includes(one),
  );
  if (newest !== undefined && fates.get(newest.id)?.kind === 'lost')
    return { headline: `An acknowledged write of ${KEY} is lost`, detail: describeFate(newest, model) };
  if (current === undefined)
    return {
      headline: `No node holds a version of ${KEY} any more`,
      detail: newest ? describeFate(newest, model) : '',
    };
  const fate = fates.get(current.id);
  if (fate?.kind === 'current' && fate.undoes !== undefined)
    return { headline: `A deleted value of ${KEY} is back`, detail: describeFate(current, model) };
  const statuses = home.map((node) => ({ node, ...replicaStatus(summary, node) }));
  const behind = statuses.filter(({ lacks }) => lacks.length > 0);
  const detail = behind.length === 0 ? '' : staleReplicasText(behind, model);
  const falseSiblings = [...falseSiblingsIn(key)];
  if (falseSiblings.length > 0) {
    const labels =
      falseSiblings.length === 1
        ? `${shortLabels(key, falseSiblings)} is a false sibling`
        : `${falseSiblings.length} versions are false siblings`;
    return {
      headline: `${labels} of ${KEY}`,
      detail: 'The stored clock no longer shows which version replaced which.',
    };
  }
  if (summary.siblings.length > 1) {
    const all = summary.siblings.length === 2 ? 'both' : 'all of them';
    const headline = `${KEY} has ${summary.siblings.length} siblings`;
    const sameNode = sameCoordinatorText(summary.siblings);
    if (sameNode !== undefined) return { headline, detail: `${sameNode} ${detail}`.trim() };
    return { headline, detail: detail || `Every replica holds ${all}, until a put with their context replaces them.` };
  }
  const lost = latestWriteLostTo(current, model);
  if (lost !== undefined) {
    // Say "will discard" only if a replica is stale. A hint may still hold a write that all replicas have discarded.
    const isPending = summary.losing.includes(lost) && behind.length > 0;
    const by = model.settings.consistency === 'cp' ? 'The higher counter' : 'Last-write-wins';
    return {
      headline: `${by} ${isPending ? 'will discard' : 'discarded'} ${lost.label} of ${KEY}`,
      detail: `${describeFate(lost, model)} ${detail}`.trim(),
    };
  }
  const version = current.value === undefined ? `the tombstone ${current.label}` : current.label;
  if (behind.length === 0) {
    const replicas =
      home.length === 1 ? 'The only replica' : home.length === 2 ? 'Both replicas' : `All ${home.length} replicas`;
    return {
      headline: `${replicas} of ${KEY} ${home.length === 1 ? 'holds' : 'hold'} ${version}`,
      detail: originText(current, key),
    };
  }
  const isOne = behind.length === 1;
  const who =
    behind.length > 3 ? `${behind.length} of ${home.length} nodes` : joinWithAnd(behind.map(({ node }) => node));
  return { headline: `${who} ${isOne ? 'has a stale replica' : 'have stale replicas'} of ${KEY}`, detail };
}

/** Explains why a higher counter of one node has not replaced a lower one. Undefined if no two siblings share a node. */
function sameCoordinatorText(siblings: readonly VersionNode[]): string | undefined {
  const sameNode = [...groupBy(siblings, ({ dot }) => dot.actor).values()].find(({ length }) => length > 1);
  const [lower, higher] = sameNode?.toSorted((a, b) => a.dot.counter - b.dot.counter).slice(-2) ?? [];
  // Without the write in the trace, its context is unknown.
  if (lower === undefined || higher?.request === undefined || covers(higher.context, lower.dot)) return undefined;

  return `${higher.id} does not replace ${lower.id}: both writes went through ${higher.coordinator}, but ${higher.label}’s writer had not read ${lower.label}.`;
}

/** Groups the replicas by what they lack: `n1 and n2 lack D4; n5 lacks D3.` */
function staleReplicasText(
  behind: readonly { node: string; lacks: readonly string[] }[],
  { key, summary }: KeyModel,
): string {
  const groups = groupBy(behind, ({ lacks }) =>
    lacks.length > 3 ? `${lacks.length} of them` : shortLabels(key, lacks),
  );
  const nodesText = (nodes: readonly string[]) => (nodes.length > 3 ? `${nodes.length} nodes` : joinWithAnd(nodes));
  const parts = [...groups].map(
    ([labels, group]) =>
      `${nodesText(group.map(({ node }) => node))} ${group.length === 1 ? 'lacks' : 'lack'} ${labels}`,
  );
  const holders = [...new Set(summary.hints.map(({ holder }) => holder))];
  const hints =
    holders.length === 0 ? '' : ` ${holders.length === 1 ? 'A hint waits' : 'Hints wait'} on ${nodesText(holders)}.`;
  return `${parts.length > 3 ? `${behind.length} replicas lack some of them` : parts.join('; ')}.${hints}`;
}
