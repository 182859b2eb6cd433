// Follows an item that a sibling moved from one collection to another. The move is one edit, and the item's content is
// judged apart from it, so that a move does not compete with another side's edit of that content.
import { getOrInsert, groupBy } from '#base/collections.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { containerSpecAt, inferContainerSpec } from './containers';
import { mapEntries } from './declarations';
import { entryLocation, withIdLabels } from './diff';
import {
  type EditedPlace,
  entryStep,
  isWithin,
  type Move,
  namesOf,
  type PlaceStep,
  removes,
  type SiblingEdit,
  type Site,
} from './edited-place';
import { entriesOf, isList, isObject, isSame, itemId, keyFields, ROOT } from './field';
import { sideName } from './intended';
import { mapConflict } from './json-strings';
import type { ModelSpec } from './model-spec';
import { NAMES } from './occurrences';
import { declaredSpec, rulesOf } from './resolve-model';
import { findSoftDeletion } from './soft-deletion';
import { contentOf } from './tagged';

export interface MovedItem extends Omit<Move, 'copyCount'> {
  /** The item in each version, wherever that version has it, at the location of its new place. */
  readonly content: Site;
  /** The result's copies of the item, at the old and at the new place. */
  readonly copies: readonly [OptionalJson, OptionalJson];
}

/** The entries that the base or a sibling lacks, in the containers that all versions have. */
function changedEntries(site: Site, model: ModelSpec): readonly Site[] {
  const { at, steps, base, siblings, merged } = site;
  if (siblings.every((one) => isSame(one, base))) return [];
  if (base === undefined || siblings.includes(undefined)) return [site];
  if (typeof base !== 'object') return [];

  const declared = declaredSpec(model, namesOf(steps));
  if (declared?.type === 'lww' || declared?.type === 'ignore' || declared?.atomic) return [];

  const present = [base, ...siblings, merged].filter((one) => one !== undefined);
  const spec = containerSpecAt(model, namesOf(steps), site, () => inferContainerSpec(present, merged));
  if (spec === undefined) return [];

  const step = entryStep(site, spec);
  const entries = new Map(present.map((one) => [one as OptionalJson, entriesOf(spec, contentOf(one))]));
  const ids = new Set([base, ...siblings].flatMap((one) => [...(entries.get(one)?.keys() ?? [])]));
  return [...ids].flatMap((id) => {
    const partOf = (value: OptionalJson) => entries.get(value)?.get(id);
    const location = { at: entryLocation(spec, at, id), steps: [...steps, { ...step, id }] };
    return changedEntries({ ...mapConflict(site, partOf), ...location, merged: partOf(merged) }, model);
  });
}

/** Like `valueAt`, but it indexes each container only once, because many items may have moved. */
function createLookup() {
  const indexes = new Map<OptionalJson, Map<string, ReadonlyMap<string, Json>>>();
  const entriesIn = (value: OptionalJson, { spec }: PlaceStep) => {
    const byKey = getOrInsert(indexes, value, () => new Map<string, ReadonlyMap<string, Json>>());
    return getOrInsert(byKey, `${isList(spec)} ${spec.key}`, () => entriesOf(spec, contentOf(value)));
  };
  const partAt = (value: OptionalJson, steps: readonly PlaceStep[]) =>
    steps.reduce((part, step) => entriesIn(part, step).get(step.id), value);
  return { entriesIn, partAt };
}

type Lookup = ReturnType<typeof createLookup>;

/** Sibling collections have one parent, as `todo` and `done` do, or are one field of such, as `columns[].cards` are. */
const SIBLING_DISTANCES = [2, 3];

/** The places at which a version has an item with this id: in the collection of `from`, and in its siblings. */
function placesOfItem(version: OptionalJson, from: readonly PlaceStep[], { entriesIn, partAt }: Lookup) {
  const elsewhere = SIBLING_DISTANCES.flatMap((distance) => {
    const index = from.length - distance;
    const fork = from[index];
    if (fork === undefined) return [];

    const ids = [...entriesIn(partAt(version, from.slice(0, index)), fork).keys()];
    return ids.flatMap((id) => (id === fork.id ? [] : [from.with(index, { ...fork, id })]));
  });
  return [from, ...elsewhere].filter((steps) => partAt(version, steps) !== undefined);
}

/** The words by which an item is recognised. Different items often share a flag, and every edit changes a timestamp. */
function wordsOf(value: OptionalJson, keys: readonly string[] = []): readonly string[] {
  if (typeof value === 'string' || typeof value === 'number') return String(value).split(/\s+/);
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, part]) =>
    keys.includes(name) || NAMES.timestamp(name) || NAMES.clock(name) ? [] : wordsOf(part),
  );
}

/** True if the words that both versions have make up at least half of each. */
function isMostlySame(before: OptionalJson, after: OptionalJson, { spec }: PlaceStep): boolean {
  const old = new Set(wordsOf(before, keyFields(spec)));
  const now = new Set(wordsOf(after, keyFields(spec)));
  const sizeOf = (words: Iterable<string>) => [...words].join('').length;
  return 2 * sizeOf([...old].filter((word) => now.has(word))) >= Math.max(sizeOf(old), sizeOf(now));
}

