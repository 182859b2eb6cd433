// A design task: a scenario, the settings that a student may change, and limits on the figures of a comparison.

import { z } from 'zod';
import { errorMessageOf, LabError } from '#base/lab-error.ts';
import { randomStream } from '#base/random.ts';
import { didYouMean } from '#base/text/did-you-mean.ts';
import { exactObject } from '#base/text/exact-object.ts';
import {
  type Design,
  hasOwnQuorums,
  type Scenario,
  validateScenario,
} from '#simulator/analysis/comparison/comparison.ts';
import { baseSettingsOf, checkDesign } from '#simulator/analysis/comparison/designs.ts';
import { limitsSchema } from '#simulator/analysis/comparison/limit-schema.ts';
import { limitError } from '#simulator/analysis/comparison/limits.ts';
import { checkQuorum, QUORUM_NAMES } from '#store/protocol/quorum-levels.ts';
import { SETTING_NAMES } from '#store/protocol/settings.ts';

export const MAX_SETTINGS = 8;
export const MAX_OPTIONS = 12;
export const MAX_TASK_SEEDS = 10;
export const DEFAULT_TASK_SEEDS = 3;
export const MAX_BRIEF_CHARACTERS = 1000;
/** If a task allows more designs, only a sample of this many is tried. */
export const MAX_TRIED_DESIGNS = 64;

const FEW_DESIGNS = 10;

/** A task that offers one of these replaces the R and W that the scenario's requests have of their own. */
export const QUORUM_SETTINGS = ['n', 'r', 'w', 'consistency'];

const label = z.string().trim().min(1, 'must not be empty').max(80);

const settingSchema = exactObject('field', {
  label,
  /** Each option changes the scenario's settings or the level of its requests, as a design of a comparison does. */
  options: z
    .array(
      exactObject('field', {
        label,
        config: z.record(z.string(), z.json()).default({}),
        quorum: z.enum(QUORUM_NAMES).optional(),
      }),
    )
    .min(2, 'must have at least two options')
    .max(MAX_OPTIONS),
});

export const designTaskSchema = exactObject('field', {
  title: label,
  /** Describes the scenario to students. */
  brief: z.string().max(MAX_BRIEF_CHARACTERS).default(''),
  settings: z.array(settingSchema).min(1, 'must have a setting that students can change').max(MAX_SETTINGS),
  limits: limitsSchema,
  /** A design passes if it meets every limit on this many consecutive seeds. */
  seeds: z.int().min(1).max(MAX_TASK_SEEDS).default(DEFAULT_TASK_SEEDS),
  scenario: z.looseObject({}, 'must be a script or a run'),
});

export type DesignTask = z.output<typeof designTaskSchema>;
type Settings = Pick<DesignTask, 'settings'>;
export type TaskSetting = DesignTask['settings'][number];

/** A student's design: the label of the chosen option, by the label of each setting. */
export const choicesSchema = z.record(z.string(), z.string());
export type Choices = Readonly<z.output<typeof choicesSchema>>;

/** Returns the task's scenario. Throws a LabError if the task is invalid in a way that the schema cannot see. */
export function validateDesignTask({ settings, limits, scenario }: DesignTask): Scenario {
  const validated = validateScenario(scenario);
  for (const limit of limits) {
    const error = limitError(limit, regionsOf(validated));
    if (error !== undefined) reject(error);
  }

  rejectRepeated(settings, 'settings');
  for (const { label, options } of settings) {
    rejectRepeated(options, `options of ${label}`);
    const names = options.flatMap(({ config }) => Object.keys(config).map((path) => path.split('.')[0] ?? ''));
    const unknown = names.find((name) => !SETTING_NAMES.some((known) => known === name));
    if (unknown !== undefined) reject(`there is no setting '${unknown}'${didYouMean(unknown, SETTING_NAMES)}`);
  }

  return validated;
}

export const regionsOf = (scenario: Scenario): readonly string[] =>
  Object.keys(baseSettingsOf(scenario).replicasPerDc ?? {});

function reject(message: string): never {
  throw new LabError('bad-assignment', `Invalid design task: ${message}.`);
}

function rejectRepeated(list: readonly { readonly label: string }[], what: string): void {
  const labels = list.map(({ label }) => label);
  const repeated = labels.find((label, i) => labels.indexOf(label) < i);
  if (repeated !== undefined) reject(`two ${what} have the label “${repeated}”`);
}

