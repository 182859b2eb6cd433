// A student's page for a design task: they choose settings, run them, and see which limits the design meets.

import { type FormEvent, useEffect, useMemo, useState } from 'react';
import { countOf } from '#base/text/count-of.ts';
import { currentHash } from '#laboratory/browser/address.ts';
import { showError } from '#laboratory/browser/toast.ts';
import { DesignRows } from '#laboratory/compare/design-rows.tsx';
import { openInLaboratory, runShowing, type Target } from '#laboratory/compare/open-design.ts';
import type { Results } from '#laboratory/compare/use-results.ts';
import { Button } from '#laboratory/components/button.tsx';
import { Labelled, Select, TextArea } from '#laboratory/components/fields.tsx';
import { useDesignRuns } from '#laboratory/context/use-design-runs.ts';
import { DESIGN_ROUTE, withBackRoute } from '#laboratory/state/routes.ts';
import { WhyRows } from '#laboratory/views/why/why-rows.tsx';
import type { Scenario } from '#simulator/analysis/comparison/comparison.ts';
import { isSame } from '#simulator/analysis/comparison/designs.ts';
import type { Limit } from '#simulator/analysis/comparison/limit-schema.ts';
import { type LimitResult, limitText, metricOf } from '#simulator/analysis/comparison/limits.ts';
import { summarise } from '#simulator/analysis/comparison/report.ts';
import type { Measurement } from '#simulator/analysis/comparison/run-design.ts';
import { jobsFor } from '#simulator/analysis/design-pool/design-pool.ts';
import { type DesignWork, MAX_REASON_CHARACTERS } from '../../design/design-answer';
import {
  type Choices,
  canComplete,
  choicesText,
  type DesignTask,
  designOf,
  validateDesignTask,
} from '../../design/design-task';
import { taskSeeds, verdictOf, verdictText } from '../../design/design-verdict';
import { fixedSettingsText } from '../../design/task-text';
import { DesignTable } from '../designs/design-table';
import { type AssignedDesign, addDesignWork, designDocuments } from '../designs/design-work';
import { LimitMark } from '../designs/limit-mark';
import { SaveFailure } from '../items/save-failure';
import { StudentName } from '../items/student-name';
import { findEnrolment, useEnrolment } from '../state/enrolments';
import { assignmentRoute } from '../state/routes';
import { useWork } from '../state/work-store';
import { HEADING_CLASS, LINK_CLASS, PANEL_CLASS, PageFrame } from './page-frame';

export function DesignTaskPage({ assigned }: { readonly assigned: AssignedDesign }) {
  const documents = useMemo(() => designDocuments(assigned), [assigned]);
  const stored = useWork(documents.designs);
  const reason = useWork(documents.reason, 'reason');
  if (stored === undefined || reason === undefined) return null;

  return <TaskWork {...{ assigned, stored }} reason={reason ?? ''} onReason={(text) => documents.reason.set(text)} />;
}

/** Has '' for each setting of which `given` names no option. */
const allowedChoices = ({ settings }: DesignTask, given: Choices = {}): Choices =>
  Object.fromEntries(
    settings.map(({ label, options }) => [label, options.find((option) => option.label === given[label])?.label ?? '']),
  );

interface TaskWorkProps {
  readonly assigned: AssignedDesign;
  readonly stored: DesignWork;
  readonly reason: string;
  readonly onReason: (text: string) => void;
}

