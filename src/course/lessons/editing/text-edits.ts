// Changes a lesson's texts. What the author types appears verbatim, unless the text already uses formulas.

import { nameFromTitle } from '../lesson-from-run';
import type { LessonFile, StepFile } from '../lesson-schema';
import { mapStepTexts } from '../step-texts';

export type Question = NonNullable<StepFile['ask']>;

const MARKUP = /[{}]|\[\[/;

export function usesFormulas(step: StepFile): boolean {
  if (step.literal !== undefined) return !step.literal;

  let hasMarkup = false;
  mapStepTexts(step, (text) => {
    hasMarkup ||= MARKUP.test(text);
    return text;
  });
  return hasMarkup;
}

export const withStepTexts = (step: StepFile, texts: Partial<Pick<StepFile, 'say' | 'more' | 'ask'>>): StepFile => ({
  ...step,
  ...texts,
  literal: !usesFormulas(step),
});

export type LessonTextField = 'title' | 'about' | 'takeaway' | 'try';

export function withLessonText(lesson: LessonFile, field: LessonTextField, text: string): LessonFile {
  switch (field) {
    case 'title': {
      const followsTitle = lesson.name === nameFromTitle(lesson.title);
      return { ...lesson, title: text, name: followsTitle ? nameFromTitle(text) : lesson.name };
    }
    case 'about':
      return { ...lesson, about: text };
    case 'takeaway':
      return { ...lesson, takeaway: text || undefined };
    case 'try': {
      const keepsFormulas = !lesson.literal && /[{}]/.test(lesson.try ?? '') && /[{}]/.test(text);
      return { ...lesson, try: text || undefined, literal: !keepsFormulas };
    }
  }
}

export const EMPTY_ANSWER = { answer: '', if: 'false' };
export const EMPTY_QUESTION: Question = { question: '', answers: [EMPTY_ANSWER, EMPTY_ANSWER] };

/** Whether formulas decide the right answer, rather than the author's tick. */
export const hasConditions = ({ answers }: Question): boolean =>
  answers.some((answer) => answer.if !== 'true' && answer.if !== 'false');

/** Forgets the recorded result, so that the editor records the current one. */
export const withRightAnswer = (ask: Question, right: number): Question => ({
  ...ask,
  result: undefined,
  answers: ask.answers.map((answer, i) => ({ ...answer, if: String(i === right) })),
});
