// The scripts that a browser must fetch before five live nodes are drawn.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

/** Lists the startup scripts of the build in `folder`, with their total gzipped size. */
export function startupScripts(folder: string) {
  const html = readFileSync(join(folder, 'index.html'), 'utf8');
  const listed = (tag: string) =>
    Array.from(html.matchAll(new RegExp(`<(?:${tag})[^>]*"\\./assets/(.+?\\.js)"`, 'g')), ([, file = '']) => file);
  const ofPage = listed('script|link rel="modulepreload"');
  const ofWorkers = listed('link rel="prefetch"');
  const sizes = [...ofPage, ...ofWorkers].map((file) => gzipSync(readFileSync(join(folder, 'assets', file))).length);
  return { ofPage, ofWorkers, gzippedBytes: sizes.reduce((sum, size) => sum + size) };
}
