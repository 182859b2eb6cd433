// Estimates the work of preparing a lesson without playing it. A wait for a condition has no known length, and is left out.
import type { Work } from '#simulator/lab/runs/replay-work.ts';
import { type RepeatedStep, workOfSteps } from '#simulator/lab/scripts/script-work.ts';
import type { Lesson } from './lesson';
import type { Action } from './lesson-actions';
import { sceneConfig, sceneRange } from './scene-config';

/** Throws a LabError if the settings of a scene are invalid. */
export function workOfLesson(lesson: Lesson): Work {
  const scenes = lesson.steps.flatMap(({ scene }, i) => (i === 0 || scene !== undefined ? workOfScene(lesson, i) : []));
  const clusters = 1 + lesson.beside.length;

  return {
    nodes: Math.max(...scenes.map(({ nodes }) => nodes)),
    labMs: clusters * scenes.reduce((sum, { labMs }) => sum + labMs, 0),
    requests: clusters * scenes.reduce((sum, { requests }) => sum + requests, 0),
    exchanges: clusters * scenes.reduce((sum, { exchanges }) => sum + exchanges, 0),
  };
}

function workOfScene(lesson: Lesson, first: number): Work {
  const steps = lesson.steps.slice(first, sceneRange(lesson, first)[1] + 1);
  let latestMs = 0;

  const flatten = (actions: readonly Action[], times: number): readonly RepeatedStep[] =>
    actions.flatMap((action): readonly RepeatedStep[] => {
      if (action.kind === 'at') latestMs = Math.max(latestMs, action.ms);
      if (action.kind === 'advance') return [[{ runFor: action.ms }, times]];
      if (action.kind === 'repeat')
        return flatten(action.actions, times * (typeof action.rounds === 'number' ? action.rounds : 1));
      return action.kind === 'step' ? [[action.step, times]] : [];
    });

  const actions = steps.flatMap((step) => [
    ...step.setup,
    ...(step.task?.controls.flatMap((control) => control.do) ?? []),
    ...step.do,
  ]);
  const repeated = flatten(actions, 1);
  return workOfSteps(sceneConfig(lesson, first, steps[0]?.task?.solution ?? []), [
    ...repeated,
    [{ runFor: latestMs }, 1],
  ]);
}
