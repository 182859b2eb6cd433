// Definitions that the page and the service worker share.

/**
 * The name of a build's cache, and of the Web Lock that the build's open pages hold. `scope` is the site's folder URL,
 * because several deployments may share one origin.
 */
export const buildCacheName = (scope: string, build: string): string => `ringside/build ${scope} ${build}`;

/** The service worker's response to any message from a page. */
export interface CacheStatus {
  /** The build that can be opened offline; undefined if its cache is missing or incomplete. */
  readonly cachedBuild: string | undefined;
}
