// Detects copied attempts by their timing. Identical choices or commands prove nothing, because most exercises have one
// obvious solution, but two people never click at the same microsecond intervals.
import { textDigest } from '#base/sha256.ts';
import type { StudentWork } from './attempt';

/** Gaps that are multiples of this do not indicate copying, because scripts and a paused lab produce them. */
const ROUND_US = 10_000;
const MAX_LISTED = 5;

const hashJson = (value: unknown): string => textDigest(JSON.stringify(value));

const irregularGaps = (times: readonly number[]): number[] =>
  times.map((at, i) => at - (times[i - 1] ?? at)).filter((gap) => gap % ROUND_US !== 0);

/**
 * Hashes the time gaps between commands, so renaming keys or nodes, changing values or shifting times has no effect.
 * Returns undefined if there are too few irregular gaps to rule out a chance match.
 */
export function timingFingerprint({ task, commands, until }: StudentWork): string | undefined {
  const times = commands.map(({ at }) => at);
  const gaps = [times, [0, ...times, until]] // with few commands, also use the attempt's start and end
    .map(irregularGaps)
    .find((irregular) => irregular.length >= 2);
  return gaps && hashJson([task.exercise.name, gaps]);
}

/** Undefined for an attempt without commands, such as the answer to a multiple-choice exercise. */
export const commandsFingerprint = ({ task, commands }: StudentWork): string | undefined =>
  commands.length === 0 ? undefined : hashJson([task.exercise.name, commands]);

export const truncatedNameList = (names: readonly string[]): string =>
  names.slice(0, MAX_LISTED).join(', ') + (names.length > MAX_LISTED ? ` and ${names.length - MAX_LISTED} more` : '');
