// Runs a comparison in this thread, for the command line and the package.
import { z } from 'zod';
import { LabError } from '#base/lab-error.ts';
import { didYouMean } from '#base/text/did-you-mean.ts';
import { exactObject } from '#base/text/exact-object.ts';
import { validate } from '#base/text/parse-file.ts';
import { SETTING_NAMES } from '#store/protocol/settings.ts';
import {
  type Comparison,
  type Design,
  designSchema,
  MAX_SEEDS,
  type Scenario,
  seedsOf,
  validateScenario,
} from './comparison';
import { type ComparisonReport, type DesignResult, reportOf, resultOf, type SeedResult } from './report';
import { runDesign } from './run-design';

export interface CompareOptions {
  /** The values of each setting, such as `{ consistency: ['ap', 'cp'], 'link.loss': [0, 0.1] }`. Every combination runs. */
  readonly vary?: Readonly<Record<string, readonly unknown[]>> | undefined;
  /** Repeats each design with this many consecutive seeds, and reports medians and ranges. Default: 1. */
  readonly seeds?: number | undefined;
}

const MAX_COMBINATIONS = 64;
const MAX_RUNS = 640;
const SEEDS_RULE = `must be a whole number from 1 to ${MAX_SEEDS}`;

const optionsSchema = exactObject('option', {
  vary: z.record(z.string(), z.array(z.unknown(), 'must be a list of values').min(1, 'needs a value')).default({}),
  seeds: z.int(SEEDS_RULE).min(1, SEEDS_RULE).max(MAX_SEEDS, SEEDS_RULE).default(1),
});

/**
 * Runs a script, or the JSON of a saved run, under each combination of settings. An impossible combination gets an
 * `error` while the others run. Rejects with a LabError, such as `bad-comparison` or `bad-script`.
 */
export async function compare(scenario: object, options: CompareOptions = {}): Promise<ComparisonReport> {
  const comparison = varyScenario(validateScenario(scenario), options);
  return reportOf(comparison, await runComparison(comparison));
}

function reject(_path: unknown, message: string, field?: string): never {
  throw new LabError('bad-comparison', `Cannot compare: ${field === undefined ? '' : `${field} `}${message}.`);
}

/** Returns a comparison with a design for each combination. Throws LabError `bad-comparison`. */
export function varyScenario(scenario: Scenario, options: CompareOptions): Comparison {
  const { vary, seeds } = validate(optionsSchema, options, reject);
  const names = [...SETTING_NAMES, 'quorum', 'keys'];
  for (const path of Object.keys(vary)) {
    const [name = ''] = path.split('.');
    if (!names.includes(name)) reject([], `there is no setting '${name}'${didYouMean(name, names)}`);
  }

  const count = Object.values(vary).reduce((product, { length }) => product * length, 1);
  if (count > MAX_COMBINATIONS)
    reject([], `${count} combinations are too many (at most ${MAX_COMBINATIONS}). Vary fewer settings or values`);
  if (count * seeds > MAX_RUNS)
    reject(
      [],
      `${count} combinations with ${seeds} seeds are too many runs (at most ${MAX_RUNS}). Use fewer of either`,
    );

  let combinations: readonly Readonly<Record<string, unknown>>[] = [{}];
  for (const [path, values] of Object.entries(vary))
    combinations = combinations.flatMap((combination) => values.map((value) => ({ ...combination, [path]: value })));

  const designs = combinations.map(({ quorum, keys, ...config }) =>
    validate(designSchema, { config, quorum, keys }, reject),
  );
  return { scenario, designs, seeds };
}

export async function runComparison(comparison: Comparison): Promise<readonly DesignResult[]> {
  const results: DesignResult[] = [];
  for (const design of comparison.designs) results.push(await repeatDesign(comparison, design));
  return results;
}

async function repeatDesign(comparison: Comparison, design: Design): Promise<DesignResult> {
  const { scenario, timing } = comparison;
  const seeds: SeedResult[] = [];
  try {
    for (const seed of seedsOf(comparison)) {
      const { figures, skipped, violated, facts } = await runDesign(scenario, design, seed, { timing });
      seeds.push({ figures, skipped, violated, ...(seeds.length === 0 && { facts }) });
    }
    return resultOf(seeds);
  } catch (thrown) {
    if (!(thrown instanceof LabError)) throw thrown;
    return { samples: [], skipped: [], error: thrown.message };
  }
}
