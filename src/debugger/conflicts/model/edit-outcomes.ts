// Lists each edit that each sibling made, and whether the merge kept, combined or dropped it. Needs no data model, and
// uses one only to match up the parts of the values.
// An edit counts as kept or combined only if the result shows it.

import { groupBy } from '#base/collections.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { isTimestampValue } from './clock';
import { containerSpecAt, inferContainerSpec } from './containers';
import { type Clock, findClocks } from './designs';
import { entryLocation, inSameOrder, isEquivalent } from './diff';
import {
  type EditedPlace,
  type EditOutcome,
  entryStep,
  parseId,
  rootSite,
  type SiblingEdit,
  type Site,
} from './edited-place';
import {
  type Conflict,
  compareFieldValues,
  distinct,
  entriesOf,
  entryField,
  type Field,
  isArray,
  isList,
  isObject,
  isPresent,
  isSame,
  itemId,
  ROOT,
  repeatedIds,
  textOf,
} from './field';
import type { FieldSpec, ModelSpec } from './model-spec';
import { findMovedItems, type MovedItem, withCompetingMoves, withMoves, withoutMovedContent } from './moves';
import { withPossibleRemovals } from './possible-removals';
import { declaredSpec } from './resolve-model';
import { findSoftDeletion, isJudgedAsRemoval, softDeletionPlaces } from './soft-deletion';
import { contentOf, plainConflict, tagOf, toPlain } from './tagged';
import { findTextChanges, type TextChanges, withMarkers } from './text-changes';
import { UNSPACED } from './text-diff';
import {
  combinesEdits,
  containsEdit,
  hasNewMarkers,
  isInterleaving,
  joinsTexts,
  withoutFinalNewline,
} from './text-edits';
import { withTombstones } from './tombstones';

interface Parts extends Site {
  /** True for the timestamp of a record. Finding that out is slow, and seldom needed. */
  readonly isClock?: () => boolean;
  readonly field?: Field | undefined;
}

interface Comparison {
  readonly hasBase: boolean;
  readonly isBaseUnknown?: boolean;
  readonly hasResult: boolean;
  readonly model: ModelSpec;
  /** True if a field that marks its record as deleted is compared like any other. */
  readonly ignoresMarks?: boolean;
}

type Result = { readonly value: OptionalJson };

function allPlaces({ base, siblings, isBaseUnknown = false }: Conflict, result: Result | undefined, model: ModelSpec) {
  const comparison = { hasBase: base !== undefined, isBaseUnknown, hasResult: result !== undefined, model };
  const root = rootSite({ base, siblings }, result?.value);
  const live = siblings.filter((one) => one !== undefined);
  const overrulesDeletion =
    live.length < siblings.length && root.merged !== undefined && distinct([base, ...live]).length > 1;
  if (!overrulesDeletion || live.length < 2) return itemPlaces(root, comparison);

  // The deletion is one edit, and the edits of the other sides are judged among themselves.
  const liveSides = [...siblings.keys()].filter((side) => siblings[side] !== undefined);
  const others = itemPlaces({ ...root, siblings: live }, comparison).map((place) => withSides(place, liveSides));
  const edits = siblings.flatMap((value, sibling): SiblingEdit[] =>
    value === undefined ? [{ sibling, value, outcome: 'dropped' }] : [],
  );
  return [{ at: ROOT, steps: [], base, edits, merged: root.merged, kind: 'deletion' } as const, ...others];
}

/** The places of a whole value, with each item followed to its new collection and to its tombstone. */
function itemPlaces(root: Site, comparison: Comparison): readonly EditedPlace[] {
  const { model, hasResult } = comparison;
  const moved = findMovedItems(root, model);
  const around = placesIn(withoutMovedContent(root, moved), comparison);
  const inside = ({ content }: MovedItem) => placesIn(content, comparison);
  return withTombstones(withMoves(around, moved, inside, hasResult), root, model, hasResult);
}

/** For a place that was found among some of the siblings. `sides` are their indexes among all. */
function withSides(place: EditedPlace, sides: readonly number[]): EditedPlace {
  const { edits, text, move } = place;
  const amongAll = (some: readonly number[]) => some.map((side) => sides[side] ?? 0);
  const renumber = <T extends { readonly sibling: number }>(one: T): T => ({
    ...one,
    sibling: sides[one.sibling] ?? 0,
  });
  return {
    ...place,
    edits: edits.map(renumber),
    ...(move && { move: { ...move, movers: amongAll(move.movers), editors: amongAll(move.editors) } }),
    ...(text && { text: { ...text, changes: text.changes.map(renumber) } }),
  };
}

