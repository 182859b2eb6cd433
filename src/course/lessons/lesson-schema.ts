// The lesson file schema. Each step has actions, explanatory text and claims that must hold for that text to be true.
// See docs/lessons.md.
import { z } from 'zod';
import { exactObject } from '#base/text/exact-object.ts';
import { STAGES } from '#base/view-names.ts';
import { problemOptionsSchema } from '../problems/problem-options';
import type { Action } from './lesson-actions';
import { stepResultSchema } from './step-result';
import { boundedTextSchema, type LessonTask, taskSchema } from './task-schema';

export const LESSON_FORMAT = 'ringside-lesson';
export const LESSON_VERSION = 9;
export const MAX_STEPS = 50;
export const MAX_ANSWERS = 5;

/** The side tabs that older lesson files name. A new view does not belong here. */
const TABS = ['versions', 'gossip', 'merkle', 'storage', 'events'] as const;
/** What a step can show in the main area: a cluster view, the request history, a request's timing or each node's keys. */
export const LESSON_STAGES = [
  ...STAGES,
  'history',
  'waterfall',
  'keys',
  'replicas',
  'shares',
  'system',
  'day',
  'designs',
  'design-space',
  'merkle-build',
] as const;
export type LessonStage = (typeof LESSON_STAGES)[number];
const PANELS = ['ring', 'history', 'client', 'nodes', 'timeline', 'transfers', 'clocks'] as const;
export type LessonPanel = (typeof PANELS)[number];
const VIEWS = ['ring', 'placement'] as const;

const name = z
  .string()
  .regex(
    /^[a-z0-9]+(-[a-z0-9]+)*$/,
    "must be lowercase letters and digits separated by hyphens, such as 'leaderless-replication'",
  )
  .max(60);

const showSchema = exactObject('field', {
  stage: z.enum(LESSON_STAGES).optional(),
  /** Secondary panels beside the main area. */
  panels: z.array(z.enum(PANELS)).max(PANELS.length).optional(),
  /** The parts of the view to highlight, such as `node:n1` or `hint`. See `DiagramPart`. */
  highlight: z.array(boundedTextSchema(200)).max(8).optional(),
  /** Parts of the view that the step does not need, or that would give away an answer. */
  hide: z.array(boundedTextSchema(60)).max(16).optional(),
  /** The size of each node's disk in the `shares` view. */
  sizes: z.record(boundedTextSchema(200), z.number().min(1).max(100)).optional(),
  tab: z.enum(TABS).optional(),
  key: boundedTextSchema(1024).optional(),
  node: boundedTextSchema(200).optional(),
  /** The request to show, by the name that its action gave it with `as`. */
  request: boundedTextSchema(60).optional(),
  view: z.enum(VIEWS).optional(),
});

const askSchema = exactObject('field', {
  question: boundedTextSchema(300),
  /** After the step, exactly one `if` formula must hold, and its answer is correct. `why` explains a wrong answer. */
  answers: z
    .array(
      exactObject('field', {
        answer: boundedTextSchema(100),
        if: boundedTextSchema(300),
        why: boundedTextSchema(300).optional(),
      }),
    )
    .min(2)
    .max(MAX_ANSWERS),
  because: boundedTextSchema(400).optional(),
  /** Label of the button that plays the step. */
  go: boundedTextSchema(40).optional(),
  /** The step's result when the author ticked the answer. If the step now has another, the lesson is wrong. */
  result: stepResultSchema.optional(),
  /** Replaces the step's `show` until the question is answered. */
  show: showSchema.optional(),
});

const seedSchema = z.int('must be a whole number of at most 15 digits');

/** See `CaptionRules`. A step's rules override the lesson's. */
const captionsSchema = z.record(z.string(), z.union([boundedTextSchema(200), z.boolean()]));

