// Validates the input of a merge check, whether it comes from a file, the page or a test.

import { z } from 'zod';
import { REQUESTED_METADATA, withoutMetadata } from '#base/couchdb-revision.ts';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { exactObject } from '#base/text/exact-object.ts';
import { validate } from '#base/text/parse-file.ts';
import { declaredSignature, parseSignature, withSignature } from '#simulator/sandbox/merge-signature.ts';
import { encodeValue } from '#simulator/sandbox/value-codec.ts';
import type { Json } from '#store/protocol/value.ts';
import {
  MERGE_CODE_LIMITS,
  mergeCallSchema,
  mergeImportsSchema,
} from '#store/protocol/versions/merge-function-source.ts';
import { type Ancestry, readRevisions } from '../model/ancestry';
import { type Conflict, isObject } from '../model/field';
import { sideName } from '../model/intended';
import { type ModelSpec, modelSchema, sourceSchemaUpTo, type UserFunction } from '../model/model-spec';
import { untagUndefined } from '../model/tagged';

export interface MergeCheckInput {
  /** The siblings' common ancestor. Omit it if there is none. Values may contain Date, Map, Set and NaN. */
  readonly base?: unknown;
  /** Two or more concurrent values. Undefined stands for a deletion. */
  readonly siblings: readonly unknown[];
  /** Runs in the sandbox. Required unless the options name a module. */
  readonly mergeFunction?: UserFunction | undefined;
  /** The sources of the files that `mergeFunction` imports, by path, such as `./utils`. */
  readonly imports?: Readonly<Record<string, string>> | undefined;
  /** An expression such as `merge(local, remote, { base }).merged`. It runs in the sandbox, and overrides `signature`. */
  readonly call?: string | undefined;
  /** The correct result for the siblings in the given order. */
  readonly expected?: unknown;
  /** Such as `(local, remote, base)` or `rxdb`. The default is `(base, siblings)`, unless the function takes two sides. */
  readonly signature?: string | undefined;
  readonly model?: ModelSpec<UserFunction> | undefined;
  /** The number of conflicts to generate. Default 1,000. */
  readonly conflicts?: number | undefined;
}

/** Two siblings may also have the names that the debugger gives them. */
export type NamedSidesInput = Omit<MergeCheckInput, 'siblings'> & { readonly local: unknown; readonly remote: unknown };

/** Its values are tagged JSON. */
export interface MergeCheck extends Conflict, Pick<MergeCheckInput, 'imports' | 'call'> {
  /** Set if the siblings are revisions of a CouchDB document. */
  readonly ancestry?: Ancestry | undefined;
  /** The base and the siblings with their revision histories, from which `ancestry` can be found again. */
  readonly asWritten: Conflict;
  /** A tagged undefined expects a deletion or, if no side deleted the key, that the conflict is left unresolved. */
  readonly expected?: Json | undefined;
  readonly observed?: z.output<typeof observedSchema> | undefined;
  /** The function's source. A comment in it declares the signature, if the user gave one. */
  readonly mergeFunction: string | undefined;
  readonly signature: string | undefined;
  readonly model: ModelSpec;
  readonly conflicts: number;
}

/** In characters of JSON, for each version. The search merges thousands of variations, so its limit is lower. */
const MAX_JUDGED_LENGTH = 2 ** 20;
const MAX_SEARCHED_LENGTH = 16_000;
/** A merge may be longer than each of its inputs. */
export const MAX_RESULT_LENGTH = 3 * MAX_JUDGED_LENGTH;
const MAX_DEPTH = 32;

const isShallow = (value: unknown, depth = 0): boolean =>
  typeof value !== 'object' ||
  value === null ||
  (depth < MAX_DEPTH && Object.values(value).every((part) => isShallow(part, depth + 1)));

const taggedSchema = z
  .custom((value) => isShallow(value), `must be nested at most ${MAX_DEPTH} levels deep`)
  .transform((value, context) => {
    try {
      return encodeValue(value);
    } catch (thrown) {
      context.addIssue(thrownMessage(thrown));
      return z.NEVER;
    }
  });

