// Chooses the package's files: the builds, the manual, and every file that the manual links to. The manual has no
// public address to link to instead, and a fixed `files` list in package.json would miss each new link.
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { root } from '../install.mjs';

const WHOLE_FOLDERS = ['dist', 'lib', 'examples'];

/** Writes the .npmignore from which npm packs. */
export function writePackageFileList() {
  const paths = [...manualPaths(), ...WHOLE_FOLDERS.map((folder) => `${folder}/**`)];
  const lines = ['# Written by scripts/build/package-files.mjs.', '*', ...paths.map((path) => `!/${path}`), '*.map'];
  writeFileSync(join(root, '.npmignore'), `${lines.join('\n')}\n`);
}

/** Returns the files that links lead to from the README. A linked folder brings its files, but not its subfolders. */
function manualPaths() {
  const paths = new Set(['README.md']);
  for (const path of paths) {
    if (path.endsWith('.md')) for (const linked of linksOf(path).flatMap(filesAt)) paths.add(linked);
  }
  return paths;
}

/** @param {string} page */
function linksOf(page) {
  const links = readFileSync(join(root, page), 'utf8').matchAll(/(?:\]\(|\b(?:src|href)=")([^)"#\s]+)/g);
  return [...links].map(([, target = '']) => posix.join(posix.dirname(page), target));
}

/** @param {string} path */
function filesAt(path) {
  if (!existsSync(join(root, path))) return []; // a web address; docs.test.ts reports broken links
  if (statSync(join(root, path)).isFile()) return [path];

  const entries = readdirSync(join(root, path), { withFileTypes: true });
  return entries.filter((entry) => entry.isFile()).map(({ name }) => posix.join(path, name));
}