function TaskWork({ assigned, stored, reason, onReason }: TaskWorkProps) {
  const { task, asksReason } = assigned.item;
  const enrolment = useEnrolment(() => findEnrolment(assigned.assignment.id));
  const scenario = useMemo(() => validateDesignTask(task), [task]);
  const [choices, setChoices] = useState(() => allowedChoices(task, stored.attempt?.choices));
  // The last try runs again when the page opens, which brings its feedback back.
  const [tried, setTried] = useState(Object.values(choices).includes('') ? undefined : choices);
  const { verdict, measurements, runs } = useDesignWork(assigned, scenario, tried);
  const { attempt, solution } = stored;

  // A result belongs to the settings that ran, so it goes when one of them changes.
  const shown = isSame(tried, choices) ? verdict : undefined;
  // The chart is of the seed that gave the first broken limit its figure.
  const pictured = shown && measurements[(shown.limits.find(({ isMet }) => !isMet) ?? shown.limits[0])?.run ?? 0];
  let status = `A design must pass on ${countOf(task.seeds, 'seed')} of random delays and requests. Try as often as you like.`;
  if (shown !== undefined) status = `${shown.isPassed ? 'Solved.' : 'Not yet.'} ${verdictText(shown)}`;
  if (runs.status === 'running') status = `Running seed ${measurements.length + 1} of ${task.seeds}…`;

  const submit = (event: FormEvent) => {
    event.preventDefault();
    setTried(choices);
    if (runs.canRetry) runs.resume();
  };

  return (
    <PageFrame title={task.title} aside={<StudentName enrolment={enrolment} className="ml-auto" />}>
      <p className="text-[0.9375rem] whitespace-pre-line">{task.brief}</p>
      <p className="text-ink-2">{fixedSettingsText(task, scenario)}</p>
      <form onSubmit={submit} className={PANEL_CLASS}>
        <h2 className={HEADING_CLASS}>Choose settings that meet every limit</h2>
        <div className="flex flex-wrap items-end gap-3">
          <ChoiceFields task={task} scenario={scenario} choices={choices} onChange={setChoices} />
          <Button type="submit" look="primary" aria-busy={runs.status === 'running'}>
            Run this design
          </Button>
        </div>
        <ul aria-label="Limits" className="divide-y divide-line border-y border-line">
          {task.limits.map((limit, i) => {
            const result = shown?.limits[i];
            const run = result && measurements[result.run];
            return <LimitRow key={JSON.stringify(limit)} {...{ limit, result, run }} cause={run?.causes[i]} />;
          })}
        </ul>
        <p role="status" className={shown?.isPassed ? 'font-semibold text-ok' : ''}>
          {runs.error ?? status}
        </p>
      </form>
      {attempt?.tries !== undefined && attempt.tries.length > 0 && (
        <DesignTable title="Your tries" task={task} rows={attempt.tries} />
      )}
      {asksReason && attempt !== undefined && (
        <Labelled label="Why does your design meet every limit? Your teacher sees this reason and the number of your tries.">
          <TextArea
            rows={3}
            className="block py-1.5 font-sans"
            maxLength={MAX_REASON_CHARACTERS}
            value={reason}
            onChange={onReason}
          />
        </Labelled>
      )}
      <SaveFailure />
      <p className="text-ink-2">
        {solution && `Your submission will have this design, which passed: ${choicesText(task, solution.choices)}. `}
        <a href={assignmentRoute(assigned.assignment.id)} className={LINK_CLASS}>
          Back to the assignment
        </a>
      </p>
      {pictured !== undefined && <RunPicture scenario={scenario} drawn={pictured} />}
    </PageFrame>
  );
}

interface ChoiceFieldsProps {
  readonly task: DesignTask;
  readonly scenario: Scenario;
  readonly choices: Choices;
  readonly onChange: (choices: Choices) => void;
}

/** Each list has only the options that are possible together with the other choices. */
function ChoiceFields({ task, scenario, choices, onChange }: ChoiceFieldsProps) {
  const lists = useMemo(
    () =>
      task.settings.map(({ label, options }) => {
        const isOffered = (option: string) =>
          option === choices[label] || canComplete(task, scenario, { ...choices, [label]: option });
        return { label, options: options.map((option) => option.label).filter(isOffered) };
      }),
    [task, scenario, choices],
  );

  return lists.map(({ label, options }) => (
    <Labelled key={label} label={label}>
      <Select
        aria-label={label}
        className="h-8 min-w-24 font-sans"
        required
        value={choices[label]}
        options={[['', 'Choose…'], ...options]}
        onChange={(chosen) => onChange({ ...choices, [label]: chosen })}
      />
    </Labelled>
  ));
}

