// Lists small conflicts for each path of the user's data: one edit on one side, or one on each.
// Edits that the model rules out are included, so that the behaviour table can show what the model excuses.
import type { RandomStream } from '#base/random.ts';
import { isDate } from '#base/text/date-text.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { ACTIONS, type Action } from '../model/actions';
import { isHlc, isWallTime } from '../model/clock';
import { looksLikeMap } from '../model/designs';
import { inSameOrder } from '../model/diff';
import {
  childPath,
  compareFieldValues,
  distinct,
  entriesOf,
  type Field,
  fromEntries,
  isCollection,
  isList,
  isObject,
  isPresent,
  isRecord,
  isStamp,
  isTimeType,
  itemPath,
  propertyAt,
  ROOT,
  textOf,
} from '../model/field';
import { NAMES } from '../model/occurrences';
import { resolveModel } from '../model/resolve-model';
import { type EditContext, newEntry, replaceField } from './edits';
import { decimalsOf, nthValue, roundTo, shiftDate } from './sample-values';

/** One occurrence of a field in `document`. */
export interface Site {
  readonly field: Field;
  readonly path: string;
  readonly document: Json;
  /** The enclosing container, and this site's name or item id in it. */
  readonly parent?: { readonly site: Site; readonly id: string };
  /** The enclosing field that the model treats as one value. `field` is then inferred from the data alone. */
  readonly owner?: Field | undefined;
}

export interface Edit {
  /** A verb phrase, such as `adds an item`. */
  readonly action: Action;
  readonly site: Site;
  readonly value: OptionalJson;
  /** The field whose type says that clients never make this edit. */
  readonly ruledOutBy?: Field | undefined;
}

export interface Situation {
  /** The site's document is the base. */
  readonly site: Site;
  readonly edits: readonly [Edit, Edit?];
  /** The edits contradict each other, so that no result can keep both. */
  readonly isClash?: boolean;
}

/** Makes the edit generators take their `step`th smallest choice, so that a higher step gives a later timestamp. */
function contextFor(client: number, step: number): EditContext {
  const stream: RandomStream = {
    integer: (low, high) => Math.min(low + step, high),
    chance: () => false,
    sample: (items, count) => items.slice(0, count),
  };
  return { client, round: 1, where: stream, what: stream, mix: 'balanced' };
}

export const valueAt = ({ parent }: Site, document: OptionalJson): OptionalJson =>
  parent === undefined ? document : entriesOf(parent.site.field.spec, valueAt(parent.site, document)).get(parent.id);

/** Returns the document after the edit, with its timestamps, writer ids and tombstones updated. */
export function applyEdit({ site, value }: Omit<Edit, 'action'>, base: Json, client = 0, step = 0): OptionalJson {
  if (site.parent === undefined) return value;
  const { site: parent, id } = site.parent;
  const container = valueAt(parent, base) ?? {};
  const edited = isRecord(parent.field.spec)
    ? replaceField(parent.field, container, id, value, contextFor(client, step))
    : fromEntries(parent.field, entriesOf(parent.field.spec, container).set(id, value ?? null));
  return applyEdit({ site: parent, value: edited }, base, client, step);
}

const startingAt = (site: Site, value: Json): Site =>
  textOf(valueAt(site, site.document)) === textOf(value)
    ? site
    : { ...site, document: applyEdit({ site, value }, site.document) ?? value };

/** Caches the inferred shapes, because every situation in a record looks at all of the record's fields. */
const shapes = new WeakMap<Field, Field>();

/** Gives a container that the model treats as one value the structure that its data has. */
function opened(site: Site): Site {
  const { field } = site;
  const { spec, samples } = field;
  if (spec.type === 'per-client-counter') {
    const item: Field = { ...field, spec: { type: 'max' }, samples: [1] };
    return { ...site, field: { ...field, spec: { type: 'map', growOnly: true }, item } };
  }
  const isWhole = ['register', 'constant', 'ignore', 'custom'].includes(spec.type) && spec.values === undefined;
  if (!isWhole || samples.length === 0 || samples.some((one) => typeof one !== 'object')) return site;
  const shape = shapes.get(field) ?? resolveModel({ base: samples[0], siblings: samples }, {});
  shapes.set(field, shape);
  return { ...site, field: shape, owner: site.owner ?? field };
}

/**
 * A due date or a customer may be inferred to be a timestamp or a writer id. Unless the field's name or its use
 * confirms that, the table shows what the type excuses.
 */
