// `node scripts/run.mjs SUBCOMMAND [args]`: runs a subcommand in a checkout, after installing and building what it needs.
// `node scripts/run.mjs [--modules] FILE.ts [args]`: runs a benchmark as a bundle, because tsx slows code by about a
// sixth. `--modules` keeps one file per module for profiling, which costs about 5 %.
import { pathToFileURL } from 'node:url';
import { keptBundle, temporaryBundle } from './build/program-cache.mjs';
import { ensureBuild } from './build.mjs';
import { requirePackages } from './install.mjs';

requirePackages();

const keepsModules = process.argv[2] === '--modules';
const [name = '', ...args] = process.argv.slice(keepsModules ? 3 : 2);

const servesPage = name === 'class' || name === 'debug';
if (servesPage && !ensureBuild()) process.exit(1);

const packsLibrary = name === 'assign' && args.some((arg) => arg.startsWith('--gradescope'));
if (packsLibrary) {
  const { ensureLibrary } = await import('./build/library.mjs');
  await ensureLibrary();
}

const isFile = name.endsWith('.ts');
const bundle = isFile ? temporaryBundle(name, keepsModules) : keptBundle('src/app/cli/npm-run.ts');
if (isFile) process.argv = [process.execPath, bundle, ...args];
await import(pathToFileURL(bundle).href);
