// Vector clock helpers for trace consumers. They share no code with the protocol, so that its bugs cannot hide.
import type { Clock, Dot } from './event';

/** Returns the clock's counter for the actor, or 0 if it has no entry. */
export function counterOf(clock: Clock, actor: string): number {
  for (const pair of clock) if (pair.actor === actor) return pair.counter;
  return 0;
}

export const covers = (clock: Clock, dot: Dot): boolean => counterOf(clock, dot.actor) >= dot.counter;

/** Returns a version's id within its key, such as `n1:2`. */
export const versionId = (dot: Dot): string => `${dot.actor}:${dot.counter}`;