const isJudged = ({ kind }: EditedPlace): boolean => kind !== 'sorted';

/** Without a base, every value on which the siblings differ counts as an edit. Omit `result` if the merge failed. */
export function editedPlaces(conflict: Conflict, result?: Result, model: ModelSpec = {}): readonly EditedPlace[] {
  const { sideNames } = conflict;
  const places = allPlaces(conflict, result, model).filter(isJudged);
  const named = sideNames === undefined ? places : places.map((place) => ({ ...place, sideNames }));
  return withPossibleRemovals(withCompetingMoves(withConflictCopies(conflict, named)), conflict, model);
}

/** The locations of the numbers whose changes the merge added up, and of the lists that it sorted unasked. */
export function findSumsAndSorts(conflict: Conflict, result: Result) {
  const places = allPlaces(conflict, result, {});
  return {
    summed: places.filter(isSummed).map(({ at }) => at),
    sorted: places.flatMap((place) => (isJudged(place) ? [] : place.at)),
  };
}

/** A result that holds a side's whole version in a new place leaves that side's edits for the user to resolve. */
function withConflictCopies({ siblings }: Conflict, places: readonly EditedPlace[]): readonly EditedPlace[] {
  const added = places.filter(({ edits, base }) => edits.length === 0 && !isPresent(base));
  const holdsCopy = ({ base, edits, merged }: EditedPlace, side: OptionalJson) =>
    edits.length === 0 && !isPresent(base) && isObject(side) && textOf(merged).includes(textOf(side));
  const isSaved = ({ sibling, outcome }: SiblingEdit) =>
    outcome === 'dropped' && added.some((place) => holdsCopy(place, siblings[sibling]));
  const saved = places.flatMap(({ edits }) => edits.filter(isSaved));

  return places.map((place) => {
    if (saved.some(({ sibling }) => holdsCopy(place, siblings[sibling]))) return { ...place, kind: 'copy' };
    return {
      ...place,
      edits: place.edits.map((one) => (saved.includes(one) ? { ...one, outcome: 'unresolved' } : one)),
    };
  });
}

/**
 * Like `editedPlaces`, for the values of one field of the data model, in a conflict that has a base. The field says what
 * identifies a list's items, and which values count as equal.
 */
export const editedPlacesOf = (field: Field, { base, siblings }: Conflict, merged: OptionalJson) =>
  placesIn(
    { at: ROOT, steps: [], base, siblings, merged, field },
    { hasBase: true, hasResult: true, model: {}, ignoresMarks: true },
  ).filter(isJudged);

/** The smallest parts in which other values differ from `base`. */
export const differingPlaces = (values: Conflict): readonly EditedPlace[] =>
  placesIn(rootSite(values, undefined), { hasBase: true, hasResult: false, model: {}, ignoresMarks: true });

function placesIn(given: Parts, comparison: Comparison): readonly EditedPlace[] {
  const { at, base, siblings, field } = given;
  const { hasBase, hasResult } = comparison;
  const merged = comparableWith([base, ...siblings], given.merged);
  const parts = { ...given, merged };
  const inputs = hasBase ? [base, ...siblings] : siblings;
  if (inputs.every((one) => isSame(one, hasResult ? merged : inputs[0]))) return [];

  const names = given.steps.map(({ id }) => id);
  const declared = declaredSpec(comparison.model, names);
  const hasSidesValue = () => !hasResult || siblings.some((one) => isSame(one, merged));
  if (declared?.type === 'ignore' || (declared?.type === 'writer' && hasSidesValue())) return [];

  const deletion = comparison.ignoresMarks ? undefined : findSoftDeletion(parts, comparison.model);
  if (deletion !== undefined && isJudgedAsRemoval(parts, deletion))
    return softDeletionPlaces(parts, deletion, hasResult, (record) => placesIn(record, comparison));

  const present = [base, ...siblings, merged].filter((value) => value !== undefined);
  const holders = siblings.filter((value) => value !== undefined).length;
  // Treat an item as a single edit if it was removed, or if only one sibling added it and the merge left it alone.
  const isAddition = holders === 0 || (holders === 1 && (at === ROOT || distinct(present).length < 2));
  const isWhole = (base === undefined ? isAddition : holders < siblings.length) || (hasResult && merged === undefined);
  const isTuple = base !== undefined && field === undefined && replacedIndex(present) !== undefined;
  const infer = () => (isTuple && declared === undefined ? undefined : inferContainerSpec(present, merged, field));
  const spec = isWhole ? undefined : containerSpecAt(comparison.model, names, parts, infer);
  if (spec === undefined) return [wholePlace(parts, comparison)];

  const ignoresOrder = declared?.type === 'set' || declared?.type === 'keyed-list' || !isList(spec);
  return [...entryPlaces(parts, spec, comparison), ...(ignoresOrder ? [] : orderPlace(parts, spec, comparison))];
}

