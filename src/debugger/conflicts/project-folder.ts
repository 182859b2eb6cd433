// Collects the files that a source's relative imports and path aliases reach in the user's project folder. It follows no
// package: `ringside-lab debug` runs code that needs those.
import { getOrInsert } from '#base/collections.ts';
import { runSteps } from '#base/maybe-promise.ts';
import { parseFile, specifiersOf } from '#simulator/sandbox/modules/parse-source.ts';
import {
  type Importer,
  isRelative,
  joinPath,
  missingPath,
  resolveImport,
} from '#simulator/sandbox/modules/resolve-import.ts';
import { MERGE_CODE_LIMITS } from '#store/protocol/versions/merge-function-source.ts';
import { isOwnFile } from './ignored-import';

/** Its paths start at the folder, as in `./src/sync.ts`. */
export interface ProjectFolder {
  readonly name: string;
  /** The size in bytes of each source file outside `node_modules`. */
  readonly sizes: ReadonlyMap<string, number>;
  /** Resolves to undefined if there is no such file, or if it is too large. */
  read(path: string): Promise<string | undefined>;
}

export interface ProjectImports {
  /** Sources by their path from the main source's folder. */
  readonly imports: Readonly<Record<string, string>>;
  /** The imports that are packages, that the folder lacks, or that are not JavaScript, TypeScript or JSON. */
  readonly missing: readonly string[];
  /** True if files were left out because of a size limit. */
  readonly isTruncated: boolean;
  /** The main source's file, such as `src/sync.ts`, if the folder has it. */
  readonly filePath: string | undefined;
}

/** Every call compiles all of the files, and the browser must store them. */
const MAX_TOTAL_LENGTH = 2_000_000;
const READABLE = /\.([cm]?[jt]sx?|json)$/;

const specifiersIn = (path: string, text: string): readonly string[] | undefined => {
  const parsed = parseFile(path, text);
  return 'message' in parsed ? undefined : specifiersOf(parsed);
};

const parentOf = (path: string): string => joinPath(path, '..');
const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Finds where the source belongs, by file names and sizes alone: where most of its relative imports exist. */
async function locateSource({ sizes }: ProjectFolder, source: string, fileName: string | undefined) {
  const bytes = new TextEncoder().encode(source).length;
  const lineCount = source.split('\n').length;
  // The editor drops carriage returns and a byte order mark.
  const hasSize = (size: number) => [0, 3].some((mark) => [bytes, bytes + lineCount - 1].includes(size - mark));
  const named = [...sizes.keys()].filter((path) => nameOf(path) === fileName);
  const candidates = named.length > 0 ? named : [...sizes].flatMap(([path, size]) => (hasSize(size) ? path : []));

  const relative = (specifiersIn('', source) ?? []).filter(isRelative);
  const exists = (path: string) => (sizes.has(path) ? '' : undefined);
  let best = { folder: '.', file: undefined as string | undefined, score: 0 };
  for (const folder of new Set([...sizes.keys()].map(parentOf))) {
    const file = candidates.find((path) => parentOf(path) === folder);
    let score = file === undefined ? 0 : 0.5;
    const importer = { path: `${folder}/_.js`, text: '' };
    for (const specifier of relative) score += (await runSteps(resolveImport(importer, specifier, exists))).length;
    if (score > best.score) best = { folder, file, score };
  }
  return best;
}

/** `fileName` is the name of the file that `source` came from, if that is known. */
export async function readProjectImports(
  project: ProjectFolder,
  source: string,
  fileName?: string,
): Promise<ProjectImports> {
  const { folder, file } = await locateSource(project, source, fileName);
  const texts = new Map<string, string | undefined>();
  const imports: Record<string, string> = {};

  const read = async (path: string) => {
    const inProject = joinPath(folder, path);
    if (!READABLE.test(path) || inProject.startsWith('..') || inProject.includes('/node_modules/')) return undefined;

    if (!texts.has(inProject)) texts.set(inProject, await project.read(inProject));
    const text = texts.get(inProject);
    // The sandbox needs the project's settings to resolve an alias in the same way.
    if (text !== undefined && /[jt]sconfig[^/]*\.json$/.test(path)) imports[path] = text;
    return text;
  };
  /** Returns both files of an ambiguous import, so that the sandbox reports it. */
  const resolve = async (importer: Importer, specifier: string) => {
    const manifest = joinPath(missingPath(importer.path, specifier), 'package.json');
    const isPackage = !isOwnFile(specifier) || (await read(manifest)) !== undefined;
    return isPackage ? [] : runSteps(resolveImport(importer, specifier, read));
  };

  const missing = new Set<string>();
  const firstPaths = new Map<string, string>();
  const queue = [{ path: '', text: source, fileName: file ?? fileName, specifiers: specifiersIn('', source) ?? [] }];
  let length = 0;
  let isTruncated = false;

  /** Returns false if the file is left out. */
  const add = (path: string, text: string): boolean => {
    const isFull =
      text.length > MERGE_CODE_LIMITS.sourceLength ||
      length + text.length > MAX_TOTAL_LENGTH ||
      Object.keys(imports).length >= MERGE_CODE_LIMITS.imports;
    isTruncated ||= isFull;
    const specifiers = isFull ? undefined : specifiersIn(path, text);
    if (specifiers === undefined) return false;

    // `./a.ts` and `../sync/a.ts` can be one file, which must run only once. A computed path is not resolved again.
    const first = getOrInsert(firstPaths, joinPath(folder, path), () => path);
    if (first !== path) {
      imports[path] = `const sameFile = ${JSON.stringify(first)};\nmodule.exports = require(sameFile);`;
      return true;
    }
    imports[path] = text.trim() === '' ? '// This file is empty.' : text;
    length += text.length;
    queue.push({ path, text, fileName: path, specifiers });
    return true;
  };

  for (const importer of queue)
    for (const specifier of importer.specifiers) {
      let isFound = false;
      for (const path of await resolve(importer, specifier))
        if (path in imports || add(path, (await read(path)) ?? '')) isFound = true;
      if (!isFound) missing.add(missingPath(importer.path, specifier));
    }
  return { imports, missing: [...missing], isTruncated, filePath: file?.slice('./'.length) };
}
