// Finds the items that one side has and that another may have removed, although neither the base nor the model shows
// that. Such a guess makes no result right or wrong: it leaves the item unjudged, whether or not the result has it.
import { getOrInsert } from '#base/collections.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { isWallTime } from './clock';
import { locationText, withIdLabels } from './diff';
import { type EditedPlace, namesOf, parseId, type SiblingEdit } from './edited-place';
import { type Conflict, compareFieldValues, isArray, isList, isObject, textOf } from './field';
import { sideName } from './intended';
import type { ModelSpec } from './model-spec';
import { NAMES } from './occurrences';
import { declaredSpec } from './resolve-model';
import { contentOf, toPlain } from './tagged';
import { writeTimeOf } from './tombstones';

/** A place at which a sibling's own data has an id. */
interface Mention {
  readonly place: EditedPlace;
  readonly edit: SiblingEdit;
  /** True if the field's name or the entry speaks of a deletion. */
  readonly isDeletion: boolean;
}

const DELETION = /delet|remov|tombston|trash/i;
const DELETE_OPERATION = /^([a-z]+[-_.])?(del|delete|remove)([dA-Z_-]\w*)?$/i;
/** The name of a time before which a side has seen, or has cleared, every item. */
const WATERMARK = /sync|clear|reset|purge|delet|remov/i;
/** A new field may hold a list of objects with ids. */
const MAX_MENTION_DEPTH = 2;

const isInDeletionField = ({ steps }: EditedPlace): boolean =>
  steps.some(({ spec, id, isMapKey }) => !isList(spec) && !isMapKey && DELETION.test(id));

const saysDeleted = (value: OptionalJson): boolean =>
  isObject(value) &&
  Object.entries(value).some(([name, part]) =>
    NAMES.deletion(name) ? Boolean(part) && typeof part !== 'object' : DELETE_OPERATION.test(String(part)),
  );

function idOf({ steps }: EditedPlace): OptionalJson {
  const step = steps.at(-1);
  return step && isList(step.spec) ? parseId(step.id) : step?.id;
}

function idsIn(given: OptionalJson, depth = 0): readonly OptionalJson[] {
  const value = contentOf(given);
  if (!isArray(value) && !isObject(value)) return [value];
  if (depth === MAX_MENTION_DEPTH) return [];
  const keys = isObject(value) ? Object.keys(value) : [];
  return [...keys, ...Object.values(value).flatMap((part) => idsIn(part, depth + 1))];
}

/** Outside a deletion, a field's name or a text is no id. */
const idFieldsOf = (entry: OptionalJson): readonly OptionalJson[] =>
  Object.entries(isObject(entry) ? entry : {}).flatMap(([name, part]) => (NAMES.id(name) ? [part] : []));

function indexMentions(places: readonly EditedPlace[]): ReadonlyMap<string, readonly Mention[]> {
  const mentions = new Map<string, Mention[]>();
  for (const place of places)
    for (const edit of place.edits) {
      const { value } = edit;
      if (value === undefined || place.kind !== undefined) continue;

      for (const entry of isArray(value) ? value : [value]) {
        const isDeletion = isInDeletionField(place) || saysDeleted(entry);
        const inside = isDeletion ? idsIn(entry) : idFieldsOf(entry);
        const ids = [isArray(value) ? entry : idOf(place), ...inside].filter((id) => typeof id !== 'object');
        for (const id of new Set(ids.map(String)))
          getOrInsert(mentions, id, () => []).push({ place, edit, isDeletion });
      }
    }
  return mentions;
}

/** Returns the name of a top-level time, such as `clearedAt`, that is later than the item's last write. */
function findWatermark(side: OptionalJson, item: OptionalJson): string | undefined {
  const written = writeTimeOf(toPlain(item));
  if (written === undefined || !isObject(side)) return undefined;

  const isLater = (time: OptionalJson) =>
    isWallTime(time) && compareFieldValues({ type: 'timestamp' }, time, written) > 0;
  return Object.keys(side).find((name) => WATERMARK.test(name) && isLater(toPlain(side[name])));
}

/** Says what a side's data shows of a removal. Undefined if it shows nothing. */
function findEvidence(place: EditedPlace, conflict: Conflict, mentions: readonly Mention[]): string | undefined {
  const { edits, merged, steps } = place;
  const { siblings, isBaseUnknown, sideNames } = conflict;
  const item = edits[0]?.value;
  const lacksItem = (side: number) => !edits.some(({ sibling }) => sibling === side);

  // A number, or a field's name, often recurs by chance. An entry that is larger than the item is not its tombstone.
  const isDistinctive = typeof idOf(place) === 'string' && (isObject(item) || merged === undefined);
  const isTelling = ({ edit, isDeletion }: Mention) =>
    isDeletion ||
    (isBaseUnknown && isDistinctive && isEntry(place) && textOf(edit.value).length <= textOf(item).length);
  const mention = mentions.find((one) => one.place !== place && lacksItem(one.edit.sibling) && isTelling(one));
  if (mention !== undefined)
    return `${sideName(mention.edit.sibling, sideNames)} has ${locationText(withIdLabels(mention.place.at))}`;
  if (!isBaseUnknown || merged !== undefined || steps.length === 0) return undefined;

  const flagged = edits.find(({ value }) => saysDeleted(value));
  if (flagged !== undefined && edits.length > 1) return `${sideName(flagged.sibling, sideNames)} marks it as deleted`;

  for (const [side, version] of siblings.entries()) {
    const watermark = lacksItem(side) ? findWatermark(version, item) : undefined;
    if (watermark !== undefined) return `it is older than ${sideName(side, sideNames)}’s ${watermark}`;
  }
  return undefined;
}

/** False for a plain field of a record. */
function isEntry({ steps, edits }: EditedPlace): boolean {
  const step = steps.at(-1);
  return step !== undefined && (isList(step.spec) || step.isMapKey || isObject(edits[0]?.value));
}

/** Siblings that created the key cannot have removed each other's items. */
export function withPossibleRemovals(places: readonly EditedPlace[], conflict: Conflict, model: ModelSpec) {
  const isCandidate = (place: EditedPlace) => {
    const { base, edits, kind, steps, ruling, moveProblem } = place;
    const isAddition = edits.every(({ value, outcome }) => value !== undefined && outcome !== undefined);
    if (base !== undefined || edits.length === 0 || !isAddition || (kind ?? ruling ?? moveProblem)) return false;
    return !isInDeletionField(place) && declaredSpec(model, namesOf(steps.slice(0, -1)))?.tombstones === undefined;
  };
  if ((conflict.base === undefined && !conflict.isBaseUnknown) || !places.some(isCandidate)) return places;

  const mentions = indexMentions(places);
  return places.map((place): EditedPlace => {
    const evidence = isCandidate(place)
      ? findEvidence(place, conflict, mentions.get(String(idOf(place))) ?? [])
      : undefined;
    if (evidence === undefined) return place;
    return { ...place, edits: place.edits.map((edit) => ({ ...edit, outcome: 'unknown' })), possibleRemoval: evidence };
  });
}
