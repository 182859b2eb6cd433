// Lets a program's request set the key, unless the user is working in the form.

import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { onProgramRequest } from '#simulator/lab/browser-session/global-lab.ts';
import { formOf, isFormField } from './clients';
import { MAIN_RUN, useRuns } from './runs';
import { setKey } from './selected-key';
import { useUiStore } from './ui-store';

/** A program can send requests much faster than the page draws. */
const REDRAW_INTERVAL_MS = 250;

let listener: ((key: string) => void) | undefined;

/** Sets the only listener. It gets each key at once, including those that the page has no time to draw. */
export function onProgramKey(listen: typeof listener): void {
  listener = listen;
}

function isFormInUse(): boolean {
  const ui = useUiStore.getState();
  const hasFocus = document.hasFocus() && isFormField(document.activeElement);
  return hasFocus || formOf(ui, ui.client).drafts.get(ui.selectedKey)?.typed === true;
}

/** A cluster that a program has just created is about to become the main one. */
function isDisplayed(lab: ObservableLab): boolean {
  const { runs, shown } = useRuns.getState();
  return (runs.find((run) => run.lab === lab)?.id ?? MAIN_RUN) === shown;
}

/** Lasts until the page closes. */
export function followProgramKeys(): void {
  let waiting: (() => void) | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const showWaitingKey = (): void => {
    const show = waiting;
    waiting = undefined;
    timer = show && setTimeout(showWaitingKey, REDRAW_INTERVAL_MS);
    show?.();
  };

  onProgramRequest((lab, key) => {
    if (!isDisplayed(lab) || isFormInUse()) return;
    listener?.(key);

    // Whatever the user chooses meanwhile comes later than this request.
    const { selectedKey } = useUiStore.getState();
    const isLatest = () => useUiStore.getState().selectedKey === selectedKey && isDisplayed(lab) && !isFormInUse();
    waiting = () => isLatest() && setKey(key, 'move');
    if (timer === undefined) showWaitingKey();
  });
}
