// Mounts an embed: one lesson, exercise or run in another page's frame, without the visitor's own cluster.

import { createRoot } from 'react-dom/client';
import { warnOnBlockedForms } from '../browser/frame-sandbox';
import { useUiStore } from '../state/ui-store';
import styles from './embed.css?inline';
import { EmbedApp } from './embed-app';
import { trackVisibility } from './visibility';

export function mountEmbed(root: HTMLElement): void {
  const theme = new URLSearchParams(window.location.search).get('theme');
  if (theme === 'light' || theme === 'dark') useUiStore.getState().choose({ theme });
  trackVisibility(root);
  shareScrolling();
  warnOnBlockedForms();
  // A host that changes only the fragment of the frame's `src` does not reload the frame.
  window.addEventListener('hashchange', () => window.location.reload());
  createRoot(root).render(
    <>
      <style>{styles}</style>
      <EmbedApp hash={window.location.hash} />
    </>,
  );
}

/** Leaves the wheel to the host page. The rules for panels and for touch are in embed.css. */
function shareScrolling(): void {
  // The timeline would zoom instead. It still does with Ctrl, which a touchpad pinch also sets.
  const hideFromDiagrams = (event: WheelEvent): void => {
    if (!event.ctrlKey) event.stopPropagation();
  };
  window.addEventListener('wheel', hideFromDiagrams, { capture: true, passive: true });
  const setActive = (isActive: boolean) => () => void document.documentElement.toggleAttribute('data-active', isActive);
  window.addEventListener('focus', setActive(true));
  window.addEventListener('click', setActive(true), true); // a tap does not always focus a frame
  window.addEventListener('blur', setActive(false));
}
