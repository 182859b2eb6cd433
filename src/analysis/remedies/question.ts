// What the experiments need to know about an answer to "why?".
import type { LabTime, RequestId } from '../../base/ids';
import { LabError } from '../../base/lab-error';
import { isLoadRequest } from '../../base/load-request-ids';
import type { ObservableLab } from '../../lab/api/lab-api';
import { branchOf, withoutReloads } from '../../lab/runs/branch';
import type { Run } from '../../lab/runs/run-file';
import { type Answer, subjectOf } from '../../trace/why/answer';

export interface Question {
  readonly run: Run;
  readonly request: RequestId;
  /** The digests of the values that a get returned, which an unchanged replay must return too. */
  readonly digests: readonly (string | undefined)[];
  readonly hasSucceeded: boolean;
  /** The quorum of the read, and the smallest of the writes that the answer is about. */
  readonly r: number | undefined;
  readonly w: number | undefined;
}

/** The replays go on for this long after the response, to show what a change costs later requests. */
const AFTERMATH_US = 10_000_000;

export const USE_COMPARE = 'Compare designs (--vary on the command line) replays the whole run with other settings.';

/**
 * Resolves to undefined if nothing went wrong with the request, and to a message if it cannot be replayed. A lost write
 * is followed until `until`.
 */
export async function questionOf(
  lab: ObservableLab,
  { request: summary, writes, values, rows, at }: Answer,
  until: LabTime = lab.now(),
): Promise<Question | string | undefined> {
  if (summary === undefined) return undefined;

  const { request, op, outcome, missed, hasSiblings, quorum } = summary;
  const hasSucceeded = outcome === 'ok';
  const fated = writes.filter(
    ({ fate, request: write }) => fate && (op === 'get' || (write === request && fate !== 'resurrected')),
  );
  const isStalled = rows.some(({ clauses }) => clauses.map(subjectOf).includes('paused'));
  if (outcome === 'unanswered' && !isStalled) return undefined;
  if (hasSucceeded && !missed && fated.length === 0 && !hasSiblings) return undefined;
  if (isLoadRequest(request))
    return `No change was tried, because generated traffic sends other requests in a changed run. ${USE_COMPARE}`;

  const end = Math.min(lab.now(), (op !== 'get' && hasSucceeded && fated.length > 0 ? until : at) + AFTERMATH_US);
  const relevant = writes.filter(({ version }) => !missed || version.id === missed.version.id);
  const [smallest] = relevant.flatMap((write) => write.quorum?.needed ?? []).sort((a, b) => a - b);
  const quorums = op === 'get' ? { r: quorum?.needed, w: smallest } : { r: undefined, w: quorum?.needed };

  try {
    const run = withoutReloads(await branchOf(lab, end as LabTime));
    return { run, request, hasSucceeded, digests: values.map(({ digest }) => digest), ...quorums };
  } catch (thrown) {
    if (!(thrown instanceof LabError)) throw thrown;
    return `No change was tried. ${thrown.message}`;
  }
}
