// Vector clock comparisons for observers of the trace. They deliberately share no code with the protocol, so that a bug
// there cannot mask itself.
import type { Clock, Dot } from './event';

/** The highest counter of the actor that the clock has seen; 0 for none. */
export const counterOf = (clock: Clock, actor: string): number =>
  clock.find((pair) => pair.actor === actor)?.counter ?? 0;

export const covers = (clock: Clock, dot: Dot): boolean => counterOf(clock, dot.actor) >= dot.counter;

/** Returns a version's id within its key, such as `n1:2`. */
export const versionId = (dot: Dot): string => `${dot.actor}:${dot.counter}`;