/** For equally long lists of numbers, such as a page and a page count: the only index at which they differ. */
export function replacedIndex(values: readonly OptionalJson[]): number | undefined {
  const [first] = values;
  if (!isArray(first) || first.length < 2 || !values.every(isArray)) return undefined;
  if (!values.every((list) => list.length === first.length && list.every(Number.isFinite))) return undefined;

  const indexes = [...first.keys()].filter((i) => values.some((list) => list[i] !== first[i]));
  return indexes.length === 1 ? indexes[0] : undefined;
}

/** A word for a value's type, with its article. */
export function typeName(value: Json): string {
  const tag = tagOf(value);
  if (tag !== undefined) return tag === 'Number' ? 'a number' : `a ${tag}`;
  if (value === null) return 'null';
  if (isArray(value)) return 'a list';
  return isObject(value) ? 'an object' : `a ${typeof value}`;
}

/** Compares the values at a location as wholes. */
function wholePlace(
  { at, steps, base, siblings, merged, isClock, field }: Parts,
  { hasBase, isBaseUnknown, hasResult, model }: Comparison,
): EditedPlace {
  const isEdit = (value: OptionalJson) =>
    hasBase ? textOf(value) !== textOf(base) : distinct(siblings).length > 1 && (value !== undefined || at === ROOT);
  const edited = [...siblings.entries()].filter(([, value]) => isEdit(value));
  const values = edited.map(([, value]) => value);

  const types = [base, ...siblings].flatMap((value) => (value === undefined ? [] : typeName(value)));
  const isRetyped = isPresent(merged) && types.length > 0 && !types.includes(typeName(merged));
  // A record's timestamp covers all of its edits, so the later one stands for both.
  const hasLatestTime =
    isTimestampValue(toPlain(merged)) && isClock?.() && values.some((value) => textOf(value) === textOf(merged));
  const isUnresolved = typeof merged === 'string' && hasNewMarkers([base, ...siblings].map(String), merged);
  const found = edited.length > 0 ? textChangesAt({ at, base, siblings, merged }) : undefined;
  const text = found && isUnresolved ? withMarkers(found, merged) : found;
  const declared = declaredSpec(
    model,
    steps.map(({ id }) => id),
  );
  const needsBase =
    isBaseUnknown &&
    typeof merged === 'number' &&
    values.length > 1 &&
    (declared?.type === 'counter' || (!values.includes(merged) && isSumOf(0, values, merged)));
  const outcomeOf = (value: OptionalJson, sibling: number): EditOutcome => {
    if (field !== undefined && value !== undefined && isEquivalent(field, value, merged)) return 'kept';
    if (isRetyped) return 'dropped';
    if (needsBase) return 'unknown';
    if (isUnresolved && !text?.changes.some((one) => one.sibling === sibling && one.loss)) return 'unresolved';
    if (text !== undefined && typeof merged === 'string') return textOutcomeOf(text, sibling, String(value), merged);
    return hasLatestTime && isLaterTime(merged, value) ? 'combined' : editOutcomeOf(base, value, values, merged);
  };

  const edits = edited.map(([sibling, value]) => ({
    sibling,
    value,
    outcome: hasResult ? outcomeOf(value, sibling) : undefined,
  }));
  return {
    at,
    steps,
    base: edits.length === 0 ? siblings[0] : base,
    edits,
    merged,
    ...(isRetyped && { kind: 'retyped' }),
    ...(text && { text }),
    ...(isBaseUnknown && { isBaseUnknown }),
    ...(needsBase && { needsBase }),
  };
}

/** A field with one line of at most this many words, such as a title, is usually replaced whole. */
const MAX_TITLE_WORDS = 5;

/** Returns undefined unless all versions are text that people edit in parts. */
function textChangesAt({ at, base, siblings, merged }: Omit<Parts, 'steps'>): TextChanges | undefined {
  const texts = [base, ...siblings].filter((value) => typeof value === 'string');
  if (texts.length <= siblings.length) return undefined;

  const [ancestor = '', ...sides] = texts;
  // A tag of markup begins a word, and a word of a script without spaces has about two characters.
  const wordCount = ancestor.trim().split(/\s+|(?=<)/).length + (ancestor.match(UNSPACED)?.length ?? 0) / 2;
  const isText = texts.some((one) => one.includes('\n')) || wordCount > (at === ROOT ? 1 : MAX_TITLE_WORDS);
  if (!isText || texts.some(isTimestampValue)) return undefined;
  return findTextChanges(ancestor, sides, typeof merged === 'string' ? merged : undefined);
}

