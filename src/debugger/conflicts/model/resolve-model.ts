// Combines the user's field types with inferred ones into a tree, and rejects types that contradict the data.
import { LabError } from '#base/lab-error.ts';
import { isDate } from '#base/text/date-text.ts';
import type { Json } from '#store/protocol/value.ts';
import { isTimestampValue, isWallTime } from './clock';
import { findClocks, findTombstoneField } from './designs';
import {
  allFields,
  type Conflict,
  childPath,
  entriesOf,
  type Field,
  isArray,
  isCollection,
  isList,
  isObject,
  isRecord,
  isTimeType,
  itemPath,
  keyFields,
  propertyAt,
  ROOT,
  textOf,
} from './field';
import { findItemKeyFields, type Inference, inferType, recordTypeCandidates } from './infer-type';
import { type FieldSpec, type ModelSpec, specText } from './model-spec';
import {
  entryOccurrences,
  hasMovedInDirection,
  hasRemoval,
  isChanged,
  type Occurrences,
  occurrencesAt,
  samplesOf,
} from './occurrences';

const DEFAULT_TOLERANCE = 1e-9;

/** Maps a field's path to the candidate type to assume instead of the first one. */
export type Assumptions = ReadonlyMap<string, FieldSpec>;

interface Position {
  readonly path: string;
  readonly name: string;
  readonly seen: Occurrences;
  /** For an item of a list, the fields that identify it. */
  readonly keys?: readonly string[];
  /** The candidate types, by path, that enclosing records and lists impose on the fields inside them. */
  readonly implied: ReadonlyMap<string, readonly FieldSpec[]>;
  /** The enclosing record, if this is one of its fields. */
  readonly record?: Occurrences;
  /** True if the enclosing object is merged as a whole. */
  readonly inLww?: boolean | undefined;
  /** The paths of the enclosing record's likely timestamps. */
  readonly clocks?: readonly string[];
}

