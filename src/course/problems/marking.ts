// Marks a student's answers to a problem, and explains the first wrong one.
import { answerText, readAnswer, type Values } from './answers';
import type { Part, Problem } from './problem';

interface MarkedPart {
  readonly given: Values | undefined;
  /** Differs from the answer key if the part follows from a wrong answer of the student's. */
  readonly expected: Values;
  readonly score: number;
}

export interface Marking {
  /** From 0 to 1, with equal weight for each part. */
  readonly score: number;
  readonly parts: readonly MarkedPart[];
  /** Undefined if every part is right. */
  readonly mistake: { readonly part: number; readonly text: string } | undefined;
}

/** An unreadable or missing answer scores 0. */
export function markAnswers(problem: Problem, typed: readonly string[]): Marking {
  const parts: MarkedPart[] = [];
  let mistake: Marking['mistake'];

  for (const [i, posed] of problem.parts.entries()) {
    const part = posed.followFrom?.(parts[0]?.given ?? []) ?? posed;
    const reading = readAnswer(part.format, typed[i] ?? '');
    const given = 'values' in reading ? reading.values : undefined;
    const score = given === undefined ? 0 : scoreOf(part, given);

    parts.push({ given, expected: part.expected, score });
    if (score < 1) mistake ??= { part: i, text: 'error' in reading ? reading.error : part.explain(reading.values) };
  }

  return { score: parts.reduce((sum, { score }) => sum + score, 0) / parts.length, parts, mistake };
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

function scoreOf({ format, expected, hasPartialCredit }: Part, given: Values): number {
  const longest = Math.max(given.length, expected.length);
  if (longest === 0) return 1;

  const share = commonPrefix(given, expected) / longest;
  if (format.type === 'list') return share;
  if (!hasPartialCredit) return Math.floor(share);

  // Each surplus member cancels a right one, so that naming every node does not pay.
  const right = given.filter((value) => expected.includes(value)).length;
  return Math.max(0, right - (longest - expected.length)) / expected.length;
}
