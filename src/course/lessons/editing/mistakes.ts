// Finds the mistakes in a draft that show without playing it, and the field of each.

import type { z } from 'zod';
import { LabError } from '#base/lab-error.ts';
import { pathText } from '#base/text/locator.ts';
import { validateLesson } from '../lesson';
import { type LessonFile, lessonSchema, MAX_STEPS } from '../lesson-schema';
import type { Mistake } from '../rehearsal';
import { hasConditions, type Question } from './text-edits';

export function findMistakes(lesson: LessonFile): readonly Mistake[] {
  const issues = lessonSchema.safeParse(lesson).error?.issues ?? [];
  const inQuestions = lesson.steps.flatMap(({ ask }, i) => (ask ? questionMistakes(ask, `steps.${i}.ask`) : []));

  return [...(issues.length > 0 ? issues.map(schemaMistake) : readerMistakes(lesson)), ...inQuestions];
}

function schemaMistake(issue: z.core.$ZodIssue): Mistake {
  const field = issue.path.join('.');

  if (field === 'steps') return { field, message: `A lesson needs 1 to ${MAX_STEPS} steps.` };
  if (issue.code === 'too_small' && issue.origin === 'string')
    return { field, message: 'Fill in this field.', isBlank: true };
  if (issue.code === 'too_big' && issue.origin === 'string')
    return { field, message: `Shorten this text to ${issue.maximum} characters.` };
  return { field, message: issue.message };
}

/** The reader stops at its first mistake. */
function readerMistakes(lesson: LessonFile): readonly Mistake[] {
  let field = '';

  try {
    validateLesson(lesson, pathText, (path, message) => {
      field = path.join('.');
      throw new LabError('bad-lesson', explain(String(path.at(-1)), message));
    });
    return [];
  } catch (thrown) {
    if (!(thrown instanceof LabError)) throw thrown;
    return [{ field, message: thrown.message }];
  }
}

function explain(name: string, message: string): string {
  if (name === 'if') return `Invalid formula: ${message}. Correct it, or tick the right answer.`;
  if (['say', 'more', 'question', 'answer', 'why', 'because', 'try'].includes(name))
    return `Invalid formula: ${message}. In a text with formulas, write {{ and }} for braces.`;
  return `${message}.`;
}

function questionMistakes(ask: Question, field: string): readonly Mistake[] {
  const texts = ask.answers.map(({ answer }) => answer);
  const mistakes: Mistake[] = texts.flatMap((text, i) => {
    const isRepeated = text !== '' && texts.indexOf(text) < i;
    return isRepeated ? { field: `${field}.answers.${i}.answer`, message: 'Another answer has the same text.' } : [];
  });

  if (!hasConditions(ask) && ask.answers.filter((answer) => answer.if === 'true').length !== 1)
    mistakes.push({ field: `${field}.answers`, message: 'Tick the right answer.', isBlank: true });
  return mistakes;
}
