// Parses and validates the arguments of the `swarm` subcommand.

import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { LabError } from '../base/lab-error';
import { type SettingsInput, settingsFrom } from '../protocol/settings';
import { type Plan, parsePlan } from '../swarm/plan';
import type { SeedOptions } from '../swarm/run-seed';
import { SCENARIO_NAMES } from '../swarm/scenarios';
import { parseJsonInput, readText } from './files';
import type { Invocation } from './subcommand';

const DEFAULT_OPERATIONS = '300';
const DEFAULT_SEEDS = '1..200';
const MAX_JOBS = 256;

export interface SwarmArguments extends SeedOptions {
  readonly first: number;
  readonly last: number;
  readonly minutes: number;
  readonly jobs: number;
  readonly minimise: string | undefined;
  readonly plan: string | undefined;
  readonly called: Invocation;
}

/** Throws LabError `bad-arguments`, or the error from reading the config file. */
export async function parseSwarmArguments(args: readonly string[], called: Invocation): Promise<SwarmArguments> {
  const text = { type: 'string' } as const;
  const options = {
    seeds: text,
    operations: text,
    config: text,
    minutes: text,
    jobs: text,
    minimise: text,
    plan: text,
    scenario: text,
    tokens: { type: 'boolean' } as const,
    overload: { type: 'boolean' } as const,
    quorums: { type: 'boolean' } as const,
    statements: { type: 'boolean' } as const,
  };
  const { values } = parseArgs({ args: [...args], options });

  const rejectOption = (option: string, takes: string): never => {
    throw new LabError('bad-arguments', `--${option} takes ${takes}. ${called.usage}`);
  };

  const [, first = '', last = first] = /^(\d+)(?:\.\.(\d+))?$/.exec(values.seeds ?? DEFAULT_SEEDS) ?? [];
  if (first === '' || Number(last) < Number(first)) rejectOption('seeds', 'a seed or a range of them, such as 1..200');
  const jobs = values.jobs === undefined ? availableParallelism() : parseWholeNumber(values.jobs);
  if (!(jobs >= 1 && jobs <= MAX_JOBS)) rejectOption('jobs', `a whole number from 1 to ${MAX_JOBS}`);
  const operations = parseWholeNumber(values.operations ?? DEFAULT_OPERATIONS);
  if (Number.isNaN(operations)) rejectOption('operations', 'a whole number');
  const minutes = values.minutes === undefined ? Number.POSITIVE_INFINITY : Number(values.minutes);
  if (values.minutes === '' || !(minutes >= 0)) rejectOption('minutes', 'a number of minutes, such as 0.5');

  const scenario = (['all', ...SCENARIO_NAMES] as const).find((name) => name === values.scenario);
  if (values.scenario !== undefined && (scenario === undefined || values.quorums || values.tokens))
    rejectOption(
      'scenario',
      `all or one of ${SCENARIO_NAMES.join(', ')}, and cannot be combined with --quorums or --tokens`,
    );

  const { statements = false, tokens, overload, quorums } = values;
  if (statements && (tokens ?? overload ?? quorums ?? scenario ?? values.config ?? values.operations) !== undefined)
    rejectOption('statements', 'its own plans, so no option that changes a plan applies');

  const config = values.config === undefined ? undefined : await readConfig(values.config);
  return {
    first: Number(first),
    last: values.minutes !== undefined && values.seeds === undefined ? Number.MAX_SAFE_INTEGER : Number(last),
    operations,
    ...(config === undefined ? {} : { config }),
    tokens: values.tokens === true,
    overload: values.overload === true,
    quorums: values.quorums === true,
    statements,
    scenario,
    minutes,
    jobs,
    minimise: values.minimise,
    plan: values.plan,
    called,
  };
}

/** Parses a non-negative integer; returns NaN for anything else. */
export const parseWholeNumber = (text: string): number => (/^\d{1,15}$/.test(text) ? Number(text) : Number.NaN);

async function readConfig(given: string): Promise<SettingsInput> {
  const isText = given.trimStart().startsWith('{');
  const { value, where } = isText ? parseJsonInput(given, '--config') : parseJsonInput(await readText(given), given);
  const config = value as SettingsInput;
  if (config.nodes === undefined && config.n === undefined) settingsFrom(config, 'in-process', where);
  return config;
}

export async function readPlanFile(path: string): Promise<Plan> {
  const { value, where } = parseJsonInput(await readText(path), path);
  return parsePlan(value, where);
}
