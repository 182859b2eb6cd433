// The edits that the behaviour table tries. Their text appears in row titles, which users save in `model.intended`, so
// it must never change. The checker decides only by `kind`, or by which action it is.

export type ActionKind =
  /** Of an item or a key. */
  | 'add'
  | 'add-first'
  | 'remove'
  | 'empty'
  | 'edit-item'
  | 'move'
  /** Of a whole value. `unset` removes it, and `clear` sets it to 0, false or "". */
  | 'set'
  | 'change'
  | 'lower'
  | 'clear'
  | 'null'
  | 'unset'
  /** Of another field of the same record. */
  | 'elsewhere';

export interface Action {
  readonly kind: ActionKind;
  readonly text: string;
}

export const ACTIONS = {
  addItem: { kind: 'add', text: 'adds an item' },
  addKey: { kind: 'add', text: 'adds a key' },
  addDifferentItem: { kind: 'add', text: 'adds a different item' },
  addDifferentKey: { kind: 'add', text: 'adds a different key' },
  addSameItem: { kind: 'add', text: 'adds the same item' },
  addSameKey: { kind: 'add', text: 'adds the same key' },
  addFirst: { kind: 'add-first', text: 'adds to it when empty' },
  removeItem: { kind: 'remove', text: 'removes an item' },
  removeKey: { kind: 'remove', text: 'removes a key' },
  removeDifferentItem: { kind: 'remove', text: 'removes a different item' },
  removeDifferentKey: { kind: 'remove', text: 'removes a different key' },
  removeFirstItem: { kind: 'remove', text: 'removes the first item' },
  empty: { kind: 'empty', text: 'empties it' },
  editItem: { kind: 'edit-item', text: 'edits an item' },
  editDifferentItem: { kind: 'edit-item', text: 'edits a different item' },
  editAnotherItem: { kind: 'edit-item', text: 'edits another item' },
  editFirstItem: { kind: 'edit-item', text: 'edits the first item' },
  move: { kind: 'move', text: 'moves an item' },
  set: { kind: 'set', text: 'sets it' },
  change: { kind: 'change', text: 'changes it' },
  lower: { kind: 'lower', text: 'lowers it' },
  clear: { kind: 'clear', text: 'clears it' },
  setNull: { kind: 'null', text: 'sets it to null' },
  unset: { kind: 'unset', text: 'removes it' },
  elsewhere: { kind: 'elsewhere', text: 'changes another field' },
} as const satisfies Readonly<Record<string, Action>>;

const KINDS_BY_VERB: ReadonlyMap<string, ActionKind> = new Map([
  ['adds', 'add'],
  ['removes', 'remove'],
  ['edits', 'edit-item'],
  ['moves', 'move'],
]);

/** Reads an action in a title. A user may have worded it differently, and then its verb gives the kind. */
export function parseAction(text: string): Action {
  const known = Object.values(ACTIONS).find((action) => action.text === text);
  if (known !== undefined) return known;

  if (text.endsWith('another field')) return { kind: 'elsewhere', text };
  return { kind: KINDS_BY_VERB.get(text.split(' ')[0] ?? '') ?? 'change', text };
}

const familyOf = (action: Action): ActionKind | Action => {
  if (action.kind === 'add-first') return 'add';
  return action.kind === 'add' || action.kind === 'remove' ? action.kind : action;
};

/** True if both are the same action, both add, or both remove. */
export const isSimilarAction = (a: Action | undefined, b: Action | undefined): boolean =>
  a === undefined || b === undefined ? a === b : familyOf(a) === familyOf(b);

export const REMOVALS: readonly ActionKind[] = ['remove', 'empty', 'unset'];
