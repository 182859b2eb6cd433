// Checks one merge result against what each field's type requires.
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { hasTombstone, tombstoneIdOf } from '../model/designs';
import { type Change, diff, hasEntries, inSameOrder, isEquivalent, locationText, valueText } from '../model/diff';
import {
  allFields,
  type Conflict,
  clockPath,
  compareFieldValues,
  emptyValueOf,
  entriesOf,
  entryField,
  entryParts,
  entryPath,
  type Field,
  fieldAt,
  fromEntries,
  isArray,
  isCollection,
  isList,
  isObject,
  isPathWithin,
  isPresent,
  isRecord,
  isSame,
  isStamp,
  itemId,
  propertyAt,
  ROOT,
  repeatedIds,
  textOf,
} from '../model/field';
import { type RemovalPolicy, typeText } from '../model/model-spec';
import { findTextMergeProblem } from '../model/text-edits';
import { findMarkedItems, type MarkedItem } from '../model/tombstones';

/** The inputs and the result of a merge at one location. */
interface Merge<T = OptionalJson> {
  readonly base: T;
  readonly ours: T;
  readonly theirs: T;
  readonly merged: T;
}

export interface FieldError {
  /** The model path of the field whose rule was broken. */
  readonly path: string;
  readonly message: string;
  /** The result has a field that no input has. */
  readonly isExtra?: boolean;
  /** The correct values of the field that was checked, if the rule can list them. */
  readonly allowed?: readonly OptionalJson[];
}

const mapMerge = <A, B>({ base, ours, theirs, merged }: Merge<A>, map: (value: A) => B): Merge<B> => ({
  base: map(base),
  ours: map(ours),
  theirs: map(theirs),
  merged: map(merged),
});

const fieldError = ({ path }: Field, at: string, problem: string): FieldError => ({
  path,
  message: `${locationText(at)} ${problem}`,
});

/** `before` is the expected value and `after` the merged one. */
const changeError = ({ field, at, before, after }: Change, reason: string): FieldError =>
  fieldError(field, at, `is ${valueText(after, before)} but should be ${valueText(before, after)}: ${reason}`);

/** With `stamps`, tests instead whether a time that the function stamped is no later than the expected one. */
export function lowersVersion(field: Field, expected: OptionalJson, merged: OptionalJson, stamps = false): boolean {
  if (field.spec.type === 'version')
    return Boolean(field.spec.stamped) === stamps && compareFieldValues(field.spec, merged, expected) < Number(stamps);
  if (allFields(field).every(({ spec }) => spec.type !== 'version')) return false;

  return entryParts(field, [expected, merged]).some(
    ([child, [part, result]]) => part !== undefined && lowersVersion(child, part, result, stamps),
  );
}

/** True if `merged` equals `expected`, except that its version fields may be higher. */
const matchesExpected = (field: Field, expected: OptionalJson, merged: OptionalJson): boolean =>
  isEquivalent(field, expected, merged) && (expected === merged || !lowersVersion(field, expected, merged));

function expectOneOf(field: Field, at: string, merged: OptionalJson, allowed: readonly OptionalJson[], reason: string) {
  if (allowed.some((value) => matchesExpected(field, value, merged))) return undefined;
  const [first] = allowed;
  const [change] = allowed.length === 1 && isRecord(field.spec) ? diff(field, first, merged, at) : [];
  if (change !== undefined) return { ...changeError(change, reason), allowed };
  const expected = [...new Set(allowed.map((value) => valueText(value, merged)))].join(' or ');
  return { ...fieldError(field, at, `is ${valueText(merged, first)} but should be ${expected}: ${reason}`), allowed };
}

/** Checks the result of merging two siblings. `deletes` is the model property of that name. `at` locates the values. */
export function checkResult(
  root: Field,
  conflict: Conflict,
  merged: OptionalJson,
  deletes: boolean | RemovalPolicy,
  at = ROOT,
) {
  const [ours, theirs] = conflict.siblings;
  const policy = typeof deletes === 'string' ? deletes : undefined;
  return checkField(root, at, { base: conflict.base, ours, theirs, merged }, policy);
}

