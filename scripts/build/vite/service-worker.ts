// Builds sw.js with the list of files to precache, and writes the build's id into its pages (docs/hosting.md).
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build as bundle, type Plugin, type Rolldown } from 'vite';

const ROOT = join(import.meta.dirname, '../../..');
const ICON = 'favicon.svg';
/** The student page of a live class needs its server, so it is never cached. */
const ONLINE_ONLY = 'join.html';

const isCachedPage = (file: Rolldown.OutputAsset | Rolldown.OutputChunk): file is Rolldown.OutputAsset =>
  file.fileName.endsWith('.html') && file.fileName !== ONLINE_ONLY;

export const serviceWorker: Plugin = {
  name: 'service-worker',
  generateBundle: {
    order: 'post',
    async handler(_, output) {
      const pages = Object.values(output).filter(isCachedPage);
      const assets = Object.keys(output).filter((file) => file.startsWith('assets/') && !file.endsWith('.map'));
      const files = [...pages.map(({ fileName }) => fileName), ICON, ...assets.sort()];
      // For assets, hashing the name is enough, because it contains a content hash.
      const hash = createHash('sha256').update(files.join());
      for (const content of [...pages.map(({ source }) => source), readFileSync(join(ROOT, 'public', ICON))])
        hash.update(content);
      const build = hash.digest('hex').slice(0, 16);
      for (const page of pages)
        page.source = String(page.source).replace('<title>', `<meta name="ringside-build" content="${build}" />$&`);
      for (const file of await bundleWorker({ build, files }))
        this.emitFile({
          type: 'asset',
          fileName: file.fileName,
          source: file.type === 'chunk' ? file.code : file.source,
        });
    },
  },
};

/** Bundles the service worker as a classic script, because Firefox ESR does not support module service workers. */
async function bundleWorker(precache: object) {
  const result = await bundle({
    configFile: false,
    root: ROOT,
    logLevel: 'warn',
    define: { PRECACHE: JSON.stringify(precache) },
    build: {
      write: false,
      target: 'es2023',
      sourcemap: true,
      rolldownOptions: {
        input: join(ROOT, 'src/app/page/service-worker/service.worker.ts'),
        checks: { bundlerTimings: false },
        output: { format: 'iife', entryFileNames: 'sw.js' },
      },
    },
  });
  if (!('output' in result)) throw new Error('broken invariant: the service worker has one output');
  return result.output;
}
