// Applies one random edit that the data model allows.
import { getOrInsert } from '#base/collections.ts';
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import { isDate } from '#base/text/date-text.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { isHlc, isTimestampValue, isWallTime } from '../model/clock';
import { hasTombstone, isTombstoneOf, tombstoneIdOf } from '../model/designs';
import {
  clockPath,
  compareFieldValues,
  distinct,
  entriesOf,
  type Field,
  fieldAt,
  fromEntries,
  isArray,
  isCollection,
  isObject,
  isPresent,
  isRecord,
  isStamp,
  isTimeType,
  itemId,
  keyFields,
  propertyAt,
  textOf,
  withProperty,
} from '../model/field';
import { separatorOf, splitLinesOrWords } from '../model/text-edits';
import { decimalsOf, nthValue, roundTo, WORDS } from './sample-values';
import { advanceDate, advanceHlc, inTimeFormatOf } from './timestamps';

export const CLIENTS = ['phone', 'laptop', 'tablet'] as const;

/** What most edits of a collection are. Only `balanced` ones may empty it. */
export type EditMix = 'balanced' | 'additions' | 'updates';

export interface EditContext {
  /** An index into CLIENTS. */
  readonly client: number;
  /** A number that differs between conflicts. It varies details such as which counter entry a client owns. */
  readonly round: number;
  /** Chooses the field or item to edit. Clients whose streams have the same seed edit the same one. */
  readonly where: RandomStream;
  /** Chooses the operation and the new value. */
  readonly what: RandomStream;
  readonly mix: EditMix;
  /** The tombstones of the collection being edited. Their items are never added again. */
  readonly tombstones?: OptionalJson;
}

export function isEditable({ spec, children }: Field): boolean {
  if (spec.type === 'record') return [...children.values()].some(isEditable);
  return !['constant', 'ignore', 'custom', 'writer', 'tombstones'].includes(spec.type);
}

/**
 * Applies one random edit, or returns `value` if none is possible. An edit never re-adds an item of `base` or restores
 * a register's base value, because a merge function could not detect such an edit.
 */
export function editValue(field: Field, value: OptionalJson, base: OptionalJson, context: EditContext): OptionalJson {
  const { spec } = field;
  if (!isEditable(field)) return value;
  if (spec.type === 'register') return pickNewRegisterValue(field, value, base, context.what);
  if (!isPresent(value)) return isPresent(base) ? value : createValue(field, field.samples[0], context);
  if (isRecord(spec)) return editRecord(field, value, base, context);
  if (isCollection(spec)) return editCollection(field, value, base, context);
  if (spec.type === 'per-client-counter') return incrementClientCount(field, value, context);
  if (spec.type === 'counter') return editCounter(field, Number(value), context.what);
  if (spec.type === 'text') return editText(field, String(value), String(base ?? ''), context);
  return advanceValue(field, value, context);
}

/** Returns a new value modelled on `example`, with the same values in its constant fields. */
function createValue(field: Field, example: OptionalJson, context: EditContext): OptionalJson {
  const { spec, children } = field;
  if (spec.type === 'writer') return writerId(field, context);
  if (!isEditable(field)) return example;
  if (isRecord(spec)) {
    const parts = [...entriesOf(spec, example)].map(([name, part]) => {
      const child = children.get(name);
      const isFixed = child === undefined || part === null || name === spec.deletedFlag || spec.by === `${name}.*`;
      return [name, isFixed ? part : (createValue(child, part, context) ?? part)] as const;
    });
    return fromEntries(field, parts);
  }
  if (isCollection(spec) || spec.type === 'per-client-counter')
    return editValue(field, fromEntries(field, []), undefined, context);
  if (spec.type === 'counter') return Math.max(spec.min ?? 0, stepSize(field, context.what));
  if (example !== undefined && context.what.chance(0.4)) return example;
  return editValue(field, example ?? spec.values?.[0] ?? 1, undefined, context);
}

function pickNewRegisterValue(
  { spec, samples }: Field,
  value: OptionalJson,
  base: OptionalJson,
  random: RandomStream,
): OptionalJson {
  const generated = Array.from({ length: 6 }, () => nthValue(samples, random.integer(0, samples.length + 7)));
  const empty = samples.some((one) => typeof one === 'string' && !isDate(one)) ? [''] : [];
  const taken = [textOf(value), textOf(base)];
  const choices = (spec.values ?? [...generated, ...empty]).filter((one) => !taken.includes(textOf(one)));
  return choices.length === 0 ? value : pick(random, choices);
}

