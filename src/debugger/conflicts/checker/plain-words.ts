// Words a finding for the headline above the table, which already shows the paths and the whole values.
import { joinWithAnd } from '#base/text/format-list.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { valueText } from '../model/diff';
import { type EditedPlace, type PlaceStep, parseId } from '../model/edited-place';
import { isList, isObject, keyFields } from '../model/field';
import { sideName } from '../model/intended';
import { fateOfDropped, goesBackInTime, type OwnFinding, placeText } from './own-conflict';

const TITLE_FIELDS = ['title', 'name', 'label', 'text'];
const MAX_NAME_LENGTH = 40;

const quoted = (text: string): string => `“${truncateMiddle(text, MAX_NAME_LENGTH)}”`;

/** The text by which people know an item, if it has one. */
export const titleOf = (item: OptionalJson): string | undefined =>
  isObject(item) ? TITLE_FIELDS.map((name) => item[name]).find((one) => typeof one === 'string') : undefined;

/** Names an item by its title, or else by its id. */
function itemName({ spec, id }: PlaceStep, item: OptionalJson): string {
  const title = titleOf(item);
  if (title) return quoted(title);

  const value = parseId(id);
  if (typeof value === 'string') return quoted(value);
  return spec.key === undefined ? valueText(value) : `the item with ${keyFields(spec).join(' and ')} ${id}`;
}

/** Such as `budget`, `site.floor` or `done of the item with id 883`. Only the innermost item is named. */
function fieldName(place: EditedPlace): string {
  const { steps } = place;
  const index = steps.findLastIndex(({ spec }) => isList(spec));
  const item = steps[index];
  if (item === undefined) return placeText(place);

  const path = steps
    .slice(index + 1)
    .map(({ id }) => id)
    .join('.');
  return path === '' ? itemName(item, undefined) : `${path} of ${itemName(item, undefined)}`;
}

/** Words the loss of a list's item, if that is what happened. */
function itemText({ steps, base, merged }: EditedPlace, side: string, value: OptionalJson): string | undefined {
  const step = steps.at(-1);
  if (step === undefined || !isList(step.spec)) return undefined;

  const parent = steps.at(-2);
  const list = parent === undefined || isList(parent.spec) ? 'the list' : parent.id;
  const name = itemName(step, value ?? base);
  if (value === undefined) return `${side} removed ${name} from ${list}, but the result still has it`;
  return base === undefined && merged === undefined
    ? `${side} added ${name} to ${list}, but the result lacks it`
    : undefined;
}

export function plainFindingText(place: EditedPlace, { fate, text }: OwnFinding): string {
  const { steps, edits, merged, kind, ruling, sideNames } = place;
  const loser = edits.find((edit) => edit.outcome === 'dropped' && fateOfDropped(place, edit) === fate);
  const isMiscounted = ruling?.status === 'broken' && ruling.spec.type === 'counter';
  if (loser === undefined || isMiscounted || (place.text ?? place.moveProblem ?? place.isBaseUnknown)) return text;

  const nameOf = ({ sibling }: typeof loser) => sideName(sibling, sideNames);
  if (kind === 'order')
    return `${nameOf(loser)} reordered ${steps.at(-1)?.id ?? 'the list'}, but the result has another order`;
  if (steps.length === 0 && loser.value === undefined)
    return `${nameOf(loser)} deleted the key, but the result still has it`;
  if (steps.length === 0 || kind !== undefined) return text;

  const winners = edits.filter(({ outcome }) => outcome === 'kept');
  if (fate === 'overruled' && edits.every(({ value }) => value !== undefined)) {
    const sides =
      edits.length === 2 && edits.every(({ sibling }) => sibling < 2) ? 'both sides' : joinWithAnd(edits.map(nameOf));
    const kept = goesBackInTime(merged, loser.value) ? ' earlier time' : '';
    return `${sides} changed ${fieldName(place)}, and the result keeps ${winners.map(nameOf)[0]}’s${kept}`;
  }
  return itemText(place, nameOf(loser), loser.value) ?? text.replace(placeText(place), () => fieldName(place));
}
