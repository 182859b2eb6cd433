// Keeps a ticked answer true to its step. A prediction records the result for which the answer was ticked, and an edit
// that changes the result is a mistake until the author confirms the answer.

import type { LessonFile } from '../lesson-schema';
import type { Mistake } from '../rehearsal';
import { resultChangeText, type StepResult } from '../step-result';
import { hasConditions, type Question } from './text-edits';

/** The result of each step in the draft's latest run. */
type Played = readonly { readonly result: StepResult }[];

const isTicked = (ask: Question): boolean => !hasConditions(ask) && ask.answers.some((answer) => answer.if === 'true');

/** Records the result of each ticked answer that has none. Returns `lesson` itself if there is no such answer. */
export function withRecordedResults(lesson: LessonFile, played: Played): LessonFile {
  const steps = lesson.steps.map((step, i) => {
    const result = played[i]?.result;
    if (step.ask === undefined || !isTicked(step.ask) || step.ask.result !== undefined || result === undefined)
      return step;
    return { ...step, ask: { ...step.ask, result } };
  });

  return steps.every((step, i) => step === lesson.steps[i]) ? lesson : { ...lesson, steps };
}

export const changedResults = ({ steps }: LessonFile, played: Played): readonly Mistake[] =>
  steps.flatMap(({ ask }, i) => {
    const now = played[i]?.result;
    const change = ask?.result && now && isTicked(ask) ? resultChangeText(ask.result, now) : undefined;
    if (change === undefined) return [];
    return { field: `steps.${i}.ask.result`, message: `${change} Tick the right answer, or confirm this one.` };
  });
