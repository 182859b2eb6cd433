// The browsers that can run without an automation driver, and their IndexedDB backends. Chromium uses LevelDB, or
// SQLite behind a feature flag in newer versions. The actual backend is detected from the profile's files.

import { closeSync, existsSync, openSync, readdirSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { findBrowser, isBrowser, pathCandidates } from './find-browser.mjs';

/** @typedef {import('./plain-browser.mjs').BrowserKind} BrowserKind */
/** @typedef {'LevelDB' | 'SQLite'} Backend */
/** @typedef {'chromium' | 'sqlite' | 'firefox'} KindName */

const FIREFOX_NAMES = ['firefox', 'firefox-esr', 'firefox-developer-edition', 'firefox-nightly'];
const FIREFOX_PATHS = [
  '/Applications/Firefox.app/Contents/MacOS/firefox',
  'C:\\Program Files\\Mozilla Firefox\\firefox.exe',
];

const SQLITE_ARGS = ['--enable-features=IdbSqliteBackingStore'];

/** @type {Readonly<Record<KindName, { title: string, backend: Backend }>>} */
export const KINDS = {
  chromium: { title: 'Chromium, IndexedDB on LevelDB', backend: 'LevelDB' },
  sqlite: { title: 'Chromium, IndexedDB on SQLite', backend: 'SQLite' },
  firefox: { title: 'Firefox', backend: 'SQLite' },
};

/**
 * Returns the browser's launch configuration, or undefined if it is not installed.
 * @param {KindName} name
 * @returns {BrowserKind | undefined}
 */
export function findBrowserOfKind(name) {
  const family = name === 'firefox' ? 'firefox' : 'chromium';
  const path = family === 'firefox' ? findFirefox() : findBrowser();
  if (path === undefined) return undefined;
  return { family, path, words: name === 'sqlite' ? SQLITE_ARGS : [] };
}

const findFirefox = () =>
  [...pathCandidates(FIREFOX_NAMES), ...FIREFOX_PATHS].find((path) => isBrowser(path, /Firefox.*\d+\.\d+/));

/**
 * Detects a profile's IndexedDB backend from its files. Returns undefined if it finds neither or both.
 * @param {string} profile
 * @returns {Backend | undefined}
 */
export function detectStorageBackend(profile) {
  const folders = [join(profile, 'Default', 'IndexedDB'), join(profile, 'storage', 'default')];
  const files = folders
    .filter((folder) => existsSync(folder))
    .flatMap((folder) => readdirSync(folder, { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));
  const hasLevel = files.some((path) => /\.indexeddb\.leveldb[\\/]CURRENT$/.test(path));
  const hasSqlite = files.some((path) => /[\\/](IndexedDB|idb)[\\/]/.test(path) && isSqlite(path));
  return hasLevel === hasSqlite ? undefined : hasLevel ? 'LevelDB' : 'SQLite';
}

/** @param {string} path */
function isSqlite(path) {
  const start = Buffer.alloc(15);
  const file = openSync(path, 'r');
  readSync(file, start);
  closeSync(file);
  return start.toString('latin1') === 'SQLite format 3';
}
