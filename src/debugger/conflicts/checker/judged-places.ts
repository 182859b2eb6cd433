// The edited places of a conflict, each with what the user's declarations say about its result. The headline, the list,
// the table and the draft of a test all read these.
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { withoutExtraFields } from '../model/declarations';
import { editedPlaces } from '../model/edit-outcomes';
import { type EditedPlace, parseId, type Ruling, rootSite, type SiblingEdit, valueAt } from '../model/edited-place';
import { type Conflict, entriesOf, isSame, ROOT } from '../model/field';
import type { FieldType, ModelSpec } from '../model/model-spec';
import { splitAtMoves } from '../model/moves';
import { toPlain } from '../model/tagged';
import { findRulings, type SiteRuling } from './declared-rules';

/** The types whose correct result follows from every side's edit, so that no side loses. */
const COMBINING_TYPES: readonly FieldType[] = [
  'counter',
  'max',
  'min',
  'timestamp',
  'version',
  'writer',
  'per-client-counter',
];

function covers({ steps, scope }: SiteRuling, place: EditedPlace): boolean {
  if (!steps.every(({ id }, i) => id === place.steps[i]?.id)) return false;

  const depth = place.steps.length - steps.length;
  if (scope === 'order') return depth === 0 && place.kind === 'order';
  return scope === 'value' || (depth === 1 && place.kind === undefined);
}

function withMetRule(place: EditedPlace, ruling: Ruling): readonly EditedPlace[] {
  if (!COMBINING_TYPES.includes(ruling.spec.type) || place.merged === undefined) return [{ ...place, ruling }];

  const edits = place.edits.map((edit): SiblingEdit => {
    const isKept = edit.outcome === 'kept' || edit.value === undefined;
    return isKept ? edit : { ...edit, outcome: 'combined' };
  });
  return edits.length === 0 ? [] : [{ ...place, edits, ruling }];
}

function withBrokenRule(place: EditedPlace, ruling: Ruling): EditedPlace {
  if (ruling.spec.type !== 'counter' || place.kind !== undefined) return { ...place, ruling };

  // Of equal changes to a counter, the result has only one.
  const kept = place.edits.find(({ value }) => value === place.merged);
  const edits = place.edits.map((edit): SiblingEdit => ({ ...edit, outcome: edit === kept ? 'kept' : 'dropped' }));
  return { ...place, edits, ruling };
}

/** A rule about a whole object is broken only in the parts that differ from the closest correct object. */
function rulingWithin(site: SiteRuling, place: EditedPlace, places: readonly EditedPlace[]): Ruling | undefined {
  const { ruling, steps, scope } = site;
  const isSamePlace = place.steps.length === steps.length && (scope === 'order' || place.kind !== 'order');
  if (ruling.status !== 'broken' || isSamePlace) return ruling;
  if (ruling.allowed === undefined || place.kind === 'order') return undefined;

  const partOf = (value: OptionalJson, one: EditedPlace) => valueAt(value, one.steps.slice(steps.length));
  const isRight = (value: OptionalJson, one: EditedPlace) => isSame(partOf(value, one), toPlain(one.merged));
  const mistakesOf = (value: OptionalJson) => places.filter((one) => covers(site, one) && !isRight(value, one)).length;
  const [closest] = ruling.allowed.toSorted((a, b) => mistakesOf(a) - mistakesOf(b));
  return isRight(closest, place)
    ? { status: 'met', spec: ruling.spec }
    : { ...ruling, allowed: [partOf(closest, place)] };
}

/** The place of a broken rule that no edit shows, such as a list that is no longer sorted. */
function placeOfRule({ at, steps, base, siblings, merged, scope, list, ruling, sideNames }: SiteRuling): EditedPlace {
  if (scope !== 'order' || list === undefined) return { at, steps, base, edits: [], merged, ruling, sideNames };

  const orderOf = (value: OptionalJson) => [...entriesOf(list, value).keys()].map(parseId);
  const place = at === ROOT ? 'order' : `order of ${at}`;
  return {
    at: place,
    steps,
    base: orderOf(base ?? siblings[0]),
    edits: [],
    merged: orderOf(merged),
    kind: 'order',
    list,
    ruling,
    sideNames,
  };
}

/** The comparison by words is exact where it finds every edit, and conflict markers are no result. */
const isSettledText = ({ edits }: EditedPlace, { spec }: Ruling): boolean =>
  spec.type === 'text' &&
  edits.length > 1 &&
  edits.every(({ outcome }) => outcome === 'combined' || outcome === 'unresolved');

/** Like `editedPlaces`, with the model's rulings. Omit `result` if the merge failed. */
export function judgedPlaces(
  conflict: Conflict,
  result: { readonly value: OptionalJson } | undefined,
  model: ModelSpec,
): readonly EditedPlace[] {
  if (result === undefined) return editedPlaces(conflict, undefined, model);

  const value = withoutExtraFields(result.value, conflict, model);
  const places = editedPlaces(conflict, { value }, model);
  const sites = splitAtMoves(rootSite(conflict, value), model).flatMap((site) => findRulings(site, model));
  const shown = new Set<SiteRuling>();

  const judged = places.flatMap((place) => {
    const site = sites.find((one) => covers(one, place));
    const ruling = site && rulingWithin(site, place, places);
    if (site === undefined || ruling === undefined) return place;
    if (ruling.status === 'met') return withMetRule(place, ruling);

    shown.add(site);
    if (ruling.status === 'misfit') return { ...place, ruling };
    return isSettledText(place, ruling) ? place : withBrokenRule(place, ruling);
  });
  const hidden = sites.filter((site) => site.ruling.status === 'broken' && !shown.has(site));
  return [...judged, ...hidden.map(placeOfRule)];
}
