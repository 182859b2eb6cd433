// Judges one merge against the data model, whether its conflict comes from the user, the behaviour table or the random
// search. What became of each edit needs no model (edit-outcomes.ts), and verdict.ts ranks what was found.

import type { Resolution } from '#simulator/sandbox/calls/calling-conventions.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { diff, locationText } from '../model/diff';
import { rootSite } from '../model/edited-place';
import {
  type Conflict,
  entryField,
  type Field,
  isPathWithin,
  isPresent,
  isStamp,
  mapInnerFields,
  ROOT,
} from '../model/field';
import type { RemovalPolicy } from '../model/model-spec';
import { findMovedItems, withoutMovedContent } from '../model/moves';
import { checkResult, type FieldError, fallsBelowMinimum } from './field-rules';
import type { MergeResult } from './run-call';
import type { UserCode } from './user-code';

export interface Rules {
  readonly root: Field;
  readonly code: UserCode;
  readonly deletes: boolean | RemovalPolicy;
}

export interface Judgement {
  /** True if the function left the conflict unresolved on purpose, or reported it beside its result. */
  readonly isDeclined: boolean;
  /** Why there is no result, or why the user's database would not replicate it. */
  readonly failure: string | undefined;
  /** The first rule of a field's type that the result breaks. */
  readonly broken?: FieldError | undefined;
  /** True if a counter fell below its minimum, so that no rule applies. */
  readonly underflowed?: boolean;
}

/** Only the rules that concern `path` apply. REQUIRES: the conflict has two siblings. */
export function judgeMerge(rules: Rules, conflict: Conflict, result: MergeResult, path = ROOT): Judgement {
  if ('error' in result) return { isDeclined: result.kind === 'declined', failure: result.error };

  const { root, deletes } = rules;
  const underflowed = fallsBelowMinimum(root, [conflict.base, ...conflict.siblings]);
  const broken = underflowed ? undefined : checkResult(focusOn(root, path), conflict, result.value, deletes);
  return {
    isDeclined: result.reportsConflict === true,
    failure: findLibraryProblem(rules, conflict, result),
    broken: broken && followsMoves(rules, conflict, result.value) ? undefined : broken,
    underflowed,
  };
}

/**
 * True if the result is correct once each moved item is judged apart from its move. This only acquits: two generated
 * edits can look like a move by chance, and a function need not follow those.
 */
function followsMoves({ root, deletes }: Rules, conflict: Conflict, merged: OptionalJson): boolean {
  const whole = rootSite(conflict, merged);
  const moved = findMovedItems(whole, {});
  if (moved.length === 0) return false;

  const around = withoutMovedContent(whole, moved);
  const areItemsRight = moved.every(({ to, content }) => {
    const field = to.reduce<Field | undefined>((outer, { id }) => outer && entryField(outer, id), root);
    return field !== undefined && checkResult(field, content, content.merged, false) === undefined;
  });
  return areItemsRight && checkResult(root, around, around.merged, deletes) === undefined;
}

export const isMergedWhole = ({ spec }: Field): boolean =>
  Boolean(spec.type === 'lww' || spec.atomic || spec.deletedFlag);

/** Returns the model with only the rules that concern `path`, so that a bug in another field is not blamed on it. */
function focusOn(field: Field, path: string): Field {
  if (!isPathWithin(path, field.path)) return { ...field, spec: { type: 'ignore' } };
  if (field.path === path || isMergedWhole(field)) return field;
  return { ...mapInnerFields(field, (inner) => focusOn(inner, path)), rules: { ...field.rules, extraFields: true } };
}

/** Says why the user's database library would not replicate this result. */
function findLibraryProblem(
  { root, code }: Rules,
  { base, siblings: [local, remote] }: Conflict,
  { value, flaw }: Resolution,
): string | undefined {
  // RxDB compares these pairs to decide whether to push, whether to report a conflict, and whether to pull.
  const pairs = [
    [base, local],
    [remote, base],
    [value, remote],
  ];
  for (const [a, b] of pairs.slice(base === undefined ? 2 : 0)) {
    const isEqual = flaw === undefined && (isPresent(a) || isPresent(b)) && code.isEqual(a, b);
    if (isEqual === 'promise') return 'isEqual must not be async: RxDB takes its promise as true, and pushes nothing';
    if (!isEqual) continue;
    if (a === undefined || b === undefined) return 'isEqual ignores _deleted, so RxDB does not replicate a deletion';
    const change = diff(root, a, b).find(({ field }) => !isStamp(field));
    if (change !== undefined)
      return `isEqual is true for states that differ in ${locationText(change.at)}, so RxDB does not replicate the change`;
  }
  return flaw;
}
