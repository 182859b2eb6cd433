import { readdirSync, readFileSync } from 'node:fs';
import tailwindcss from '@tailwindcss/vite';
import { playwright } from '@vitest/browser-playwright';
import { defineConfig, type TestProjectConfiguration } from 'vitest/config';
import { findBrowserOfKind, KINDS, type KindName } from './scripts/browsers/browser-kinds.mjs';
import { pageLaunchOptions } from './scripts/browsers/find-browser.mjs';
import { plainProvider } from './scripts/browsers/plain-provider.mjs';
import { browserBundles, RESETTABLE_STORES } from './scripts/test/browser-plugin.mjs';
import { plainExports } from './scripts/test/plain-exports.mjs';
import { TAG_FILTERS } from './scripts/test/stages.mjs';

type Sweeps = 'whole' | 'sample';

const COMMON = {
  // These only catch hangs: on a busy machine a half-minute test can take ten times as long.
  testTimeout: 600_000,
  hookTimeout: 600_000,
  tags: [
    { name: 'long', description: 'Runs in CI, but not in `npm test`.' },
    { name: 'nightly', description: 'Runs in `npm run test:full` and `npm run test:nightly`, but not in CI.' },
  ],
};

const firstSeed = Number(process.env.NIGHTLY_SEED ?? 1);

/** Disk tests that can run in a browser without an automation driver. */
const DISK_TESTS = ['abstract-level', 'backend', 'indexeddb-disk', 'fencing', 'terminate'].map(
  (name) => `src/store/storage/indexeddb/${name}.browser.test.ts`,
);

/** These tests depend on the browser but not on its IndexedDB backend. */
const CLUSTER_TESTS = ['src/{simulator/cluster,simulator/lab,integration}/**/*.browser.test.ts'];

/** Of the driverless browsers, only Firefox lets a test set the storage quota. */
const QUOTA_TEST = 'src/store/storage/indexeddb/quota.browser.test.ts';

/** Resolved once, because the lookup launches the browser. */
const PAGE_BROWSER = pageLaunchOptions();

/** Runs as a separate project because packing and installing is slow. */
const PACKAGE_TEST = 'scripts/suites/package.test.ts';

/** Vitest loads a file and its imports even if the tag filter skips all of its tests. */
function filesSkippedByTag(): string[] {
  const filter = process.argv.find((argument) => argument.startsWith('--tagsFilter='))?.split('=')[1];
  const isSkipped = new Map([
    [TAG_FILTERS.quick, (source: string) => /^\/\/ @module-tag (long|nightly)$/m.test(source)],
    [TAG_FILTERS.long, (source: string) => /^\/\/ @module-tag nightly$/m.test(source) || !/\blong\b/i.test(source)],
    [TAG_FILTERS.nightly, (source: string) => !/nightly/i.test(source)],
  ]).get(filter ?? '');
  if (isSkipped === undefined) return [];

  return ['src', 'scripts', 'examples']
    .flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => `${folder}/${name}`))
    .map((path) => path.replaceAll('\\', '/')) // these become glob patterns
    .filter((path) => /\.test\.tsx?$/.test(path) && isSkipped(readFileSync(path, 'utf8')));
}

function plainProject(name: KindName, include: string[]): TestProjectConfiguration[] {
  // Define the project only when it is selected, because finding a browser takes a second.
  if (!process.argv.includes(name)) return [];
  const kind = findBrowserOfKind(name);
  if (kind === undefined) return [];
  const { provider, commands } = plainProvider(kind);
  return [
    {
      plugins: [browserBundles()],
      worker: { format: 'es' },
      test: {
        name,
        include,
        fileParallelism: false,
        ...COMMON,
        provide: { sweeps: 'sample', firstSeed },
        env: { EXPECTED_BACKEND: KINDS[name].backend },
        browser: {
          enabled: true,
          headless: true,
          screenshotFailures: false,
          provider,
          commands,
          instances: [{ browser: kind.family }],
        },
      },
    },
  ];
}

