// Runs a design on a task's seeds with the comparison runner, and decides whether it passes. The builder, the student's
// page and the graders all use this one verdict.
import { type Design, type Scenario, seedsOf } from '../../analysis/comparison/comparison';
import { checkDesign } from '../../analysis/comparison/designs';
import type { Measurement } from '../../analysis/comparison/run-design';
import { type Choices, type DesignTask, designOf, validateDesignTask } from './design-task';
import { checkLimit, type LimitResult, limitText } from './limits';

/** Runs one design with one seed, in this thread or in a worker. */
export type Measure = (
  scenario: Scenario,
  design: Design,
  seed: number,
) => Promise<Pick<Measurement, 'figures' | 'skipped'>>;

export interface DesignVerdict {
  readonly choices: Choices;
  readonly isPassed: boolean;
  /** The seeds that ran. The first that breaks a limit is the last one. */
  readonly seeds: readonly number[];
  /** For each limit, its worst result on those seeds. Empty if the design cannot run. */
  readonly limits: readonly LimitResult[];
  /** Why the design cannot run the scenario. */
  readonly error?: string;
}

/** Rejects with a LabError if the task is invalid or does not allow these choices. */
export async function judgeDesign(task: DesignTask, choices: Choices, measure: Measure): Promise<DesignVerdict> {
  const scenario = validateDesignTask(task);
  const design = designOf(task, scenario, choices);
  const check = checkDesign(scenario, design);
  if (!check.accepted) return { choices, isPassed: false, seeds: [], limits: [], error: check.message };

  const seeds: number[] = [];
  let limits: readonly LimitResult[] = [];
  for (const seed of seedsOf({ scenario, designs: [design], seeds: task.seeds })) {
    const { figures, skipped } = await measure(scenario, design, seed);
    seeds.push(seed);
    // Otherwise a design could avoid a fault, for example by not having the node that crashes.
    if (skipped.length > 0)
      return { choices, isPassed: false, seeds, limits: [], error: `It skips part of the scenario: ${skipped[0]}` };

    const earlier = limits;
    limits = task.limits.map((limit, i) => worseOf(checkLimit(limit, figures), earlier[i]));
    if (limits.some(({ isMet }) => !isMet)) return { choices, isPassed: false, seeds, limits };
  }
  return { choices, isPassed: true, seeds, limits };
}

const worseOf = (one: LimitResult, other: LimitResult | undefined): LimitResult =>
  other !== undefined && other.value >= one.value ? other : one;

/** Says on which seeds the design passed or failed. */
export function verdictText({ isPassed, seeds, limits, error }: DesignVerdict): string {
  if (error !== undefined) return `This design cannot run. ${error}`;
  if (isPassed)
    return `This design meets every limit on ${seeds.length === 1 ? 'one seed' : `all ${seeds.length} seeds`}.`;

  const broken = limits.filter(({ isMet }) => !isMet).length;
  const luck = seeds.length > 1 ? ', although it met them all on the seeds before' : '';
  return `This design breaks ${broken} of ${limits.length} limits on seed ${seeds.at(-1)}${luck}.`;
}

export const limitResultText = ({ limit, isMet, text }: LimitResult): string =>
  `${limitText(limit)}: ${isMet ? 'met' : 'not met'}, ${text}.`;
