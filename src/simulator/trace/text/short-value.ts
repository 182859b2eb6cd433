// The short form of a key, which all views and captions share. It keeps what differs from the other keys, so two keys
// never get the same one.
import { groupBy } from '#base/collections.ts';
import { truncateMiddle } from '#base/text/truncate.ts';

export interface ShortText {
  /** The parts joined, for captions, titles and measuring. */
  readonly text: string;
  /** A marked part is what distinguishes the key from the others. */
  readonly parts: readonly { readonly text: string; readonly isMarked: boolean }[];
}

const MIN_CHARACTERS = 8;
/** A key is compared with the most similar of this many neighbours. */
const MAX_NEIGHBOURS = 8;
const MAX_COMPARED_KEYS = 200;

/** Shortens a key to both its ends or, if one of `others` has the same ends, to the part that differs. */
export function shortKey(key: string, others: Iterable<string>, characters = 24): ShortText {
  const width = Math.max(MIN_CHARACTERS, Math.floor(characters));
  if (key.length <= width && /^[!-~]+( [!-~]+)*$/.test(key)) return unmarked(key);
  const ends = (text: string) => truncateMiddle(oneLine(text), width);
  const keys = [...new Set(others).add(key)];
  if (keys.length > MAX_COMPARED_KEYS) {
    const [head = '', tail = ''] = ends(key).split('…');
    const isAmbiguous = keys.some((other) => other !== key && other.startsWith(head) && other.endsWith(tail));
    return isAmbiguous ? withHash(key, 8, width) : unmarked(ends(key));
  }

  const texts = new Map(keys.map((each) => [each, unmarked(ends(each))]));
  makeDistinct(texts, width);
  return texts.get(key) ?? unmarked('');
}

/** Replaces the texts of keys that look alike with ever more exact ones. */
function makeDistinct(texts: Map<string, ShortText>, width: number): void {
  const contrastIn = (form: (key: string) => string) => (key: string, alike: readonly string[]) => {
    const index = alike.indexOf(key);
    const near = alike.slice(Math.max(0, index - MAX_NEIGHBOURS), index + 1 + MAX_NEIGHBOURS);
    return excerpt(form(key), near.filter((other) => other !== key).map(form), width);
  };
  const hashed = (digits: number) => (key: string) => withHash(key, digits, width);

  for (const refine of [contrastIn(oneLine), contrastIn(exactText), hashed(4), hashed(8)]) {
    const byLook = groupBy([...texts.keys()], (key) => lookOf(texts.get(key)?.text ?? ''));
    const groups = [...byLook].filter(([look, alike]) => alike.length > 1 || look === '');
    if (groups.length === 0) return;
    for (const [, alike] of groups) for (const key of alike) texts.set(key, refine(key, alike));
  }
}

/** Shows the words of `text` that differ from the most similar of `rivals`, with as much around them as fits. */
function excerpt(text: string, rivals: readonly string[], width: number): ShortText {
  const shared = rivals.includes(text) ? [] : rivals.map((rival) => sharedEnds(text, rival));
  const [closest] = shared.sort((a, b) => b.head + b.tail - a.head - a.tail);
  if (closest === undefined) return unmarked(truncateMiddle(text, width));
  let start = closest.head;
  let end = text.length - closest.tail;
  // Extend the difference to whole words, if they are short.
  const reach = Math.min(8, Math.floor(width / 4));
  start -= /(?<![\p{L}\p{N}])[\p{L}\p{N}]*$/u.exec(text.slice(Math.max(0, start - reach), start))?.[0].length ?? 0;
  end += /^[\p{L}\p{N}\p{M}]*/u.exec(text.slice(end, end + reach))?.[0].length ?? 0;
  if (start === 0 && end === text.length) return unmarked(truncateMiddle(text, width));
  const spare = Math.max(0, width - 2 - (end - start));
  const from = Math.max(0, Math.min(start - Math.ceil(spare / 2), text.length - width + 1));
  const isAtStart = from <= 1 || text.length <= width;
  const first = isAtStart ? 0 : from;
  const room = width - (isAtStart ? 0 : 1);
  const last = text.length - first <= room ? text.length : first + room - 1;
  const slice = (a: number, b: number) =>
    text.slice(boundary(text, a, first), boundary(text, Math.min(b, last), first));
  return joined([
    [isAtStart ? '' : '…', false],
    [slice(first, start), false],
    [slice(start, end), true],
    [slice(end, last), false],
    [last < text.length ? '…' : '', false],
  ]);
}

/** Moves an index out of a surrogate pair, towards the inside of an excerpt that begins at `first`. */
const boundary = (text: string, index: number, first: number): number =>
  /[\udc00-\udfff]/.test(text[index] ?? '') ? index + (index === first ? 1 : -1) : index;

function sharedEnds(a: string, b: string): { readonly head: number; readonly tail: number } {
  const most = Math.min(a.length, b.length);
  let head = 0;
  let tail = 0;
  while (head < most && a[head] === b[head]) head++;
  while (head + tail < most && a[a.length - 1 - tail] === b[b.length - 1 - tail]) tail++;
  return { head, tail };
}

function withHash(key: string, digits: number, width: number): ShortText {
  let hash = 0x811c9dc5; // FNV-1a
  for (let i = 0; i < key.length; i++) hash = Math.imul(hash ^ key.charCodeAt(i), 0x01000193);

  const tag = `#${(hash >>> 0).toString(16).padStart(8, '0').slice(0, digits)}`;
  const room = width - tag.length - 1;
  return joined([
    [room < 2 ? '' : `${truncateMiddle(oneLine(key), room)} `, false],
    [tag, true],
  ]);
}

/** A form that shows the key's white space and its invisible characters. */
function exactText(key: string): string {
  return JSON.stringify(key)
    .replace(/[^\S ]|[\p{C}\p{M}]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`)
    .replace(/ {2,}/g, (spaces) => '␣'.repeat(spaces.length));
}

const oneLine = (text: string): string => text.replace(/\s+/g, ' ');

/** Equal for texts that a reader cannot tell apart. */
const lookOf = (text: string): string =>
  oneLine(text.normalize('NFKC').replace(/[\p{Cc}\p{Default_Ignorable_Code_Point}]/gu, '')).trim();

const unmarked = (text: string): ShortText => joined([[text, false]]);

function joined(pieces: readonly (readonly [text: string, isMarked: boolean])[]): ShortText {
  const parts = pieces.filter(([text]) => text !== '').map(([text, isMarked]) => ({ text, isMarked }));
  return { text: parts.map(({ text }) => text).join(''), parts };
}
