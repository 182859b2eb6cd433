import { parse } from 'node:path';
import tailwindcss from '@tailwindcss/vite';
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin, type Rolldown } from 'vite';
import { clusterWorkers, moduleId, pageChunks, STARTUP, WORKER_STARTUP } from './scripts/vite/chunks.ts';
import { retryableImports } from './scripts/vite/retryable-imports.ts';
import { serviceWorker } from './scripts/vite/service-worker.ts';

const chunksOf = (bundle: Rolldown.OutputBundle) => Object.values(bundle).filter((file) => file.type === 'chunk');

/** WebKit evaluates a worker's entry file a second time if another chunk imports it, so the entry must export nothing. */
const checkWorkerEntries = (): Plugin => ({
  name: 'check-worker-entries',
  generateBundle(_, bundle) {
    const chunks = chunksOf(bundle);
    const imported = chunks.flatMap((chunk) => [...chunk.imports, ...chunk.dynamicImports]);
    for (const { facadeModuleId, fileName } of chunks)
      if (facadeModuleId?.endsWith('.worker.ts') && imported.includes(fileName))
        this.error(`A chunk imports the worker entry ${fileName}, so WebKit would evaluate it twice.`);
  },
});

/** Lists the start-up chunks in index.html, so that they load in parallel. */
const resourceHints: Plugin = {
  name: 'resource-hints',
  transformIndexHtml: {
    order: 'post',
    handler(html, { bundle = {} }) {
      const listed = new Set(Object.keys(bundle).filter((file) => html.includes(file)));
      const withImports = (file: string): readonly string[] => {
        if (listed.has(file)) return [];
        listed.add(file);
        const output = bundle[file];
        return [file, ...(output?.type === 'chunk' ? output.imports.flatMap(withImports) : [])];
      };
      const filesOf = (ids: readonly string[]) =>
        ids.flatMap((id) => chunksOf(bundle).find((chunk) => chunk.moduleIds.includes(id))?.fileName ?? []);
      const links = (files: readonly string[], attrs: Readonly<Record<string, string>>) =>
        files.flatMap(withImports).map((file) => ({
          tag: 'link',
          attrs: { ...attrs, crossorigin: true, href: `./${file}` },
          injectTo: 'head' as const,
        }));
      return [
        ...links(filesOf(STARTUP), { rel: 'modulepreload' }),
        ...links(filesOf(WORKER_STARTUP), { rel: 'prefetch', as: 'script' }),
      ];
    },
  },
};

const bundlerOptions = (groups: Rolldown.CodeSplittingGroup[]) => ({
  checks: { bundlerTimings: false },
  output: {
    codeSplitting: { groups },
    // Some static servers have no MIME type for .mjs.
    assetFileNames: ({ names }: Rolldown.PreRenderedAsset) =>
      `assets/[name]-[hash].${names[0]?.endsWith('.mjs') ? 'js' : '[ext]'}`,
  },
});

const sharedQuickJs = {
  find: /^@jitl\/quickjs-singlefile-mjs-release-sync$/,
  replacement: moduleId('scripts/vite/quickjs-variant.ts'),
};

export default defineConfig(({ command }) => ({
  base: './', // the page works from any folder of any static server
  plugins: [
    react(),
    tailwindcss(),
    clusterWorkers,
    checkWorkerEntries(),
    resourceHints,
    retryableImports([...STARTUP, ...WORKER_STARTUP]),
    serviceWorker,
  ],
  resolve: { alias: command === 'build' ? [sharedQuickJs] : [] },
  worker: {
    format: 'es', // workers start workers: only module workers keep `import.meta.url` for that
    plugins: () => [
      checkWorkerEntries(),
      { name: 'strict-entry', options: (options) => ({ ...options, preserveEntrySignatures: 'strict' }) },
    ],
    rolldownOptions: bundlerOptions([
      { name: (id, graph) => (graph.getModuleInfo(id)?.isEntry ? `${parse(id).name}-main` : null) },
    ]),
  },
  build: {
    target: 'es2023',
    sourcemap: true,
    license: { fileName: 'licenses.md' },
    chunkSizeWarningLimit: 1200,
    modulePreload: { polyfill: false }, // every browser of the target has it
    rolldownOptions: bundlerOptions(pageChunks()),
  },
}));
