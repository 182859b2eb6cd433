// Vector clocks record which writes a version has seen (Dynamo §4.4). Entry times serve truncation (rule 14).

/** A clock entry. `actor` is a node's ID for the life of one disk; `timeMs` is the lab time of its last write. */
export interface ClockPair {
  readonly actor: string;
  readonly counter: number;
  readonly timeMs: number;
}

/** A vector clock. Entries are sorted by actor, each actor appears once, and counters are at least 1. */
export type Clock = readonly ClockPair[];

/** Identifies one write by its actor and counter. */
export interface Dot {
  readonly actor: string;
  readonly counter: number;
}

export const EMPTY_CLOCK: Clock = [];

/** True if the entries are sorted by actor, each actor appears once, and counters are at least 1. */
export function isWellFormed(clock: Clock): boolean {
  let previous: string | undefined;
  for (const { actor, counter } of clock) {
    if (counter < 1 || (previous !== undefined && previous >= actor)) return false;
    previous = actor;
  }
  return true;
}

/** Returns the clock that a list of entries means. A context that was written by hand can have them in any order. */
export const normaliseClock = (entries: readonly ClockPair[]): Clock =>
  isWellFormed(entries)
    ? entries
    : entries.filter(({ counter }) => counter >= 1).reduce((clock, pair) => mergeClocks(clock, [pair]), EMPTY_CLOCK);

export function counterOf(clock: Clock, actor: string): number {
  for (const pair of clock) if (pair.actor === actor) return pair.counter;
  return 0;
}

export const covers = (clock: Clock, dot: Dot): boolean => counterOf(clock, dot.actor) >= dot.counter;

/** True if `a` has seen every write that `b` has seen. Every clock descends from itself. */
export function descends(a: Clock, b: Clock): boolean {
  let i = 0;
  for (const { actor, counter } of b) {
    while (i < a.length && (a[i] as ClockPair).actor !== actor && (a[i] as ClockPair).actor < actor) i++;
    const pair = a[i];
    if (pair === undefined || pair.actor !== actor || pair.counter < counter) return false;
    i++;
  }
  return true;
}

export type Order = 'equal' | 'descendant' | 'ancestor' | 'concurrent';

/** Returns the causal relation of `a` to `b` (rule 13). */
export function compareClocks(a: Clock, b: Clock): Order {
  let aSeesB = true;
  let bSeesA = true;
  let i = 0;
  let j = 0;
  while (i < a.length && j < b.length && (aSeesB || bSeesA)) {
    const left = a[i] as ClockPair;
    const right = b[j] as ClockPair;
    const isSame = left.actor === right.actor;
    if (isSame ? left.counter > right.counter : left.actor < right.actor) bSeesA = false;
    if (isSame ? left.counter < right.counter : left.actor > right.actor) aSeesB = false;
    if (isSame || left.actor < right.actor) i++;
    if (isSame || left.actor > right.actor) j++;
  }
  if (i < a.length) bSeesA = false;
  if (j < b.length) aSeesB = false;
  if (aSeesB && bSeesA) return 'equal';
  if (aSeesB) return 'descendant';
  return bSeesA ? 'ancestor' : 'concurrent';
}

/** Takes the larger counter for each actor, and the later timestamp if the counters are equal. */
export function mergeClocks(a: Clock, b: Clock): Clock {
  if (b.length === 0) return a;
  if (a.length === 0) return b;
  const merged: ClockPair[] = [];
  let i = 0;
  let j = 0;
  while (i < a.length || j < b.length) {
    const left = a[i];
    const right = b[j];
    if (right === undefined || (left !== undefined && left.actor < right.actor)) {
      merged.push(left as ClockPair);
      i++;
    } else if (left === undefined || right.actor < left.actor) {
      merged.push(right);
      j++;
    } else {
      merged.push(laterPair(left, right));
      i++;
      j++;
    }
  }
  return merged;
}

/** True if merging `b` into `a` would leave `a` unchanged. */
export function subsumesClock(a: Clock, b: Clock): boolean {
  let i = 0;
  for (const pair of b) {
    while (i < a.length && (a[i] as ClockPair).actor !== pair.actor && (a[i] as ClockPair).actor < pair.actor) i++;
    const own = a[i];
    if (own === undefined || own.actor !== pair.actor || laterPair(own, pair) !== own) return false;
    i++;
  }
  return true;
}

function laterPair(a: ClockPair, b: ClockPair): ClockPair {
  if (a.counter !== b.counter) return a.counter > b.counter ? a : b;
  return a.timeMs >= b.timeMs ? a : b;
}

/** Formats a clock for display: `n1:2 n4:1`. */
export const clockText = (clock: Clock): string => clock.map((pair) => `${pair.actor}:${pair.counter}`).join(' ');

export const dotText = (dot: Dot): string => `${dot.actor}:${dot.counter}`;

export const sameDot = (a: Dot, b: Dot): boolean => a.actor === b.actor && a.counter === b.counter;
