// Finds the cause of every request that did not succeed, in one pass over the trace.
import { countWhile, getOrInsert } from '#base/collections.ts';
import { type NodeId, usFromMs } from '#base/ids.ts';
import { type EventOf, LAB, type LabEvent } from '../../trace/events/event';
import type { ReceivedEvent } from '../trace-model/requested-quorum';
import type { Run } from '../trace-model/run';
import { type Attempt, advanceAttempt, beginAttempt } from './attempt';
import { ClusterHistory } from './cluster-history';
import { type Diagnosis, diagnoseFailure } from './failure-cause';

export interface FailedRequest extends Diagnosis {
  readonly received: ReceivedEvent;
  /** Undefined if the response is overdue. */
  readonly answered: EventOf<'RequestAnswered'> | undefined;
}

const cache = new WeakMap<Run, readonly FailedRequest[]>();

/** Returns the requests whose outcome is `failed` or `unknown`, and those that a running node never responded to. */
export const failedRequests = (run: Run): readonly FailedRequest[] => getOrInsert(cache, run, () => findFailures(run));

function findFailures(run: Run): readonly FailedRequest[] {
  const unsuccessful = unsuccessfulRequests(run);
  if (unsuccessful.size === 0) return [];

  const history = new ClusterHistory(run);
  const traffic = new KeyTraffic(usFromMs(run.settings.requestTimeoutMs));
  const attempts = new Map<string, Attempt>();
  const failures: FailedRequest[] = [];

  for (const event of run.events) {
    history.apply(event);
    traffic.apply(event);

    const traced = 'request' in event && event.request !== undefined ? unsuccessful.get(event.request) : undefined;
    if (traced === undefined) continue;

    const { received, answered } = traced;
    if (received.node === LAB || answered?.node === LAB) {
      if (event === answered) failures.push({ ...traced, cause: 'entry-down' });
      continue;
    }

    const entry = received.node;
    const attempt = getOrInsert(attempts, received.request, () => beginAttempt(received, entry, history));
    advanceAttempt(attempt, event, history);
    if (event !== answered) continue;

    const countRivals = (node: NodeId): number => traffic.countRivals(received, node);
    failures.push({ ...traced, ...diagnoseFailure({ ...attempt, run, history, answered, countRivals }) });
  }

  for (const { received, answered } of unsuccessful.values()) {
    if (answered === undefined && !history.wasStopped(received.node, received.at))
      failures.push({ received, answered, cause: 'unexplained' });
  }

  return failures;
}

function unsuccessfulRequests({ requests, events, settings }: Run) {
  // An entry node that takes over a forwarded write starts the request timeout again.
  const limitUs = usFromMs(2 * settings.requestTimeoutMs + settings.replicaTimeoutMs);
  const overdueBefore = (events.at(-1)?.at ?? 0) - limitUs;

  return new Map(
    [...requests].filter(([, { received, answered }]) =>
      answered === undefined ? received.at < overdueBefore : answered.outcome !== 'ok',
    ),
  );
}

/** The times of the operations that take a key's lock. */
class KeyTraffic {
  /** By key: client writes and repairs that were sent. */
  readonly #sent = new Map<string, number[]>();
  /** By node and key: merges that were stored, which include the backlog of older operations. */
  readonly #stored = new Map<string, number[]>();
  /** By receiver and key: replica writes that were sent, which include the write-backs of `cp` gets. */
  readonly #replicated = new Map<string, number[]>();

  constructor(private readonly requestTimeoutUs: number) {}

  apply(event: LabEvent): void {
    const isWrite = event.kind === 'RequestReceived' && event.op !== 'get';

    if (isWrite || event.kind === 'ReadRepairSent' || event.kind === 'HintSent')
      getOrInsert(this.#sent, event.key, () => []).push(event.at);
    else if (event.kind === 'MessageSent' && event.type === 'ReplicatePut')
      getOrInsert(this.#replicated, `${event.to} ${event.key}`, () => []).push(event.at);
    else if (event.kind === 'VersionStored' || event.kind === 'HintStored')
      getOrInsert(this.#stored, `${event.node} ${event.key}`, () => []).push(event.at);
  }

  countRivals({ key, at }: ReceivedEvent, node: NodeId): number {
    const countSince = (since: number, times: readonly number[] = []): number =>
      times.length - countWhile(times, (time) => time < since);

    const sent = countSince(at - this.requestTimeoutUs, this.#sent.get(key));
    const stored = countSince(at, this.#stored.get(`${node} ${key}`));
    const replicated = countSince(at, this.#replicated.get(`${node} ${key}`));
    return Math.max(sent - 1, stored, replicated - 1);
  }
}
