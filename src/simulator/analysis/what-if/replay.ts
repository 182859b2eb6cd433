// The two replays behind What if. Both use Compare's player, with its option to wait for repairs and requests.

import type { LabTime } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { runSteps, type Steps } from '#base/maybe-promise.ts';
import { prepareReplay } from '../../lab/runs/replay-sync';
import { endOfRun, type Run } from '../../lab/runs/run-file';
import type { LabEvent } from '../../trace/events/event';
import { MAX_EVENTS, TRACE_LIMITS, TraceLog } from '../../trace/log/trace-log';
import type { Design } from '../comparison/comparison';
import { checkDesign } from '../comparison/designs';
import { type Order, Player } from '../comparison/player';
import { playRun } from '../comparison/run-design';
import { type Ending, endingOf } from './ending';

/** Receives the share of the run that has been replayed. */
type OnProgress = (done: number) => void;

export interface Original {
  readonly order: Order;
  /** How the run ends once its last requests are over. */
  readonly ending: Ending;
}

/** A command of the original that the changed cluster could not apply. */
export interface Skipped {
  /** Its place in the replay: the time of the command before it, or -1. */
  readonly after: LabTime | -1;
  readonly command: Run['commands'][number]['command'];
  readonly reason: string;
}

export interface Changed {
  readonly run: Run;
  readonly skipped: readonly Skipped[];
}

const PROGRESS_STEP = 0.05;

export async function replayOriginal(run: Run, onProgress?: OnProgress): Promise<Original> {
  await prepareReplay(run.settings);
  return runSteps(playOriginal(run, progressReporter(run, onProgress)));
}

function* playOriginal(run: Run, onEvents: (events: readonly LabEvent[]) => void): Steps<Original> {
  const trace = new TraceLog({ ...TRACE_LIMITS, unfolded: MAX_EVENTS });
  const onWindow = (events: readonly LabEvent[]) => {
    trace.append(events);
    onEvents(events);
  };

  const player = yield* Player.open(run, onWindow, { settlesIn: () => trace.latest() });
  const order = yield* player.playAsRecorded();
  yield* player.finishRequests();
  return { order, ending: endingOf(trace) };
}

/** Without an `order`, each command keeps its time, as generated traffic needs. Rejects with a LabError. */
export async function replayChanged(
  run: Run,
  design: Design,
  order: Order | undefined,
  onProgress?: OnProgress,
): Promise<Changed> {
  const check = checkDesign(run, design);
  if (!check.accepted) throw new LabError('bad-config', check.message);
  const { settings } = check;

  await prepareReplay(settings);
  const trial = { design, settings, seed: run.seed, onEvents: progressReporter(run, onProgress), settles: true };
  const { run: played, actions } = await runSteps(playRun(run, order ?? 'recorded', trial));

  const skipped = run.commands.flatMap(({ command }, i): Skipped | [] => {
    const reason = actions[i]?.skipped;
    if (reason === undefined) return [];

    const after = actions.slice(0, i).findLast(({ logged }) => logged)?.logged?.at ?? -1;
    return { after, command, reason };
  });
  return { run: { ...run, commands: played.commands, until: played.until, settings }, skipped };
}

function progressReporter(run: Run, onProgress: OnProgress | undefined) {
  let reported = 0;
  return (events: readonly LabEvent[]): void => {
    const done = Math.min(1, (events.at(-1)?.at ?? 0) / endOfRun(run));
    if (done < reported + PROGRESS_STEP) return;

    reported = done;
    onProgress?.(done);
  };
}