/** Rewrites, inserts or removes one line, or one word of a single line. Sometimes clears the text. */
function editText({ spec, samples }: Field, value: string, base: string, { where, what, client }: EditContext) {
  if (base !== '' && what.chance(0.05)) return '';
  const separator = separatorOf(samples.map(String));
  const units = splitLinesOrWords(value, separator);
  const at = where.integer(0, Math.max(0, units.length - 1));
  let word = pick(what, WORDS[client] ?? CLIENTS);
  while (value.includes(word) || base.includes(word)) word += what.integer(2, 9);
  const operation = spec.inPlace ? 'rewrite' : pick(what, ['rewrite', 'rewrite', 'insert', 'append', 'remove']);
  if (operation === 'remove' && splitLinesOrWords(base, separator).includes(units[at] ?? '')) units.splice(at, 1);
  else if (operation === 'insert') units.splice(at, 0, word);
  else if (operation === 'append') units.push(word);
  else if (value !== '' || !spec.inPlace) units[at] = word;
  return units.join(separator);
}

function stepSize({ samples }: Field, random: RandomStream): number {
  const scale = random.chance(0.5) ? 10 ** decimalsOf(samples) : 1;
  return random.integer(1, pick(random, [2, 3, 3, 3, 5, 20, 150, 2000]) * scale) / scale;
}

function editCounter(field: Field, value: number, random: RandomStream): number {
  const { growOnly, min = -Infinity } = field.spec;
  const step = stepSize(field, random);
  const lower = random.chance(0.2) ? 0 : value - step;
  return roundTo(!growOnly && lower >= min && random.chance(0.5) ? lower : value + step, decimalsOf(field.samples));
}

/** Raises a maximum or timestamp, or lowers a minimum. Small steps make ties between clients common. */
function advanceValue(field: Field, value: Json, { what: random, client }: EditContext): Json {
  const { spec, samples } = field;
  const direction = spec.type === 'min' ? -1 : 1;
  const values = spec.values ?? (typeof value === 'boolean' ? [false, true] : undefined);
  if (values !== undefined) {
    const further = values.filter((one) => compareFieldValues(spec, one, value) === direction);
    return further.length === 0 ? value : pick(random, further);
  }
  const step = direction * stepSize(field, random);
  if (isDate(value)) return advanceDate(field, value, step, random);
  if (isHlc(value)) return advanceHlc(field, value, step, client, random);
  const next = roundTo(Number(value) + step, decimalsOf(samples));
  return Number(value) * next < 0 && random.chance(0.5) ? 0 : next;
}

function writerId({ samples }: Field, { client }: Pick<EditContext, 'client'>): Json {
  return distinct([...samples, ...(typeof samples[0] === 'number' ? [1, 2, 3] : CLIENTS)])[client] ?? client;
}

function incrementClientCount(field: Field, value: Json, context: EditContext): Json {
  const owners = distinct([...field.samples.filter(isObject).flatMap(Object.keys), ...CLIENTS]);
  const owner = owners[(context.client + context.round) % owners.length] ?? '';
  const counts = entriesOf(field.spec, value);
  return fromEntries(field, counts.set(owner, Number(counts.get(owner) ?? 0) + stepSize(field, context.what)));
}

function editRecord(field: Field, value: Json, base: OptionalJson, context: EditContext): Json {
  const { spec, children } = field;
  const { where, what } = context;
  const flag = spec.deletedFlag;
  if (flag !== undefined && propertyAt(value, flag)) return value;
  const editable = [...children].filter(
    ([name, child]) => isEditable(child) && name !== flag && spec.by !== `${name}.*`,
  );
  if (flag !== undefined && (editable.length === 0 || what.chance(0.2))) {
    const [example = true] = children.get(flag)?.samples ?? [];
    const stamped = stampTimeAndWriter(field, value, flag, context);
    const mark = isTimestampValue(example) ? inTimeFormatOf(example, latestTime(field, stamped) ?? example) : true;
    return withProperty(stamped, flag, mark);
  }
  // Prefer editing a content field, because timestamps normally advance only as a side effect of an edit. In a
  // last-write-wins object, a client may also change just the timestamp.
  const content = editable.filter(([, child]) => spec.type === 'lww' || !isTimeType(child.spec));
  if (editable.length === 0) return value;
  const [name, child] = pick(where, content.length > 0 ? content : editable);
  const parts = entriesOf(spec, value);
  const current = parts.get(name);
  const original = entriesOf(spec, base).get(name);
  const cleared = [...(child.spec.optional ? [undefined] : []), ...(child.spec.nullable ? [null] : [])];
  const clears = cleared.length > 0 && isPresent(original) && what.chance(0.25);
  const tombstones = child.spec.tombstones === undefined ? undefined : propertyAt(value, child.spec.tombstones);
  const next = clears ? pick(what, cleared) : editValue(child, current, original, { ...context, tombstones });
  return next === current ? value : replaceField(field, value, name, next, context);
}