/** Checks one field of a merge result. `policy` says whether a removal or a concurrent update wins. */
function checkField(field: Field, at: string, merge: Merge, policy?: RemovalPolicy): FieldError | undefined {
  const { base, ours, theirs, merged } = merge;
  const { type } = field.spec;
  if (type === 'ignore' || type === 'tombstones') return undefined;
  if (type === 'custom' && policy === undefined) return undefined;
  // Null is an ordinary value of a register. Elsewhere it means that the field is absent.
  const exists = (value: OptionalJson): value is Json => (type === 'register' ? value !== undefined : isPresent(value));
  if (type === 'version' && exists(merged) && !(exists(ours) && exists(theirs))) return undefined;
  if (exists(ours) && exists(theirs)) return checkValues(field, at, merge);
  const [kept, absent] = exists(ours) ? [ours, theirs] : [theirs, ours];
  const expectAllowed = (allowed: readonly OptionalJson[], reason: string) =>
    expectOneOf(field, at, merged, allowed, reason);
  if (base === null && absent === undefined && exists(kept) && type !== 'register')
    return expectAllowed([absent, kept], 'one sibling removed it and the other gave it a value');
  if (!exists(base))
    return exists(kept)
      ? expectAllowed([kept], 'one sibling added it')
      : expectAllowed([ours, theirs], 'neither sibling has it');
  // If a sibling deleted the whole key and no policy applies, an empty value counts as deleted too.
  const empty = emptyValueOf(field, base);
  const canBeEmpty =
    type !== 'lww' && allFields(field).some(({ spec }) => isCollection(spec) || spec.type.endsWith('counter'));
  const removed = at === ROOT && policy === undefined && canBeEmpty ? [absent, empty] : [absent];
  if (!exists(kept)) return expectAllowed([...removed, kept], 'both siblings removed it');
  if (textOf(kept) === textOf(base))
    return expectAllowed(removed, 'one sibling removed it and the other did not change it');
  if (policy === 'remove-wins') return expectAllowed(removed, 'a removal wins over a concurrent update');
  if (policy === 'update-wins' && !isEquivalent(field, base, kept))
    return expectAllowed([kept], 'an update wins over a concurrent removal');
  // Also accept observed-remove semantics: the removal clears what the base held, and only the concurrent update
  // survives.
  if (exists(merged) && checkValues(field, at, { base, ours: empty, theirs: kept, merged }) === undefined)
    return undefined;
  return expectAllowed([absent, kept], 'one sibling removed it and the other updated it');
}

const counterSum = ({ base, ours, theirs }: Omit<Merge, 'merged'>): number =>
  Number(ours ?? 0) + Number(theirs ?? 0) - Number(base ?? 0);

function checkValues(field: Field, at: string, merge: Merge): FieldError | undefined {
  const { spec } = field;
  const { base, ours, theirs, merged } = merge;
  const expectAllowed = (allowed: readonly OptionalJson[], reason: string) =>
    expectOneOf(field, at, merged, allowed, reason);
  const winningSides = (order: number) => (order === 0 ? [ours, theirs] : [order > 0 ? ours : theirs]);

  const { deletedFlag: flag } = spec;
  if (flag !== undefined && [ours, theirs].some((side) => propertyAt(side, flag))) {
    const isContested = [ours, theirs].some((side) => !propertyAt(side, flag) && !isEquivalent(field, base, side));
    if (spec.conflict !== undefined) {
      const isDeleted = spec.conflict === 'remove-wins' || !isContested;
      if (Boolean(propertyAt(merged, flag)) === isDeleted)
        return isDeleted ? undefined : checkWinningUpdate(field, at, merge, flag);
      if (isDeleted) return fieldError(field, at, 'is not marked as deleted, although a sibling deleted it');
      return fieldError(field, at, 'is marked as deleted, although an update wins');
    }
    if (isContested && spec.by === undefined && expectAllowed([ours, theirs], '') === undefined) return undefined;
  }

  switch (spec.atomic ? 'register' : spec.type) {
    case 'tombstones':
    case 'ignore':
    case 'custom':
      return undefined;
    case 'counter':
      if (base === ours || base === theirs) return checkRegister(field, at, merge);
      return expectAllowed(
        [counterSum(merge)],
        `the siblings changed this counter from ${base ?? 0} to ${ours} and ${theirs}`,
      );
    case 'constant':
      return expectAllowed([ours, theirs], 'it is a constant');
    case 'writer':
      return expectAllowed([ours, theirs], 'it must name the writer of one of the siblings');
    case 'register':
      return checkRegister(field, at, merge);

    case 'text': {
      if (typeof merged !== 'string' || base === ours || base === theirs) return checkRegister(field, at, merge);
      const problem = findTextMergeProblem(String(base ?? ''), String(ours), String(theirs), merged);
      return problem === undefined ? undefined : fieldError(field, at, problem);
    }

    case 'version': {
      const [latest] = winningSides(compareFieldValues(spec, ours, theirs));
      if (typeof merged === typeof latest && !lowersVersion(field, latest, merged)) return undefined;
      return fieldError(
        field,
        at,
        `is ${valueText(merged)} but should be at least ${valueText(latest)}: a version never decreases`,
      );
    }

    case 'max':
    case 'timestamp':
      return expectAllowed(winningSides(compareFieldValues(spec, ours, theirs)), 'the greater value wins');
    case 'min':
      return expectAllowed(winningSides(compareFieldValues(spec, theirs, ours)), 'the smaller value wins');

    case 'lww': {
      const times = mapMerge(merge, (value) => propertyAt(value, spec.by ?? ''));
      const later = lastWriteWinners(field, merge, times);
      // The result may be the later sibling plus fields that only the earlier sibling added.
      const added = [ours, theirs]
        .flatMap((side) => Object.entries(side ?? {}))
        .filter(([name]) => propertyAt(base, name) === undefined && propertyAt(merged, name) !== undefined);
      const widened = later.map((side) => (isObject(side) ? { ...Object.fromEntries(added), ...side } : side));
      if (widened.some((side) => matchesExpected(field, side, merged))) return undefined;
      const isExtra = Object.keys(merged ?? {}).some((name) => !field.children.has(name)) && !field.rules.extraFields;
      const wrong = expectAllowed(later, `the sibling with the later ${spec.by} wins`);
      return wrong && { ...wrong, isExtra };
    }

    case 'per-client-counter': {
      const counts = entriesOf(spec, ours);
      for (const [id, count] of entriesOf(spec, theirs))
        counts.set(id, Math.max(Number(count), Number(counts.get(id) ?? 0)));
      return expectAllowed([fromEntries(field, counts)], 'each client keeps its highest count');
    }

    case 'record':
    case 'map':
    case 'set':
    case 'keyed-list':
    case 'ordered-list':
      return checkEntries(field, at, merge);
  }
}

