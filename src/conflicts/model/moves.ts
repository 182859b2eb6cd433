// Follows an item that a sibling moved from one collection to another.
import type { EditedPlace, PlaceStep, SiblingEdit } from './edited-place';
import { entriesOf, isList, isObject } from './field';
import { sideName } from './intended';

/** The list or map entry that is, or has, an item which a side has moved there from `origin`. */
function isDestination({ base, steps, edits, kind }: EditedPlace, origin: PlaceStep, side: number): boolean {
  const { value } = edits.find(({ sibling }) => sibling === side) ?? {};
  if (base !== undefined || value === undefined || kind !== undefined) return false;

  const step = steps.at(-1);
  const isItem = step?.id === origin.id && (isList(step.spec) ? isList(origin.spec) : isObject(value));
  return isItem || (isList(origin.spec) && entriesOf(origin.spec, value).has(origin.id));
}

/** If all sides took an item from its place, and not to the same one, the result can follow only one of them. */
export function withCompetingMoves(places: readonly EditedPlace[]): readonly EditedPlace[] {
  const judged = new Map<EditedPlace, EditedPlace>();
  for (const origin of places) {
    const { steps, edits, sideNames } = origin;
    const step = steps.at(-1);
    const isTaken = edits.length > 1 && edits.every(({ value, outcome }) => value === undefined && outcome === 'kept');
    if (step === undefined || !isTaken) continue;

    const targets = edits.map(({ sibling }) => places.find((place) => isDestination(place, step, sibling)));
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
      judged.set(place, { ...place, edits: marked, moves: `${deeds.join(' and ')}, but the result ${ending}` });
    }
  }
  return places.map((place) => judged.get(place) ?? place);
}

const deedText = (origin: EditedPlace, target: EditedPlace | undefined): string =>
  target === undefined ? `removed ${origin.at}` : `moved ${origin.at} to ${target.at.replace(/(?<=.)\[[^[]*\]$/, '')}`;
