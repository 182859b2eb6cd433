// Syncs node_modules with package-lock.json. Uses only Node built-ins, because it runs before installation.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('..', import.meta.url));

/** `engines` has the form `>=x.0.0`. It is read by hand, because semver is not installed yet. */
const MIN_NODE_MAJOR = Number.parseInt(
  JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).engines.node.replace('>=', ''),
  10,
);

/** @param {string} version */
export const isSupportedNode = (version) => Number.parseInt(version, 10) >= MIN_NODE_MAJOR;

/** Exits with a message if the build and test tools do not support this Node version. */
export function requireNode() {
  if (isSupportedNode(process.versions.node)) return;
  console.error(
    `Ringside needs Node.js ${MIN_NODE_MAJOR} or later, but this is ${process.versions.node}. Install the LTS version from https://nodejs.org/`,
  );
  process.exit(1);
}

/** Checks the Node version and installs missing packages. Exits if either fails. */
export function requirePackages() {
  requireNode();
  if (!ensurePackages()) process.exit(1);
}

/**
 * Whether Node was started with the module at `url`, directly or through a symbolic link.
 * @param {string} url
 */
export function isMainModule(url) {
  const started = process.argv[1] ?? '';
  return existsSync(started) && realpathSync(started) === realpathSync(fileURLToPath(url));
}

/** Runs `npm ci` unless every package in the lock file is installed. Returns false if the installation fails. */
export function ensurePackages() {
  const [reserved] = /[#?]/.exec(root) ?? [];
  if (reserved !== undefined) {
    console.error(`The build tools cannot work in a path that has "${reserved}", so move or rename ${root}`);
    return false;
  }
  if (areLockedPackagesInstalled()) return true;

  // Progress goes to stderr, because the command's own output may be JSON.
  console.error('Installing packages (npm ci) …');
  // The nested npm inherits the options of a command such as `npm pack --dry-run` or `npm install --global`.
  const args = ['ci', '--include=dev', '--no-dry-run', '--no-global', '--no-audit', '--no-fund', '--loglevel=error'];
  const npm = process.env.npm_execpath;
  const run = npm?.endsWith('.js')
    ? spawnSync(process.execPath, [npm, ...args], { cwd: root, stdio: ['ignore', process.stderr, 'inherit'] })
    : spawnSync(`npm ${args.join(' ')}`, { cwd: root, stdio: ['ignore', process.stderr, 'inherit'], shell: true }); // npm.cmd needs a shell
  if (run.status !== 0)
    console.error('npm ci failed: see its output above. It needs the network and a writable folder.');
  return run.status === 0;
}

// Compares contents, not modification times, because a git checkout makes those unreliable.
function areLockedPackagesInstalled() {
  const wanted = packagesIn('package-lock.json');
  const present = packagesIn('node_modules/.package-lock.json');
  if (wanted === undefined || present === undefined) return false;

  // Optional packages have each system's binaries. Windows and WSL can share a folder, so one of them is checked too.
  const binary = `node_modules/@esbuild/${process.platform}-${process.arch}`;
  return Object.entries(wanted)
    .filter(([path, { optional }]) => path === binary || (path !== '' && optional !== true))
    .every(([path, { version }]) => present[path]?.version === version);
}

/**
 * @param {string} file
 * @returns {Record<string, { version?: string, optional?: boolean }> | undefined}
 */
function packagesIn(file) {
  try {
    return JSON.parse(readFileSync(join(root, file), 'utf8')).packages;
  } catch {
    return undefined; // missing or truncated; npm ci fixes both
  }
}

if (isMainModule(import.meta.url)) requirePackages();
