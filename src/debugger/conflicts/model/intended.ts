// The title of a row in the behaviour table. `model.intended` lists such titles to excuse those rows.
import { assertUnreachable } from '#base/assert.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { type Action, parseAction } from './actions';
import { inSameOrder, locationText } from './diff';
import { type Conflict, entriesOf, entryParts, type Field, isPathWithin, textOf } from './field';
import { TITLE } from './model-spec';

/** The side whose edit has the later timestamp. `unknown`: a user's title has a note that no row has. */
export type Timing = 'local' | 'remote' | 'tie' | 'unknown';

const TIMING_TEXTS: Readonly<Record<Timing, string>> = {
  local: 'local later',
  remote: 'remote later',
  tie: 'same time',
  unknown: '',
};
const MIRRORED_TIMINGS: Readonly<Record<Timing, Timing>> = {
  local: 'remote',
  remote: 'local',
  tie: 'tie',
  unknown: 'unknown',
};

export interface RowTitle {
  readonly paths: readonly string[];
  /** What local and remote did. Undefined for a side that made no edit. */
  readonly actions: readonly (Action | undefined)[];
  /** Set if the outcome depends on the timestamps. */
  readonly timing: Timing | undefined;
  /** The row also stands for the same situation with the sides exchanged. */
  readonly isMirrored: boolean;
}

export const SIDES = ['local', 'remote'] as const;
export const sideName = (index: number, names: readonly string[] = SIDES): string =>
  names[index] ?? `sibling ${index + 1}`;
const MIRRORED = 'or vice versa';

export function titleText({ paths, actions, timing, isMirrored }: RowTitle): string {
  const edits = SIDES.flatMap((side, i) => (actions[i] === undefined ? [] : `${side} ${actions[i].text}`));
  const text =
    actions[0] === actions[1]
      ? `both ${actions[0]?.text.replace('s ', ' ')}`
      : `${edits.length === 1 ? 'only ' : ''}${edits.join(', ')}`;
  const notes = [timing && TIMING_TEXTS[timing], isMirrored && MIRRORED].filter(Boolean).join(', ');
  return `${paths.join(', ')}: ${text}${notes && ` (${notes})`}`;
}

/** A title may give a path in the model's notation or in the report's words. */
export const namesPath = ({ paths }: RowTitle, path: string): boolean =>
  paths.includes(path) || paths.includes(locationText(path));

export const mirrored = (title: RowTitle): RowTitle => ({
  ...title,
  actions: title.actions.toReversed(),
  timing: title.timing && MIRRORED_TIMINGS[title.timing],
});

/** Returns the title, followed by its mirror image if it has one. Empty if the text is not a title. */
export function parseTitle(text: string): readonly RowTitle[] {
  const [, paths, plural, ...rest] = TITLE.exec(text) ?? [];
  const both = plural?.replace(' ', 's ');
  const [local = both, remote = both, notes = ''] = rest;
  if (paths === undefined) return [];

  const note = notes.split(', ').find((one) => one !== '' && one !== MIRRORED);
  const timing = (['local', 'remote', 'tie'] as const).find((one) => TIMING_TEXTS[one] === note);
  const title: RowTitle = {
    paths: paths.split(', '),
    actions: [local, remote].map((action) => (action === undefined ? undefined : parseAction(action))),
    timing: note === undefined ? undefined : (timing ?? 'unknown'),
    isMirrored: notes.includes(MIRRORED),
  };
  return title.isMirrored ? [title, mirrored(title)] : [title];
}

/** True if the change from `before` to `after`, which may consist of many edits, includes the action. */
function includesAction({ spec }: Field, action: Action | undefined, before: OptionalJson, after: OptionalJson) {
  if (action === undefined || action.kind === 'elsewhere') return true;
  if (textOf(before) === textOf(after)) return false;

  const old = entriesOf(spec, before);
  const now = entriesOf(spec, after);
  switch (action.kind) {
    case 'unset':
    case 'null':
      return (after ?? null) === null;
    case 'clear':
      return !after;
    case 'lower':
      return (after ?? 0) < (before ?? 0);
    case 'set':
    case 'change':
      return true;
    case 'empty':
      return now.size === 0;
    case 'add-first':
      return old.size === 0;
    case 'add':
      return [...now.keys()].some((id) => !old.has(id));
    case 'remove':
      return [...old.keys()].some((id) => !now.has(id));
    case 'edit-item':
      return [...old].some(([id, item]) => now.has(id) && textOf(now.get(id)) !== textOf(item));
    case 'move':
      return !inSameOrder(old, now);
    default:
      return assertUnreachable(action.kind);
  }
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
