// Makes the other ending: replays the user's commands with changed settings in a worker, and opens the result as a lab
// in memory. It only reads the user's lab.

import { hasLoad } from '#simulator/analysis/comparison/comparison.ts';
import type { DesignWorker } from '#simulator/analysis/design-pool/design.worker.ts';
import { createDesignWorker } from '#simulator/analysis/design-pool/design-pool.ts';
import { differencesBetween } from '#simulator/analysis/what-if/differences.ts';
import { endingOf } from '#simulator/analysis/what-if/ending.ts';
import { headWithNumbers } from '#simulator/analysis/what-if/original-labels.ts';
import { designOf, type Plan, planName } from '#simulator/analysis/what-if/plan.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { openPageRun } from '#simulator/lab/browser-session/page-run.ts';
import { branchOf, withoutReloads } from '#simulator/lab/runs/branch.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { connectWorker, type WorkerClient } from '#simulator/lab/workers/worker-rpc.ts';
import { hasTraffic, hasWorkUnderWay, requestsUnderWay } from '#simulator/trace/facts/request-progress.ts';
import { hasSameCommands, type OtherEnding } from '../state/what-if';

export interface Progress {
  readonly signal: AbortSignal;
  /** From 0 to 1. */
  readonly report: (done: number) => void;
}

export const WATCH_ONLY = 'What if is only for watching. Flip to My cluster to act.';

let worker: WorkerClient<DesignWorker> | undefined;

/** Returns the worker for replays. Calling this early saves the first replay the time to start it. */
export function replayWorker(): WorkerClient<DesignWorker> {
  if (worker === undefined || worker.isStopped())
    worker = connectWorker(createDesignWorker(), { label: 'replay', code: 'worker-error' });
  return worker;
}

export const stopReplayWorker = (): void => worker?.terminate();

export const runOf = async (own: ObservableLab): Promise<Run> => withoutReloads(await branchOf(own, own.now()));

const isAtBasis = (ending: OtherEnding, own: ObservableLab): boolean =>
  hasSameCommands(ending, own) && ending.basis.at === own.now();

/** REQUIRES: the clock of `own` is stopped. Rejects with a LabError. The caller must close the ending's lab. */
export async function replayEnding(
  own: ObservableLab,
  plan: Plan,
  previous: OtherEnding | undefined,
  { signal, report }: Progress,
): Promise<OtherEnding> {
  const [commands, at, view] = [own.commandLog().length, own.now(), own.trace.latest()];
  const hasHistory = view.cluster.firstSession === 1;
  const isSettled = hasHistory && !hasWorkUnderWay(view, at);
  // A request that is still under way would be compared with one that is over.
  const isOver = hasHistory && (hasTraffic(view) || requestsUnderWay(view, at).length === 0);
  const shown = isOver ? endingOf(own.trace) : undefined;

  const run = await runOf(own);
  const isOrdered = !hasLoad(run);
  const reportStep = (step: number) => (done: number) => report((step + done) / 3);
  signal.throwIfAborted();
  signal.addEventListener('abort', stopReplayWorker);

  let original = previous !== undefined && isAtBasis(previous, own) ? previous.basis.original : undefined;
  if (isOrdered || shown === undefined) original ??= await replayWorker().call('replayOriginal', run, reportStep(0));
  const mine = shown ?? original?.ending ?? endingOf(own.trace);

  const order = isOrdered ? original?.order : undefined;
  const changed = await replayWorker().call('replayChanged', run, designOf(plan, run), order, reportStep(1));
  signal.removeEventListener('abort', stopReplayWorker);

  const { lab } = await openPageRun(changed.run, {
    executor: 'in-process',
    head: headWithNumbers(mine.versionNumbers),
    refusalOf: () => WATCH_ONLY,
    signal,
    onProgress: (now, until) => reportStep(2)(now / until),
  });

  const { skipped } = changed;
  const differences = differencesBetween({ mine, other: endingOf(lab.trace) }, skipped, plan.changed);
  return { lab, basis: { own, commands, at, isSettled, original }, plan, name: planName(plan), skipped, differences };
}

/** Whether `catchUp` can take the place of another replay. */
export const canCatchUp = (ending: OtherEnding, own: ObservableLab): boolean =>
  isAtBasis(ending, own) || (hasSameCommands(ending, own) && ending.basis.isSettled);

/** Lets as much time pass in the ending as has passed in the user's lab. REQUIRES: the clock of that lab is stopped. */
export async function catchUp(ending: OtherEnding, { report }: Progress): Promise<OtherEnding> {
  const { lab, basis, skipped, plan } = ending;
  const at = basis.own.now();
  if (at === basis.at) return ending;

  const [from, gapUs] = [lab.now(), at - basis.at];
  const stopReporting = lab.on('status', ({ now }) => report((now - from) / gapUs));
  await lab.runFor(gapUs / 1000).finally(stopReporting);

  const endings = { mine: endingOf(basis.own.trace), other: endingOf(lab.trace) };
  const differences = differencesBetween(endings, skipped, plan.changed);
  return { ...ending, basis: { ...basis, at, original: undefined }, differences };
}