/** Sets or removes one field of a record, and updates the record's tombstones, timestamps and writer ids. */
export function replaceField(field: Field, value: Json, name: string, next: OptionalJson, context: EditContext): Json {
  const child = field.children.get(name);
  const parts = entriesOf(field.spec, value);
  const current = parts.get(name);
  if (next === undefined) parts.delete(name);
  else parts.set(name, next);
  let edited = fromEntries(field, parts);
  if (child?.spec.tombstones !== undefined) {
    const kept = entriesOf(child.spec, next);
    for (const entry of entriesOf(child.spec, current))
      if (!kept.has(entry[0])) edited = addTombstone(field, edited, child, entry, context);
  }
  return stampTimeAndWriter(field, edited, name, context);
}

/** In one conflict out of this many, all clients share a writer id, as two tabs of a browser would. */
const SHARED_WRITER_INTERVAL = 4;

/** Updates the record's timestamps and writer ids after an edit of its field `name`. */
function stampTimeAndWriter(field: Field, value: Json, name: string, context: EditContext): Json {
  const { spec, children } = field;
  if (!isObject(value)) return value;
  // True if `meta` is named after a field other than the edited one, as `titleUpdatedAt` is named after `title`.
  const belongsToOtherField = (meta: string) =>
    spec.type === 'record' &&
    [...children.keys()].some((one) => one !== name && meta.startsWith(one) && /[A-Z_]/.test(meta.charAt(one.length)));
  const own = spec.by?.includes('*') ? clockPath(field, name) : spec.by;
  const followers = [...children].flatMap(([meta, child]) =>
    isStamp(child) && meta !== name && !belongsToOtherField(meta) ? meta : [],
  );
  const hasWallClock = isWallTime(latestTime(field, value));
  let stamped: Json = value;
  for (const path of new Set([...followers, ...(own === undefined || own === name ? [] : [own])])) {
    const meta = fieldAt(field, path) ?? fieldAt(field, spec.by?.slice(0, -2) ?? '')?.item;
    if (meta?.spec.type === 'writer') {
      const isShared = !(meta.spec.unique ?? !hasWallClock) && context.round % SHARED_WRITER_INTERVAL === 0;
      stamped = withProperty(stamped, path, writerId(meta, isShared ? { client: 0 } : context));
    } else if (meta !== undefined && isTimeType(meta.spec)) {
      const time = propertyAt(value, path) ?? meta.samples[0] ?? 0;
      stamped = withProperty(stamped, path, advanceValue(meta, time, context));
    }
  }
  return stamped;
}

function latestTime(record: Field, value: Json): OptionalJson {
  const times = [...record.children].flatMap(([name, child]) => {
    const time = propertyAt(value, name);
    return isPresent(time) && (isTimeType(child.spec) || isWallTime(time)) ? [time] : [];
  });
  return times.sort((a, b) => compareFieldValues(record.spec, a, b)).at(-1);
}

/** Adds a tombstone in the format of the user's data. Any timestamp in it is later than the item's last edit. */
function addTombstone(record: Field, value: Json, list: Field, [id, item]: [string, Json], context: EditContext): Json {
  const path = list.spec.tombstones ?? '';
  const field = fieldAt(record, path) ?? record;
  const reference = tombstoneIdOf(list.spec, id, item) ?? id;
  const examples: readonly Json[] = field.samples.flatMap((one) => Object.values(one ?? {}));
  const references = list.samples.flatMap((one) =>
    [...entriesOf(list.spec, one)].map((entry) => tombstoneIdOf(list.spec, ...entry)),
  );
  const example = examples.find((one) => references.some((known) => isTombstoneOf(one, known))) ?? examples[0];
  const nextTimestamp = (time: Json): Json => {
    const last = (list.item && latestTime(list.item, item)) ?? time;
    const clock: Field = { ...field, spec: { type: 'timestamp' }, samples: [last] };
    return inTimeFormatOf(time, advanceValue(clock, last, context));
  };
  const parts = Object.entries(isObject(example) ? example : {});
  const [key] =
    parts.find(([, part]) => references.includes(part)) ?? parts.find(([name]) => /id$|key/i.test(name)) ?? [];
  const entry = Object.fromEntries(
    parts.map(([name, part]) => [name, name === key ? reference : isTimestampValue(part) ? nextTimestamp(part) : part]),
  );
  const current = propertyAt(value, path) ?? (isArray(field.samples[0]) ? [] : {});
  if (isArray(current)) {
    const others = current.filter((one) => !isTombstoneOf(one, reference));
    return withProperty(value, path, [...others, key === undefined ? reference : entry]);
  }
  const mark = isObject(example)
    ? entry
    : example === undefined || isTimestampValue(example)
      ? nextTimestamp(example ?? 1)
      : example;
  return withProperty(value, path, { ...(isObject(current) && current), [String(reference)]: mark });
}

