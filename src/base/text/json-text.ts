// Parses user-written JSON. Reports errors by line and column, and detects data that JSON.parse would round or drop.
import { type JSONPath, type JSONVisitor, type ParseErrorCode, printParseErrorCode, visit } from 'jsonc-parser';
import type { ErrorCode } from '../error-code';
import { LabError, thrownMessage } from '../lab-error';
import { parsesLosslessly } from './json-number';
import type { PathLocator } from './locator';

/** A number literal that changes when parsed and serialised again, such as 1.10, which becomes 1.1. */
interface ChangedNumber {
  readonly written: string;
  readonly becomes: string;
  /** The position, such as `line 3, column 14`. */
  readonly at: string;
}

interface DataLoss {
  readonly at: string;
  /** Describes the loss, as a clause for an error message. */
  readonly what: string;
  readonly advice: string;
}

export interface JsonText {
  readonly value: unknown;
  readonly where: PathLocator;
  /** The first data loss: a number too precise for a double, or a duplicate field name. */
  readonly lost: DataLoss | undefined;
  /** The first number whose formatting changes, such as 1.10 to 1.1. */
  readonly respelt: ChangedNumber | undefined;
}

/** Deep enough for real data; prevents a stack overflow in the parser. */
export const MAX_DEPTH = 1000;

/** Throws LabError `bad-json` with the line and column. A number that is not `isExact` counts as lost. */
export function parseJson(text: string, isExact = parsesLosslessly): JsonText {
  let lost: DataLoss | undefined;
  let respelt: ChangedNumber | undefined;
  /** The field names seen so far in each enclosing object. */
  const names: Set<string>[] = [];

  let depth = 0;
  const enterNesting = (line: number, column: number): void => {
    if (++depth > MAX_DEPTH)
      throw jsonError(positionText(line, column), `brackets are nested more than ${MAX_DEPTH} deep`);
  };

  visit(
    text,
    {
      onError(code, offset, length, line, column) {
        throw jsonError(positionText(line, column), describeJsonError(code, text.slice(offset, offset + length)));
      },
      onObjectBegin(_offset, _length, line, column) {
        enterNesting(line, column);
        names.push(new Set());
      },
      onArrayBegin: (_offset, _length, line, column) => enterNesting(line, column),
      onArrayEnd: () => void depth--,
      onObjectEnd() {
        depth--;
        names.pop();
      },
      onObjectProperty(name, _offset, _length, line, column) {
        const known = names.at(-1);
        if (known?.has(name) === true && lost === undefined)
          lost = duplicateFieldLoss(name, positionText(line, column));
        known?.add(name);
      },
      onLiteralValue(value: unknown, offset, length, line, column) {
        if (typeof value !== 'number') return;
        const written = text.slice(offset, offset + length);
        if (String(value) === written) return;
        const changed = { written, becomes: JSON.stringify(value), at: positionText(line, column) };
        if (isExact(written)) respelt ??= changed;
        else lost ??= roundingLoss(changed);
      },
    },
    { disallowComments: true },
  );

  return { value: parseNatively(text), where: (path) => positionOf(text, path), lost, respelt };
}

/** Like `parseJson`, but also throws LabError `bad-json` if data would be rounded or dropped. */
export function parseExactJson(text: string, isExact = parsesLosslessly): JsonText {
  const json = parseJson(text, isExact);
  if (json.lost !== undefined) throw jsonError(json.lost.at, `${json.lost.what}: ${json.lost.advice}`);
  return json;
}

/** Like `parseExactJson`, but throws a LabError with the given code and message prefix. */
export function parseJsonFile(text: string, code: ErrorCode, refusal: string, isExact = parsesLosslessly): JsonText {
  try {
    return parseExactJson(text, isExact);
  } catch (thrown) {
    throw new LabError(code, `${refusal} at ${thrownMessage(thrown)}.`, { cause: thrown });
  }
}

// The visitor above finds positions but is lenient, so JSON.parse has the final say on validity.
function parseNatively(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (thrown) {
    throw new LabError('bad-json', thrownMessage(thrown), { cause: thrown });
  }
}

const duplicateFieldLoss = (name: string, at: string): DataLoss => ({
  at,
  what: `${JSON.stringify(name)} appears twice in one object, and only the last would count`,
  advice: 'remove one',
});

const roundingLoss = ({ written, becomes, at }: ChangedNumber): DataLoss => ({
  at,
  what:
    becomes === 'null'
      ? `${written} is too large for a number`
      : `${written} exceeds number precision and would become ${becomes}`,
  advice: `write it as text, "${written}"`,
});

/** Returns the line and column of `path`, or of its deepest existing ancestor if the path is missing. */
function positionOf(text: string, path: readonly PropertyKey[]): string {
  let deepest = -1;
  let place = positionText(0, 0);
  const visitPath = (here: JSONPath, line: number, column: number): boolean => {
    const leadsThere = here.length <= path.length && here.every((part, i) => part === path[i]);
    if (leadsThere && here.length > deepest) {
      deepest = here.length;
      place = positionText(line, column);
    }
    return leadsThere;
  };
  const visitContainer: JSONVisitor['onObjectBegin'] = (_offset, _length, line, column, here) =>
    visitPath(here(), line, column);
  visit(text, {
    onObjectBegin: visitContainer,
    onObjectEnd: noop,
    onArrayBegin: visitContainer,
    onArrayEnd: noop,
    onObjectProperty: (name, _offset, _length, line, column, here) => void visitPath([...here(), name], line, column),
    onLiteralValue: (_value, _offset, _length, line, column, here) => void visitPath(here(), line, column),
  });
  return place;
}

/** An empty end callback. Without one, the parser would not notice where a skipped object or array ends. */
const noop = (): void => undefined;

const positionText = (line: number, column: number): string => `line ${line + 1}, column ${column + 1}`;

const jsonError = (at: string, why: string): LabError => new LabError('bad-json', `${at}: ${why}`);

const MAX_QUOTED_CHARACTERS = 20;

/** Turns the parser's `CommaExpected` into “comma expected”, and adds the token at which it stopped. */
function describeJsonError(code: ParseErrorCode, token: string): string {
  const cause = printParseErrorCode(code).replace(/\B[A-Z]/g, ' $&');
  return `${cause.toLowerCase()} at ${token === '' ? 'the end' : `“${token.slice(0, MAX_QUOTED_CHARACTERS)}”`}`;
}

/** Like `JSON.parse`, but returns undefined for invalid JSON. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
