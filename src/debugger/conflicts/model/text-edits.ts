// Three-way comparison of text, by lines or, for a single line, by words.

export const separatorOf = (texts: readonly string[]): string => (texts.some((one) => one.includes('\n')) ? '\n' : ' ');
export const splitLinesOrWords = (text: string, separator: string): string[] =>
  text === '' ? [] : text.split(separator);

export const hasLines = (value: unknown): boolean => typeof value === 'string' && /\n./s.test(value);
export const withoutFinalNewline = (text: string): string => text.replace(/\r?\n$/, '');

const countConflicts = (text: string): number => text.match(/<{7}.*?={7}.*?>{7}/gs)?.length ?? 0;

/** True if `merged` has conflict markers, as git writes them, beyond those that the inputs already had. */
export const hasNewMarkers = (inputs: readonly string[], merged: string): boolean =>
  merged.includes('<<<<<<<') && inputs.every((text) => countConflicts(text) < countConflicts(merged));

const MARKED_LINES = /^<{7}.*\r?\n([\s\S]*?)(?:^\|{7}[\s\S]*?)?^={7,}\r?\n([\s\S]*?)^>{7}.*\r?\n?/gm;
const MARKED_WORDS = /<{7} ?(.*?) ?={7} ?(.*?) ?>{7}/gs;

/** The two texts that result from taking the first, or the second, alternative of every conflict. */
export const markedAlternatives = (merged: string): readonly string[] =>
  ['$1', '$2'].map((part) => merged.replace(MARKED_LINES, part).replace(MARKED_WORDS, part));

interface TextEdit {
  readonly added: readonly string[];
  readonly removed: readonly string[];
  /** Indexes of the base's lines or words that were removed. An insertion lies halfway between two indexes. */
  readonly positions: readonly number[];
}

function diffUnits(base: string, edited: string, separator: string): TextEdit {
  const before = splitLinesOrWords(base, separator);
  const after = splitLinesOrWords(edited, separator);
  const inserted = after.flatMap((unit, i) => {
    const previous = after.slice(0, i).findLast((one) => before.includes(one));
    return before.includes(unit) ? [] : [(previous === undefined ? -1 : before.indexOf(previous)) + 0.5];
  });
  return {
    added: after.filter((unit) => !before.includes(unit)),
    removed: before.filter((unit) => !after.includes(unit)),
    positions: [...inserted, ...before.flatMap((unit, i) => (after.includes(unit) ? [] : [i]))],
  };
}

/** True if `merged` includes the edit. Compares by word, because a merge may combine two edits of one line. */
export function containsEdit(base: string, edited: string, merged: string): boolean {
  const { added, removed } = diffUnits(wordsOf(base).join(' '), wordsOf(edited).join(' '), ' ');
  const result = wordsOf(merged);
  if (added.length > 0) return added.every((word) => merged.includes(word));
  return removed.length > 0 && !removed.some((word) => result.includes(word));
}

const wordsOf = (text: string): readonly string[] => text.split(/\s+/).filter(Boolean);
const countIn = (words: readonly string[], word: string): number => words.filter((one) => one === word).length;

function isSubsequence(part: readonly string[], whole: readonly string[]): boolean {
  return whole.reduce((found, word) => found + Number(word === part[found]), 0) === part.length;
}

/** True if `merged` has exactly the words that remain after all of the edits, in each side's order. */
export function combinesEdits(base: string, edits: readonly string[], merged: string, split = wordsOf): boolean {
  const before = split(base);
  const sides = [...new Set(edits)].map(split);
  const result = split(merged);

  const hasRightCount = (word: string) => {
    const changes = sides.map((side) => countIn(side, word) - countIn(before, word));
    // Sides that make the same change may mean it once, or once each.
    const once = Math.max(0, ...changes) + Math.min(0, ...changes);
    const each = changes.reduce((sum, change) => sum + change);
    return [once, each].includes(countIn(result, word) - countIn(before, word));
  };
  const isInOrder = (side: readonly string[]) => {
    const surviving = side.filter((word) => countIn(result, word) >= countIn(side, word));
    return isSubsequence(surviving, result);
  };
  // An edit of whitespace or of the order alone leaves no trace in the counts.
  const changesWords = (side: readonly string[]) => side.toSorted().join() !== before.toSorted().join();
  const words = new Set([before, ...sides, result].flat());
  return sides.every(changesWords) && [...words].every(hasRightCount) && sides.every(isInOrder);
}

/** True if `merged` is the whole texts joined by punctuation. */
export function joinsTexts(texts: readonly string[], merged: string): boolean {
  let rest = merged;
  for (const text of [...new Set(texts)].sort((a, b) => b.length - a.length)) {
    if (text === '' || !rest.includes(text)) return false;
    rest = rest.replace(text, '\n');
  }
  return !/[\p{L}\p{N}]/u.test(rest);
}

/** True if `merged` could be a character-level merge of `texts`. */
export const isInterleaving = (merged: string, texts: string): boolean =>
  merged !== '' && [...merged].every((character) => texts.includes(character));

/** As in diff3, edits of the same or adjacent lines conflict, and either may win. */
export function editsOverlap(base: string, ours: string, theirs: string): boolean {
  const separator = separatorOf([base, ours, theirs]);
  const [a = [], b = []] = [ours, theirs].map((side) => diffUnits(base, side, separator).positions);
  return a.length === 0 || b.length === 0 || a.some((i) => b.some((j) => Math.abs(i - j) <= 1));
}

/** Describes what is wrong with the merge of two edited texts. Returns undefined if the merge is acceptable. */
export function findTextMergeProblem(base: string, ours: string, theirs: string, merged: string): string | undefined {
  if (ours === theirs) return merged === ours ? undefined : 'differs from the text that both siblings wrote';
  // Accept a result that contains both versions, as with concatenation.
  if (merged.includes(ours) && merged.includes(theirs) && ours !== '' && theirs !== '' && merged !== base)
    return undefined;
  const separator = separatorOf([base, ours, theirs]);
  const a = diffUnits(base, ours, separator);
  const b = diffUnits(base, theirs, separator);
  const result = splitLinesOrWords(merged, separator);
  if (editsOverlap(base, ours, theirs)) {
    const hasEdit =
      [ours, theirs].some((side) => merged === side || containsEdit(base, side, merged)) ||
      [...a.added, ...b.added].some((unit) => result.includes(unit)) ||
      (merged !== base && isInterleaving(merged, ours + theirs));
    return hasEdit ? undefined : 'contains neither of the two edits';
  }
  const removed = [...a.removed, ...b.removed];
  const lost = [
    ...a.added,
    ...b.added,
    ...splitLinesOrWords(base, separator).filter((unit) => !removed.includes(unit)),
  ].find((unit) => !result.includes(unit));
  if (lost !== undefined) return `lacks ${JSON.stringify(lost)}, although the siblings edited different places`;
  const restored = removed.find((unit) => result.includes(unit));
  return restored === undefined ? undefined : `still has ${JSON.stringify(restored)}, which a sibling removed`;
}
