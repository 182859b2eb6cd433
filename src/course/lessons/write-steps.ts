// A lesson poses a problem about clocks one write at a time. The first write has one part, and every other two.
import { answerKey } from '../problems/marking';
import { lessonProblem } from './lesson-problem';
import type { LessonProblem } from './lesson-schema';

export const firstPartOfWrite = (write: number): number => Math.max(0, 2 * write - 1);

export const writeOfPart = (part: number): number => Math.ceil(part / 2);

/**
 * Returns the try that follows a mistake in write number `failed`, from 0. It resumes at the same situation with another
 * clock, and has the earlier writes answered. If no seed has that situation, the same write is asked again.
 */
export function retryOfWrite(posed: LessonProblem, round: number, failed: number) {
  const writeIn = (each: number) => lessonProblem(posed, each).writes?.[failed];
  const missed = writeIn(round);
  const isAlike = (each: number): boolean => {
    const write = writeIn(each);
    return (
      write?.read.length === missed?.read.length &&
      write?.siblings.length === missed?.siblings.length &&
      write?.clock.join() !== missed?.clock.join()
    );
  };

  const next = posed.seeds.map((_, i) => round + 1 + i).find(isAlike) ?? round + posed.seeds.length;
  return { round: next, typed: answerKey(lessonProblem(posed, next)).slice(0, firstPartOfWrite(failed)) };
}
