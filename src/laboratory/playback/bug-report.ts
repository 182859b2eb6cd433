// Saves the displayed run as the Share dialog does, without any of its components. Error boundaries load this on demand.

import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { serialiseRun } from '#simulator/lab/runs/run-file.ts';
import { saveJson } from '../browser/download';
import { captureViewState, makeChoice } from '../state/ui-store';
import { capturePageRun } from './capture';

export async function saveBugReport(lab: ObservableLab): Promise<void> {
  makeChoice(); // the report gets the view on display
  const run = await capturePageRun(lab, 'Bug report', captureViewState(lab.trace));
  saveJson(serialiseRun(run), 'ringside-bug-report.json');
}
