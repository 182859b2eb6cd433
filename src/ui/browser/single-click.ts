// Ignores the second click of a double click, which would undo or repeat the action.
import type { MouseEvent } from 'react';

/** Returns a click handler that calls `act` on the first click only. For a submit button, omit `act`. */
export const ignoreDoubleClick =
  (act?: () => void) =>
  (event: Pick<MouseEvent, 'detail' | 'preventDefault'>): void => {
    if (event.detail > 1) event.preventDefault();
    else act?.();
  };
