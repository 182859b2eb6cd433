// Finds the lines that an edit of a text changed, and the words within them.
import { diffArrays } from 'diff';

/** Replaces the characters of the base from `from` up to `to`. */
export interface Splice {
  readonly from: number;
  readonly to: number;
  readonly added: string;
}

/** Beyond this many changed lines or words, a diff takes too long, and the text counts as rewritten. */
const MAX_DISTANCE = 1000;

function splicesBetween(before: readonly string[], after: readonly string[], offset: number): Splice[] {
  const changes = diffArrays([...before], [...after], { maxEditLength: MAX_DISTANCE });
  if (changes === undefined) return [{ from: offset, to: offset + before.join('').length, added: after.join('') }];

  const splices: Splice[] = [];
  let to = offset;
  for (const { value, added, removed } of changes) {
    const text = value.join('');
    const from = to;
    if (!added) to += text.length;
    if (!added && !removed) continue;

    const adjacent = splices.at(-1)?.to === from ? splices.pop() : undefined;
    splices.push({ from: adjacent?.from ?? from, to, added: (adjacent?.added ?? '') + (added ? text : '') });
  }
  return splices;
}

const linesOf = (text: string): readonly string[] => text.match(/[^\n]*\n/g) ?? [];

/** A character of a script that has no spaces between words: Thai, Lao, Tibetan, Myanmar, Khmer, Japanese or Chinese. */
export const UNSPACED = /[\u0e00-\u109f\u1780-\u17ff\u3040-\u30ff\u3400-\u9fff\uff66-\uff9f\u{20000}-\u{3ffff}]/gu;
const LETTERS = String.raw`(?:(?!${UNSPACED.source})[\p{L}\p{N}\p{M}_])+`;
/** An apostrophe stays in its word, and a number such as 3.5 or 10:30 stays whole. */
const WORD = String.raw`${LETTERS}(?:(?:['’]|(?<=\d)[-.,:/](?=\d))${LETTERS})*`;
const CHARACTER = String.raw`.(?:\p{M}|\p{Emoji_Modifier}|\u200d.)*`;
// Intl.Segmenter would split by each browser's own dictionary.
const TOKEN = new RegExp(String.raw`${WORD}|\n|[^\S\n]+|${CHARACTER}`, 'gu');

/** Splits a text into words, line breaks, runs of other white space, and single other characters. */
export const tokensOf = (text: string): readonly string[] => text.match(TOKEN) ?? [];

/** Joins splices that only spaces separate, because every phrase has those in common with any other. */
function joinPhrases(base: string, splices: readonly Splice[]): readonly Splice[] {
  const joined: Splice[] = [];
  for (const splice of splices) {
    const previous = joined.at(-1);
    const gap = base.slice(previous?.to, splice.from);
    if (previous === undefined || /[^ ]/.test(gap)) joined.push(splice);
    else joined[joined.length - 1] = { from: previous.from, to: splice.to, added: previous.added + gap + splice.added };
  }
  return joined;
}

/** REQUIRES: both texts end in a newline. */
export function diffText(base: string, edited: string): readonly Splice[] {
  return splicesBetween(linesOf(base), linesOf(edited), 0).flatMap((lines) => {
    const { from, to, added } = lines;
    if (from === to || added === '') return lines;
    return joinPhrases(base, splicesBetween(tokensOf(base.slice(from, to)), tokensOf(added), from));
  });
}

/** REQUIRES: the splices do not overlap. */
export const applySplices = (base: string, splices: readonly Splice[]): string =>
  splices
    .toSorted((a, b) => b.from - a.from || b.to - a.to)
    .reduce((text, { from, to, added }) => text.slice(0, from) + added + text.slice(to), base);
