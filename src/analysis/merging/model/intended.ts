// The title of a row in the behaviour table. `model.intended` lists such titles to excuse those rows.
import type { OptionalJson } from '../../../protocol/versions/three-way';
import { inSameOrder, locationText } from './diff';
import { type Conflict, entriesOf, entryParts, type Field, isPathWithin, textOf } from './field';
import { TITLE } from './model-spec';

export interface RowTitle {
  readonly paths: readonly string[];
  /** What local and remote did. Undefined for a side that made no edit. */
  readonly actions: readonly (string | undefined)[];
  /** Such as `remote later`, if the outcome depends on the timestamps. */
  readonly timing: string | undefined;
  /** The row also stands for the same situation with the sides exchanged. */
  readonly isMirrored: boolean;
}

export const SIDES = ['local', 'remote'] as const;
export const sideName = (index: number): string => SIDES[index] ?? `sibling ${index + 1}`;
const MIRRORED = 'or vice versa';

export function titleText({ paths, actions, timing, isMirrored }: RowTitle): string {
  const edits = SIDES.flatMap((side, i) => (actions[i] === undefined ? [] : `${side} ${actions[i]}`));
  const text =
    actions[0] === actions[1]
      ? `both ${actions[0]?.replace('s ', ' ')}`
      : `${edits.length === 1 ? 'only ' : ''}${edits.join(', ')}`;
  const notes = [timing, isMirrored && MIRRORED].filter(Boolean).join(', ');
  return `${paths.join(', ')}: ${text}${notes && ` (${notes})`}`;
}

/** A title may give a path in the model's notation or in the report's words. */
export const namesPath = ({ paths }: RowTitle, path: string): boolean =>
  paths.includes(path) || paths.includes(locationText(path));

export const mirrored = (title: RowTitle): RowTitle => ({
  ...title,
  actions: title.actions.toReversed(),
  timing: title.timing?.replace(/local|remote/, (side) => (side === 'local' ? 'remote' : 'local')),
});

/** Returns the title, followed by its mirror image if it has one. Empty if the text is not a title. */
export function parseTitle(text: string): readonly RowTitle[] {
  const [, paths, plural, ...rest] = TITLE.exec(text) ?? [];
  const both = plural?.replace(' ', 's ');
  const [local = both, remote = both, notes = ''] = rest;
  if (paths === undefined) return [];
  const timing = notes.split(', ').find((note) => note !== '' && note !== MIRRORED);
  const title = { paths: paths.split(', '), actions: [local, remote], timing, isMirrored: notes.includes(MIRRORED) };
  return title.isMirrored ? [title, mirrored(title)] : [title];
}

/** True if the change from `before` to `after`, which may consist of many edits, includes the action. */
function includesAction({ spec }: Field, action: string | undefined, before: OptionalJson, after: OptionalJson) {
  if (action === undefined || action.endsWith('another field')) return true;
  if (textOf(before) === textOf(after)) return false;
  const old = entriesOf(spec, before);
  const now = entriesOf(spec, after);
  if (action === 'removes it' || action === 'sets it to null') return (after ?? null) === null;
  if (action === 'clears it') return !after;
  if (action === 'empties it') return now.size === 0;
  if (action === 'adds to it when empty') return old.size === 0;
  if (action === 'lowers it') return (after ?? 0) < (before ?? 0);
  if (action.startsWith('adds')) return [...now.keys()].some((id) => !old.has(id));
  if (action.startsWith('removes')) return [...old.keys()].some((id) => !now.has(id));
  if (action.startsWith('edits'))
    return [...old].some(([id, item]) => now.has(id) && textOf(now.get(id)) !== textOf(item));
  return !action.startsWith('moves') || !inSameOrder(old, now);
}

/** True if two siblings are in the row's situation, at a path that contains `path` or lies within it. */
export function isInSituation(title: RowTitle, field: Field, { base, siblings }: Conflict, path: string): boolean {
  if (!isPathWithin(path, field.path) && !isPathWithin(field.path, path)) return false;
  if (namesPath(title, field.path) && title.actions.every((one, i) => includesAction(field, one, base, siblings[i])))
    return true;
  return entryParts(field, [base, ...siblings]).some(([child, [old, ...sides]]) =>
    isInSituation(title, child, { base: old, siblings: sides }, path),
  );
}
