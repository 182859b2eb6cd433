// Imports the user's module through tsx, which adds TypeScript, path aliases and imports without an extension. It
// changes Node's loaders, so only the module's own thread may call it.
import { existsSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createRequire, Module } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { parseTsconfig } from 'get-tsconfig';
import { thrownMessage } from '#base/lab-error.ts';
import { tsxApiUrl } from '#simulator/cli/thread.ts';
import { placeText } from './error-place';
import { nearestFile, readSettingsFile } from './project-files';

interface Tsconfig {
  readonly compilerOptions: { readonly paths?: object; readonly baseUrl?: string };
  readonly references: readonly { readonly path: string }[];
}

const readTsconfig = readSettingsFile<Tsconfig>;

/** Reports the files that `tsconfig` extends, and the paths that were tried in vain, because a file may appear there. */
function reportExtendedFiles(tsconfig: string, onFile: (file: string) => void): void {
  // The library has no list of these files, but its cache has an entry for each call of the file system.
  const calls = new Map<string, string>();
  try {
    parseTsconfig(tsconfig, calls);
  } catch {
    // tsx reads the file with the same library, and its error becomes a warning.
  }

  for (const [call, result] of calls) {
    const [, path] = /^existsSync:(.+)/s.exec(call) ?? /^readFileSync:(.+):utf8$/s.exec(call) ?? [];
    if (path !== undefined && (!result || path.endsWith('.json'))) onFile(path);
  }
}

/** Writes a temporary copy of the file's own settings, which extends nothing. */
function writeOwnSettings(tsconfig: string): string {
  const own = existsSync(tsconfig) ? readTsconfig(tsconfig).compilerOptions : undefined;
  const folder = dirname(tsconfig);
  const compilerOptions = { ...own, baseUrl: (own?.baseUrl ?? own?.paths) && resolve(folder, own?.baseUrl ?? '.') };

  const file = join(mkdtempSync(join(tmpdir(), 'ringside-')), 'tsconfig.json');
  writeFileSync(file, JSON.stringify({ compilerOptions, include: [folder] }));
  return file;
}

/** Follows project references, because Vite's templates keep their path aliases in `tsconfig.app.json`. */
export function findTsconfig(folder: string, onFile: (file: string) => void = () => {}): string | undefined {
  const named = process.env.TSX_TSCONFIG_PATH;
  if (named) return resolve(named);

  const nearest = nearestFile(folder, 'tsconfig.json', 'jsconfig.json');
  if (nearest === undefined) return undefined;

  const referenced = (readTsconfig(nearest).references ?? [])
    .map(({ path }) => resolve(nearest, '..', path))
    .map((path) => (statSync(path, { throwIfNoEntry: false })?.isDirectory() ? join(path, 'tsconfig.json') : path));
  const files = [nearest, ...referenced.filter((file) => dirname(file) === dirname(nearest) && existsSync(file))];
  for (const file of files) onFile(file);
  return files.find((file) => readTsconfig(file).compilerOptions?.paths) ?? nearest;
}

/** Reports a file before it is compiled. `require.cache` would lack a file that fails to load. */
function reportRequiredFiles(onFile: (file: string) => void): void {
  const prototype = Module.prototype as Module & { load(file: string): void };
  const { load } = prototype;
  prototype.load = function (file) {
    onFile(file.replace(/\?.*/, ''));
    load.call(this, file);
  };
}

/** Throws if the settings are invalid. */
function registerCommonJsLoader(tsconfig: string | undefined): void {
  // This loader takes no options. The thread has its own copy of the environment.
  if (tsconfig !== undefined) process.env.TSX_TSCONFIG_PATH = tsconfig;
  createRequire(tsxApiUrl())('tsx/cjs/api').register();
}

/** Calls `onFile` for each file that the module depends on, also for one that a later call of its function imports. */
export async function importModule(
  file: string,
  onFile: (file: string) => void,
  onWarning: (message: string) => void,
): Promise<object> {
  const found = findTsconfig(dirname(file), onFile);
  if (found !== undefined) {
    onFile(found);
    reportExtendedFiles(found, onFile);
  }

  let substitute: string | undefined;
  try {
    registerCommonJsLoader(found);
  } catch (thrown) {
    const name = placeText({ file: found ?? 'tsconfig.json', line: undefined });
    onWarning(`${name} cannot be read in full, so the settings that it extends are ignored: ${thrownMessage(thrown)}`);
    substitute = writeOwnSettings(found ?? resolve(file, '..', 'tsconfig.json'));
    registerCommonJsLoader(substitute);
  }

  const onImport = (url: string) => url.startsWith('file:') && onFile(fileURLToPath(url));
  (await import(/* @vite-ignore */ tsxApiUrl())).register({ tsconfig: substitute ?? found, onImport });
  if (substitute !== undefined) rmSync(dirname(substitute), { recursive: true });
  reportRequiredFiles(onFile);

  const exports = await import(/* @vite-ignore */ pathToFileURL(file).href);
  // A file that was compiled to CommonJS has its exports under `default`.
  return exports.default?.__esModule ? exports.default : exports;
}
