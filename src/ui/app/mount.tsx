// Mounts the React app. The static placeholder in index.html stays visible until React has a page to show.

import { createRoot } from 'react-dom/client';
import { mountAnnouncer } from '../announcer/announcer';
import { watchForBlockedForms } from '../browser/frame-sandbox';
import { surviveTranslation } from '../browser/page-translation';
import { ignoreStrayClicks } from '../browser/single-click';
import { ErrorBoundary } from '../components/error-boundary';
import { ViewControlsContext } from '../context/view-controls';
import { persistForms } from '../state/persist-forms';
import { requestPersistenceOnWrite, watchForFirstInput } from '../state/persistent-storage';
import { useRuns } from '../state/runs';
import { App } from './app';
import { FEATURE_CONTROLS } from './feature-controls';

export function mountApp(root: HTMLElement): void {
  persistForms();
  watchForFirstInput();
  useRuns.subscribe(({ mainLab }, before) => {
    if (mainLab !== undefined && mainLab !== before.mainLab) requestPersistenceOnWrite(mainLab);
  });
  watchForBlockedForms();
  surviveTranslation();
  ignoreStrayClicks();
  mountAnnouncer();
  createRoot(root).render(
    <ErrorBoundary name="Ringside" look="page">
      <ViewControlsContext value={FEATURE_CONTROLS}>
        <App />
      </ViewControlsContext>
    </ErrorBoundary>,
  );
}
