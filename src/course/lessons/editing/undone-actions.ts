// Takes the commands of an Undo out of a draft. The teacher may have moved, joined or corrected the steps since they
// were recorded, so a command is found by what it does: the run's second get of a key is the lesson's second.

import { getOrInsert } from '#base/collections.ts';
import type { LoggedCommand } from '#simulator/cluster/conductor/commands/command.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { commandToSteps } from '../command-to-steps';
import { describeGroup, TICK_US } from '../lesson-from-run';
import type { StepFile } from '../lesson-schema';
import { commandsOf, type Draft, sourceOf, withShorterSource } from './draft';
import { deleteStep, endsEarly, hasTask, waitMsOf, withoutUnsentSelections, withWait } from './step-edits';

export interface ShortenedDraft {
  readonly draft: Draft;
  /** Whether the lesson had all of the undone actions. */
  readonly isComplete: boolean;
}

type Commands = ReadonlyMap<unknown, LoggedCommand>;

/**
 * Returns the draft for the run without its last `count` commands, or undefined if the draft has not recorded those.
 * A step with the teacher's own text loses only its actions.
 */
export function withoutUndoneActions(draft: Draft, run: Run, count: number): ShortenedDraft | undefined {
  const source = sourceOf(draft, run);
  const recorded = commandsOf(run).slice(0, source?.count ?? 0);
  const remaining = commandsOf(run).length - count;
  const first = recorded[remaining];
  if (first === undefined) return undefined;

  const undone = new Set(recorded.slice(remaining));
  const commands = commandsByAction(draft.lesson.steps, recorded);
  const removed = new Set([...commands].flatMap(([action, command]) => (undone.has(command) ? [action] : [])));

  let steps: readonly StepFile[] = draft.lesson.steps;
  let untilUs: number = first.at;
  for (const [index, step] of [...steps.entries()].toReversed()) {
    if (!actionsOf(step).some((action) => removed.has(action))) continue;

    const shortened = withoutActions(step, removed, commands);
    const isDeleted = shortened.do === undefined && isAsRecorded(step, commands);
    // The wait before the last step goes with it.
    untilUs = first.at - (isDeleted && index === steps.length - 1 ? leadInUs(step) : 0);
    steps = isDeleted ? deleteStep(steps, index) : steps.with(index, shortened);
  }

  const { lesson } = draft;
  const edited = removed.size === 0 ? lesson : { ...lesson, steps: withoutUnsentSelections(withAwaitedEnd(steps)) };
  return {
    draft: withShorterSource({ ...draft, lesson: edited }, run, remaining, untilUs),
    isComplete: removed.size === [...undone].flatMap(({ command }) => commandToSteps(command)).length,
  };
}

const actionsOf = ({ setup = [], do: actions = [] }: StepFile): readonly unknown[] => [...setup, ...actions];

/** Returns the command for each action of the last scene that has one. Throws LabError `no-lesson`. */
function commandsByAction(steps: readonly StepFile[], commands: readonly LoggedCommand[]): Commands {
  const sceneStart = steps.findLastIndex(({ scene }) => scene !== undefined);
  const unmatched = new Map<string, unknown[]>();
  for (const action of steps.slice(Math.max(0, sceneStart)).flatMap(actionsOf))
    getOrInsert(unmatched, effectOf(action), () => []).push(action);

  const matched = new Map<unknown, LoggedCommand>();
  for (const logged of commands)
    for (const written of commandToSteps(logged.command)) {
      const action = unmatched.get(effectOf(written))?.shift();
      if (action !== undefined) matched.set(action, logged);
    }
  return matched;
}

/** Leaves out a request's options, such as its name and its context, which the recorder rewrites. */
function effectOf(action: unknown): string {
  const step = Object(Object(action).begin ?? action);
  const op = ['put', 'get', 'delete'].find((name) => name in step);
  return JSON.stringify(op === undefined ? step : [op, step[op]], withSortedFields);
}

const withSortedFields = (_: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
    : value;

const isWait = (action: unknown): boolean => 'runFor' in Object(action) || 'advance' in Object(action);

/** Also removes the wait after each of those actions, and describes the others again if the teacher has not. */
function withoutActions(step: StepFile, removed: ReadonlySet<unknown>, commands: Commands): StepFile {
  const shorten = (actions: unknown[] = []) => {
    const kept = actions.filter(
      (action, i) => !removed.has(action) && !(isWait(action) && removed.has(actions[i - 1])),
    );
    return kept.length === 0 ? undefined : kept;
  };

  const shortened = { ...step, setup: shorten(step.setup), do: shorten(step.do) };
  return step.say === starterText(step, commands) ? { ...shortened, say: starterText(shortened, commands) } : shortened;
}

function starterText({ do: actions = [] }: StepFile, commands: Commands): string {
  const group = [...new Set(actions.flatMap((action) => commands.get(action) ?? []))];
  return group.length === 0 ? '' : describeGroup(group);
}

/** Whether the teacher has written nothing in the step. */
function isAsRecorded(step: StepFile, commands: Commands): boolean {
  const { say, more, ask, captions, scene, setup = [] } = step;
  const hasOwnParts = (more ?? ask ?? captions ?? scene) !== undefined || hasTask(step) || !setup.every(isWait);
  return !hasOwnParts && (say === '' || say === starterText(step, commands));
}

function leadInUs({ setup }: StepFile): number {
  const waitMs: unknown = Object(setup?.at(-1)).runFor;
  return typeof waitMs === 'number' ? Math.round(1000 * waitMs) + TICK_US : 0;
}

/** The last action must await its response, because the step that would have shown it may be gone. */
function withAwaitedEnd(steps: readonly StepFile[]): readonly StepFile[] {
  const index = steps.findLastIndex((step) => step.do !== undefined);
  const last = steps[index];
  const isUnawaited = last !== undefined && (endsEarly(last) || 'begin' in Object(last.do?.at(-1)));
  return isUnawaited ? steps.with(index, withWait(last, waitMsOf(last) ?? 0)) : steps;
}
