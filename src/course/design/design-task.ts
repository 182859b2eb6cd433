// A design task: a scenario, the settings that a student may change, and limits on the figures of a comparison.
import { z } from 'zod';
import { type Design, hasOwnQuorums, type Scenario, validateScenario } from '../../analysis/comparison/comparison';
import { METRICS } from '../../analysis/comparison/metrics';
import { LabError } from '../../base/lab-error';
import { randomStream } from '../../base/random';
import { didYouMean } from '../../base/text/did-you-mean';
import { exactObject } from '../../base/text/exact-object';
import { SETTING_NAMES } from '../../protocol/settings';

export const MAX_SETTINGS = 8;
export const MAX_OPTIONS = 12;
export const MAX_TASK_SEEDS = 10;
export const DEFAULT_TASK_SEEDS = 3;
export const MAX_BRIEF_CHARACTERS = 1000;
/** If a task allows more designs, only a sample of this many is tried. */
export const MAX_TRIED_DESIGNS = 64;

const label = z.string().trim().min(1, 'must not be empty').max(80);

const settingSchema = exactObject('field', {
  label,
  /** Each option changes the scenario's settings, as a design of a comparison does. */
  options: z
    .array(exactObject('field', { label, config: z.record(z.string(), z.json()) }))
    .min(2, 'must have at least two options')
    .max(MAX_OPTIONS),
});

const limitSchema = exactObject('field', {
  figure: z.string().max(60),
  /** The highest value that passes. */
  max: z.number().min(0),
  /** Whether `max` is a percentage, such as that of all reads, rather than a count. */
  percent: z.boolean().optional(),
});

export const designTaskSchema = exactObject('field', {
  title: label,
  /** Describes the scenario to students. */
  brief: z.string().max(MAX_BRIEF_CHARACTERS).default(''),
  settings: z.array(settingSchema).min(1, 'must have a setting that students can change').max(MAX_SETTINGS),
  limits: z.array(limitSchema).min(1, 'must have a limit').max(20),
  /** A design passes if it meets every limit on this many consecutive seeds. */
  seeds: z.int().min(1).max(MAX_TASK_SEEDS).default(DEFAULT_TASK_SEEDS),
  scenario: z.looseObject({}, 'must be a script or a run'),
});

export type DesignTask = z.output<typeof designTaskSchema>;
export type TaskSetting = DesignTask['settings'][number];
export type Limit = DesignTask['limits'][number];

/** A student's design: the label of the chosen option, by the label of each setting. */
export const choicesSchema = z.record(z.string(), z.string());
export type Choices = Readonly<z.output<typeof choicesSchema>>;

/** Returns the task's scenario. Throws a LabError if the task is invalid in a way that the schema cannot see. */
export function validateDesignTask({ settings, limits, scenario }: DesignTask): Scenario {
  const figures: readonly string[] = METRICS.map(({ name }) => name);
  for (const { figure, percent } of limits) {
    const metric = METRICS.find(({ name }) => name === figure);
    if (metric === undefined)
      reject(`there is no figure '${figure}'${didYouMean(figure, figures) || ` among ${figures.join(', ')}`}`);
    if (percent && metric.of === undefined) reject(`a limit on ${figure} cannot be a percentage`);
  }

  rejectRepeated(settings, 'settings');
  for (const { label, options } of settings) {
    rejectRepeated(options, `options of ${label}`);
    const names = options.flatMap(({ config }) => Object.keys(config).map((path) => path.split('.')[0] ?? ''));
    const unknown = names.find((name) => !SETTING_NAMES.some((known) => known === name));
    if (unknown !== undefined) reject(`there is no setting '${unknown}'${didYouMean(unknown, SETTING_NAMES)}`);
  }

  return validateScenario(scenario);
}

function reject(message: string): never {
  throw new LabError('bad-assignment', `Invalid design task: ${message}.`);
}

function rejectRepeated(list: readonly { readonly label: string }[], what: string): void {
  const labels = list.map(({ label }) => label);
  const repeated = labels.find((label, i) => labels.indexOf(label) < i);
  if (repeated !== undefined) reject(`two ${what} have the label “${repeated}”`);
}

/** Throws LabError `bad-result` unless `choices` has an allowed option for each setting. Other entries are ignored. */
export function designOf({ settings }: DesignTask, scenario: Scenario, choices: Choices): Design {
  const changes = settings.flatMap(({ label, options }) => {
    const option = options.find((each) => each.label === choices[label]);
    if (option === undefined)
      throw new LabError('bad-result', `The design does not choose one of the task’s options for ${label}.`);
    return Object.entries(option.config);
  });

  // The chosen R and W would have no effect on requests that have their own.
  const setsQuorums = changes.some(([name]) => ['n', 'r', 'w', 'consistency'].includes(name));
  return { config: Object.fromEntries(changes), ...(setsQuorums && hasOwnQuorums(scenario) && { quorum: 'cluster' }) };
}

/** `R = 2, Conflicts = siblings` */
export const choicesText = ({ settings }: DesignTask, choices: Choices): string =>
  settings.map(({ label }) => `${label} = ${choices[label]}`).join(', ');

export const countDesigns = ({ settings }: Pick<DesignTask, 'settings'>): number =>
  settings.reduce((product, { options }) => product * options.length, 1);

/** Returns every allowed design, or a reproducible random sample if there are more than `MAX_TRIED_DESIGNS`. */
export function designsToTry(task: Pick<DesignTask, 'settings'>): readonly Choices[] {
  const count = countDesigns(task);
  if (count <= MAX_TRIED_DESIGNS) return Array.from({ length: count }, (_, index) => nthDesign(task, index));

  const random = randomStream(0, 'designs');
  const sample = new Set<number>();
  while (sample.size < MAX_TRIED_DESIGNS) sample.add(random.integer(0, count - 1));
  return [...sample].map((index) => nthDesign(task, index));
}

/** Numbers the designs so that the last setting changes fastest. */
function nthDesign({ settings }: Pick<DesignTask, 'settings'>, index: number): Choices {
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
