// Bundles each worker for the browser tests. Otherwise every node would fetch its modules from Vite one by one, which
// dominates test time.
import { dirname, relative, resolve, sep } from 'node:path';
import { build } from 'vite';
import { root } from '../install.mjs';

const WORKER_FILE = /^([^?]+)\?(?:.*&)?worker_file\b/;
/** Matches the URLs of nested workers. After bundling, these must still be in a form that Vite can resolve. */
const WORKER_URL = /\bnew URL\('(\.[^']+)', import\.meta\.url\)/g;
const SELF_URL_PLACEHOLDER = 'ADDRESS_OF_THIS_WORKER';

/** @returns {import('vite').Plugin} */
export function bundledWorkers() {
  return {
    name: 'bundled-workers',
    enforce: 'pre',
    async load(id) {
      const file = WORKER_FILE.exec(id)?.[1];
      // Without an explicit empty source map, Vite generates one larger than the code, and every worker fetches it.
      return file === undefined ? undefined : { code: await bundleWorker(file), map: { mappings: '' } };
    },
  };
}

/** @param {string} file */
async function bundleWorker(file) {
  const built = await build({
    root,
    configFile: false,
    logLevel: 'error',
    plugins: [
      {
        name: 'other-workers',
        enforce: 'pre',
        transform: (code, id) =>
          code.replace(WORKER_URL, (_, path) => {
            const from = relative(dirname(file), resolve(dirname(id), path))
              .split(sep)
              .join('/');
            return `new URL('./${from}', ${SELF_URL_PLACEHOLDER})`;
          }),
      },
    ],
    build: {
      write: false,
      minify: false,
      target: 'es2023',
      modulePreload: false,
      rolldownOptions: { input: file, output: { codeSplitting: false } },
    },
  });
  if (!('output' in built)) throw new Error(`${file} was not built exactly once`);
  return built.output[0].code.replaceAll(SELF_URL_PLACEHOLDER, 'import.meta.url');
}
