// Checks a WebSocket's Origin. CORS does not apply to WebSockets, so any site could otherwise connect.
import type { IncomingHttpHeaders } from 'node:http';
import { isIP } from 'node:net';

export const isLoopback = (host: string): boolean => /^(localhost|127(\.\d+){3}|\[::1\]|::1)$/.test(host);

/**
 * Accepts a page at `publicUrl`, or at the request's Host if that is known to be this server: loopback or, if there is a
 * `publicUrl`, its name or an IP address. Any other name may have been pointed here by another site (DNS rebinding).
 */
export function isAllowedOrigin({ origin = '', host }: IncomingHttpHeaders, publicUrl: string | undefined): boolean {
  if (!URL.canParse(origin)) return false;
  const page = new URL(origin);
  if (publicUrl === undefined) return page.host === host && isLoopback(page.hostname);

  const published = new URL(publicUrl);
  const isAddress = isIP(page.hostname.replace(/^\[|\]$/g, '')) !== 0;
  const isThisServer = isAddress || isLoopback(page.hostname) || page.hostname === published.hostname;
  return page.origin === published.origin || (page.host === host && isThisServer);
}
