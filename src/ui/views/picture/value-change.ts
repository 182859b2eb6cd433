// Describes what a version changed, relative to the versions that it replaced.
import type { ValueSummary } from '../../../trace/events/event';
import { type OtherValues, type ShortText, shortValue } from '../../../trace/text/short-value';
import { partsOfJson } from '../../../trace/text/value-parts';

/** Lists the items and fields of a JSON array or object that differ from all its parents: `+ cup`, `qty: 3`, `− ink`. */
export function describeValueChanges(value: ValueSummary, parents: readonly ValueSummary[]): readonly string[] {
  if (parents.length === 0) return [];
  if (parents.every(({ digest }) => digest === value.digest)) return ['same value'];
  const [after, ...before] = [value, ...parents].map(({ type, preview }) =>
    type === 'json' && preview[0] === value.preview[0] ? partsOfJson(preview) : undefined,
  );
  if (after === undefined || !before.every((parts) => parts !== undefined)) return [];
  const changes: string[] = [];
  for (const [name, { text }] of after) {
    if (!before.some((parts) => parts.has(name))) changes.push(`+ ${text}`);
    else if (!before.some((parts) => parts.get(name)?.text === text)) changes.push(text);
  }
  const removed = new Map(before.flatMap((parts) => [...parts].filter(([name]) => !after.has(name))));
  for (const { text } of removed.values()) changes.push(`− ${text}`);
  return changes;
}

export interface Parent {
  readonly label: string;
  readonly value: ValueSummary | undefined;
}

/**
 * Shortens a version's value like `shortValue`, whose `+ cup` does not say to what the cup was added. Here such a change
 * follows the label of the version's only parent: `D1 + cup`. Any other list is cut off instead.
 */
export function shortVersionValue(
  value: ValueSummary | undefined,
  parents: readonly Parent[],
  others: OtherValues,
  characters: number,
): ShortText {
  const isRelative = ({ text, parts: [first] }: ShortText) => first?.isMarked === true && /^[+−] /.test(text);
  const short = shortValue(value, others, characters);
  if (value?.type !== 'json' || !isRelative(short)) return short;

  const [parent, second] = parents;
  const changes = parent?.value && second === undefined ? describeValueChanges(value, [parent.value]) : [];
  if (parent === undefined || changes.length === 0 || !changes.every((change) => /^[+−] /.test(change)))
    return shortValue(value, [], characters);

  const base = { text: `${parent.label} `, isMarked: false };
  const change = { text: changes.join(' '), isMarked: true };
  return { text: base.text + change.text, parts: [base, change] };
}
