// What the experiments need to know about an answer to "why?".
import type { LabTime, RequestId } from '../../base/ids';
import { LabError } from '../../base/lab-error';
import { isLoadRequest } from '../../base/load-request-ids';
import type { ObservableLab } from '../../lab/api/lab-api';
import { branchOf, withoutReloads } from '../../lab/runs/branch';
import type { Run } from '../../lab/runs/run-file';
import { type Answer, fatedWrites, hasAnomaly } from '../../trace/why/answer';

export interface Question {
  readonly run: Run;
  readonly request: RequestId;
  /** The time of the response, or up to which a write's fate is followed. */
  readonly at: LabTime;
  /** Whether a script named the response behind each context. A program passes only the context. */
  readonly namesContexts?: boolean;
  /** The digests of the values that a get returned, which an unchanged replay must return too. */
  readonly digests: readonly (string | undefined)[];
  readonly hasSucceeded: boolean;
  /** The quorum of the read, and the smallest of the writes that the answer is about. */
  readonly r: number | undefined;
  readonly w: number | undefined;
}

/** The replays go on for at least this long, to show what a change costs later requests. */
export const MIN_AFTERMATH_US = 10_000_000;

export const USE_COMPARE = 'Compare replays the whole run with other settings.';

/**
 * Resolves to undefined if nothing went wrong with the request, and to a message if it cannot be replayed. A lost write
 * is followed until `until`.
 */
export async function questionOf(
  lab: ObservableLab,
  answer: Answer,
  until: LabTime = lab.now(),
): Promise<Question | string | undefined> {
  const { request: summary, writes, values } = answer;
  if (summary === undefined || !hasAnomaly(answer)) return undefined;

  const { request, op, outcome, missed, quorum } = summary;
  const hasSucceeded = outcome === 'ok';
  if (isLoadRequest(request))
    return `No change was tried, because generated traffic sends other requests in a changed run. ${USE_COMPARE}`;

  const followsFate = op !== 'get' && hasSucceeded && fatedWrites(answer).length > 0;
  const at = followsFate ? until : answer.at;
  const end = followsFate ? Math.min(lab.now(), until + MIN_AFTERMATH_US) : lab.now();
  const relevant = writes.filter(({ version }) => !missed || version.id === missed.version.id);
  const [smallest] = relevant.flatMap((write) => write.quorum?.needed ?? []).sort((a, b) => a - b);
  const quorums = op === 'get' ? { r: quorum?.needed, w: smallest } : { r: undefined, w: quorum?.needed };

  try {
    const run = withoutReloads(await branchOf(lab, end as LabTime));
    return { run, request, at, hasSucceeded, digests: values.map(({ digest }) => digest), ...quorums };
  } catch (thrown) {
    if (!(thrown instanceof LabError)) throw thrown;
    return `No change was tried. ${thrown.message}`;
  }
}
