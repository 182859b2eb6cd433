// What a cell of the edit table shows of a value, a list's order or a text's changes. Every value shows its type.
import { countOf } from '#base/text/count-of.ts';
import { isDateTime } from '#base/text/date-text.ts';
import { truncateEnd, truncateMiddle } from '#base/text/truncate.ts';
import { isStamp } from '../conflicts/checker/own-conflict';
import { valueText } from '../conflicts/model/diff';
import { differingPlaces } from '../conflicts/model/edit-outcomes';
import { type PlaceStep, parseId, valueAt } from '../conflicts/model/edited-place';
import { type Conflict, isArray, isList, isObject, isSame, keyFields } from '../conflicts/model/field';
import { literalText, tagOf } from '../conflicts/model/tagged';
import { terminated } from '../conflicts/model/text-changes';
import { diffText, type Splice } from '../conflicts/model/text-diff';
import { withVisibleSpace } from './text-lines';

export type Value = Conflict['base'];

export interface Piece {
  readonly text: string;
  /** `label`: a word of the table, and no data. `lost`: the mark of an edit that the result lacks. */
  readonly kind?: 'label' | 'removed' | 'added' | 'lost';
  /** The sibling whose colour it has. */
  readonly side?: number | undefined;
}

export type Line = readonly Piece[];

const MAX_LINES = 3;
const MAX_VALUE_LENGTH = 48;
const MAX_ITEMS = 10;
const CONTEXT_LENGTH = 12;

export const label = (text: string): Piece => ({ text, kind: 'label' });

function withinLimit(lines: readonly Line[], noun: string): readonly Line[] {
  if (lines.length <= MAX_LINES + 1) return lines;
  return [...lines.slice(0, MAX_LINES), [label(countOf(lines.length - MAX_LINES, `more ${noun}`))]];
}

/** A long value is cut to the part that differs from `other`. */
export function shortText(value: Value, other?: Value): string {
  const text = isArray(value) ? `[${value.map(literalText).join(', ')}]` : literalText(value);
  return text.length <= MAX_VALUE_LENGTH ? text : truncateMiddle(valueText(value, other), 2 * MAX_VALUE_LENGTH);
}

/** An item's id follows the name of its key field, so that it cannot be read as an index. */
function stepName({ spec, id }: PlaceStep): string {
  if (!isList(spec)) return id === '' ? '""' : id;
  return spec.key === undefined ? `item ${shortText(parseId(id))}` : `${keyFields(spec).join(', ')} ${id}`;
}

export const pathText = (steps: readonly PlaceStep[]): string => steps.map(stepName).join(' › ');

/** The parts in which the objects differ, and then their other fields. Timestamps come last. */
function partsToShow([first, ...others]: readonly Value[], keys: readonly string[]): readonly (readonly PlaceStep[])[] {
  const differing = differingPlaces({ base: first, siblings: others }).map(({ steps }) => steps);
  const same = Object.keys(first ?? {})
    .filter((name) => !keys.includes(name) && !differing.some(([step]) => step?.id === name))
    .map((id): PlaceStep[] => [{ spec: { type: 'record' }, tag: undefined, id, isMapKey: false }]);
  const isTime = (steps: readonly PlaceStep[]) => Number(isStamp(steps.at(-1)?.id ?? ''));
  return [...differing, ...same].sort((a, b) => isTime(a) - isTime(b));
}

interface ValueContext {
  /** All values of the row. */
  readonly all: readonly Value[];
  /** The fields that the row's name already shows. */
  readonly keys: readonly string[];
}

