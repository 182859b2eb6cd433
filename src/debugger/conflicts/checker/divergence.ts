// Words how the values differ that two devices store after each has merged with its own side first.
import { truncateMiddle } from '#base/text/truncate.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { diff, locationText, valueText, withIdLabels } from '../model/diff';
import { editedPlaces } from '../model/edit-outcomes';
import { parseId, valueAt } from '../model/edited-place';
import { entriesOf, type Field, ROOT } from '../model/field';
import type { FieldSpec, ModelSpec } from '../model/model-spec';

const MAX_SHOWN_ITEMS = 6;
const MAX_ID_LENGTH = 24;

/** A text needs no quotes if it is one word. */
function idText(id: string): string {
  const value = parseId(id);
  const isWord = typeof value === 'string' && /^[^\s,]+$/.test(value);
  return truncateMiddle(isWord ? value : valueText(value), MAX_ID_LENGTH);
}

/** Names the items by their ids. A long list is cut to the items from just before the first difference. */
function orderText(name: string, list: FieldSpec, one: OptionalJson, other: OptionalJson): string {
  const [first = [], second = []] = [one, other].map((value) => [...entriesOf(list, value).keys()]);
  const difference = first.findIndex((id, i) => id !== second[i]);
  const start = Math.max(0, Math.min(difference - 1, first.length - MAX_SHOWN_ITEMS));
  const end = start + MAX_SHOWN_ITEMS;

  const listed = (ids: readonly string[]) =>
    [...(start > 0 ? ['…'] : []), ...ids.slice(start, end).map(idText), ...(end < ids.length ? ['…'] : [])].join(', ');
  return `the ${withIdLabels(name)} is ${listed(first)} on one device, and ${listed(second)} on the other`;
}

/** Describes the first difference that the field types do not allow. */
export function divergenceText(root: Field, one: OptionalJson, other: OptionalJson): string | undefined {
  const [change] = diff(root, one, other);
  if (change === undefined) return undefined;

  const { at, field, before, after, isReorder } = change;
  if (isReorder) return orderText(at === ROOT ? 'order' : `order of ${at}`, field.spec, before, after);
  return `${locationText(withIdLabels(at))} is ${valueText(before, after)} on one and ${valueText(after, before)} on the other`;
}

/** Returns undefined unless the values differ only in the order of lists that the model does not declare unordered. */
export function reorderingText(one: OptionalJson, other: OptionalJson, model: ModelSpec): string | undefined {
  const places = editedPlaces({ base: one, siblings: [other] }, undefined, model);
  const [place] = places;
  if (place?.list === undefined || places.some(({ kind }) => kind !== 'order')) return undefined;
  return orderText(place.at, place.list, valueAt(one, place.steps), valueAt(other, place.steps));
}
