// Divides a lesson into scenes, each on a new cluster, and computes a scene's settings from the learner's controls.
import { TraceLog } from '#simulator/trace/log/trace-log.ts';
import { BEGINNING, type Binding } from '../formulas/scope';
import { interpolateDeep } from '../formulas/template';
import type { Lesson } from './lesson-schema';
import { controlValue, type LessonTask, type Move } from './task-schema';

/** Returns the indexes of the first and last steps that share the cluster of step `index`. */
export function sceneRange({ steps }: Lesson, index: number): readonly [first: number, last: number] {
  const first = steps.findLastIndex(({ scene }, i) => i <= index && scene !== undefined);
  const next = steps.findIndex(({ scene }, i) => i > index && scene !== undefined);
  return [Math.max(0, first), (next === -1 ? steps.length : next) - 1];
}

/** Combines configs. Later ones override earlier ones. */
export const mergedConfig = (...configs: readonly unknown[]): unknown => Object.assign({}, ...configs);

/** Binds each control's name to its value after these moves. */
export const controlBindings = (task: LessonTask | undefined, moves: readonly Move[]): ReadonlyMap<string, Binding> =>
  new Map(task?.controls.map((control) => [control.name, { kind: 'value', value: controlValue(control, moves) }]));

/** Returns the config of the scene that begins at step `first`, after these moves in that step. */
export function sceneConfig({ config, steps }: Lesson, first: number, moves: readonly Move[]): unknown {
  const { scene, task } = steps[first] ?? {};
  if (scene === undefined) return config;
  const names = controlBindings(task, moves);
  const scope = { trace: new TraceLog(), from: BEGINNING, to: BEGINNING, names, beside: new Map() };
  const chosen = (task?.controls ?? []).map(
    (control) => control.options.find(({ value }) => value === controlValue(control, moves))?.config,
  );
  return mergedConfig(config, interpolateDeep(scene.config, scope), ...chosen);
}
