// Opens the user's main lab before the UI loads. The lab opens only once, even if React mounts the app again.
import { onLabReplaced, openPageLab, type PageLab } from '#simulator/lab/browser-session/page-lab.ts';
import { onHistoryFailure } from '#simulator/lab/browser-session/restore-history.ts';
import { toast } from '../browser/toast';
import { readMainPlayback } from './workspace-record';

let opening: Promise<PageLab> | undefined;

// Subscribed here because the lab can be replaced from the browser console before the app has mounted.
onLabReplaced((lab) => {
  opening = Promise.resolve({ state: 'open', lab, notice: undefined });
});

// Subscribed here because the history worker can fail before the app has mounted.
onHistoryFailure((message) => toast.error(message, { duration: 20_000, closeButton: true }));

export function openMainLab(onStarted?: () => void): Promise<PageLab> {
  opening ??= openPageLab(undefined, onStarted, readMainPlayback());
  return opening;
}

/** Resolves when the worker that drives the cluster (the conductor) has started or failed, so the UI can load. */
export function waitForConductorStart(): Promise<void> {
  return new Promise((resolve) => {
    openMainLab(resolve).then(
      () => resolve(),
      () => resolve(),
    );
  });
}

/** Makes the next `openMainLab` call open the lab again. */
export function resetMainLab(): void {
  opening = undefined;
}
