// Tries a task's designs. The figures are kept, so that changing a limit runs few designs again.
import { useMemo } from 'react';
import type { Scenario } from '../../../../analysis/comparison/comparison';
import { jobsFor } from '../../../../course/design/design-pool';
import { countDesigns, type DesignTask, designsToTry, MAX_TRIED_DESIGNS } from '../../../../course/design/design-task';
import { surveyDesigns, taskWarnings } from '../../../../course/design/survey';
import { useDesignRuns } from '../../course/designs/use-design-runs';

/** REQUIRES: the task is valid while `isOn`. */
export function useSurvey(task: DesignTask, scenario: Scenario, isOn: boolean) {
  const { settings } = task;
  const jobs = useMemo(() => jobsFor(scenario), [scenario]);
  const designs = useMemo(() => (isOn ? designsToTry({ settings }, scenario) : []), [isOn, settings, scenario]);
  const [finished, runs] = useDesignRuns((stateOf) =>
    surveyDesigns(task, scenario, designs, (design, seed) => stateOf(jobs.counted(design, seed)).result),
  );

  const tried = finished.filter(({ error }) => error === undefined);
  const passing = tried.filter(({ isPassed }) => isPassed);
  const isComplete = finished.length === designs.length;
  const warnings = runs.status === 'running' ? [] : taskWarnings(task, tried, isComplete);

  const isSample = !isComplete || countDesigns(task) > MAX_TRIED_DESIGNS;
  const all = `${isSample ? 'a sample of' : 'the'} ${tried.length} possible designs`;
  let text = `${passing.length} of ${all} ${passing.length === 1 ? 'passes' : 'pass'}. Warnings: ${warnings.length || 'none'}.`;
  if (passing.length === 0) text = `None of ${all} passes. Relax a limit, or allow other settings.`;
  if (runs.status === 'running') text = `Trying design ${finished.length + 1} of ${designs.length}…`;

  return {
    ...runs,
    done: finished.length / Math.max(1, designs.length),
    text: runs.error ?? text,
    warnings,
    rows: [...passing, ...tried.filter(({ isPassed }) => !isPassed)],
    solution: (passing.find(({ passesAgain }) => passesAgain) ?? passing[0])?.choices,
  };
}
