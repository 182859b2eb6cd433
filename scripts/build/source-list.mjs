// Records which files the bundler read, so that a bundle is built again when any of them has changed.
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, relative, resolve } from 'node:path';
import { root } from '../install.mjs';

/** These affect a bundle without being part of it. */
const SETTINGS = ['package.json', 'package-lock.json', 'tsconfig.json', 'scripts/build/program-cache.mjs'];

/** @param {string} path */
function stateOf(path) {
  const stat = statSync(resolve(root, path), { throwIfNoEntry: false });
  return stat === undefined ? 'missing' : `${stat.mtimeMs} ${stat.size}`;
}

/**
 * Writes the list of sources to `listPath`. A file's state is taken before it is read, so an edit during the build counts.
 * @param {string} listPath
 * @returns {import('vite').Plugin}
 */
export function recordSources(listPath) {
  const states = new Map(SETTINGS.map((path) => [path, stateOf(path)]));
  return {
    name: 'record-sources',
    enforce: 'pre',
    load(id) {
      const file = id.replace(/\?.*/, '');
      if (isAbsolute(file)) states.set(relative(root, file), stateOf(file));
    },
    writeBundle() {
      mkdirSync(dirname(listPath), { recursive: true });
      writeFileSync(listPath, JSON.stringify([...states].sort()));
    },
  };
}

/** @param {string} listPath */
export function areSourcesUnchanged(listPath) {
  try {
    /** @type {[path: string, state: string][]} */
    const states = JSON.parse(readFileSync(listPath, 'utf8'));
    return states.every(([path, state]) => stateOf(path) === state);
  } catch {
    return false; // nothing was built yet, or another command is removing the bundle
  }
}
