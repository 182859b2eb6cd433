// Describes what a version changed, relative to the versions that it replaced.
import { findIdentityField, itemIdOf } from '../../../base/identity-field';

export interface Change {
  /** For the kind 'value', `text` is the new value, or the excerpt that distinguishes it from other versions. */
  readonly kind: 'added' | 'removed' | 'changed' | 'value' | 'note';
  readonly text: string;
  /** The name of the JSON item or field that changed. */
  readonly part?: string;
}

/** A value on one line, as `valuePreviewText` formats it. */
export interface ValueText {
  readonly text: string;
  readonly digest: string;
  /** False if `text` is only the beginning of the value. */
  readonly isWhole: boolean;
}

/**
 * Describes how a value differs from its parents. For JSON arrays and objects, lists the items and fields that differ.
 * For other values, returns an excerpt of about `characters` around the first difference from a parent or, if there is
 * no parent, from the most similar of `rivals`.
 */
export function describeValueChanges(
  value: ValueText,
  parents: readonly ValueText[],
  rivals: readonly ValueText[],
  characters: number,
): readonly Change[] {
  const structural = parents.length === 0 ? undefined : structuralChanges(value, parents);
  if (structural !== undefined) return structural;
  const others = (parents.length === 0 ? rivals : parents).filter(({ digest }) => digest !== value.digest);
  if (parents.length > 0 && others.some(({ text }) => text === value.text))
    return [{ kind: 'note', text: 'change not in preview' }];
  return [{ kind: 'value', text: excerptAroundDifference(value.text, others, characters) }];
}

function excerptAroundDifference(text: string, others: readonly ValueText[], characters: number): string {
  if (text.length <= characters) return text;
  const shared = Math.max(0, ...others.map((other) => sharedPrefixLength(text, other.text)));
  if (shared < characters / 2) return text.slice(0, 2 * characters);
  // Start at the word that differs, if it begins shortly before the difference.
  const word = /"?[\p{L}\p{N}]{0,6}$/u.exec(text.slice(Math.max(0, shared - 8), shared))?.[0] ?? '';
  const from = Math.min(shared - word.length, text.length - characters + 1);
  return `…${text.slice(from, from + 2 * characters).replace(/^[\uDC00-\uDFFF]/, '')}`;
}

function sharedPrefixLength(a: string, b: string): number {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length++;
  return length;
}

function structuralChanges(value: ValueText, parents: readonly ValueText[]): readonly Change[] | undefined {
  const [after, ...before] = [value, ...parents].map((one) =>
    one.text[0] === value.text[0] ? jsonPartsOf(one) : undefined,
  );
  if (after === undefined || !before.every((parts) => parts !== undefined)) return undefined;
  const changes: Change[] = [];
  for (const [name, text] of after) {
    if (!before.some((parts) => parts.has(name))) changes.push({ kind: 'added', part: name, text: `+ ${text}` });
    else if (!before.some((parts) => parts.get(name) === text)) changes.push({ kind: 'changed', part: name, text });
  }
  const removed = new Map(before.flatMap((parts) => [...parts].filter(([name]) => !after.has(name))));
  for (const [part, text] of removed) changes.push({ kind: 'removed', part, text: `− ${text}` });
  if (changes.length > 0) return changes;
  if (parents.every(({ digest }) => digest === value.digest)) return [{ kind: 'note', text: 'same value' }];
  return parents.length === 1 ? [{ kind: 'note', text: 'reordered' }] : undefined;
}

const knownParts = new WeakMap<ValueText, ReadonlyMap<string, string>>();

/** Flattens a JSON array or object. Maps each item's or field's name, which is stable across versions, to its text. */
function jsonPartsOf(value: ValueText): ReadonlyMap<string, string> | undefined {
  if (!value.isWhole || !/^[[{]/.test(value.text)) return undefined;
  const known = knownParts.get(value);
  if (known !== undefined) return known;
  const parts = new Map<string, string>();
  flattenJson(JSON.parse(value.text), '', parts);
  knownParts.set(value, parts);
  return parts;
}

function flattenJson(value: unknown, path: string, into: Map<string, string>): void {
  const labelWithPath = (part: unknown) => `${path === '' ? '' : `${path}: `}${JSON.stringify(part)}`;
  const childPath = (name: string) => (path === '' ? name : `${path}.${name}`);
  if (typeof value !== 'object' || value === null) into.set(path, labelWithPath(value));
  else if (!Array.isArray(value))
    for (const [name, field] of Object.entries(value)) flattenJson(field, childPath(name), into);
  else {
    const field = findIdentityField([value]);
    const counts = new Map<string, number>();
    for (const item of value) {
      if (field !== undefined && Object.keys(item).length > 1) {
        const { [field]: _, ...rest } = item;
        flattenJson(rest, childPath(itemIdOf(item, field)), into);
        continue;
      }
      const text = labelWithPath(item);
      counts.set(text, (counts.get(text) ?? 0) + 1);
      into.set(`${text}\n${counts.get(text)}`, text);
    }
  }
}
