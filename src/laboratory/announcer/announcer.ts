// The page's one queue of announcements for screen readers, and the live region that it writes to.
import { useEffect } from 'react';
import { type AnnouncementKind, AnnouncementQueue } from './announcement-queue';

/** Then the text is removed, so that nobody finds an old announcement at the end of the page. */
const KEPT_MS = 5000;

let queue: AnnouncementQueue | undefined;

/** `text` is plain, whole sentences. */
export const announce = (text: string, kind: AnnouncementKind): void => queue?.add(text, kind);

export const clearAnnouncements = (): void => queue?.clear();

/** Announces the text when it appears, and whenever it changes. */
export function useAnnouncement(text: string | undefined, kind: AnnouncementKind): void {
  useEffect(() => announce(text ?? '', kind), [text, kind]);
}

/** Call it before the first render, because screen readers ignore a live region that appears together with its text. */
export function mountAnnouncer(): void {
  const region = document.body.appendChild(document.createElement('div'));
  region.className = 'sr-only top-0';
  region.dataset.testid = 'announcer';
  region.setAttribute('aria-live', 'polite');
  region.setAttribute('aria-atomic', 'true');

  // The text repeats what is on the page. A script that rewrote it, as a translator does, would have it spoken twice.
  const content = region.attachShadow({ mode: 'closed' });
  let previous = '';
  let removal: ReturnType<typeof setTimeout> | undefined;

  queue = new AnnouncementQueue((text) => {
    // Screen readers ignore a text that equals the previous one.
    previous = previous === text ? `${text}\u00a0` : text;
    content.textContent = previous;
    region.dataset.announced = text;

    clearTimeout(removal);
    removal = setTimeout(() => content.replaceChildren(), KEPT_MS);
  });

  for (const type of ['keydown', 'click']) window.addEventListener(type, () => queue?.onUserInput(), true);
}
