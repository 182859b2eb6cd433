// Builds the app and the baseline page (limits-page.ts), and measures both in Chromium.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright';
import { build } from 'vite';
import { serve } from '../../../src/cli/serve.mjs';
import { browserLaunchOptions } from '../../find-browser.mjs';
import { root } from '../../install.mjs';
import { startupScripts } from '../startup-scripts';
import { measureInBrowser } from './in-browser';
import type { Series } from './series';

export async function measureInChromium(): Promise<readonly Series[]> {
  const folder = mkdtempSync(join(tmpdir(), 'ringside-bench-'));
  const profile = mkdtempSync(join(tmpdir(), 'ringside-profile-')); // on disk, so that IndexedDB does real I/O
  try {
    const [page, limits] = [join(folder, 'page'), join(folder, 'limits')];
    await build({ root, logLevel: 'error', build: { outDir: page, emptyOutDir: true } });
    await buildLimitsPage(limits);
    const servers = [await serve(page, 0), await serve(limits, 0)];
    const context = await chromium.launchPersistentContext(profile, {
      ...browserLaunchOptions(),
      serviceWorkers: 'block',
    });
    try {
      const [address = '', limitsAddress = ''] = servers.map(({ port }) => `http://localhost:${port}/`);
      return [bundleSizeSeries(page), ...(await measureInBrowser(await context.newPage(), address, limitsAddress))];
    } finally {
      await context.close();
      for (const { close } of servers) close();
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
    rmSync(profile, { recursive: true, force: true });
  }
}

async function buildLimitsPage(outDir: string): Promise<void> {
  const entry = join(root, 'scripts/bench/table/limits-page.ts');
  const lib = { entry, formats: ['es' as const], fileName: () => 'limits.js' };
  await build({ root, configFile: false, logLevel: 'error', build: { outDir, emptyOutDir: true, lib } });
  writeFileSync(join(outDir, 'index.html'), '<!doctype html><script type="module" src="limits.js"></script>');
}

const bundleSizeSeries = (folder: string): Series => ({
  name: 'scripts loaded before the first live view',
  unit: 'kB gzipped',
  per: 'nodes',
  better: 'less',
  points: [{ n: 5, value: startupScripts(folder).gzippedBytes / 1000 }],
  goal: { n: 5, value: 150 },
});
