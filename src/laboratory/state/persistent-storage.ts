// Asks the browser not to evict this site's storage, when the page first stores the user's own work. Firefox passes the
// question on to the user, so it is never asked at start-up or in an embed. The browser may refuse.
import { isLoadRequest } from '#base/load-request-ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';

const INPUT_EVENTS = ['click', 'keydown', 'input', 'drop'];

let hasInput = false;
let hasAsked = false;

function askOnce(): void {
  if (hasAsked) return;
  hasAsked = true;
  void navigator.storage?.persist?.().catch(() => undefined);
}

/** Call it when the user's own work is stored. Before their first input, the page is only storing earlier work again. */
export function requestPersistence(): void {
  if (hasInput) askOnce();
}

/** An embed does not call this, and so never asks. */
export function watchForFirstInput(): void {
  const noteInput = (): void => {
    hasInput = true;
  };
  for (const type of INPUT_EVENTS) window.addEventListener(type, noteInput, { capture: true, once: true });
}

/** A write to the stored cluster is the user's own work, also from the console, unless it is generated traffic. */
export function requestPersistenceOnWrite(lab: ObservableLab): void {
  if (lab.executor !== 'workers') return;

  const unsubscribe = lab.on('events', (events) => {
    if (!events.some((event) => event.kind === 'VersionMinted' && !isLoadRequest(event.request))) return;
    unsubscribe();
    askOnce();
  });
}