function textOutcomeOf(text: TextChanges, side: number, value: string, merged: string): EditOutcome {
  const { changes, isCombined, repeatedInsertion } = text;
  const own = changes.filter(({ sibling }) => sibling === side);
  if (own.length === 0 || withoutFinalNewline(value) === withoutFinalNewline(merged)) return 'kept';
  if (isCombined) return 'combined';
  if (own.some(({ loss }) => loss !== undefined)) return 'dropped';

  // The result is already known to be wrong, so an edit whose words it has needs no further doubt.
  const isShown = own.every(({ newPhrase }) => newPhrase !== undefined && merged.includes(newPhrase));
  const isWrong = repeatedInsertion !== undefined || changes.some(({ loss }) => loss !== undefined);
  return isShown && isWrong ? 'kept' : 'unknown';
}

function entryPlaces({ at, steps, base, siblings, merged, field }: Parts, spec: FieldSpec, comparison: Comparison) {
  const old = entriesOf(spec, contentOf(base));
  const sides = siblings.map((side) => entriesOf(spec, contentOf(side)));
  const now = entriesOf(spec, contentOf(merged));
  const ids = new Set([old, ...sides, now].flatMap((one) => [...one.keys()]));
  let clocks: readonly Clock[] | undefined;
  const clockName = () => {
    clocks ??= spec.type === 'record' ? findClocks([plainConflict({ base, siblings })]) : [];
    return clocks[0]?.isLikely ? clocks[0].path : undefined;
  };
  const step = entryStep({ at, base, siblings }, spec);
  // The behaviour table, which passes a field, also shows the repeats that the field's type excuses.
  const repeated = new Set(spec.repeats && field === undefined ? [] : repeatedIds(spec, merged));
  const itemsById = groupBy(repeated.size > 0 && isArray(merged) ? merged : [], (item) => itemId(spec, item));

  return [...ids].flatMap((id): readonly EditedPlace[] => {
    const place = {
      at: entryLocation(spec, at, id),
      steps: [...steps, { ...step, id }],
      base: old.get(id),
    };
    const values = sides.map((side) => side.get(id));
    const isClock = () => clockName() === id;
    // An item's type cannot say that its absence does not matter.
    const child = field && (now.has(id) ? entryField(field, id) : field.children.get(id));
    if (!repeated.has(id))
      return placesIn({ ...place, siblings: values, merged: now.get(id), isClock, field: child }, comparison);

    const copies = itemsById.get(id) ?? [];
    const edits = values.flatMap((value, sibling): SiblingEdit[] => {
      const outcome = copies.map(textOf).includes(textOf(value)) ? 'kept' : 'dropped';
      return textOf(value) === textOf(place.base) ? [] : [{ sibling, value, outcome }];
    });
    return [{ ...place, edits, merged: copies, kind: 'duplicated' }];
  });
}

/** Reports the order of a list's items if a sibling moved one, or if the result contradicts a sibling's order. */
function orderPlace({ at, steps, base, siblings, merged }: Parts, spec: FieldSpec, { hasResult }: Comparison) {
  if (!siblings.some(isArray)) return [];

  const old = entriesOf(spec, base);
  const sides = siblings.map((side) => entriesOf(spec, side));
  const now = entriesOf(spec, merged);
  const itemOrder = (one: ReadonlyMap<string, Json> = old): Json => [...one.keys()].map(parseId);

  const movers = sides.filter((side) => !inSameOrder(old, side));
  const edits = movers.map((side): SiblingEdit => {
    const isReplaced = [old, ...movers].some((other) => inSameOrder(other, now));
    const outcome = inSameOrder(side, now) ? 'kept' : isReplaced ? 'dropped' : 'unknown';
    return { sibling: sides.indexOf(side), value: itemOrder(side), outcome: hasResult ? outcome : undefined };
  });
  const contradicted = sides.find((side) => !inSameOrder(side, now));
  if (edits.length === 0 && contradicted === undefined) return [];
  // Sorting is the usual way to give a set the same order on every device.
  if (edits.length === 0 && isAscending([...now.keys()]))
    return [{ at, steps, base, edits, merged, kind: 'sorted' } as const];

  const before = itemOrder(edits.length === 0 ? contradicted : old);
  const place = at === ROOT ? 'order' : `order of ${at}`;
  return [{ at: place, steps, base: before, edits, merged: itemOrder(now), kind: 'order', list: spec } as const];
}

