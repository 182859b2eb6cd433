// Runs Vitest's browser tests in a browser that has no automation driver and keeps its profile on disk.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineBrowserProvider } from '@vitest/browser';
import { detectStorageBackend } from './browser-kinds.mjs';
import { startPlainBrowser } from './plain-browser.mjs';

/** The global storage limit in KiB; one origin may use a fifth of it. Small enough for a test to exhaust. */
const PREFERENCES = { 'dom.quotaManager.temporaryStorage.fixedLimit': 5 * 64 * 1024 };

/**
 * @param {import('./plain-browser.mjs').BrowserKind} kind
 * @returns {{ provider: import('vitest/node').BrowserProviderOption, commands: { storedIn: () => string | undefined }
 * }}
 * `storedIn`: a browser command that returns the IndexedDB backend in use
 */
export function plainProvider(kind) {
  const profile = mkdtempSync(join(tmpdir(), 'ringside-profile-'));
  process.once('exit', () => rmSync(profile, { recursive: true, force: true, maxRetries: 5 }));
  /** @type {import('./plain-browser.mjs').PlainBrowser[]} */
  const browsers = [];
  const provider = defineBrowserProvider({
    name: 'plain',
    providerFactory: () => ({
      name: 'plain',
      supportsParallelism: false,
      getCommandsContext: () => ({}),
      openPage: async (_session, url) => {
        await closeAll();
        browsers.push(startPlainBrowser({ ...kind, preferences: PREFERENCES }, profile, url));
      },
      close: closeAll,
    }),
  });
  const commands = {
    storedIn: () => detectStorageBackend(profile),
    // Vitest sets the window's size before each file. These tests draw nothing.
    __vitest_viewport: () => undefined,
  };
  return { provider, commands };

  async function closeAll() {
    for (const browser of browsers.splice(0)) await browser.kill();
  }
}