function isMetadata(name: string, field: Field, record: Field): boolean {
  const { spec, samples } = field;
  if (!isStamp(field)) return false;
  if (NAMES.writer(name)) return !/client|site|origin|author/i.test(name);
  const isEventTime = spec.stamped || record.spec.by !== undefined || /e[dn](_?at)?$/i.test(name);
  return (
    NAMES.timestamp(name) || NAMES.clock(name) || samples.every((one) => isHlc(one) || (isEventTime && isWallTime(one)))
  );
}

/** Returns the sites of a record's fields, except for ids and metadata, or those of a collection's items. */
function childSites(site: Site): readonly Site[] {
  const { field, path, document, owner } = site;
  const { spec, item, children } = field;
  const child = (id: string, one: Field, at: string) =>
    opened({ field: one, path: at, document, parent: { site, id }, owner });
  if (item !== undefined)
    return [...entriesOf(spec, valueAt(site, document))]
      .filter(([, value]) => isPresent(value) && !propertyAt(value, item.spec.deletedFlag ?? ''))
      .map(([id]) => child(id, item, isList(spec) ? itemPath(path) : childPath(path, '*')));
  const keys = [site.parent?.site.field.spec.key ?? []].flat().map((key) => key.split('.')[0]);
  return [...children].flatMap(([name, one]) => {
    const isId = keys.includes(name) || (one.spec.type === 'constant' && NAMES.id(name));
    const isClocks = spec.by === `${name}.*` || [...children.values()].some((list) => list.spec.tombstones === name);
    return isId || isMetadata(name, one, field) || isClocks || /^_(rev|conflicts)/.test(name)
      ? []
      : child(name, one, childPath(path, name));
  });
}

function editOf(site: Site, action: Action, value: OptionalJson, isRuledOut = false): Edit {
  const { field, owner } = site;
  const isFixed =
    ['constant', 'ignore', 'custom', 'tombstones'].includes((owner ?? field).spec.type) || (!owner && isStamp(field));
  return { action, site, value, ruledOutBy: isFixed || (isRuledOut && !owner) ? (owner ?? field) : undefined };
}

const alone = (edit: Edit): Situation => ({ site: edit.site, edits: [edit] });

/** Returns two plausible replacements for a value. Numbers and dates rise, and text changes at opposite ends. */
function changedValues({ spec, samples }: Field, value: Json, direction = 1): readonly Json[] {
  if (spec.values !== undefined) return spec.values.filter((one) => textOf(one) !== textOf(value)).toReversed();
  const unit = Math.abs(Number(value)) < 2 ? 10 ** -decimalsOf([value]) : 1;
  if (typeof value === 'number') return [1, 3].map((n) => roundTo(value + direction * n * unit, decimalsOf([value])));
  if (isDate(value) as boolean) return [1, 3].map((n) => shiftDate(String(value), direction * n));
  if (typeof value === 'string' && (spec.type === 'text' || /\s/.test(value)))
    return [value.replace(/\s*$/, ' (revised)$&'), `New ${value}`];
  const variations = [1, 2].map((n) =>
    typeof value === 'string' && !/\d$/.test(value) ? `${value}-${n + 1}` : nthValue([value], n + 1),
  );
  return distinct([value, ...samples.filter(Boolean), ...variations]).slice(1);
}

function scalarSituations(given: Site): readonly Situation[] {
  const { spec, samples } = given.field;
  const current = valueAt(given, given.document);
  const start = current || (samples.find(Boolean) ?? samples[0]);
  if (start === undefined) return [];
  const site = startingAt(given, start);
  const edit = (action: Action, value: Json, from = site) => {
    const order = compareFieldValues(spec, value, valueAt(from, from.document));
    const isBackwards = spec.type === 'min' ? order > 0 : order < 0 && (spec.growOnly || spec.type === 'max');
    const isUnlisted = spec.values?.every((one) => textOf(one) !== textOf(value));
    return editOf(from, action, value, isBackwards || isUnlisted || Number(value) < (spec.min ?? -Infinity));
  };
  if (given.parent !== undefined && given.parent.id === given.parent.site.field.spec.deletedFlag)
    return current ? [] : [alone(edit(ACTIONS.set, start || true, given))];
  if (typeof start === 'boolean')
    return [edit(ACTIONS.set, true, startingAt(given, false)), edit(ACTIONS.clear, false, startingAt(given, true))].map(
      alone,
    );
  const [first, second] = changedValues(site.field, start).map((value) => edit(ACTIONS.change, value));
  const [lower] =
    (typeof start === 'number' || isDate(start)) && !spec.values ? changedValues(site.field, start, -1) : [];
  const empty = typeof start === 'number' ? 0 : typeof start === 'string' && !isDate(start) ? '' : start;
  const edits = [
    ...(first ? [first] : []),
    ...(lower ? [edit(ACTIONS.lower, lower)] : []),
    ...(empty === start ? [] : [edit(ACTIONS.clear, empty)]),
    ...(spec.nullable ? [editOf(site, ACTIONS.setNull, null)] : []),
    ...(spec.optional ? [editOf(site, ACTIONS.unset, undefined)] : []),
  ];
  return [
    ...edits.map(alone),
    ...(isPresent(current) ? [] : [alone(editOf(given, ACTIONS.set, start))]),
    ...(second ? edits.map((one): Situation => ({ site, edits: [one, second], isClash: true })) : []),
  ];
}

