// Bundles each worker and each file of component tests. Otherwise the browser would fetch their modules from Vite one by
// one, which dominates test time.
import { dirname, relative, resolve } from 'node:path';
import { build, normalizePath } from 'vite';
import { root } from '../install.mjs';

const WORKER_FILE = /\?(.*&)?worker_file\b/;
const COMPONENT_TEST = /\.test\.tsx(\?|$)/;
const WORKER_URL = /\bnew URL\('(\.[^']+)', import\.meta\.url\)/g;
/** Marks a module that re-exports a library, so that a bundle gets the same instance as the test runner. */
const SHARED = '/@shared/';

export const RESETTABLE_STORES = {
  alias: [{ find: /^zustand$/, replacement: resolve(root, 'src/laboratory/testing/resettable-stores.ts') }],
};

/** @param {string} file */
const urlOf = (file) => `/${normalizePath(relative(root, file))}`;

/** @returns {import('vite').Plugin} */
export function browserBundles() {
  return {
    name: 'browser-bundles',
    enforce: 'pre',
    resolveId: (id) => (id.startsWith(SHARED) ? id : undefined),
    load(id) {
      if (id.startsWith(SHARED)) return `export * from '${id.slice(SHARED.length)}';`;
      return WORKER_FILE.test(id) || COMPONENT_TEST.test(id) ? '' : undefined;
    },
    // The other plugins see an empty file, because parsing a bundle takes them many times as long as building it.
    transform: {
      order: 'post',
      filter: { id: [WORKER_FILE, COMPONENT_TEST] },
      handler: (_, id) => bundle(id.replace(/\?.*/, '')),
    },
  };
}

/**
 * Leaves a bundle's workers to be bundled when they start.
 * @type {import('vite').Plugin}
 */
const servedWorkers = {
  name: 'served-workers',
  enforce: 'pre',
  transform: {
    filter: { code: 'import.meta.url' },
    handler: (code, id) => ({
      code: code.replace(WORKER_URL, (_, path) => `'${urlOf(resolve(dirname(id), path))}?worker_file&type=module'`),
      map: null, // every line keeps its number
    }),
  },
};

/** @param {string} file */
async function bundle(file) {
  const built = await build({
    root,
    configFile: false,
    logLevel: 'error',
    plugins: [servedWorkers],
    resolve: RESETTABLE_STORES,
    // The page's build of React. The development build records a stack trace for every element.
    define: { 'process.env.NODE_ENV': '"production"' },
    oxc: { jsx: { development: false } },
    build: {
      write: false,
      minify: false,
      target: 'esnext',
      modulePreload: false,
      reportCompressedSize: false,
      sourcemap: COMPONENT_TEST.test(file) && 'hidden',
      rolldownOptions: {
        input: file,
        external: [/^vitest/, /\/theme\.css$/],
        makeAbsoluteExternalsRelative: false,
        output: {
          codeSplitting: false,
          comments: false,
          paths: (id) => (id.endsWith('.css') ? '/src/laboratory/theme.css' : SHARED + id),
          sourcemapExcludeSources: true,
          sourcemapPathTransform: (source, map) => relative(dirname(file), resolve(dirname(map), source)),
        },
      },
    },
  });
  if (!('output' in built)) throw new Error(`${file} was not built exactly once`);

  // Vite would generate a missing map and add missing sources. Either is larger than the code.
  const [{ code, map }] = built.output;
  return { code, map: map ? { ...map, sourcesContent: map.sources.map(() => ' ') } : { mappings: '' } };
}
