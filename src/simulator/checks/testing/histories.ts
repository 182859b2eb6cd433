// Test helpers: a short notation for histories, and a brute-force linearizability checker.
import { checkKeyHistory } from '../guarantees/linearizability';
import type { Input, Operation, Output, RegisterValue } from '../linearization/history';

/**
 * Parses `put a`, `put -` (a delete), `get a`, `get -`, `get a b` (siblings), `cas a b ok` or `cas a b no`. Without
 * `returnedAt`, the outcome is unknown.
 */
export function operation(text: string, calledAt: number, returnedAt?: number): Operation {
  const [op, ...words] = text.split(' ');
  const values = words.map((word) => (word === '-' ? undefined : word));
  const input = inputOf(op, values);
  const closed = outputOf(input, values);
  return { key: 'k', calledAt, returnedAt, input, output: returnedAt === undefined ? undefined : closed, label: text };
}

function inputOf(op: string | undefined, [first, second]: readonly RegisterValue[]): Input {
  if (op === 'put') return { kind: 'put', value: first };
  if (op === 'get') return { kind: 'get' };
  return { kind: 'compare-and-set', expected: first, value: second };
}

function outputOf({ kind }: Input, values: readonly RegisterValue[]): Output {
  if (kind === 'put') return { kind: 'stored' };
  if (kind === 'get') return { kind: 'found', values: values.flatMap((value) => value ?? []) };
  return { kind: 'compared', swapped: values[2] === 'ok' };
}

/** Returns the check's verdict on one key's history. */
export function outcomeOf(history: readonly Operation[], stepLimit?: number) {
  const violation = checkKeyHistory('k', history, stepLimit);
  if (violation === undefined) return 'linearizable';
  return violation.undecided ? 'undecided' : 'not-linearizable';
}

/** Returns the register after an operation, or `never` if the operation's output is impossible. */
function applied({ input, output }: Operation, value: RegisterValue): { value: RegisterValue } | 'never' {
  if (input.kind === 'put') return { value: input.value };
  if (input.kind === 'get') {
    const { values } = output?.kind === 'found' ? output : { values: [] };
    return values.length < 2 && values[0] === value ? { value } : 'never';
  }
  const swaps = value === input.expected;
  if (output?.kind === 'compared' && output.swapped !== swaps) return 'never';
  return { value: swaps ? input.value : value };
}

/** Tries every order, so it is only feasible for a handful of operations. */
export function linearizableByDefinition(left: readonly Operation[], value: RegisterValue = undefined): boolean {
  const closed = left.flatMap(({ returnedAt }) => returnedAt ?? []);
  if (closed.length === 0) return true;
  const firstReturn = Math.min(...closed);
  return left.some((next) => {
    const after = next.calledAt <= firstReturn ? applied(next, value) : 'never';
    return (
      after !== 'never' &&
      linearizableByDefinition(
        left.filter((one) => one !== next),
        after.value,
      )
    );
  });
}
