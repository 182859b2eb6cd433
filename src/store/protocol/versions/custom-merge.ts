// The interface of a user-defined merge function, which replaces the built-in three-way merge.
import type { Reason } from '#base/reasons.ts';
import type { OptionalJson } from './three-way';

export interface MergeError {
  /** The error message, without a final full stop. */
  readonly message: string;
  /** The line in the function's source, counted from 1. */
  readonly line: number | undefined;
  /** The structured reason behind `message`. Needed only if the error can reach a trace. */
  readonly reasonData?: Reason;
}

export type CustomMergeResult =
  { readonly ok: true; readonly value: OptionalJson } | { readonly ok: false; readonly error: MergeError };

/** Merges siblings that descend from `base`; undefined means deleted or absent. Must be deterministic. */
export type CustomMerge = (base: OptionalJson, siblings: readonly OptionalJson[]) => CustomMergeResult;

export const formatMergeError = ({ message, line }: MergeError): string =>
  line === undefined ? message : `line ${line}: ${message}`;