function editCollection(field: Field, value: Json, base: OptionalJson, context: EditContext): Json {
  const { spec, item } = field;
  const { where, what } = context;
  const current = entriesOf(spec, value);
  const original = entriesOf(spec, base);
  const entries = [...current];
  const canUpdate = item !== undefined && isEditable(item);
  const operations = [
    ...(canUpdate ? ['update', 'update'] : []),
    ...(spec.growOnly ? [] : ['remove']),
    ...(spec.moves ? ['move'] : []),
  ];
  const additionChances = { balanced: canUpdate ? 0.3 : 0.55, additions: 0.85, updates: 0.2 };
  const adds = where.chance(additionChances[context.mix]);
  if (adds || entries.length === 0 || operations.length === 0) {
    const entry = newEntry(field, new Set([...current.keys(), ...original.keys()]), context);
    const position = spec.appendOnly || what.chance(0.4) ? entries.length : what.integer(0, entries.length);
    return entry === undefined ? value : fromEntries(field, entries.toSpliced(position, 0, entry));
  }
  const [id, part] = pick(where, entries);
  const operation = pick(what, operations);
  if (item !== undefined && operation === 'update') {
    const updated = item.spec.nullable && what.chance(0.2) ? null : editValue(item, part, original.get(id), context);
    return updated === undefined || updated === part ? value : fromEntries(field, current.set(id, updated));
  }
  // With tombstones, remove only items of the base. A tombstone for a new item would also delete another client's
  // addition of that item.
  if (spec.tombstones !== undefined && !original.has(id)) return value;
  const rest = entries.filter(([other, twin]) => other !== id && !(spec.repeats && textOf(twin) === textOf(part)));
  if (operation === 'move') return fromEntries(field, rest.toSpliced(what.integer(0, rest.length), 0, [id, part]));
  const mayEmpty = context.mix === 'balanced' && spec.tombstones === undefined;
  return fromEntries(field, mayEmpty && what.chance(0.08) ? [] : rest);
}

const MAX_ATTEMPTS = 8;

/** The entries of a collection in the user's data, and the values of each of its key fields. */
function knownEntriesOf({ spec, samples }: Field) {
  const known = distinct(samples.flatMap((one) => (isArray(one) ? one : Object.keys(one ?? {}))));
  const valuesAt = (path: string) => distinct(known.map((one) => propertyAt(one, path) ?? null));
  return { known, knownKeys: keyFields(spec).map((path) => [path, valuesAt(path)] as const) };
}

/** Cached, because a search adds thousands of entries to one collection. */
const knownEntries = new WeakMap<Field, ReturnType<typeof knownEntriesOf>>();

export function newEntry(field: Field, taken: ReadonlySet<string>, context: EditContext): [string, Json] | undefined {
  const { spec, item } = field;
  const { known, knownKeys } = getOrInsert(knownEntries, field, () => knownEntriesOf(field));
  for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
    const drawValue = (from: readonly Json[] = known) =>
      nthValue(from, context.where.integer(0, from.length + attempt * (2 + taken.size)));
    const key = knownKeys.map(([path, values]) => [path, drawValue(values)] as const);
    const withKey = (value: Json) => key.reduce((keyed, [path, part]) => withProperty(keyed, path, part), value);
    const identity =
      spec.key !== undefined ? withKey({}) : spec.values ? pick(context.where, spec.values) : drawValue();
    const id = spec.type === 'map' ? String(identity) : itemId(spec, identity);
    if (taken.has(id) || hasTombstone(context.tombstones, tombstoneIdOf(spec, id, identity))) continue;
    if (item === undefined) return [id, identity];
    // Choose the sample from the id alone, so that clients who add the same item give it the same constant fields.
    const created = createValue(item, pick(randomStream(0, id), item.samples), context);
    if (created !== undefined) return [id, withKey(created)];
  }
  return undefined;
}
