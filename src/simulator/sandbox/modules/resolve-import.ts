// Finds the file that an import names among the given sources, as TypeScript and Node would. The page adds only
// relative imports and the path aliases of tsconfig.json, but saved links and runs also contain packages.
//
// A path is relative to the folder of the main source, as in `./util/list.ts` or `../node_modules/lodash/merge.js`. A
// package that the user pasted has its bare name, such as `lodash`.
import { parse } from 'jsonc-parser';
import { z } from 'zod';
import { type MaybePromise, type Steps, wait } from '#base/maybe-promise.ts';
import { tryParse } from './parse-source';

/** Returns a file's text, or undefined if there is no such file. */
export type ReadFile = (path: string) => MaybePromise<string | undefined>;

export interface Importer {
  /** Empty for the main source. */
  readonly path: string;
  readonly text: string;
  /** The name of the main source's file, if it is known. */
  readonly fileName?: string | undefined;
}

/** What decides between two files that both fit an import. */
interface ImportStyle {
  readonly isRequire: boolean;
  readonly isTypeScript: boolean;
}

interface Lookup extends ImportStyle {
  readonly read: ReadFile;
}

const EXTENSIONS = ['.ts', '.tsx', '.js', '.jsx', '.mjs', '.cjs', '.mts', '.cts', '.json'];
const SCRIPT_EXTENSION = /\.[cm]?[jt]sx?$/;
/** The conditions of `exports` that apply. The first one in the file's order wins. */
const CONDITIONS = ['import', 'require', 'node', 'default'];
/** How far above the main source's folder `node_modules` and tsconfig.json are looked for. */
const MAX_LEVELS_UP = 10;
const MAX_EXTENDS = 5;

export const isRelative = (specifier: string): boolean => /^\.\.?(\/|$)/.test(specifier);

/** Appends `path` to `folder`, and removes the `.` and `..` that can be removed. */
export function joinPath(folder: string, path: string): string {
  const parts: string[] = [];
  for (const part of `${folder}/${path}`.split('/')) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(part);
  }
  const isBare = folder !== '' && !isRelative(folder) && parts.length > 0;
  return (isBare || parts[0] === '..' ? parts : ['.', ...parts]).join('/');
}

/** The main source has the path ''. */
const folderOf = (path: string): string => (path.includes('/') ? path.slice(0, path.lastIndexOf('/')) : '.');

/** The importer's folder and the folders above it, nearest first. */
function foldersAbove(importer: string): readonly string[] {
  const start = isRelative(importer) ? folderOf(importer) : '.';
  const count = start.split('/').filter((part) => !isRelative(part)).length + MAX_LEVELS_UP;
  return Array.from({ length: count }, (_, up) => joinPath(start, '../'.repeat(up)));
}

const packageSchema = z.object({
  main: z.string().optional().catch(undefined),
  module: z.string().optional().catch(undefined),
  exports: z.unknown().optional(),
  imports: z.unknown().optional(),
});
const tsconfigSchema = z.object({
  extends: z.string().optional().catch(undefined),
  compilerOptions: z
    .object({ baseUrl: z.string().optional(), paths: z.record(z.string(), z.array(z.string())).optional() })
    .optional(),
});

function* readJson<T>(path: string, schema: z.ZodType<T>, read: ReadFile): Steps<T | undefined> {
  const text = yield* wait(read(path));
  return text === undefined ? undefined : schema.safeParse(parse(text.replace(/^\uFEFF/, ''))).data;
}

function* firstFile(paths: readonly string[], read: ReadFile): Steps<string | undefined> {
  for (const path of paths) if ((yield* wait(read(path))) !== undefined) return path;
  return undefined;
}

/** TypeScript imports `list.ts` as `./list.js`, and a pasted file may have no extension. */
function fileNames(path: string, { isRequire, isTypeScript }: ImportStyle): readonly string[] {
  const stem = path.replace(SCRIPT_EXTENSION, '');
  const source = path.replace(/\.([cm]?)js(x?)$/, '.$1ts$2');
  const exact = isTypeScript ? [source, path] : [path, source];
  const extensions = isRequire && !isTypeScript ? ['.js', ...EXTENSIONS] : EXTENSIONS;
  return [...exact, stem, ...extensions.map((extension) => stem + extension)];
}

function* resolvePath(path: string, lookup: Lookup): Steps<string | undefined> {
  const { read } = lookup;
  const file = yield* firstFile(fileNames(path, lookup), read);
  if (file !== undefined) return file;

  const { main, module } = (yield* readJson(joinPath(path, 'package.json'), packageSchema, read)) ?? {};
  const entries = [main, module, 'index'].flatMap((entry) => (entry ? [entry, `${entry}/index`] : []));
  return yield* firstFile(
    entries.flatMap((entry) => fileNames(joinPath(path, entry), lookup)),
    read,
  );
}

/** The paths in a value of `exports`, which may nest conditions and lists. */
function targetsIn(value: unknown, conditions: readonly string[]): readonly string[] {
  if (typeof value === 'string') return [value];
  const entries = Object.entries(value ?? {});
  return entries.flatMap(([key, part]) =>
    Array.isArray(value) || conditions.includes(key) ? targetsIn(part, conditions) : [],
  );
}

/** Looks `name` up in a map whose keys may contain one `*`. An exact key wins, and then the longest prefix. */
function matchPatterns(patterns: unknown, name: string, conditions = CONDITIONS): readonly string[] {
  const entries = Object.entries(patterns ?? {});
  const exact = entries.find(([key]) => key === name);
  if (exact !== undefined) return targetsIn(exact[1], conditions);

  for (const [key, value] of entries.sort(([a], [b]) => b.indexOf('*') - a.indexOf('*'))) {
    const [prefix = '', suffix] = key.split('*');
    if (suffix === undefined || !name.startsWith(prefix) || !name.endsWith(suffix)) continue;
    const middle = name.slice(prefix.length, name.length - suffix.length);
    return targetsIn(value, conditions).map((target) => target.split('*').join(middle));
  }
  return [];
}

