// Tells the user's pause and speed from a program's. Only the user's survive a reload: a program that pauses and reloads
// expects the lab to play again, and would otherwise wait forever for its next response.
import type { ObservableLab, Speed } from '../../lab/api/lab-api';

const pausedByUser = new WeakSet<ObservableLab>();
const chosenSpeeds = new WeakMap<ObservableLab, Speed>();

/** If the lab is paused, counts that pause as the user's until the lab plays again. */
export function keepPause(lab: ObservableLab): void {
  if (lab.status().transport !== 'paused' || pausedByUser.has(lab)) return;
  pausedByUser.add(lab);
  const stop = lab.on('status', ({ transport }) => {
    if (transport === 'paused') return;
    pausedByUser.delete(lab);
    stop();
  });
}

export async function pauseAsUser(lab: ObservableLab): Promise<void> {
  await lab.pause();
  keepPause(lab);
}

export const keepSpeed = (lab: ObservableLab, speed: Speed): void => void chosenSpeeds.set(lab, speed);

export function userPlayback(lab: ObservableLab): { readonly speed: Speed; readonly isPaused: boolean } {
  const { speed } = lab.status();
  const isChosen = JSON.stringify(speed) === JSON.stringify(chosenSpeeds.get(lab));
  return { speed: isChosen ? speed : 'auto', isPaused: pausedByUser.has(lab) };
}
