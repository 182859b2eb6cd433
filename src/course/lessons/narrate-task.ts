// Fills in the text of a step in which the learner acts, and judges the learner's moves from the trace.

import { addTime, type LabTime } from '#base/ids.ts';
import { checkLimit } from '#simulator/analysis/comparison/limits.ts';
import type { Figures } from '#simulator/trace/traffic/figures.ts';
import { datacentersIn } from '#simulator/trace/traffic/outcomes.ts';
import { getExercise } from '../content/exercises';
import type { GoalResult } from '../exercises/exercise';
import { holds } from '../formulas/claims';
import { figuresSoFar } from '../formulas/evaluate';
import { type FormulaScope, viewAtEnd } from '../formulas/scope';
import { type Control, isActionControl, type LessonTask, type Move } from './task-schema';

export interface NarratedControl extends Omit<Control, 'do'> {
  readonly isAction: boolean;
}

export interface Verdict {
  readonly isMet: boolean;
  /** Why the goal is not met. Empty if it is. */
  readonly text: string;
}

/** How one design fares against a task's briefs. */
export interface BriefResults {
  /** Whether each brief is met, in order. */
  readonly met: readonly boolean[];
  readonly figures: Figures;
}

export interface NarratedTask
  extends Pick<LessonTask, 'isChecked' | 'hints' | 'solution' | 'prompt' | 'note' | 'go' | 'briefs'> {
  readonly controls: readonly NarratedControl[];
  readonly moves: readonly Move[];
  /** Where playback starts: at the latest move if it continued the run, otherwise at the start of the step. */
  readonly playFrom: LabTime;
  /** Undefined before the first move, and while the task's `when` formula is false. */
  readonly verdict: Verdict | undefined;
  /** Undefined unless the task has briefs and a verdict. */
  readonly results: BriefResults | undefined;
}

/** Fills in the placeholders of `text`. `at` defaults to the scope of the whole step. */
export type Render = (text: string, at?: FormulaScope) => string;

export function narrateTask(
  task: LessonTask,
  { moves, playFrom }: Pick<NarratedTask, 'moves' | 'playFrom'>,
  scope: FormulaScope,
  render: Render,
): NarratedTask {
  const renderAtStart = (text: string): string => render(text, { ...scope, to: scope.from });
  const isJudged = moves.length > 0 && (task.when === undefined || holds(task.when, scope));
  return {
    isChecked: task.isChecked,
    solution: task.solution,
    go: task.go,
    briefs: task.briefs,
    prompt: renderAtStart(task.prompt),
    note: task.note && renderAtStart(task.note),
    hints: task.hints.map(renderAtStart),
    controls: task.controls.map((control) => {
      const { do: _actions, ...shown } = control;
      const label = renderAtStart(control.label);
      return { ...shown, label, isAction: isActionControl(control) };
    }),
    moves,
    playFrom,
    verdict: isJudged ? judge(task, scope, render) : undefined,
    results: isJudged ? checkBriefs(task, scope) : undefined,
  };
}

function checkBriefs({ briefs }: LessonTask, scope: FormulaScope): BriefResults | undefined {
  if (briefs === undefined) return undefined;

  const run = { figures: figuresSoFar(scope), datacenters: datacentersIn(viewAtEnd(scope).traffic.periods) };
  const met = briefs.map(
    ({ limits = [], if: formula }) =>
      limits.every((limit) => checkLimit(limit, run).isMet) && (formula === undefined || holds(formula, scope)),
  );
  return { met, figures: run.figures };
}

function judge({ goal, exercise, misses }: LessonTask, scope: FormulaScope, render: Render): Verdict {
  const result = exercise === undefined ? undefined : checkExerciseGoal(exercise, scope);
  if (result?.holds !== false && (goal === undefined || holds(goal, scope))) return { isMet: true, text: '' };
  const miss = misses.find((each) => holds(each.if, scope));
  if (miss !== undefined) return { isMet: false, text: render(miss.say) };
  return { isMet: false, text: result?.holds === false ? result.says : 'This run does not meet the goal.' };
}

function checkExerciseGoal(name: string, scope: FormulaScope): GoalResult | undefined {
  const { trace, from, to } = scope;
  const view = viewAtEnd(scope);
  const { settings } = view.cluster;
  if (settings === undefined) throw new Error('broken invariant: a lesson step ran before its cluster started');
  return getExercise(name).goalOf({
    settings,
    view,
    trace,
    begins: addTime(from, 1),
    events: (filter) => trace.events({ ...filter, to: Math.min(to, filter?.to ?? to) }),
  });
}
