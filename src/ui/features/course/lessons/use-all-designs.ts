// Plays every design of a lesson's task in workers.
import { useEffect, useState } from 'react';
import { thrownMessage } from '../../../../base/lab-error';
import type { BriefResults } from '../../../../course/lessons/narrate-task';
import { startNarrator } from '../../../../course/lessons/narration-client';
import type { Move } from '../../../../course/lessons/task-schema';

/** By the design's position. A text says why the design cannot run. */
type Played = ReadonlyMap<number, BriefResults | string>;

const MAX_WORKERS = 4;

/** The latest task's results, so that returning to the step runs nothing again. */
let latest: { readonly text: string; readonly step: number; played: Played } | undefined;

/** REQUIRES: `designs` keeps its identity while `text` and `step` do. */
export function useAllDesigns(text: string, step: number, designs: readonly Move[]): Played {
  const [played, setPlayed] = useState<Played>(new Map());

  useEffect(() => {
    const task = latest?.text === text && latest.step === step ? latest : { text, step, played: new Map() };
    latest = task;
    setPlayed(task.played);

    const queue = [...designs.entries()].filter(([i]) => !task.played.has(i));
    const count = Math.min(queue.length, MAX_WORKERS, navigator.hardwareConcurrency - 1 || 1);
    const workers = Array.from({ length: count }, startNarrator);
    let isShown = true;

    const work = async (worker: (typeof workers)[number]): Promise<void> => {
      for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
        const [i, design] = next;
        const result = await worker.call('playDesign', text, step, design).catch(thrownMessage);
        if (!isShown) return;

        task.played = new Map(task.played).set(i, result ?? 'The task has no briefs.');
        setPlayed(task.played);
      }
      worker.terminate();
    };
    for (const worker of workers) void work(worker);

    return () => {
      isShown = false;
      for (const worker of workers) worker.terminate();
    };
  }, [text, step, designs]);

  return played;
}
