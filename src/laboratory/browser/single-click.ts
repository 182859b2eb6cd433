// Ignores the second click of a double click, which would undo or repeat the action.
import type { MouseEvent } from 'react';

/** Returns a click handler that calls `act` on the first click only. For a submit button, omit `act`. */
export const ignoreDoubleClick =
  (act?: () => void) =>
  (event: Pick<MouseEvent, 'detail' | 'preventDefault'>): void => {
    if (event.detail > 1) event.preventDefault();
    else act?.();
  };

const CONTROLS = 'button, a, label, summary';
/** A click in these, or one that opens or closes them, can put something else under the pointer. */
const OVERLAYS = '[role=dialog], [data-dialog-backdrop], [data-sonner-toast]';

interface FirstClick {
  /** A removed element would keep its component's lab in memory. */
  readonly control: WeakRef<Element>;
  readonly text: string;
  readonly isInOverlay: boolean;
}

/**
 * From now on, ignores the second click of a double click in or around a dialog or a notification, unless it lands on
 * the control that got the first. Otherwise it would press whatever has taken that place, such as Cancel.
 */
export function ignoreStrayClicks(): void {
  let first: FirstClick | undefined;

  const onClick = (event: globalThis.MouseEvent): void => {
    if (!(event.target instanceof Element) || event.detail === 0) return; // a key or a program has clicked

    const control = event.target.closest(CONTROLS) ?? event.target;
    const isInOverlay = control.closest(OVERLAYS) !== null;
    // React can keep a button and give it another purpose.
    const text = control.matches('button') ? control.textContent : '';
    if (event.detail === 1 || first === undefined) {
      first = { control: new WeakRef(control), text, isInOverlay };
      return;
    }

    const isSame = control === first.control.deref() && text === first.text;
    if (isSame || !(isInOverlay || first.isInOverlay)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  window.addEventListener('click', onClick, { capture: true });
}
