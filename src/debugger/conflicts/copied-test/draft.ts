// Drafts the expected value of a conflict: the function's result with its lost edits put back. Where more than one
// value may be correct, the user chooses.
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import type { ApprovedResult } from '../checker/expected';
import { judgedPlaces } from '../checker/judged-places';
import { findingsAt, hasCompetingEdits, type MergeOutcome, placeText } from '../checker/own-conflict';
import { readResult } from '../checker/read-result';
import { counterValue, isSameChange } from '../checker/same-change';
import { locationText } from '../model/diff';
import { editedPlaces, sumOfEdits } from '../model/edit-outcomes';
import { type EditedPlace, type Move, type PlaceStep, parseId, valueAt } from '../model/edited-place';
import {
  compareFieldValues,
  distinct,
  entriesOf,
  isArray,
  isList,
  isPresent,
  isSame,
  ROOT,
  textOf,
} from '../model/field';
import { sideName } from '../model/intended';
import type { JsonStrings } from '../model/json-strings';
import { contentOf, taggedMap, toPlain, UNDEFINED } from '../model/tagged';
import { competes, distinctSplices, type TextChange, terminated } from '../model/text-changes';
import { applySplices } from '../model/text-diff';
import { hasNewMarkers, withoutFinalNewline } from '../model/text-edits';
import { isEmpty } from '../values/notes';

export interface DraftInput extends Pick<ApprovedResult, 'conflict' | 'model'> {
  readonly result: MergeOutcome;
  readonly json: JsonStrings | undefined;
  /** The result with the arguments swapped, if the test will require the expected value of it too. */
  readonly swapped?: MergeOutcome | undefined;
  /** Why the draft may be wrong although it has every edit. */
  readonly caveat?: string | undefined;
}

const SUM = 'sum of both changes';

/** `source` says where a value comes from, such as `local`. */
type Option = { readonly source: string; readonly value: OptionalJson };

/** Returns the option that the user picked for a place, or else the one that has the `preferred` value, or the first. */
type Choose = (place: string, options: readonly Option[], preferred: OptionalJson) => OptionalJson;

/** Replaces or removes a part of `whole`. A new item goes beside the items that it has as neighbours in its side. */
function withPart(
  whole: OptionalJson,
  steps: readonly PlaceStep[],
  part: OptionalJson,
  sides: readonly OptionalJson[],
): OptionalJson {
  const [step, ...rest] = steps;
  if (step === undefined) return part;

  const { spec, tag, id } = step;
  const entries = [...entriesOf(spec, contentOf(whole))];
  const ids = entries.map(([name]) => name);
  const inner = withPart(
    valueAt(whole, [step]),
    rest,
    part,
    sides.map((side) => valueAt(side, [step])),
  );
  const orders = sides.map((side) => [...entriesOf(spec, contentOf(side)).keys()]);
  const index = ids.includes(id) ? ids.indexOf(id) : insertionIndex(id, ids, orders);
  entries.splice(index, Number(ids.includes(id)), ...(inner === undefined ? [] : [[id, inner] as [string, Json]]));

  if (!isList(spec) && !isArray(whole))
    return tag === 'Map' ? taggedMap(entries, [whole, ...sides]) : Object.fromEntries(entries);
  const items = entries.map(([, item]) => item);
  return tag === 'Set' ? { $js: tag, value: items } : items;
}

/** Where two sides inserted at one position, local's items come first. */
function insertionIndex(id: string, ids: readonly string[], orders: readonly (readonly string[])[]): number {
  const order = orders.find((one) => one.includes(id)) ?? [];
  const indexesOf = (neighbours: readonly string[]) => neighbours.map((one) => ids.indexOf(one)).filter((i) => i >= 0);
  if (order === orders[0]) return (indexesOf(order.slice(0, order.indexOf(id))).at(-1) ?? -1) + 1;
  return indexesOf(order.slice(order.indexOf(id)))[0] ?? ids.length;
}

/** Takes a moved item from its old place, and makes sure that its new place has it. */
function withMove(whole: OptionalJson, { from, to, movers }: Move, sides: readonly OptionalJson[]): OptionalJson {
  const mover = sides[movers[0] ?? 0];
  const stale = valueAt(whole, from);
  const rest = stale === undefined ? whole : withPart(whole, from, undefined, sides);
  if (valueAt(rest, to) !== undefined) return rest;

  // The new collection may be missing too.
  const steps = to.slice(0, to.findIndex((_, i) => valueAt(rest, to.slice(0, i + 1)) === undefined) + 1);
  return withPart(rest, steps, valueAt(mover, steps), sides);
}

