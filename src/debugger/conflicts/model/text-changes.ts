// Says which lines and words each side changed in a text, and which of those changes a merged text lacks. A change
// counts as lost only if both its phrase and the counts of its words show that.
import { applySplices, diffText, type Splice, tokensOf } from './text-diff';
import { combinesEdits, hasLines, markedAlternatives, withoutFinalNewline } from './text-edits';

export interface TextChange extends Splice {
  readonly sibling: number;
  /** The line of the base, from 1. Undefined if no version has several lines. */
  readonly line: number | undefined;
  readonly removed: string;
  /** True if another side changed the same words in another way, so that no result needs to have both changes. */
  readonly isContested: boolean;
  /** A phrase that a text has only with this change. */
  readonly newPhrase: string | undefined;
  /** A phrase that a text has only without this change. */
  readonly oldPhrase: string | undefined;
  /** Undefined unless the result clearly lacks the change. `overruled`: it has a competing change instead. */
  readonly loss?: 'lost' | 'overruled' | undefined;
  /** Set if the result has conflict markers, unless the change is lost. Only one between them is `unresolved`. */
  readonly outcome?: 'kept' | 'unresolved' | 'unknown';
}

export interface TextChanges {
  readonly changes: readonly TextChange[];
  /** True if the result has all changes, and nothing else. */
  readonly isCombined?: boolean;
  /** A word of the base that the result lacks, although no side removed it. */
  readonly missingWord?: string | undefined;
  /** A line that the result has more often than the edits explain. */
  readonly repeatedLine?: string | undefined;
  /** What two sides inserted at one place, if the result has it twice there. */
  readonly repeatedInsertion?: string | undefined;
}

/** The base and the siblings, each with one final newline. */
interface Texts {
  readonly base: string;
  readonly sides: readonly string[];
}

type SideSplice = Splice & { readonly sibling: number };

/** The most words and spaces on either side of a change that its phrase includes. */
const MAX_CONTEXT_TOKENS = 12;
/** The phrase for new words includes at least this many, so that it also shows where they belong. */
const MIN_CONTEXT_TOKENS = 2;

export const terminated = (text: string): string => (text === '' ? '' : `${withoutFinalNewline(text)}\n`);
const isSameSplice = (a: Splice, b: Splice): boolean => a.from === b.from && a.to === b.to && a.added === b.added;
export const distinctSplices = <T extends Splice>(splices: readonly T[]): readonly T[] =>
  splices.filter((splice, i) => splices.findIndex((one) => isSameSplice(one, splice)) === i);

/** Two insertions at one place do not compete, because a result can have both. */
export function competes(base: string, a: Splice, b: Splice): boolean {
  const extendsRemovedLine = (insertion: Splice, { from, to, added }: Splice) =>
    added === '' && base[to - 1] === '\n' && insertion.from === from && !insertion.added.endsWith('\n');
  const overlaps = a.from < b.to && b.from < a.to;
  return !isSameSplice(a, b) && (overlaps || extendsRemovedLine(a, b) || extendsRemovedLine(b, a));
}

/** Lists the unchanged text before and after a splice, in growing amounts. It stops short of any other change. */
function contextsOf(base: string, splice: Splice, all: readonly Splice[]): readonly (readonly [string, string])[] {
  const others = all.filter((other) => !isSameSplice(other, splice));
  const start = Math.max(0, ...others.flatMap(({ from, to }) => (from <= splice.from ? to : [])));
  const end = Math.min(base.length, ...others.flatMap(({ from, to }) => (to >= splice.to ? from : [])));
  const before = tokensOf(base.slice(start, splice.from));
  const after = tokensOf(base.slice(splice.to, end));

  return Array.from({ length: MAX_CONTEXT_TOKENS + 1 }, (_, size) => [
    before.slice(Math.max(0, before.length - size)).join(''),
    after.slice(0, size).join(''),
  ]);
}

