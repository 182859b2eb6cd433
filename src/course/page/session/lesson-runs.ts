// Reruns a lesson's scenes with the learner's moves, and advances its runs.
import { addTime, type LabTime } from '#base/ids.ts';
import { IS_EMBED } from '#laboratory/browser/embedding.ts';
import { changeRun, labOf, NOTHING_SAFE, setRunRoute, useRuns } from '#laboratory/state/runs.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { type PreparedLesson, startNarrator } from '../../lessons/narration-client';
import type { Move } from '../../lessons/task-schema';
import type { EffectOf } from './messages';

/** Stays alive between moves, so that a rerun starts at once. */
let narrator: ReturnType<typeof startNarrator> | undefined;

export const stopNarrator = (): void => narrator?.terminate();

/** Returns the story after these moves in the task of `step`. */
export async function withMoves(
  { text, story }: { readonly text: string; readonly story: PreparedLesson },
  step: number,
  moves: readonly Move[],
): Promise<PreparedLesson> {
  if (narrator?.isStopped() !== false) narrator = startNarrator();
  const steps = await narrator.call('attempt', text, step, new Map(story.steps[step]?.moves).set(step, moves));
  return { ...story, steps: story.steps.toSpliced(step, steps.length, ...steps) };
}

/** Replays only up to `at`. The remaining commands execute as the lesson advances. */
export const truncateRun = (run: Run, at: LabTime): Run => ({ ...run, until: addTime(at, 1), trace: undefined });

let advanceQueue: Promise<unknown> = Promise.resolve();

/** Runs the lesson's labs up to and including time `to`. Calls are queued so that repeated clicks cannot overshoot. */
export function advanceRunsTo(
  { run, beside }: { readonly run: string; readonly beside: readonly string[] },
  to: LabTime,
): Promise<ObservableLab | undefined> {
  const reached = advanceQueue.then(async () => {
    const labs = [run, ...beside].flatMap((id) => labOf(id) ?? []);
    await Promise.all(labs.map((lab) => (lab.now() > to ? undefined : lab.runFor((to + 1 - lab.now()) / 1000))));
    return labOf(run);
  });
  advanceQueue = reached.catch(() => undefined);
  // Leaving the lesson closes its labs, which rejects a pending advance.
  return reached.catch((thrown: unknown) => (labOf(run) === undefined ? undefined : Promise.reject(thrown)));
}

/**
 * Saves a lesson's run, or a copy of it, once the user has given it a command or undone one. A reload then returns to
 * the run, or to the lesson's step if the run keeps that address.
 */
export function keepFromNextCommand({ run, keepsAddress }: EffectOf<'KeepRun'>): void {
  const lab = labOf(run);
  if (lab === undefined || IS_EMBED) return;

  const safeCommands = lab.commandLog().length;
  const keepIfChanged = (): void => {
    const isReplaced = labOf(run) !== lab;
    if (!isReplaced && lab.commandLog().length === safeCommands) return;

    for (const stop of subscriptions) stop();
    if (labOf(run) === undefined) return;
    changeRun(run, { isAutosaved: true, safeCommands: isReplaced ? NOTHING_SAFE : safeCommands });
    if (!keepsAddress) setRunRoute(run, '');
  };
  const subscriptions = [
    lab.on('events', keepIfChanged),
    lab.on('status', keepIfChanged),
    useRuns.subscribe(keepIfChanged),
  ];
}
