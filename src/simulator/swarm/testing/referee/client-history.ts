// What each client sent and was told, from the raw events. This repeats src/simulator/trace on purpose, so that the referee does
// not share its mistakes.
import type { NodeId } from '#base/ids.ts';
import type { LabEvent } from '#simulator/cluster/wire/lab-event.ts';
import type { Clock, Dot } from '#store/protocol/versions/clock.ts';

export type Raw<Kind extends LabEvent['kind']> = Extract<LabEvent, { readonly kind: Kind }>;

export interface Attempt {
  readonly id: string;
  readonly operation: Operation;
  /** The node to which the client sent it. */
  via: NodeId | 'lab' | undefined;
  received: Raw<'RequestReceived'> | undefined;
  /** The response that reached the client, or the timeout after which it ignores any. */
  end: Raw<'RequestAnswered' | 'ClientTimedOut'> | undefined;
}

/** A request from its first sending to the answer that its client got. */
export interface Operation {
  readonly id: string;
  op: string | undefined;
  key: string | undefined;
  readonly sentAt: number;
  readonly attempts: Attempt[];
  readonly versions: Version[];
  /** Undefined while the client is waiting, or is about to retry. */
  outcome: 'ok' | 'failed' | 'unknown' | undefined;
  endedAt: number;
  /** The time that the last attempt and its response each travel, if the client has failed over to another region. */
  oneWayUs: number;
  /** The response, if the outcome is `ok`. */
  response: Raw<'RequestAnswered'> | undefined;
}

export interface Version {
  readonly id: string;
  readonly created: Raw<'VersionMinted'>;
  readonly attempt: Attempt;
  readonly operation: Operation;
}

export const idOf = ({ actor, counter }: Dot): string => `${actor}:${counter}`;

export const hasSeen = (clock: Clock, { actor, counter }: Dot): boolean =>
  clock.some((entry) => entry.actor === actor && entry.counter >= counter);

export class ClientHistory {
  readonly operations = new Map<string, Operation>();
  readonly attempts = new Map<string, Attempt>();
  /** By key. */
  readonly versions = new Map<string, Version[]>();
  readonly #retries = new Map<string, number>();

  constructor(events: readonly LabEvent[]) {
    for (const event of events) this.#add(event);
  }

  #add(event: LabEvent): void {
    switch (event.kind) {
      case 'LoadStarted':
        this.#retries.set(event.load, event.retries ?? 0);
        return;
      case 'RequestStalled':
      case 'ClientFailedOver': {
        const attempt = this.#attemptOf(event);
        attempt.via = event.via;
        if (event.kind === 'ClientFailedOver') attempt.operation.oneWayUs = event.oneWayUs;
        return;
      }

      case 'RequestReceived': {
        const attempt = this.#attemptOf(event);
        if (attempt.received !== undefined) return;
        attempt.received = event;
        attempt.via = event.node;
        return;
      }

      case 'VersionMinted': {
        const attempt = this.#attemptOf(event);
        const version = { id: idOf(event.dot), created: event, attempt, operation: attempt.operation };
        attempt.operation.versions.push(version);
        this.versions.getOrInsertComputed(event.key, () => []).push(version);
        return;
      }

      case 'RequestAnswered':
      case 'ClientTimedOut': {
        const attempt = this.#attemptOf(event);
        if (attempt.end === undefined && (event.node === 'lab' || event.node === attempt.via))
          this.#end(attempt, event);
        return;
      }
      default:
    }
  }

  #attemptOf(event: { at: number; request: string; op?: string; key?: string }): Attempt {
    const { at, request } = event;
    const id = request.includes('/lab/') ? (request.split('.')[0] as string) : request;
    const operation = this.operations.getOrInsertComputed(id, () => ({
      id,
      op: undefined,
      key: undefined,
      sentAt: at,
      attempts: [],
      versions: [],
      outcome: undefined,
      endedAt: Number.POSITIVE_INFINITY,
      oneWayUs: 0,
      response: undefined,
    }));
    operation.op ??= event.op;
    operation.key ??= event.key;

    return this.attempts.getOrInsertComputed(request, () => {
      const attempt = { id: request, operation, via: undefined, received: undefined, end: undefined };
      operation.attempts.push(attempt);
      operation.oneWayUs = 0;
      return attempt;
    });
  }

  #end(attempt: Attempt, end: NonNullable<Attempt['end']>): void {
    const { operation } = attempt;
    attempt.end = end;

    const outcomes = operation.attempts.map(outcomeOf);
    const retries = operation.id.includes('/lab/') ? (this.#retries.get(operation.id.split('/')[0] ?? '') ?? 0) : 0;
    const isOk = outcomeOf(attempt) === 'ok';
    if (!isOk && outcomes.length <= retries) return;

    operation.endedAt = end.at;
    operation.outcome = isOk ? 'ok' : outcomes.includes('unknown') ? 'unknown' : 'failed';
    if (isOk && end.kind === 'RequestAnswered') operation.response = end;
  }
}

export function outcomeOf({ end }: Attempt): Operation['outcome'] {
  if (end?.kind !== 'ClientTimedOut') return end?.outcome;
  return end.op === 'get' ? 'failed' : 'unknown';
}