function describeChange({ base, sides }: Texts, splice: SideSplice, all: readonly SideSplice[]): TextChange {
  const { sibling, from, to, added } = splice;
  const removed = base.slice(from, to);
  const hasChange = (side: number) => all.some((one) => one.sibling === side && isSameSplice(one, splice));
  const contexts = contextsOf(base, splice, all);

  // A phrase does not end in white space, so that it does not depend on a final newline.
  const findPhrase = (middle: string, absentFrom: readonly string[], minContext = 0) =>
    contexts
      .slice(minContext)
      .map(([before, after]) => (before + middle + after).trim())
      .find((phrase) => phrase !== '' && !absentFrom.some((text) => text.includes(phrase)));
  const insertions = all.map((one) => one.added);

  return {
    ...splice,
    line: [base, ...sides].some(hasLines) ? base.slice(0, from).split('\n').length : undefined,
    removed,
    isContested: all.some((other) => other.sibling !== sibling && competes(base, splice, other)),
    newPhrase: findPhrase(added, [base, ...sides.filter((_, side) => !hasChange(side))], MIN_CONTEXT_TOKENS),
    oldPhrase: removed === '' ? undefined : findPhrase(removed, [sides[sibling] ?? '', ...insertions]),
  };
}

/** For each line or token: its number of copies in `merged`, and the least and most that all edits together leave. */
function countsOf({ base, sides }: Texts, merged: string, split: (text: string) => readonly string[]) {
  const [before = new Map(), result = new Map(), ...edited] = [base, merged, ...sides].map((text) => {
    const counts = new Map<string, number>();
    for (const unit of split(text)) counts.set(unit, (counts.get(unit) ?? 0) + 1);
    return counts;
  });

  return (unit: string) => {
    const start: number = before.get(unit) ?? 0;
    const changes = edited.map((counts) => (counts.get(unit) ?? 0) - start);
    const gains = changes.map((change) => Math.max(0, change));
    const losses = changes.map((change) => Math.min(0, change));
    const sum = (numbers: readonly number[]) => numbers.reduce((total, one) => total + one, 0);
    // Sides that make the same change may mean it once, or once each.
    const least = start + Math.max(...gains) + sum(losses);
    const most = start + sum(gains) + Math.min(...losses);
    return { found: Number(result.get(unit) ?? 0), least, most, mostWithoutRemovals: start + sum(gains) };
  };
}

/** The words of a text, or its white space if it has none. */
function significantTokens(text: string): readonly string[] {
  const tokens = tokensOf(text);
  return text.trim() === '' ? tokens : tokens.filter((token) => token.trim() !== '');
}

/** True if the text evidently has the change. */
function shows(merged: string, { newPhrase, oldPhrase, added }: TextChange): boolean {
  if (newPhrase !== undefined && merged.includes(newPhrase)) return true;
  return added === '' && oldPhrase !== undefined && !merged.includes(oldPhrase);
}

/** Conflict markers may enclose the base and repeat lines, so only new words that are nowhere in the text count as lost. */
export function withMarkers({ changes }: TextChanges, merged: string): TextChanges {
  const alternatives = markedAlternatives(merged);
  const judge = (change: TextChange): TextChange => {
    if (change.loss && change.added.trim()) return { ...change, loss: 'lost' };

    const { length } = alternatives.filter((text) => shows(text, change));
    if (length === 1 || change.isContested) return { ...change, loss: undefined, outcome: 'unresolved' };
    return { ...change, loss: undefined, outcome: length === 0 ? 'unknown' : 'kept' };
  };
  return { changes: changes.map(judge) };
}

function findLosses(texts: Texts, changes: readonly TextChange[], merged: string) {
  const { base, sides } = texts;
  const count = countsOf(texts, merged, tokensOf);
  const copiedSide = sides.indexOf(merged);
  const isCopy = copiedSide >= 0 || merged === base;

  const copied = changes.filter(({ sibling }) => sibling === copiedSide);
  // The old phrase of a removed passage is also gone if the copied side has edited that passage.
  const isEditedInCopy = (removal: TextChange) =>
    removal.added === '' &&
    copied.some(
      (one) => competes(base, removal, one) && (one.added !== '' || one.from > removal.from || one.to < removal.to),
    );
  const isShown = (change: TextChange) =>
    copied.some((one) => isSameSplice(one, change)) || (shows(merged, change) && !isEditedInCopy(change));
  const isAbsent = (change: TextChange) => {
    if (isShown(change)) return false;
    if (isCopy) return true;
    if (change.added !== '') return significantTokens(change.added).some((one) => count(one).found < count(one).least);
    return significantTokens(change.removed).some((one) => count(one).found > count(one).most);
  };

  return changes.map((change): TextChange['loss'] => {
    if (!isAbsent(change)) return undefined;
    if (!change.isContested) return 'lost';

    const isWinner = (rival: TextChange) =>
      rival.sibling !== change.sibling && competes(base, change, rival) && isShown(rival);
    if (changes.some(isWinner)) return 'overruled';
    // A merge of characters may have made a new word from both changes.
    return merged === base || (change.oldPhrase !== undefined && merged.includes(change.oldPhrase))
      ? 'lost'
      : undefined;
  });
}

