// The submission file that a student hands in (docs/formats.md). It can also restore their work in another browser.

import { z } from 'zod';
import { textDigest } from '#base/sha256.ts';
import { exactObject } from '#base/text/exact-object.ts';
import { parseFile } from '#base/text/parse-file.ts';
import { currentLessonName } from '../content/lessons/former-names';
import { type Assignment, currentItemKey, type Item } from './assignment';
import { assignmentLink } from './assignment-file';
import { type ItemWork, itemWorkSchema } from './item-work';

const FORMAT = 'ringside-submission';

const line = z.string().trim().min(1, 'must not be empty').max(200);

const submissionSchema = exactObject('field', {
  format: z.literal(FORMAT, `must be "${FORMAT}"`),
  version: z.literal(1, 'is not supported: this Ringside reads version 1'),
  assignment: line,
  student: exactObject('field', { name: line, id: line }),
  savedAtMs: z.number(),
  /** The assignment's link, used to reopen it when the work is restored. The grader ignores it. */
  link: z.string(),
  /** The student's work, by `itemKey`. A finished lesson's solution says whether its `task` was solved. */
  work: z.record(z.string(), itemWorkSchema),
});

export type AssignmentSubmission = z.output<typeof submissionSchema>;
export type Student = AssignmentSubmission['student'];
export type Work = AssignmentSubmission['work'];

/** Returns the work on an item, even if the submission and the assignment use different names for one lesson. */
export function workOnItem(work: Work, item: Item): ItemWork {
  const currentKey = (key: string): string =>
    key.replace(/^lesson\/(.*)/, (_, name) => `lesson/${currentLessonName(name)}`);
  return Object.entries(work).find(([key]) => currentKey(key) === currentItemKey(item))?.[1] ?? {};
}

/** Hashes each item that has work. Times are left out, because they change when a student only looks at an exercise. */
export const workHashes = (work: Work): readonly string[] =>
  Object.entries(work).flatMap(([key, { solution, attempt }]) => {
    if (solution === undefined && attempt === undefined) return [];
    const answers = [solution, attempt].map(
      (answer) =>
        answer && [answer.choice, answer.commands, answer.source ?? answer.answers ?? answer.choices ?? answer.task],
    );
    const reason = attempt?.reason ? [attempt.reason] : [];
    return textDigest(JSON.stringify([key, answers, ...reason])).slice(0, 16);
  });

export function submissionText(assignment: Assignment, student: Student, work: Work, savedAtMs: number): string {
  const file: AssignmentSubmission = {
    format: FORMAT,
    version: 1,
    assignment: assignment.id,
    student,
    savedAtMs,
    link: assignmentLink(assignment),
    work,
  };
  return `${JSON.stringify(file, undefined, 1)}\n`;
}

/** Throws LabError `bad-result` if the file is invalid. */
export const parseSubmission = (text: string): AssignmentSubmission =>
  parseFile(text, submissionSchema, 'bad-result', 'Invalid submission');
