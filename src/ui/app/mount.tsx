// Mounts the React app. The static placeholder in index.html stays visible until React has a page to show.

import { createRoot } from 'react-dom/client';
import { watchForBlockedForms } from '../browser/frame-sandbox';
import { ErrorBoundary } from '../components/error-boundary';
import { persistForms } from '../state/persist-forms';
import { App } from './app';

export function mountApp(root: HTMLElement): void {
  persistForms();
  watchForBlockedForms();
  createRoot(root).render(
    <ErrorBoundary name="Ringside" look="page">
      <App />
    </ErrorBoundary>,
  );
}
