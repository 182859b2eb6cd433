// Bundles a file of the command line, as in the package. From source, each of its threads takes seconds to load.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join, parse } from 'node:path';

/** Writes a file such as `src/app/cli/NAME.ts` as `NAME.js` into a folder that stands for the installed package. */
export async function bundleModule(path: string) {
  const root = join(import.meta.dirname, '../../../..');
  const folder = mkdtempSync(join(root, 'node_modules/.ringside-')); // the thread must find tsx
  const { build } = await import('vite');
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    ssr: { noExternal: true },
    build: { ssr: path, outDir: folder, target: 'node26', minify: false },
  });

  const manifest = { name: 'ringside-lab', type: 'module', exports: { './package.json': './package.json' } };
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest));
  return { folder, file: join(folder, `${parse(path).name}.js`), remove: () => rmSync(folder, { recursive: true }) };
}
