// Mounts the React app. The static shell in index.html stays visible until the lab is open.

import { createRoot } from 'react-dom/client';
import { warnOnBlockedForms } from '../browser/frame-sandbox';
import { persistForms } from '../state/persist-forms';
import { App } from './app';

export function mountApp(root: HTMLElement): void {
  persistForms();
  warnOnBlockedForms();
  createRoot(root).render(<App />);
}