function nodeProject(name: string, sweeps: Sweeps, include: string[]): TestProjectConfiguration {
  return {
    plugins: [plainExports()],
    resolve: RESETTABLE_STORES,
    test: {
      name,
      environment: 'node',
      include,
      exclude: ['src/**/*.browser.test.ts', PACKAGE_TEST, ...filesSkippedByTag()],
      provide: { sweeps, firstSeed },
      setupFiles: ['src/base/testing/seed-properties.ts', 'src/laboratory/testing/reset-before-file.ts'],
      // Reloading modules for each small test file takes longer than its tests.
      pool: 'threads',
      isolate: false,
      ...COMMON,
    },
  };
}

function browserProject(
  name: string,
  sweeps: Sweeps,
  files: { readonly include: string[]; readonly exclude?: string[] },
): TestProjectConfiguration {
  return {
    plugins: [browserBundles()],
    worker: { format: 'es' },
    test: {
      name,
      ...files,
      provide: { sweeps, firstSeed },
      fileParallelism: false, // one page at a time: the machine may have two cores
      ...COMMON,
      browser: {
        enabled: true,
        headless: true,
        screenshotFailures: false,
        provider: playwright({ launchOptions: PAGE_BROWSER }),
        instances: [{ browser: 'chromium' }],
      },
    },
  };
}

/** This only catches hangs. A wait can include bundling a worker, which takes over ten seconds beside other stages. */
const COMPONENT_WAIT_MS = 90_000;

const componentProject: TestProjectConfiguration = {
  plugins: [browserBundles(), tailwindcss()],
  worker: { format: 'es' },
  oxc: false, // the bundles are already JavaScript, and contain their libraries
  test: {
    name: 'components',
    include: ['src/**/*.test.tsx'],
    exclude: filesSkippedByTag(),
    provide: { sweeps: 'sample', firstSeed },
    fileParallelism: false,
    ...COMMON,
    expect: { poll: { timeout: COMPONENT_WAIT_MS } },
    browser: {
      enabled: true,
      headless: true,
      screenshotFailures: false,
      locators: { exact: false }, // as in the page tests
      provider: playwright({
        launchOptions: PAGE_BROWSER,
        actionTimeout: COMPONENT_WAIT_MS,
        // Vitest scales down a test's frame if it is larger than this.
        contextOptions: { viewport: { width: 1920, height: 1200 } },
      }),
      instances: [{ browser: 'chromium' }],
    },
  },
};

export default defineConfig({
  test: {
    passWithNoTests: false,
    maxWorkers: '100%', // the default leaves one core idle, even on a two-core machine
    projects: [
      nodeProject('node', 'sample', ['src/**/*.test.ts', 'scripts/**/*.test.ts', 'examples/*.test.ts']),
      nodeProject('sweep', 'whole', ['src/**/*.sweep.test.ts']),
      { test: { name: 'package', environment: 'node', include: [PACKAGE_TEST], ...COMMON } },
      { test: { name: 'commands', environment: 'node', include: ['scripts/suites/commands/*.smoke.ts'], ...COMMON } },
      { test: { name: 'orca', environment: 'node', include: ['scripts/suites/orca/*.smoke.ts'], ...COMMON } },
      { test: { name: 'wine', environment: 'node', include: ['scripts/suites/wine/*.smoke.ts'], ...COMMON } },
      browserProject('browser', 'sample', {
        include: ['src/**/*.browser.test.ts'],
        exclude: ['src/store/storage/indexeddb/backend.browser.test.ts', QUOTA_TEST], // these need an on-disk profile
      }),
      componentProject,
      browserProject('twins', 'whole', { include: ['src/**/twins.browser.test.ts'] }),
      ...plainProject('sqlite', DISK_TESTS),
      ...plainProject('firefox', [...DISK_TESTS, QUOTA_TEST, ...CLUSTER_TESTS]),
    ],
  },
});
