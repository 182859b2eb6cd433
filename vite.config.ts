import tailwindcss from '@tailwindcss/vite';
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin, type Rolldown } from 'vite';
import { moduleId, pageChunks, STARTUP, WORKER_STARTUP } from './scripts/build/vite/chunks.ts';
import { retryableImports } from './scripts/build/vite/retryable-imports.ts';
import { serviceWorker } from './scripts/build/vite/service-worker.ts';
import { zodWithoutJsonSchema } from './scripts/build/vite/zod-without-json-schema.ts';

const chunksOf = (bundle: Rolldown.OutputBundle) => Object.values(bundle).filter((file) => file.type === 'chunk');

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

const prebuiltQuickJs = {
  find: /^@jitl\/quickjs-singlefile-mjs-release-sync$/,
  replacement: moduleId('scripts/build/vite/quickjs-variant.ts'),
};

export default defineConfig(({ command }) => ({
  base: './', // the page works from any folder of any static server
  plugins: [
    react(),
    tailwindcss(),
    zodWithoutJsonSchema,
    pageChunks(),
    resourceHints,
    retryableImports([...STARTUP, ...WORKER_STARTUP]),
    serviceWorker,
  ],
  resolve: { alias: command === 'build' ? [prebuiltQuickJs] : [] },
  build: {
    target: 'es2023',
    sourcemap: true,
    license: { fileName: 'licenses.md' },
    chunkSizeWarningLimit: 1200,
    modulePreload: { polyfill: false }, // every browser of the target has it
    rolldownOptions: {
      checks: { bundlerTimings: false },
      // Radix passes each of its functions to `__name`, which would keep the unused ones in the bundle.
      treeshake: { manualPureFunctions: ['__name'] },
      output: {
        // Some static servers have no MIME type for .mjs.
        assetFileNames: ({ names }) => `assets/[name]-[hash].${names[0]?.endsWith('.mjs') ? 'js' : '[ext]'}`,
      },
    },
  },
}));