/** `ids` are JSON texts. */
function isAscending(ids: readonly string[]): boolean {
  const isSorted = (keys: readonly (string | number)[]) => keys.every((key, i) => (keys[i - 1] ?? key) <= key);
  return isSorted(ids) || isSorted(ids.map((id) => id.toLowerCase())) || isSorted(ids.map(Number));
}

/** True if the result has nothing of the edit. */
export function isLost({ base, edits, merged }: EditedPlace, { value = null, outcome }: SiblingEdit): boolean {
  const values = edits.map((edit) => edit.value);
  return outcome === 'dropped' || (outcome === 'unknown' && !hasTraceOf(value, merged ?? null, base, values));
}

/** True if the result has lost an edit at this place, or changes a value that no side edited. */
export const showsLoss = (place: EditedPlace): boolean =>
  (place.edits.length === 0 && place.kind !== 'order') || place.edits.some((edit) => isLost(place, edit));

/** An undefined property counts as absent, and a Date as its text, unless an input has such a value too. */
function comparableWith(inputs: readonly OptionalJson[], returned: OptionalJson): OptionalJson {
  const tag = tagOf(returned);
  if (inputs.some((one) => tagOf(one) === tag)) return returned;
  if (tag === 'undefined') return undefined;
  return (tag === 'Date' && inputs.find((one) => one === toPlain(returned))) || returned;
}

const isLaterTime = (merged: OptionalJson, value: OptionalJson): boolean =>
  isTimestampValue(toPlain(merged)) && compareFieldValues({ type: 'timestamp' }, toPlain(merged), toPlain(value)) > 0;

/** `edits` holds the values of all siblings that changed this location, including `value`. */
function editOutcomeOf(
  base: OptionalJson,
  value: OptionalJson,
  edits: readonly OptionalJson[],
  merged: OptionalJson,
): EditOutcome {
  if (textOf(merged) === textOf(value)) return 'kept';
  if (!isPresent(merged) || value === undefined || merged === '') return 'dropped';
  if (edits.length > 1 && isSumOf(base, edits, merged)) return 'combined';
  if ([base, ...edits].some((one) => textOf(one) === textOf(merged))) return 'dropped';

  const texts = edits.filter((edit) => typeof edit === 'string');
  if (typeof merged !== 'string' || texts.length < Math.max(2, edits.length)) return 'unknown';
  const before = typeof base === 'string' ? base : '';
  const isCombined = combinesEdits(before, texts, merged) || findTextChanges(before, texts, merged).isCombined;
  return isCombined || joinsTexts(texts, merged) ? 'combined' : 'unknown';
}

const SUM_TOLERANCE = 1e-9;

/** The value of a counter after all of the edits. A new counter starts at 0. */
export const sumOfEdits = (base: OptionalJson, edits: readonly OptionalJson[]): number =>
  edits.reduce<number>((total, one) => total + Number(one) - Number(base ?? 0), Number(base ?? 0));

/** True if the result adds up the sides' changes to a number. */
export const isSummed = ({ edits, merged }: EditedPlace): boolean =>
  typeof merged === 'number' && edits.length > 1 && edits.every(({ outcome }) => outcome === 'combined');

const isSumOf = (base: OptionalJson, edits: readonly OptionalJson[], merged: Json): boolean =>
  [base ?? 0, ...edits, merged].every((one) => typeof one === 'number') &&
  Math.abs(Number(merged) - sumOfEdits(base, edits)) < SUM_TOLERANCE;

/** For an `unknown` outcome: tells a value that may include the edit from one that replaces it, such as 0 or "conflict". */
function hasTraceOf(value: Json, merged: Json, base: OptionalJson, edits: readonly OptionalJson[]): boolean {
  if (tagOf(merged) || tagOf(value)) return edits.length > 1 && isLaterTime(merged, value);
  if (typeof merged === 'object')
    return typeof value === 'object' ? Object.keys(merged ?? {}).length > 0 : textOf(merged).includes(textOf(value));
  if (typeof merged === 'number')
    return edits.length > 1 && merged >= Math.min(sumOfEdits(base, edits), ...edits.map(Number));
  if (isTimestampValue(merged)) return edits.length > 1;
  if (typeof merged !== 'string' || typeof value !== 'string' || merged === '') return false;
  if (/\s/.test(merged)) return containsEdit(String(base ?? ''), value, merged);
  return edits.length > 1 && (merged.includes(value) || isInterleaving(merged, edits.join('')));
}
