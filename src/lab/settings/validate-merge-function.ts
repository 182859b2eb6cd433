// Compiles a custom merge function before a cluster is created, so that invalid code is rejected early.
import { LabError } from '../../base/lab-error';
import { formatMergeError } from '../../protocol/versions/custom-merge';
import { validateMergeSource } from '../../sandbox/merge-function';

/** Rejects with LabError `bad-config`. */
export async function validateMergeFunction(mergeFunction: string): Promise<void> {
  const error = await validateMergeSource(mergeFunction);
  if (error !== undefined)
    throw new LabError('bad-config', `Invalid configuration: mergeFunction: ${formatMergeError(error)}.`);
}
