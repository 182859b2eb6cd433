// Compares a result with the one that the user approved, and says which differences it tolerated.

import { METADATA, withoutMetadata } from '#base/couchdb-revision.ts';
import { countOf } from '#base/text/count-of.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { fixedTimeFor } from '#simulator/sandbox/fixed-time.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { hasMetadata } from '../model/ancestry';
import { locationText, sortArrays } from '../model/diff';
import { type Conflict, distinct, ROOT, textOf } from '../model/field';
import type { ModelSpec } from '../model/model-spec';
import { declaredSpec } from '../model/resolve-model';
import { tagDates, tagOf, toPlain, untagUndefined } from '../model/tagged';
import { withoutFinalNewline } from '../model/text-edits';
import { type Difference, differenceText, findDifferences } from '../values/differences';
import {
  emptyNote,
  isEmpty,
  isTime,
  type Leaf,
  mapLeaves,
  mayBeStamped,
  newlineNote,
  STAMP_NOTE,
} from '../values/notes';
import type { MergeOutcome } from './own-conflict';

export interface ApprovedResult {
  readonly conflict: Conflict;
  readonly expected: Json;
  readonly model: ModelSpec;
  /** True if the call turns the data's times into Date objects. `expected` may still have them as text. */
  readonly withDates: boolean;
}

export interface Expectation {
  readonly isMet: boolean;
  /** The expected value, with its times as the call passes them. */
  readonly value: OptionalJson;
  /** True if the result differs only in the order of lists. */
  readonly isReordered?: boolean;
  readonly differences: readonly Difference[];
  /** The differences that do not count. */
  readonly tolerated: readonly Difference[];
  /** Describes those of them that the headline names. */
  readonly notes: readonly string[];
  readonly headline: string;
}

const MAX_NAMED_EXCEPTIONS = 3;

/** The parts of the expected value, by the JSON text of their keys. */
export function leavesOf({ conflict, model }: Omit<ApprovedResult, 'withDates'>, expected: OptionalJson) {
  const leaves = new Map<string, Leaf>();
  mapLeaves(conflict, expected, model, (leaf) => {
    leaves.set(JSON.stringify(leaf.keys), leaf);
    return leaf.actual;
  });
  return leaves;
}

/** Unless the model says so, the current time may not replace what Expected took from the base or from a new item. */
function acceptsStamp(leaf: Leaf): boolean {
  const { actual: wanted, inputs, edits } = leaf;
  const isNew =
    inputs.base === undefined && (inputs.siblings.includes(undefined) || distinct(inputs.siblings).length < 2);
  const isFrom = (input: OptionalJson) => textOf(wanted) === textOf(input);
  const isRequired = edits.length === 0 ? isEmpty(wanted) || isFrom(inputs.siblings[0]) : isNew || isFrom(inputs.base);
  return leaf.isStamped || (!isRequired && mayBeStamped(leaf));
}

/** Words a difference that does not count. */
function noteOn({ keys, actual, expected }: Difference, leaf: Leaf | undefined, nowMs: number) {
  if (leaf !== undefined && isTime(actual, nowMs) && acceptsStamp(leaf)) return STAMP_NOTE;
  if (typeof actual === 'string' && typeof expected === 'string')
    return withoutFinalNewline(actual) === withoutFinalNewline(expected) ? newlineNote(actual) : undefined;

  const isEmptyField = typeof keys?.at(-1) === 'string' && isEmpty(actual) && isEmpty(expected);
  const isEditedNull = Boolean(leaf?.edits.length) && (actual === null || expected === null);
  return isEmptyField && !isEditedNull ? emptyNote(actual, expected) : undefined;
}

const isInIgnoredField = ({ keys = [] }: Difference, model: ModelSpec): boolean =>
  keys.some((_, i) => declaredSpec(model, keys.slice(0, i + 1).map(String))?.type === 'ignore');

function stampAdvice({ at }: Difference): string {
  const field = JSON.stringify({ fields: { [at.replace(/\[.*?\]/g, '[]')]: { type: 'version', stamped: true } } });
  return ` If it should get the current time, declare that in the data model: ${field}`;
}

function matchHeadline(exceptions: readonly string[]): string {
  if (exceptions.length === 0) return 'As expected.';

  const { length } = exceptions.slice(MAX_NAMED_EXCEPTIONS);
  const named = [...exceptions.slice(0, MAX_NAMED_EXCEPTIONS), ...(length > 0 ? [countOf(length, 'more field')] : [])];
  return `As expected, except ${joinWithAnd(named)}.`;
}

/** The metadata fields that are not compared, because the expected value omits them. */
export const ignoredMetadata = ({
  conflict,
  expected,
}: Pick<ApprovedResult, 'conflict' | 'expected'>): readonly string[] =>
  hasMetadata(conflict) ? METADATA.filter((name) => !(name in Object(expected))) : [];

export function compareWithExpected(approved: ApprovedResult, result: MergeOutcome): Expectation {
  const { conflict, withDates } = approved;
  const dateTexts = new Map<Json, string>();
  const expected = untagUndefined(withDates ? tagDates(approved.expected, dateTexts) : approved.expected);
  const failure = (reason: string) => ({
    isMet: false,
    value: expected,
    differences: [],
    tolerated: [],
    notes: [],
    headline: `Not as expected: ${reason}.`,
  });
  if ('error' in result) {
    const isMet = result.declinedWith !== undefined && untagUndefined(result.declinedWith) === expected;
    return { ...failure(result.error), ...(isMet && { isMet, headline: 'As expected: left unresolved.' }) };
  }

  const value = withoutMetadata(result.value, ignoredMetadata(approved));
  const { flaw, nowMs = fixedTimeFor([conflict.base, conflict.siblings]) } = result;
  const leaves = leavesOf(approved, expected);
  const noteOf = (one: Difference) => noteOn(one, leaves.get(JSON.stringify(one.keys)), nowMs);
  const isAsWritten = (one: Difference) =>
    tagOf(one.expected) === 'Date' &&
    one.actual !== undefined &&
    one.actual === dateTexts.get(String(toPlain(one.expected)));

  const found = findDifferences(expected, value).filter((one) => !isInIgnoredField(one, approved.model));
  const noted = found.filter(noteOf);
  const tolerated = found.filter((one) => noteOf(one) || isAsWritten(one));
  const differences = found.filter((one) => !noteOf(one) && !isAsWritten(one));
  const notes = noted.map((one) => `${locationText(one.at)} ${noteOf(one)}`);
  const comparison = { value: expected, differences, tolerated, notes };

  const [first, ...more] = differences;
  if (first === undefined) {
    const headline = matchHeadline(
      noted.map(({ at }) => (at === ROOT && typeof value === 'string' ? 'the final newline' : locationText(at))),
    );
    return flaw ? failure(flaw) : { isMet: true, ...comparison, headline };
  }

  const isReordered =
    value !== undefined && findDifferences(sortArrays(expected ?? null), sortArrays(value)).every(noteOf);
  const rest = more.length === 0 ? '' : ` (${countOf(more.length, 'more difference')})`;
  const advice = isTime(first.actual, nowMs) ? stampAdvice(first) : '';
  const headline = `Not as expected: ${differenceText(first)}${rest}.${isReordered ? ' Only the order differs.' : advice}`;
  return { isMet: false, isReordered, ...comparison, headline };
}