/** An item that enters a list of deleted items was removed, and need not take another side's edit with it. */
function holdsTombstones(to: readonly PlaceStep[], model: ModelSpec): boolean {
  const name = to.at(-2)?.id ?? '';
  return NAMES.deletion(name) || rulesOf(model).some(({ spec }) => spec.tombstones?.split('.').at(-1) === name);
}

const locationOf = (steps: readonly PlaceStep[]): string =>
  steps.reduce((at, { spec, id }) => entryLocation(spec, at, id), ROOT);

const isSamePlace = (a: readonly PlaceStep[], b: readonly PlaceStep[]): boolean =>
  a.length === b.length && isWithin(a, b);

/** Returns undefined unless every version has the item exactly once, and all siblings that moved it agree. */
function followItem(root: Site, { steps: from, base }: Site, lookup: Lookup): MovedItem | undefined {
  const step = from.at(-1);
  const places = root.siblings.map((side) => placesOfItem(side, from, lookup));
  const to = places.flat().find((steps) => steps !== from);
  if (step === undefined || to === undefined || typeof base === 'boolean' || base === null) return undefined;

  const isUnique = places.every(([first, second]) => first && !second && (first === from || isSamePlace(first, to)));
  if (!isUnique || placesOfItem(root.base, from, lookup).length > 1) return undefined;

  const sides = [...places.keys()];
  const movers = sides.filter((side) => places[side]?.[0] !== from);
  const siblings = root.siblings.map((side, i) => lookup.partAt(side, movers.includes(i) ? to : from));
  if (!movers.every((side) => isMostlySame(base, siblings[side], step))) return undefined;

  const editors = sides.filter((side) => !movers.includes(side) && !isSame(siblings[side], base));
  const copies = [lookup.partAt(root.merged, from), lookup.partAt(root.merged, to)] as const;
  const content = {
    at: locationOf(to),
    steps: to,
    base,
    siblings,
    merged: copies.findLast((one) => one !== undefined),
  };
  return { from, to, movers, editors, content, copies };
}

/** An item that a side marked as deleted was removed, which competes with its move, unless the result has both edits. */
function isMovedAgainstMark({ content, movers, copies }: MovedItem, model: ModelSpec): boolean {
  const deletion = findSoftDeletion(content, model);
  if (deletion === undefined || deletion.removers.some((side) => movers.includes(side))) return false;
  return copies[1] === undefined || !deletion.isRemoved;
}

/** Finds the items that left one collection and entered a sibling of it, with their id and most of their content. */
export function findMovedItems(root: Site, model: ModelSpec): readonly MovedItem[] {
  const changed = changedEntries(root, model);
  const added = changed.filter(({ base }) => base === undefined);
  const addedIds = new Set(added.map(({ steps }) => steps.at(-1)?.id));
  // A shorter path may lead to a new collection, which has the item inside.
  const shortest = added.reduce((length, { steps }) => Math.min(length, steps.length), Infinity);

  const lookup = createLookup();
  return changed
    .filter(({ base, steps }) => base !== undefined && (addedIds.has(steps.at(-1)?.id) || shortest < steps.length))
    .flatMap((origin) => followItem(root, origin, lookup) ?? [])
    .filter((item) => !holdsTombstones(item.to, model) && !isMovedAgainstMark(item, model));
}

/** Replaces the part that `steps` lead to, if the value has it. */
function replacePart(value: Json, [step, ...rest]: readonly PlaceStep[], part: OptionalJson): OptionalJson {
  if (step === undefined) return part;
  const { spec, id } = step;
  return mapEntries(value, (inner, name) =>
    (isList(spec) ? itemId(spec, inner) : name) === id ? replacePart(inner, rest, part) : inner,
  );
}

/** Gives each moved item its content from the base in every version, so that only its move is left to judge. */
export function withoutMovedContent(root: Site, moved: readonly MovedItem[]): Site {
  const edited = moved.filter(({ content: { base, siblings }, copies }) =>
    [...siblings, ...copies].some((one) => one !== undefined && !isSame(one, base)),
  );
  const undoEdits = (version: OptionalJson) => {
    let value = version;
    for (const { from, to, content } of edited)
      for (const steps of [from, to]) value &&= replacePart(value, steps, content.base);
    return value;
  };
  return { ...root, siblings: root.siblings.map(undoEdits), merged: undoEdits(root.merged) };
}

/** The parts that are judged separately: the content of each moved item that the result has, and all the rest. */
export function splitAtMoves(root: Site, model: ModelSpec): readonly Site[] {
  const moved = findMovedItems(root, model);
  const contents = moved.flatMap(({ content }) => (content.merged === undefined ? [] : content));
  return [...contents, withoutMovedContent(root, moved)];
}

