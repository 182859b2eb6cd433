// Parses a JSON file and validates it against a schema, with errors that name the line, the field and the cause.
import type { z } from 'zod';
import type { ErrorCode } from '../error-code';
import { LabError } from '../lab-error';
import { issueText } from './exact-object';
import { parseJsonFile } from './json-text';
import type { PathLocator } from './locator';

/** Throws a validation error for the value at `path`. */
export type RejectAt = (path: readonly PropertyKey[], message: string) => never;

/** Creates a function that throws validation errors. `invalid` is the message prefix, such as "Invalid script". */
export const createErrorThrower =
  (code: ErrorCode, invalid: string, where: PathLocator): RejectAt =>
  (path, message) => {
    const place = where(path);
    throw new LabError(code, `${invalid}${place === '' ? '' : ` at ${place}`}: ${message}.`);
  };

/**
 * Validates `given` and returns the parsed value. On failure, calls `reject` with one issue. A wrong format or version
 * is reported first, then an unknown field, because these often cause the other issues. `message` is a clause about
 * `field`, such as "must be a list". `field` is undefined if the issue concerns the whole value or an unknown field.
 */
export function validate<Schema extends z.ZodType>(
  schema: Schema,
  given: unknown,
  reject: (path: readonly PropertyKey[], message: string, field: string | undefined, issue: z.core.$ZodIssue) => never,
): z.output<Schema> {
  const parsed = schema.safeParse(given);
  if (parsed.success) return parsed.data;
  const { issues } = parsed.error;
  const issue = (issues.find(({ path }) => path[0] === 'format' || path[0] === 'version') ??
    issues.find(({ code }) => code === 'unrecognized_keys') ??
    issues[0]) as z.core.$ZodIssue;
  if (issue.code === 'unrecognized_keys')
    return reject([...issue.path, ...issue.keys.slice(0, 1)], issue.message, undefined, issue);
  const field = issue.path.findLast((name) => typeof name === 'string');
  const isQuotedVersion = issue.path[0] === 'version' && typeof Object(given).version === 'string';
  return reject(issue.path, isQuotedVersion ? 'must be a number, without quotes' : issueText(issue), field, issue);
}

/**
 * Parses a JSON file and validates it against `schema`. `invalid` is the prefix of error messages. `otherFormat`
 * replaces the whole message if the file is of another kind.
 */
export function parseFile<Schema extends z.ZodType>(
  text: string,
  schema: Schema,
  code: ErrorCode,
  invalid: string,
  otherFormat?: string,
): z.output<Schema> {
  const { value, where } = parseJsonFile(text, code, invalid);
  return validate(schema, value, (path, message, field) => {
    if (otherFormat !== undefined && (path.length === 0 || path[0] === 'format')) throw new LabError(code, otherFormat);
    throw new LabError(code, `${invalid} at ${where(path)}${field === undefined ? '' : ` (“${field}”)`}: ${message}.`);
  });
}

/** Returns a file's kind, such as `result` for `ringside-result`, even if the rest of the text is damaged. */
export const formatOf = (text: string): string | undefined => /"format"\s*:\s*"ringside-([a-z]{1,20})"/.exec(text)?.[1];
