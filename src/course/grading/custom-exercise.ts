// An exercise that a teacher defines as data: a setup, the allowed actions, and a formula or a built-in goal.
import { z } from 'zod';
import { addTime } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { exactObject } from '#base/text/exact-object.ts';
import { parseFile } from '#base/text/parse-file.ts';
import { ACTIONS } from '#laboratory/guidance/parts.ts';
import { loggedCommandSchema } from '#simulator/lab/runs/command-schema.ts';
import { decodeLinkParameter, encodeKeyParameter } from '#simulator/lab/runs/run-link.ts';
import { getExercise } from '../content/exercises/index';
import type { Exercise, Goal } from '../exercises/exercise';
import { goalMissed, goalReached } from '../exercises/goals/helpers';
import { evaluate, toBoolean } from '../formulas/evaluate';
import { parseExpression } from '../formulas/expression';
import { NOW } from '../formulas/scope';

/** A custom exercise can reuse the goals of these built-in exercises, because those goals work with any setup. */
export const REUSABLE_GOALS = [
  'two-truths',
  'back-to-one',
  'read-the-past',
  'bring-it-home',
  'refused',
  'living-dead',
  'keep-writing',
  'lost-by-the-clock',
  'explosion',
  'false-alarm',
  'zombie',
  'crash-recovery',
] as const;

const boundedTextSchema = (max: number) => z.string().trim().min(1, 'must not be empty').max(max);

/** Validates commands but leaves them in their JSON form. */
export const storedCommands = z
  .array(
    z.unknown().refine((given) => loggedCommandSchema.safeParse(given).success, 'must be a command as in a run file'),
  )
  .max(500);

export const customExerciseSchema = exactObject('field', {
  title: boundedTextSchema(80),
  goal: boundedTextSchema(600),
  check: z.union(
    [
      exactObject('field', { formula: boundedTextSchema(600) }),
      exactObject('field', { builtIn: z.enum(REUSABLE_GOALS) }),
    ],
    `must have either "formula" or "builtIn" (one of ${REUSABLE_GOALS.join(', ')})`,
  ),
  hints: z.array(boundedTextSchema(400)).max(3).default([]),
  actions: z.array(z.enum(ACTIONS)).default([]),
  settings: z.record(z.string(), z.unknown()).default({}),
  setup: storedCommands.default([]),
  settlesMs: z.number().min(0.001).max(3_600_000).default(1000),
  par: z.int().min(1),
  variantKey: z
    .string()
    .regex(/^\w+([:./-]\w+)*$/, 'must be letters and digits, joined by : . / or -')
    .optional(),
});

export type CustomExercise = z.output<typeof customExerciseSchema>;

/** Encodes the exercise as the `definition` parameter of a task link. */
export const encodeCustomExercise = (custom: CustomExercise): string =>
  encodeKeyParameter('definition', JSON.stringify(custom));

/** Returns undefined if the link has no definition. Throws LabError `bad-link`, `bad-task` or `bad-claim`. */
export function decodeCustomExercise(name: string, link: string): Exercise | undefined {
  const json = decodeLinkParameter('definition', link);
  if (json === undefined) return undefined;
  const { check, setup, variantKey, ...fields } = parseFile(json, customExerciseSchema, 'bad-task', 'Invalid exercise');
  const commands = setup.map((command) => loggedCommandSchema.parse(command));
  const renameGoal = (rename: (text: string) => string): Goal =>
    'builtIn' in check
      ? getExercise(check.builtIn).goalOf
      : formulaGoal(check.formula.replace(/'[^']*'|"[^"]*"|\bn\d+\b/g, rename));
  return {
    ...fields,
    name,
    line: fields.goal,
    explains: '',
    given: () => commands,
    goalOf: renameGoal((same) => same),
    ...(variantKey === undefined ? {} : { variation: { key: variantKey, renameGoal } }),
  };
}

/** Builds a goal from a formula. The formula sees the current cluster state and the events after the setup. */
function formulaGoal(formula: string): Goal {
  const expression = parseExpression(formula, new Set());
  return ({ trace, begins }) => {
    try {
      const scope = { trace, from: addTime(begins, -1), to: NOW, names: new Map(), beside: new Map() };
      return toBoolean(evaluate(expression, scope))
        ? goalReached(`The condition ${formula} holds.`)
        : goalMissed(`The condition ${formula} does not hold.`);
    } catch (thrown) {
      if (!(thrown instanceof LabError)) throw thrown;
      return goalMissed(`The condition ${formula} cannot be evaluated: ${thrown.message}.`);
    }
  };
}
