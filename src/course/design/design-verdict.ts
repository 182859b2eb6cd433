// Decides from its runs whether a design passes. The builder, the student's page and the graders all use this verdict.
import type { Scenario } from '#simulator/analysis/comparison/comparison.ts';
import {
  checkLimit,
  type LimitResult,
  limitText,
  type RunFigures,
  worstOf,
} from '#simulator/analysis/comparison/limits.ts';
import { countText } from '#simulator/trace/text/units.ts';
import type { Choices, DesignTask } from './design-task';

export interface SeedRun extends RunFigures {
  readonly skipped: readonly string[];
}

export interface DesignVerdict {
  readonly choices: Choices;
  readonly isPassed: boolean;
  /** One for each seed, in order. */
  readonly runs: readonly SeedRun[];
  /** The positions in `runs` of those that failed. */
  readonly failures: readonly number[];
  /** For each limit, its worst result and the position of that run. Empty if the design cannot run. */
  readonly limits: readonly (LimitResult & { readonly run: number })[];
  /** Why the design cannot run the scenario. */
  readonly error?: string;
}

export const taskSeeds = ({ seeds }: DesignTask, { seed = 1 }: Scenario): readonly number[] =>
  Array.from({ length: seeds }, (_, i) => seed + i);

export const invalidVerdict = (choices: Choices, error: string): DesignVerdict => ({
  choices,
  isPassed: false,
  runs: [],
  failures: [],
  limits: [],
  error,
});

/** REQUIRES: there is a run. */
export function verdictOf(task: DesignTask, choices: Choices, runs: readonly SeedRun[]): DesignVerdict {
  // Otherwise a design could avoid a fault, for example by not having the node that crashes.
  const [skipped] = runs.flatMap((run) => run.skipped);
  if (skipped !== undefined) return invalidVerdict(choices, `It skips part of the scenario: ${skipped}`);

  const results = task.limits.map((limit) => runs.map((each, run) => ({ ...checkLimit(limit, each), run })));
  const failures = [...runs.keys()].filter((run) => results.some((ofLimit) => !ofLimit[run]?.isMet));
  return { choices, isPassed: failures.length === 0, runs, failures, limits: results.map(worstOf) };
}

export function verdictText({ isPassed, runs, failures, limits, error }: DesignVerdict): string {
  if (error !== undefined) return `This design cannot run. ${error}`;

  const everySeed = runs.length === 1 ? 'one seed' : `all ${runs.length} seeds`;
  if (isPassed) return `This design meets every limit on ${everySeed}.`;

  const broken = limits.filter(({ isMet }) => !isMet).length;
  const seeds = failures.length === runs.length ? everySeed : `${failures.length} of ${runs.length} seeds`;
  return `This design breaks ${broken} of ${countText(limits.length, 'limit')}, and fails on ${seeds}.`;
}

/** Each limit has its own worst seed. The text names it, so that an appeal can reproduce the figure. */
export function limitResultTexts({ limits }: DesignVerdict, seeds: readonly number[]): readonly string[] {
  return limits.map(({ limit, isMet, text, value, run }) => {
    const where = value > 0 && seeds.length > 1 ? ` on seed ${seeds[run]}` : '';
    return `${limitText(limit)}: ${isMet ? 'met' : 'not met'}, ${text}${where}.`;
  });
}
