// Bundles each worker, and all component tests together. Otherwise the browser would fetch their modules from Vite one
// by one, which dominates test time.
import { globSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { build, normalizePath } from 'vite';
import { root } from '../install.mjs';

const WORKER_FILE = /\?(.*&)?worker_file\b/;
/** The chunks that component tests share. They exist only in memory. */
const CHUNKS = 'src/@chunks';
const COMPONENT_CODE = /\.test\.tsx(\?|$)|\/src\/@chunks\//;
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
  /** @type {ReturnType<typeof bundle> | undefined} */
  let componentTests;

  return {
    name: 'browser-bundles',
    enforce: 'pre',
    resolveId: (id) => (id.startsWith(SHARED) || id.startsWith(`/${CHUNKS}/`) ? id : undefined),
    load(id) {
      if (id.startsWith(SHARED)) return `export * from '${id.slice(SHARED.length)}';`;
      return WORKER_FILE.test(id) || COMPONENT_CODE.test(id) ? '' : undefined;
    },
    // The other plugins see an empty file, because parsing a bundle takes them many times as long as building it.
    transform: {
      order: 'post',
      filter: { id: [WORKER_FILE, COMPONENT_CODE] },
      async handler(_, id) {
        const path = id.replace(/\?.*/, '');
        const url = path.startsWith(`/${CHUNKS}/`) ? path : urlOf(path);
        if (WORKER_FILE.test(id)) return (await bundle([url.slice(1)], false)).get(url);

        componentTests ??= bundle(globSync('src/**/*.test.tsx', { cwd: root }).map(normalizePath), true);
        return (await componentTests).get(url);
      },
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

/**
 * Returns the code of each entry and chunk by its URL.
 * @param {readonly string[]} entries paths from the root
 * @param {boolean} areTests
 */
async function bundle(entries, areTests) {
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
      sourcemap: areTests && 'hidden',
      rolldownOptions: {
        input: Object.fromEntries(entries.map((entry) => [entry, resolve(root, entry)])),
        external: [/^vitest/, /\/theme\.css$/],
        makeAbsoluteExternalsRelative: false,
        output: {
          entryFileNames: '[name]',
          chunkFileNames: `${CHUNKS}/[name].js`,
          // All tests share one chunk, in which a module runs only once a test imports it.
          codeSplitting: areTests && { groups: [{ name: 'common', test: /(?<!\.test\.tsx)$/ }] },
          strictExecutionOrder: areTests,
          comments: false,
          paths: (id) => (id.endsWith('.css') ? '/src/laboratory/theme.css' : SHARED + id),
          sourcemapExcludeSources: true,
          sourcemapPathTransform: (source, map) => resolve(dirname(map), source),
        },
      },
    },
  });
  if (!('output' in built)) throw new Error(`${entries} were not built exactly once`);

  const chunks = built.output.filter((file) => file.type === 'chunk');
  return new Map(
    chunks.map(({ fileName, code, map }) => [
      `/${fileName}`,
      // Vite would generate a missing map and add missing sources. Either is larger than the code.
      { code, map: map ? { ...map, sourcesContent: map.sources.map(() => ' ') } : { mappings: '' } },
    ]),
  );
}
