// The Merkle view's headline: how two replicas differ, or how far an anti-entropy round has come.

import { assertUnreachable } from '#base/assert.ts';
import type { LabTime, NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import type { MerkleComparison } from '../../cluster/wire/inspection';
import { momentText } from '../text/units';
import type { MerkleRoundView } from '../views/views';

type Pair = readonly [NodeId, NodeId];

export type MerkleHeadline = { readonly pair: Pair } & (
  | { readonly kind: 'agree' | 'differ-uncounted'; readonly keys: number }
  | {
      readonly kind: 'differ';
      readonly keys: number;
      readonly differing: number;
      /** What a round would compare to find the differing buckets. Undefined if the headline must not tell. */
      readonly search: { readonly hashes: number; readonly buckets: number } | undefined;
    }
  | { readonly kind: 'root-sent' | 'roots-compared' | 'exchanging' }
  | { readonly kind: 'level-compared'; readonly level: number; readonly depth: number }
  | {
      readonly kind: 'ended';
      readonly startedAt: LabTime;
      readonly outcome: Exclude<MerkleRoundView['outcome'], 'running'>;
      readonly differing: number;
    }
);

export function comparisonHeadline(
  { pair, hashes, keys, counts }: MerkleComparison,
  countsHashes: boolean,
): MerkleHeadline {
  const [mine, theirs] = hashes;
  if (mine[1] === theirs[1]) return { kind: 'agree', pair, keys };
  if (counts === undefined) return { kind: 'differ-uncounted', pair, keys };

  // A round compares the roots, and both children of each inner node that differs.
  const differs = (hash: string, id: number) => id > 0 && hash !== theirs[id];
  const inner = mine.slice(0, mine.length / 2).filter(differs).length;
  const search = { hashes: 1 + 2 * inner, buckets: mine.filter(differs).length - inner };

  const differing = counts.differing.reduce((sum, count) => sum + count, 0);
  return { kind: 'differ', pair, keys, differing, search: countsHashes ? search : undefined };
}

/** The first node of its `pair` started the round. */
export function roundHeadline(round: MerkleRoundView): MerkleHeadline {
  const { node, peer, outcome, levels, buckets, startedAt, keysDiffering } = round;
  const pair = [node, peer] as const;
  if (outcome !== 'running') return { kind: 'ended', pair, startedAt, outcome, differing: keysDiffering };

  const depth = Math.log2(buckets);
  if (levels.length === 0) return { kind: 'root-sent', pair };
  if (round.bucketsListed.length > 0) return { kind: 'exchanging', pair };
  return levels.length === 1
    ? { kind: 'roots-compared', pair }
    : { kind: 'level-compared', pair, level: levels.length - 1, depth };
}

export const pairByName = ([a, b]: Pair): Pair => (a.localeCompare(b, 'en', { numeric: true }) <= 0 ? [a, b] : [b, a]);

export function merkleHeadlineText(headline: MerkleHeadline): string {
  const [node, peer] = headline.pair;
  const both = pairByName(headline.pair).join(' and ');
  switch (headline.kind) {
    case 'agree':
      return `The roots match: ${both} agree on ${countOf(headline.keys, 'key')}`;
    case 'differ-uncounted':
      return `${both} differ in a range of at least ${countOf(headline.keys, 'key')}`;
    case 'differ': {
      const { differing, keys, search } = headline;
      const difference = `${both} differ in ${differing.toLocaleString('en')} of ${countOf(keys, 'key')}`;
      if (search === undefined) return difference;
      return `${difference}: ${search.hashes.toLocaleString('en')} hashes lead to ${countOf(search.buckets, 'bucket')}`;
    }

    case 'root-sent':
      return `${node} sends its root hash to ${peer}`;
    case 'roots-compared':
      return `${both} have compared their root hashes`;
    case 'level-compared':
      return `${both} have compared level ${headline.level} of ${headline.depth}`;
    case 'exchanging':
      return `${both} exchange the keys that differ`;
    case 'ended': {
      const { startedAt, outcome, differing } = headline;
      const outcomes = {
        agreed: `the roots of ${both} matched`,
        exchanged: `${both} ${differing === 0 ? 'found no key to repair' : `exchanged ${countOf(differing, 'key')}`}`,
        'cut-short': `${node} went down while comparing with ${peer}`,
        silent: `${peer} did not respond to ${node}`,
        preempted: `${node} postponed this round for a requested repair`,
        'other-ring': `${both} had different ring versions`,
      };
      return `Past round at ${momentText(startedAt)}: ${outcomes[outcome]}`;
    }
    default:
      return assertUnreachable(headline);
  }
}