const problemSchema = exactObject('field', {
  kind: boundedTextSchema(60),
  /** The generator's version. Without it, the seeds have the numbers of version 1. */
  version: z.int().min(1).optional(),
  ...problemOptionsSchema.shape,
  /** One for each try, in rotation. */
  seeds: z.array(seedSchema).min(1).max(50),
  /** Replaces some of the generated numbers, as typed in the kind's form. */
  numbers: z.record(z.string(), boundedTextSchema(600)).optional(),
});
export type LessonProblem = z.output<typeof problemSchema>;

const stepSchema = exactObject('field', {
  /** Starts a new cluster. Its config overrides the lesson's, and may contain the values of this step's controls. */
  scene: exactObject('field', { config: z.unknown().optional(), seed: seedSchema.optional() }).optional(),
  /** Actions that run before the step appears. */
  setup: z.array(z.unknown()).default([]),
  ask: askSchema.optional(),
  act: taskSchema.optional(),
  task: taskSchema.optional(),
  problem: problemSchema.optional(),
  captions: captionsSchema.optional(),
  do: z.array(z.unknown()).default([]),
  /** Whether `say`, `more` and the texts of `ask` appear as written, without placeholders or explicit links. */
  literal: z.boolean().optional(),
  say: boundedTextSchema(400),
  more: boundedTextSchema(600).optional(),
  show: showSchema.optional(),
  confirm: z.array(boundedTextSchema(300)).default([]),
});

export const lessonSchema = exactObject('field', {
  format: z.literal(LESSON_FORMAT, `must be '${LESSON_FORMAT}'`),
  version: z.literal(
    [1, 2, 3, 4, 5, 6, 7, 8, LESSON_VERSION],
    'must be the number 1, 2, 3, 4, 5, 6, 7, 8 or 9: this Ringside reads no other version',
  ),
  name,
  title: boundedTextSchema(80),
  about: boundedTextSchema(200),
  /** Names of the glossary entries that the lesson introduces. */
  terms: z.array(boundedTextSchema(60)).max(12).default([]),
  /** Extra search terms; never displayed. */
  keywords: z.array(boundedTextSchema(60)).max(30).default([]),
  takeaway: boundedTextSchema(400).optional(),
  /** How Dynamo, Riak or Cassandra differ from what the lesson shows. */
  differences: boundedTextSchema(600).optional(),
  reading: boundedTextSchema(300).optional(),
  part: boundedTextSchema(60),
  minutes: z.number().positive().max(60),
  after: z.array(name).default([]),
  config: z.unknown().optional(),
  seed: seedSchema.default(1),
  /** Title of the lesson's main cluster when comparison clusters are shown. */
  here: boundedTextSchema(60).optional(),
  beside: z
    .array(exactObject('field', { title: boundedTextSchema(60), config: z.unknown() }))
    .max(2)
    .default([]),
  captions: captionsSchema.optional(),
  steps: z.array(stepSchema).min(1).max(MAX_STEPS),
  try: boundedTextSchema(400).optional(),
  /** Whether `try` appears as written. Steps do not inherit it. */
  literal: z.boolean().optional(),
});

/** A lesson as written in its file, before defaults are applied. */
export type LessonFile = z.input<typeof lessonSchema>;
export type StepFile = LessonFile['steps'][number];
export type ParsedLesson = z.output<typeof lessonSchema>;
export type ParsedStep = ParsedLesson['steps'][number];

export interface LessonStep extends Omit<ParsedStep, 'do' | 'setup' | 'act' | 'task'> {
  readonly setup: readonly Action[];
  readonly do: readonly Action[];
  /** The file's `act` or `task`. */
  readonly task: LessonTask | undefined;
}

/** What the version of a lesson's file says about its texts. */
export interface LessonStyle {
  /** Whether `about` is a learning objective. In version 1, it is a subtitle. */
  readonly hasObjective: boolean;
  /** Whether only the marked terms link to the glossary. Otherwise terms are linked automatically. */
  readonly hasExplicitTermLinks: boolean;
}

export type Lesson = Omit<ParsedLesson, 'version' | 'steps'> & LessonStyle & { readonly steps: readonly LessonStep[] };
