// The service worker (docs/hosting.md). Each build has its own cache, which is kept while a page of that build is open,
// so a new worker can take over at once without disturbing any page.
import { clientsClaim, type WorkboxPlugin } from 'workbox-core';
import { PrecacheController } from 'workbox-precaching';
import { registerRoute } from 'workbox-routing';
import { buildCacheName, type CacheStatus } from '#laboratory/browser/build-name.ts';

declare const self: ServiceWorkerGlobalScope;
/** Defined by scripts/build/vite/service-worker.ts. File paths are relative to the service worker's scope. */
declare const PRECACHE: { readonly build: string; readonly files: readonly string[] };

const { build, files } = PRECACHE;
const { scope } = self.registration;
const cacheName = buildCacheName(scope, build);
const isContentHashedUrl = (url: string): boolean => url.startsWith(`${scope}assets/`);

/** Fails the install on a half-deployed site: a missing file, another build's page, or HTML in place of a script. */
const onlyThisBuild: WorkboxPlugin = {
  async cacheWillUpdate({ request, response }) {
    const isValid = new URL(request.url).pathname.endsWith('.html')
      ? (await response.clone().text()).includes(build)
      : response.headers.get('Content-Type')?.startsWith('text/html') !== true;
    return response.ok && isValid ? response : null;
  },
};

const precache = new PrecacheController({ cacheName, plugins: [onlyThisBuild] });
precache.precache(files.map((url) => ({ url, revision: isContentHashedUrl(scope + url) ? null : build })));
self.addEventListener('install', () => void self.skipWaiting());
clientsClaim();

// Requests that match no route, such as those of a live class session, go straight to the network.
registerRoute(
  ({ url }) => isContentHashedUrl(url.href),
  ({ request }) => cacheFirst(request),
);
registerRoute(
  ({ url }) => precache.getCacheKeyForURL(url.origin + url.pathname.replace(/\/$/, '/index.html')),
  ({ request, params: cacheKey }) => networkFirst(request, String(cacheKey)),
);

self.addEventListener('message', (event) => {
  event.waitUntil(checkCaches().then((status) => event.source?.postMessage(status)));
});

async function checkCaches(): Promise<CacheStatus> {
  const cached = (await caches.has(cacheName)) ? await (await caches.open(cacheName)).keys() : [];
  if (cached.length < files.length) return { cachedBuild: undefined };
  await deleteUnusedBuilds();
  return { cachedBuild: build };
}

async function deleteUnusedBuilds(): Promise<void> {
  const names = await caches.keys();
  const { held = [] } = await navigator.locks.query();
  // Delete nothing while a newer worker installs or waits: no page uses that worker's cache yet, so it looks unused.
  if (self.registration.installing !== null || self.registration.waiting !== null) return;
  const inUse = new Set([cacheName, ...held.map(({ name }) => name)]);
  for (const name of names)
    if (name.startsWith(buildCacheName(scope, '')) && !inUse.has(name)) await caches.delete(name);
}

/** How long a server may take to respond before the cached page is used. */
const NETWORK_TIMEOUT_MS = 4000;

/** Blocked or corrupt storage counts as a cache miss. */
const cachedResponse = (url: string, options: MultiCacheQueryOptions = {}): Promise<Response | undefined> =>
  caches.match(url, { ...options, ignoreVary: true }).catch(() => undefined);

/** Searches the caches of all builds, because an open page may belong to an older build. */
const cacheFirst = async (request: Request): Promise<Response> => (await cachedResponse(request.url)) ?? fetch(request);

/** Uses the cache only if the server is unreachable, failing or slow. */
async function networkFirst(request: Request, cacheKey: string): Promise<Response> {
  const fromServer = fetch(request, { cache: 'no-cache' });
  const response = await Promise.race([fromServer.catch(() => undefined), networkTimeout()]);
  if (response !== undefined && response.status < 500) return response;
  return (await cachedResponse(cacheKey, { cacheName })) ?? fromServer;
}

/** Never resolves on localhost: a slow local server is only busy, and may have a newer build. */
const networkTimeout = (): Promise<undefined> =>
  new Promise((resolve) => {
    if (location.hostname !== 'localhost') setTimeout(resolve, NETWORK_TIMEOUT_MS);
  });
