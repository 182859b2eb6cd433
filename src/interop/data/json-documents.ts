// Parses JSON and JSON Lines. Numbers that would lose digits when parsed as doubles become strings.
import { errorMessageOf, LabError, thrownMessage } from '../../base/lab-error';
import { parsesLosslessly } from '../../base/text/json-number';
import { parseJson, tryParseJson } from '../../base/text/json-text';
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
  const { exact, notes } = quoteLongNumbers(text);
  const lines = parseJsonLines(exact, expectsLines, maxLines);
  if (lines !== undefined) return { isLines: true, documents: lines, notes };
  try {
    const { value, lost } = parseJson(exact);
    if (lost !== undefined) notes.push(`At ${lost.at}, ${lost.what}.`);
    return { isLines: false, documents: [{ location: 'line 1', value }], notes };
  } catch (thrown) {
    throw new LabError('bad-data', `invalid JSON at ${thrownMessage(thrown)}`, { cause: thrown });
  }
}

/** Returns undefined if the text is not JSON or if parsing would lose information. */
export function tryParseExactJson(text: string): PlainValue | undefined {
  try {
    const { value, lost } = parseJson(text);
    return lost === undefined ? (value as PlainValue) : undefined;
  } catch {
    return undefined;
  }
}

export const longNumberNote = (example: string): string =>
  `Numbers that would lose precision, such as ${example}, are read as text.`;

/** Quotes numbers that would lose precision, such as 64-bit database ids. */
function quoteLongNumbers(text: string): { readonly exact: string; readonly notes: string[] } {
  const notes: string[] = [];
  const exact = text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g, (found) => {
    if (found.startsWith('"') || found.length < 16 || parsesLosslessly(found)) return found;
    notes[0] ??= longNumberNote(found);
    return `"${found}"`;
  });
  return { exact, notes };
}

/** Returns undefined for ordinary JSON. JSON Lines has a complete value on the first line, followed by more lines. */
function parseJsonLines(text: string, expectsLines: boolean, maxLines: number): readonly Located[] | undefined {
  const lines = text.split(/\r\n|\r|\n/).map((line, i) => ({ line, location: `line ${i + 1}` }));
  const filled = lines.filter(({ line }) => line.trim() !== '');
  const [first, second] = filled;
  if (first === undefined) return undefined;
  const isLines = isValidJson(first.line) ? expectsLines || second !== undefined : expectsLines && !isValidJson(text);
  if (!isLines) return undefined;
  if (filled.length > maxLines) return rejectData(`it has more than ${maxLines.toLocaleString('en')} lines: split it`);
  return filled.map(({ line, location }) => {
    const value = tryParseJson(line);
    if (value !== undefined) return { location, value };

    const cause = errorMessageOf(() => parseJson(line))?.replace(/^line 1, /, '');
    return rejectData(`${location} is not valid JSON: “${line.trim().slice(0, 40)}” (${cause})`);
  });
}

/** Accepts JSON Lines whose last line is cut off, so that their reader can name that line. */
export function isJsonOrJsonLines(text: string): boolean {
  if (isValidJson(text)) return true;

  const lines = text.split(/[\r\n]/).filter((line) => line.trim() !== '');
  const isCutOff = lines.length > 1 && /^\s*[[{]/.test(lines.at(-1) ?? '');
  return (isCutOff ? lines.slice(0, -1) : lines).every(isValidJson);
}

const isValidJson = (text: string): boolean => tryParseJson(text) !== undefined;
