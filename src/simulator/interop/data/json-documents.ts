// Parses JSON and JSON Lines. Numbers that would lose digits when parsed as doubles become strings.
import { errorMessageOf, LabError, thrownMessage, tryIgnoringLabError } from '#base/lab-error.ts';
import { isSafeInData, quoteLongNumbers } from '#base/text/json-number.ts';
import { parseExactJson, parseJson, tryParseJson } from '#base/text/json-text.ts';
import { filledLines, type Line } from '#base/text/lines.ts';
import type { PlainValue } from '../../lab/api/lab-api';
import { MAX_ENTRIES, rejectData } from './data-file';
import type { Located } from './records';

export interface JsonDocuments {
  readonly isLines: boolean;
  /** One document for JSON; one per line for JSON Lines. */
  readonly documents: readonly Located[];
  readonly notes: readonly string[];
}

/** Throws LabError `bad-data`. */
export function parseJsonDocuments(text: string, expectsLines = false, maxLines = MAX_ENTRIES): JsonDocuments {
  const notes: string[] = [];
  if (isJsonLines(text, expectsLines))
    return { isLines: true, documents: parseJsonLines(text, maxLines, notes), notes };

  try {
    const { value, lost } = parseJson(quoteLongNumbers(text, notes));
    if (lost !== undefined) notes.push(`At ${lost.at}, ${lost.what}.`);
    return { isLines: false, documents: [{ location: 'line 1', value }], notes };
  } catch (thrown) {
    // The added quotes have moved the columns.
    const cause = errorMessageOf(() => parseJson(text)) ?? thrownMessage(thrown);
    throw new LabError('bad-data', `invalid JSON at ${cause}`, { cause: thrown });
  }
}

/**
 * Parses a value that may be JSON, such as a cell. Returns undefined if it is not, or if parsing would lose a field.
 * `notes` and `isExact` are as for `quoteLongNumbers`.
 */
export function tryParseJsonValue(text: string, notes: string[], isExact = isSafeInData): PlainValue | undefined {
  const found: string[] = [];
  const json = tryIgnoringLabError(() => parseExactJson(quoteLongNumbers(text, found, isExact)));
  if (json === undefined || (found.length > 0 && !isValidJson(text))) return undefined;

  if (notes.length === 0) notes.push(...found);
  return json.value as PlainValue;
}

/** JSON Lines has a complete value on the first line, followed by more lines. */
function isJsonLines(text: string, expectsLines: boolean): boolean {
  const [first, second] = filledLines(text);
  if (first === undefined) return false;
  if (second === undefined) return expectsLines;
  return isValidJson(first.text) || (expectsLines && !isValidJson(text));
}

function parseJsonLines(text: string, maxLines: number, notes: string[]): readonly Located[] {
  const lines: Line[] = [];
  for (const line of filledLines(text))
    if (lines.push(line) > maxLines) rejectData(`it has more than ${maxLines.toLocaleString('en')} lines: split it`);

  return lines.map(({ text, number }) => {
    const location = `line ${number}`;
    const value = tryParseJson(quoteLongNumbers(text, notes));
    if (value !== undefined) return { location, value };

    const cause = errorMessageOf(() => parseJson(text))?.replace(/^line 1, /, '');
    return rejectData(`${location} is not valid JSON: “${text.trim().slice(0, 40)}” (${cause})`);
  });
}

/** Accepts JSON Lines whose last line is cut off, so that their reader can name that line. */
export function isJsonOrJsonLines(text: string): boolean {
  if (isValidJson(text)) return true;

  let validLines = 0;
  let isCutOff = false;
  for (const line of filledLines(text)) {
    if (isCutOff) return false;

    if (isValidJson(line.text)) validLines++;
    else if (validLines > 0 && /^\s*[[{]/.test(line.text)) isCutOff = true;
    else return false;
  }
  return true;
}

const isValidJson = (text: string): boolean => tryParseJson(text) !== undefined;
