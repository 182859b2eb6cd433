// The part of a lesson step that students' phones show. The answer and narration are withheld until the step has run.

import type { TeacherClient } from '../../../../classroom/client/teacher-client';
import type { Activity, Poll } from '../../../../classroom/wire/schemas';
import type { ActiveLesson } from '../../../session/active-lesson';
import { lessonRoute } from '../../../state/routes';

export function buildLessonActivity(lesson: ActiveLesson, teacher: TeacherClient): Activity {
  const { story, step, phase, hash } = lesson;
  const { ask, task, problem, say = story.takeaway ?? '' } = story.steps[step] ?? {};
  const isOpenProblem = problem !== undefined && lesson.attempts.get(step)?.wasMet !== true;
  const text = task === undefined || (phase === 'finished' && task.verdict?.isMet) ? say : task.prompt;
  const explanation = ask && (phase === 'finished' ? `${ask.because} ${say}` : '');
  return {
    kind: 'lesson',
    title: story.title,
    step: Math.min(step + 1, story.steps.length),
    steps: story.steps.length,
    text: isOpenProblem ? 'Solve the problem on the screen.' : (explanation ?? text),
    name: hash === lessonRoute(story.name) ? story.name : undefined,
    poll: buildPoll(lesson, teacher),
  };
}

/** Returns the published poll if it belongs to the lesson's current step. */
export function publishedPoll({ story, step }: ActiveLesson, { state }: TeacherClient): Poll | undefined {
  const shown = state?.activity.kind === 'lesson' ? state.activity : undefined;
  const isSameStep = shown?.title === story.title && shown.step === step + 1;
  return isSameStep && shown.poll?.question === story.steps[step]?.ask?.question ? shown.poll : undefined;
}

/** A poll can open only before its step plays, and closes when the step starts playing. */
function buildPoll(lesson: ActiveLesson, teacher: TeacherClient): Poll | undefined {
  const { ask } = lesson.story.steps[lesson.step] ?? {};
  const poll = publishedPoll(lesson, teacher);
  if (ask === undefined) return undefined;
  if (poll === undefined) {
    const id = (teacher.state?.version ?? 0) + 1;
    return lesson.phase === 'asking' ? { id, question: ask.question, answers: [...ask.answers] } : undefined;
  }
  if (lesson.phase === 'asking' && poll.counts === undefined) return poll;
  return { ...poll, counts: teacher.countVotes(poll), ...(lesson.phase === 'finished' && { correct: ask.right }) };
}

/** Closes the poll and shows the distribution of votes. */
export async function revealPoll(teacher: TeacherClient): Promise<void> {
  const activity = teacher.state?.activity;
  if (activity?.kind !== 'lesson' || activity.poll === undefined) return;
  const poll = { ...activity.poll, counts: teacher.countVotes(activity.poll) };
  await teacher.publish({ activity: { ...activity, poll } });
}
