// Mounts the React app. The static placeholder in index.html stays visible until React has a page to show.

import { createRoot } from 'react-dom/client';
import { mountAnnouncer } from '#laboratory/announcer/announcer.ts';
import { watchForBlockedForms } from '#laboratory/browser/frame-sandbox.ts';
import { surviveTranslation } from '#laboratory/browser/page-translation.ts';
import { ignoreStrayClicks } from '#laboratory/browser/single-click.ts';
import { ErrorBoundary } from '#laboratory/components/error-boundary.tsx';
import { FileHandlersContext } from '#laboratory/context/file-handlers.ts';
import { ProductsContext } from '#laboratory/context/products.ts';
import { persistForms } from '#laboratory/state/persist-forms.ts';
import { requestPersistenceOnWrite, watchForFirstInput } from '#laboratory/state/persistent-storage.ts';
import { followProgramKeys } from '#laboratory/state/program-key.ts';
import { useRuns } from '#laboratory/state/runs.ts';
import { App } from './app';
import { FILE_HANDLERS } from './file-handlers';
import { PRODUCTS } from './products';
import { ScreenProviders } from './screen-providers';

export function mountApp(root: HTMLElement): void {
  persistForms();
  followProgramKeys();
  watchForFirstInput();
  useRuns.subscribe(({ mainLab }, before) => {
    if (mainLab !== undefined && mainLab !== before.mainLab) requestPersistenceOnWrite(mainLab);
  });
  watchForBlockedForms();
  surviveTranslation();
  ignoreStrayClicks();
  mountAnnouncer();
  createRoot(root).render(
    <ProductsContext value={PRODUCTS}>
      <ErrorBoundary name="Ringside" look="page">
        <ScreenProviders>
          <FileHandlersContext value={FILE_HANDLERS}>
            <App />
          </FileHandlersContext>
        </ScreenProviders>
      </ErrorBoundary>
    </ProductsContext>,
  );
}