function findMissingWord(texts: Texts, splices: readonly Splice[], merged: string): string | undefined {
  const count = countsOf(texts, merged, tokensOf);
  const added = new Set(splices.flatMap((one) => tokensOf(one.added)));
  return significantTokens(texts.base).find((word) => !added.has(word) && count(word).found < count(word).least);
}

function findRepeatedLine(texts: Texts, merged: string): string | undefined {
  const count = countsOf(texts, merged, (text) => text.split('\n'));
  const isRepeated = (line: string) => {
    const { found, mostWithoutRemovals } = count(line);
    return line.trim() !== '' && mostWithoutRemovals > 0 && found > mostWithoutRemovals;
  };
  return merged.split('\n').find(isRepeated);
}

const meets = (a: SideSplice, b: SideSplice): boolean => a.sibling !== b.sibling && a.from <= b.to && b.from <= a.to;

function findRepeatedInsertion({ base, sides }: Texts, splices: readonly SideSplice[], merged: string) {
  const wordsOf = (text: string) => ` ${significantTokens(text).join(' ')} `;
  const isShared = (splice: SideSplice) =>
    splice.added.trim() !== '' &&
    splices.some((other) => meets(splice, other) && wordsOf(other.added).includes(wordsOf(splice.added)));
  const isDoubled = ({ added }: Splice) => {
    const hasItTwice = (text: string) => wordsOf(text).includes(wordsOf(`${added} ${added}`));
    return hasItTwice(merged) && ![base, ...sides].some(hasItTwice);
  };
  return splices.filter(isShared).find(isDoubled)?.added;
}

/** True for a correct merge of changes that meet, such as two insertions at one place that have a line in common. */
function interleavesChanges({ base, sides }: Texts, changes: readonly TextChange[], merged: string) {
  // The counts of words cannot tell one change from the same change in another place.
  const hasSeparateChanges = changes.every((one) => changes.some((other) => meets(one, other)) || shows(merged, one));

  // A change that several sides made counts for only one of them.
  const unique = distinctSplices(changes);
  const changesOf = (side: number) => unique.filter(({ sibling }) => sibling === side);
  const edited = sides.map((_, side) => applySplices(base, changesOf(side))).filter((side) => side !== base);
  return hasSeparateChanges && edited.length > 0 && combinesEdits(base, edited, merged, tokensOf);
}

/** A final newline is not a change. Without `result`, only the changes are listed. */
export function findTextChanges(ancestor: string, siblings: readonly string[], result?: string): TextChanges {
  const texts = { base: terminated(ancestor), sides: siblings.map(terminated) };
  const { base, sides } = texts;
  const splices = sides.flatMap((side, sibling) => diffText(base, side).map((splice) => ({ ...splice, sibling })));
  const changes = splices.map((splice) => describeChange(texts, splice, splices));
  if (result === undefined) return { changes };

  const merged = terminated(result);
  const unique = distinctSplices(splices);
  const isApplied =
    !changes.some(({ isContested }) => isContested) &&
    [unique, unique.toReversed()].some((order) => applySplices(base, order) === merged);
  const repeatedInsertion = findRepeatedInsertion(texts, splices, merged);
  if (repeatedInsertion === undefined && (isApplied || interleavesChanges(texts, changes, merged)))
    return { changes, isCombined: true };

  const losses = findLosses(texts, changes, merged);
  return {
    changes: changes.map((change, i) => ({ ...change, loss: losses[i] })),
    missingWord: findMissingWord(texts, splices, merged),
    repeatedLine: findRepeatedLine(texts, merged),
    repeatedInsertion,
  };
}
