// The texts of a step that `literal` applies to: its narration and its question.

import type { ParsedStep } from './lesson-schema';

type StepTexts = Pick<ParsedStep, 'say' | 'more' | 'ask'>;

export function mapStepTexts<Step extends StepTexts>(step: Step, change: (text: string) => string): Step {
  const { say, more, ask } = step;

  return {
    ...step,
    say: change(say),
    more: more && change(more),
    ask: ask && {
      ...ask,
      question: change(ask.question),
      answers: ask.answers.map((each) => ({ ...each, answer: change(each.answer), why: each.why && change(each.why) })),
      because: ask.because && change(ask.because),
      go: ask.go && change(ask.go),
    },
  };
}