/** Normalises `items[].qty`, `$.items[*].qty` and `items.*.qty` to the same path. The root is the empty string. */
export const normalisePath = (path: string): string =>
  path
    .replace(/^\$(?=$|[.[])/, '')
    .replace(/\[\*?\]/g, '.*')
    .replace(/\[(\d+)\]/g, '.$1')
    .replace(/^\./, '');

export const segmentsOf = (path: string): readonly string[] => normalisePath(path).split('.').filter(Boolean);

/** The model's field types, the most specific first. */
export const rulesOf = (model: ModelSpec): readonly { path: string; segments: readonly string[]; spec: FieldSpec }[] =>
  Object.entries(model.fields ?? {})
    .map(([path, spec]) => ({
      path,
      segments: segmentsOf(path),
      spec: typeof spec === 'string' ? { type: spec } : spec,
    }))
    .sort((a, b) => a.path.split('*').length - b.path.split('*').length);

/** The type that the user gave to the field that these property names and item ids lead to. */
export const declaredSpec = (model: ModelSpec, names: readonly string[]): FieldSpec | undefined =>
  rulesOf(model).find(
    ({ segments }) => segments.length === names.length && segments.every((one, i) => one === '*' || one === names[i]),
  )?.spec;

/** True if the field has another type than its first candidate. */
export const hasAssumedType = ({ spec, candidates: [first = spec] }: Field): boolean =>
  specText(first) !== specText(spec);

/** Builds the field tree for a conflict. Throws LabError `bad-config`. */
export function resolveModel(conflict: Conflict, model: ModelSpec, assumptions: Assumptions = new Map()): Field {
  const rules = rulesOf(model);
  // A function may stamp a field that the data does not have yet.
  const unused = new Set(rules.filter(({ spec }) => !spec.stamped));

  const resolveField = (position: Position): Field => {
    const { path, seen } = position;
    const segments = segmentsOf(path);
    const matching = rules.filter((rule) => segments.every((name, i) => [name, '*'].includes(rule.segments[i] ?? '')));
    const exact = matching.filter((rule) => rule.segments.length === segments.length);
    for (const rule of exact) unused.delete(rule);
    const implied = position.implied.get(path);
    const stated = exact[0]?.spec;
    // The enclosing record may dictate this field's type (a key or a timestamp). The user can then only add options.
    const given = implied === undefined || implied.some(({ type }) => type === stated?.type) ? stated : undefined;
    const below = matching.flatMap((rule) => rule.segments[segments.length] ?? []);
    const inferred: Inference = given
      ? { candidates: [completeSpec(given, position)] }
      : implied
        ? { candidates: implied }
        : withTombstones(inferCandidateTypes(position, below, model), position);
    const candidates = inferred.candidates.map((one) => ({
      ...(position.record && !implied && inferOptionalAndNullable(one, seen)),
      ...one,
    }));
    const spec = assumptions.get(path) ?? candidates[0] ?? { type: 'register' };
    const item = itemPosition(spec, position);
    // An ignored field may be one that only the merge function writes.
    const ignored = matching.flatMap((rule) =>
      rule.spec.type === 'ignore' && rule.segments.length === segments.length + 1 ? rule.segments.slice(-1) : [],
    );
    const resolveChildren = (lists: readonly Field[]) =>
      new Map(childPositions(spec, position, lists, ignored).map((child) => [child.name, resolveField(child)]));
    const children = resolveChildren([]);
    const lists = [...children.values()].filter((child) => child.spec.tombstones !== undefined);
    return {
      path,
      spec,
      source: exact.length > 0 ? 'given' : inferred.isAmbiguous && !position.inLww ? 'ambiguous' : 'inferred',
      candidates: [...new Map(candidates.map((one) => [specText(one), one])).values()],
      samples: samplesOf(seen),
      children: lists.length === 0 ? children : resolveChildren(lists),
      item: item && resolveField(item),
      tolerance: model.tolerance ?? DEFAULT_TOLERANCE,
      rules: { winner: model.winner, waive: model.waive, extraFields: model.extraFields },
    };
  };

  const root = resolveField({ path: ROOT, name: '', seen: [conflict], implied: new Map() });
  const [unknown] = unused;
  if (unknown === undefined) return root;
  const paths = allFields(root).map(({ path }) => path);
  throw new LabError(
    'bad-config',
    `The model names "${unknown.path}", which is not in the data. The paths are: ${paths.join(', ')}.`,
  );
}

/** `below` lists the children of this field that the user's model mentions, directly or in a deeper path. */
function inferCandidateTypes(
  { path, name, seen, keys = [], clocks = [], inLww }: Position,
  below: readonly string[],
  model: ModelSpec,
): Inference {
  if (below.length === 0 && model.edits !== undefined)
    return { candidates: [{ type: 'custom' }, { type: 'custom', unordered: true }] };
  const isRoot = path === ROOT;
  const hasTimestamp = clocks.length > 0;
  let inferred = inferType(seen, { name, isRoot, hasTimestamp, isRecordClock: clocks.includes(name) });
  // Inside an object that is merged whole, listing a field's allowed values would not change the result.
  if (inLww) inferred = { ...inferred, candidates: inferred.candidates.filter(({ values }) => values === undefined) };
  // In a last-write-wins object, any string field other than `value` may be the client id that breaks ties.
  if (inLww && hasTimestamp && name !== 'value' && typeof samplesOf(seen)[0] === 'string')
    return { candidates: [...inferred.candidates, { type: 'writer' }] };
  if (below.length === 0) return keys.length > 0 ? { candidates: recordTypeCandidates(seen, isRoot) } : inferred;
  const samples = samplesOf(seen);
  if (samples.some((value) => typeof value !== 'object')) return inferred;
  if (keys.length > 0 || below.some((segment) => segment !== '*')) {
    // If the user gave a type for any field of the record, its fields must be merged separately.
    const separate = recordTypeCandidates(seen, isRoot).filter(
      ({ type, by, atomic }) => type === 'record' && !atomic && (by ?? '*').includes('*'),
    );
    return { candidates: separate };
  }
  const map: FieldSpec = { type: 'map' };
  if (samples.every(isObject)) return { candidates: hasRemoval(map, seen) ? [map] : [map, { ...map, growOnly: true }] };
  const containers = inferred.candidates.filter((spec) => spec.key !== undefined || isRecord(spec));
  return containers.length > 0 ? { candidates: containers } : inferred;
}

/** Adds the `tombstones` option to collection types if the enclosing record has a field that lists removals. */
function withTombstones(inferred: Inference, { name, record }: Position): Inference {
  if (record === undefined) return inferred;
  const candidates = inferred.candidates.flatMap((spec) => {
    const found = isCollection(spec) && !spec.growOnly ? findTombstoneField(record, name, spec) : undefined;
    if (found === undefined) return [spec];
    return [{ ...spec, tombstones: found.path }, ...(found.isShown ? [] : [spec])];
  });
  return { ...inferred, candidates };
}

function inferOptionalAndNullable({ type }: FieldSpec, seen: Occurrences): Partial<FieldSpec> {
  const isClearedTo = (absent: null | undefined) =>
    seen.some(({ base, siblings }) => base !== undefined && base !== absent && siblings.includes(absent));
  const hasNull = type === 'register' && seen.some(({ base, siblings }) => [base, ...siblings].includes(null));
  return {
    ...(isClearedTo(undefined) && { optional: true }),
    ...((hasNull || isClearedTo(null)) && { nullable: true }),
  };
}

const containsTime = (value: unknown): boolean =>
  isWallTime(value) || (typeof value === 'object' && Object.values(value ?? {}).some(containsTime));

const fillWildcard = (pattern: string, name: string): string => pattern.replace('*', () => name);

const TIME: readonly FieldSpec[] = [{ type: 'timestamp' }, { type: 'version' }];

/**
 * Describes each field of a record for type inference. `lists` are the record's collections that have tombstones.
 * The record has the `ignored` fields even if the data lacks them.
 */
function childPositions(
  spec: FieldSpec,
  position: Position,
  lists: readonly Field[],
  ignored: readonly string[],
): readonly Position[] {
  if (!isRecord(spec)) return [];
  const { path, seen, keys = [], inLww } = position;
  const known = entryOccurrences(spec, seen);
  const absent = ignored.filter((name) => name !== '*' && !known.has(name));
  const fields = [...known, ...absent.map((name): [string, Occurrences] => [name, []])];
  const implied = new Map(position.implied);
  const addImpliedSpecs = (name: string, ...specs: FieldSpec[]) => implied.set(childPath(path, name), specs);
  const { by, deletedFlag } = spec;
  if (by?.endsWith('.*')) {
    addImpliedSpecs(by.slice(0, -2), { type: 'map', growOnly: true });
    addImpliedSpecs(by, ...TIME);
  } else if (by !== undefined) {
    for (const [name] of fields) addImpliedSpecs(fillWildcard(by, name), ...TIME);
  }
  if (deletedFlag !== undefined) addImpliedSpecs(deletedFlag, { type: 'register' });
  for (const { tombstones = '' } of lists.map((list) => list.spec)) {
    // If tombstones contain times, the function may purge old ones, so `ignore` (not checked) is also a candidate type.
    const canExpire = samplesOf(occurrencesAt(seen, tombstones)).some(containsTime);
    addImpliedSpecs(tombstones, { type: 'tombstones' }, ...(canExpire ? [{ type: 'ignore' } as const] : []));
  }
  for (const key of keys) addImpliedSpecs(key.replace(/\..*/, ''), { type: 'constant' });
  const likely = findClocks(seen).filter(({ isLikely }) => isLikely);
  const clocks = [...(by === undefined ? [] : [by]), ...likely.map((clock) => clock.path)];
  return fields.map(([name, occurrences]) => ({
    path: childPath(path, name),
    name,
    seen: occurrences,
    implied,
    record: seen,
    inLww: inLww || spec.type === 'lww' || spec.atomic,
    clocks,
  }));
}

/** Inferring types from every item of a large document would take seconds. */
const MAX_ITEM_EXAMPLES = 1000;

/** Of a very long collection: its first items, the edited ones, and one for each set of field names. */
function examplesAmong(items: Occurrences): Occurrences {
  if (items.length <= MAX_ITEM_EXAMPLES) return items;

  const byFields = new Map(items.map((item) => [isObject(item.base) && Object.keys(item.base).join(), item]));
  const edited = items.filter((item) => isChanged([item]));
  return [...new Set([...items.slice(0, MAX_ITEM_EXAMPLES), ...edited, ...byFields.values()])];
}

function itemPosition(spec: FieldSpec, { path, seen, inLww, implied }: Position): Position | undefined {
  if (spec.type !== 'map' && spec.key === undefined) return undefined;
  const entries = examplesAmong([...entryOccurrences(spec, seen).values()].flat());
  return {
    path: isList(spec) ? itemPath(path) : childPath(path, '*'),
    name: '',
    seen: entries.map(({ base, siblings }) => ({ base, siblings: siblings.filter((one) => one !== undefined) })),
    keys: keyFields(spec),
    implied,
    inLww,
  };
}

/** Fills in an omitted `key` or `by`, and validates the type against the data. */
function completeSpec(given: FieldSpec, { path, seen, record = [] }: Position): FieldSpec {
  const spec = { ...given };
  if (spec.type === 'keyed-list') spec.key ??= findItemKeyFields(samplesOf(seen).filter(isArray))[0];
  if (spec.type === 'lww') spec.by ??= findClocks(seen)[0]?.path;
  const mismatch = describeMissingField(spec, seen, record) ?? describeMismatch(spec, seen);
  if (mismatch === undefined) return spec;
  throw new LabError(
    'bad-config',
    `The type ${specText(spec)} does not fit "${path}": ${mismatch}. Correct the model or the data.`,
  );
}

/** Says why a type contradicts the data, if it does. */
export const describeMismatch = (spec: FieldSpec, seen: Occurrences): string | undefined =>
  describeShapeMismatch(spec, seen) ?? describeChangeMismatch(spec, seen);

function describeMissingField(
  { type, by, deletedFlag, tombstones }: FieldSpec,
  seen: Occurrences,
  record: Occurrences,
) {
  const lacksSamples = (within: Occurrences, path: string) => samplesOf(occurrencesAt(within, path)).length === 0;
  if (tombstones !== undefined && lacksSamples(record, tombstones))
    return `there is no field "${tombstones}" beside it`;
  if (deletedFlag !== undefined && lacksSamples(seen, deletedFlag))
    return `it has no field "${deletedFlag}" with a value`;
  if (by === undefined) return undefined;
  const names = type === 'record' ? [...entryOccurrences({ type }, seen).keys()] : [''];
  const clocks = names.flatMap((name) => samplesOf(occurrencesAt(seen, fillWildcard(by, name))));
  return clocks.length > 0 && clocks.every(isTimestampValue) ? undefined : `"${by}" is not a timestamp in it`;
}

function describeShapeMismatch(spec: FieldSpec, seen: Occurrences): string | undefined {
  const { type, by, values } = spec;
  const samples = samplesOf(seen);
  const errorUnlessAll = (fits: (sample: Json) => boolean, message: string) =>
    samples.every(fits) ? undefined : message;
  if (isList(spec)) {
    if (!samples.every(isArray)) return 'it is not an array';
    if (type === 'keyed-list' && spec.key === undefined) return 'it needs a "key" option';
    if (spec.key !== undefined && samples.flat().length === 0) return 'the data has no example item';
    if (samples.flat().some((item) => keyFields(spec).some((name) => propertyAt(item, name) === undefined)))
      return 'an item lacks the field named by "key"';
    return samples.every((list) => entriesOf(spec, list).size === list.length) ? undefined : 'it has duplicate items';
  }
  if (values !== undefined)
    return errorUnlessAll(
      (one) => values.map(textOf).includes(textOf(one)),
      'it has a value that is not in the "values" option',
    );
  if (type === 'counter') return errorUnlessAll(Number.isFinite, 'it is not a number');
  if (isTimeType(spec)) return errorUnlessAll(isTimestampValue, 'it is not a number, a date or a hybrid logical clock');
  if (type === 'text') return errorUnlessAll((one) => typeof one === 'string', 'it is not a string');
  if (type === 'max' || type === 'min')
    return errorUnlessAll(
      (one) => typeof one === 'number' || typeof one === 'boolean' || isDate(one),
      'it needs a "values" option that lists its values in ascending order',
    );
  if (type === 'record' && samples.every(isArray)) return undefined;
  if (type === 'map' || type === 'record') return errorUnlessAll(isObject, 'it is not an object');
  if (type === 'lww' && by === undefined) return 'it needs a "by" option that names its timestamp field';
  if (type !== 'per-client-counter') return undefined;
  return errorUnlessAll(
    (one) => isObject(one) && Object.values(one).every(Number.isFinite),
    'it is not an object of numbers',
  );
}

function describeChangeMismatch(spec: FieldSpec, seen: Occurrences): string | undefined {
  const { type, growOnly } = spec;
  if (type === 'constant' && isChanged(seen)) return 'a sibling changed it';
  if (isCollection(spec)) return growOnly && hasRemoval(spec, seen) ? 'a sibling removed an item' : undefined;
  if ((growOnly || type === 'max' || isTimeType(spec)) && hasMovedInDirection(seen, -1, spec))
    return 'a sibling lowered it';
  return type === 'min' && hasMovedInDirection(seen, 1, spec) ? 'a sibling raised it' : undefined;
}
