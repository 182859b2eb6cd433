// Says in the laboratory's terms what the session hides, highlights and allows.

import { type Guidance, type Guide, NO_GUIDANCE, type Task, type Tour } from '#laboratory/guidance/guidance.ts';
import { type DiagramPart, NO_PARTS } from '#laboratory/guidance/parts.ts';
import { highlightedFigure } from '../state/lesson-scene';
import type { Teaching } from '../state/teaching';
import {
  type ActiveLesson,
  chapterOf,
  currentScene,
  displayedStep,
  endsInLaboratory,
  isLessonFinished,
  stepChoiceOf,
  visibleComparisonRuns,
} from './active-lesson';
import type { OpenExercise } from './open-exercise';
import {
  experimentRunOf,
  isPresentation,
  lessonOf,
  runsOf,
  type Session,
  shownExerciseOf,
  shownLessonOf,
} from './session';

export function guidanceOf(session: Session, { isTeaching, hidesStudentText }: Teaching): Guidance {
  const { shown, activity } = session;
  const lesson = shownLessonOf(session);
  const exercise = shownExerciseOf(session);

  return {
    ...NO_GUIDANCE,
    ...(lesson && { title: titleOf(lesson), tour: tourOf(lesson, isPresentation(session)) }),
    ...(exercise && { title: `Exercise: ${exercise.task.exercise.title}`, task: taskOf(exercise) }),
    ownsRun: shown !== undefined && runsOf(activity).includes(shown),
    pausedTour: pausedTourOf(session),
    hasGuests: isTeaching,
    hidesUserText: hidesStudentText,
  };
}

function titleOf(lesson: ActiveLesson): string {
  const chapter = chapterOf(lesson);
  const name = chapter === undefined ? lesson.story.title : `Chapter ${chapter.number}: ${chapter.problem}`;
  return isLessonFinished(lesson) ? name : `${name} (step ${lesson.step + 1})`;
}

function pausedTourOf(session: Session): Guidance['pausedTour'] {
  if (lessonOf(session) === undefined || shownLessonOf(session) !== undefined) return undefined;

  const isExperiment = session.shown !== undefined && session.shown === experimentRunOf(session);
  return isExperiment ? 'behind-branch' : 'behind-other-run';
}

function tourOf(lesson: ActiveLesson, isPresenting: boolean): Tour {
  const { name, steps } = lesson.story;
  const hasHandedOver = !isPresenting && isLessonFinished(lesson) && endsInLaboratory(lesson);

  return {
    guide: hasHandedOver ? undefined : guideOf(lesson),
    isPresenting,
    // The demo is a lesson, but it has no question that a row could answer.
    allowsMechanisms: name === 'demo' && !steps.some(({ ask, task }) => ask ?? task),
    hidesAvailability: isBeforeAnswer(lesson),
  };
}

/** Whether the learner has yet to answer this step or the next one. */
const isBeforeAnswer = ({ phase, step, story, answers }: ActiveLesson): boolean =>
  phase === 'asking' || (story.steps[step + 1]?.ask !== undefined && !answers.has(step + 1));

function guideOf(lesson: ActiveLesson): Guide {
  const scene = currentScene(lesson);
  const task = lesson.story.steps[lesson.step]?.task;

  return {
    step: lesson.step,
    isFinished: isLessonFinished(lesson),
    from: displayedStep(lesson)?.from,
    choice: stepChoiceOf(lesson),
    hidden: scene.hide ?? NO_PARTS,
    highlighted: scene.highlight,
    needsFigure: highlightedFigure(scene) !== undefined,
    hidesNewReplicas: lesson.phase === 'asking' || task !== undefined,
    hasNodeControls: scene.panels.includes('nodes'),
    isCutting: task?.controls.some(({ type }) => type === 'cut') === true,
    showsTransfers: scene.panels.includes('transfers'),
    isAboutPlacement: isAboutPlacement(lesson),
    comparison: comparisonOf(lesson),
  };
}

/** A lesson that highlights one of these parts is about placement. */
const PLACEMENT_PARTS: readonly DiagramPart[] = ['token', 'wrap', 'range', 'ranges', 'slots', 'owners', 'load'];

const isAboutPlacement = ({ story }: ActiveLesson): boolean =>
  story.steps.some(
    ({ show }) =>
      show?.panels?.includes('transfers') || show?.highlight?.some((part) => PLACEMENT_PARTS.includes(part)),
  );

function comparisonOf(lesson: ActiveLesson): Guide['comparison'] {
  if (lesson.beside.length === 0) return 'none';
  return visibleComparisonRuns(lesson).length === 0 ? 'hidden' : 'shown';
}

function taskOf({ begins, task }: OpenExercise): Task {
  const { title, actions, actsBeforeRepair, needs, show } = task.exercise;

  return {
    begins,
    actions,
    actsBeforeRepair: actsBeforeRepair === true,
    needs,
    stage: show?.stage,
    hidesSettings: task.hides.includes('settings'),
    omits: show?.omits,
    diskSizes: actions.length === 0 ? show?.capacities : undefined,
    // Assignments need storage, which embeds lack.
    embed: task.assignment === undefined ? { label: 'Exercise', title, hash: `#${task.link}` } : undefined,
  };
}