function* resolveFirst(folder: string, paths: readonly string[], lookup: Lookup): Steps<string | undefined> {
  for (const path of paths) {
    const file = yield* resolvePath(joinPath(folder, path), lookup);
    if (file !== undefined) return file;
  }
  return undefined;
}

/** Applies `paths` and `baseUrl` of the nearest tsconfig.json or jsconfig.json, or of the file that it extends. */
function* resolveAlias(importer: string, specifier: string, lookup: Lookup): Steps<string | undefined> {
  const { read } = lookup;
  const configs = foldersAbove(importer).flatMap((folder) => [`${folder}/tsconfig.json`, `${folder}/jsconfig.json`]);
  let path = yield* firstFile(configs, read);

  for (let depth = 0; path !== undefined && depth < MAX_EXTENDS; depth++) {
    const config: z.output<typeof tsconfigSchema> = (yield* readJson(path, tsconfigSchema, read)) ?? {};
    const { baseUrl, paths } = config.compilerOptions ?? {};
    if ((baseUrl ?? paths) !== undefined) {
      const targets = [...matchPatterns(paths, specifier), ...(baseUrl === undefined ? [] : [specifier])];
      return yield* resolveFirst(joinPath(folderOf(path), baseUrl ?? '.'), targets, lookup);
    }
    path = config.extends && joinPath(folderOf(path), config.extends.replace(/(\.json)?$/, '.json'));
  }
  return undefined;
}

function* resolvePackage(importer: string, specifier: string, { read, isRequire }: Lookup): Steps<string | undefined> {
  const [, name = '', subpath = ''] = /^((?:@[^/]+\/)?[^/]+)(.*)$/s.exec(specifier) ?? [];
  const own = CONDITIONS.filter((condition) => condition !== (isRequire ? 'import' : 'require'));
  // A saved link may contain only the package's other build.
  const match = (patterns: unknown, key: string) => [
    ...matchPatterns(patterns, key, own),
    ...matchPatterns(patterns, key),
  ];

  for (const folder of foldersAbove(importer)) {
    const root = name.startsWith('#') ? folder : joinPath(folder, `node_modules/${name}`);
    const { exports, imports } = (yield* readJson(`${root}/package.json`, packageSchema, read)) ?? {};
    const hasSubpaths = typeof exports === 'object' && Object.keys(exports ?? {})[0]?.startsWith('.');
    const targets = name.startsWith('#')
      ? match(imports, specifier)
      : [...match(hasSubpaths ? exports : { '.': exports }, `.${subpath}`), `.${subpath}`];

    const file = yield* resolveFirst(root, targets, { read, isRequire, isTypeScript: false });
    if (file !== undefined) return file;
  }
  return undefined;
}

/** The path under which a file that is missing should be added. */
export const missingPath = (importer: string, specifier: string): string =>
  isRelative(specifier) ? joinPath(folderOf(importer), specifier) : specifier;

function* resolveInStyle(importer: string, specifier: string, lookup: Lookup): Steps<string | undefined> {
  const direct = yield* resolvePath(missingPath(importer, specifier), lookup);
  if (direct !== undefined) return direct;

  if (isRelative(specifier)) {
    // A file that was pasted for `./helpers` may be `./helpers/index.js`.
    const mayBeIndex = importer !== '' && !SCRIPT_EXTENSION.test(importer);
    return mayBeIndex ? yield* resolvePath(joinPath(importer, specifier), lookup) : undefined;
  }
  const alias = importer.includes('node_modules/') ? undefined : yield* resolveAlias(importer, specifier, lookup);
  return alias ?? (yield* resolvePackage(importer, specifier, lookup));
}

/** The styles that an import may have. A source without a name or types can be JavaScript as well as TypeScript. */
function stylesOf({ path, text, fileName = path }: Importer, specifier: string): readonly ImportStyle[] {
  const uses = [...text.matchAll(/\b(require|import|from)\s*\(?\s*(['"`])([^'"`\n]+)\2/g)];
  const kinds = new Set(uses.filter((use) => use[3] === specifier).map(([, word]) => word === 'require'));
  const extension = SCRIPT_EXTENSION.exec(fileName)?.[0];

  return (kinds.size === 0 ? [false] : [...kinds]).flatMap((isRequire) => {
    const languages = extension === undefined ? [true, false] : [extension.includes('t')];
    return languages.map((isTypeScript) => ({ isRequire, isTypeScript }));
  });
}

/** Returns the path of the imported file, no path if it is missing, or several if the import is ambiguous. */
export function* resolveImport(importer: Importer, specifier: string, read: ReadFile): Steps<readonly string[]> {
  const found: (ImportStyle & { readonly path: string })[] = [];
  for (const style of stylesOf(importer, specifier)) {
    const path = yield* resolveInStyle(importer.path, specifier, { ...style, read });
    if (path !== undefined) found.push({ ...style, path });
  }
  const pathsOf = (files: typeof found) => [...new Set(files.map(({ path }) => path))];
  if (pathsOf(found).length < 2 || SCRIPT_EXTENSION.test(importer.fileName ?? importer.path)) return pathsOf(found);

  // Types prove that a source is TypeScript. Without them, `require` is taken for JavaScript.
  const hasTypes = tryParse(importer.text, 'module') === undefined;
  return pathsOf(
    found.filter(({ isRequire, isTypeScript }) => (hasTypes ? isTypeScript : !(isRequire && isTypeScript))),
  );
}