/** Throws LabError `bad-result` unless `choices` has an allowed option for each setting. Other entries are ignored. */
export function designOf({ settings }: Settings, scenario: Scenario, choices: Choices): Design {
  const chosen = settings.map(({ label, options }) => {
    const option = options.find((each) => each.label === choices[label]);
    if (option === undefined)
      throw new LabError('bad-result', `The design does not choose one of the task’s options for ${label}.`);
    return option;
  });
  const changes = chosen.flatMap(({ config }) => Object.entries(config));
  const level = chosen.findLast(({ quorum }) => quorum !== undefined)?.quorum;

  // The chosen R and W would have no effect on requests that have their own.
  const setsQuorums = changes.some(([name]) => QUORUM_SETTINGS.includes(name));
  const quorum = level ?? (setsQuorums && hasOwnQuorums(scenario) ? 'cluster' : undefined);
  return { config: Object.fromEntries(changes), ...(quorum && { quorum }) };
}

/** Says why no cluster can have the design. Undefined if one can. */
export function impossibilityOf(scenario: Scenario, design: Design): string | undefined {
  const check = checkDesign(scenario, design);
  if (!check.accepted) return check.message;

  const { quorum } = design;
  return quorum === 'cluster' ? undefined : errorMessageOf(() => checkQuorum(check.settings, { r: quorum, w: quorum }));
}

/** `R = 2, Conflicts = siblings` */
export const choicesText = ({ settings }: DesignTask, choices: Choices): string =>
  settings.map(({ label }) => `${label} = ${choices[label]}`).join(', ');

export const countDesigns = ({ settings }: Settings): number =>
  settings.reduce((product, { options }) => product * options.length, 1);

/** Whether a student could simply try every design. Such a task asks for a written reason by default. */
export const canBeClickedThrough = (task: Settings): boolean => countDesigns(task) < FEW_DESIGNS;

/** Returns the possible designs, starting with the first options. Of over `MAX_TRIED_DESIGNS`, it tries a sample. */
export function designsToTry(task: Settings, scenario: Scenario): readonly Choices[] {
  const count = countDesigns(task);
  const random = randomStream(0, 'designs');
  const indexes = new Set(Array(count <= MAX_TRIED_DESIGNS ? count : 1).keys());
  while (indexes.size < Math.min(count, MAX_TRIED_DESIGNS)) indexes.add(random.integer(0, count - 1));

  return [...indexes]
    .map((index) => nthDesign(task, index))
    .filter((choices) => impossibilityOf(scenario, designOf(task, scenario, choices)) === undefined);
}

/** Names each option that is in no possible design, with the reason. Students are not offered such an option. */
export function impossibleOptions(task: Settings, scenario: Scenario): readonly string[] {
  const first = nthDesign(task, 0);
  return task.settings.flatMap(({ label, options }) =>
    options.flatMap((option) => {
      const chosen = { [label]: option.label };
      if (canComplete(task, scenario, chosen)) return [];

      const reason = impossibilityOf(scenario, designOf(task, scenario, { ...first, ...chosen }));
      return `${label} = ${option.label} is left out, because no design can have it. ${reason}`;
    }),
  );
}

/** Whether a possible design has these choices, of which some may be missing. True if there are too many to check. */
export function canComplete(task: Settings, scenario: Scenario, choices: Choices): boolean {
  const settings = task.settings.map(({ label, options }) => ({
    label,
    options: options.filter((option) => !choices[label] || option.label === choices[label]),
  }));
  return countDesigns({ settings }) > MAX_TRIED_DESIGNS || designsToTry({ settings }, scenario).length > 0;
}

/** Numbers the designs so that the last setting changes fastest. */
function nthDesign({ settings }: Settings, index: number): Choices {
  return Object.fromEntries(
    settings.map(({ label, options }, i) => {
      const later = countDesigns({ settings: settings.slice(i + 1) });
      return [label, options[Math.floor(index / later) % options.length]?.label ?? ''];
    }),
  );
}

export interface DesignJob {
  readonly task: DesignTask;
  readonly choices: Choices;
}

/** Only the grader writes this text, so `task` is the teacher's. Equal designs have equal texts, and run once. */
export function designJobText(task: DesignTask, given: Choices): string {
  const choices = Object.fromEntries(task.settings.map(({ label }) => [label, given[label]]));
  return JSON.stringify({ task, choices });
}
