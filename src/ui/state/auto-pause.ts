// Pauses a lab while the user views history or another run, and resumes it afterwards.
import type { ObservableLab } from '../../lab/api/lab-api';

const autoPaused = new WeakSet<ObservableLab>();
/** Labs with a pending `play()` that their status does not reflect yet. */
const resuming = new WeakSet<ObservableLab>();

/** Pauses a playing lab and marks it for `autoResume`. Call only when leaving this lab's live view. */
export function autoPause(lab: ObservableLab): void {
  if (lab.status().transport !== 'playing' && !resuming.has(lab)) {
    autoPaused.delete(lab);
    return;
  }
  autoPaused.add(lab);
  void lab.pause().catch(() => undefined); // a lab owned by another tab cannot be paused
}

/** Resumes an auto-paused lab, even if its pause is still pending. */
export function autoResume(lab: ObservableLab): void {
  if (!autoPaused.delete(lab)) return;
  resuming.add(lab);
  void lab
    .play()
    .catch(() => undefined) // a lab failure is reported in its status
    .then(() => resuming.delete(lab));
}

export const isAutoPaused = (lab: ObservableLab): boolean => autoPaused.has(lab);

/** Marks a paused lab for `autoResume`, as it was before a reload. */
export const markAutoPaused = (lab: ObservableLab): void => void autoPaused.add(lab);
