// Decides what a copied test is called, how it loads the user's file, and which command can run it.

import { shellWord, withShellNote } from '#base/text/shell-word.ts';
import { importPathsOf, parseFile, tryParse } from '#simulator/sandbox/modules/parse-source.ts';

export type Runner = 'vitest' | 'jest' | 'node:test';

/** How the user's project runs its tests, if it has Vitest or Jest. Its paths have forward slashes. */
export interface TestProject {
  readonly runner: Exclude<Runner, 'node:test'>;
  /** The command, to which the test's path is added. */
  readonly command: string;
  /** Where to run the command, from the folder in which the debugger was started. Empty for that folder. */
  readonly root: string;
  /** Where the runner finds tests, from `root`. Empty, or ends in a slash. */
  readonly testFolder: string;
  /** The folder of the user's file, from `testFolder`. It ends in a slash. */
  readonly sourceFolder: string;
  /** The end of a test's name, such as `spec.ts`. */
  readonly suffix: string;
  /** How a test must load the file. */
  readonly loading: TestSetup['loading'];
}

export interface TestedFile {
  /** Undefined if the source was pasted. */
  readonly fileName: string | undefined;
  /** Its folder, from the one in which the debugger was started, if that is known. Empty, or ends in a slash. */
  readonly folder?: string | undefined;
  readonly source: string;
  readonly imports?: Readonly<Record<string, string>> | undefined;
  /** True if the page has not seen the imported files, any of which may need tsx. */
  readonly hasUnknownImports?: boolean;
  readonly project?: TestProject | undefined;
  /** The file with its path aliases, if tsx would not find that by itself. */
  readonly tsconfig?: string | undefined;
}

export interface TestSetup {
  readonly runner: Runner;
  /** The path to import: the user's file, or else a likely name. */
  readonly importPath: string;
  readonly isCommonJs: boolean;
  /** `dynamic`: a CommonJS test loads an ES module. */
  readonly loading: 'import' | 'require' | 'dynamic';
  readonly testName: string;
  /** Where to save the test, such as `as src/sync.test.ts`. */
  readonly destination: string;
  /** Such as ` in the folder web`, if the command must run there. Shells differ in how they join a `cd` to a command. */
  readonly place: string;
  readonly command: string;
}

/** A relative path or an alias, unless it names a JavaScript file in full. */
const NEEDS_RESOLVER = /^(\.(?!.*\.[cm]?js$)|@\/|~)/;

function loadsInNode(name: string, source: string): boolean {
  if (/\.([cm]?ts|[jt]sx)$/.test(name)) return false;
  if (name.endsWith('.json') || tryParse(source, 'commonjs') !== undefined) return true;

  return importPathsOf(source)?.every((path) => !NEEDS_RESOLVER.test(path)) ?? false;
}

/** The extension that pasted code must have. A bare function is not a file yet, so it counts as JavaScript. */
function extensionOf(source: string): string {
  const forms = [source, `(${source.trimEnd().replace(/;$/, '')}\n)`];
  if (forms.some((form) => tryParse(form, 'commonjs') ?? tryParse(form, 'module'))) return 'js';

  const parsed = parseFile('', source);
  return 'code' in parsed && parsed.code.includes('React.createElement') ? 'tsx' : 'ts';
}

export const isCommonJsSource = (source: string): boolean =>
  /\bexports\b/.test(source) && tryParse(source, 'commonjs') !== undefined;

const TSX_TEST_EXTENSIONS: Readonly<Record<string, string>> = { '': 'js', m: 'mjs', c: 'cts' };

/** `id` makes the name unique: another test must not be overwritten by it, or be run in its place. */
export function testSetupFor(file: TestedFile, id: string): TestSetup {
  const { fileName, source, imports = {}, hasUnknownImports, project } = file;
  const importedName = fileName ?? `merge.${extensionOf(source)}`;
  const isCommonJs = isCommonJsSource(source);
  const [, stem = importedName, type = ''] = /^(.*)\.([cm]?)\w+$/.exec(importedName) ?? [];
  const name = `${stem.replace(/[^\w.-]/g, '-')}.conflict-${id}`;

  if (project !== undefined) {
    const { runner, root, testFolder, sourceFolder, suffix, loading } = project;
    const testName = `${name}.${suffix}`;
    // TypeScript rejects its own extensions in an import. Both runners treat their argument as a pattern for paths.
    const importPath = sourceFolder + importedName.replace(/\.tsx?$/, '');
    const place = root && ` in the folder ${root.replace(/\s/g, ' ')}`;
    const command = withShellNote(`${project.command} ${testName}`);
    const destination = `as ${root && `${root}/`}${testFolder}${testName}`;
    return { runner, importPath, isCommonJs, loading, testName, destination, place, command };
  }

  const files = [[importedName, source] as const, ...Object.entries(imports)];
  const program = !hasUnknownImports && files.every(([path, text]) => loadsInNode(path, text)) ? 'node' : 'npx tsx';
  // tsx finds a file's exports only from a test of the same module type. Without an m or c, package.json decides that.
  const testName = `${name}.test.${program === 'node' ? 'mjs' : TSX_TEST_EXTENSIONS[type]}`;
  const path = (file.folder ?? '') + testName;
  const settings = file.tsconfig === undefined ? '' : ` --tsconfig ${shellWord(file.tsconfig)}`;
  return {
    runner: 'node:test',
    importPath: `./${importedName}`,
    isCommonJs,
    loading: 'import',
    testName,
    destination: file.folder === undefined ? `beside your file as ${testName}` : `as ${path}`,
    place: '',
    command: withShellNote(`${program}${settings} --test ${shellWord(path)}`),
  };
}
