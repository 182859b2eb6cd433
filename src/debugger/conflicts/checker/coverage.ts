// Records which situations the generated conflicts covered, so that a verdict claims only what was checked.
import { type Change, diff, locationText } from '../model/diff';
import {
  allFields,
  type Conflict,
  type Field,
  isPathWithin,
  isPresent,
  isRecord,
  isTimeType,
  ROOT,
  textOf,
} from '../model/field';
import { editsOverlap } from '../model/text-edits';
import { isEditable } from './edits';
import type { Merged } from './laws';

/** Above this share of unresolved conflicts, a pass lacks evidence even if they are all clashes. */
const MAX_DECLINED = 0.9;

export class Coverage {
  conflicts = 0;
  /** Conflicts in which two siblings had edits, and how many of them the function left unresolved. */
  readonly #concurrent = { total: 0, declined: 0 };
  /** The same, without those in which the edits clash: to leave a clash to the user is a legitimate design. */
  readonly #mergeable = { total: 0, declined: 0 };
  /** The number of conflicts whose result matched the model. */
  valid = 0;
  /** The number of conflicts in which each situation occurred. */
  readonly situations: Record<string, number> = {};
  readonly #root: Field;
  /** Fields that two siblings of one conflict changed. */
  readonly #contested = new Set<Field>();
  readonly #operations = new Set<string>();
  #rejection: string | undefined;

  constructor(root: Field) {
    this.#root = root;
  }

  addOperation(name: string): void {
    this.#operations.add(name);
  }

  /** Records why the user's invariant rejected an edit. Only the first reason is kept. */
  addRejection(message: string): void {
    this.#rejection ??= message;
  }

  addConflict({ base, siblings }: Conflict, { underflowed, declined, isInvalid }: Merged): void {
    this.conflicts++;
    if (!declined && !isInvalid) this.valid++;
    if (underflowed) return;
    const sides = siblings.map((sibling) => diff(this.#root, base, sibling));
    const seen = new Set(sides.flat().map(changeKind));
    if (declined) seen.add('left unresolved');
    if (siblings.length > 2) seen.add('three siblings');
    if (base === undefined) seen.add('missing base');
    if (['[]', '{}', 'null'].includes(textOf(base))) seen.add('empty or null base');
    let hasClash = false;
    for (const [i, changes] of sides.entries())
      for (const other of sides.toSpliced(i, 1).flat())
        for (const change of changes) {
          if (change.field === other.field) this.#contested.add(change.field);
          if (other.after === undefined || !isPathWithin(other.at, change.at)) continue;
          hasClash ||= isClash(change, other);
          if (change.after === undefined) seen.add('removal against update');
          else if (other.at === change.at)
            seen.add(isPresent(change.before) ? 'same field changed twice' : 'same item added twice');
        }
    const isConcurrent = siblings.filter((one) => textOf(one) !== textOf(base)).length > 1;
    for (const tally of isConcurrent ? [this.#concurrent, ...(hasClash ? [] : [this.#mergeable])] : []) {
      tally.total++;
      if (declined) tally.declined++;
    }
    for (const situation of seen) this.situations[situation] = (this.situations[situation] ?? 0) + 1;
  }

  /** Describes the cases that the generated conflicts failed to cover. `operations` names the user's edits. */
  describeGaps(operations: readonly string[]): readonly string[] {
    // Without edits in different places to judge by, the clashes count too.
    const { total, declined } =
      this.#root.children.size > 1 || this.#root.item || allFields(this.#root).some(({ spec }) => spec.type === 'text')
        ? this.#mergeable
        : this.#concurrent;
    if (2 * declined > total || this.#concurrent.declined > MAX_DECLINED * this.#concurrent.total)
      return [
        `The function declined or threw in ${this.#concurrent.declined} of ${this.#concurrent.total} conflicts, so too few merges were checked. Check its signature and the form of the data.`,
      ];
    const missed =
      operations.length > 0
        ? operations.filter((name) => !this.#operations.has(name)).map((name) => `the edit "${name}"`)
        : allFields(this.#root)
            .filter(
              (field) =>
                field.spec.type === 'custom' ||
                (isEditable(field) && !isRecord(field.spec) && !isMetadata(field) && !this.#contested.has(field)),
            )
            .map(({ path }) => `concurrent changes to ${locationText(path)}`);
    if (missed.length === 0 && this.#contested.size > 0) return [];
    const advice =
      this.#rejection === undefined
        ? 'Specify the types of the changing fields in model.fields, supply model.edits that change the value, or check more conflicts.'
        : `The invariant rejected edits before any merge (${this.#rejection}). Supply model.edits that preserve it.`;
    return [
      `${missed.length === 0 ? 'No concurrent change was tested' : `Never tested: ${missed.join(', ')}`}. ${advice}`,
    ];
  }
}

/** True for versions and maps of timestamps, which change only as a side effect of other edits. */
const isMetadata = ({ spec, item }: Field): boolean =>
  spec.type === 'version' || (spec.growOnly === true && item !== undefined && isTimeType(item.spec));

/** REQUIRES: `other` changes the same place as the first change, or a place inside it. */
function isClash({ field: { spec }, before, after }: Change, other: Change): boolean {
  if (after === undefined) return true;
  if (spec.type === 'counter' || isTimeType(spec) || textOf(after) === textOf(other.after)) return false;
  return spec.type !== 'text' || editsOverlap(String(before), String(after), String(other.after));
}

function changeKind({ field, at, before, after, isReorder }: Change): string {
  if (isReorder) return 'move';
  if (after === undefined) return at === ROOT ? 'key deletion' : 'removal';
  if (before === undefined) return 'addition';
  if (!field.spec.type.endsWith('counter')) return 'update';
  return Number(after) < Number(before) ? 'decrement' : 'increment';
}
