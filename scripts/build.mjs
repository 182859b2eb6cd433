// Builds dist/ with Vite. `ensureBuild` and `--if-changed` skip the build when no source has changed.
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { completeLicenses } from './build/licenses.mjs';
import { isMainModule, requirePackages, root } from './install.mjs';

const SOURCES = [
  'index.html',
  'vite.config.ts',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'scripts/build.mjs',
  'scripts/build/licenses.mjs',
  'scripts/build/vite',
  'src',
  'public',
  'docs/semantics.md',
];

/** Names of files and folders that only tests use. Editing them needs no rebuild. */
const TEST_ONLY = /\.test\.tsx?$|^(testing|fixtures|transcripts)$/;

/** Packages imported by style sheets, which do not appear in source maps. */
const STYLE_PACKAGES = ['tailwindcss', '@fontsource-variable/inter', '@fontsource-variable/jetbrains-mono'];

export const dist = join(root, 'dist');

/** Builds the page if a source has changed since the last build. Returns false if the build fails. */
export function ensureBuild() {
  return ['index.html', 'join.html'].every((page) => isNewerThanSources(join(dist, page))) || build();
}

/** @param {string} built */
export function isNewerThanSources(built) {
  const builtMs = statSync(built, { throwIfNoEntry: false })?.mtimeMs;
  return builtMs !== undefined && listSources().every(({ stat }) => stat.mtimeMs < builtMs);
}

function build() {
  console.log('Building the page (vite build) …');
  const started = new Date();
  const vite = join(root, 'node_modules', 'vite', 'bin', 'vite.js');
  for (const config of ['vite.config.ts', 'scripts/build/vite/student.config.ts']) {
    const run = spawnSync(process.execPath, [vite, 'build', '--config', config, '--logLevel', 'warn'], {
      cwd: root,
      env: { ...process.env, NODE_ENV: 'production' }, // Vitest's `test` would leave a development build in dist/
      stdio: ['ignore', 'inherit', 'inherit'],
    });
    if (run.status !== 0) return false;
  }
  completeLicenses(dist, [...bundledPackageNames(), ...STYLE_PACKAGES]);
  utimesSync(join(dist, 'index.html'), started, started); // backdate, so that edits during the build trigger a rebuild
  return true;
}

/** Returns the packages bundled into the page, according to its source maps. */
export function bundledPackageNames() {
  const maps = readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.js.map'));
  /** @type {string[]} */
  const sources = maps.flatMap((name) => JSON.parse(readFileSync(join(dist, name), 'utf8')).sources);
  return new Set(sources.flatMap((path) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path)?.[1] ?? []));
}

/**
 * Lists the source files, and their folders, whose modification times reveal deleted files.
 * @returns {{ path: string, stat: import('node:fs').Stats }[]}
 */
function listSources(paths = SOURCES) {
  return paths.flatMap((path) => {
    const stat = statSync(join(root, path), { throwIfNoEntry: false });
    if (stat === undefined) return [];

    const names = stat.isDirectory() ? readdirSync(join(root, path)).filter((name) => !TEST_ONLY.test(name)) : [];
    return [{ path, stat }, ...listSources(names.map((name) => `${path}/${name}`))];
  });
}

if (isMainModule(import.meta.url)) {
  requirePackages();
  const succeeded = process.argv.includes('--if-changed') ? ensureBuild() : build();
  process.exitCode = succeeded ? 0 : 1;
}