/** An object has a line for each field, beginning with those in which the row's values differ. */
export function valueLines(value: Value, { all, keys }: ValueContext): readonly Line[] {
  if (value === undefined) return [[label('missing')]];

  const present = all.filter((one) => one !== undefined);
  const other = present.find((one) => !isSame(one, value));
  if (isDateTime(value)) {
    const isOneDay =
      other !== undefined && present.every((one) => isDateTime(one) && one.slice(0, 10) === value.slice(0, 10));
    if (isOneDay) return [[{ text: `…${value.slice('YYYY-MM-DDT'.length).replace('.000', '')}` }]];
  }
  if (!isObject(value) || tagOf(value) !== undefined) return [[{ text: shortText(value, other) }]];

  const parts = partsToShow(
    present.filter((one) => isObject(one) && tagOf(one) === undefined),
    keys,
  );
  if (parts.length === 0 || Object.keys(value).length === 0) return [[{ text: shortText(value) }]];

  const lines = parts.map((steps): Line => {
    const part = valueAt(value, steps);
    return [
      label(`${pathText(steps)}: `),
      part === undefined ? label('missing') : { text: shortText(part, valueAt(other, steps)) },
    ];
  });
  return withinLimit(lines, 'field');
}

/** A list's items or ids in one line. A long one is cut to the items around the index `focus`. */
export function itemsLine(ids: readonly string[], sideOf: (id: string) => number | undefined, focus = 0): Line {
  if (ids.length === 0) return [{ text: '[]' }];

  const start = Math.max(0, Math.min(focus - 2, ids.length - MAX_ITEMS));
  const items = ids.slice(start, start + MAX_ITEMS).flatMap((id, i): Line => {
    const item = { text: truncateMiddle(id, MAX_VALUE_LENGTH / 2), side: sideOf(id) };
    return i === 0 ? [item] : [label(', '), item];
  });
  return [...(start > 0 ? [label('… ')] : []), ...items, ...(start + MAX_ITEMS < ids.length ? [label(' …')] : [])];
}

export const visibleWords = (text: string): string =>
  truncateEnd(withVisibleSpace(text.trim() === '' ? text : text.trim()), MAX_VALUE_LENGTH);

interface ShownChange extends Splice {
  readonly side?: number | undefined;
  readonly isLost?: boolean;
}

/** The words around a change, within its line. */
function contextOf(base: string, { from, to, added }: Splice): readonly [string, string] {
  const before = base.slice(0, from).replace(/^.*\n/s, '');
  const isWholeLine = before === '' && (added || base.slice(from, to)).endsWith('\n');
  const after = isWholeLine ? '' : base.slice(to).replace(/\r?\n.*$/s, '');
  return [
    before.length > CONTEXT_LENGTH ? `…${before.slice(-CONTEXT_LENGTH).replace(/^\S*\s(?=.)/, '')}` : before,
    after.length > CONTEXT_LENGTH ? `${after.slice(0, CONTEXT_LENGTH).replace(/(?<=.)\s\S*$/, '')}…` : after,
  ];
}

/** One line for each change to a text, the lost ones first. */
export function changeLines(text: string, changes: readonly ShownChange[]): readonly Line[] {
  const base = terminated(text);
  const lines = changes
    .toSorted((a, b) => Number(b.isLost ?? false) - Number(a.isLost ?? false))
    .map((change): Line => {
      const { from, to, added, side, isLost } = change;
      const [before, after] = contextOf(base, change);
      const line = /\n./s.test(base) ? `line ${base.slice(0, from).split('\n').length}: ` : '';
      const spaceBefore = /^ /.test(added || base.slice(from, to)) ? ' ' : '';
      const spaceAfter = / $/.test(added || base.slice(from, to)) ? ' ' : '';
      const pieces: Line = [
        { text: isLost ? '✗ ' : '', kind: 'lost' },
        label(line + before + spaceBefore),
        { text: visibleWords(base.slice(from, to)), kind: 'removed', side },
        { text: visibleWords(added), kind: 'added', side },
        label(spaceAfter + after),
      ];
      return pieces.filter((piece) => piece.text !== '');
    });
  return withinLimit(lines, 'change');
}

/** How a text differs from the base. A change that a side made has that side's colour. */
export function textLines(base: string, text: string, sides: readonly ShownChange[]): readonly Line[] {
  const changes = diffText(terminated(base), terminated(text)).map((splice) => {
    const { side } =
      sides.find(({ from, to, added }) => from === splice.from && to === splice.to && added === splice.added) ?? {};
    return { ...splice, side };
  });
  return changes.length === 0 ? [[label('same as the base')]] : changeLines(base, changes);
}