/** An update that wins over a soft deletion must survive wherever the deleting sibling changed nothing. */
function checkWinningUpdate(record: Field, at: string, { base, ours, theirs, merged }: Merge, flag: string) {
  const [deleted, updated] = propertyAt(ours, flag) ? [ours, theirs] : [theirs, ours];
  const contested = diff(record, base, deleted, at).map((change) => change.at);
  const isFree = (place: string) => !contested.some((one) => isPathWithin(one, place) || isPathWithin(place, one));
  const lost = diff(record, updated, merged, at).find(
    (one) => one.field !== record && !isStamp(one.field) && isFree(one.at),
  );
  return lost && changeError(lost, 'an update wins over a concurrent deletion');
}

function tieWinners({ rules: { winner } }: Field, { ours, theirs }: Merge): readonly OptionalJson[] {
  return winner === undefined ? [ours, theirs] : [winner === 'local' ? ours : theirs];
}

function lastWriteWinners(field: Field, merge: Merge, times: Merge): readonly OptionalJson[] {
  const order = compareFieldValues({ type: 'timestamp' }, times.ours, times.theirs);
  if (order !== 0) return [order > 0 ? merge.ours : merge.theirs];
  // The timestamps tie. If one side equals the base, the other should win, but a merge function that ignores the base
  // cannot tell them apart, so accept either.
  return [merge.ours, merge.theirs].some((side) => textOf(side) === textOf(merge.base))
    ? [merge.ours, merge.theirs]
    : tieWinners(field, merge);
}

function checkRegister(field: Field, at: string, merge: Merge): FieldError | undefined {
  const { base, ours, theirs, merged } = merge;
  const changed = [ours, theirs].filter((value) => !isEquivalent(field, base, value));
  if (changed.length === 0) return expectOneOf(field, at, merged, [base], 'neither sibling changed it');
  if (changed.length === 1) return expectOneOf(field, at, merged, changed, 'one sibling changed it');
  const winner = field.rules.winner === undefined ? '' : `, and the ${field.rules.winner} one wins`;
  return expectOneOf(field, at, merged, tieWinners(field, merge), `both siblings changed it${winner}`);
}

/**
 * Drops the `marked` items, and those that are absent from the base but have a tombstone in a sibling, which may be
 * either new or removed.
 */
function withoutMarkedItems(list: Field, items: Merge, tombstones: Merge, marked: readonly MarkedItem[]): Merge {
  const known = entriesOf(list.spec, items.base);
  const decided = new Set(marked.flatMap(({ id, removers }) => (removers.length > 0 ? id : [])));
  const isCheckableItem = ([id, item]: readonly [string, Json]) =>
    !decided.has(id) &&
    (known.has(id) ||
      ![tombstones.ours, tombstones.theirs].some((side) => hasTombstone(side, tombstoneIdOf(list.spec, id, item))));
  return mapMerge(items, (value) =>
    hasEntries(list, value) ? fromEntries(list, [...entriesOf(list.spec, value)].filter(isCheckableItem)) : value,
  );
}

