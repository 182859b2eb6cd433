// Tries the designs of a task, and warns its teacher where passing would not show understanding.

import { joinWithAnd } from '#base/text/format-list.ts';
import type { Design, Scenario } from '#simulator/analysis/comparison/comparison.ts';
import type { Limit } from '#simulator/analysis/comparison/limit-schema.ts';
import { checkLimit, limitText, metricOf, worstOf } from '#simulator/analysis/comparison/limits.ts';
import { type Choices, countDesigns, type DesignTask, designOf, MAX_TRIED_DESIGNS } from './design-task';
import { type DesignVerdict, type SeedRun, taskSeeds, verdictOf } from './design-verdict';

export interface TriedDesign extends DesignVerdict {
  /** Whether it passes on as many other seeds. */
  readonly passesAgain: boolean;
}

/** A share is far worse if it exceeds that of the best design by this many percentage points. */
const FAR_WORSE_POINTS = 10;
const SHARES = ['failed', 'staleReads', 'backwardReads', 'lostWrites'];
/** A p99 latency is far worse if it exceeds that of the fastest passing design by both of these. */
const FAR_SLOWER = { times: 3, ms: 100 };
const MAX_NAMED_DESIGNS = 3;

/** Returns the designs whose runs are complete. `runOf` gives a run if it has finished, and otherwise should start it. */
export function surveyDesigns(
  task: DesignTask,
  scenario: Scenario,
  designs: readonly Choices[],
  runOf: (design: Design, seed: number) => SeedRun | undefined,
): readonly TriedDesign[] {
  const seeds = taskSeeds(task, scenario);

  return designs.flatMap((choices) => {
    const design = designOf(task, scenario, choices);
    const runs = seeds.flatMap((seed) => runOf(design, seed) ?? []);
    if (runs.length < seeds.length) return [];

    // These runs are not shown, so they end at the first failure.
    const verdict = verdictOf(task, choices, runs);
    for (const seed of seeds) {
      const run = runOf(design, seed + seeds.length);
      if (run === undefined) return [];
      if (!verdictOf(task, choices, [run]).isPassed) return { ...verdict, passesAgain: false };
    }
    return { ...verdict, passesAgain: true };
  });
}

/** `tried` has the designs that can run. `isComplete` is false if the survey was stopped. */
export function taskWarnings(task: DesignTask, tried: readonly TriedDesign[], isComplete: boolean): readonly string[] {
  const passing = tried.filter(({ isPassed }) => isPassed);
  if (passing.length === 0) return [];

  const warnings = farWorseWarnings(task, tried, passing);
  if (passing.some(({ choices }) => task.settings.every(({ label, options }) => choices[label] === options[0]?.label)))
    warnings.push('The first option of every list passes. Tighten a limit, or change the options.');
  if (3 * passing.length > tried.length)
    warnings.push(
      'More than a third of the designs pass, so guessing is easy. Tighten a limit, or offer more options.',
    );

  // A sample can lack the one design that a limit rules out.
  const isExhaustive = isComplete && countDesigns(task) <= MAX_TRIED_DESIGNS;
  // Latency is that of successful requests, so a limit on it needs one on the unsuccessful requests.
  const guardsLatency = ({ figure }: Limit) =>
    figure === 'failed' && task.limits.some((each) => each.figure === 'p99Ms');
  for (const [i, limit] of isExhaustive ? task.limits.entries() : [])
    if (!guardsLatency(limit) && !tried.some(({ limits }) => limits.every(({ isMet }, j) => isMet === (j !== i))))
      warnings.push(`“${limitText(limit)}” rules out no design that the other limits allow. Tighten or remove it.`);

  const lucky = tried.filter(({ isPassed, passesAgain }) => isPassed !== passesAgain);
  const names = lucky.slice(0, MAX_NAMED_DESIGNS).map(({ choices }) => designName(task, choices));
  if (lucky.length > names.length) names.push(`${lucky.length - names.length} more`);
  if (lucky.length > 0)
    warnings.push(
      `Luck decides the result of ${joinWithAnd(names)}: it changes on other seeds. Its figures are close to a limit. Loosen or tighten that limit, or use more seeds.`,
    );
  return warnings;
}

function farWorseWarnings(task: DesignTask, tried: readonly TriedDesign[], passing: readonly TriedDesign[]): string[] {
  const isFree = (figure: string) => task.limits.every((limit) => limit.figure !== figure);
  const figuresOf = (designs: readonly TriedDesign[], figure: string) =>
    designs.flatMap(({ choices, runs }) => {
      const { value } = worstOf(runs.map((run) => checkLimit({ figure, max: 0, percent: true }, run)));
      return Number.isFinite(value) ? { choices, value } : [];
    });

  return [...SHARES, 'p99Ms'].filter(isFree).flatMap((figure) => {
    const own = figuresOf(passing, figure);
    if (own.length === 0) return [];

    // A design that fails can be fast by rejecting requests, so it is no standard for latency.
    const isShare = SHARES.includes(figure);
    const best = Math.min(...(isShare ? figuresOf(tried, figure) : own).map(({ value }) => value));
    const bound = isShare ? best + FAR_WORSE_POINTS : Math.max(FAR_SLOWER.times * best, best + FAR_SLOWER.ms);
    const { choices, value } = worstOf(own);
    if (value < bound) return [];

    const { label, format } = metricOf({ figure });
    const amount = isShare
      ? `${Math.round(value)} % ${label.includes(' that ') ? 'of ' : ''}${label}`
      : `a ${label} of ${format(value)}`;
    return `${designName(task, choices)} passes with ${amount}. Add a limit?`;
  });
}

/** `R1 W1 (siblings)` */
function designName({ settings }: DesignTask, choices: Choices): string {
  const quorums: string[] = [];
  const others: string[] = [];
  for (const { label, options } of settings) {
    const chosen = options.find((option) => option.label === choices[label]);
    const [name, value] = Object.entries(chosen?.config ?? {})[0] ?? [];
    if (name === 'n' || name === 'r' || name === 'w') quorums.push(`${name.toUpperCase()}${value}`);
    else
      others.push(
        typeof value === 'string' || value === undefined ? `${chosen?.label}` : `${label} = ${chosen?.label}`,
      );
  }

  if (quorums.length === 0) return others.join(' with ');
  return others.length === 0 ? quorums.join(' ') : `${quorums.join(' ')} (${others.join(', ')})`;
}
