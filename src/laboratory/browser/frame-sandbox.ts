// Reports an error when this page is in an iframe whose `sandbox` attribute blocks forms or downloads. Browsers block
// both silently, and the page cannot read that attribute across sites.
import { toast } from './toast';

const DOWNLOAD_START_MS = 1000;

const isFramed = (): boolean => window.parent !== window;

const reportBlocked = (blocked: 'forms' | 'downloads'): void =>
  toast.error(
    `This page is in a frame that blocks ${blocked}. The course page’s author must add “allow-forms allow-downloads” to the frame’s sandbox attribute.`,
    { id: 'frame-sandbox', duration: Number.POSITIVE_INFINITY, closeButton: true },
  );

/** Submits a test form and reports an error if no `submit` event fires, which means that the iframe blocks forms. */
export function reportIfFormsBlocked(): void {
  if (!isFramed()) return;
  const form = document.body.appendChild(document.createElement('form'));
  let isAllowed = false;
  form.onsubmit = (event) => {
    event.preventDefault();
    isAllowed = true;
  };
  form.requestSubmit();
  form.remove();
  if (!isAllowed) reportBlocked('forms');
}

/** Checks for blocked forms on every click of a submit button, including the click that Enter simulates. */
export const watchForBlockedForms = (): void =>
  document.addEventListener('click', ({ target }) => {
    const button = target instanceof Element ? target.closest('button') : null;
    if (button?.type === 'submit' && button.form !== null) reportIfFormsBlocked();
  });

/**
 * Call before starting a download. Calls `onStart` unless a frame blocks the download, which only the Navigation API
 * reveals: no `navigate` event follows.
 */
export function whenDownloadStarts(onStart: () => void): void {
  const { navigation } = window as { navigation?: EventTarget };
  if (!isFramed() || navigation === undefined) onStart();
  else navigation.addEventListener('navigate', onStart, { once: true, signal: AbortSignal.timeout(DOWNLOAD_START_MS) });
}

/** Call before starting a download. Reports an error if it does not start. */
export function warnIfDownloadBlocked(): void {
  const timer = setTimeout(() => reportBlocked('downloads'), DOWNLOAD_START_MS);
  whenDownloadStarts(() => clearTimeout(timer));
}
