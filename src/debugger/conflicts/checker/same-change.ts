// Finds the numbers that several sides changed in the same way. The result is right for a setting, and loses an edit for
// a counter, so only a declaration can decide.
import { isWallTime } from '../model/clock';
import { sumOfEdits } from '../model/edit-outcomes';
import type { EditedPlace } from '../model/edited-place';
import type { ModelSpec } from '../model/model-spec';
import { declaredSpec } from '../model/resolve-model';
import { isStamp, placeText } from './own-conflict';

export function isSameChange({ at, steps, base, edits, merged, ruling }: EditedPlace, model: ModelSpec): boolean {
  const isRepeated = edits.length > 1 && edits.every(({ value }) => value === merged);
  if (!isRepeated || typeof base !== 'number' || typeof merged !== 'number') return false;
  return (
    ruling === undefined &&
    !isStamp(at) &&
    !isWallTime(merged) &&
    declaredSpec(
      model,
      steps.map(({ id }) => id),
    ) === undefined
  );
}

export const findSameChanges = (places: readonly EditedPlace[], model: ModelSpec): readonly EditedPlace[] =>
  places.filter((place) => isSameChange(place, model));

/** The value that the place would have as a counter. */
export const counterValue = ({ base, edits }: EditedPlace): number =>
  sumOfEdits(
    base,
    edits.map(({ value }) => value),
  );

export function sameChangeText(place: EditedPlace): string {
  const { base, merged, edits } = place;
  const sides = edits.length === 2 ? 'Both sides' : `${edits.length} sides`;
  return `${sides} changed ${placeText(place)} from ${base} to ${merged}. Is it a counter? Then the result must be ${counterValue(place)}, not ${merged}.`;
}
