// Trace queries and feedback formatting shared by the goals.
import type { LabTime } from '#base/ids.ts';
import type { RequestView } from '#simulator/trace/views/views.ts';
import type { Attempt, GoalResult } from '../exercise';

export const clientLabel = ({ client }: Pick<RequestView, 'client'>): string => client ?? 'an unnamed client';

/** Returns the student's requests in order, without those of the exercise's setup. */
export const studentRequests = ({ view, begins }: Attempt): readonly RequestView[] =>
  [...view.requests.recent.values()].filter(({ startedAt }) => startedAt >= begins);

export type SuccessfulRequest = RequestView & { readonly answeredAt: LabTime };

export const successfulRequests = (requests: readonly RequestView[]): readonly SuccessfulRequest[] =>
  requests.filter(
    (request): request is SuccessfulRequest => request.outcome === 'ok' && request.answeredAt !== undefined,
  );

/** Returns the request's id and response time, so that feedback can link to that point in the trace. */
export const responsePosition = ({ answeredAt, request }: RequestView) => ({ at: answeredAt, request });

export const goalMissed = (says: string, where: Omit<GoalResult, 'holds' | 'says'> = {}): GoalResult => ({
  holds: false,
  says,
  ...where,
});

export const goalReached = (says: string, where: Omit<GoalResult, 'holds' | 'says'> = {}): GoalResult => ({
  holds: true,
  says,
  ...where,
});

/** True if the link from `a` to `b` was cut at all the given times. */
export function wasLinkCut(attempt: Attempt, a: string, b: string, ...moments: readonly number[]): boolean {
  return moments.every((at) => {
    const changes = attempt
      .events({ from: 0, to: at })
      .filter(
        (event) => (event.kind === 'LinkCut' || event.kind === 'LinkHealed') && event.from === a && event.to === b,
      );
    return changes.at(-1)?.kind === 'LinkCut';
  });
}
