// The words of a beat: short keys, values and lists of nodes, within the limit of a caption.

import type { NodeId } from '#base/ids.ts';
import { type Reason, reasonWording } from '#base/reasons.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { truncateMiddle } from '#base/text/truncate.ts';

const MAX_WORDS = 20;
const MAX_CHARACTERS = 24;
const MAX_NAMED_NODES = 4;

export const wordCount = (text: string): number => text.split(/\s+/).length;

/** Returns the first wording within the word limit. If none fits, the last one is cut. */
export function firstThatFits(wordings: readonly string[], maxWords = MAX_WORDS): string {
  const text =
    wordings.find((each) => wordCount(each) <= maxWords) ??
    `${(wordings.at(-1) ?? '').split(/\s+/).slice(0, maxWords).join(' ')}…`;
  return text.replace(/^(?=(the client|the delete|a tombstone)\b)./, (letter) => letter.toUpperCase());
}

export const clientText = (client: string | undefined): string =>
  client === undefined ? 'the client' : truncateMiddle(client.replace(/\s+/g, ' '), MAX_CHARACTERS);

export const nodesText = (nodes: readonly (NodeId | 'itself')[]): string =>
  nodes.length > MAX_NAMED_NODES ? `${nodes.length} nodes` : joinWithAnd(nodes);

/** Chooses the form of a verb or noun that agrees with a list. */
export const agree = ({ length }: { readonly length: number }, one: string, many: string): string =>
  length === 1 ? one : many;

/** The reason that a node reported. */
export interface Failure {
  readonly reason?: string | undefined;
  readonly reasonData?: Reason | undefined;
}

export const failureOf = ({ reason, reasonData }: Failure): Failure => ({ reason, reasonData });

/** An event's reason as a clause, without advice or notes: `n1 is down`. */
export const shortReason = ({ reason = 'no reason is given', reasonData }: Failure): string =>
  reasonData === undefined ? reason : reasonWording(reasonData).clause;

/** Like `shortReason`, but without any subordinate clause. */
export const briefReason = (failure: Failure): string =>
  (failure.reasonData && reasonWording(failure.reasonData).brief) ?? shortReason(failure);
