// The state of an open lesson, and what follows from it.

import type { StepChoice } from '#laboratory/guidance/guidance.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { CHAPTERS, type Chapter } from '../../content/lessons/chapters';
import type { NarratedStep } from '../../lessons/narrate-lesson';
import type { PreparedLesson } from '../../lessons/narration-client';
import type { Move } from '../../lessons/task-schema';
import { assignedLessonName } from '../state/course-progress';
import { useOwner } from '../state/enrolments';
import { highlightedFigure, type Scene, sceneOf } from '../state/lesson-scene';
import { parseBackRoute } from '../state/routes';

/** `asking`: waiting for a prediction or a first move. `playing`: animating the step. `finished`: at the end of the step. */
export type Phase = 'asking' | 'playing' | 'finished';

/** The learner's work on a step's task or problem. */
export interface Attempt {
  readonly moves: readonly Move[];
  /** Whether any of the learner's tries at this step has met the goal. */
  readonly wasMet: boolean;
  /** The latest moves that met the goal. */
  readonly metWith?: readonly Move[] | undefined;
  /** Whether the learner asked for the solution before meeting the goal. New numbers reset it. */
  readonly wasShown: boolean;
  /** The answers to a problem, by part. `round` counts the tries from 0. */
  readonly sheet?:
    | { readonly round: number; readonly typed: readonly string[]; readonly isChecked: boolean }
    | undefined;
}

export interface ActiveLesson {
  /** The lesson file. */
  readonly text: string;
  /** An attempt at a task replaces the affected steps. */
  readonly story: PreparedLesson;
  /** Id of the lesson's run. `beside` holds the ids of its comparison runs. */
  readonly run: string;
  readonly beside: readonly string[];
  /** The recording that `run` replays. */
  readonly recording: Run;
  /** Whether another recording is being prepared. Meanwhile the page keeps showing this one. */
  readonly isLoading: boolean;
  /** Index of the current step. Equals the step count once the lesson has finished. */
  readonly step: number;
  readonly phase: Phase;
  /** Index of the chosen answer, by step. */
  readonly answers: ReadonlyMap<number, number>;
  readonly attempts: ReadonlyMap<number, Attempt>;
  /** The URL hash that opens the lesson; empty if the lesson is too long for a link. */
  readonly hash: string;
  /** Whether steps play faster and advance without a click. */
  readonly autoplay: boolean;
}

/** Tests the URL hash rather than the name, because a custom lesson may reuse a built-in lesson's name. */
export const isBuiltInLesson = ({ hash }: Pick<ActiveLesson, 'hash'>): boolean => hash.startsWith('#lesson=');

/** The name under which the learner's progress is saved. Undefined for a teacher's lesson outside an assignment. */
export function progressNameOf(lesson: Pick<ActiveLesson, 'hash' | 'story'>): string | undefined {
  if (isBuiltInLesson(lesson)) return lesson.story.name;

  const back = parseBackRoute(lesson.hash);
  return back?.to === 'assignment' ? assignedLessonName(back.hash, lesson.story.name) : undefined;
}

/** Returns the URL hash for the lesson's current step. Only built-in lessons have the step number in their URL. */
export const stepRoute = ({ step, hash }: Pick<ActiveLesson, 'step' | 'hash'>): string =>
  isBuiltInLesson({ hash }) ? `${hash}/${step + 1}` : hash;

/** Returns the chapter that the lesson is, if any. */
export const chapterOf = (lesson: ActiveLesson): Chapter | undefined =>
  CHAPTERS.find(({ name }) => isBuiltInLesson(lesson) && name === lesson.story.name);

/** Returns the chapter that lists this lesson as a further lesson, if any. */
export const parentChapterOf = (lesson: ActiveLesson): Chapter | undefined =>
  isBuiltInLesson(lesson) ? CHAPTERS.find(({ topics }) => topics.includes(lesson.story.name)) : undefined;

/** Whether the lesson ends with a “Try it” in the full laboratory, rather than on its last picture. */
export const endsInLaboratory = (lesson: ActiveLesson): boolean =>
  lesson.story.try !== undefined && parentChapterOf(lesson) === undefined;

export const isLessonFinished = ({ step, story }: ActiveLesson): boolean => step >= story.steps.length;

type LessonPlace = Pick<ActiveLesson, 'step' | 'phase'> & { readonly story: Pick<PreparedLesson, 'steps'> };

export const currentScene = ({ story, step, phase }: LessonPlace): Scene => sceneOf(story, step, phase === 'asking');

export function stepChoiceOf(lesson: LessonPlace): StepChoice {
  const scene = currentScene(lesson);
  const figure = highlightedFigure(scene) ?? 'ring';
  const needsKey = [scene.stage, scene.tab, scene.view, figure].includes('versions');
  return { isPlaying: lesson.phase === 'playing', needsKey, figure };
}

/** Returns the ids of the comparison runs that the current step shows. */
export const visibleComparisonRuns = (active: ActiveLesson): readonly string[] =>
  currentScene(active).hide?.includes('beside') ? [] : active.beside;

/** Returns the step whose picture is displayed. Undefined once the lesson has handed over its cluster. */
export const displayedStep = (active: ActiveLesson): NarratedStep | undefined =>
  active.story.steps[active.step] ?? (endsInLaboratory(active) ? undefined : active.story.steps.at(-1));

/** Whether the user must pick an answer to continue. Never in presentation mode, where the audience answers aloud. */
export const mustAnswer = ({ phase, step, answers, story }: ActiveLesson, isPresenting: boolean): boolean =>
  phase === 'asking' && story.steps[step]?.ask !== undefined && !answers.has(step) && !isPresenting;

/** Whether the current step has a task or a problem whose goal the learner has not met. */
export const hasOpenTask = ({ story, step, attempts }: ActiveLesson): boolean =>
  (story.steps[step]?.task ?? story.steps[step]?.problem) !== undefined && attempts.get(step)?.wasMet !== true;

/** Whether the learner has solved all checked tasks and problems without being shown a solution. */
export const hasSolvedEveryTask = ({ story, attempts }: ActiveLesson): boolean =>
  story.steps.every(({ task, problem }, step) => {
    const { wasMet, wasShown } = attempts.get(step) ?? {};
    const isChecked = task?.isChecked || problem !== undefined;
    return !isChecked || (wasMet && !wasShown);
  });

/**
 * The session storage key of a lesson's attempts. The latest built-in lesson has its own, because its problems open
 * their runs as lessons in links.
 */
export const attemptsKey = (lesson: Pick<ActiveLesson, 'hash'>): string =>
  isBuiltInLesson(lesson) ? 'ringside.lesson' : 'ringside.linked-lesson';

/** Moves are not replayed for another student, or in a lesson whose length shows that an update has rewritten it. */
export const attemptsId = ({ hash, text }: Pick<ActiveLesson, 'hash' | 'text'>): string =>
  `${hash} ${text.length} ${useOwner.getState()}`.trimEnd();
