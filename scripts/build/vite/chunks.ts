// Splits the page into chunks. All workers are bundled together with the page, so that the code they have in common is
// built and downloaded once.
import { realpathSync } from 'node:fs';
import { dirname, join, parse } from 'node:path';
import { normalizePath, type Plugin, type Rolldown } from 'vite';

/** Throws if the file has moved, so that the lists below cannot go stale. */
export const moduleId = (path: string): string =>
  normalizePath(realpathSync(join(import.meta.dirname, '../../..', path)));

/** Needed for the first render. Each becomes one chunk with its dependencies: many small requests cost more than their bytes. */
export const STARTUP = ['src/app/main.ts', 'src/laboratory/state/main-lab.ts', 'src/app/page/mount.tsx'].map(moduleId);
const CONDUCTOR_WORKER = moduleId('src/simulator/lab/conductor-client/conductor.worker.ts');
const CONDUCTOR = moduleId('src/simulator/lab/conductor-client/open-in-worker.ts');
const NODE_WORKER = moduleId('src/simulator/cluster/node/node.worker.ts');
const CLUSTER_WORKERS = [CONDUCTOR_WORKER, NODE_WORKER];
const GUARANTEES_WORKER = moduleId('src/simulator/lab/guarantees/guarantees.worker.ts');
/** Without hints, the workers would discover these one round trip after another. */
export const WORKER_STARTUP = [...CLUSTER_WORKERS, CONDUCTOR];
/** Fetched on first use. */
const ON_DEMAND = [
  'src/course/page/overview/course-page.tsx',
  'src/course/page/items',
  'src/laboratory/file-import/import-dialog.tsx',
  'src/course/page/overview/handout-page.tsx',
  'src/laboratory/file-import/open-files.ts',
  'src/app/page/file-openers.ts',
  'src/debugger/page/conflict-page.tsx',
  'src/debugger/page/conflict-form.ts',
  'src/debugger/page/conflict-import.ts',
  'src/debugger/page/open-siblings.ts',
  'src/laboratory/compare',
  'src/laboratory/what-if',
  'src/app/page/embed',
  'src/course/page/coding',
  'src/course/page/problems',
  'src/course/page/lessons/problem-step.tsx',
  'src/course/page/lessons/lesson-summary.tsx',
  'src/course/page/lessons/learner-designs.tsx',
  'src/course/page/lessons/design-space.tsx',
  'src/course/page/exercises',
  'src/course/page/assignments',
  'src/course/page/gradebook',
  'src/course/page/lesson-editor',
  'src/course/page/live-class',
  'src/course/lessons/editing',
  'src/course/exercises',
  'src/course/grading',
  'src/course/content/exercises',
  'docs/semantics.md',
].map(moduleId);
const SOURCE = moduleId('src');
/** The page's code: the laboratory, and the folder `page` of each home above it. */
const PAGE_CODE = /\/src\/(laboratory\/|\w+\/page\/|app\/main\.ts$)/;

type Graph = Pick<Rolldown.ChunkingContext, 'getModuleInfo'>;

const isWorker = (id: string): boolean => id.endsWith('.worker.ts');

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
  (graph
    .getModuleInfo(id)
    ?.dynamicImporters.some((importer) => importer.startsWith(SOURCE) && PAGE_CODE.test(importer)) ??
    false) &&
  ![...STARTUP, ...ON_DEMAND].some((path) => id.startsWith(path));

/**
 * Returns the chunks that a worker may load, each with the test for its modules. They take every module that a worker
 * shares with the page's start-up and `next` chunks, so a worker never imports a chunk that needs the DOM. The first
 * match wins, and each test also matches the imports of its modules, so these chunks cannot form a cycle.
 */
