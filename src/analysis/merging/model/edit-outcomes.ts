// Lists each edit that each sibling made, and whether the merge kept, combined or dropped it. Needs no data model.

import type { Json } from '../../../protocol/value';
import type { OptionalJson } from '../../../protocol/versions/three-way';
import { isTimestampValue } from './clock';
import { findClocks } from './designs';
import { inSameOrder } from './diff';
import {
  type Conflict,
  childPath,
  compareFieldValues,
  distinct,
  entriesOf,
  isArray,
  isObject,
  isPresent,
  itemId,
  itemPath,
  ROOT,
  textOf,
} from './field';
import { findItemKeyFields } from './infer-type';
import type { FieldSpec } from './model-spec';
import { NAMES } from './occurrences';
import { contentOf, literalText, plainConflict, tagOf, toPlain } from './tagged';
import { containsEdit, isInterleaving } from './text-edits';

export type EditOutcome = 'kept' | 'combined' | 'dropped';

export interface SiblingEdit {
  /** An index into the conflict's siblings. */
  readonly sibling: number;
  /** Undefined means that the sibling removed the value. */
  readonly value: OptionalJson;
  /** Undefined if the merge has no result. */
  readonly outcome: EditOutcome | undefined;
}

/** A location in the value that a sibling or the merge changed. */
export interface EditedPlace {
  /** The location, such as `items["tea"].qty`. */
  readonly at: string;
  readonly base: OptionalJson;
  /** Empty if the merge changed this location but no sibling did. */
  readonly edits: readonly SiblingEdit[];
  readonly merged: OptionalJson;
  /** `duplicated`: `merged` lists the copies of an item. `order`: the values list the ids of a list's items. */
  readonly kind?: 'duplicated' | 'order';
}

/** Without a base, every value on which the siblings differ counts as an edit. Omit `result` if the merge failed. */
export function editedPlaces(conflict: Conflict, result?: { readonly value: OptionalJson }): readonly EditedPlace[] {
  const collectEditedPlaces = (
    at: string,
    base: OptionalJson,
    siblings: readonly OptionalJson[],
    returned: OptionalJson,
    isRecordClock = false,
  ): EditedPlace[] => {
    const merged = comparableWith([base, ...siblings], returned);
    const isUnknown = conflict.base === undefined;
    const given = isUnknown ? siblings : [base, ...siblings];
    if (distinct([...given, ...(result ? [merged] : [])]).length === 1) return [];

    const present = [base, ...siblings, merged].filter((value) => value !== undefined);
    const holders = siblings.filter((value) => value !== undefined).length;
    // Treat an item as a single edit if it was removed, or if only one sibling added it and the merge left it alone.
    const isAddition = holders < 2 && (at === ROOT || distinct(present).length < 2);
    const isWhole = (base === undefined ? isAddition : holders < siblings.length) || (result && merged === undefined);
    const spec = isWhole ? undefined : inferContainerSpec(present, merged);

    if (spec === undefined) {
      const isEdit = (value: OptionalJson) =>
        isUnknown
          ? distinct(siblings).length > 1 && (value !== undefined || at === ROOT)
          : textOf(value) !== textOf(base);
      const edited = [...siblings.entries()].filter(([, value]) => isEdit(value));
      const values = edited.map(([, value]) => value);
      const edits = edited.map(([sibling, value]) => ({
        sibling,
        value,
        // If the merge keeps a later timestamp than this sibling's, the edit counts as combined, not dropped.
        outcome:
          result &&
          (isRecordClock && isLaterTime(merged, value) ? 'combined' : editOutcomeOf(base, value, values, merged)),
      }));
      return [{ at, base: edits.length === 0 ? siblings[0] : base, edits, merged }];
    }

    const entriesOfValue = (value: OptionalJson) => entriesOf(spec, contentOf(value));
    const old = entriesOfValue(base);
    const sides = siblings.map(entriesOfValue);
    const now = entriesOfValue(merged);
    const ids = new Set([old, ...sides, now].flatMap((one) => [...one.keys()]));
    const [clock] = spec.type === 'record' ? findClocks([plainConflict({ base, siblings })]) : [];

    const places = [...ids].flatMap((id): EditedPlace[] => {
      const place = spec.type === 'record' ? childPath(at, id) : itemPath(at, itemLabel(id));
      const before = old.get(id);
      const values = sides.map((side) => side.get(id));
      const copies = isArray(merged) ? merged.filter((item) => itemId(spec, item) === id) : [];
      if (copies.length < 2)
        return collectEditedPlaces(place, before, values, now.get(id), clock?.isLikely === true && clock.path === id);
      const edits = values.flatMap((value, sibling): SiblingEdit[] => {
        const outcome = copies.map(textOf).includes(textOf(value)) ? 'kept' : 'dropped';
        return textOf(value) === textOf(before) ? [] : [{ sibling, value, outcome }];
      });
      return [{ at: place, base: before, edits, merged: copies, kind: 'duplicated' }];
    });

    const itemOrder = (one: ReadonlyMap<string, Json>): Json => [...one.keys()].map((id) => JSON.parse(id));
    const moves = [...sides.entries()]
      .filter(([, side]) => isArray(base) && !inSameOrder(old, side))
      .map(([sibling, side]): SiblingEdit => {
        const outcome = inSameOrder(side, now) ? 'kept' : inSameOrder(old, now) ? 'dropped' : 'combined';
        return { sibling, value: itemOrder(side), outcome: result && outcome };
      });
    if (moves.length === 0) return places;
    const order = at === ROOT ? 'order' : `order of ${at}`;
    return [...places, { at: order, base: itemOrder(old), edits: moves, merged: itemOrder(now), kind: 'order' }];
  };

  return collectEditedPlaces(ROOT, conflict.base, conflict.siblings, result?.value);
}

