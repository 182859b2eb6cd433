// Completes the licenses.md that Vite writes for a build. Vite omits packages that only style sheets, sw.js and
// join.html use, and leaves an entry empty if its package has no licence file.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../install.mjs';

/**
 * @param {string} folder the build's folder
 * @param {readonly string[]} names packages that must have an entry
 */
export function completeLicenses(folder, names = []) {
  const path = join(folder, 'licenses.md');
  const written = readFileSync(path, 'utf8');

  const entries = written.split(/^(?=## \S+ - \d)/m).map((entry) => {
    const [, emptyName] = /^## (\S+) - .*\s*$/.exec(entry) ?? [];
    return emptyName === undefined ? entry : entryFor(emptyName);
  });
  const missing = names.filter((name) => !written.includes(`\n## ${name} - `)).map(entryFor);

  writeFileSync(path, [...entries, ...missing].map((entry) => `${entry.trim()}\n`).join('\n'));
}

/** @param {string} name */
function entryFor(name) {
  const folder = join(root, 'node_modules', name);
  const { version, license, author } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const heading = `## ${name} - ${version} (${license})`;

  const file = readdirSync(folder).find((each) => /^licen[cs]e/i.test(each));
  if (file !== undefined) return `${heading}\n\n${readFileSync(join(folder, file), 'utf8')}`;

  if (!String(license).split(' OR ').includes('MIT'))
    throw new Error(`${name} has no licence file. Add the text of ${license} to scripts/build/licenses.mjs.`);

  return [
    heading,
    'This package declares the MIT licence, but includes no licence file. These are the standard terms.',
    `Copyright (c) ${author?.name ?? (author || `the authors of ${name}`)}`,
    mitTerms(),
  ].join('\n\n');
}

/** The terms are the same in every MIT licence, so they are read from React's. */
function mitTerms() {
  const text = readFileSync(join(root, 'node_modules', 'react', 'LICENSE'), 'utf8');
  return text.slice(text.indexOf('Permission is hereby granted'));
}