function movePlace({ content, copies, ...move }: MovedItem, hasResult: boolean): EditedPlace {
  const { base, siblings, merged } = content;
  const count = copies.filter((one) => one !== undefined).length;
  const outcomeOf = (sibling: number) => {
    const isKept = move.movers.includes(sibling)
      ? count === 1 && copies[1] !== undefined
      : copies.some((copy) => isSame(copy, siblings[sibling]));
    return isKept ? 'kept' : 'dropped';
  };

  // Unless the result has one copy, the content has no places of its own.
  const sides = [...move.movers, ...(hasResult && count !== 1 ? move.editors : [])];
  const edits = sides.map(
    (sibling): SiblingEdit => ({
      sibling,
      value: siblings[sibling],
      outcome: hasResult ? outcomeOf(sibling) : undefined,
    }),
  );
  return {
    at: locationOf(move.from),
    steps: move.from,
    base,
    edits,
    merged,
    kind: 'moved',
    move: { ...move, copyCount: count },
  };
}

/**
 * Replaces the removal and the addition of each moved item with one place for its move, and adds those that `inside`
 * finds in its content. `around` are the places of `withoutMovedContent`.
 */
export function withMoves(
  around: readonly EditedPlace[],
  moved: readonly MovedItem[],
  inside: (item: MovedItem) => readonly EditedPlace[],
  hasResult: boolean,
): readonly EditedPlace[] {
  const byId = groupBy(moved, ({ from }) => from.at(-1)?.id);
  const isReplaced = ({ steps, kind }: EditedPlace) =>
    kind !== 'duplicated' &&
    steps.some(({ id }) => byId.get(id)?.some(({ from, to }) => isWithin(steps, from) || isWithin(steps, to)));

  const ofItems = moved.flatMap((item) => {
    const place = movePlace(item, hasResult);
    const { move } = place;
    const content = hasResult && move?.copyCount !== 1 ? [] : inside(item);
    return [place, ...content.map((one) => ({ ...one, ...(move && { move }) }))];
  });
  return [...ofItems, ...around.filter((place) => !isReplaced(place))];
}

/** Says what the result does with an item in place of its move. */
function withMoveProblem(place: EditedPlace): EditedPlace {
  const { at, kind, move, edits, sideNames } = place;
  if (kind !== 'moved' || move === undefined || edits[0]?.outcome !== 'dropped') return place;

  const movers = joinWithAnd(move.movers.map((side) => sideName(side, sideNames)));
  const ending = ['in neither place', 'in its old place', 'in both places'][move.copyCount];
  const [item, collection] = [at, locationOf(move.to.slice(0, -1))].map((one) => withIdLabels(one));
  return { ...place, moveProblem: `${movers} moved ${item} to ${collection}, but the result has it ${ending}` };
}

/** The list or map entry that is, or has, an item which a side has moved there from `origin`. */
function isDestination({ base, steps, edits, kind }: EditedPlace, origin: PlaceStep, side: number): boolean {
  const { value } = edits.find(({ sibling }) => sibling === side) ?? {};
  if (base !== undefined || value === undefined || kind !== undefined) return false;

  const step = steps.at(-1);
  const isItem = step?.id === origin.id && (isList(step.spec) ? isList(origin.spec) : isObject(value));
  return isItem || (isList(origin.spec) && entriesOf(origin.spec, value).has(origin.id));
}

/**
 * Words each move that the result does not follow. If all sides took an item from its place, and not to the same one,
 * the result can follow only one of them.
 */
export function withCompetingMoves(places: readonly EditedPlace[]): readonly EditedPlace[] {
  const judged = new Map<EditedPlace, EditedPlace>();
  for (const origin of places) {
    const { steps, edits, sideNames } = origin;
    const step = steps.at(-1);
    const isTaken = edits.length > 1 && edits.every((edit) => removes(edit) && edit.outcome === 'kept');
    if (step === undefined || !isTaken) continue;

    const matches = edits.map(({ sibling }) => places.filter((place) => isDestination(place, step, sibling)));
    if (matches.some(({ length }) => length > 1)) continue;

    const targets = matches.map(([target]) => target);
    const survivor = targets.find((target) => target?.merged !== undefined);
    const winner = targets.indexOf(survivor);
    const deeds = edits.map(({ sibling }, i) => `${sideName(sibling, sideNames)} ${deedText(origin, targets[i])}`);

    for (const [i, target] of targets.entries()) {
      if (winner < 0 || target === survivor) continue;
      const place = target ?? origin;
      const outcome = place.merged === undefined ? 'dropped' : 'unresolved';
      const marked = place.edits.map(
        (one): SiblingEdit => (one.sibling === edits[i]?.sibling ? { ...one, outcome } : one),
      );
      const ending =
        outcome === 'dropped' ? `follows only ${sideName(edits[winner]?.sibling ?? 0, sideNames)}` : 'has both';
      judged.set(place, { ...place, edits: marked, moveProblem: `${deeds.join(' and ')}, but the result ${ending}` });
    }
  }
  return places.map((place) => judged.get(place) ?? withMoveProblem(place));
}

const deedText = (origin: EditedPlace, target: EditedPlace | undefined): string =>
  target === undefined ? `removed ${origin.at}` : `moved ${origin.at} to ${target.at.replace(/(?<=.)\[[^[]*\]$/, '')}`;
