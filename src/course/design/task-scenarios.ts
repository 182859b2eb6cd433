// The ready design tasks, and the conversion of a teacher's own scenario into one.

import { addTime, usFromMs } from '#base/ids.ts';
import type { Scenario } from '#simulator/analysis/comparison/comparison.ts';
import { endOfRun } from '#simulator/lab/runs/run-file.ts';
import { type DesignTask, designTaskSchema } from './design-task';
import READY_TASKS from './ready-tasks.json' with { type: 'json' };

/** `teaches` is for the teacher: it gives the answer away. */
export const readyTasks = (): readonly { readonly teaches: string; readonly task: DesignTask }[] =>
  READY_TASKS.map(({ teaches, task }) => ({ teaches, task: designTaskSchema.parse(task) }));

/** Longer than two requests with the default timeout, which is the longest that an update takes. */
const DRAIN_MS = 5000;

/**
 * Stops the traffic at the scenario's end and waits for the last responses. Otherwise the requests that happen to be in
 * progress would count as unanswered, and no design could meet a limit on unsuccessful requests.
 */
export function withDrainedEnd(scenario: Scenario): Scenario {
  if ('steps' in scenario) {
    const stop = scenario.steps.some((step) => 'startLoad' in step) ? [{ stopLoad: true as const }] : [];
    return { ...scenario, steps: [...scenario.steps, ...stop, { runFor: DRAIN_MS }] };
  }

  const end = endOfRun(scenario);
  const commands = scenario.commands.map(({ command }) => command);
  const stops = scenario.commands.flatMap(({ at, command }) => {
    if (command.kind !== 'Load') return [];

    const { load, untilStopped, durationMs } = command.plan;
    const isStopped = commands.some((other) => other.kind === 'StopLoad' && other.load === load);
    const isRunning = !isStopped && (untilStopped || at + usFromMs(durationMs) > end);
    return isRunning ? { at: end, command: { kind: 'StopLoad', load } as const } : [];
  });
  const until = addTime(end, usFromMs(DRAIN_MS));
  return { ...scenario, commands: [...scenario.commands, ...stops], until, trace: undefined, shown: undefined };
}
