// Runs the design that a student chose last on all of the task's seeds, and saves the result with their work.
import { useEffect, useMemo, useState } from 'react';
import type { Scenario } from '../../../../analysis/comparison/comparison';
import { type DesignWork, mergeDesignWork } from '../../../../course/design/design-answer';
import { jobsFor } from '../../../../course/design/design-pool';
import { type Choices, designOf } from '../../../../course/design/design-task';
import { taskSeeds, verdictOf } from '../../../../course/design/design-verdict';
import { showError } from '../../../browser/toast';
import { type AssignedDesign, addDesignWork } from './design-work';
import { useDesignRuns } from './use-design-runs';

/** `tried` is the design to run. REQUIRES: the task allows it. */
export function useDesignWork(
  assigned: AssignedDesign,
  scenario: Scenario,
  stored: DesignWork,
  tried: Choices | undefined,
) {
  const { task } = assigned.item;
  const jobs = useMemo(() => jobsFor(scenario), [scenario]);
  const design = tried && designOf(task, scenario, tried);
  const [measurements, runs] = useDesignRuns((stateOf) =>
    taskSeeds(task, scenario).flatMap(
      (seed) => (design && stateOf(jobs.drawn(design, seed, task.limits)).result) ?? [],
    ),
  );
  const verdict = tried && measurements.length === task.seeds ? verdictOf(task, tried, measurements) : undefined;

  const [work, setWork] = useState(stored);
  const addWork = (added: DesignWork) => {
    const merged = mergeDesignWork(work, added);
    setWork(merged);
    addDesignWork(assigned, merged).catch(showError);
  };

  // biome-ignore lint/correctness/useExhaustiveDependencies: the choices determine the verdict
  useEffect(() => {
    if (verdict === undefined) return;

    const { choices, isPassed } = verdict;
    const tries = [{ choices, isPassed, limits: verdict.limits.map(({ isMet, text }) => ({ isMet, text })) }];
    addWork({ attempt: { choices, tries }, solution: isPassed ? { choices } : undefined });
  }, [verdict?.choices]);

  return { work, addWork, verdict, measurements, runs };
}
