// A comparison is one scenario and the designs to run it under. This module defines its file format.
import { z } from 'zod';
import { omitUndefined } from '#base/collections.ts';
import { exactObject } from '#base/text/exact-object.ts';
import { parseJsonFile } from '#base/text/json-text.ts';
import { type PathLocator, pathText } from '#base/text/locator.ts';
import { createErrorThrower, validate } from '#base/text/parse-file.ts';
import { QUORUM_NAMES } from '#store/protocol/quorum-levels.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import type { LoadOptions } from '../../lab/api/load-options';
import { withoutReloads } from '../../lab/runs/branch';
import { type Run, runToJson, validateRun } from '../../lab/runs/run-file';
import { type Script, validateScript } from '../../lab/scripts/script';

const FORMAT = 'ringside-comparison';
const VERSION = 2;
export const LINK_PARAMETER = 'compare';
export const MAX_DESIGNS = 4;
export const MAX_SEEDS = 100;
export const MAX_NAME_CHARACTERS = 60;

/** The requests and faults. A run has no reloads. */
export type Scenario = Script | Run;

/**
 * When a run's commands are given. `recorded`: each at its recorded time. `ordered`: a command that followed a request
 * also waits for it. A script's steps always wait for each other.
 */
const TIMINGS = ['recorded', 'ordered'] as const;
export type Timing = (typeof TIMINGS)[number];

export const designSchema = exactObject('field', {
  name: z.string().min(1).max(MAX_NAME_CHARACTERS).optional(),
  /** Changes to the scenario's settings, by name or by a path such as `link.loss`. `null` restores the default. */
  config: z.record(z.string(), z.unknown(), 'must be an object of settings').optional(),
  /** Replaces the R and W that requests have of their own. */
  quorum: z.enum(['cluster', ...QUORUM_NAMES]).optional(),
  /** Replaces the number of keys of each load. */
  keys: z.int('must be a whole number from 1 to 1,000,000').min(1).max(1_000_000).optional(),
});
export type Design = Readonly<z.output<typeof designSchema>>;

const fileSchema = exactObject('field', {
  format: z.literal(FORMAT),
  version: z.literal([1, VERSION], `is an unsupported version: this Ringside reads 1 and ${VERSION}`),
  title: z.string().min(1).max(200).optional(),
  /** Describes the scenario. */
  about: z.string().max(400).optional(),
  /** `replicas` plots how many keys differ between replicas, instead of each request. */
  plot: z.enum(['requests', 'replicas']).optional(),
  /** The number of consecutive seeds, starting at the scenario's. */
  seeds: z.int(`must be a whole number from 1 to ${MAX_SEEDS}`).min(1).max(MAX_SEEDS).optional(),
  /** Since version 2. Default: `recorded`. */
  timing: z.enum(TIMINGS).optional(),
  designs: z
    .array(designSchema, 'must be a list')
    .min(1, 'must have a design')
    .max(MAX_DESIGNS, `may have at most ${MAX_DESIGNS} designs`)
    .readonly(),
  scenario: z.looseObject({}, 'must be a script or a run'),
});

export interface Comparison extends Readonly<Omit<z.output<typeof fileSchema>, 'format' | 'version' | 'scenario'>> {
  readonly scenario: Scenario;
}

/** Throws a LabError with the line, the column and the cause. */
export function parseComparison(text: string): Comparison {
  const { value, where } = parseJsonFile(text, 'bad-comparison', 'Invalid comparison');
  return validateComparison(value, where);
}

export function validateComparison(given: unknown, where: PathLocator = pathText): Comparison {
  const reject = createErrorThrower('bad-comparison', 'Invalid comparison', where);
  const file = validate(fileSchema, given, (path, message, field) =>
    reject(path, field === undefined ? message : `${field} ${message}`),
  );

  const { format: _, version: __, scenario, ...rest } = file;
  return { ...rest, scenario: validateScenario(scenario, (path) => where(['scenario', ...path])) };
}

/** Accepts the JSON of a script or a run. Throws a LabError. */
export function validateScenario(given: unknown, where: PathLocator = pathText): Scenario {
  const isRun = Array.isArray(given) || (typeof given === 'object' && given !== null && 'commands' in given);
  if (isRun) return withoutReloads(validateRun(given, where));

  const script = validateScript(given, where);
  settingsFrom(script.config, 'in-process', (path) => where(['config', ...path]));
  return script;
}

export const scenarioToJson = (scenario: Scenario): unknown => ('steps' in scenario ? scenario : runToJson(scenario));

export function serialiseComparison({ scenario, ...rest }: Comparison): string {
  return JSON.stringify({
    format: FORMAT,
    version: VERSION,
    ...omitUndefined(rest),
    scenario: scenarioToJson(scenario),
  });
}

export const seedsOf = ({ scenario, seeds = 1 }: Comparison): readonly number[] =>
  Array.from({ length: seeds }, (_, i) => (scenario.seed ?? 1) + i);

/** The options of the scenario's loads, each with the quorum options that it has of its own. */
function loadsOf(scenario: Scenario): readonly Pick<LoadOptions, 'perSecond' | 'r' | 'w'>[] {
  if ('steps' in scenario)
    return scenario.steps.flatMap((step) => ('load' in step ? step.load : 'startLoad' in step ? step.startLoad : []));

  const plans = scenario.commands.flatMap(({ command }) => (command.kind === 'Load' ? command.plan : []));
  return plans.map(({ perSecond, quorum }) => ({ perSecond, ...quorum }));
}

export const hasLoad = (scenario: Scenario): boolean => loadsOf(scenario).length > 0;

/** Whether any load is a closed loop, whose clients wait for each response. */
export const hasClosedLoop = (scenario: Scenario): boolean =>
  loadsOf(scenario).some(({ perSecond }) => perSecond === undefined);

/** Whether any request or load has an R or W of its own, which a design's settings do not change. */
export function hasOwnQuorums(scenario: Scenario): boolean {
  const isOwn = ({ r, w }: { readonly r?: unknown; readonly w?: unknown } = {}) => (r ?? w) !== undefined;
  if (loadsOf(scenario).some(isOwn)) return true;

  if ('steps' in scenario) return scenario.steps.some((step) => ('r' in step || 'w' in step) && isOwn(step));
  return scenario.commands.some(({ command }) => command.kind === 'Request' && isOwn(command.request.quorum));
}
