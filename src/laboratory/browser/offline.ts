// Registers the service worker and offers updates (docs/hosting.md). Loaded after the first render.

import { create } from 'zustand';
import { pageUrl, reloadPage } from './address';
import { buildCacheName, type CacheStatus } from './build-name';
import { IS_EMBED } from './embedding';
import { buildOf } from './redeploy';
import { toast } from './toast';

const UPDATE_TOAST = 'update';

const siteUrl = (): string => new URL('.', pageUrl()).href;

export const useCacheStatus = create<CacheStatus>()(() => ({ cachedBuild: undefined }));

/** Does nothing on the development server or over plain http. Rejects if the browser blocks storage. */
export async function enableOffline(): Promise<void> {
  if (IS_EMBED) return; // in some browsers, a Web Lock would keep the host page out of the back/forward cache

  const build = buildOf(document);
  if (build === undefined || !('serviceWorker' in navigator)) return;
  await retainBuildCache(build);
  if (window.top !== window) return;

  const { serviceWorker } = navigator;
  serviceWorker.addEventListener('message', ({ data }: MessageEvent<CacheStatus>) => {
    useCacheStatus.setState(data);
    if (data.cachedBuild === undefined) reinstallServiceWorker();
  });
  useCacheStatus.subscribe(({ cachedBuild }, previous) => {
    if (cachedBuild === undefined || cachedBuild === build) toast.dismiss(UPDATE_TOAST);
    else if (cachedBuild !== previous.cachedBuild) offerUpdate();
  });
  serviceWorker.addEventListener('controllerchange', () => serviceWorker.controller?.postMessage('status'));
  window.addEventListener('online', checkForUpdate);
  document.addEventListener('visibilitychange', () => document.hidden || checkForUpdate());
  await checkForUpdate();
}

/** Holds a lock that keeps this build's cache until the page closes. The page may load chunks long after an update. */
function retainBuildCache(build: string): Promise<void> {
  const name = buildCacheName(siteUrl(), build);
  return new Promise((resolve, reject) => {
    navigator.locks.request(name, { mode: 'shared' }, () => new Promise(() => resolve())).catch(reject);
  });
}

async function checkForUpdate(): Promise<void> {
  const { serviceWorker } = navigator;
  // Updates fail offline, and the browser may forbid registration. The page works in both cases.
  const found = await serviceWorker.getRegistration().catch(() => undefined);
  const registration = found?.scope === siteUrl() ? found : undefined; // ignore a parent folder's registration
  await (registration?.update() ?? serviceWorker.register('sw.js')).catch(() => undefined);
  // Ask the active worker for its cache status. During an update, wait for `controllerchange` instead, because the
  // active worker may be older than this page.
  if (registration?.installing === null && registration.waiting === null) registration.active?.postMessage('status');
}

/**
 * Refills a deleted cache. Registering a new script URL forces an installation. Unregistering does not, because a
 * browser may revive the old worker while it controls a page. If this fails, the next update check tries again.
 */
function reinstallServiceWorker(): void {
  navigator.serviceWorker.register(`sw.js?reinstall=${Date.now()}`).catch(() => undefined);
}

function offerUpdate(): void {
  toast('A new version of Ringside is available', {
    id: UPDATE_TOAST,
    description: 'This tab keeps the current version until you reload.',
    duration: Number.POSITIVE_INFINITY,
    action: { label: 'Reload', onClick: reloadPage },
    cancel: { label: 'Later', onClick: () => undefined },
  });
}