/** Puts the items that `order` names in that order, and leaves the others where they are. */
function reordered({ list = { type: 'set' } }: EditedPlace, value: OptionalJson, order: OptionalJson): Json {
  const ids = isArray(order) ? order.map(textOf) : [];
  const items = [...entriesOf(list, value)].map(([id, item]) => ({ item, rank: ids.indexOf(textOf(parseId(id))) }));
  const moved = items.filter(({ rank }) => rank >= 0).sort((a, b) => a.rank - b.rank);
  return items.map((one) => (one.rank < 0 ? one : (moved.shift() ?? one)).item);
}

/** An order that satisfies a declared list: sorted, or with each side's new items beside their neighbours. */
function declaredOrder(
  { steps, list = { type: 'set' }, ruling, merged }: EditedPlace,
  siblings: readonly OptionalJson[],
): Json {
  if (ruling?.spec.sorted && isArray(merged)) return merged.toSorted((a, b) => compareFieldValues(list, a, b));

  const orders = siblings.map((side) => [...entriesOf(list, valueAt(side, steps)).keys()]);
  const ids: string[] = [];
  for (const id of new Set(orders.flat())) ids.splice(insertionIndex(id, ids, orders), 0, id);
  return ids.map(parseId);
}

/** Applies every side's changes to the base. Each group of competing changes is one choice. */
function draftText(
  { at, base, edits, sideNames }: EditedPlace,
  changes: readonly TextChange[],
  choose: Choose,
): string {
  const text = terminated(String(base));
  const groups: TextChange[][] = [];
  for (const change of distinctSplices(changes).toSorted((a, b) => a.from - b.from)) {
    const rivals = groups.find((group) => group.some((one) => competes(text, one, change)));
    if (rivals === undefined) groups.push([change]);
    else rivals.push(change);
  }

  const splices = groups.map((group) => {
    const from = Math.min(...group.map((one) => one.from));
    const to = Math.max(...group.map((one) => one.to));
    const wordsOf = (side?: number) =>
      applySplices(
        text.slice(0, to),
        group.filter(({ sibling }) => sibling === side),
      ).slice(from);
    const sides = distinct(group.map(({ sibling }) => sibling)).sort();
    const options = sides.map((side) => ({ source: sideName(side, sideNames), value: wordsOf(side) }));
    const column = from - text.slice(0, from).lastIndexOf('\n');
    const place = `line ${group[0]?.line ?? 1}, column ${column} of ${locationText(at)}`;
    return { from, to, added: String(choose(place, options, wordsOf(group.find(({ loss }) => !loss)?.sibling))) };
  });
  const ending = /\r?\n$/.exec(String(edits[0]?.value))?.[0] ?? '';
  return withoutFinalNewline(applySplices(text, splices.toReversed())) + ending;
}

function optionsAt(place: EditedPlace, choose: Choose): readonly Option[] {
  const { base, edits, text, ruling, kind, moveProblem, sideNames } = place;
  if (ruling?.allowed !== undefined)
    return ruling.allowed.map((allowed, i) => {
      const edit = edits.find(({ value }) => isSame(toPlain(value), allowed));
      return edit
        ? { source: sideName(edit.sibling, sideNames), value: edit.value }
        : { source: `correct value ${i + 1}`, value: allowed };
    });
  if (edits.length === 0) return [{ source: kind === 'order' ? 'the sides’ order' : 'base', value: base }];
  if (text !== undefined) return [{ source: 'all edits', value: draftText(place, text.changes, choose) }];

  const values = edits.map(({ value }) => value);
  const sides = edits.map(({ sibling, value }) => ({ source: sideName(sibling, sideNames), value }));
  if (place.possibleRemoval !== undefined) return [...sides, { source: 'removed', value: undefined }];
  if (moveProblem !== undefined && base === undefined) return [{ source: 'not here', value: undefined }, ...sides];
  if (distinct(values).length === 1) return sides.slice(0, 1);
  return [base, ...values].every(Number.isFinite)
    ? [...sides, { source: SUM, value: sumOfEdits(base, values) }]
    : sides;
}

/** The value at a place if every choice takes the option at `index`. */
const resolvedWith = (place: EditedPlace, index: number): OptionalJson =>
  optionsAt(place, (_, options) => options.at(index)?.value).at(index)?.value;

/** The expected value of a function that declines this conflict. Undefined if it has no reason to. */
export function declinedValue({ conflict, result, json }: DraftInput): OptionalJson {
  if (conflict.siblings.includes(undefined) || !hasCompetingEdits(readResult(conflict, result, json).conflict))
    return undefined;
  return 'error' in result && result.declinedWith !== undefined ? result.declinedWith : UNDEFINED;
}

