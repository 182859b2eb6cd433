// Bundles a TypeScript program for Node. A kept bundle is named after the state of the sources and never changes, so
// any number of commands can build and use bundles at the same time.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isMainModule, root } from '../install.mjs';
import { areSourcesUnchanged, recordSources } from './source-list.mjs';

/**
 * Holds each bundle as `VERSION`, and a lease `VERSION.PID` for each process that uses it. It is outside
 * node_modules, so that a bundle finds the checkout by the package's name.
 */
const KEPT = join(root, '.bundles');
const SOURCE_LIST = 'sources.json';

/** @param {string} entry */
const outputOf = (entry) => entry.replace(/\.ts$/, '.mjs');

/** @param {string} path */
const remove = (path) => rmSync(path, { recursive: true, force: true });

/**
 * Returns the path of the bundled program, and builds it first if a source has changed. Exits if the build fails.
 * @param {string} entry
 */
export function keptBundle(entry) {
  const names = statSync(KEPT, { throwIfNoEntry: false })?.isDirectory() ? readdirSync(KEPT) : [];
  for (const name of names) {
    if (!areSourcesUnchanged(join(KEPT, name, SOURCE_LIST))) continue;
    takeLease(join(KEPT, name));
    const program = join(KEPT, name, outputOf(entry));
    if (existsSync(program)) return program;
  }
  return buildAndKeep(entry);
}

/** @param {string} entry */
function buildAndKeep(entry) {
  const lease = takeLease(join(KEPT, 'new'));
  if (lease === undefined) return temporaryBundle(entry);

  const draft = join(lease, 'draft');
  buildInChild(entry, draft);

  const sources = readFileSync(join(draft, SOURCE_LIST));
  const version = createHash('sha256').update(entry).update(sources).digest('hex').slice(0, 16);
  const folder = join(KEPT, version);
  takeLease(folder);
  removeUnusedBundles();
  try {
    renameSync(draft, folder);
    return join(folder, outputOf(entry));
  } catch {
    return join(draft, outputOf(entry)); // another command was first, or a virus scanner has the folder open
  }
}

/**
 * Protects a bundle until this process ends, because a server loads chunks long after its start. Returns the lease's
 * folder, or undefined in a read-only checkout.
 * @param {string} folder
 */
function takeLease(folder) {
  const lease = `${folder}.${process.pid}`;
  try {
    mkdirSync(lease, { recursive: true });
  } catch {
    return undefined;
  }
  process.on('exit', () => remove(lease));
  return lease;
}

function removeUnusedBundles() {
  const names = readdirSync(KEPT);
  const leases = names.filter((name) => isRunning(Number(name.split('.')[1])));
  for (const name of names) {
    if (leases.some((lease) => lease.startsWith(name))) continue;
    try {
      remove(join(KEPT, name));
    } catch {
      // It belongs to another user, or another command is removing it. The next build tries again.
    }
  }
}

/** @param {number} pid NaN if there is none */
function isRunning(pid) {
  try {
    return pid > 0 && process.kill(pid, 0);
  } catch (thrown) {
    return /** @type {NodeJS.ErrnoException} */ (thrown).code === 'EPERM';
  }
}

/**
 * Like `keptBundle`, but writes nothing to the checkout, and deletes the bundle when this process ends.
 * @param {string} entry
 */
export function temporaryBundle(entry, keepsModules = false) {
  const folder = mkdtempSync(join(tmpdir(), 'ringside-'));
  process.on('exit', () => remove(folder));
  buildInChild(entry, folder, keepsModules);

  // The command line looks up these two packages while it runs.
  mkdirSync(join(folder, 'node_modules'), { recursive: true });
  symlinkSync(root, join(folder, 'node_modules', 'ringside-lab'), 'junction');
  symlinkSync(join(root, 'node_modules', 'tsx'), join(folder, 'node_modules', 'tsx'), 'junction');
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  return join(folder, outputOf(entry));
}

/**
 * Vite sets NODE_ENV, which must not reach a user's merge function, so it runs in a process of its own.
 * @param {string} entry
 * @param {string} outDir
 */
function buildInChild(entry, outDir, keepsModules = false) {
  const args = [fileURLToPath(import.meta.url), entry, outDir, ...(keepsModules ? ['--modules'] : [])];
  const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: ['ignore', 'ignore', 'inherit'] });
  if (status !== 0) process.exit(1);
}

if (isMainModule(import.meta.url)) {
  const [entry = '', outDir = '', flag] = process.argv.slice(2);
  const output =
    flag === '--modules'
      ? { preserveModules: true, preserveModulesRoot: root, entryFileNames: '[name].mjs' }
      : { entryFileNames: outputOf(entry) };

  const { build } = await import('vite');
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    plugins: [recordSources(join(outDir, SOURCE_LIST))],
    ssr: { noExternal: true },
    build: { ssr: entry, outDir, target: 'node26', minify: false, rolldownOptions: { output } },
  });
}
