// A record that a sibling marks as deleted, as with `deletedAt`, is a removed record. Its removal competes with another
// sibling's edit of any of its fields, as a real removal does.
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { findDeletedFlag } from './designs';
import { type EditedPlace, namesOf, type SiblingEdit, type Site } from './edited-place';
import { distinct, isObject, isPathWithin, isSame, propertyAt, propertyOf } from './field';
import { mapConflict } from './json-strings';
import type { FieldType, ModelSpec } from './model-spec';
import { NAMES } from './occurrences';
import { declaredSpec } from './resolve-model';
import { tagOf, toPlain } from './tagged';
import { compareWithTombstones } from './tombstones';

export interface SoftDeletion {
  /** The fields that mark the record as deleted. */
  readonly flags: readonly string[];
  /** The siblings that marked the record, or really removed it. At least one marked it. */
  readonly removers: readonly number[];
  /** The siblings that changed the record and left it unmarked. */
  readonly editors: readonly number[];
  /** True if the result lacks the record, or has it marked. */
  readonly isRemoved: boolean;
}

/** Any other declared type, such as `max` or `counter`, makes the field an ordinary one with a rule of its own. */
const FLAG_TYPES: readonly (FieldType | undefined)[] = [undefined, 'register', 'timestamp'];

const fieldsOf = (value: OptionalJson): readonly string[] => (isObject(value) ? Object.keys(value) : []);
const isPlainObject = (value: OptionalJson): boolean => isObject(value) && tagOf(value) === undefined;
const setFlagOf = (record: OptionalJson, flags: readonly string[]): string | undefined =>
  flags.find((flag) => toPlain(propertyAt(record, flag)));

/** The declared flag, or else those that the checker would infer. */
function findFlags(site: Site, model: ModelSpec): readonly string[] {
  const names = namesOf(site.steps);
  const { type, deletedFlag } = declaredSpec(model, names) ?? {};
  if (deletedFlag !== undefined) return [deletedFlag];
  if (type === 'map') return [];

  const isFlag = (name: string) => {
    const onlyField = (record: OptionalJson) => ({ [name]: toPlain(propertyOf(record, name)) ?? null });
    return findDeletedFlag([mapConflict(site, onlyField)]) !== undefined;
  };
  return [...new Set(site.siblings.flatMap(fieldsOf))]
    .filter((name) => NAMES.deletion(name) && !NAMES.counter(name))
    .filter((name) => FLAG_TYPES.includes(declaredSpec(model, [...names, name])?.type) && isFlag(name));
}

/** Returns undefined unless the site is a record that a sibling has newly marked as deleted. */
export function findSoftDeletion(site: Site, model: ModelSpec): SoftDeletion | undefined {
  const { base, siblings, merged } = site;
  if (![base, ...siblings, merged].every((one) => one === undefined || isPlainObject(one))) return undefined;

  const flags = findFlags(site, model);
  const isMarked = (record: OptionalJson) => setFlagOf(record, flags) !== undefined;
  const marked = siblings.filter(isMarked);
  if (marked.length === 0 || isMarked(base)) return undefined;

  // Without the record's base, only a later time shows that it was edited, as against a tombstone.
  const isEdited = (record: OptionalJson) =>
    base === undefined
      ? (compareWithTombstones(
          toPlain(record),
          marked.map((one) => toPlain(one)),
        ) ?? 0) > 0
      : !isSame(record, base);
  const sides = [...siblings.keys()];
  const removers = sides.filter((side) =>
    siblings[side] === undefined ? base !== undefined : isMarked(siblings[side]),
  );
  const editors = sides.filter((side) => !removers.includes(side) && isEdited(siblings[side]));
  return { flags, removers, editors, isRemoved: merged === undefined || isMarked(merged) };
}

/**
 * False if the record's fields say all there is to say: a mark that nothing competes with is an edit like any other, and
 * the result must keep it.
 */
export function isJudgedAsRemoval({ base, merged }: Site, { removers, editors, isRemoved }: SoftDeletion): boolean {
  if (base === undefined) return editors.length > 0 && merged !== undefined;
  return editors.length > 0 || merged === undefined || (isRemoved && removers.length > 1);
}

/** For a result in which the edits won. A remover's change to a field still counts where the result does not undo it. */
function withoutRemoval(site: Site, { flags, removers, editors }: SoftDeletion): Site {
  const { base, siblings, merged } = site;
  const edited = editors.map((side) => siblings[side]);
  const old = base ?? edited[0];
  const recordFrom = (names: readonly string[], sourceOf: (name: string) => OptionalJson): Json =>
    Object.fromEntries(
      distinct(names).flatMap((name) => {
        const part = propertyOf(sourceOf(name), name);
        return part === undefined ? [] : [[name, part]];
      }),
    );

  const isUndone = (name: string) =>
    flags.some((flag) => isPathWithin(flag, name)) ||
    [old, ...edited].some((one) => isSame(propertyOf(one, name), propertyOf(merged, name)));
  const unmarked = (record = old) =>
    recordFrom([...fieldsOf(old), ...fieldsOf(record)], (name) => (isUndone(name) ? old : record));
  return {
    ...site,
    siblings: siblings.map((one, side) => (removers.includes(side) ? unmarked(one) : one)),
    // A merge may clear a flag with `false` or `null`, or leave it out.
    merged: recordFrom([...fieldsOf(merged), ...flags], (name) => (flags.includes(name) ? edited[0] : merged)),
  };
}

/** True if the result has a change that only this editor made to the record's data. */
function showsEdit({ base, siblings, merged }: Site, { removers }: SoftDeletion, editor: number): boolean {
  const others = [base, ...removers.map((side) => siblings[side])];
  return fieldsOf(merged).some((name) => {
    const [edit, result] = [siblings[editor], merged].map((one) => propertyOf(one, name));
    const isTime = NAMES.timestamp(name) || NAMES.clock(name);
    const isNew = others.every((one) => !isSame(propertyOf(one, name), result));
    return !isTime && isNew && edit !== undefined && !isSame(edit, propertyOf(base, name));
  });
}

/**
 * The one place of the record, whose edits are its removal and the edits that compete with it. If those won, and the result
 * is not simply one editor's record, `placesIn` judges them field by field.
 */
export function softDeletionPlaces(
  site: Site,
  deletion: SoftDeletion,
  hasResult: boolean,
  placesIn: (record: Site) => readonly EditedPlace[],
): readonly EditedPlace[] {
  const { at, steps, base, siblings, merged } = site;
  const { flags, removers, editors, isRemoved } = deletion;
  const isWhole = isRemoved || editors.every((side) => isSame(siblings[side], merged));

  const editOf = (sibling: number): SiblingEdit => {
    const value = siblings[sibling];
    const isRemoval = removers.includes(sibling);
    const outcome = isRemoval === isRemoved ? 'kept' : 'dropped';
    const isHidden = isRemoved && !isRemoval && showsEdit(site, deletion, sibling);
    return { sibling, value, outcome: hasResult ? outcome : undefined, isRemoval, isHidden };
  };
  const edits = [...removers, ...(isWhole ? editors : [])].sort((a, b) => a - b).map(editOf);
  const flag = [merged, ...siblings].map((one) => setFlagOf(one, flags)).find(Boolean);
  const place = { at, steps, base, edits, merged, kind: 'marked', flag } as const;
  return isWhole ? [place] : [place, ...placesIn(withoutRemoval(site, deletion))];
}
