// Describes what a version changed, relative to the versions that it replaced.
import type { ValueSummary } from '#simulator/trace/events/event.ts';
import type { Values } from '#simulator/trace/text/value-label.ts';
import { partsOfJson } from '#simulator/trace/text/value-parts.ts';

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

export interface Piece {
  readonly text: string;
  readonly isMarked: boolean;
}

const SEPARATOR = ', ';

/** Splits a value's `text`, and marks the fields and items that none of the `others` has. */
export function markDifferences(text: string, value: ValueSummary | undefined, others: Values): readonly Piece[] {
  const own = [...(partsOf(value) ?? [])];
  const rivals = others.flatMap((other) => partsOf(other) ?? []);
  if (own.length < 2 || rivals.length === 0) return [{ text, isMarked: false }];

  const pieces = text.split(SEPARATOR);
  return pieces.flatMap((piece, i) => {
    // Two fields can have the same value. In a whole value, the position tells them apart.
    const candidates = pieces.length === own.length && !text.includes('…') ? own.slice(i, i + 1) : own;
    const isMarked = candidates.some(
      ([id, part]) =>
        [part.text, part.value].includes(piece) && rivals.every((rival) => rival.get(id)?.text !== part.text),
    );
    return [...(i === 0 ? [] : [{ text: SEPARATOR, isMarked: false }]), { text: piece, isMarked }];
  });
}

const partsOf = (value: ValueSummary | undefined) =>
  value && partsOfJson(value.type === 'json' ? value.preview : JSON.stringify(value.preview.split(SEPARATOR)));
