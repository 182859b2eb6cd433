// Tracks pending client requests and converts replies to OperationResults.

import type { LabTime, RequestId } from '#base/ids.ts';
import { describeReason } from '#base/reasons.ts';
import type { ClientRequest } from '#store/protocol/inputs.ts';
import type { ClientReply } from '#store/protocol/outputs.ts';
import type { Value } from '#store/protocol/value.ts';
import type { TimedReply } from '../../cluster/wire/grant';
import { encodeContext } from '../api/context-token';
import type { OperationResult, PlainValue } from '../api/lab-api';

interface PendingOperation {
  readonly op: 'put' | 'get' | 'delete';
  readonly key: string;
  /** True if a named client sent the request. */
  readonly byName: boolean;
  readonly resolve: (result: OperationResult) => void;
  readonly reject: (reason: unknown) => void;
  answeredAt: LabTime | undefined;
}

export class PendingOperations {
  private readonly open = new Map<RequestId, PendingOperation>();
  isLastWriteWins = false;

  /**
   * Returns a promise for the request's result. For gets and named clients, it resolves when the response arrives. For
   * other writes, it also waits for every replica's outcome, but still reports the response's outcome and time.
   */
  register({ request, op, key, client }: ClientRequest<unknown>): Promise<OperationResult> {
    return new Promise((resolve, reject) => {
      this.open.set(request, { op, key, byName: client !== undefined, resolve, reject, answeredAt: undefined });
    });
  }

  /** Pending requests of named clients. */
  get byName(): RequestId[] {
    return [...this.open].flatMap(([request, { byName }]) => (byName ? [request] : []));
  }

  get someOpen(): boolean {
    return this.open.size > 0;
  }

  isOpen(request: RequestId): boolean {
    return this.open.has(request);
  }

  handleReply({ at, reply }: TimedReply): void {
    const open = this.open.get(reply.request);
    if (open === undefined) return;
    open.answeredAt ??= at;
    if (!reply.closed && open.op !== 'get' && !open.byName) return;
    this.open.delete(reply.request);
    const context = encodeContext(open.key, reply.context);
    const siblings = plainSiblings(reply);
    const left = open.op === 'delete' && reply.outcome === 'ok' ? (siblings?.length ?? 0) : 0;
    open.resolve({
      request: reply.request,
      outcome: reply.outcome,
      ...(reply.reason === undefined ? {} : { reason: describeReason(reply.reason), reasonCode: reply.reason.code }),
      ...(left === 0 ? {} : { note: this.isLastWriteWins ? LATER_THAN_DELETE : survivingValuesText(left) }),
      ...(siblings === undefined ? {} : { siblings }),
      ...(context === undefined ? {} : { context }),
      coordinator: reply.coordinator,
      replicas: reply.replicas,
      at: open.answeredAt,
    });
  }

  /** Drops a request whose command was rejected. */
  forget(request: RequestId): void {
    this.open.delete(request);
  }

  /** Rejects requests that will never get a response. */
  abandon(reason: unknown, requests: Iterable<RequestId> = this.open.keys()): void {
    for (const request of [...requests]) {
      this.open.get(request)?.reject(reason);
      this.open.delete(request);
    }
  }
}

/** Callers get a copy, because in-process nodes and the command log share the original. */
function cloneValue(value: Value): PlainValue {
  if (value.type === 'string') return value.text;
  return value.type === 'bytes' ? new Uint8Array(value.bytes) : JSON.parse(JSON.stringify(value.json));
}

/** Returns the values for the client, or undefined if the request failed. */
const plainSiblings = ({ siblings, merged }: ClientReply): PlainValue[] | undefined =>
  (merged === undefined ? siblings : [merged])?.flatMap(({ value }) =>
    value === undefined ? [] : [cloneValue(value)],
  );

const LATER_THAN_DELETE =
  "A value was not deleted: its timestamp is later than this delete's, according to their coordinators' clocks.";

const survivingValuesText = (count: number): string =>
  `${count === 1 ? 'A value is' : `${count} values are`} still there: a delete removes only the versions that its context covers. Get the key, then delete it with the returned context.`;
