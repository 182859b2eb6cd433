// A student's page for a design task: they choose settings, run them, and see which limits the design meets.
import { Circle } from 'lucide-react';
import { type FormEvent, useEffect, useMemo, useState } from 'react';
import { baseSettingsOf, isSame } from '../../../../analysis/comparison/designs';
import { summarise } from '../../../../analysis/comparison/report';
import {
  type Choices,
  choicesText,
  type DesignTask,
  type Limit,
  validateDesignTask,
} from '../../../../course/design/design-task';
import { verdictText } from '../../../../course/design/judge-design';
import { type LimitResult, limitText, metricOf } from '../../../../course/design/limits';
import { labTimeText } from '../../../../trace/text/units';
import type { TrafficMark } from '../../../../trace/views/views';
import { currentHash } from '../../../browser/address';
import { showError } from '../../../browser/toast';
import { Button } from '../../../components/button';
import { Labelled, Select } from '../../../components/fields';
import { countText } from '../../../format/numbers';
import { summarizeSettings } from '../../../format/settings-summary';
import { markTitle } from '../../../format/traffic-marks';
import { assignmentRoute, DESIGN_ROUTE, withBackRoute } from '../../../state/routes';
import { type AssignedDesign, type DesignWork, readDesignWork } from '../../course/designs/design-work';
import { LimitMark } from '../../course/designs/limit-mark';
import { type DesignRun, useDesignRun } from '../../course/designs/use-design-run';
import { DesignRows } from '../../laboratory/compare/design-rows';
import { markFor, openInLaboratory, runShowing, type Target } from '../../laboratory/compare/open-design';
import type { Results } from '../../laboratory/compare/use-results';
import { HEADING_CLASS, LINK_CLASS, PANEL_CLASS, PageFrame } from './page-frame';

export function DesignTaskPage({ assigned }: { readonly assigned: AssignedDesign }) {
  const { assignment, item } = assigned;
  const { task } = item;
  const { result, runningSeed, run } = useDesignRun(assigned);
  const [work, setWork] = useState<DesignWork>();
  const [edits, setEdits] = useState<Choices>({});
  // biome-ignore lint/correctness/useExhaustiveDependencies: each result changes the stored work
  useEffect(() => void readDesignWork(assigned).then(setWork, showError), [assigned, result]);
  if (work === undefined) return null;

  const choices = Object.fromEntries(
    task.settings.map(({ label, options }) => {
      const chosen = options.find((option) => option.label === (edits[label] ?? work.attempt?.choices[label]));
      return [label, chosen?.label ?? ''];
    }),
  );
  // A result belongs to the settings that ran, so it goes when one of them changes.
  const shown = runningSeed === undefined && isSame(result?.verdict.choices, choices) ? result : undefined;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    void run(choices);
  };

  return (
    <PageFrame title={task.title}>
      <p className="text-[0.9375rem] whitespace-pre-line">{task.brief}</p>
      <p className="text-ink-2">{fixedSettingsText(task)}</p>
      <form onSubmit={submit} className={PANEL_CLASS}>
        <h2 className={HEADING_CLASS}>Choose settings that meet every limit</h2>
        <div className="flex flex-wrap items-end gap-3">
          {task.settings.map(({ label, options }) => (
            <Labelled key={label} label={label}>
              <Select
                aria-label={label}
                className="h-8 min-w-24 font-sans"
                required
                value={choices[label]}
                options={[['', 'Choose…'], ...options.map((option) => option.label)]}
                onChange={(chosen) => setEdits({ ...choices, [label]: chosen })}
              />
            </Labelled>
          ))}
          <Button type="submit" look="primary" aria-busy={runningSeed !== undefined}>
            Run this design
          </Button>
        </div>
        <ul aria-label="Limits" className="divide-y divide-line border-y border-line">
          {task.limits.map((limit, i) => (
            <LimitRow key={limit.figure} limit={limit} result={shown?.verdict.limits[i]} last={shown?.last} />
          ))}
        </ul>
        {shown !== undefined && task.seeds > 1 && (
          <p className="text-xs text-ink-2">Each figure is the worst of the seeds that ran. The plot shows one seed.</p>
        )}
        <p role="status" className={shown?.verdict.isPassed ? 'font-semibold text-ok' : ''}>
          {runningSeed !== undefined && `Running seed ${runningSeed} of ${task.seeds}…`}
          {shown !== undefined && `${shown.verdict.isPassed ? 'Solved.' : 'Not yet.'} ${verdictText(shown.verdict)}`}
          {(runningSeed ?? shown) === undefined &&
            `A design must pass on ${countText(task.seeds, 'seed')} of random delays and requests. Try as often as you like.`}
        </p>
      </form>
      <p className="text-ink-2">
        {work.solution &&
          `Your submission will have this design, which passed: ${choicesText(task, work.solution.choices)}. `}
        <a href={assignmentRoute(assignment.id)} className={LINK_CLASS}>
          Back to the assignment
        </a>
      </p>
      {shown?.last !== undefined && <RunPicture last={shown.last} />}
    </PageFrame>
  );
}

