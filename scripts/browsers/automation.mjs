// Opens served pages in Chromium through Playwright, for the benchmarks, the soak test and the screenshots. Each
// function releases what it has opened when `work` ends.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright';
import { serve } from '../../src/simulator/cli/serve.mjs';
import { root } from '../install.mjs';
import { browserLaunchOptions } from './find-browser.mjs';

/** An init script that defines `__name`. tsx inserts calls to this helper into functions that we pass to the page. */
export const DEFINE_NAME = 'globalThis.__name = (named) => named';

/** @type {<T>(work: (folder: string) => Promise<T>) => Promise<T>} */
export const withFolder = async (work) => {
  const folder = mkdtempSync(join(tmpdir(), 'ringside-'));
  return work(folder).finally(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
};

/** @type {<T>(folder: string, work: (address: string) => Promise<T>) => Promise<T>} */
export const withSite = async (folder, work) => {
  const { port, close } = await serve(folder, 0);
  return work(`http://localhost:${port}/`).finally(close);
};

/**
 * Builds and serves a page that runs only the module at `entry` (relative to the repository root).
 * @type {<T>(entry: string, work: (address: string) => Promise<T>) => Promise<T>}
 */
export const withModuleSite = (entry, work) =>
  withFolder(async (outDir) => {
    const { build } = await import('vite');
    const lib = { entry: join(root, entry), formats: [/** @type {const} */ ('es')], fileName: () => 'main.js' };
    await build({ root, configFile: false, logLevel: 'error', build: { outDir, target: 'es2023', lib } });
    writeFileSync(join(outDir, 'index.html'), '<!doctype html><script type="module" src="main.js"></script>');
    return withSite(outDir, work);
  });

/** @type {<T>(work: (browser: import('playwright').Browser) => Promise<T>) => Promise<T>} */
export const withBrowser = async (work) => {
  const browser = await chromium.launch(browserLaunchOptions());
  return work(browser).finally(() => browser.close());
};

/**
 * Uses a new profile on disk, so that IndexedDB does real I/O. Service workers are blocked, because precaching the site
 * would be measured too.
 * @type {<T>(work: (page: import('playwright').Page) => Promise<T>) => Promise<T>}
 */
export const withProfile = (work) =>
  withFolder(async (profile) => {
    const context = await chromium.launchPersistentContext(profile, {
      ...browserLaunchOptions(),
      serviceWorkers: 'block',
    });
    await context.addInitScript(DEFINE_NAME);
    return work(context.pages()[0] ?? (await context.newPage())).finally(() => context.close());
  });