function workerChunks(graph: Graph, workers: readonly string[]): Readonly<Record<string, (id: string) => boolean>> {
  const needs = (...roots: readonly string[]) => reachableFrom(graph, roots, 'static');
  const nextRoots = [...reachableFrom(graph, STARTUP, 'all')].filter((id) => isLoadedNext(graph, id));
  const page = needs(...STARTUP);
  const next = needs(...nextRoots);
  const launcher = needs(CONDUCTOR_WORKER);
  const conductor = needs(CONDUCTOR);
  const node = needs(NODE_WORKER);
  const cluster = reachableFrom(graph, CLUSTER_WORKERS, 'all');
  const guarantees = needs(GUARANTEES_WORKER);
  const anyWorker = reachableFrom(graph, workers, 'all');
  return {
    // Every file costs each node worker a request, so all shared start-up code is one chunk.
    common: (id) =>
      id === PRELOAD_HELPER ||
      (conductor.has(id) && node.has(id)) ||
      ((conductor.has(id) || node.has(id)) && (page.has(id) || next.has(id))) ||
      launcher.has(id),
    conductor: (id) => conductor.has(id),
    node: (id) => node.has(id),
    'page-common': (id) => page.has(id) && anyWorker.has(id),
    // Workers that run on every visit do not load the code that only the other workers need.
    'next-common': (id) => next.has(id) && (cluster.has(id) || guarantees.has(id)),
    'next-tools': (id) => next.has(id) && anyWorker.has(id),
  };
}

const PRELOAD_HELPER = '\0vite/preload-helper.js';
const WORKER_URL = /new URL\('([^']+\.worker\.ts)', import\.meta\.url\)/;

/** Makes every worker an entry point of the page's bundle, and splits the bundle. */
export function pageChunks(): Plugin {
  const workers = new Set<string>();
  let tests: ReturnType<typeof workerChunks> | undefined;
  const groups: Rolldown.CodeSplittingGroup[] = [
    {
      name(id, graph) {
        tests ??= workerChunks(graph, [...workers]);
        return workers.has(id) ? null : (Object.entries(tests).find(([, has]) => has(id))?.[0] ?? null);
      },
      includeDependenciesRecursively: false,
      priority: 1,
    },
    ...STARTUP.map((entry) => ({ name: parse(entry).name, test: (id: string) => id === entry })),
    { name: (id, graph) => (isLoadedNext(graph, id) ? 'next' : null) },
  ];

  return {
    name: 'page-chunks',
    apply: 'build',
    enforce: 'pre',
    config: () => ({ build: { rolldownOptions: { output: { codeSplitting: { groups } } } } }),
    transform: {
      filter: { code: [WORKER_URL, 'vite:preloadError'] },
      handler(code, id) {
        // Vite's helper needs `window`, and retryable-imports.ts does its job.
        if (id === PRELOAD_HELPER) return { code: 'export const __vitePreload = (load) => load();', map: null };

        const emitWorker = (_: string, path: string): string => {
          const worker = normalizePath(join(dirname(id), path));
          const name = parse(worker).name;
          workers.add(worker);
          return `import.meta.ROLLUP_FILE_URL_${this.emitFile({ type: 'chunk', id: worker, name, preserveSignature: 'strict' })}`;
        };
        return { code: code.replaceAll(new RegExp(WORKER_URL, 'g'), emitWorker), map: null };
      },
    },
    generateBundle(_, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
      const problem = findWorkerProblem(chunks, reachableFrom(this, [...workers], 'all'));
      if (problem !== undefined) this.error(problem);
    },
  };
}

type Chunk = Pick<Rolldown.OutputChunk, 'fileName' | 'facadeModuleId' | 'moduleIds' | 'imports' | 'dynamicImports'>;

/** Says why a worker of the bundle would not run. `workerModules` are the modules that the workers' sources import. */
export function findWorkerProblem(chunks: readonly Chunk[], workerModules: ReadonlySet<string>): string | undefined {
  const importsOf = (chunk: Chunk) =>
    chunks.filter(({ fileName }) => chunk.imports.includes(fileName) || chunk.dynamicImports.includes(fileName));
  const entries = chunks.filter(({ facadeModuleId }) => isWorker(facadeModuleId ?? ''));
  for (const chunk of chunks) {
    const entry = importsOf(chunk).find((imported) => entries.includes(imported));
    if (entry !== undefined)
      return `${chunk.fileName} imports the worker entry ${entry.fileName}, so WebKit would evaluate it twice.`;
  }
  for (const entry of entries) {
    const loaded = new Set([entry]);
    for (const chunk of loaded) {
      // Ids that start with \0 are the bundler's helpers.
      const foreign = chunk.moduleIds.find((id) =>
        isWorker(id) ? id !== entry.facadeModuleId : !workerModules.has(id) && !id.startsWith('\0'),
      );
      if (foreign !== undefined)
        return `${entry.fileName} loads ${chunk.fileName}, which contains ${foreign}. That module is the page's or another worker's: change the groups in scripts/build/vite/chunks.ts.`;
      for (const imported of importsOf(chunk)) loaded.add(imported);
    }
  }
  return undefined;
}
