// Ties an item to its tombstone in another field, if the model declares that field. A tombstone that a sibling added
// is a removal of the item, even if the base lacks it, and one that a sibling cleared is a restoration. The field rules
// and the edited places both take this from `findMarkedItems`.
import { groupBy } from '#base/collections.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { isWallTime } from './clock';
import { tombstoneIdOf } from './designs';
import { entryLocation } from './diff';
import {
  type EditedPlace,
  isWithin,
  namesOf,
  type PlaceStep,
  parseId,
  type Ruling,
  type SiblingEdit,
  type Site,
  valueAt,
  versionsAt,
} from './edited-place';
import {
  type Conflict,
  compareFieldValues,
  entriesOf,
  isArray,
  isCollection,
  isObject,
  isSame,
  propertyAt,
  propertyOf,
  ROOT,
  textOf,
} from './field';
import type { FieldSpec, ModelSpec } from './model-spec';
import { NAMES } from './occurrences';
import { rulesOf } from './resolve-model';
import { contentOf, toPlain } from './tagged';

export interface MarkedItem {
  readonly id: string;
  /** The value by which a tombstone refers to the item. */
  readonly reference: OptionalJson;
  /** The siblings that added its tombstone. Empty if it was only restored. */
  readonly removers: readonly number[];
  /** The siblings that restored the item, or whose version of it competes with the removal. */
  readonly keepers: readonly number[];
  /** Whether a correct result has the item. Undefined if it may or may not. */
  readonly mustExist: boolean | undefined;
  /** True if the item is newer than its tombstone, which then no longer deletes it. */
  readonly outlivesTombstone: boolean;
}

/** Returns a function that finds an item's tombstone. Of an object in a list, only the ids count, if it has any. */
function indexTombstones(tombstones: OptionalJson): (reference: OptionalJson) => OptionalJson {
  if (!isArray(tombstones)) return (reference) => propertyOf(tombstones, String(reference));

  const referencesIn = (tombstone: Json): readonly Json[] => {
    const fields = Object.entries(isObject(tombstone) ? tombstone : {});
    const ids = fields.filter(([name]) => NAMES.id(name));
    return [tombstone, ...(ids.length > 0 ? ids : fields).map(([, part]) => part)];
  };
  const index = new Map(tombstones.flatMap((one) => referencesIn(one).map((id) => [textOf(id), one] as const)));
  return (reference) => index.get(textOf(reference));
}

const byTime = (a: OptionalJson, b: OptionalJson): number => compareFieldValues({ type: 'timestamp' }, a, b);

/** When an item was last written, if it records that. */
export function writeTimeOf(item: OptionalJson): OptionalJson {
  const times = Object.entries(isObject(item) ? item : {}).flatMap(([name, part]) =>
    isWallTime(part) && (NAMES.timestamp(name) || NAMES.clock(name) || /^(created|added)/.test(name)) ? [part] : [],
  );
  return times.sort(byTime).at(-1);
}

/** Positive if the item was written after all of these tombstones. Undefined if either lacks a time. */
export function compareWithTombstones(item: OptionalJson, tombstones: readonly OptionalJson[]): number | undefined {
  const written = writeTimeOf(item);
  const times = tombstones.flatMap((one) => (isObject(one) ? Object.values(one) : [one])).filter(isWallTime);
  return written === undefined || times.length === 0 ? undefined : byTime(written, times.sort(byTime).at(-1));
}

/** `items` and `marks` are the versions of one item and of its tombstone. */
function judgeItem({ conflict: policy }: FieldSpec, items: Conflict, marks: Conflict, hasBase: boolean) {
  const sides = [...items.siblings.keys()];
  const holders = sides.filter((side) => items.siblings[side] !== undefined);
  const isMarked = (side: number) => marks.siblings[side] !== undefined;
  const removers = sides.filter((side) => isMarked(side) && !isSame(marks.siblings[side], marks.base));
  const restorers = holders.filter((side) => marks.base !== undefined && !isMarked(side));
  const isPlainRemoval = items.base !== undefined && !removers.some((side) => holders.includes(side));
  if (restorers.length === 0 && (removers.length === 0 || isPlainRemoval)) return undefined;

  const ageOf = (side: number) => compareWithTombstones(items.siblings[side], [marks.base, ...marks.siblings]);
  const newer = holders.filter((side) => (ageOf(side) ?? 0) > 0);
  const isUpdate = (side: number) =>
    items.base === undefined
      ? policy === 'update-wins' && ageOf(side) === undefined
      : !isSame(items.siblings[side], items.base);
  const keepers = holders.filter(
    (side) => restorers.includes(side) || newer.includes(side) || (!removers.includes(side) && isUpdate(side)),
  );

  const requirement = () => {
    if (removers.length === 0) return true;
    // Some programs leave a deleted item in its list, and hide it.
    if (keepers.length === 0) return holders.some(isMarked) ? undefined : false;
    if (policy === 'remove-wins') return false;
    // Without a base or a time, the other side's item may be no update.
    return policy === 'update-wins' && (hasBase || newer.length > 0) ? true : undefined;
  };
  return { removers, keepers, mustExist: requirement(), outlivesTombstone: newer.length > 0 };
}

/**
 * The items of a collection that were removed or restored in a way that only their tombstones show. `records` are the
 * versions of the record that has both the collection, `name`, and the field that `spec.tombstones` names.
 */
