// Captures the run of a lab on the page. This is apart from the store, so that the run format loads only on demand.
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { captureStoppedRun, type Run, type RunSelection } from '#simulator/lab/runs/run-file.ts';
import { holdClock } from './store';

/** Holds the clock meanwhile, and leaves every other hold or pause as it is. Rejects like `captureRun`. */
export async function capturePageRun(lab: ObservableLab, name?: string, shown?: RunSelection): Promise<Run> {
  const release = holdClock(lab, 'capturing');
  try {
    return await captureStoppedRun(lab, name, shown);
  } finally {
    release();
  }
}
