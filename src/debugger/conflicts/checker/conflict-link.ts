// A conflict as a `check-merge` file, or as a link that opens that file in the conflict debugger.
import { stringifyData } from '#base/text/json-number.ts';
import { encodeLinkParameter } from '#simulator/lab/runs/run-link.ts';
import type { Conflict } from '../model/field';
import { UNDEFINED } from '../model/tagged';
import type { MergeCheck } from './check-input';

export const CONFLICT_PARAMETER = 'conflict';

export type SharedConflict = Conflict &
  Partial<Pick<MergeCheck, 'expected' | 'call' | 'model' | 'mergeFunction' | 'imports' | 'observed'>>;

export function conflictFile(shared: SharedConflict, indent?: number): string {
  const siblings = shared.siblings.map((one) => (one === undefined ? UNDEFINED : one));
  return stringifyData({ ...shared, siblings }, indent);
}

/** Throws LabError `long-link`. */
export const conflictLink = (page: string, shared: SharedConflict): string =>
  `${page}#debug-conflict&${encodeLinkParameter(CONFLICT_PARAMETER, conflictFile(shared))}`;
