// The scripts that a browser must fetch before five live nodes are drawn.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

/** Lists the startup scripts of the build in `folder`, with their total gzipped size. */
export function startupScripts(folder: string) {
  const assets = join(folder, 'assets');
  const named = /<(?:script|link rel="modulepreload")[^>]*"\.\/assets\/(.+?\.js)"/g;
  const ofPage = Array.from(readFileSync(join(folder, 'index.html'), 'utf8').matchAll(named), ([, file = '']) => file);
  const ofWorkers = readdirSync(assets).filter((file) =>
    /^(conductor\.worker|open-in-worker|node\.worker)-.*\.js$/.test(file),
  );
  const sizes = [...ofPage, ...ofWorkers].map((file) => gzipSync(readFileSync(join(assets, file))).length);
  return { ofPage, ofWorkers, gzippedBytes: sizes.reduce((sum, size) => sum + size) };
}