/** Lists the main settings that the student cannot change. */
function fixedSettingsText(task: DesignTask): string {
  const settings = baseSettingsOf(validateDesignTask(task));
  const { nodes, mode } = summarizeSettings(settings);
  const chosen = task.settings.flatMap(({ options }) => options.flatMap(({ config }) => Object.keys(config)));
  const main = {
    nodes,
    n: `N = ${settings.n}`,
    r: `R = ${settings.r}`,
    w: `W = ${settings.w}`,
    consistency: mode,
    conflicts: settings.conflicts,
  };

  const fixed = Object.entries(main).flatMap(([name, text]) => (chosen.includes(name) ? [] : text));
  return fixed.length === 0 ? '' : `Fixed settings: ${fixed.join(', ')}.`;
}

type LastRun = NonNullable<DesignRun['last']>;

function openRequest({ measurement }: LastRun, target: Target): void {
  const route = withBackRoute(DESIGN_ROUTE, currentHash());
  openInLaboratory(runShowing(measurement, 'Your design', target), route).catch(showError);
}

/** Returns a request that counts against a limit which the run broke, if the figure is about single requests. */
function requestBeyond(limit: Limit, { measurement }: LastRun): TrafficMark | undefined {
  const mark = markFor(metricOf(limit), measurement);
  return limit.figure === 'failed' ? (mark ?? markFor(metricOf({ figure: 'unanswered' }), measurement)) : mark;
}

interface LimitRowProps {
  readonly limit: Limit;
  readonly result: LimitResult | undefined;
  readonly last: DesignRun['last'];
}

function LimitRow({ limit, result, last }: LimitRowProps) {
  const metric = metricOf(limit);
  const mark = result?.isMet === false && last !== undefined ? requestBeyond(limit, last) : undefined;

  return (
    <li className="grid grid-cols-[1.5rem_1fr_auto] gap-x-1 py-2">
      <span className="row-span-2">
        {result === undefined ? (
          <Circle aria-hidden size="1.15em" className="inline text-ink-2" />
        ) : (
          <LimitMark {...result} />
        )}
      </span>
      <span className="font-medium">{limitText(limit)}</span>
      <span className={`max-w-56 text-right tabular-nums ${result?.isMet === false ? 'font-semibold text-bad' : ''}`}>
        {result?.text}
      </span>
      <span className="col-span-2 text-ink-2">
        {mark === undefined || last === undefined ? (
          metric.definition
        ) : (
          <>
            For example, at {labTimeText(mark.at)}: {markTitle(mark)}.{' '}
            <Button look="link" onClick={() => openRequest(last, { mark })}>
              Open this request in the lab
            </Button>
          </>
        )}
      </span>
    </li>
  );
}

function RunPicture({ last }: { readonly last: LastRun }) {
  const { summary, results } = useMemo(() => {
    const { comparison, measurement } = last;
    const rows = [{ samples: [measurement.figures], skipped: measurement.skipped, drawn: measurement }];
    return { summary: summarise(comparison, rows), results: { rows, status: 'finished' } satisfies Partial<Results> };
  }, [last]);

  return (
    <section aria-label="Requests" className={`${PANEL_CLASS} flex min-h-80 flex-col`}>
      <DesignRows summary={summary} results={results} onOpen={(_, target) => openRequest(last, target)} />
    </section>
  );
}