/** An item's id is tagged JSON text, and users know a Date, Map or Set only by its literal. */
const itemLabel = (id: string): string => (id.includes('"$js"') ? literalText(JSON.parse(id)) : id);

/** An undefined property counts as absent, and a Date as its text, unless an input has such a value too. */
function comparableWith(inputs: readonly OptionalJson[], returned: OptionalJson): OptionalJson {
  const tag = tagOf(returned);
  if (inputs.some((one) => tagOf(one) === tag)) return returned;
  if (tag === 'undefined') return undefined;
  return (tag === 'Date' && inputs.find((one) => one === toPlain(returned))) || returned;
}

const isLaterTime = (merged: OptionalJson, value: OptionalJson): boolean =>
  isTimestampValue(toPlain(merged)) && compareFieldValues({ type: 'timestamp' }, toPlain(merged), toPlain(value)) > 0;

/** Infers how to match up the entries of these values. Returns undefined if they can only be compared whole. */
function inferContainerSpec(values: readonly Json[], merged: OptionalJson): FieldSpec | undefined {
  if (values.every((one) => tagOf(one) === 'Set')) return { type: 'set' };
  if (values.every((one) => tagOf(one) === 'Map')) return { type: 'record' };
  if (values.some(tagOf)) return undefined;

  if (values.every(isObject)) return { type: 'record' };
  if (!values.every(isArray)) return undefined;
  // The result may have duplicated items, so it has no say in what identifies one, unless that is only a guess.
  const inputs = merged === undefined ? values : values.slice(0, -1);
  const [id] = findItemKeyFields(inputs).filter(NAMES.id);
  const [key] = id === undefined ? findItemKeyFields(values.map(distinct)) : [id];
  if (key !== undefined) return { type: 'keyed-list', key };
  return inputs.every((list) => distinct(list).length === list.length) ? { type: 'set' } : undefined;
}

/** `edits` holds the values of all siblings that changed this location, including `value`. */
export function editOutcomeOf(
  base: OptionalJson,
  value: OptionalJson,
  edits: readonly OptionalJson[],
  merged: OptionalJson,
): EditOutcome {
  if (textOf(merged) === textOf(value)) return 'kept';
  if (!isPresent(merged) || value === undefined) return 'dropped';
  const sum = edits.reduce<number>((total, one) => total + Number(one) - Number(base ?? 0), Number(base ?? 0));
  if (typeof merged === 'number' && edits.length > 1 && Math.abs(merged - sum) < 1e-9) return 'combined';
  if ([base, ...edits].some((one) => textOf(one) === textOf(merged))) return 'dropped';
  if (tagOf(merged) || tagOf(value)) return edits.length > 1 && isLaterTime(merged, value) ? 'combined' : 'dropped';
  return hasTraceOf(value, merged, base, edits, sum) ? 'combined' : 'dropped';
}

/** Tells a combination of the edits from a value that replaces them all, such as 0, "" or "conflict". */
function hasTraceOf(value: Json, merged: Json, base: OptionalJson, edits: readonly OptionalJson[], sum: number) {
  if (typeof merged === 'object')
    return typeof value === 'object' ? Object.keys(merged ?? {}).length > 0 : textOf(merged).includes(textOf(value));
  if (typeof merged === 'number') return edits.length > 1 && merged >= Math.min(sum, ...edits.map(Number));
  if (isTimestampValue(merged)) return edits.length > 1;
  if (typeof merged !== 'string' || typeof value !== 'string' || merged === '') return false;
  if (/\s/.test(merged)) return containsEdit(String(base ?? ''), value, merged);
  return edits.length > 1 && (merged.includes(value) || isInterleaving(merged, edits.join('')));
}
