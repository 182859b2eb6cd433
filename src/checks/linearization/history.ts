// Extracts the client history from a trace: calls and returns on registers, one register per key.

import type { NodeId } from '../../base/ids';
import { type EventOf, LAB, type LabEvent, type ValueSummary } from '../../trace/events/event';
import { collectRequests, responseValues, type TracedRequest } from '../../trace/events/traced-requests';

/** A value's digest; undefined for an empty register. */
export type RegisterValue = string | undefined;

export type Input =
  | { readonly kind: 'put'; readonly value: RegisterValue }
  | { readonly kind: 'get' }
  | { readonly kind: 'compare-and-set'; readonly expected: RegisterValue; readonly value: RegisterValue };

export type Output =
  | { readonly kind: 'stored' }
  /** The values returned: none if the key is absent, several if there are siblings. */
  | { readonly kind: 'found'; readonly values: readonly string[] }
  | { readonly kind: 'compared'; readonly swapped: boolean };

export interface Operation {
  readonly key: string;
  /** The call time, in any unit. An operation that returned before another was called must be ordered first. */
  readonly calledAt: number;
  /** Undefined if the outcome is unknown: the operation may take effect at any later time, or never. */
  readonly returnedAt: number | undefined;
  readonly input: Input;
  /** Undefined if the outcome is unknown, like `returnedAt`. */
  readonly output: Output | undefined;
  /** The node that the client contacted; undefined if no node received the request. */
  readonly node?: NodeId | undefined;
  /** Describes the request and its result in violation messages. */
  readonly label: string;
}

/**
 * Returns the operations in call order. A delete becomes a put of no value. Omits gets without a result, and failed
 * writes, which stored nothing (rule 16). REQUIRES: a complete trace.
 */
export function historyOf(events: readonly LabEvent[]): Operation[] {
  return collectRequests(events).flatMap((traced) => operationOf(traced) ?? []);
}

function operationOf({ received: call, answered: response }: TracedRequest): Operation | undefined {
  if (response?.outcome === 'failed') return undefined;
  const known = response?.outcome === 'ok' ? response : undefined;
  if (call.op === 'get' && known === undefined) return undefined;
  const seen = responseValues({ received: call, answered: known });
  const output: Output = call.op === 'get' ? { kind: 'found', values: seen.map(({ digest }) => digest) } : STORED;
  return {
    key: call.key,
    calledAt: call.at,
    returnedAt: known?.at,
    input: call.op === 'get' ? { kind: 'get' } : { kind: 'put', value: call.value?.digest },
    output: known === undefined ? undefined : output,
    node: call.node === LAB ? undefined : call.node,
    label: labelOf(call, seen),
  };
}

const STORED: Output = { kind: 'stored' };

function labelOf({ op, request, key, node, value }: EventOf<'RequestReceived'>, seen: readonly ValueSummary[]): string {
  const name = `${op} ${request} of ${key} through ${node}`;
  if (op === 'put') return `${name} (“${value?.preview ?? ''}”)`;
  if (op === 'delete') return name;
  const found = seen.map(({ preview }) => `“${preview}”`).join(', ');
  return `${name}, which returned ${found === '' ? 'nothing' : found}`;
}
