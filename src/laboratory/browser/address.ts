// The only module that uses the browser's address and history. src/laboratory/state/routes.ts says what an address means, and
// view-history.ts there decides when a view gets a history entry.

import { onPageHidden } from '#simulator/lab/browser-session/page-hidden.ts';
import { type Entry, HistoryWriter } from './history-writer';
import { repairShortLink } from './short-link';

const writer = new HistoryWriter({
  // Other scripts may have stored a state that is not an object.
  read: () => ({
    hash: repairShortLink(location.hash),
    state: typeof history.state === 'object' ? { ...history.state } : {},
  }),
  write: (how, { hash, state }) => history[`${how}State`](state, '', location.pathname + location.search + hash),
});

const isInBrowser = typeof location !== 'undefined';
if (isInBrowser) {
  window.addEventListener('popstate', () => writer.discard()); // added first, so other listeners read the new entry
  onPageHidden(() => writer.flush());
}

/** The address's fragment with its `#`, or '' if it has none. */
export const currentHash = (): string => writer.read().hash;

export const currentUrl = (): string => location.origin + location.pathname + location.search + currentHash();

/** The absolute URL of the page at `hash`, without this visit's query string. */
export const pageUrl = (hash = ''): string => location.origin + location.pathname + hash;

/**
 * Whether a page of another host is around this frame, so that the browser may keep its storage apart. A page cannot
 * tell which hosts count as one site, so another subdomain counts as another site.
 */
export function isFramedByOtherSite(): boolean {
  try {
    // Without `ancestorOrigins`, only a top page of this origin can be read.
    const origins = [...(location.ancestorOrigins ?? [window.top?.origin])];
    return origins.some((origin) => new URL(origin).hostname !== location.hostname);
  } catch {
    return true; // the origin is hidden
  }
}

export const queryParameter = (name: string): string | undefined =>
  isInBrowser ? (new URLSearchParams(location.search).get(name) ?? undefined) : undefined;

export function removeQueryParameter(name: string): void {
  const url = new URL(location.href);
  url.searchParams.delete(name);
  history.replaceState(history.state, '', url);
}

/** Opens `hash` in a new history entry, as a link does. */
export function navigate(hash: string): void {
  writer.flush();
  location.assign(hash);
}

/** Opens `hash` in place of the current history entry. */
export function redirect(hash: string): void {
  writer.flush();
  location.replace(hash);
}

export function reloadPage(): void {
  writer.flush();
  location.reload();
}

/** Goes back (-1) or forward (1) by one history entry. */
export function traverse(delta: -1 | 1): void {
  writer.flush();
  history.go(delta);
}

/** The data stored with the current history entry. Any release may have written it, so validate it. */
export const entryState = (): Entry['state'] => writer.read().state;

/**
 * Changes the current history entry, or pushes a changed copy of it, without notifying listeners. The fields of `state`
 * are merged into the stored ones, because several features keep data in the same entry.
 */
export const writeEntry = (how: 'push' | 'replace', change: Partial<Entry>): void => writer.write(how, change);

/** Changes the address without opening it. */
export function replaceHash(hash: string): void {
  if (hash !== currentHash()) writeEntry('replace', { hash });
}

/** Calls `listener` after a navigation to another hash. Returns a function that removes the listener. */
export function onHashChange(listener: (previousHash: string) => void): () => void {
  const notify = ({ oldURL }: HashChangeEvent): void => listener(repairShortLink(/#.+/.exec(oldURL)?.[0] ?? ''));
  window.addEventListener('hashchange', notify);
  return () => window.removeEventListener('hashchange', notify);
}

/** Calls `listener` when another history entry becomes current, even one with the same hash. Returns its remover. */
export function onEntryChange(listener: () => void): () => void {
  window.addEventListener('popstate', listener);
  return () => window.removeEventListener('popstate', listener);
}