/** Returns `count` entries that the collection lacks: those in the user's siblings, then generated ones. */
function spareEntries(site: Site, count: number): readonly (readonly [string, Json])[] {
  const { field, document, parent } = site;
  const taken = new Set(entriesOf(field.spec, valueAt(site, document)).keys());
  const tombstones = parent && propertyAt(valueAt(parent.site, document), field.spec.tombstones ?? '');
  const spare = new Map(
    field.samples.flatMap((one) => [...entriesOf(field.spec, one)]).filter(([id]) => !taken.has(id)),
  );
  for (let step = 0; spare.size < count && taken.size + spare.size > 0 && step < taken.size + 20; step++) {
    const context = { ...contextFor(0, step), what: contextFor(0, 0).what, tombstones };
    const entry = newEntry(field, new Set([...taken, ...spare.keys()]), context);
    if (entry !== undefined) spare.set(...entry);
  }
  return [...spare].slice(0, count);
}

function collectionSituations(given: Site, hasItems = true): readonly Situation[] {
  const { field } = given;
  const own = [...entriesOf(field.spec, valueAt(given, given.document))];
  // With two items, removing one differs from emptying the collection.
  const entries = [...own, ...spareEntries(given, Math.max(0, 2 - own.length))];
  if (entries.length === 0) return [];

  const site = startingAt(given, fromEntries(field, entries));
  const noun = isList(field.spec) ? 'Item' : 'Key';
  const edit = (action: Action, next: typeof entries) =>
    editOf(site, action, fromEntries(field, next), field.spec.growOnly && next.length < entries.length);

  const spare = spareEntries(site, 2);
  const [add, addOther] = spare.map((entry) => edit(ACTIONS[`add${noun}`], [...entries, entry]));
  const vacant = startingAt(site, fromEntries(field, []));
  const [addFirst, addOtherFirst] = spare.map((entry) => editOf(vacant, ACTIONS.addFirst, fromEntries(field, [entry])));

  const items = hasItems ? childSites(site) : [];
  const [update, updateOther] = items.slice(0, 2).map((item) => simplestEdit(item, ACTIONS.editItem));
  const removed = items[0]?.parent?.id ?? entries[0]?.[0];
  const without = (gone: string | undefined) => entries.filter(([id]) => id !== gone);
  const remove = edit(ACTIONS[`remove${noun}`], without(removed));
  const removeOther = edit(remove.action, without(without(removed).at(-1)?.[0]));
  const empty = edit(ACTIONS.empty, []);

  const isMoved =
    isList(field.spec) && field.samples.some((one) => !inSameOrder(new Map(own), entriesOf(field.spec, one)));
  const rotated = fromEntries(field, [...entries.slice(1), ...entries.slice(0, 1)]);
  const move = field.spec.moves || isMoved ? editOf(site, ACTIONS.move, rotated, !field.spec.moves) : undefined;

  /** `actions` renames the edits. A single one applies to both. */
  const pair = (a: Edit | undefined, b: Edit | undefined, ...actions: Action[]): Situation[] => {
    if (a === undefined || b === undefined) return [];
    const edits = [
      { ...a, action: actions[0] ?? a.action },
      { ...b, action: actions.at(-1) ?? b.action },
    ] as const;
    return [{ site: a.site === vacant ? vacant : site, edits, isClash: a === remove && b === update }];
  };

  return [
    ...[add, remove, empty, move].flatMap((one) => (one ? alone(one) : [])),
    ...pair(add, addOther, ACTIONS[`addDifferent${noun}`]),
    ...[remove, empty, update, move].flatMap((one) => pair(one, add)),
    ...pair(add, add, ACTIONS[`addSame${noun}`]),
    ...pair(addFirst, addOtherFirst),
    ...pair(remove, removeOther, ACTIONS[`removeDifferent${noun}`]),
    ...pair(update, updateOther, ACTIONS.editDifferentItem),
    ...pair(remove, updateOther, remove.action, ACTIONS.editAnotherItem),
    ...pair(remove, update, ACTIONS.removeFirstItem, ACTIONS.editFirstItem),
    ...(items[0] ? situationsAt(items[0]) : []),
  ];
}

