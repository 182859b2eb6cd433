// Runs a design on all of its task's seeds in this thread, for the graders.
import { type Measurement, runDesign } from '#simulator/analysis/comparison/run-design.ts';
import { type Choices, type DesignTask, designOf, impossibilityOf, validateDesignTask } from './design-task';
import { type DesignVerdict, invalidVerdict, taskSeeds, verdictOf } from './design-verdict';

/**
 * `seed` is the one with the worst figure for the first broken limit, or else for the first limit. Rejects with a
 * LabError if the task does not allow the choices. `causes` explains each broken limit, as the student's page does.
 */
export async function judgeDesign(
  task: DesignTask,
  choices: Choices,
): Promise<DesignVerdict & { seed?: number | undefined; causes?: Measurement['causes'] }> {
  const scenario = validateDesignTask(task);
  const design = designOf(task, scenario, choices);
  const error = impossibilityOf(scenario, design);
  if (error !== undefined) return invalidVerdict(choices, error);

  const seeds = taskSeeds(task, scenario);
  const runs: Measurement[] = [];
  for (const seed of seeds) runs.push(await runDesign(scenario, design, seed, { explained: task.limits }));

  const verdict = verdictOf(task, choices, runs);
  const deciding = verdict.limits.find(({ isMet }) => !isMet) ?? verdict.limits[0];
  const causes = verdict.limits.map(({ run }, i) => runs[run]?.causes[i]);
  return { ...verdict, causes, seed: seeds.at(deciding?.run ?? -1) };
}
