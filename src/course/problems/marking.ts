// Marks a student's answers to a problem, and explains the first wrong one.
import { answerText, readAnswer, type Values } from './answers';
import type { Part, Problem } from './problem';

export interface Marking {
  /** From 0 to 1, with equal weight for each part. */
  readonly score: number;
  readonly parts: readonly { readonly given: Values | undefined; readonly score: number }[];
  /** Undefined if every part is right. */
  readonly mistake: { readonly part: number; readonly text: string } | undefined;
}

/** An unreadable or missing answer scores 0. */
export function markAnswers({ parts }: Problem, typed: readonly string[]): Marking {
  const marked = parts.map((part, i) => {
    const reading = readAnswer(part.format, typed[i] ?? '');
    return 'error' in reading
      ? { given: undefined, score: 0, text: reading.error }
      : { given: reading.values, score: scoreOf(part, reading.values), text: undefined };
  });
  const first = marked.findIndex(({ score }) => score < 1);
  const text = marked[first]?.text ?? parts[first]?.explain(marked[first]?.given ?? []);
  return {
    score: marked.reduce((sum, { score }) => sum + score, 0) / parts.length,
    parts: marked.map(({ given, score }) => ({ given, score })),
    mistake: text === undefined ? undefined : { part: first, text },
  };
}

/** Returns the right answer to each part, as a student could type it. */
export const answerKey = ({ parts }: Problem): string[] =>
  parts.map(({ format, expected }) => answerText(format, expected));

/** Returns the index at which two lists first differ, or their length if they are equal. */
export function commonPrefix(a: Values, b: Values): number {
  const index = a.findIndex((value, i) => value !== b[i]);
  return index === -1 ? a.length : index;
}

/** Returns the first of `names` that exactly one of the answers has. */
export const firstDifference = (names: Values, a: Values, b: Values): string =>
  names.find((name) => a.includes(name) !== b.includes(name)) ?? '';

// An ordered list earns credit up to its first mistake. Any other answer is right or wrong.
function scoreOf({ format, expected }: Part, given: Values): number {
  const longest = Math.max(given.length, expected.length);
  const share = longest === 0 ? 1 : commonPrefix(given, expected) / longest;
  return format.type === 'list' ? share : Math.floor(share);
}
