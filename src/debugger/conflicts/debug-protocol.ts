// What the page and the server of `ringside-lab debug` send each other. Each request is a POST to `debug/NAME`.
import { z } from 'zod';
import type { SharedConflict } from './checker/conflict-link';
import type { TestProject } from './copied-test/test-command';

export const TOKEN_PARAMETER = 'token';

/** The response to `status`, which waits while the module still has the request's `revision`. */
export interface ModuleStatus {
  /** Rises when the conflict file or a file that the module imports is saved. */
  readonly revision: number;
  /** The module's path, as on the command line. */
  readonly path: string;
  /** Its folder, from the command's. Empty, or ends in a slash. */
  readonly folder: string;
  readonly source: string;
  readonly project: TestProject | undefined;
  /** The `tsconfig.json` with which it is loaded, unless that is the one in the command's folder. */
  readonly tsconfig: string | undefined;
  /** The call of `--call`. */
  readonly call: string | undefined;
  /** The data of the conflict file, if the command line names one. */
  readonly conflict: SharedConflict | undefined;
  /** The model of `--model`, unless `conflict` has it. */
  readonly model: SharedConflict['model'];
  /** Set if the conflicts come from a database or its export. It changes with the response to `export`. */
  readonly exportId: string | undefined;
  /** Why the conflict file cannot be read any more. */
  readonly conflictError: string | undefined;
}

export const statusRequestSchema = z.strictObject({ revision: z.int().optional() });

/** The body of `run` and `check`. It has no place for code. The checker validates the values. */
export const dataRequestSchema = z.strictObject({
  base: z.json().optional(),
  siblings: z.array(z.json()),
  expected: z.json().optional(),
  model: z.looseObject({ edits: z.never().optional(), invariant: z.never().optional() }).optional(),
  /** Adds the conflict file's `edits` and `invariant` to the model. They run in the sandbox. */
  usesFileCode: z.boolean().optional(),
});

/** The body of `list`, which judges each conflict. */
export const listRequestSchema = dataRequestSchema.pick({ model: true, usesFileCode: true }).extend({
  conflicts: z.array(
    z.strictObject({
      key: z.string(),
      base: z.unknown().optional(),
      siblings: z.array(z.unknown()),
      incomplete: z.string().optional(),
    }),
  ),
});

/** A response has `undefined` for each deletion, which JSON would lose. */
const ABSENT = 'absent';

export const responseText = (value: unknown): string =>
  JSON.stringify(value, (_, part) => (part === undefined ? { $js: ABSENT } : part));

function restoreUndefined(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(restoreUndefined);
  if ('$js' in value && value.$js === ABSENT) return undefined;
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, restoreUndefined(part)]));
}

export const parseResponse = (text: string): unknown => restoreUndefined(JSON.parse(text));
