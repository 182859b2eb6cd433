// Reads typed answers leniently, and writes them back in one notation.
import { assertUnreachable } from '#base/assert.ts';
import type { TokenRange } from '#store/protocol/ring/chosen-tokens.ts';

/** An answer in canonical form: names, `A:2` for a clock entry, or `lamp→D` for a pair. Sorted unless order matters. */
export type Values = readonly string[];

export type AnswerFormat =
  | { readonly type: 'number' }
  | { readonly type: 'choice' | 'list' | 'set'; readonly names: readonly string[] }
  /** The first and the last hash of an arc on a ring with the tokens `range`. */
  | { readonly type: 'range'; readonly range: TokenRange }
  | {
      readonly type: 'clock';
      readonly names: readonly string[];
      /** Includes nodes that the problem does not mention, for which an answer may still have an entry. */
      readonly allNames?: readonly string[];
      /** Entries, such as `B:16`, that can be tapped instead of counting up. */
      readonly entries?: Values;
    }
  | { readonly type: 'pairs'; readonly names: readonly string[]; readonly targets: readonly string[] };

export type Reading = { readonly values: Values } | { readonly error: string };

export const sorted = (values: Iterable<string>): Values =>
  [...new Set(values)].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));

export const pair = (from: string, to: string): string => `${from}→${to}`;

export const clockValues = (entries: Iterable<readonly [string, number]>): Values =>
  sorted([...entries].flatMap(([name, counter]) => (counter === 0 ? [] : `${name}:${counter}`)));

export const counterIn = (clock: Values, name: string): number =>
  Number(clock.find((entry) => entry.startsWith(`${name}:`))?.slice(name.length + 1) ?? 0);

export function answerText({ type }: Pick<AnswerFormat, 'type'>, values: Values): string {
  if (type === 'clock') return `[${values.join(' ')}]`;
  if (type === 'range') return values.join(' to ');
  return values.map((value) => value.replace('→', ' → ')).join(', ') || 'none';
}

/** Keeps a line break out of `W = 5`, `4 > 2` and `pen → B`. */
export const unbroken = (text: string): string => text.replace(/ ([=>→]) /g, '\u00a0$1\u00a0');

const NOTHING = /^(none|nothing|nobody|no one|empty|[-–—∅]|\[\s*\]|\{\s*\})\.?$/i;
const FILLER = /^(and|then|to|for|holds?|hints?|s|nodes?|keys?|box(es)?|moves?)$/i;

export function readAnswer(format: AnswerFormat, typed: string): Reading {
  const text = typed.normalize('NFKC').trim();
  if (text === '') return { error: 'Answer this part.' };
  switch (format.type) {
    case 'number': {
      const digits = /^(?:[a-z]\s*=\s*)?(\d{1,9})(?:\s*[a-z]+)?\.?$/i.exec(text)?.[1];
      return digits === undefined ? { error: 'Enter a whole number.' } : { values: [String(Number(digits))] };
    }
    case 'choice': {
      const chosen = findName(format.names, text);
      return chosen === undefined ? { error: `Choose one of ${format.names.join(', ')}.` } : { values: [chosen] };
    }
    case 'list':
      return readNames(format.names, text);
    case 'set': {
      const reading = readNames(format.names, text);
      return 'error' in reading ? reading : { values: sorted(reading.values) };
    }
    case 'pairs':
      return readPairs(format.names, format.targets, text);
    case 'range':
      return readRange(format.range, text);
    case 'clock': {
      const reading = readClock(format.allNames ?? format.names, text);
      return 'error' in reading ? readClock(format.names, text) : reading;
    }
    default:
      return assertUnreachable(format);
  }
}

const findName = (names: readonly string[], word: string): string | undefined =>
  names.find((name) => name.toLowerCase() === word.toLowerCase());

/** Reads `32` as N32, if only one name has that number. */
function findNumbered(names: readonly string[], word: string): string | undefined {
  const found = names.filter((name) => /^\D+(\d+)$/.exec(name)?.[1] === word);
  return found.length === 1 ? found[0] : undefined;
}

