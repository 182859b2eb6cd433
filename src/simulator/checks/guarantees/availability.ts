// Checks that a request succeeds if its entry node can reach enough working nodes (rule 46).
import { firstAttemptOf } from '#base/attempts.ts';
import { getOrInsert } from '#base/collections.ts';
import type { RequestId } from '#base/ids.ts';
import { LAB } from '../../trace/events/event';
import { unansweredIn } from '../../trace/projections/all-records';
import { obstacleText } from '../../trace/story/anomaly-text';
import { shortReason } from '../../trace/story/statements/wording';
import type { RequestRecord } from '../../trace/views/views';
import { type FailedRequest, failedRequests } from '../availability/failed-requests';
import { exemptionFields, FAILURE_CAUSES } from '../trace-model/check-reasons';
import type { Run } from '../trace-model/run';
import { type Check, nodeOf, type Violation } from '../trace-model/verdict';

export const checkAvailability: Check = (run) => {
  const served = run.operations.flatMap(({ answered }) => (answered?.outcome === 'ok' ? answered : []));
  const isOwed = ({ cause, quorum }: FailedRequest) => quorum !== undefined || cause === 'unexplained';
  const failures = failedRequests(run);
  const retried = new Set(
    [...run.requests.keys()].flatMap((id) => (id === firstAttemptOf(id) ? [] : firstAttemptOf(id))),
  );
  const violations = failures
    .filter(isOwed)
    .map((failure) => violationOf(failure, retried.has(firstAttemptOf(failure.received.request))));

  // A node owes its service to every attempt, but each request is counted once.
  const examined = new Map([...violations, ...served].map((each) => [firstAttemptOf(each.request as RequestId), each]));
  const byAttempt = new Map(failures.map((failure) => [failure.received.request, failure]));
  const unsuccessful = run.operations.flatMap(({ received, answered }) => {
    if (examined.has(firstAttemptOf(received.request))) return [];
    const failure = byAttempt.get((answered ?? received).request);
    return failure === undefined ? (answered?.reason ?? []) : failureText(failure);
  });

  const leftOut = [
    ...unansweredRequests(run).map((record) => `no response came, because ${obstacleText(record)}`),
    ...unsuccessful,
  ];
  return { examined: [...examined.values()], leftOut, violations };
};

/** Gives the cause of a failure. If the entry node was at fault, its response says in which way. */
const failureText = ({ cause, answered }: FailedRequest): string =>
  cause === 'entry-down' && answered?.node === LAB ? shortReason(answered) : FAILURE_CAUSES[cause];

const unansweredByRun = new WeakMap<Run, readonly RequestRecord[]>();

/** Returns the requests that have had no response because their node was paused or down. */
export function unansweredRequests(run: Run): readonly RequestRecord[] {
  const mayHaveAny = run.events.some(({ kind }) => kind === 'NodePaused' || kind === 'RequestStalled');
  if (!mayHaveAny) return [];

  const find = () => unansweredIn(run.events);
  return getOrInsert(unansweredByRun, run, find);
}

function violationOf({ received, answered, cause, quorum = [] }: FailedRequest, isRetried: boolean): Violation {
  const { op, request, key, node } = received;
  const outcome =
    answered === undefined
      ? `got no response, although ${node} was running`
      : `did not succeed, although it had uncut links to enough working nodes (${quorum.join(', ')})`;

  return {
    at: (answered ?? received).at,
    node: nodeOf(node),
    key,
    request,
    message: `${isRetried ? 'an attempt of ' : ''}${op} ${request} of ${key} via ${node} ${outcome}`,
    ...exemptionFields(cause === 'unexplained' ? undefined : { kind: 'request-excused', request, cause }),
  };
}
