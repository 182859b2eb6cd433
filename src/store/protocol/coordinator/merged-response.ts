// With `conflicts: 'merge'`, merges siblings into one value for the client's response and traces the result.
import { describeReason, reasonFor } from '#base/reasons.ts';
import { type Core, trace } from '../core';
import { summarise, type ValueSummary } from '../value';
import type { MergeError } from '../versions/custom-merge';
import type { SiblingMerge } from '../versions/merged-siblings';
import type { OptionalJson, PathConflict } from '../versions/three-way';
import type { MergeConflict } from '../versions/version-events';
import type { CoordinatedRequest } from './coordinated-request';
import type { MergedResponse } from './outcome';

/** Size limits for the SiblingsMerged event. */
const MAX_TRACED_CONFLICTS = 20;
const MAX_PREVIEW_LENGTH = 60;
const MAX_ERROR_LENGTH = 300;

/** Merges the request's siblings into one value. Returns undefined if there are no siblings or the merge fails. */
export function mergeForResponse(core: Core, { request, key, result }: CoordinatedRequest): MergedResponse | undefined {
  const merge = result === undefined ? undefined : core.versioning.mergeSiblings(result);
  if (result === undefined || merge === undefined) return undefined;
  const response = merge.outcome === 'merged' ? { value: merge.value } : undefined;
  trace(core, {
    kind: 'SiblingsMerged',
    request,
    key,
    outcome: merge.outcome,
    ancestor: merge.ancestors,
    merged: result.siblings.map(({ dot }) => dot),
    value: response?.value === undefined ? undefined : summarise(response.value),
    conflicts: tracedConflictsOf(merge),
    ...(merge.outcome === 'failed' && mergeFailureFields(merge.error)),
  });
  return response;
}

function mergeFailureFields({ line, message, reasonData: cause = reasonFor('error', message) }: MergeError) {
  const reasonData = reasonFor('merge-failed', line ?? null, cause);
  return { problem: describeReason(reasonData).slice(0, MAX_ERROR_LENGTH), reasonData };
}

export const mergedSummaryField = (
  merged: MergedResponse | undefined,
): { readonly merged?: { readonly value: ValueSummary | undefined } } =>
  merged === undefined ? {} : { merged: { value: merged.value === undefined ? undefined : summarise(merged.value) } };

const tracedConflictsOf = (merge: SiblingMerge): MergeConflict[] =>
  merge.outcome === 'conflict' ? merge.disagreements.slice(0, MAX_TRACED_CONFLICTS).map(summariseConflict) : [];

const summariseConflict = ({ path, ours, theirs }: PathConflict): MergeConflict => ({
  path: truncate(path),
  ours: previewJson(ours),
  theirs: previewJson(theirs),
});

const previewJson = (part: OptionalJson): string | undefined =>
  part === undefined ? undefined : truncate(JSON.stringify(part));

const truncate = (text: string): string =>
  text.length > MAX_PREVIEW_LENGTH ? `${text.slice(0, MAX_PREVIEW_LENGTH - 1)}…` : text;
