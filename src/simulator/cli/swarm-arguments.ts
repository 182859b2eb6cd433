// Validates the options of the `swarm` subcommand.

import { LabError } from '#base/lab-error.ts';
import { type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import { type Plan, parsePlan } from '../swarm/plan';
import type { SeedOptions } from '../swarm/run-seed';
import { SCENARIO_NAMES } from '../swarm/scenarios';
import type { swarmCommand } from './command-options';
import { parseJsonInput, readText } from './files';
import type { OptionsOf } from './shared-options';

const DEFAULT_SEEDS = '1..200';

export interface SwarmArguments extends SeedOptions {
  readonly first: number;
  readonly last: number;
  readonly minutes: number;
  readonly jobs: number;
  readonly minimise: string | undefined;
  readonly plan: string | undefined;
  /** The command as the user typed it. */
  readonly as: string;
}

/** Throws LabError `bad-arguments`, or the error from reading the config file. */
export async function parseSwarmArguments(values: OptionsOf<typeof swarmCommand>, as: string): Promise<SwarmArguments> {
  const rejectOption = (option: string, takes: string): never => {
    throw new LabError('bad-arguments', `--${option} takes ${takes}.`);
  };

  const [, first = '', last = first] = /^(\d+)(?:\.\.(\d+))?$/.exec(values.seeds ?? DEFAULT_SEEDS) ?? [];
  if (first === '' || Number(last) < Number(first)) rejectOption('seeds', 'a seed or a range of them, such as 1..200');

  const scenario = (['all', ...SCENARIO_NAMES] as const).find((name) => name === values.scenario);
  if (values.scenario !== undefined && scenario === undefined)
    rejectOption('scenario', `all or one of ${SCENARIO_NAMES.join(', ')}`);

  const config = values.config === undefined ? undefined : await readConfig(values.config);
  return {
    first: Number(first),
    last: values.minutes !== undefined && values.seeds === undefined ? Number.MAX_SAFE_INTEGER : Number(last),
    operations: values.operations,
    ...(config === undefined ? {} : { config }),
    tokens: values.tokens === true,
    overload: values.overload === true,
    quorums: values.quorums === true,
    statements: values.statements === true,
    scenario,
    minutes: values.minutes ?? Number.POSITIVE_INFINITY,
    jobs: values.jobs,
    minimise: values.minimise,
    plan: values.plan,
    as,
  };
}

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
