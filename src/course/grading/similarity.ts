// Finds attempts that were copied. Equal choices or equal steps are no evidence, because most exercises have one
// obvious solution. Equal timing is: two people do not click at the same microseconds.
import { hexOf, utf8 } from '../../base/bytes';
import { sha256Of } from '../../base/sha256';
import type { StudentWork } from './attempt';

/** Scripts and a paused lab produce round intervals, which are no evidence of copying. */
const ROUND_US = 10_000;
const MAX_LISTED = 5;

const digest = (value: unknown): string => hexOf(sha256Of(utf8(JSON.stringify(value))));

/**
 * A fingerprint of command timing that survives renamed keys and nodes, changed values and a shift in time. Undefined
 * if chance could explain a match.
 */
export function timingFingerprint({ task, commands, until }: StudentWork): string | undefined {
  const times = commands.map(({ at }) => at);
  const gaps = [times, [0, ...times, until]] // with few commands, also use the attempt's start and end
    .map((all) =>
      all
        .slice(1)
        .map((at, i) => at - (all[i] ?? 0))
        .filter((gap) => gap % ROUND_US !== 0),
    )
    .find((irregular) => irregular.length >= 2);
  return gaps && digest([task.exercise.name, gaps]);
}

/** Undefined for an attempt without commands, such as the answer to a multiple-choice exercise. */
export const commandsFingerprint = ({ task, commands }: StudentWork): string | undefined =>
  commands.length === 0 ? undefined : digest([task.exercise.name, commands]);

export const shortList = (names: readonly string[]): string =>
  names.slice(0, MAX_LISTED).join(', ') + (names.length > MAX_LISTED ? ` and ${names.length - MAX_LISTED} more` : '');
