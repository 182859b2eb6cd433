// Describes what a version changed, relative to the versions that it replaced.
import type { ValueSummary } from '../../../trace/events/event';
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
