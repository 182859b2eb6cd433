// Prepares the user's conflict and its result for the verdict, the table and the draft of a test.
import { withoutMetadata } from '#base/couchdb-revision.ts';
import { bodiesOf, hasMetadata } from '../model/ancestry';
import { withoutExtraFields, withoutIgnoredFields } from '../model/declarations';
import { type Conflict, ROOT, textOf } from '../model/field';
import { type JsonStrings, mapConflict } from '../model/json-strings';
import type { ModelSpec } from '../model/model-spec';
import { settleNotes } from '../values/notes';
import type { MergeOutcome } from './own-conflict';

/** Parses the fields that hold JSON text. A result that does not keep them as text gets a `flaw`. */
function readJsonText(conflict: Conflict, result: MergeOutcome, json: JsonStrings | undefined) {
  if (json === undefined) return { conflict, result };

  const parsed = mapConflict(conflict, json.parse);
  if ('error' in result) return { conflict: parsed, result };

  // If the whole value is JSON text, the function may return it parsed.
  const isText = json.names.includes(ROOT) || textOf(json.print(result.value)) === textOf(result.value);
  const flaw = isText ? result.flaw : 'the result has an array or object in place of JSON text';
  return { conflict: parsed, result: { ...result, value: json.parse(result.value), flaw } };
}

/**
 * Gives a conflict and its result the form in which they are judged: JSON text is parsed, and a document's metadata
 * and the differences that are only notes are taken out, as are the fields that the model excludes. `unsettled` is the
 * result with those differences and fields.
 */
export function readResult(
  given: Conflict,
  returned: MergeOutcome,
  json: JsonStrings | undefined,
  model: ModelSpec = {},
) {
  const body =
    hasMetadata(given) && 'value' in returned ? { ...returned, value: withoutMetadata(returned.value) } : returned;
  const { conflict: whole, result } = readJsonText(bodiesOf(given), body, json);
  const conflict = mapConflict(whole, (value) => withoutIgnoredFields(value, model));
  if ('error' in result) return { conflict, result, unsettled: result, notes: [], stamps: [] };

  const compared = withoutExtraFields(withoutIgnoredFields(result.value, model), conflict, model);
  const { value, ...noted } = settleNotes(conflict, { ...result, value: compared }, model);
  return { conflict, result: { ...result, value }, unsettled: result, ...noted };
}
