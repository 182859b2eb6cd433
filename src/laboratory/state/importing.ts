// Whether the import dialog is writing its keys. The views and the captions behind it wait until it has finished,
// because redrawing them for thousands of puts would take as long as the puts.
import { create } from 'zustand';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';

export const useIsImporting = create<boolean>()(() => false);

/** A cancelled import runs until its requests in flight have ended, and it has restored the lab's speed. */
const runningImports = new Set<{ readonly lab: ObservableLab }>();

export async function runImport<T>(lab: ObservableLab, work: () => Promise<T>): Promise<T> {
  const running = { lab };
  runningImports.add(running);
  try {
    return await work();
  } finally {
    runningImports.delete(running);
  }
}

/** Runs the lab, even a paused one, until its imports have ended. */
export async function finishImports(lab: ObservableLab): Promise<void> {
  while ([...runningImports].some((running) => running.lab === lab)) await lab.runFor(lab.config.replicaTimeoutMs);
}
