// The schema of an assignment (docs/formats.md), the names of its items, and each student's variant of an exercise.

import { z } from 'zod';
import { textDigest } from '#base/sha256.ts';
import { exactObject } from '#base/text/exact-object.ts';
import { ACTIONS } from '#laboratory/guidance/parts.ts';
import { CODING_EXERCISES } from '../content/coding/index';
import { EXERCISES } from '../content/exercises/index';
import { currentLessonName } from '../content/lessons/former-names';
import { LESSONS } from '../content/lessons/index';
import { choicesSchema, designTaskSchema } from '../design/design-task';
import { customExerciseSchema, encodeCustomExercise, storedCommands } from '../grading/custom-exercise';
import { problemOptionsSchema } from '../problems/problem-options';
import { normalizeStudentId } from './student-id';

const FORMAT = 'ringside-assignment';
/** The releases up to 2d20365e erase a stored draft that has a higher version, so a draft must not get one. */
export const ASSIGNMENT_VERSION = 5;
const MAX_ITEMS = 100;
export const MAX_TRIES = 20;

const slug = z.string().regex(/^[a-z0-9-]{1,60}$/, 'must be 1 to 60 lowercase letters, digits or hyphens');
const common = { name: slug, points: z.number().min(0).max(1000) };

/** The teacher's choices for a problem. */
const problemSettings = {
  ...problemOptionsSchema.shape,
  /** Default: one with the teacher's numbers, and otherwise no limit. */
  tries: z.int().min(1).max(MAX_TRIES).optional(),
  /** Whether students see the right answers. Default: withheld if there is one try. */
  answers: z.enum(['shown', 'withheld']).optional(),
};

/** Whether the lesson earns its points only if the student solves its tasks. */
const requireTasks = z.boolean().optional();

export const itemSchema = z.discriminatedUnion('kind', [
  exactObject('field', { kind: z.literal('lesson'), ...common, requireTasks }),
  exactObject('field', { kind: z.literal('code'), ...common }),
  exactObject('field', {
    kind: z.literal('exercise'),
    ...common,
    settings: z.record(z.string(), z.json()).optional(),
    allow: z.array(z.enum(ACTIONS)).optional(),
  }),
  exactObject('field', {
    kind: z.literal('custom'),
    ...common,
    definition: customExerciseSchema,
    /** The recorded solution. Only the teacher's file has it. */
    solution: exactObject('field', { commands: storedCommands, until: z.int().min(0) }).optional(),
  }),
  exactObject('field', {
    kind: z.literal('problem'),
    ...common,
    /** The kind of problem, and the version of its generator. */
    problem: slug,
    version: z.int().min(1),
    /** The teacher's numbers, as typed in the form. Without them, each student gets generated ones. */
    numbers: z.record(z.string(), z.string().max(2000)).optional(),
    ...problemSettings,
  }),
  /** `lesson` is the content of a teacher's lesson file. */
  exactObject('field', {
    kind: z.literal('own-lesson'),
    ...common,
    lesson: z.looseObject({ name: z.string(), title: z.string() }),
    requireTasks,
  }),
  exactObject('field', {
    kind: z.literal('design'),
    ...common,
    task: designTaskSchema,
    /** Whether students explain their design in writing. */
    asksReason: z.boolean().optional(),
    /** A design that passes. Only the teacher's file has it. */
    solution: choicesSchema.optional(),
  }),
]);

export const assignmentSchema = exactObject('field', {
  format: z.literal(FORMAT, `must be "${FORMAT}"`),
  version: z.literal(
    [1, 2, 3, 4, ASSIGNMENT_VERSION],
    `is not supported: this Ringside reads versions 1 to ${ASSIGNMENT_VERSION}`,
  ),
  id: slug,
  title: z.string().trim().min(1, 'must not be empty').max(120),
  hints: z.enum(['all', 'all-but-last', 'none']).default('all'),
  items: z.array(itemSchema).min(1, 'must list at least one lesson or exercise').max(MAX_ITEMS),
});

export type Assignment = z.output<typeof assignmentSchema>;
export type Item = Assignment['items'][number];
/** An item that the student solves by sending commands to a cluster. */
export type TaskItem = Extract<Item, { kind: 'exercise' | 'custom' }>;
export type ProblemItem = Extract<Item, { kind: 'problem' }>;
export type LessonItem = Extract<Item, { kind: 'lesson' | 'own-lesson' }>;
export type DesignItem = Extract<Item, { kind: 'design' }>;

/** An item as one student has it. */
export interface Assigned<Kind extends Item = Item> {
  readonly assignment: Assignment;
  readonly item: Kind;
  readonly studentId: string;
}

export const isTaskItem = (item: Item): item is TaskItem => item.kind === 'exercise' || item.kind === 'custom';

/** An exercise is described by its `goal`, a coding exercise by its `line`, and a lesson by its `about`. */
type Entries = readonly Readonly<
  Record<'name' | 'title', string> & Partial<Record<'goal' | 'line' | 'about', string>>
>[];
export const CATALOGUE: Readonly<Record<'exercise' | 'code' | 'lesson', Entries>> = {
  exercise: EXERCISES,
  code: CODING_EXERCISES,
  lesson: LESSONS as Entries,
};

export const emptyAssignment = (id: string): Assignment => ({
  format: FORMAT,
  version: ASSIGNMENT_VERSION,
  id,
  title: '',
  hints: 'all',
  items: [],
});

/** Identifies an item in submissions and grade sheets. Ignores lesson renames, so that older graders still match. */
export const itemKey = ({ kind, name }: Pick<Item, 'kind' | 'name'>): string => `${kind}/${name}`;

/** Returns the item's current name. It differs from `name` if the assignment lists a lesson that was later renamed. */
export const currentItemName = ({ kind, name }: Pick<Item, 'kind' | 'name'>): string =>
  kind === 'lesson' ? currentLessonName(name) : name;

/** Like `itemKey`, but equal for a lesson's former and current names. */
export const currentItemKey = (item: Item): string => itemKey({ kind: item.kind, name: currentItemName(item) });

export const roundPoints = (points: number): number => Math.round(points * 100) / 100;
export const sumPoints = (items: readonly { readonly points: number }[]): number =>
  roundPoints(items.reduce((sum, { points }) => sum + points, 0));

/** Returns the URL parameter that enforces the assignment's hint policy. */
export const hintParameter = ({ hints }: Assignment): string =>
  ({ all: '', 'all-but-last': '&hide=last-hint', none: '&hide=hints' })[hints];

/** Identifies a student in the links of their exercises. */
export const variantSeed = (assignmentId: string, studentId: string): string =>
  textDigest(`${assignmentId}/${normalizeStudentId(studentId)}`).slice(0, 16);

/** Returns the link of this student's variant of the item. */
export function studentTaskLink(assignment: Assignment, item: TaskItem, studentId: string): string {
  const fields = new URLSearchParams(`exercise=${item.name}${hintParameter(assignment)}`);
  fields.set('part-of', assignment.id);
  fields.set('student', variantSeed(assignment.id, studentId));
  if (item.kind === 'custom') return `${fields}&${encodeCustomExercise(item.definition)}`;
  if (item.allow !== undefined) fields.set('allow', item.allow.join());
  for (const [setting, value] of Object.entries(item.settings ?? {})) fields.append(setting, JSON.stringify(value));
  return fields.toString();
}
