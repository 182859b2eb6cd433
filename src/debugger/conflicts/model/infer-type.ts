// Infers the types that a field may have from its name and from how the siblings changed it.

import { findIdentityField } from '#base/identity-field.ts';
import { isDate } from '#base/text/date-text.ts';
import type { Json } from '#store/protocol/value.ts';
import { isHlc } from './clock';
import { type Clock, findClocks, findDeletedFlag, findFieldClocks, looksLikeMap, mayBeClock } from './designs';
import { inSameOrder } from './diff';
import { compareFieldValues, distinct, entriesOf, isArray, isObject, propertyAt, textOf } from './field';
import type { FieldSpec } from './model-spec';
import {
  baseSiblingPairs,
  entryOccurrences,
  hasMovedInDirection,
  hasRemoval,
  isChanged,
  NAMES,
  type Occurrences,
  samplesOf,
} from './occurrences';
import { tagOf } from './tagged';

export interface Inference {
  /** Strictest first. The checker reports a counterexample only if the function fails under every candidate. */
  readonly candidates: readonly FieldSpec[];
  /** True if two equally likely candidates require different merge results. A pass is then inconclusive. */
  readonly isAmbiguous?: boolean;
}

const REGISTER: FieldSpec = { type: 'register' };
const CONSTANT: FieldSpec = { type: 'constant' };
const RECORD: FieldSpec = { type: 'record' };
const SET: FieldSpec = { type: 'set' };
const specsIf = (condition: boolean, ...specs: FieldSpec[]): FieldSpec[] => (condition ? specs : []);
const isNumber = (value: unknown): value is number => typeof value === 'number';

/** The context of a field that helps to infer its type. */
export interface Surroundings {
  readonly name: string;
  readonly isRoot: boolean;
  /** The record has a timestamp field. */
  readonly hasTimestamp: boolean;
  /** This field advances with every edit of the record. */
  readonly isRecordClock: boolean;
}

export function inferType(seen: Occurrences, { name, isRoot, hasTimestamp, isRecordClock }: Surroundings): Inference {
  const samples = samplesOf(seen);
  if (['_rev', '_revisions', '_conflicts'].includes(name)) return { candidates: [{ type: 'ignore' }] };
  if (samples.length === 0) return { candidates: [REGISTER, CONSTANT] };
  // This collection is always empty, so there is no example item to generate edits from. Treat it as constant.
  if (!isRoot && !isChanged(seen) && samples.every((one) => ['[]', '{}'].includes(textOf(one))))
    return { candidates: [CONSTANT] };
  const bookkeeping = specsIf(NAMES.bookkeeping(name), { type: 'ignore' });
  if (mayBeClock(seen) && (isRecordClock || NAMES.timestamp(name) || NAMES.clock(name) || samples.every(isHlc))) {
    const counter = specsIf(NAMES.clock(name) && samples.every(isNumber), { type: 'counter' });
    const constant = specsIf(!isChanged(seen), CONSTANT);
    return {
      candidates: [{ type: 'timestamp' }, { type: 'version' }, REGISTER, ...counter, ...constant, ...bookkeeping],
    };
  }
  if (samples.every(isObject)) return inferObjectType(samples, seen, isRoot);
  if (isChanged(seen) && hasTimestamp && NAMES.writer(name) && samples.every((one) => typeof one !== 'object'))
    return { candidates: [{ type: 'writer' }, REGISTER] };
  const inferred = samples.every(isArray) ? inferArrayType(name, samples, seen) : inferScalarType(name, samples, seen);
  // A field-by-field merge treats an array as one value, so a register is a candidate too.
  const candidates = [...inferred.candidates, ...specsIf(!isRoot && samples.every(isArray), REGISTER), ...bookkeeping];
  if (isChanged(seen) || NAMES.quantity(name)) return { ...inferred, candidates };
  return { candidates: NAMES.fixed(name) ? [CONSTANT] : [...candidates, CONSTANT] };
}

/** A field with more values than this is no sequence of stages, such as draft, sent and paid. */
const MAX_STAGES = 100;

