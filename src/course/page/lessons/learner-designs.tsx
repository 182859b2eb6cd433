// Compares the designs with which the learner solved the lesson's traffic tasks, under the first task's traffic.

import { useEffect, useMemo, useState } from 'react';
import { showError } from '#laboratory/browser/toast.ts';
import { DesignRows } from '#laboratory/compare/design-rows.tsx';
import { useResults } from '#laboratory/compare/use-results.ts';
import { PinnedEnd } from '#laboratory/components/pinned-end.tsx';
import { type Comparison, MAX_DESIGNS } from '#simulator/analysis/comparison/comparison.ts';
import { changesFor, isSame } from '#simulator/analysis/comparison/designs.ts';
import { summarise } from '#simulator/analysis/comparison/report.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { controlValue } from '../../lessons/task-schema';
import type { ActiveLesson } from '../session/active-lesson';
import { withMoves } from '../session/lesson-runs';

interface SolvedDesign {
  readonly name: string;
  /** The settings, as the task's controls word them. */
  readonly choices: readonly string[];
  readonly run: Run;
}

const FIGURES = ['failed', 'staleReads', 'lostWrites'];

export function LearnerDesigns({ lesson }: { readonly lesson: ActiveLesson }) {
  const [opened] = useState(lesson);
  const [designs, setDesigns] = useState<readonly SolvedDesign[]>();

  useEffect(() => {
    let isShown = true; // leaving the lesson stops its worker, which rejects
    solvedDesigns(opened).then(setDesigns, (thrown: unknown) => isShown && showError(thrown));
    return () => {
      isShown = false;
    };
  }, [opened]);

  const scenario = designs?.[0]?.run;
  if (designs !== undefined && scenario !== undefined) return <ComparedDesigns scenario={scenario} designs={designs} />;
  return (
    <p role="status" className="m-auto text-ink-2">
      {designs === undefined ? 'Running your designs…' : 'No earlier task of this lesson shows traffic.'}
    </p>
  );
}

function ComparedDesigns({ scenario, designs }: { readonly scenario: Run; readonly designs: readonly SolvedDesign[] }) {
  const comparison = useMemo(
    (): Comparison => ({
      scenario,
      designs: designs.map(({ name, run }) => ({ name, config: changesFor(scenario, run.settings) })),
    }),
    [scenario, designs],
  );
  const results = useResults(comparison);

  const full = summarise(comparison, results.rows);
  const summary = {
    ...full,
    metrics: full.metrics.filter(({ name }) => FIGURES.includes(name)),
    designs: full.designs.map((design, i) => ({ ...design, differences: designs[i]?.choices ?? [] })),
  };

  return (
    <div data-diagram="designs" className="flex min-h-0 flex-1 flex-col overflow-y-auto px-2 pt-1 @xl:px-5 @xl:py-3">
      <h2 className="text-lg font-semibold @max-xl:sr-only">The same traffic and faults under each design</h2>
      <p className="text-xs text-ink-2 @max-xl:order-last">
        An update whose get fails sends no put, so the totals differ.
      </p>
      <DesignRows summary={summary} results={results} />
      <PinnedEnd />
    </div>
  );
}

/** A task that the learner has not solved contributes the lesson's own solution. */
async function solvedDesigns(lesson: ActiveLesson): Promise<readonly SolvedDesign[]> {
  const designs: SolvedDesign[] = [];

  for (const [i, { task, show, run: shownRun }] of lesson.story.steps.slice(0, lesson.step).entries()) {
    if (task === undefined || show?.stage !== 'traffic' || designs.length === MAX_DESIGNS) continue;

    const { metWith, wasShown } = lesson.attempts.get(i) ?? {};
    const moves = metWith ?? task.solution;
    const rerun = isSame(moves, task.moves) ? undefined : await withMoves(lesson, i, moves);
    const run = rerun?.steps[i]?.run ?? shownRun;

    const choices = task.controls.flatMap((control) => {
      const chosen = control.options.find(({ value }) => value === controlValue(control, moves));
      if (chosen === undefined) return [];
      return typeof chosen.value === 'number' ? `${control.label} = ${chosen.label}` : chosen.label;
    });
    const owner = metWith === undefined || wasShown ? 'Sample' : 'Your';
    designs.push({ name: [owner, ...dataNameOf(run), 'design'].join(' '), choices, run });
  }

  return designs;
}

/** A load on the keys `cart:1`, `cart:2`, … gives `['cart']`. */
const dataNameOf = ({ commands }: Run): readonly string[] =>
  commands.flatMap(({ command }) => (command.kind === 'Load' ? command.plan.prefix.replace(/:$/, '') : [])).slice(0, 1);
