// A copy of the build under a base path, on a server that tests can stop, break and redeploy.
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { staticFileHandler } from '#simulator/cli/static-files.mjs';
import { dist } from '../../scripts/build.mjs';
import { ownOrigins } from './test';

const BASE = 'courses/db 101';

export type DeployedSite = Awaited<ReturnType<typeof deploySite>>;

/** Copies the build to `folder`. Prefixes the build id and asset names with `version`, so that they all look new. */
function writeBuild(folder: string, version: string): void {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(join(folder, 'assets'), { recursive: true });
  const pages = readdirSync(dist).filter((name) => name.endsWith('.html'));
  const assets = readdirSync(join(dist, 'assets')).filter((name) => !name.endsWith('.map'));
  const [, build] = /name="ringside-build" content="(\w+)"/.exec(readFileSync(join(dist, 'index.html'), 'utf8')) ?? [];
  const names = new RegExp([build, ...assets].join('|'), 'g');
  const rename = (text: string) => text.replace(names, `${version}-$&`);
  for (const file of [...pages, 'sw.js', 'favicon.svg', ...assets.map((name) => `assets/${name}`)])
    writeFileSync(join(folder, rename(file)), rename(readFileSync(join(dist, file), 'latin1')), 'latin1');
}

/** Deploys version `v1`. HTTP caching is disabled, because it would hide gaps in the service worker's cache. */
export async function deploySite() {
  const root = mkdtempSync(join(tmpdir(), 'ringside-site-'));
  const folder = join(root, BASE);
  writeBuild(folder, 'v1');
  const sendFile = staticFileHandler(root);
  let listener = sendFile;
  const server = createServer((request, response) => {
    const setHeader = response.setHeader.bind(response);
    response.setHeader = (name, value) => setHeader(name, /^cache-control$/i.test(name) ? 'no-store' : value);
    listener(request, response.setHeader('Cache-Control', 'no-store'));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  ownOrigins.add(origin);
  const stop = () => server.close().closeAllConnections();
  return {
    address: encodeURI(`${origin}/${BASE}/`),
    folder,
    /** Replaces the site, deleting the earlier version's files as a rebuild does. */
    deploy: (version: string) => writeBuild(folder, version),
    respondWith(replacement: RequestListener) {
      listener = replacement;
    },
    stop,
    remove() {
      stop();
      rmSync(root, { recursive: true });
    },
  };
}