function inferScalarType(name: string, samples: readonly Json[], seen: Occurrences): Inference {
  const bounds = [
    ...specsIf(!hasMovedInDirection(seen, -1), { type: 'max' }),
    ...specsIf(!hasMovedInDirection(seen, 1), { type: 'min' }),
  ];
  const stamp = specsIf(name !== '' && mayBeClock(seen), { type: 'timestamp' }, { type: 'version' });
  if (samples.every(isDate)) return { candidates: [REGISTER, ...bounds, ...stamp], isAmbiguous: bounds.length > 0 };
  if (samples.every(isNumber)) {
    const min = [1, 0].find((bound) => samples.every((value) => value >= bound));
    const counters: FieldSpec[] = [
      { type: 'counter', min: NAMES.quantity(name) ? min : undefined },
      { type: 'counter', min },
      { type: 'counter', min, growOnly: !hasMovedInDirection(seen, -1) },
    ];
    if (NAMES.bound(name)) return { candidates: [...bounds, REGISTER, ...counters, ...stamp], isAmbiguous: true };
    if (NAMES.quantity(name) || NAMES.counter(name)) return { candidates: [...counters, REGISTER] };
    const likely = isChanged(seen) && !NAMES.fixed(name) ? [...counters, REGISTER] : [REGISTER, ...counters];
    return { candidates: [...likely, ...bounds, ...stamp], isAmbiguous: true };
  }
  if (samples.every((value) => typeof value === 'boolean')) return { candidates: [REGISTER, ...bounds] };
  const isEnumeration = NAMES.enumeration(name) && samples.length > 1;
  const isText = samples.every((one) => typeof one === 'string') && /\s/.test(samples.join(''));
  const progressions = [samples, [...samples.slice(0, 1), ...samples.slice(1).reverse()]]
    .map((values): FieldSpec => ({ type: 'max', values }))
    .filter((spec) => samples.length <= MAX_STAGES && !hasMovedInDirection(seen, -1, spec));
  return {
    candidates: [
      REGISTER,
      ...specsIf(isText, { type: 'text' }, ...specsIf(/\n/.test(samples.join()), { type: 'text', inPlace: true })),
      ...specsIf(
        isEnumeration || (samples.length > 2 && !isText),
        { type: 'register', values: samples },
        ...progressions,
      ),
      ...specsIf(!isText && samples.every((one) => typeof one === 'string'), { type: 'text' }),
    ],
  };
}

const withGrowOnlyVariant = (spec: FieldSpec, seen: Occurrences): FieldSpec[] => [
  spec,
  ...specsIf(!hasRemoval(spec, seen), { ...spec, growOnly: true }),
];

/** Returns the candidate types for an object with fixed fields, most likely first. */
export function recordTypeCandidates(seen: Occurrences, isRoot: boolean): FieldSpec[] {
  const samples = samplesOf(seen).filter(isObject);
  const clocks = findClocks(seen);
  const deletedFlag = findDeletedFlag(seen);
  const [first] = clocks;
  const payload = [...entryOccurrences(RECORD, seen).keys()].filter(
    (name) => name !== first?.path && !NAMES.writer(name) && !NAMES.id(name),
  );
  const isScalar = payload.length === 1 && samples.every((one) => typeof (one[payload.join()] ?? 0) !== 'object');
  const isRegister =
    payload.includes('value') || (isScalar && !payload.some((name) => NAMES.counter(name) || NAMES.quantity(name)));
  const lww = clocks.map(({ path }): FieldSpec => ({ type: 'lww', by: path }));
  const designs: FieldSpec[] = [
    ...findFieldClocks(seen).map((by): FieldSpec => ({ type: 'record', by })),
    ...specsIf(isRegister && first?.isLikely === true, ...lww.slice(0, 1)),
    RECORD,
    ...lww,
    ...clocks.map(({ path }): FieldSpec => ({ type: 'record', by: path })),
  ];
  const atomic = specsIf(!isRoot && payload.length > 1, {
    type: 'record',
    atomic: true,
    ...(deletedFlag && { deletedFlag }),
  });
  if (deletedFlag === undefined) return [...designs, ...atomic];
  const flagged = designs.map((spec) => ({ ...spec, deletedFlag }));
  return [...flagged, ...flagged.map((spec): FieldSpec => ({ ...spec, conflict: 'remove-wins' })), ...atomic];
}

function inferObjectType(
  samples: readonly Readonly<Record<string, Json>>[],
  seen: Occurrences,
  isRoot: boolean,
): Inference {
  const designs = recordTypeCandidates(seen, isRoot);
  // A map has no timestamp of its own, but one of its entries may be mistaken for it.
  const isClock = ({ path, isLikely }: Clock) => isLikely && !(path.includes('.') && looksLikeMap(samples));
  if (findClocks(seen).some(isClock)) return { candidates: designs };
  const values = samples.flatMap((sample) => Object.values(sample));
  const isMap = values.length === 0 || looksLikeMap(samples);
  const isPerClient =
    values.every(isNumber) &&
    !hasRemoval(RECORD, seen) &&
    ![...entryOccurrences(RECORD, seen)].some(
      ([name, entry]) => hasMovedInDirection(entry, -1) || NAMES.counter(name) || NAMES.quantity(name),
    );
  return {
    candidates: [
      ...specsIf(isMap, ...withGrowOnlyVariant({ type: 'map' }, seen)),
      ...designs,
      ...specsIf(isPerClient, { type: 'per-client-counter' }),
    ],
  };
}

