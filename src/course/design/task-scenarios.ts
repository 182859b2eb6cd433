// The ready scenarios of design tasks, and the conversion of a teacher's own scenario into one.
import { type Scenario, validateComparison, validateScenario } from '../../analysis/comparison/comparison';
import { EXPERIMENTS } from '../../analysis/comparison/experiments';
import { addTime, labTime, usFromMs } from '../../base/ids';
import { commandText } from '../../lab/runs/command-text';
import { endOfRun, type Run } from '../../lab/runs/run-file';
import { labTimeText } from '../../trace/text/units';
import { MAX_BRIEF_CHARACTERS } from './design-task';

export interface TaskScenario {
  readonly title: string;
  readonly brief: string;
  readonly scenario: Scenario;
}

const CRASH_AND_PARTITION: TaskScenario = {
  title: 'A crash and a partition',
  brief:
    'Five nodes serve 10 operations a second on 8 keys. n3 crashes after 2 s and restarts 3 s later. Then a partition cuts n1 and n2 off for 5 s, with clients on both sides.',
  scenario: validateScenario({
    steps: [
      { startLoad: { perSecond: 10, durationMs: 13_000, keys: 8, valueBytes: 1, failover: true } },
      { runFor: 2000 },
      { kill: 'n3' },
      { runFor: 3000 },
      { start: 'n3' },
      { partition: [['n1', 'n2']] },
      { runFor: 5000 },
      { heal: [] },
      { runFor: 3000 },
    ],
  }),
};

export const readyScenarios = (): readonly TaskScenario[] => [
  CRASH_AND_PARTITION,
  ...[...EXPERIMENTS.values()].map((file) => {
    const { about = '', scenario } = validateComparison(file);
    return { title: file.title, brief: about, scenario };
  }),
];

/** Longer than two requests with the default timeout, which is the longest that an update takes. */
const DRAIN_MS = 5000;

/**
 * Stops the traffic at the scenario's end and waits for the last responses. Otherwise the requests that happen to be in
 * progress would count as unanswered, and no design could meet a limit on failed requests.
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

/** Lists a run's traffic and faults with their times, as a first draft of the text that students read. */
export function draftBrief(scenario: Scenario): string {
  if ('steps' in scenario) return '';

  const start = scenario.commands[0]?.at ?? labTime(0);
  const lines = faultsAndLoads(scenario).map(
    ({ at, command }) => `At ${labTimeText(at - start)}: ${commandText(command)}.`,
  );
  const text = lines.join('\n');
  return text.length <= MAX_BRIEF_CHARACTERS ? text : text.slice(0, text.lastIndexOf('\n', MAX_BRIEF_CHARACTERS));
}

const faultsAndLoads = ({ commands }: Run) => commands.filter(({ command }) => command.kind !== 'Request');
