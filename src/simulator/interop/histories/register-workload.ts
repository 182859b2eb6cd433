// Interprets a Jepsen history as operations on registers, or explains why it is another kind of workload.

import { getOrInsert } from '#base/collections.ts';
import type { Operation, RegisterValue } from '../../checks/linearization/history';
import { type Call, isPair, splitKeyFromValues } from './calls';
import { ednText } from './edn';

export interface RegisterWorkload {
  /** Each key's operations in call order. Their times are row indexes. */
  readonly registers: readonly (readonly Operation[])[];
  readonly keySource: string;
}

const isCollection = (value: unknown): boolean => typeof value === 'object' && value !== null;

/**
 * Groups the calls by register. Returns a reason string if they are not a register workload. `initial` is the initial
 * value as printed by `ednText`.
 */
export function toRegisterWorkload(paired: readonly Call[], initial: string): RegisterWorkload | string {
  const hasKeyField = paired.some(({ key }) => key !== undefined);
  const nested = paired.map(nestFlatCas);
  const hasTuples =
    !hasKeyField && nested.every(({ f, argument }) => isPair(argument) && (f !== 'cas' || isPair(argument[1])));
  const calls = hasTuples ? nested.map(splitKeyFromValues) : paired;
  const writesSets = calls.some((call) => writtenValue(call) instanceof Set);
  const reason = describeUnsupportedOperation(calls) ?? describeUnsupportedValues(calls, initial);
  if (reason !== undefined) return reason;
  const registers = new Map<string, Operation[]>();
  for (const call of calls) {
    // A failed operation did not happen, and a read without a result constrains nothing.
    if (call.outcome === 'fail' || (call.f === 'read' && call.outcome !== 'ok')) continue;
    const operation = toOperation(call, initial, writesSets);
    getOrInsert(registers, operation.key, () => []).push(operation);
  }
  if (calls.length === 0) return 'the history has no client operations';
  return {
    registers: [...registers.values()],
    keySource: hasKeyField ? 'the :key field' : hasTuples ? '[key value] tuples' : 'none (one register)',
  };
}

/** Rewrites a compare-and-set's [key expected new] as [key [expected new]]. */
function nestFlatCas(call: Call): Call {
  const nest = (value: unknown): unknown =>
    Array.isArray(value) && value.length === 3 ? [value[0], value.slice(1)] : value;
  return call.f === 'cas' ? { ...call, argument: nest(call.argument), result: nest(call.result) } : call;
}

/** Returns the value that a write or compare-and-set stores. Some clients report it only in the completion. */
function writtenValue({ f, argument, result }: Call): unknown {
  if (f === 'write') return argument ?? result;
  return f === 'cas' && isPair(argument) ? argument[1] : undefined;
}

function describeUnsupportedOperation(calls: readonly Call[]): string | undefined {
  const other = calls.find(({ f }) => f !== 'read' && f !== 'write' && f !== 'cas');
  if (other !== undefined)
    return `${other.f === undefined ? `event ${other.from + 1} has no :f field` : `the history contains “${other.f}” operations`}, and only registers (read, write, cas), sets and counters (add, read) are supported`;
  if (calls.some(({ f, argument }) => f === 'read' && Array.isArray(argument) && argument.flat()[0] === 'r'))
    return 'its values are transactions such as [[:r 1 nil]], which are not supported';
  const cas = calls.find(
    ({ f, argument, result, outcome }) => f === 'cas' && (!isPair(argument) || (outcome === 'ok' && result === false)),
  );
  return cas && `the cas at event ${cas.from + 1} does not have an [expected new] value`;
}

/** Detects bank, set and versioned-register workloads by their values, because they also use read and write. */
function describeUnsupportedValues(calls: readonly Call[], initial: string): string | undefined {
  const writes = calls.filter(({ f }) => f !== 'read');
  const results = calls.flatMap(({ f, outcome, result }) =>
    f === 'read' && outcome === 'ok' && result !== null && ednText(result) !== initial ? [result] : [],
  );
  if (results.length === 0) return undefined;
  if (writes.length === 0 && initial === 'nil')
    return 'the history reads values but never writes any, so it does not look like a register workload';
  const changed = writes.find(
    ({ outcome, argument, result }) =>
      outcome === 'ok' && isPair(argument) && isPair(result) && ednText(argument) !== ednText(result),
  );
  if (changed !== undefined)
    return `the write at event ${changed.from + 1} completes with a different value than it was invoked with, so this is not a plain register`;
  const areSiblings =
    results.every((result) => result instanceof Set) && new Set(results.map(({ size }) => size > 1)).size === 1;
  if (areSiblings || !results.every(isCollection) || writes.map(writtenValue).some(isCollection)) return undefined;
  return 'reads return collections although none is written, so this does not look like a register workload';
}

function toOperation(call: Call, initial: string, writesSets: boolean): Operation {
  const { process, f, key, argument, result, from, to } = call;
  // The linearizability search represents the initial value as undefined.
  const encode = (value: unknown): RegisterValue => (ednText(value) === initial ? undefined : ednText(value));
  const operationFields = (action: string) => ({
    key: ednText(key),
    calledAt: from,
    returnedAt: to,
    label: `Process ${process} ${action}${key === undefined ? '' : ` at key ${typeof key === 'string' ? key : ednText(key)}`}`,
  });
  if (f === 'read') {
    const found = result instanceof Set && !writesSets ? [...result] : [result];
    const values = found.length > 1 ? found.map(ednText) : [encode(found[0]) ?? []].flat();
    return { ...operationFields(`read ${ednText(result)}`), input: { kind: 'get' }, output: { kind: 'found', values } };
  }
  const value = writtenValue(call);
  if (f === 'write')
    return {
      ...operationFields(`wrote ${ednText(value)}`),
      input: { kind: 'put', value: encode(value) },
      output: to === undefined ? undefined : { kind: 'stored' },
    };
  const [expected] = argument as readonly unknown[];
  return {
    ...operationFields(`changed ${ednText(expected)} to ${ednText(value)}`),
    input: { kind: 'compare-and-set', expected: encode(expected), value: encode(value) },
    output: to === undefined ? undefined : { kind: 'compared', swapped: true },
  };
}