/** Returns the fields that could identify these lists' items. Fields named like an id exclude all others. */
export function findItemKeyFields(lists: readonly (readonly Json[])[]): readonly string[] {
  const [first] = lists.flat();
  if (tagOf(first) !== undefined) return []; // the encoding of a Date, Map or Set has no fields of the user's

  const fields = Object.entries(isObject(first) ? first : {});
  const nested = fields.flatMap(([name, part]) =>
    Object.keys(isObject(part) ? part : {}).flatMap((inner) => (NAMES.id(inner) ? `${name}.${inner}` : [])),
  );
  const unique = [...fields.map(([name]) => name), ...nested].filter((name) =>
    lists.every((list) => {
      const ids = list.map((item) => propertyAt(item, name)).filter((id) => isNumber(id) || typeof id === 'string');
      return new Set(ids).size === list.length;
    }),
  );
  if (unique.includes('id')) return ['id'];
  if (unique.some(NAMES.id)) return unique.filter(NAMES.id);
  const known = findIdentityField(lists);
  const keyFieldRank = (name: string): number => (name === known ? 0 : isNumber(propertyAt(first, name)) ? 2 : 1);
  return unique
    .filter((name) => !NAMES.quantity(name) && !NAMES.counter(name))
    .sort((a, b) => keyFieldRank(a) - keyFieldRank(b));
}

function inferArrayType(name: string, lists: readonly (readonly Json[])[], seen: Occurrences): Inference {
  const items = lists.flat();
  const hasFixedLength = items.length > 0 && lists.every((list) => list.length === lists[0]?.length);
  if (lists.some((list) => distinct(list).length < list.length))
    return {
      candidates: [...specsIf(hasFixedLength, RECORD), REGISTER, { type: 'custom', unordered: true }],
      isAmbiguous: true,
    };
  if (hasFixedLength && items.every(isNumber)) return { candidates: [SET, RECORD, REGISTER], isAmbiguous: true };

  const keys = findItemKeyFields(lists);
  const [key] = keys;
  const unordered = [
    ...keys.map((one): FieldSpec => ({ type: 'keyed-list', key: one })),
    ...specsIf(key === undefined || !NAMES.id(key), SET),
  ];

  const ordered: FieldSpec = { type: 'ordered-list', key };
  const steps = baseSiblingPairs(seen).map(
    ([before, after]) => [entriesOf(ordered, before), entriesOf(ordered, after)] as const,
  );
  const moves = steps.some(([before, after]) => !inSameOrder(before, after));
  const inserts = steps.some(([before, after]) =>
    [...after.keys()].some((id, i, ids) => !before.has(id) && before.has(ids[i + 1] ?? '')),
  );

  const sortKey = (item: Json) => (key ? propertyAt(item, key) : item);
  const byKey = (a: Json, b: Json) => compareFieldValues(SET, sortKey(a), sortKey(b));
  const isSorted = lists.every((list) => textOf(list) === textOf(list.toSorted(byKey)));
  const isOrdered = NAMES.ordered(name) || moves || (inserts && !isSorted);

  const hasFlags = findDeletedFlag([{ base: undefined, siblings: items }]) !== undefined;
  // Objects without a single key field may have a composite key, which only the user can name.
  const lacksKey = key === undefined && items.some(isObject);
  return {
    candidates: [
      ...specsIf(
        isOrdered,
        { ...ordered, moves },
        ...specsIf(!moves && !inserts, { ...ordered, appendOnly: true, growOnly: !hasRemoval(ordered, seen) }),
      ),
      ...specsIf(isOrdered && key === undefined, { ...ordered, moves, repeats: true }),
      // Clients that flag items as deleted do not also remove them, so keep only the grow-only variant, if any.
      ...unordered.flatMap((spec) => withGrowOnlyVariant(spec, seen).slice(hasFlags ? -1 : 0)),
      ...specsIf(lacksKey, { type: 'custom', unordered: true }),
    ],
    isAmbiguous: lacksKey,
  };
}
