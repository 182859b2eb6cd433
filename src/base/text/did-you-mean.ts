// "Did you mean" suggestions for misspelt fields, script steps, settings and options.
import { closestMatch } from 'leven';

/** Shorter words are not checked for typos, because too many would match: `set` is not a typo of `get`. */
const MIN_TYPO_LENGTH = 4;

/** Returns the word in `known` that `given` probably means, or undefined if none is close. */
export function suggestWord(given: string, known: readonly string[]): string | undefined {
  const word = normaliseWord(given);
  if (word === '') return undefined;
  const byFolded = new Map(known.map((one) => [normaliseWord(one), one]));
  const near = byFolded.get(word) ?? byFolded.get(correctTypo(word, [...byFolded.keys()]) ?? '');
  return near ?? expandAbbreviation(word, byFolded);
}

/** Returns ` (did you mean 'runFor'?)`, or an empty string. */
export function didYouMean(given: string, known: readonly string[]): string {
  const meant = suggestWord(given, known);
  return meant === undefined ? '' : ` (did you mean '${meant}'?)`;
}

/** Normalises case and separators, so that `runfor`, `run-for` and `RunFor` match. */
const normaliseWord = (word: string): string => word.toLowerCase().replace(/[-_\s]/g, '');

const correctTypo = (word: string, known: string[]): string | undefined =>
  word.length < MIN_TYPO_LENGTH
    ? undefined
    : closestMatch(word, known, { maxDistance: word.length < 8 ? 2 : Math.floor(word.length / 3) });

/** Expands `ctx` to `context`: finds the word that has the same first letter and contains `word` as a subsequence. */
function expandAbbreviation(word: string, byFolded: ReadonlyMap<string, string>): string | undefined {
  if (word.length < 2) return undefined;
  const isAbbreviationOf = (long: string): boolean => {
    let at = 0;
    for (const letter of long) if (letter === word[at]) at++;
    return long[0] === word[0] && at === word.length;
  };
  const found = [...byFolded].filter(([long]) => isAbbreviationOf(long));
  // Prefer a one-letter typo to an abbreviation: `kil` means `kill`, not `killDatacenter`.
  const closest = found.length > 1 ? found.filter(([long]) => long.length === word.length + 1) : found;
  return closest.length === 1 ? closest[0]?.[1] : undefined;
}
