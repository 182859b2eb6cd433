// Converts between the plain JSON that the checker edits and the values that the function takes, which may hold JSON
// text, dates, maps and sets.

import { inventRevisionId, withoutMetadata } from '#base/couchdb-revision.ts';
import { isPromise, type MaybePromise } from '#base/maybe-promise.ts';
import type { CallPlan } from '#simulator/sandbox/modules/call-line.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { hasMetadata, namesMetadata } from '../model/ancestry';
import { valueText } from '../model/diff';
import { type Conflict, isObject, isPresent, textOf } from '../model/field';
import { findJsonStrings, mapConflict } from '../model/json-strings';
import { hasTags, plainConflict, toPlain } from '../model/tagged';
import { hasNewMarkers } from '../model/text-edits';
import { settleNotes } from '../values/notes';
import { findChangedType, restoreTypes } from '../values/restore-types';
import type { MergeCheck } from './check-input';
import { asPassed, type Evaluator, type MergeResult, runCall } from './run-call';

export interface PlainData {
  /** Parses the strings that hold JSON text, and removes a document's metadata. */
  parseText(value: OptionalJson): OptionalJson;
  /** Gives one of the checker's values the form of the user's data. */
  print(value: OptionalJson): OptionalJson;
  /** Takes and returns the checker's values. */
  merge(evaluate: Evaluator, plan: CallPlan, conflict: Conflict): MaybePromise<MergeResult>;
}

/** Matches the JSON text of any values in which `settleNotes` could find something without a clock. */
const MAY_HAVE_NOTES = /:null|\\n"/;

/** Gives a body the metadata of the user's document that has it, or else a revision id of its own. */
function withMetadata(body: OptionalJson, { base, siblings }: Conflict): OptionalJson {
  if (!isObject(body)) return body;

  const documents = [...siblings, base].filter(isObject);
  const same = documents.find((one) => textOf(withoutMetadata(one)) === textOf(body));
  const _id = documents[0]?._id;
  return { ...(_id !== undefined && { _id }), _rev: same?._rev ?? inventRevisionId(body), ...body };
}

export function plainDataOf(check: MergeCheck, mayParseJson: boolean): PlainData {
  const samples = [check.base, ...check.siblings];
  const isTagged = hasTags(samples);
  const json = mayParseJson ? findJsonStrings(plainConflict(check), check.model) : undefined;
  // If the whole value is JSON text, the function may return it parsed, or inside a wrapper.
  const isText = typeof check.siblings.find(isPresent) === 'string';

  // The checker must not edit metadata, but a model may refer to it.
  const hidesMetadata = hasMetadata(check) && !namesMetadata(JSON.stringify(check.model));

  const parseText = (value: OptionalJson) => {
    const parsed = json?.parse(value) ?? value;
    return hidesMetadata ? withoutMetadata(parsed) : parsed;
  };
  const print = (value: OptionalJson) => {
    const printed = json?.print(value) ?? value;
    const typed = isTagged ? restoreTypes(printed, samples) : printed;
    return hidesMetadata ? withMetadata(typed, check) : typed;
  };

  const merge: PlainData['merge'] = (evaluate, plan, conflict) => {
    const dateTexts = new Map<Json, string>();
    const passed = asPassed(plan, mapConflict(conflict, print), dateTexts);

    const toPlainResult = (result: MergeResult): MergeResult => {
      if ('error' in result) return result;

      let { value, flaw } = result;
      if (isTagged || plan.withDates || hasTags(value)) {
        flaw ??= findChangedType(value, [passed.base, ...passed.siblings]);
        value = toPlain(value, dateTexts);
      }
      if (json !== undefined && !isText && textOf(json.print(value)) !== textOf(value))
        return {
          error: `it returns ${valueText(value)}, with an array or object in place of JSON text`,
          kind: 'crashed',
        };

      value = parseText(value);
      const inputs = [conflict.base, ...conflict.siblings].map((one) => JSON.stringify(one) ?? '');
      const text = JSON.stringify(value) ?? '';
      if (hasNewMarkers(inputs, text))
        return { error: 'it leaves conflict markers', kind: 'declined', hasMarkers: check.model.declines !== false };

      // The user's invariant must see the result as it is.
      if (check.model.invariant === undefined && [text, ...inputs].some((one) => MAY_HAVE_NOTES.test(one)))
        value = settleNotes(conflict, { value }).value;
      return { ...result, value, flaw };
    };

    const result = runCall(evaluate, plan, passed);
    return isPromise(result) ? result.then(toPlainResult) : toPlainResult(result);
  };

  return { parseText, print, merge };
}
