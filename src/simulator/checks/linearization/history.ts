// Extracts the client history from a trace: calls and returns on registers, one register per key.

import type { NodeId } from '#base/ids.ts';
import { type EventOf, LAB, type ValueSummary } from '../../trace/events/event';
import { responseValues, type TracedRequest } from '../../trace/events/traced-requests';
import { isUnreceivedPut } from '../../trace/projections/client-operations';

/** A value's digest; undefined for an empty register. */
export type RegisterValue = string | undefined;

export type Input =
  | { readonly kind: 'put'; readonly value: RegisterValue }
  | { readonly kind: 'get' }
  | { readonly kind: 'compare-and-set'; readonly expected: RegisterValue; readonly value: RegisterValue };

export type Output =
  | { readonly kind: 'stored' }
  /** The values returned: none if the key is absent, several if there are siblings. */
  | {
      readonly kind: 'found';
      readonly values: readonly string[];
      /** Set if the value may have been resurrected, so that the read is also valid on an empty register. */
      readonly orDeleted?: true;
    }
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
 * Returns the operations in call order. A delete becomes a put of no value. A failed request stored nothing (rule 16),
 * but counts as a get if its response shows a version. Omits gets without a result. REQUIRES: a complete trace.
 */
export function historyOf(operations: readonly TracedRequest[]): Operation[] {
  return operations.flatMap((traced) => (isUnreceivedPut(traced) ? [] : (operationOf(traced) ?? [])));
}

function operationOf({ received: call, answered: response }: TracedRequest): Operation | undefined {
  const hasFailed = response?.outcome === 'failed';
  const isRead = call.op === 'get' || hasFailed;
  const hasResult = response?.outcome === 'ok' || (isRead && (response?.siblings?.length ?? 0) > 0);
  if (isRead && !hasResult) return undefined;
  const known = hasResult ? response : undefined;
  const seen = responseValues({ received: call, answered: known });
  const output: Output = isRead ? { kind: 'found', values: seen.map(({ digest }) => digest) } : STORED;
  return {
    key: call.key,
    calledAt: call.at,
    returnedAt: known?.at,
    input: isRead ? { kind: 'get' } : { kind: 'put', value: call.value?.digest },
    output: known === undefined ? undefined : output,
    node: call.node === LAB ? undefined : call.node,
    label: labelOf(call, seen, hasFailed),
  };
}

const STORED: Output = { kind: 'stored' };

function labelOf(
  { op, request, key, node, value }: EventOf<'RequestReceived'>,
  seen: readonly ValueSummary[],
  hasFailed: boolean,
): string {
  const name = `${op} ${request} of ${key} through ${node}`;
  if (op === 'put' && !hasFailed) return `${name} (“${value?.preview ?? ''}”)`;
  if (op === 'delete' && !hasFailed) return name;
  const found = seen.map(({ preview }) => `“${preview}”`).join(', ');
  return `${name}, which ${hasFailed ? 'failed and ' : ''}returned ${found === '' ? 'nothing' : found}`;
}
