// Runs the experiments for an answer to "why?" in Compare's workers, and lays the answer out around their findings.
import { type ReactNode, useEffect, useState } from 'react';
import { textDigest } from '#base/sha256.ts';
import type { Job } from '#simulator/analysis/design-pool/design-pool.ts';
import { type Findings, findingsText } from '#simulator/analysis/remedies/findings.ts';
import { type Question, questionOf } from '#simulator/analysis/remedies/question.ts';
import { runToJson } from '#simulator/lab/runs/run-file.ts';
import { type Answer, hasAnomaly } from '#simulator/trace/why/answer.ts';
import { type DiagnosisKind, diagnose } from '#simulator/trace/why/diagnosis.ts';
import { quorumDiagramOf } from '#simulator/trace/why/quorum-diagram.ts';
import type { AnswerText } from '#simulator/trace/why/why-text.ts';
import { withChunkRetry } from '../browser/chunk-retry';
import { showError } from '../browser/toast';
import { useRethrow } from '../browser/use-rethrow';
import { Button } from '../components/button';
import { GlossaryText } from '../components/glossary-text';
import { useLab } from '../context/lab-context';
import { useDesignRuns } from '../context/use-design-runs';
import { useShows } from '../screen/use-screen';
import { useRuns } from '../state/runs';
import { showsTask } from '../state/task-runs';
import { QuorumTable } from './quorum-table';
import { WhySummary } from './why-summary';
import { WhyVersions } from './why-versions';

const jobFor = (question: Question): Job<Findings> => ({
  id: textDigest(JSON.stringify({ ...question, run: runToJson(question.run) })),
  isLarge: true,
  run: (worker, onProgress) => worker.call('findRemedies', question, onProgress),
});

/** The version graph explains these. */
const ABOUT_VERSIONS: readonly (DiagnosisKind | undefined)[] = [
  'no-context',
  'stale-context',
  'concurrent-writes',
  'wrong-clock',
  'plain-clocks',
  'truncated-clock',
  'duplicate-write',
  'merge-kept-removal',
];

interface WhyExperimentsProps {
  readonly answer: Answer;
  /** The trace index up to which a write's fate is followed. */
  readonly until: number | undefined;
  readonly text: AnswerText;
  /** What happened at each replica. It is folded away if there are experiments. */
  readonly children: ReactNode;
}

export function WhyExperiments({ answer, until, text, children }: WhyExperimentsProps) {
  const lab = useLab();
  const isTask = useRuns(showsTask);
  const hasButtons = useShows('remedy-buttons');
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
  const { gist, opening } = text;
  const isAboutVersions = ABOUT_VERSIONS.includes(diagnose(answer)?.kind);
  const diagram = isAboutVersions && !isTask ? undefined : quorumDiagramOf(answer);
  const quorums = diagram && <QuorumTable diagram={diagram} />;
  if (isTask || typeof job === 'string' || !hasAnomaly(answer))
    return (
      <>
        {gist && <WhySummary {...{ answer, gist }} />}
        {!gist && opening && (
          <p>
            <GlossaryText text={opening} />
          </p>
        )}
        {quorums}
        {children}
        {!isTask && typeof job === 'string' && <p className="text-ink-2">{job}</p>}
      </>
    );

  const found = state?.result ?? state?.partial;
  const findings = found && findingsText(found, answer);
  const compare = () =>
    withChunkRetry(() => import('../compare/comparison-source'))
      .then(({ compareLab }) => compareLab(lab, findings?.design))
      .catch(showError);

  return (
    <section aria-label="Experiments" data-experiments={job && status} className="flex flex-col gap-[0.7em]">
      <div className="flex flex-wrap items-start gap-x-[1.2em] gap-y-[0.7em]">
        <div className="flex min-w-0 grow basis-[24em] flex-col gap-[0.7em]">
          <WhySummary {...{ answer, gist, findings }} />
        </div>
        {isAboutVersions && <WhyVersions answer={answer} />}
      </div>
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
        <p className="flex flex-wrap items-center gap-x-3 text-ink-2">
          <span role="status">{error ?? 'Cancelled. The remaining changes were not tried.'}</span>
          {(error === undefined || canRetry) && (
            <Button size="small" onClick={resume}>
              Try again
            </Button>
          )}
        </p>
      )}
      {quorums}
      {status === 'finished' && Boolean(findings?.notes.length) && (
        <p className="text-ink-2">{findings?.notes.join(' ')}</p>
      )}
      <div className="flex flex-wrap items-start gap-x-[2em] gap-y-[0.4em] *:open:w-full">
        {hasButtons && findings?.design && (
          <Button size="small" data-controls="" onClick={() => void compare()}>
            Try in Compare
          </Button>
        )}
        <details>
          <summary className="min-h-6 w-fit cursor-pointer text-ink-2">Replica histories</summary>
          {children}
        </details>
      </div>
    </section>
  );
}