function openRequest(measurement: Measurement, target: Target): void {
  const route = withBackRoute(DESIGN_ROUTE, currentHash());
  openInLaboratory(runShowing(measurement, 'Your design', target), route).catch(showError);
}

interface LimitRowProps {
  readonly limit: Limit;
  readonly result: LimitResult | undefined;
  /** The run with the worst result. */
  readonly run: Measurement | undefined;
  readonly cause: Measurement['causes'][number];
}

function LimitRow({ limit, result, run, cause }: LimitRowProps) {
  return (
    <li className="grid grid-cols-[1.5rem_1fr_auto] gap-x-1 py-2">
      <span className="row-span-2">
        <LimitMark isMet={result?.isMet} />
      </span>
      <span className="font-medium">{limitText(limit)}</span>
      <span className={`max-w-56 text-right tabular-nums ${result?.isMet === false ? 'font-semibold text-bad' : ''}`}>
        {result?.text}
      </span>
      <span className="col-span-2 text-ink-2">
        {cause === undefined || run === undefined ? (
          metricOf(limit).definition
        ) : (
          <>
            {cause.example}{' '}
            <Button look="link" onClick={() => openRequest(run, { mark: cause.mark })}>
              Open this request in the lab
            </Button>
          </>
        )}
      </span>
      {cause?.why && (
        <div className="col-span-2 col-start-2 mt-1.5 space-y-1">
          <p className="font-medium wrap-anywhere">
            {cause.why.outcome} {cause.why.opening}
          </p>
          <p className="text-xs text-ink-2 wrap-anywhere">{cause.why.reference}</p>
          <WhyRows answer={cause.why} />
        </div>
      )}
    </li>
  );
}

function RunPicture({ scenario, drawn }: { readonly scenario: Scenario; readonly drawn: Measurement }) {
  const { summary, results } = useMemo(() => {
    const rows = [{ samples: [drawn.figures], skipped: drawn.skipped, datacenters: drawn.datacenters, drawn }];
    const comparison = { scenario, designs: [{ name: `Seed ${drawn.run.seed}` }] };
    return { summary: summarise(comparison, rows), results: { rows, status: 'finished' } satisfies Partial<Results> };
  }, [scenario, drawn]);

  return (
    <section aria-label="Requests" className={`${PANEL_CLASS} flex min-h-80 flex-col`}>
      <DesignRows summary={summary} results={results} onOpen={(_, target) => openRequest(drawn, target)} />
    </section>
  );
}

/**
 * Runs the design that a student chose last on all of the task's seeds, and saves the result with their work. `tried`
 * is the design to run. REQUIRES: the task allows it.
 */
function useDesignWork(assigned: AssignedDesign, scenario: Scenario, tried: Choices | undefined) {
  const { task } = assigned.item;
  const jobs = useMemo(() => jobsFor(scenario), [scenario]);
  const design = tried && designOf(task, scenario, tried);
  const [measurements, runs] = useDesignRuns((stateOf) =>
    taskSeeds(task, scenario).flatMap(
      (seed) => (design && stateOf(jobs.drawn(design, seed, task.limits)).result) ?? [],
    ),
  );
  const verdict = tried && measurements.length === task.seeds ? verdictOf(task, tried, measurements) : undefined;

  // biome-ignore lint/correctness/useExhaustiveDependencies: the choices determine the verdict
  useEffect(() => {
    if (verdict === undefined) return;

    const { choices, isPassed } = verdict;
    const tries = [{ choices, isPassed, limits: verdict.limits.map(({ isMet, text }) => ({ isMet, text })) }];
    void addDesignWork(assigned, { attempt: { choices, tries }, solution: isPassed ? { choices } : undefined });
  }, [verdict?.choices]);

  return { verdict, measurements, runs };
}
