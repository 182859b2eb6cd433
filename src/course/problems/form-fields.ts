// The fields of “Use my own numbers” that several kinds of problem share.
import type { TokenRange } from '#store/protocol/ring/chosen-tokens.ts';
import { check, type FormField } from './problem';

const MAX_NAMES = 12;
const MAX_TOKENS = 36;

export interface RingNode {
  readonly id: string;
  readonly tokens: readonly number[];
}

export interface RingKey {
  readonly name: string;
  readonly token: number;
}

/** Answers are read without regard to case or punctuation, so names must differ in more than that. */
export function checkNames(names: readonly string[]): void {
  for (const [i, name] of names.entries()) {
    check(/^[a-z]\w{0,15}$/i.test(name), `“${name}” must be a letter and up to 15 more letters or digits`);
    check(names.findIndex((other) => other.toLowerCase() === name.toLowerCase()) === i, `“${name}” is used twice`);
  }
}

export const wordsOf = (text: string): readonly string[] =>
  text.split(/[\s,;:=()[\]{}]+/).filter((word) => word !== '');

export const numberField = (label: string, min: number, max: number): FormField<number> => ({
  label,
  read(text) {
    check(
      /^\d+$/.test(text) && Number(text) >= min && Number(text) <= max,
      `enter a whole number from ${min} to ${max}`,
    );
    return Number(text);
  },
  write: String,
});

export const namesField = (label: string): FormField<readonly string[]> => ({
  label,
  read: (text) => (/^none$/i.test(text) ? [] : wordsOf(text)),
  write: (names) => names.join(', '),
});

export const RANGE_FIELD: FormField<TokenRange> = {
  label: 'Token range',
  read(text) {
    const [, low, high] = /^\[?(-?\d+)\s*(?:to|\.\.+|[,–-])\s*(-?\d+)\]?$/.exec(text) ?? [];
    check(high !== undefined, 'enter the lowest and the highest token, such as 0 to 63');
    return [Number(low), Number(high)];
  },
  write: (range) => range.join(' to '),
};

/** Reads `A 22 51, B 5`. If there are no names, each number is one entry, named `prefix` and the number. */
function readPositions(text: string, prefix: string): readonly RingNode[] {
  const words = wordsOf(text);
  const isNumber = (word: string): boolean => /^-?\d+$/.test(word);
  const entries: { id: string; tokens: number[] }[] = [];
  for (const word of words) {
    if (words.every(isNumber)) entries.push({ id: `${prefix}${word.replace('-', '_')}`, tokens: [Number(word)] });
    else if (isNumber(word) && entries.length > 0) entries.at(-1)?.tokens.push(Number(word));
    else entries.push({ id: word, tokens: [] });
  }
  check(
    entries.length > 0 && entries.length <= MAX_NAMES,
    `enter 1 to ${MAX_NAMES} names, each followed by its position`,
  );
  check(words.filter(isNumber).length <= MAX_TOKENS, `enter at most ${MAX_TOKENS} positions`);
  checkNames(entries.map(({ id }) => id));
  for (const { id, tokens } of entries) check(tokens.length > 0, `${id} needs a position, as in “${id} 22”`);
  return entries;
}

export const NODES_FIELD: FormField<readonly RingNode[]> = {
  label: 'Nodes and their tokens',
  read: (text) => readPositions(text, 'N'),
  write: (nodes) => nodes.map(({ id, tokens }) => [id, ...tokens].join(' ')).join(', '),
};

export const KEYS_FIELD: FormField<readonly RingKey[]> = {
  label: 'Keys and their hashes',
  read: (text) =>
    readPositions(text, 'K').map(({ id, tokens: [token = 0, ...more] }) => {
      check(more.length === 0, `${id} must have one hash`);
      return { name: id, token };
    }),
  write: (keys) => keys.map(({ name, token }) => `${name} ${token}`).join(', '),
};

export const N_FIELD = numberField('N, the replicas of each key', 1, MAX_NAMES);
