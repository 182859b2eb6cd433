// The headline of a large cluster's Gossip view: how far the news of one node's failure has spread.

import { assertUnreachable } from '#base/assert.ts';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { isDown } from '../facts/faults';
import type { NewsSpread } from '../facts/news-spread';
import { labTimeText } from '../text/units';
import type { ClusterView } from '../views/views';

export type SpreadHeadline = { readonly subject: NodeId } & (
  | { readonly kind: 'all-running'; readonly nodes: number }
  | { readonly kind: 'crash-unnoticed'; readonly agoUs: number }
  | { readonly kind: 'silence-unnoticed' }
  | {
      /** The subject is down; or paused or cut off; or reachable again. */
      readonly kind: 'known-down' | 'believed-down' | 'still-marked';
      /** How many of the other running nodes have it marked down. */
      readonly informed: number;
      readonly audience: number;
    }
);

export interface SpreadState {
  readonly view: ClusterView;
  readonly at: number;
  readonly spread: NewsSpread;
  /** Whether the subject is down, paused or cut off. If any node is, then so is the subject. */
  readonly isSilent: boolean;
}

export function spreadHeadline({ view, at, spread, isSilent }: SpreadState): SpreadHeadline {
  const { subject, informed, audience } = spread;
  const isDead = isDown(view, subject);

  if (informed.size > 0) {
    const counts = { subject, informed: informed.size, audience: audience.size };
    if (!isSilent) return { ...counts, kind: 'still-marked' };
    return { ...counts, kind: isDead ? 'known-down' : 'believed-down' };
  }

  if (!isSilent) return { subject, kind: 'all-running', nodes: audience.size + 1 };
  if (!isDead) return { subject, kind: 'silence-unnoticed' };
  return { subject, kind: 'crash-unnoticed', agoUs: at - (view.nodes.get(subject)?.since ?? at) };
}

const shareText = ({ informed, audience }: Extract<SpreadHeadline, { informed: number }>): string =>
  `${informed.toLocaleString('en')} of ${countOf(audience, 'running node')}`;

export function spreadHeadlineText(headline: SpreadHeadline): string {
  const { subject } = headline;
  switch (headline.kind) {
    case 'all-running':
      return `All ${countOf(headline.nodes, 'node')} are running`;
    case 'crash-unnoticed':
      return `${subject} crashed ${labTimeText(headline.agoUs)} ago, and no node has marked it down`;
    case 'silence-unnoticed':
      return `${subject} is unreachable, and no node has marked it down`;
    case 'known-down':
      return `${shareText(headline)} ${headline.informed === 1 ? 'knows' : 'know'} that ${subject} is down`;
    case 'believed-down':
      return `${subject} is marked down by ${shareText(headline)}`;
    case 'still-marked':
      return `${subject} is running, but is still marked down by ${shareText(headline)}`;
    default:
      return assertUnreachable(headline);
  }
}
