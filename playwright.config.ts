// End-to-end tests: the built page, served as `npm start` serves it, in a real Chromium.
import { defineConfig } from '@playwright/test';
import { pageLaunchOptions } from './scripts/browsers/find-browser.mjs';

export default defineConfig({
  testDir: 'e2e',
  testMatch: '**/*.spec.ts',
  outputDir: 'test-results',
  forbidOnly: true,
  fullyParallel: true, // otherwise the longest file sets the total time
  workers: 3, // fewer leave a core idle while tests wait; with more, every page that plays runs for longer
  retries: 0,
  // These timeouts only catch hangs; a busy machine can be ten times slower.
  timeout: 600_000,
  expect: { timeout: 90_000, toPass: { timeout: 90_000 } },
  reporter: 'list',
  webServer: {
    command: 'node scripts/start.mjs --port 0',
    wait: { stdout: /http:\/\/localhost:(?<RINGSIDE_PORT>\d+)\// }, // Playwright puts the port it reads here into the environment
    timeout: 600_000,
    gracefulShutdown: { signal: 'SIGTERM', timeout: 5_000 },
  },
  use: {
    baseURL: `http://localhost:${process.env.RINGSIDE_PORT}/`,
    browserName: 'chromium',
    headless: true,
    launchOptions: pageLaunchOptions(),
    actionTimeout: 90_000,
    viewport: { width: 1440, height: 900 },
    // Animating at 60 fps uses half a core. Tests that need motion enable it themselves.
    contextOptions: { reducedMotion: 'reduce' },
    // Each context would precache the whole site, and `page.route` cannot see what a service worker serves.
    serviceWorkers: 'block',
    screenshot: 'only-on-failure',
    // Tracing is off because it nearly doubles the run time. Use `--trace on` to debug a failure.
  },
});
