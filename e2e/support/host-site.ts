// A site that embeds Ringside. It serves the pages that a test publishes, and the files of reveal.js.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import sirv from 'sirv';
import { ownOrigins } from './test';

export type HostSite = Awaited<ReturnType<typeof startHostSite>>;

export async function startHostSite() {
  const pages: string[] = [];
  const sendRevealFile = sirv(dirname(fileURLToPath(import.meta.resolve('reveal.js'))));
  const server = createServer((request, response) => {
    const page = /^\/page\/(\d+)/.exec(request.url ?? '')?.[1];
    if (page === undefined) sendRevealFile(request, response);
    else response.setHeader('Content-Type', 'text/html; charset=utf-8').end(pages[Number(page)]);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    /** Serves `body` as a page and returns its URL. The default host is cross-site to Ringside's `localhost`. */
    publish(body: string, hostname: '127.0.0.1' | 'localhost' = '127.0.0.1'): string {
      const origin = `http://${hostname}:${port}`;
      ownOrigins.add(origin);
      return `${origin}/page/${pages.push(`<!doctype html><link rel="icon" href="data:,">${body}`) - 1}`;
    },
    close(): void {
      server.close();
      server.closeAllConnections();
    },
  };
}
