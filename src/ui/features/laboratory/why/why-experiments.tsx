// Runs the experiments for an answer to "why?" in Compare's workers, and shows their lines as they are found.
import { useEffect, useState } from 'react';
import { type Findings, findingsText } from '../../../../analysis/remedies/findings';
import { type Question, questionOf } from '../../../../analysis/remedies/question';
import { textDigest } from '../../../../base/sha256';
import type { Job } from '../../../../course/design/design-pool';
import { runToJson } from '../../../../lab/runs/run-file';
import type { Answer } from '../../../../trace/why/answer';
import { useRethrow } from '../../../browser/use-rethrow';
import { Button } from '../../../components/button';
import { useLab } from '../../../context/lab-context';
import { isDesignRoute, parseBackRoute } from '../../../state/routes';
import { type Runs, rootRunId, useRuns } from '../../../state/runs';
import { useDesignRuns } from '../../course/designs/use-design-runs';
import { ExperimentList } from './experiment-list';

/** Experiments would give away the answer to an exercise or a design task. */
function showsTask({ runs, shown }: Runs): boolean {
  const { activity, route = '' } = runs.find(({ id }) => id === rootRunId(shown)) ?? {};
  return (
    activity === 'exercise' || activity === 'coding' || (isDesignRoute(route) && parseBackRoute(route) !== undefined)
  );
}

const jobFor = (question: Question): Job<Findings> => ({
  id: textDigest(JSON.stringify({ ...question, run: runToJson(question.run) })),
  isLarge: true,
  run: (worker, onProgress) => worker.call('findRemedies', question, onProgress),
});

const HEADING = 'text-[max(0.8125rem,0.85em)] font-semibold text-ink-2';

interface WhyExperimentsProps {
  readonly answer: Answer;
  /** The trace index up to which a write's fate is followed. */
  readonly until: number | undefined;
}

export function WhyExperiments({ answer, until }: WhyExperimentsProps) {
  const lab = useLab();
  const isTask = useRuns(showsTask);
  const rethrow = useRethrow();

  // A string says why there are no experiments.
  const [job, setJob] = useState<Job<Findings> | string>();
  useEffect(() => {
    if (isTask) return;

    let isCurrent = true;
    questionOf(lab, answer, until === undefined ? undefined : lab.trace.eventAt(until - 1)?.at)
      .then((question) => isCurrent && setJob(typeof question === 'object' ? jobFor(question) : question))
      .catch(rethrow);
    return () => {
      isCurrent = false;
    };
  }, [lab, answer, until, isTask, rethrow]);

  const [state, { status, done, error, canRetry, cancel, resume }] = useDesignRuns((stateOf) =>
    typeof job === 'object' ? stateOf(job) : undefined,
  );
  if (job === undefined || isTask) return null;
  if (typeof job === 'string') return <p className="text-ink-2">{job}</p>;

  const findings = state?.result ?? state?.partial;
  const { groups = [], moreLines = [], others = [], notes = [] } = findings ? findingsText(findings) : {};
  const isFolded = groups.length > 0 || status === 'running';
  const foldedSettings = [...moreLines, ...others.flatMap(({ changes }) => changes)]
    .filter(({ isFault }) => !isFault)
    .map(({ change }) => change);
  const op = answer.request?.op ?? 'request';

  return (
    <section aria-label="Experiments" data-experiments={status} className="flex flex-col gap-[0.4em]">
      {groups.map(({ title, lines, conclusion }) => (
        <section key={title} aria-label={title}>
          <h3 className={HEADING}>{title}</h3>
          {conclusion && <p className="border-t border-line py-[0.15em]">{conclusion}</p>}
          <ExperimentList experiments={lines} op={op} />
        </section>
      ))}
      {status === 'running' && (
        <p data-controls="" className="flex flex-wrap items-center gap-x-3 text-ink-2">
          Replaying with changes…
          <progress aria-label="Replaying" value={done} className="h-1.5 w-24 accent-accent" />
          <Button size="small" onClick={cancel}>
            Cancel
          </Button>
        </p>
      )}
      {(status === 'cancelled' || error !== undefined) && (
        <p role="status" className="flex flex-wrap items-center gap-x-3 text-ink-2">
          {error ?? 'Cancelled. The remaining changes were not tried.'}
          {(error === undefined || canRetry) && (
            <Button size="small" onClick={resume}>
              Try again
            </Button>
          )}
        </p>
      )}
      {!isFolded && <p className="text-ink-2">{notes.join(' ')}</p>}
      {isFolded && moreLines.length + others.length > 0 && (
        <details>
          <summary className="min-h-6 cursor-pointer truncate text-[max(0.8125rem,0.85em)] text-ink-2">
            Other changes{foldedSettings.length > 0 && `: ${foldedSettings.join(', ')}`}
          </summary>
          <p className="text-ink-2">{notes.join(' ')}</p>
          {[{ title: 'Also changed it', changes: moreLines }, ...others].map(({ title, changes }) => (
            <section key={title} hidden={changes.length === 0} className="mt-[0.4em]">
              <h3 className={HEADING}>{title}</h3>
              <ExperimentList experiments={changes} op={op} />
            </section>
          ))}
        </details>
      )}
    </section>
  );
}
