// Checks a WebSocket's Origin. CORS does not apply to WebSockets, so any site could otherwise connect.
import type { IncomingHttpHeaders } from 'node:http';

export const isLoopback = (host: string): boolean => /^(localhost|127(\.\d+){3}|\[::1\]|::1)$/.test(host);

/**
 * Accepts a page whose origin matches `publicUrl` or the request's Host header. Without `publicUrl`, the host must be a
 * loopback name, which defeats DNS rebinding.
 */
export function isAllowedOrigin({ origin = '', host }: IncomingHttpHeaders, publicUrl: string | undefined): boolean {
  if (!URL.canParse(origin)) return false;
  const page = new URL(origin);
  if (publicUrl === undefined) return page.host === host && isLoopback(page.hostname);
  return page.host === host || page.origin === new URL(publicUrl).origin;
}
