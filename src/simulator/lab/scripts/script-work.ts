// Estimates the work of a script without running it.

import { omitUndefined } from '#base/collections.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { DEFAULT_LOAD } from '../api/load-options';
import { requestsIn, type Work, workOf } from '../runs/replay-work';
import { rejectMisplacedOptions } from '../warnings/warnings';
import type { ScriptStep } from './script-steps';

/** The lab time that a step states. Requests and faults take little. */
export function expectedMs(step: ScriptStep): number {
  if ('runFor' in step) return step.runFor;
  return 'load' in step ? (step.load.durationMs ?? DEFAULT_LOAD.durationMs) : 0;
}

export type RepeatedStep = readonly [step: ScriptStep, times: number];

/** Throws LabError `bad-config`. */
export function workOfSteps(config: unknown, steps: readonly RepeatedStep[]): Work {
  rejectMisplacedOptions(config);
  const settings = settingsFrom(config ?? {}, 'in-process');
  const labMs = steps.reduce((sum, [step, times]) => sum + times * expectedMs(step), 0);

  const requestsOf = (step: ScriptStep): number => {
    if (!('load' in step || 'startLoad' in step)) return 1;

    const options = 'load' in step ? step.load : step.startLoad;
    const plan = { ...DEFAULT_LOAD, perSecond: undefined, ...omitUndefined(options) };
    return requestsIn(settings, plan, options.untilStopped ? labMs : Math.min(labMs, plan.durationMs));
  };
  return workOf(
    settings,
    labMs,
    steps.reduce((sum, [step, times]) => sum + times * requestsOf(step), 0),
  );
}

export const workOfScript = ({
  config,
  steps,
}: {
  readonly config?: unknown;
  readonly steps: readonly ScriptStep[];
}): Work =>
  workOfSteps(
    config,
    steps.map((step) => [step, 1]),
  );
