// The schema of a step in which the learner acts: its controls, its goal and its feedback. See docs/lessons.md.

import { z } from 'zod';
import { exactObject } from '#base/text/exact-object.ts';
import { limitsSchema } from '#simulator/analysis/comparison/limit-schema.ts';
import type { Action } from './lesson-actions';

/** The most moves in one attempt. Every move replays the earlier ones. */
export const MAX_MOVES = 60;

/** A task with briefs may allow at most this many designs, because the plot of all designs runs each of them. */
export const MAX_PLOTTED_DESIGNS = 64;

export const boundedTextSchema = (maxLength: number) => z.string().min(1, 'must not be empty').max(maxLength);

const scalar = z.union([z.string().max(200), z.number(), z.boolean()]);
const valueSchema = z.union([scalar, z.array(scalar).max(12)]);
export type ControlValue = z.output<typeof valueSchema>;

export const moveSchema = z.record(z.string(), valueSchema);

/** One use of the controls: the new value of each, by name. An empty move runs the step with the current settings. */
export type Move = Readonly<Record<string, ControlValue>>;

const controlSchema = exactObject('field', {
  type: z.enum([
    'button',
    'crash',
    'cut',
    'node',
    'token',
    'text',
    'stepper',
    'slider',
    'choice',
    'select',
    'checkboxes',
  ]),
  /** The name under which formulas, actions and the scene's config read the control's value. */
  name: boundedTextSchema(60),
  label: boundedTextSchema(80),
  /** The permitted values. For `crash`, `cut` and `node` they are nodes, and default to all. `token` has one node. */
  options: z
    .array(
      z.union([
        scalar.transform((value) => ({ value, label: String(value), config: undefined })),
        exactObject('field', { value: scalar, label: boundedTextSchema(60), config: z.unknown().optional() }),
      ]),
    )
    .max(12)
    .default([]),
  /** The initial value. Defaults to the first option. */
  value: valueSchema.optional(),
  /** Label of the button that submits a `text` or `checkboxes` control. */
  go: boundedTextSchema(40).optional(),
  do: z.array(z.unknown()).default([]),
});

export const taskSchema = exactObject('field', {
  prompt: boundedTextSchema(300),
  controls: z.array(controlSchema).min(1).max(6),
  /** Text beside the controls, such as `R + W = {r + w}`. */
  note: boundedTextSchema(120).optional(),
  /** Label of a button that commits to all settings at once. Without it, each change of a setting runs the step. */
  go: boundedTextSchema(40).optional(),
  goal: boundedTextSchema(300).optional(),
  /** The name of a built-in exercise whose goal must be met. Its feedback explains a miss. */
  exercise: boundedTextSchema(60).optional(),
  /** The attempt is judged after each move at which this formula holds. Default: after every move. */
  when: boundedTextSchema(300).optional(),
  /** The number of consecutive seeds with which the goal must be met. */
  seeds: z.int().min(1).max(50).default(1),
  /** The first entry whose formula holds explains a miss. */
  misses: z
    .array(exactObject('field', { if: boundedTextSchema(300), say: boundedTextSchema(400) }))
    .max(12)
    .default([]),
  /** Requirements that are ticked or crossed after each run, whether or not the task has a goal. */
  briefs: z
    .array(
      exactObject('field', {
        title: boundedTextSchema(20),
        text: boundedTextSchema(120),
        limits: limitsSchema.optional(),
        /** Version 7 has a formula instead of limits. */
        if: boundedTextSchema(300).optional(),
      }).refine((brief) => (brief.limits ?? brief.if) !== undefined, 'must have limits'),
    )
    .min(1)
    .max(3)
    .optional(),
  hints: z.array(boundedTextSchema(300)).max(3).default([]),
  solution: z.array(moveSchema).min(1).max(MAX_MOVES),
});

export type ParsedTask = z.output<typeof taskSchema>;
export type Control = Omit<ParsedTask['controls'][number], 'do'> & { readonly do: readonly Action[] };

export interface LessonTask extends Omit<ParsedTask, 'controls'> {
  readonly controls: readonly Control[];
  /** True for a step's `task`, which counts in the learner's progress, and false for its `act`. */
  readonly isChecked: boolean;
}

/** Each use of an action control continues the run. Any other control is a setting, and changing it reruns the step. */
export const isActionControl = (control: Control): boolean =>
  control.do.length > 0 || control.type === 'crash' || control.type === 'cut';

/** Returns one move for each combination of the controls' options. The last control changes fastest. */
export const everyDesign = (controls: readonly Pick<Control, 'name' | 'options'>[]): readonly Move[] =>
  controls.reduce<readonly Move[]>(
    (designs, { name, options }) =>
      designs.flatMap((design) => options.map(({ value }) => ({ ...design, [name]: value }))),
    [{}],
  );

/** Returns a control's value after these moves. */
export function controlValue(
  { name, type, value, options }: Pick<Control, 'name' | 'type' | 'value' | 'options'>,
  moves: readonly Move[],
): ControlValue {
  const initial = value ?? (type === 'checkboxes' ? [] : type === 'node' ? '' : (options[0]?.value ?? ''));
  return moves.findLast((move) => Object.hasOwn(move, name))?.[name] ?? initial;
}
