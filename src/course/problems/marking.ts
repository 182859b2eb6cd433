// Marks a student's answers to a problem, and explains the wrong ones.
import { answerText, readAnswer, type Values } from './answers';
import type { Part, Problem } from './problem';

interface MarkedPart {
  readonly given: Values | undefined;
  /** Differs from the answer key if the part follows from a wrong answer of the student's. */
  readonly expected: Values;
  readonly score: number;
  /** What is wrong. Undefined if the part is right. */
  readonly feedback: string | undefined;
}

export interface Marking {
  /** From 0 to 1, with equal weight for each part. */
  readonly score: number;
  readonly parts: readonly MarkedPart[];
  /** The first wrong part. Undefined if every part is right. */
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
    let feedback: string | undefined;
    if (score < 1) feedback = 'error' in reading ? reading.error : part.explain(reading.values);

    parts.push({ given, expected: part.expected, score, feedback });
    if (feedback !== undefined) mistake ??= { part: i, text: feedback };
  }

  return { score: parts.reduce((sum, { score }) => sum + score, 0) / parts.length, parts, mistake };
}

/** Gives both answers to a part that was marked against the student's wrong first answer. Otherwise undefined. */
export function followThroughText({ parts }: Problem, marking: Marking, index: number): string | undefined {
  const own = parts[index]?.followFrom?.(marking.parts[0]?.given ?? []);
  const right = parts[index]?.followFrom?.(parts[0]?.expected ?? []);
  if (own === undefined || right === undefined || own.premise === right.premise) return undefined;

  const textOf = ({ format, expected }: Part): string => answerText(format, expected);
  return `With your ${own.premise}, it would be ${textOf(own)}. With ${right.premise}, it is ${textOf(right)}.`;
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
