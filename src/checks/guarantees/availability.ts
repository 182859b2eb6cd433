// Checks that a request succeeds if its entry node can reach enough working nodes (rule 46).
import { type FailedRequest, failedRequests } from '../availability/failed-requests';
import { FAILURE_CAUSES } from '../availability/failure-cause';
import { type Check, nodeOf, type Violation } from '../trace-model/verdict';

export const checkAvailability: Check = (run) => {
  const served = [...run.requests.values()].flatMap(({ answered }) => (answered?.outcome === 'ok' ? answered : []));
  const violations = failedRequests(run)
    .filter(({ cause, quorum }) => quorum !== undefined || cause === 'unexplained')
    .map(violationOf);

  return { examined: [...served, ...violations], violations };
};

function violationOf({ received, answered, cause, quorum = [] }: FailedRequest): Violation {
  const { op, request, key, node } = received;
  const outcome =
    answered === undefined
      ? `got no response, although ${node} was running`
      : `did not succeed, although ${quorum.join(', ')} could have served it`;

  return {
    at: (answered ?? received).at,
    node: nodeOf(node),
    key,
    request,
    sentence: `${op} ${request} of ${key} via ${node} ${outcome}`,
    exemption: cause === 'unexplained' ? undefined : FAILURE_CAUSES[cause],
  };
}
