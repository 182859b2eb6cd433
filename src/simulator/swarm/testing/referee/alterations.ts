// Tests the referee itself: alters one field at a time in true statements, and finds the alterations that it accepts.
import type { Said } from './all-checks';
import { falseClaimsOf, type Utterance } from './referee';

type Path = readonly (string | number)[];

/** A version, a key or a node's reason is altered as a whole, because its parts only make sense together. */
const isUnit = (value: object): boolean => 'text' in value || 'reasonData' in value;

function* fieldsOf(value: unknown, path: Path = []): Iterable<readonly [Path, unknown]> {
  if (value === undefined || value === null || value instanceof Map) return;
  if (typeof value !== 'object' || isUnit(value)) yield [path, value];
  else
    for (const [name, part] of Object.entries(value))
      if (name !== 'kind') yield* fieldsOf(part, [...path, Array.isArray(value) ? Number(name) : name]);
}

function withField(value: unknown, [first, ...rest]: Path, field: unknown): unknown {
  if (first === undefined) return field;
  if (Array.isArray(value)) return value.with(first as number, withField(value[first as number], rest, field));
  return { ...(value as object), [first]: withField((value as Record<string, unknown>)[first], rest, field) };
}

/** Such as `read-answered.needed`. A part with a kind of its own, such as a clause, starts a new name. */
function nameOf(statement: Said, path: Path): string {
  let name: string = statement.kind;
  let value: unknown = statement;
  for (const step of path) {
    value = (value as Record<string | number, unknown>)[step];
    const kind = (value as { kind?: string } | undefined)?.kind;
    if (kind !== undefined) name = `${statement.kind}.${kind}`;
    else if (typeof step === 'string') name += `.${step}`;
  }
  return name;
}

/** A node becomes the next node, and a number half as large. Other values come from that field of a recent statement. */
function alter(value: unknown, { moment }: Utterance, others: readonly unknown[]): unknown {
  if (typeof value === 'boolean') return !value;
  if (typeof value === 'number') return value > 1 ? Math.floor(value / 2) : value + 1;

  const nodes: readonly unknown[] = [...moment.truth.datacenters.keys()];
  if (nodes.includes(value)) return nodes[(nodes.indexOf(value) + 1) % nodes.length];
  return others.findLast((other) => JSON.stringify(other) !== JSON.stringify(value));
}

/** A check may throw on a request or version that does not exist. That fails a run of the referee too. */
function isAccepted(statement: Said, { moment }: Utterance): boolean {
  try {
    return falseClaimsOf(statement, moment).length === 0;
  } catch {
    return false;
  }
}

export interface Trial {
  readonly field: string;
  readonly original: string;
  readonly altered: string;
  readonly isAccepted: boolean;
}

/** Returns the alterations that change a sentence, at most `limit` for each field. */
export function tryAlterations(utterances: readonly Utterance[], limit: number): readonly Trial[] {
  const seen = new Map<string, unknown[]>();
  const trials = new Map<string, Trial[]>();

  for (const utterance of utterances) {
    const { statement, word } = utterance;
    const original = word(statement);

    for (const [path, value] of fieldsOf(statement)) {
      const field = nameOf(statement, path);
      const others = seen.getOrInsertComputed(field, () => []);
      const done = trials.getOrInsertComputed(field, () => []);
      const other = done.length < limit ? alter(value, utterance, others) : undefined;
      others.push(value);
      if (other === undefined) continue;

      const changed = withField(statement, path, other) as Said;
      const altered = word(changed);
      if (altered !== original) done.push({ field, original, altered, isAccepted: isAccepted(changed, utterance) });
    }
  }
  return [...trials.values()].flat();
}
