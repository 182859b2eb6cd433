// Moves, joins, splits, adds and deletes a lesson's steps. An edit that is impossible at `index` returns undefined.

import { escapeTemplate } from '../../formulas/template';
import { MAX_STEPS, type StepFile } from '../lesson-schema';
import { mapStepTexts } from '../step-texts';
import { usesFormulas } from './text-edits';

type Steps = readonly StepFile[];

export const hasTask = ({ act, task, problem }: StepFile): boolean => (act ?? task ?? problem) !== undefined;

/** Whether the action only lets time pass, or names a value. */
export const isPassive = (action: unknown): boolean =>
  ['at', 'advance', 'runFor', 'whenIdle', 'until', 'let', 'stopIf'].some((name) => name in Object(action));

/** The scene and its set-up stay in front. */
export function swapWithNext(steps: Steps, index: number): Steps | undefined {
  const upper = steps[index];
  const lower = steps[index + 1];
  if (upper === undefined || lower === undefined || lower.scene !== undefined) return undefined;
  if (index > 0 && upper.scene === undefined) return steps.toSpliced(index, 2, lower, upper);

  return steps.toSpliced(index, 2, withSetupOf(upper, lower), { ...upper, scene: undefined, setup: undefined });
}

/** The next step takes over the scene and the set-up, on which it may depend. */
export function deleteStep(steps: Steps, index: number): Steps {
  const deleted = steps[index];
  const next = steps[index + 1];
  if (deleted === undefined || next === undefined || next.scene !== undefined) return steps.toSpliced(index, 1);

  return steps.toSpliced(index, 2, withSetupOf(deleted, next));
}

const withSetupOf = ({ scene, setup }: StepFile, step: StepFile): StepFile => ({
  ...step,
  scene,
  setup: concatenate(setup, step.setup),
});

function concatenate<Item>(...lists: (Item[] | undefined)[]): Item[] | undefined {
  const items = lists.flatMap((list) => list ?? []);
  return items.length === 0 ? undefined : items;
}

/** Keeps the actions and texts of both steps, and the view of the later one. */
export function joinWithPrevious(steps: Steps, index: number): Steps | undefined {
  const upper = steps[index - 1];
  const lower = steps[index];
  if (upper === undefined || lower === undefined || lower.scene !== undefined) return undefined;
  if (hasTask(upper) || hasTask(lower) || (upper.ask && lower.ask)) return undefined;

  const literal = !usesFormulas(upper) && !usesFormulas(lower);
  const convert = (step: StepFile) => (step.literal && !literal ? mapStepTexts(step, escapeTemplate) : step);
  const first = convert(upper);
  const second = convert(lower);

  return steps.toSpliced(index - 1, 2, {
    ...first,
    literal,
    ask: first.ask ?? second.ask,
    do: concatenate(first.do, second.setup, second.do),
    say: joinTexts(first.say, second.say),
    more: joinTexts(first.more, second.more) || undefined,
    show: second.show ?? first.show,
    captions: second.captions ? { ...first.captions, ...second.captions } : first.captions,
    confirm: concatenate(first.confirm, second.confirm),
  });
}

const joinTexts = (...texts: (string | undefined)[]): string => texts.filter(Boolean).join(' ');

/** Splits before the action at `at`. The texts and claims stay with the later part, whose outcome they describe. */
export function splitStep(steps: Steps, index: number, at: number): Steps | undefined {
  const step = steps[index];
  if (step === undefined || hasTask(step) || steps.length >= MAX_STEPS) return undefined;

  const { scene, setup, do: actions = [], ...rest } = step;
  const first = { ...textStepLike(step), scene, setup, do: actions.slice(0, at) };
  if (first.do.every(isPassive)) return undefined;

  return steps.toSpliced(index, 1, first, { ...rest, do: actions.slice(at) });
}

/** Inserts a step without actions, which becomes step `index`. */
export function insertTextStep(steps: Steps, index: number): Steps | undefined {
  return steps.length >= MAX_STEPS ? undefined : steps.toSpliced(index, 0, textStepLike(steps[index - 1]));
}

const textStepLike = (step: StepFile | undefined): StepFile => ({
  literal: true,
  say: '',
  show: step?.show && { ...step.show, highlight: undefined },
});

/** Deselects the requests that an edit has deleted, or moved behind the step that shows them. */
export function withoutUnsentSelections(steps: Steps): StepFile[] {
  let earlier = '';

  return steps.map((step) => {
    const { show } = step;
    earlier += JSON.stringify(step);
    if (show?.request === undefined || earlier.includes(`"as":${JSON.stringify(show.request)}`)) return step;

    const stage = show.stage === 'waterfall' ? 'history' : show.stage;
    return { ...step, show: { ...show, stage, request: undefined } };
  });
}

/** Whether the step ends without awaiting its requests. */
export const endsEarly = (step: StepFile): boolean => 'advance' in Object(step.do?.at(-1));

/** The time that the step lets pass after its actions. Undefined if something else decides when it ends. */
export function waitMsOf(step: StepFile): number | undefined {
  const last = Object(step.do?.at(-1));
  const waitMs: unknown = last.runFor ?? last.advance;
  if (typeof waitMs === 'number') return waitMs;
  return hasTask(step) || isPassive(last) ? undefined : 0;
}

/** The step then also awaits its requests. REQUIRES: `waitMsOf(step)` is defined. */
export function withWait(step: StepFile, waitMs: number): StepFile {
  const { do: actions = [] } = step;
  const kept = isPassive(actions.at(-1)) ? actions.slice(0, -1) : actions;
  return { ...step, do: [...kept, { runFor: waitMs }] };
}
