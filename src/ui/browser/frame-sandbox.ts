// Reports a frame whose `sandbox` attribute blocks forms or downloads. Browsers block both silently, and a page cannot
// read the attribute of a frame on another site.
import { toast } from './toast';

const DOWNLOAD_START_MS = 1000;

const isFramed = (): boolean => window.parent !== window;

const reportBlocked = (blocked: 'forms' | 'downloads'): void =>
  toast.error(
    `This page is in a frame that blocks ${blocked}. The course page’s author must add “allow-forms allow-downloads” to the frame’s sandbox attribute.`,
    { id: 'frame-sandbox', duration: Number.POSITIVE_INFINITY, closeButton: true },
  );

/** Reports an error if the frame blocks forms. It submits a test form: a blocked one fires no `submit` event. */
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
export const warnOnBlockedForms = (): void =>
  document.addEventListener('click', ({ target }) => {
    const button = target instanceof Element ? target.closest('button') : null;
    if (button?.type === 'submit' && button.form !== null) reportIfFormsBlocked();
  });

/** Call before starting a download. Detects a blocked download by its missing `navigate` event, where supported. */
export function warnIfDownloadBlocked(): void {
  const { navigation } = window as { navigation?: EventTarget };
  if (!isFramed() || navigation === undefined) return;
  const timer = setTimeout(() => reportBlocked('downloads'), DOWNLOAD_START_MS);
  navigation.addEventListener('navigate', () => clearTimeout(timer), { once: true });
}
