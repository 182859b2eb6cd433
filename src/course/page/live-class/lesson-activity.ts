// The part of a lesson step that students' phones show. The answer and narration are withheld until the step has run.

import { textDigest } from '#base/sha256.ts';
import type { TeacherClient } from '../../classroom/client/teacher-client';
import type { Activity, Poll } from '../../classroom/wire/schemas';
import type { ActiveLesson } from '../session/active-lesson';
import { lessonRoute } from '../state/routes';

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

/** As many hex digits as a safe integer always holds. */
const POLL_ID_DIGITS = 13;

/** The question is included because its text can depend on the teacher's moves in an earlier task. */
function pollIdOf({ text, story, step }: ActiveLesson): number {
  const { question, answers } = story.steps[step]?.ask ?? {};
  const digest = textDigest(JSON.stringify([text, step, question, answers]));
  return 1 + Number.parseInt(digest.slice(0, POLL_ID_DIGITS), 16);
}

/** Returns the published poll if it belongs to the lesson's current step. */
export function publishedPoll(lesson: ActiveLesson, { state }: TeacherClient): Poll | undefined {
  const poll = state?.activity.kind === 'lesson' ? state.activity.poll : undefined;
  return poll !== undefined && poll.id === pollIdOf(lesson) ? poll : undefined;
}

/**
 * A poll can open only before its step plays, and closes when the step starts playing. When the teacher returns to it,
 * it is as they left it.
 */
function buildPoll(lesson: ActiveLesson, teacher: TeacherClient): Poll | undefined {
  const { ask } = lesson.story.steps[lesson.step] ?? {};
  if (ask === undefined) return undefined;

  const poll = { id: pollIdOf(lesson), question: ask.question, answers: [...ask.answers] };
  const closed = teacher.state?.closedPolls?.find(({ id }) => id === poll.id);
  if (lesson.phase === 'asking' && closed === undefined) return poll;

  const counts = teacher.countVotes(poll);
  const wasHeld = (closed ?? publishedPoll(lesson, teacher)) !== undefined || counts.some((count) => count > 0);
  return wasHeld ? { ...poll, counts, correct: lesson.phase === 'finished' ? ask.right : closed?.correct } : undefined;
}

/** Closes the poll and shows the distribution of votes. */
export async function revealPoll(teacher: TeacherClient): Promise<void> {
  const activity = teacher.state?.activity;
  if (activity?.kind !== 'lesson' || activity.poll === undefined) return;
  const poll = { ...activity.poll, counts: teacher.countVotes(activity.poll) };
  await teacher.publish({ activity: { ...activity, poll } });
}
