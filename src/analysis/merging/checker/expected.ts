// Compares a result with the one that the user approved. What the comparison overlooks depends only on the conflict,
// the expected value and the data model, so that a copied test can overlook exactly the same in any later result.
import { countOf } from '../../../base/text/count-of';
import type { Json } from '../../../protocol/value';
import type { OptionalJson } from '../../../protocol/versions/three-way';
import { fixedTimeFor } from '../../../sandbox/fixed-time';
import { locationText, sortArrays } from '../model/diff';
import { type Conflict, ROOT, textOf } from '../model/field';
import type { ModelSpec } from '../model/model-spec';
import { tagDates, tagOf, toPlain, untagUndefined } from '../model/tagged';
import { withoutFinalNewline } from '../model/text-edits';
import { type Difference, differenceText, findDifferences } from '../values/differences';
import { emptyNote, isEmpty, isTime, mapLeaves, mayBeStamped, newlineNote, STAMP_NOTE } from '../values/notes';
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
  /** True if the result differs only in the order of lists. */
  readonly isReordered?: boolean;
  readonly differences: readonly Difference[];
  /** The differences that do not count. */
  readonly notes: readonly string[];
  readonly headline: string;
}

export type Tolerance = ReturnType<typeof toleranceOf>;

/** Its paths have the form `$.items.0.qty`. */
export function toleranceOf({ conflict, expected, model, withDates }: ApprovedResult) {
  const tolerance = {
    /** The expected value of each path that may have the current time instead. */
    stamps: new Map<string, OptionalJson>(),
    /** The expected text of each time that may be a Date instead, by its path and ISO time. */
    dates: new Map<string, OptionalJson>(),
    /** The empty fields that a side edited. In these, null differs from absent. */
    cleared: new Set<string>(),
    /** True if undefined differs from absent in them too. */
    hasUndefined: textOf(expected).includes('"$js":"undefined"'),
  };

  mapLeaves(conflict, expected, model, (leaf) => {
    const { path, actual: wanted, inputs, edits, isStamped } = leaf;
    const passed = withDates ? tagDates(wanted) : wanted;
    const isKept = edits.length === 0 && (isEmpty(wanted) || textOf(passed) === textOf(inputs.siblings[0]));
    if (isStamped || (!isKept && mayBeStamped(leaf))) tolerance.stamps.set(path, wanted);
    if (typeof wanted === 'string' && passed !== wanted) tolerance.dates.set(`${path} ${toPlain(passed)}`, wanted);
    if (edits.length > 0 && isEmpty(wanted)) tolerance.cleared.add(path);
    return wanted;
  });
  return tolerance;
}

const pathOf = ({ keys }: Difference): string => (keys === undefined ? '' : [ROOT, ...keys].join('.'));

/** Words a difference that does not count. copied-test/normaliser.ts writes the same rules as code. */
function noteOn(difference: Difference, { stamps, cleared, hasUndefined }: Tolerance, nowMs: number) {
  const { keys, actual, expected } = difference;
  if (stamps.has(pathOf(difference)) && isTime(actual, nowMs)) return STAMP_NOTE;
  if (typeof actual === 'string' && typeof expected === 'string')
    return withoutFinalNewline(actual) === withoutFinalNewline(expected) ? newlineNote(actual) : undefined;

  const isEmptyField = typeof keys?.at(-1) === 'string' && isEmpty(actual) && isEmpty(expected);
  const isExact = cleared.has(pathOf(difference)) && (hasUndefined || actual === null || expected === null);
  return isEmptyField && !isExact ? emptyNote(actual, expected) : undefined;
}

function stampAdvice({ at }: Difference): string {
  const field = JSON.stringify({ fields: { [at.replace(/\[.*?\]/g, '[]')]: { type: 'version', stamped: true } } });
  return ` If it should get the current time, declare that in the data model: ${field}`;
}

export function compareWithExpected(approved: ApprovedResult, result: MergeOutcome): Expectation {
  const failure = (reason: string) => ({
    isMet: false,
    differences: [],
    notes: [],
    headline: `Not as expected: ${reason}.`,
  });
  if ('error' in result) return failure(result.error);

  const { conflict, expected } = approved;
  const { value, flaw, nowMs = fixedTimeFor([conflict.base, conflict.siblings]) } = result;
  const tolerance = toleranceOf(approved);
  const differences: Difference[] = [];
  const notes: string[] = [];
  for (const one of findDifferences(untagUndefined(expected), value)) {
    const note = noteOn(one, tolerance, nowMs);
    const isSameTime = tagOf(one.actual) === 'Date' && tolerance.dates.has(`${pathOf(one)} ${toPlain(one.actual)}`);
    if (note !== undefined) notes.push(`${locationText(one.at)} ${note}`);
    else if (!isSameTime) differences.push(one);
  }

  const [first, ...more] = differences;
  if (first === undefined) return flaw ? failure(flaw) : { isMet: true, differences, notes, headline: 'As expected.' };

  const unordered = findDifferences(sortArrays(expected), sortArrays(value ?? null));
  const isReordered = value !== undefined && unordered.every((one) => noteOn(one, tolerance, nowMs));
  const rest = more.length === 0 ? '' : ` (${countOf(more.length, 'more difference')})`;
  const advice = isTime(first.actual, nowMs) ? stampAdvice(first) : '';
  const headline = `Not as expected: ${differenceText(first)}${rest}.${isReordered ? ' Only the order differs.' : advice}`;
  return { isMet: false, isReordered, differences, notes, headline };
}