const valueSchema = taggedSchema.transform(untagUndefined).optional();

const outcomeSchema = z.union([
  z.object({ error: z.string(), declinedWith: taggedSchema.optional() }),
  z
    .object({
      value: taggedSchema.optional(),
      nowMs: z.number().optional(),
      flaw: z.string().optional(),
      localTime: z.string().optional(),
    })
    .transform(({ value, ...rest }) => ({ value, ...rest })),
]);

/** What a module returned in both argument orders. The page draws it, because it cannot run the module. */
export const observedSchema = z.object({ call: z.string(), results: z.tuple([outcomeSchema, outcomeSchema]) });

const checkSchema = exactObject('property', {
  base: valueSchema,
  siblings: z
    .array(valueSchema, 'must be an array of the concurrent values, unless you give local and remote')
    .min(2, 'must have at least 2 values')
    .max(32, 'must have at most 32 values'),
  mergeFunction: sourceSchemaUpTo(MERGE_CODE_LIMITS.sourceLength).optional(),
  imports: mergeImportsSchema.optional(),
  call: mergeCallSchema.optional(),
  expected: taggedSchema.optional(),
  observed: observedSchema.optional(),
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

/** `nameOf` turns the dotted path of an invalid part into the name by which the user knows it. */
const parse = <T>(schema: z.ZodType<T>, input: unknown, nameOf: (path: string) => string): T =>
  validate(schema, input, (_path, message, _field, issue) => {
    throw new LabError('bad-arguments', `Invalid ${nameOf(issue.path.join('.'))}: ${message}.`);
  });

const hasNamedSides = (input: unknown): input is Readonly<Record<string, Json>> =>
  isObject(input) && ('local' in input || 'remote' in input);

/** Turns `local` and `remote` into `siblings`. */
function withSiblings(input: unknown): unknown {
  if (!hasNamedSides(input)) return input;

  const { local, remote, ...rest } = input;
  if ('local' in input && 'remote' in input && !('siblings' in input)) return { ...rest, siblings: [local, remote] };
  throw new LabError('bad-arguments', 'Invalid input: give either both local and remote, or siblings.');
}

/** The length of the longest version, in characters of JSON. */
export const sizeOf = ({ base, siblings }: Conflict): number =>
  Math.max(...[base, ...siblings].map((one) => JSON.stringify(withoutMetadata(one, REQUESTED_METADATA))?.length ?? 0));

export const isTooLarge = (conflict: Conflict): boolean => sizeOf(conflict) > MAX_JUDGED_LENGTH;
export const isSearchable = (conflict: Conflict): boolean => sizeOf(conflict) <= MAX_SEARCHED_LENGTH;

/** Throws LabError `bad-arguments`. */
export function requireSearchable(conflict: Conflict): void {
  if (!isSearchable(conflict))
    throw new LabError(
      'bad-arguments',
      `This conflict is too large for the search, which takes at most ${MAX_SEARCHED_LENGTH} characters of JSON for each version. Keep a few items of each list, or judge only this conflict with --own.`,
    );
}

/** Throws LabError `bad-arguments`. */
export function parseMergeCheck(input: unknown): MergeCheck {
  const nameOf = (path: string) =>
    hasNamedSides(input) ? path.replace(/^siblings\.(\d)/, (_, side) => sideName(Number(side))) : path;
  const parsed = parse(checkSchema, withSiblings(input), (path) => nameOf(path) || 'input');

  const { base, signature, mergeFunction, ...rest } = parsed;
  const source = signature === undefined || !mergeFunction ? mergeFunction : withSignature(mergeFunction, signature);
  const asWritten = { base, siblings: rest.siblings };
  if (isTooLarge(asWritten))
    throw new LabError('bad-arguments', 'This document is too large to judge: a version has more than 1 MB of JSON.');

  return {
    ...rest,
    ...readRevisions(asWritten),
    asWritten,
    mergeFunction: source,
    signature: declaredSignature(source ?? '') ?? signature,
  };
}

/** Throws LabError `bad-arguments`. */
export const parseModel = (input: unknown): ModelSpec => parse(modelSchema, input, (path) => path || 'model');