/** `picks` has the source of the user's choice for each place. */
export function draftExpected(input: DraftInput, picks: ReadonlyMap<string, string> = new Map()) {
  const { conflict, result, unsettled } = readResult(input.conflict, input.result, input.json);
  const { siblings } = conflict;
  const choices: { readonly place: string; readonly options: readonly Option[]; readonly chosen: Option }[] = [];
  const choose: Choose = (place, options, preferred) => {
    const chosen =
      options.find(({ source }) => source === picks.get(place)) ??
      options.find(({ value }) => textOf(value) === textOf(preferred)) ??
      options[0];
    if (chosen !== undefined && options.length > 1) choices.push({ place, options, chosen });
    return chosen?.value;
  };

  // A container that is missing, duplicated or of the wrong type hides the edits inside it, so start from a side's.
  let value = 'value' in unsettled ? unsettled.value : siblings[0];
  for (const { kind, steps, merged } of editedPlaces(conflict, { value }, input.model)) {
    const part = siblings.map((side) => valueAt(side, steps));
    const isMissing = kind !== 'marked' && !isPresent(merged) && part.every(isPresent);
    const isHidden = kind === 'duplicated' || kind === 'retyped' || isMissing;
    if (isHidden)
      value = withPart(
        value,
        steps,
        part.find((one) => one !== undefined),
        siblings,
      );
  }

  for (const { move, moveProblem } of editedPlaces(conflict, { value }, input.model))
    if (move !== undefined && moveProblem !== undefined) value = withMove(value, move, siblings);

  const correct = (place: EditedPlace) => {
    const { at, steps, base, edits, merged, kind } = place;
    if (isSameChange(place, input.model)) {
      const options = [
        { source: 'the same change, once', value: merged },
        { source: SUM, value: counterValue(place) },
      ];
      value = withPart(value, steps, choose(placeText(place), options, merged), siblings);
      return;
    }

    const findings = findingsAt(place).filter(({ isAllowed }) => !isAllowed);
    const fates = findings.map(({ fate }) => fate);
    if (
      fates.length === 0 ||
      kind === 'copy' ||
      kind === 'deletion' ||
      (edits.length === 0 && isEmpty(base) && isEmpty(merged))
    )
      return;

    if (fates.every((fate) => fate === 'left unresolved') && hasNewMarkers([], textOf(merged))) {
      const options = [
        { source: 'leave unresolved', value: merged },
        { source: 'resolve', value: resolvedWith(place, 0) },
      ];
      const hasOverlap = textOf(resolvedWith(place, 0)) !== textOf(resolvedWith(place, -1));
      const preferred = hasOverlap ? merged : resolvedWith(place, 0);
      if (choose(`the conflict markers in ${locationText(at)}`, options, preferred) === merged) return;
    }

    const isOpen = fates.includes('unexplained') && place.possibleRemoval === undefined;
    const isOwnRecord = kind === 'marked' && !edits.some((one) => isSame(one.value, merged));
    const returned =
      isOpen || (isOwnRecord && fates.includes('overruled')) ? [{ source: 'your function', value: merged }] : [];
    const options = [...optionsAt(place, choose), ...returned];
    // The current time is only a note, but it should not replace the time of an item that a side has just added.
    const isNote = 'value' in result && kind === undefined && textOf(valueAt(result.value, steps)) !== textOf(merged);
    const isSidesCount = place.needsBase && edits.some((one) => one.value === merged);
    const isAccepted =
      fates.includes('overruled') ||
      place.possibleRemoval !== undefined ||
      isSidesCount ||
      (isNote && (base !== undefined || edits.length !== 1));
    const chosen = choose(
      kind === 'order' ? locationText(at) : placeText(place),
      options,
      isAccepted ? merged : options[0]?.value,
    );
    const isOrderOfSides = kind === 'order' && edits.length === 0 && place.ruling?.status === 'broken';
    const order = isOrderOfSides ? declaredOrder(place, siblings) : chosen;
    const part = kind === 'order' ? reordered(place, valueAt(value, steps), order) : chosen;
    value = withPart(value, steps, part, siblings);
  };
  // The order of a list is judged last, when it has the right items.
  for (const isOrder of [false, true])
    for (const place of judgedPlaces(conflict, { value }, input.model))
      if ((place.kind === 'order') === isOrder) correct(place);

  // If the whole value is JSON text, the function may return it parsed.
  const isParsed =
    input.json?.names.includes(ROOT) && 'value' in input.result && typeof input.result.value === 'object';
  const examples = [
    'value' in input.result ? input.result.value : undefined,
    ...input.conflict.siblings,
    input.conflict.base,
  ];
  const printed = isParsed ? value : (input.json?.printLike(value, examples) ?? value);
  return { expected: printed === undefined ? UNDEFINED : printed, choices };
}