function checkMarkedItems(list: Field, at: string, merged: OptionalJson, marked: readonly MarkedItem[]) {
  const kept = entriesOf(list.spec, merged);
  const wrong = marked.find(({ id, mustExist }) => mustExist === !kept.has(id));
  if (wrong === undefined) return undefined;

  const reason = wrong.removers.length === 0 ? 'a sibling restored it' : 'an update wins over a concurrent removal';
  const problem = wrong.mustExist
    ? `is missing, although ${reason}`
    : 'is back, although a sibling added its tombstone';
  return fieldError(list, entryPath(list, at, wrong.id), problem);
}

/**
 * The merge must keep a removed item's tombstone, or a replica that still has the item brings it back. It must drop that
 * of a restored item, or the next merge removes the item again.
 */
function checkTombstones(
  record: Field,
  at: string,
  merge: Merge,
  name: string,
  list: Field,
  marked: readonly MarkedItem[],
) {
  const path = list.spec.tombstones ?? '';
  const field = fieldAt(record, path);
  if (field?.spec.type !== 'tombstones') return undefined;

  const kept = entriesOf(list.spec, propertyAt(merge.merged, name));
  const isMarkedIn = (side: OptionalJson, reference: OptionalJson) => hasTombstone(propertyAt(side, path), reference);
  const error = (problem: string, reference: OptionalJson) =>
    fieldError(field, entryPath(record, at, path), `${problem} ${valueText(reference)}`);

  const old = [...entriesOf(list.spec, propertyAt(merge.base, name))];
  const items = [...old.map(([id, item]) => ({ id, reference: tombstoneIdOf(list.spec, id, item) })), ...marked];
  for (const { reference } of items.filter(({ id }) => !kept.has(id))) {
    const isMarked = mapMerge(merge, (side) => isMarkedIn(side, reference));
    if ((isMarked.ours || isMarked.theirs) && !isMarked.merged) return error('has lost the tombstone of', reference);
  }

  const stale = marked.find(
    ({ removers, outlivesTombstone, reference }) =>
      removers.length === 0 && !outlivesTombstone && isMarkedIn(merge.merged, reference),
  );
  return stale && error('still has the tombstone of the restored item', stale.reference);
}

/** Checks one field of a record, which may depend on the record's timestamps or tombstones. */
function checkRecordField(record: Field, at: string, merge: Merge, name: string, child: Field, parts: Merge) {
  const mergeAtPath = (path: string) => mapMerge(merge, (value) => propertyAt(value, path));
  const path = entryPath(record, at, name);
  const clock = clockPath(record, name);
  if (clock !== undefined) {
    // If the whole record has one timestamp, also accept a three-way merge, which keeps more edits than LWW.
    const winners = lastWriteWinners(child, parts, mergeAtPath(clock));
    const wrong = expectOneOf(child, path, parts.merged, winners, `the later ${clock} wins`);
    return wrong && (record.spec.by?.includes('*') || checkField(child, path, parts)) ? wrong : undefined;
  }
  const { tombstones } = child.spec;
  if (tombstones === undefined) return checkField(child, path, parts);

  const records = { base: merge.base, siblings: [merge.ours, merge.theirs] };
  const marked = child.source === 'given' ? findMarkedItems(child.spec, records, name) : [];
  return (
    checkField(child, path, withoutMarkedItems(child, parts, mergeAtPath(tombstones), marked)) ??
    checkMarkedItems(child, path, parts.merged, marked) ??
    checkTombstones(record, at, merge, name, child, marked)
  );
}

