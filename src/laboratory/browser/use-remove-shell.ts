// Removes the static placeholder in index.html once React has a page to show, then starts the deferred loading.

import { useEffect } from 'react';
import { firstPaint, markFirstPaint } from './lazy-component';

// Errors are ignored: offline use is optional, and the help dialog says whether it is available.
firstPaint.then(async () => (await import('./offline')).enableOffline()).catch(() => undefined);

export const hasPlaceholder = (): boolean => document.getElementById('shell') !== null;

export function useRemovePlaceholder(): void {
  useEffect(() => {
    document.getElementById('shell')?.remove();
    markFirstPaint();
  }, []);
}
