// Keeps the replay that Storage or Merkle has brought up to the present, so that the next of them to open continues it
// and does not replay the whole run again.
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { PastInspector } from '#simulator/lab/inspection/past-inspector.ts';

/** A replay is a second copy of the cluster, so an unused one is freed after this time. */
const KEPT_MS = 10 * 60_000;

const standby = new WeakMap<ObservableLab, { readonly inspector: PastInspector; readonly stopWatching: () => void }>();

/** The caller must close the replay, or keep it again. */
export function takeStandbyReplay(lab: ObservableLab): PastInspector | undefined {
  const kept = standby.get(lab);
  standby.delete(lab);
  kept?.stopWatching();
  return kept?.inspector;
}

export function keepStandbyReplay(lab: ObservableLab, inspector: PastInspector): void {
  const free = () => takeStandbyReplay(lab)?.close();
  free();

  const timer = setTimeout(free, KEPT_MS);
  const unsubscribe = lab.on('status', ({ phase }) => phase === 'closed' && free());
  const stopWatching = () => {
    clearTimeout(timer);
    unsubscribe();
  };
  standby.set(lab, { inspector, stopWatching });
  if (lab.status().phase === 'closed') free();
}