function checkEntries(field: Field, at: string, merge: Merge): FieldError | undefined {
  const { spec } = field;
  const { merged } = merge;
  if (!hasEntries(field, merged)) {
    if (!isList(spec) || !isArray(merged))
      return fieldError(field, at, `is ${valueText(merged)}, but should be ${typeText(spec)}`);
    const [duplicate] = repeatedIds(spec, merged);
    return fieldError(field, at, `contains ${duplicate || 'an item without a key'} more than once`);
  }

  const entries = mapMerge(merge, (value) => entriesOf(spec, value));
  const hasRepeats =
    spec.repeats && Object.values(entries).some((side) => [...side.keys()].some((id) => id.endsWith('+')));
  if (hasRepeats) return checkItemCounts(field, at, merge);

  const opaque: Field = { ...field, spec: { type: 'register' } };
  for (const id of new Set([entries.ours, entries.theirs, entries.merged].flatMap((side) => [...side.keys()]))) {
    const parts = mapMerge(entries, (side) => side.get(id));
    const isUntouched = [parts.ours, parts.theirs, parts.merged].every((part) => isSame(part, parts.base));
    if (isUntouched && isCollection(spec)) continue;

    const child = entryField(field, id) ?? opaque;
    const path = entryPath(field, at, id);

    if (spec.type === 'record' && !field.children.has(id) && isObject(merged)) {
      if (field.rules.extraFields) continue;
      if (parts.ours === undefined && parts.theirs === undefined)
        return {
          ...fieldError(field, path, `is ${valueText(parts.merged)}, but no sibling has this field`),
          isExtra: true,
        };
    }
    const isInBoth = parts.ours !== undefined && parts.theirs !== undefined;
    if (isInBoth && parts.merged === undefined && child.spec.type !== 'ignore')
      return fieldError(child, path, 'is missing, although both siblings have it');

    // The content of a `custom` item is not checked, but its addition or removal still is.
    const isUnchecked = field.item?.spec.type === 'custom' && !isInBoth;
    const checked: Field = isUnchecked ? { ...child, spec: { ...child.spec, type: 'register' } } : child;
    const found =
      spec.type === 'record'
        ? checkRecordField(field, at, merge, id, child, parts)
        : checkField(checked, path, parts, spec.conflict);
    if (found !== undefined) return found;
  }

  if (spec.sorted && textOf(fromEntries(field, entries.merged)) !== textOf(merged))
    return fieldError(field, at, `is ${valueText(merged)}, which is not sorted`);
  if (spec.type === 'ordered-list' && findMisplacedItems(entries.base, [entries.ours, entries.theirs], entries.merged))
    return fieldError(field, at, `is ${valueText(merged)}, which does not keep the order of the siblings' items`);
  return undefined;
}

/** Equal changes to the number of an item's occurrences may count once or twice. */
function checkItemCounts(field: Field, at: string, merge: Merge): FieldError | undefined {
  const ids = mapMerge(merge, (list) => (isArray(list) ? list.map((item) => itemId(field.spec, item)) : []));
  for (const id of new Set(Object.values(ids).flat())) {
    const counts = mapMerge(ids, (list) => list.filter((one) => one === id).length);
    const sum = Math.max(0, counterSum(counts));
    const isSameDirection = (counts.ours - counts.base) * (counts.theirs - counts.base) > 0;
    if (![sum, ...(isSameDirection ? [counts.ours, counts.theirs] : [])].includes(counts.merged))
      return fieldError(field, at, `contains ${id} ${counts.merged} times instead of ${sum}`);
  }
  return undefined;
}

type Items = ReadonlyMap<string, Json>;

/** The rule of an ordered list, for any number of siblings. Returns the ids of two items that must be in this order. */
export function findMisplacedItems(base: Items, sides: readonly Items[], merged: Items): readonly string[] | undefined {
  const movers = sides.filter((side) => !inSameOrder(base, side));
  if (movers.some((one) => movers.some((other) => !inSameOrder(one, other)))) return undefined;

  const holdersOf = (id: string) => sides.filter((side) => side.has(id)).length;
  const isAddedTwice = sides.some((side) => [...side.keys()].some((id) => !base.has(id) && holdersOf(id) > 1));
  // If a sibling moved items or several added the same item, the positions of new items are undefined.
  const checksNew = movers.length === 0 && !isAddedTwice;
  // An item that one sibling removed but the merge kept has no defined position.
  const checked = new Map([...merged].filter(([id]) => (base.has(id) ? holdersOf(id) === sides.length : checksNew)));
  const contradicted = (movers.length > 0 ? movers : sides).find((side) => !inSameOrder(side, checked));
  if (contradicted === undefined) return undefined;

  const wanted = [...contradicted.keys()].filter((id) => checked.has(id));
  const found = [...checked.keys()].filter((id) => contradicted.has(id));
  const index = wanted.findIndex((id, i) => id !== found[i]);
  return [wanted[index] ?? '', found[index] ?? ''];
}

/** True if concurrent decrements take a counter below its `min`. The model does not define that result. */
export function fallsBelowMinimum(field: Field, [base, ours, theirs]: readonly OptionalJson[]): boolean {
  if (allFields(field).every(({ spec }) => spec.min === undefined)) return false;

  const { type, min = -Infinity } = field.spec;
  if (!isPresent(ours) || !isPresent(theirs) || type === 'lww') return false;
  if (type === 'counter') return counterSum({ base, ours, theirs }) < min;
  return entryParts(field, [base, ours, theirs]).some(([child, parts]) => fallsBelowMinimum(child, parts));
}
