// Validates the input of a merge check, whether it comes from a file, the page or a test.

import { z } from 'zod';
import { LabError } from '../../../base/lab-error';
import { exactObject } from '../../../base/text/exact-object';
import { declaredSignature, parseSignature, withSignature } from '../../../base/text/merge-signature';
import { validate } from '../../../base/text/parse-file';
import type { Conflict } from '../model/field';
import { type ModelSpec, modelSchema, sourceSchema, type UserFunction } from '../model/model-spec';

export interface MergeCheckInput {
  /** The siblings' common ancestor, as JSON. Omit it if there is none. */
  readonly base?: unknown;
  /** Two or more concurrent JSON values. Undefined stands for a deletion. */
  readonly siblings: readonly unknown[];
  /** Runs in the sandbox. Required unless the options name a module. */
  readonly mergeFunction?: UserFunction | undefined;
  /** Such as `(local, remote, base)` or `rxdb`. Inferred for a module; otherwise the default is `(base, siblings)`. */
  readonly signature?: string | undefined;
  readonly model?: ModelSpec<UserFunction> | undefined;
  /** The number of conflicts to generate. Default 1,000. */
  readonly conflicts?: number | undefined;
}

export interface MergeCheck extends Conflict {
  /** The function's source. A comment in it declares the signature, if the user gave one. */
  readonly mergeFunction: string | undefined;
  readonly signature: string | undefined;
  readonly model: ModelSpec;
  readonly conflicts: number;
}

const MAX_VALUE_LENGTH = 16_000;
const MAX_DEPTH = 32;

const isShallow = (value: unknown, depth = 0): boolean =>
  typeof value !== 'object' ||
  value === null ||
  (depth < MAX_DEPTH && Object.values(value).every((part) => isShallow(part, depth + 1)));

const valueSchema = z
  .custom((value) => isShallow(value), `must be nested at most ${MAX_DEPTH} levels deep`)
  .pipe(z.json('must be JSON'))
  .refine(
    (value) => JSON.stringify(value).length <= MAX_VALUE_LENGTH,
    `must be at most ${MAX_VALUE_LENGTH} characters of JSON; a few items per list are enough`,
  )
  .optional();

const checkSchema = exactObject('property', {
  base: valueSchema,
  siblings: z
    .array(valueSchema, 'must be an array of the concurrent values')
    .min(2, 'must have at least 2 values')
    .max(32, 'must have at most 32 values'),
  mergeFunction: sourceSchema.optional(),
  signature: z
    .string()
    .refine(
      (text) => parseSignature(text) !== undefined,
      'must be rxdb, watermelondb, pouchdb, or list the arguments, such as "(local, remote, base) => { merged }"',
    )
    .optional(),
  model: modelSchema.default({}),
  conflicts: z.int().min(100).max(100_000).default(1000),
});

const parse = <T>(schema: z.ZodType<T>, input: unknown, name: string): T =>
  validate(schema, input, (_path, message, _field, issue) => {
    throw new LabError('bad-arguments', `Invalid ${issue.path.join('.') || name}: ${message}.`);
  });

/** Throws LabError `bad-arguments`. */
export function parseMergeCheck(input: unknown): MergeCheck {
  const { base, signature, mergeFunction, ...rest } = parse(checkSchema, input, 'input');
  const source = signature === undefined || !mergeFunction ? mergeFunction : withSignature(mergeFunction, signature);
  return { ...rest, base, mergeFunction: source, signature: declaredSignature(source ?? '') ?? signature };
}

/** Throws LabError `bad-arguments`. */
export const parseModel = (input: unknown): ModelSpec => parse(modelSchema, input, 'model');
