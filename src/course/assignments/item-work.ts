// A student's work on one item, as a submission holds it.
import { z } from 'zod';
import { exactObject } from '#base/text/exact-object.ts';
import { CODE_RESULT_FORMAT } from '../coding/code-result';
import { type Assignment, type Item, studentTaskLink } from './assignment';
import { isSameId } from './student-id';

/** An answer is validated only when it is graded, so that a damaged one loses only its own item's points. */
const answer = z.record(z.string(), z.unknown()).optional();

export const itemWorkSchema = exactObject('field', {
  solution: answer,
  attempt: answer,
  hints: z.int().min(0).optional(),
});

export type ItemWork = z.output<typeof itemWorkSchema>;
export type Answer = Readonly<Record<string, unknown>>;

const MAX_FORMER_IDS = 20;
const formerIdsSchema = z.array(z.string().max(200)).catch([]);

/** The other student ids under which the work was done. A problem records them for each try instead. */
export const formerIdsOf = ({ solution, attempt }: ItemWork): string[] =>
  formerIdsSchema.parse((solution ?? attempt)?.formerIds).slice(0, MAX_FORMER_IDS);

/** Adds `ids` to the work's former ids, apart from the student's present one. */
export function withFormerIds(work: ItemWork, ids: readonly string[], studentId: string): ItemWork {
  const others = [...new Set([...formerIdsOf(work), ...ids])].filter((id) => !isSameId(id, studentId));
  const graded = work.solution === undefined ? 'attempt' : 'solution';
  if (work[graded] === undefined) return work;

  return { ...work, [graded]: { ...work[graded], formerIds: others.length === 0 ? undefined : others } };
}

/** Keeps only the result fields that record the student's own choices and commands. */
export const pickAnswerFields = ({ choice, variant, held, tried, until, commands }: Answer): Answer => ({
  choice,
  variant,
  held,
  tried,
  until,
  commands,
});

/** Builds a result file from an answer. The exercise and its rules always come from `assignment`. */
export const resultFileFromAnswer = (
  assignment: Assignment,
  item: Extract<Item, { kind: 'code' | 'exercise' | 'custom' }>,
  studentId: string,
  given: Answer,
): string =>
  JSON.stringify(
    item.kind === 'code'
      ? { format: CODE_RESULT_FORMAT, version: 1, student: '', exercise: item.name, source: given.source }
      : {
          format: 'ringside-result',
          version: 1,
          student: '',
          task: studentTaskLink(assignment, item, studentId),
          ...pickAnswerFields(given),
        },
  );