/** Returns an edit inside the site that the model allows and that needs no change to the base. */
function simplestEdit(site: Site, action: Action): Edit | undefined {
  const { field, document } = site;
  const value = valueAt(site, document);
  if (!isPresent(value)) return undefined;
  if (isRecord(field.spec)) {
    const fields = childSites(site).filter(({ parent }) => parent?.id !== field.spec.deletedFlag);
    return firstEditAmong(fields, action);
  }
  const [entry] = isCollection(field.spec) ? spareEntries(site, 1) : [];
  const edits = isCollection(field.spec)
    ? [entry && editOf(site, action, fromEntries(field, [...entriesOf(field.spec, value), entry]))]
    : scalarSituations(site).map(({ edits: [edit] }) => edit);
  const edit = edits.find((one) => one?.site.document === document && one.ruledOutBy === undefined);
  return edit && { ...edit, action };
}

function firstEditAmong(sites: readonly Site[], action: Action): Edit | undefined {
  for (const site of sites) {
    const edit = simplestEdit(site, action);
    if (edit !== undefined) return edit;
  }
  return undefined;
}

function situationsAt(given: Site): readonly Situation[] {
  const { field } = given;
  if (isCollection(field.spec)) return collectionSituations(given);
  if (!isRecord(field.spec)) return scalarSituations(given);
  const value = valueAt(given, given.document) ?? field.samples[0] ?? {};
  const site = startingAt(given, value);
  return [...childSites(site).flatMap(situationsAt), ...(isObject(value) ? keySituations(site, value) : [])];
}

const mayBeMap = ({ samples, children }: Field): boolean =>
  looksLikeMap(samples) && ![...children.values()].some(({ spec }) => isTimeType(spec));

/** Any record might be a map, so try a new key. If it looks like one, try every edit of its keys. */
function keySituations(site: Site, value: Readonly<Record<string, Json>>): readonly Situation[] {
  const { field } = site;
  const [item] = field.children.values();
  if (item === undefined || !mayBeMap(field)) {
    const added = { ...value, extraKey: Object.values(value).at(-1) ?? '' };
    return [alone(editOf(site, ACTIONS.addKey, added, true))];
  }
  const asMap: Field = { ...field, spec: { type: 'map' }, item: { ...item, spec: { type: 'constant' } } };
  return collectionSituations({ ...site, field: asMap }, false).map(({ site: at, edits: [a, b] }) => {
    const blame = (edit: Edit) => ({ ...edit, ruledOutBy: site.owner ?? field });
    return { site: at, edits: b ? [blame(a), blame(b)] : [blame(a)] };
  });
}

/** Returns an edit of another field of the nearest record that has one. */
function editElsewhere({ parent }: Site, document: Json): Edit | undefined {
  if (parent === undefined) return undefined;
  const { spec } = parent.site.field;
  const others = (isRecord(spec) ? childSites({ ...parent.site, document }) : []).filter(
    (one) => one.parent?.id !== parent.id && one.parent?.id !== spec.deletedFlag,
  );
  return firstEditAmong(others, ACTIONS.elsewhere) ?? editElsewhere(parent.site, document);
}

/** A one-sided edit is tried against the unchanged base, and against an edit of another field. */
export function* listSituations(root: Field, document: Json, deletes: boolean): Generator<Situation> {
  const top = opened({ field: root, path: ROOT, document });
  if (deletes) yield alone({ action: ACTIONS.unset, site: top, value: undefined });
  for (const situation of situationsAt(top)) {
    yield situation;
    const { site, edits } = situation;
    const other = edits.length === 1 && !isStamp(site.field) ? editElsewhere(site, site.document) : undefined;
    if (other !== undefined) yield { site, edits: [edits[0], other] };
  }
}
