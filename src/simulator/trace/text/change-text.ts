// Names a sibling's changes to its ancestor, such as `city: Paris`.
import { joinWithAnd } from '#base/text/format-list.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import type { Change, PathStep } from '../facts/sibling-changes';
import { withoutJsonSyntax } from './value-parts';

const MAX_CHARACTERS = 28;

/** `address.city`, or `cart.pen` for the item with that ID. An item without an ID adds nothing. */
export const pathText = (path: readonly PathStep[]): string =>
  path.flatMap((step) => ('field' in step ? step.field : 'id' in step ? step.id : [])).join('.');

/** Lists up to `maxNamed` changes, and counts the others. */
export function changeListText(changes: readonly Change[], maxNamed: number): string {
  const texts = [...new Set(changes.map(changeText))];
  const more = texts.length - maxNamed;
  return joinWithAnd(more > 0 ? [...texts.slice(0, maxNamed), `${more} more`] : texts);
}

function changeText({ path, after }: Change): string {
  const last = path.at(-1);
  if (last === undefined) return after === undefined ? 'the delete' : `“${valueText(after)}”`;

  const name = truncateMiddle(pathText(path), MAX_CHARACTERS);
  const value = 'item' in last ? last.item : after;
  const part = [name, value && valueText(value)].filter(Boolean).join(': ');
  return after === undefined ? `the removal of ${part}` : part;
}

function valueText(json: string): string {
  const value: unknown = JSON.parse(json);
  const text = typeof value === 'string' ? value : withoutJsonSyntax(json);
  return truncateMiddle(text.replace(/\s+/g, ' ').trim() || json, MAX_CHARACTERS);
}