function readNames(names: readonly string[], text: string): Reading {
  if (NOTHING.test(text) && findName(names, text) === undefined) return { values: [] };
  const values: string[] = [];
  for (const word of text.match(/[\p{L}\p{N}_]+/gu) ?? []) {
    const name = findName(names, word) ?? findNumbered(names, word);
    if (name === undefined && FILLER.test(word)) continue;
    // One-letter names may be written together, as in CAB.
    const found = name === undefined && !/\d/.test(word) ? [...word].map((one) => findName(names, one)) : [name];
    if (found.includes(undefined)) return { error: `“${word}” is not one of ${names.join(', ')}.` };
    values.push(...found.flatMap((one) => one ?? []));
  }
  return values.length === 0 ? { error: `Name some of ${names.join(', ')}, or write “none”.` } : { values };
}

function readPairs(names: readonly string[], targets: readonly string[], text: string): Reading {
  const reading = readNames([...new Set([...names, ...targets])], text);
  if ('error' in reading) return reading;
  const pairs: string[] = [];
  let waiting: string[] = [];
  const error = { error: `Write pairs, such as ${names[0]} → ${targets.at(-1)}, or “none”.` };
  // Several names may share a target, as in “lamp, pen → D”.
  for (const word of reading.values) {
    if (waiting.length > 0 && targets.includes(word)) {
      pairs.push(...waiting.map((from) => pair(from, word)));
      waiting = [];
    } else if (names.includes(word)) waiting.push(word);
    else return error;
  }
  return waiting.length > 0 ? error : { values: sorted(pairs) };
}

const RANGE = /^(?:from\s+)?([([\]]?)\s*(-?\d+)(?:\s+|\s*(?:to|\.\.+|[,;–—-])\s*)(-?\d+)\s*([)[\]]?)$/i;

/** Reads `23 to 30`, or an interval such as `(22, 30]`. */
function readRange([low, high]: TokenRange, text: string): Reading {
  const [, opening, from, to, closing] = RANGE.exec(text.replaceAll('−', '-')) ?? [];
  const isOnRing = [from, to].every((end) => Number(end) >= low && Number(end) <= high);
  // `(23, 30)` could be a pair or an open interval.
  if (!isOnRing || (opening === '(' && closing === ')'))
    return { error: `Write the first and the last hash, as in “${low} to ${high}”.` };

  const first = Number(from) + Number(opening === '(' || opening === ']');
  const last = Number(to) - Number(closing === ')' || closing === '[');
  return { values: [first > high ? low : first, last < low ? high : last].map(String) };
}

/** REQUIRES: the names have only letters, digits and underscores. */
function readClock(names: readonly string[], text: string): Reading {
  if (NOTHING.test(text)) return { values: [] };
  const longestFirst = names.toSorted((a, b) => b.length - a.length).join('|');
  const entry = new RegExp(`(${longestFirst})["']?[\\s:=,]*(\\d{1,9})`, 'gi');
  const entries = [...text.matchAll(entry)].map(
    ([, name = '', counter]) => [findName(names, name) ?? name, Number(counter)] as const,
  );
  const isOnlyPunctuation = (rest: string): boolean => /^[\s,;()[\]{}<>⟨⟩"']*$/.test(rest);
  const isDistinct = new Set(entries.map(([name]) => name)).size === entries.length;
  if (entries.length > 0 && isDistinct && isOnlyPunctuation(text.replace(entry, '')))
    return { values: clockValues(entries) };
  const counters = text.match(/\d{1,9}/g) ?? [];
  if (counters.length === names.length && isOnlyPunctuation(text.replace(/\d/g, '')))
    return { values: clockValues(names.map((name, i) => [name, Number(counters[i])])) };
  return {
    error: `Write each name once with its number, as in ${names[0]}:2, or one number each for ${names.join(', ')}.`,
  };
}

/** Whether an answer is in English, such as "fails" or "not found", and not a key, a value or a node. */
export const isPhrase = ({ type }: AnswerFormat, text: string): boolean =>
  text === 'none' || (type === 'choice' && / |^(succeeds|fails|before|after|concurrent|equal)$/i.test(text));
