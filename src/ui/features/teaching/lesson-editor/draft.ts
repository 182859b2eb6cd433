// The lesson being edited: actions recorded from a run and text written by the user. Kept until the page closes.
import { create } from 'zustand';
import type { LessonFile } from '../../../../course/lessons/lesson-schema';

export type StepDefinition = LessonFile['steps'][number];
export type QuestionDefinition = NonNullable<StepDefinition['ask']>;

export const useDraft = create<{ readonly draft: LessonFile | undefined }>()(() => ({ draft: undefined }));

export const changeDraft = (change: (draft: LessonFile) => LessonFile): void =>
  useDraft.setState(({ draft }) => ({ draft: draft && change(draft) }));

export const updateStep = (draft: LessonFile, index: number, changes: Partial<StepDefinition>): LessonFile => ({
  ...draft,
  steps: draft.steps.map((step, i) => (i === index ? { ...step, ...changes } : step)),
});

export function swapWithNextStep({ steps, ...rest }: LessonFile, index: number): LessonFile {
  const [one, other] = [steps[index], steps[index + 1]];
  if (one === undefined || other === undefined) return { ...rest, steps };
  return { ...rest, steps: steps.with(index, other).with(index + 1, one) };
}

/** Appends a step's actions and assertions to the previous step, which keeps its own text. */
export function mergeIntoPreviousStep({ steps, ...rest }: LessonFile, index: number): LessonFile {
  const [before, joined] = [steps[index - 1], steps[index]];
  if (before === undefined || joined === undefined) return { ...rest, steps };
  const both = {
    ...before,
    do: [...(before.do ?? []), ...(joined.do ?? [])],
    confirm: [...(before.confirm ?? []), ...(joined.confirm ?? [])],
  };
  return { ...rest, steps: steps.toSpliced(index - 1, 2, both) };
}

/** Returns the action inside a `begin` wrapper, which only makes a request run in the background. */
const unwrapBeginAction = (action: unknown): object => {
  const given = typeof action === 'object' && action !== null ? action : {};
  return 'begin' in given ? unwrapBeginAction(given.begin) : given;
};

/** Summarises an action, e.g. `put cart "pen" · client phone`. */
export function actionText(action: unknown): string {
  return Object.entries(unwrapBeginAction(action))
    .map(([name, given]) => (given === true ? name : `${name} ${[given].flat().map(argumentText).join(' ')}`))
    .join(' · ');
}

const argumentText = (part: unknown): string => (typeof part === 'string' ? part : JSON.stringify(part));

/** Builds a question about the step's first request that has an `as` name. Returns undefined if there is none. */
export function defaultQuestion({ do: actions = [] }: StepDefinition): QuestionDefinition | undefined {
  for (const action of actions) {
    const request = unwrapBeginAction(action);
    if (!('as' in request)) continue;
    const name = String(request.as);
    const answers = [
      { answer: 'ok', if: `${name}.ok` },
      { answer: 'an error', if: `not ${name}.ok` },
    ];
    return { question: 'What is the result of the request?', answers, because: `{${name}.answered} nodes responded.` };
  }
  return undefined;
}
