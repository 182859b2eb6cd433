// Imports the user's module through tsx, which adds TypeScript, path aliases and imports without an extension. It
// changes Node's loaders, so only the module's own thread may call it.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { createRequire, Module } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { parse } from 'jsonc-parser';
import { thrownMessage } from '../base/lab-error';
import { tsxApiUrl } from './thread';

/** Returns the first file with one of these names in `folder` or above it. */
export function nearestFile(folder: string, ...names: string[]): string | undefined {
  const file = names.map((name) => join(folder, name)).find(existsSync);
  return file ?? (dirname(folder) === folder ? undefined : nearestFile(dirname(folder), ...names));
}

interface Tsconfig {
  readonly compilerOptions?: { readonly paths?: object };
  readonly references?: readonly { readonly path: string }[];
}

const readTsconfig = (file: string): Tsconfig => parse(readFileSync(file, 'utf8').replace(/^\uFEFF/, '')) ?? {};

/** Follows project references, because Vite's templates keep their path aliases in `tsconfig.app.json`. */
function findTsconfig(folder: string, onFile: (file: string) => void): string | undefined {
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

/** Calls `onFile` for each file that the module depends on, also for one that a later call of its function imports. */
export async function importModule(file: string, onFile: (file: string) => void): Promise<object> {
  const tsconfig = process.env.TSX_TSCONFIG_PATH ?? findTsconfig(dirname(file), onFile);
  if (tsconfig !== undefined) {
    // The CommonJS loader takes no options. This thread has its own copy of the environment.
    process.env.TSX_TSCONFIG_PATH = tsconfig;
    onFile(resolve(tsconfig));
  }

  const tsx = tsxApiUrl();
  const onImport = (url: string) => url.startsWith('file:') && onFile(fileURLToPath(url));
  try {
    createRequire(tsx)('tsx/cjs/api').register();
  } catch (thrown) {
    const message = `${tsconfig} is invalid, or extends a package that is not installed: ${thrownMessage(thrown)}`;
    throw Object.assign(new Error(message, { cause: thrown }), { code: 'MODULE_NOT_FOUND' });
  }
  (await import(/* @vite-ignore */ tsx)).register({ tsconfig, onImport });
  reportRequiredFiles(onFile);

  const exports = await import(/* @vite-ignore */ pathToFileURL(file).href);
  // A file that was compiled to CommonJS has its exports under `default`.
  return exports.default?.__esModule ? exports.default : exports;
}
