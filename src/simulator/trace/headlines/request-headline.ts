// The Messages view's headline: how one request ended, as its client saw it.

import { assertUnreachable } from '#base/assert.ts';
import { countOf } from '#base/text/count-of.ts';
import { returnedValues } from '../events/response-values';
import { shortKey } from '../text/short-value';
import { timeSpanText } from '../text/units';
import type { FactView, RequestView } from '../views/views';

type Ending = { readonly tookUs: number } & (
  | { readonly kind: 'failed' | 'unknown' }
  | {
      readonly kind: 'written';
      /** The fallbacks whose acknowledgements counted towards the quorum. */
      readonly fallbacks: number;
    }
  | { readonly kind: 'read'; readonly values: number; readonly isStale: boolean }
);

export type RequestHeadline = Pick<RequestView, 'op' | 'client'> & {
  /** The key as it is shown. */
  readonly name: string;
} & (Ending | { readonly kind: 'running' });

export function requestHeadline(request: RequestView, { versions }: FactView): RequestHeadline {
  const { op, client, key, outcome, startedAt, answeredAt = startedAt } = request;
  const subject = { op, client, name: shortKey(key, versions.keys()).text };
  if (outcome === 'running') return { ...subject, kind: 'running' };

  const ended = { ...subject, tookUs: answeredAt - startedAt };
  if (outcome !== 'ok') return { ...ended, kind: outcome };

  if (op !== 'get') {
    const quorum = request.counted.slice(0, request.needed); // later acknowledgements did not help
    const fallbacks = request.replicas.filter(
      ({ node, standsInFor }) => standsInFor !== undefined && quorum.includes(node),
    );
    return { ...ended, kind: 'written', fallbacks: fallbacks.length };
  }

  const values = returnedValues(request).length;
  return { ...ended, kind: 'read', values, isStale: request.missed !== undefined };
}

export function requestHeadlineText(headline: RequestHeadline): string {
  const { op, client, name } = headline;
  const subject = `${client === undefined ? 'The' : `${client}’s`} ${op} of ${name}`;
  if (headline.kind === 'running') return `${subject} has no response yet`;

  // The same rounding as on the response's arrow.
  const { tookUs } = headline;
  const after = `after ${timeSpanText(tookUs < 10_000 ? tookUs : Math.round(tookUs / 1000) * 1000)}`;
  switch (headline.kind) {
    case 'failed':
      return `${subject} failed ${after}`;
    case 'unknown':
      return `${subject} ended ${after} with an unknown outcome`;
    case 'written': {
      const { fallbacks } = headline;
      const help = `, with the help of ${fallbacks === 1 ? 'a fallback' : countOf(fallbacks, 'fallback')}`;
      return `${subject} succeeded ${after}${fallbacks === 0 ? '' : help}`;
    }
    case 'read': {
      const { values, isStale } = headline;
      const returned = values > 1 ? countOf(values, 'sibling') : values === 1 ? 'one value' : 'no value';
      return `${subject} returned ${returned} ${after}${isStale ? ', and missed an acknowledged write' : ''}`;
    }
    default:
      return assertUnreachable(headline);
  }
}
