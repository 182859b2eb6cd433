// Splits the page into chunks. The conductor's and the nodes' workers are bundled together with the page, so that the
// code they have in common is downloaded once. Vite bundles every other worker separately.
import { realpathSync } from 'node:fs';
import { dirname, join, parse } from 'node:path';
import { normalizePath, type Plugin, type Rolldown } from 'vite';

/** Throws if the file has moved, so that the lists below cannot go stale. */
export const moduleId = (path: string): string => normalizePath(realpathSync(join(import.meta.dirname, '../..', path)));

/** Needed for the first render. Each becomes one chunk with its dependencies: many small requests cost more than their bytes. */
export const STARTUP = ['src/ui/main.ts', 'src/ui/state/main-lab.ts', 'src/ui/app/mount.tsx'].map(moduleId);
const CONDUCTOR_WORKER = moduleId('src/lab/conductor-client/conductor.worker.ts');
const CONDUCTOR = moduleId('src/lab/conductor-client/open-in-worker.ts');
const NODE_WORKER = moduleId('src/cluster/node/node.worker.ts');
const CLUSTER_WORKERS = [CONDUCTOR_WORKER, NODE_WORKER];
/** Without hints, the workers would discover these one round trip after another. */
export const WORKER_STARTUP = [...CLUSTER_WORKERS, CONDUCTOR];
/** Fetched on first use. */
const ON_DEMAND = [
  'src/ui/features/course/course-page.tsx',
  'src/ui/features/lessons/built-in-lessons.ts',
  'src/ui/features/file-import/import-dialog.tsx',
  'src/ui/features/course/handout-page.tsx',
  'src/ui/features/file-import/open-files.ts',
  'src/ui/features/merging/debug-conflict-dialog.tsx',
  'src/ui/features/merging/merge-workbench.tsx',
  'src/ui/embed',
  'src/ui/features/coding',
  'src/ui/features/exercises',
  'src/ui/features/assignments',
  'src/ui/features/gradebook',
  'src/ui/features/live-class',
  'src/course/exercises',
  'src/course/grading',
  'src/course/content/exercises',
].map(moduleId);
const UI = moduleId('src/ui');

type Graph = Rolldown.ChunkingContext;

/** Returns `roots` and the modules that they import, directly or not. */
function reachableFrom(graph: Graph, roots: readonly string[], imports: 'static' | 'all'): ReadonlySet<string> {
  const found = new Set(roots);
  for (const id of found) {
    const { importedIds = [], dynamicallyImportedIds = [] } = graph.getModuleInfo(id) ?? {};
    for (const imported of imports === 'all' ? [...importedIds, ...dynamicallyImportedIds] : importedIds)
      found.add(imported);
  }
  return found;
}

/** Everything else that the UI imports lazily is one chunk, which loads right after the first render. */
const isLoadedNext = (graph: Graph, id: string): boolean =>
  (graph.getModuleInfo(id)?.dynamicImporters.some((importer) => importer.startsWith(UI)) ?? false) &&
  ![...STARTUP, ...ON_DEMAND].some((path) => id.startsWith(path));

/**
 * Returns the chunks that a worker may load, each with the test for its modules. The first match wins. They take every
 * module that a worker shares with the page, so a worker never imports a chunk that needs the DOM.
 */
function workerChunks(graph: Graph): Readonly<Record<string, (id: string) => boolean>> {
  const needs = (...roots: readonly string[]) => reachableFrom(graph, roots, 'static');
  const nextRoots = [...reachableFrom(graph, STARTUP, 'all')].filter((id) => isLoadedNext(graph, id));
  const [page, next] = [needs(...STARTUP), needs(...nextRoots)];
  const [launcher, conductor, node] = [needs(CONDUCTOR_WORKER), needs(CONDUCTOR), needs(NODE_WORKER)];
  const anyWorker = reachableFrom(graph, CLUSTER_WORKERS, 'all');
  return {
    // Every file costs each node worker a request, so all shared start-up code is one chunk.
    common: (id) =>
      id === PRELOAD_HELPER ||
      (conductor.has(id) && node.has(id)) ||
      ((conductor.has(id) || node.has(id)) && (page.has(id) || next.has(id))) ||
      launcher.has(id),
    conductor: (id) => conductor.has(id),
    node: (id) => node.has(id),
    validation: (id) => page.has(id) && anyWorker.has(id),
    'next-common': (id) => next.has(id) && anyWorker.has(id),
  };
}

export function pageChunks(): Rolldown.CodeSplittingGroup[] {
  let tests: ReturnType<typeof workerChunks> | undefined;
  return [
    {
      name(id, graph) {
        tests ??= workerChunks(graph);
        return CLUSTER_WORKERS.includes(id) ? null : (Object.entries(tests).find(([, has]) => has(id))?.[0] ?? null);
      },
      includeDependenciesRecursively: false,
      priority: 1,
    },
    ...STARTUP.map((entry) => ({ name: parse(entry).name, test: (id: string) => id === entry })),
    { name: (id, graph) => (isLoadedNext(graph, id) ? 'next' : null) },
  ];
}

const PRELOAD_HELPER = '\0vite/preload-helper.js';
const WORKER_URL = /new URL\('([^']+\.worker\.ts)', import\.meta\.url\)/;

/** Makes the cluster's workers entry points of the page's bundle. */
export const clusterWorkers: Plugin = {
  name: 'cluster-workers',
  apply: 'build',
  enforce: 'pre',
  transform: {
    filter: { code: [WORKER_URL, 'vite:preloadError'] },
    handler(code, id) {
      // Vite's helper needs `window`, and retryable-imports.ts does its job.
      if (id === PRELOAD_HELPER) return { code: 'export const __vitePreload = (load) => load();', map: null };
      const [url = '', path = ''] = WORKER_URL.exec(code) ?? [];
      const worker = normalizePath(join(dirname(id), path));
      if (!CLUSTER_WORKERS.includes(worker)) return null;
      const file = this.emitFile({ type: 'chunk', id: worker, name: parse(worker).name, preserveSignature: 'strict' });
      return { code: code.replace(url, `import.meta.ROLLUP_FILE_URL_${file}`), map: null };
    },
  },
};
