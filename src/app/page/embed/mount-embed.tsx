// Mounts an embed: one lesson, exercise or run in another page's frame, without the visitor's own cluster.

import { createRoot } from 'react-dom/client';
import { mountAnnouncer } from '#laboratory/announcer/announcer.ts';
import { currentHash, onHashChange, queryParameter, reloadPage } from '#laboratory/browser/address.ts';
import { watchForBlockedForms } from '#laboratory/browser/frame-sandbox.ts';
import { surviveTranslation } from '#laboratory/browser/page-translation.ts';
import { ignoreStrayClicks } from '#laboratory/browser/single-click.ts';
import { ErrorBoundary } from '#laboratory/components/error-boundary.tsx';
import { ProductsContext } from '#laboratory/context/products.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { PRODUCTS } from '../products';
import { ScreenProviders } from '../screen-providers';
import styles from './embed.css?inline';
import { EmbedApp } from './embed-app';
import { trackVisibility } from './visibility';

export function mountEmbed(root: HTMLElement): void {
  const theme = queryParameter('theme');
  if (theme === 'light' || theme === 'dark') useUiStore.getState().choose({ theme });
  trackVisibility(root);
  letHostPageScroll();
  watchForBlockedForms();
  surviveTranslation();
  ignoreStrayClicks();
  mountAnnouncer();
  // The browser does not reload an iframe when only the fragment of its `src` changes.
  onHashChange(reloadPage);
  createRoot(root).render(
    <ProductsContext value={PRODUCTS}>
      <style>{styles}</style>
      <ErrorBoundary name="Ringside" look="page">
        <ScreenProviders>
          <EmbedApp hash={currentHash()} />
        </ScreenProviders>
      </ErrorBoundary>
    </ProductsContext>,
  );
}

/** Lets the mouse wheel scroll the host page. Panels scroll only while `data-active` is set (see embed.css). */
function letHostPageScroll(): void {
  const createActiveFlagSetter = (isActive: boolean) => () =>
    void document.documentElement.toggleAttribute('data-active', isActive);
  window.addEventListener('focus', createActiveFlagSetter(true));
  window.addEventListener('click', createActiveFlagSetter(true), true); // a tap does not always focus a frame
  window.addEventListener('blur', createActiveFlagSetter(false));
}
