/**
 * Calls `save` when the page is hidden or unloaded. A browser may discard a hidden tab without any further event.
 * Returns a function that removes the listeners.
 */
export function onPageHidden(save: () => void): () => void {
  const listening = new AbortController();
  const { signal } = listening;
  /** Some browsers hide a page after `pagehide`, when it has been saved already. */
  let isUnloading = false;
  const onPageHide = (): void => {
    isUnloading = true;
    save();
  };
  const onPageShow = (): void => {
    isUnloading = false;
  };
  window.addEventListener('pagehide', onPageHide, { signal });
  window.addEventListener('pageshow', onPageShow, { signal });
  document.addEventListener('visibilitychange', () => document.hidden && !isUnloading && save(), { signal });
  return () => listening.abort();
}