export function findMarkedItems(spec: FieldSpec, records: Conflict, name: string): readonly MarkedItem[] {
  const versions = [records.base, ...records.siblings];
  const tombstones = versions.map((record) => propertyAt(record, spec.tombstones ?? ''));
  if (tombstones.every((one) => isSame(one, tombstones[0]))) return [];

  const indexes = tombstones.map(indexTombstones);
  const entries = versions.map((record) => entriesOf(spec, propertyOf(record, name)));
  const asConflict = ([base, ...siblings]: readonly OptionalJson[]): Conflict => ({ base, siblings });
  return [...new Map(entries.slice(1).flatMap((side) => [...side]))].flatMap(([id, item]) => {
    const reference = tombstoneIdOf(spec, id, item);
    const marks = indexes.map((find) => find(reference));
    if (marks.every((one) => one === undefined)) return [];

    const items = entries.map((one) => one.get(id));
    const judged = judgeItem(spec, asConflict(items), asConflict(marks), records.base !== undefined);
    return judged === undefined ? [] : { id, reference, ...judged };
  });
}

/** The one place of an item that a tombstone removes. */
function removalPlace(item: Site, { removers, keepers, mustExist }: MarkedItem, spec: FieldSpec, hasResult: boolean) {
  const { at, steps, base, siblings, merged } = item;
  const exists = merged !== undefined;
  const editOf = (sibling: number, value: OptionalJson): SiblingEdit => {
    const outcome = exists === (value !== undefined) ? 'kept' : 'dropped';
    return { sibling, value, outcome: hasResult ? outcome : undefined };
  };
  const edits = [
    ...removers.filter((side) => !keepers.includes(side)).map((side) => editOf(side, undefined)),
    ...keepers.map((side) => editOf(side, siblings[side])),
  ];

  const allowed = mustExist ? keepers.map((side) => toPlain(siblings[side])) : [undefined];
  const isBroken = hasResult && mustExist === !exists;
  const ruling: Ruling = { status: 'broken', spec, allowed };
  return { at, steps, base, edits, merged, ...(isBroken && { ruling }) };
}

/** `steps` lead to one entry of the collection. Only its entries and its tombstones get other places. */
function withTombstonesOf(
  places: readonly EditedPlace[],
  root: Site,
  steps: readonly PlaceStep[],
  declared: FieldSpec,
  hasResult: boolean,
): readonly EditedPlace[] {
  const [field, entry] = steps.slice(-2);
  if (field === undefined || entry === undefined) return places;

  const spec = { ...declared, key: declared.key ?? entry.spec.key };
  const record = steps.slice(0, -2);
  const collection = steps.slice(0, -1);
  const records = versionsAt(root, record);
  const marked = findMarkedItems(
    spec,
    { base: toPlain(records.base), siblings: records.siblings.map((one) => toPlain(one)) },
    field.id,
  );

  const [old, now, ...sides] = [root.base, root.merged, ...root.siblings].map((one) =>
    entriesOf(entry.spec, contentOf(valueAt(one, collection))),
  );
  const location = collection.reduce((at, step) => entryLocation(step.spec, at, step.id), ROOT);
  const removals = new Map<string | undefined, EditedPlace>();
  const overruled = new Set<string>();
  for (const item of marked) {
    const { id, reference, removers, keepers, mustExist } = item;
    const merged = now?.get(id);
    const isLeftInList = merged !== undefined && mustExist !== false && removers.every((side) => sides[side]?.has(id));
    if (removers.length === 0 || isLeftInList) continue;

    const versions = { base: old?.get(id), siblings: sides.map((side) => side.get(id)), merged };
    const site = { ...versions, at: entryLocation(entry.spec, location, id), steps: [...collection, { ...entry, id }] };
    // A sibling that has both the item and its tombstone shows that the result may have both.
    if (merged === undefined || mustExist === false || keepers.length > 0)
      removals.set(id, removalPlace(site, item, spec, hasResult));
    if (merged !== undefined && mustExist !== false && keepers.length > 0) overruled.add(String(reference));
  }

  const markerPath = [...namesOf(record), ...(spec.tombstones ?? '').split('.')];
  const isOverruledMarker = ({ steps: own }: EditedPlace) =>
    markerPath.every((name, i) => name === own[i]?.id) &&
    overruled.has(String(parseId(own[markerPath.length]?.id ?? '')));
  const others = places
    .filter(
      (one) =>
        one.kind === 'duplicated' ||
        !isWithin(one.steps, collection) ||
        !removals.has(one.steps[collection.length]?.id),
    )
    .map((one): EditedPlace => (isOverruledMarker(one) ? { ...one, ruling: { status: 'met', spec } } : one));
  const duplicated = new Set(others.map(({ at }) => at));
  return [...[...removals.values()].filter(({ at }) => !duplicated.has(at)), ...others];
}

/** Gives each item that a declared tombstone removes one place, whose edit is that removal. */
export function withTombstones(places: readonly EditedPlace[], root: Site, model: ModelSpec, hasResult: boolean) {
  let judged = places;
  for (const { segments, spec } of rulesOf(model)) {
    if (spec.tombstones === undefined || !isCollection(spec)) continue;

    const entries = places.flatMap(({ steps }) => {
      const isEntry =
        steps.length > segments.length && segments.every((name, i) => name === '*' || name === steps[i]?.id);
      return isEntry ? [steps.slice(0, segments.length + 1)] : [];
    });
    const byCollection = groupBy(entries, (steps) => JSON.stringify(namesOf(steps.slice(0, -1))));
    for (const [steps = []] of byCollection.values()) judged = withTombstonesOf(judged, root, steps, spec, hasResult);
  }
  return judged;
}
