// Finds the test runner of the user's project, and a place where it will find a copied test.
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, extname, join, relative, resolve } from 'node:path';
import { shellWord } from '#base/text/shell-word.ts';
import { isCommonJsSource, type TestProject } from '../conflicts/copied-test/test-command';
import { entriesIn, foldersAbove, projectFolders, readSettingsFile } from './project-files';

interface Manifest {
  readonly type: string;
  readonly scripts: Readonly<Record<string, string>>;
  readonly dependencies: object;
  readonly devDependencies: object;
  readonly devEngines: object;
}

const RUNNERS = ['vitest', 'jest'] as const;
const TEST_NAME = /^(.*)\.(test|spec)\.([cm]?[jt]s)x?$/;
/** Folders whose tests usually belong to another runner or configuration. */
const OTHER_TESTS = /(^|[\\/._-])(e2e|integration|playwright|cypress|browser|dist|build|node_modules)([\\/._-]|$)/;
const JEST_TRANSFORMERS = /babel|ts-jest|swc|esbuild|jest-expo|^next$/;

const withSlashes = (path: string): string => path.replaceAll('\\', '/');

/** The path of a folder as the start of a file's path. */
export const folderPrefix = (from: string, to: string): string => withSlashes(relative(from, to)).replace(/.$/, '$&/');

const packagesOf = ({ dependencies, devDependencies }: Partial<Manifest>): readonly string[] =>
  Object.keys({ ...dependencies, ...devDependencies });

/** The runner that `npm test` starts comes first, because a project may be moving from one to the other. */
function runnerOf(manifest: Partial<Manifest>): TestProject['runner'] | undefined {
  const script = String(manifest.scripts?.test);
  const isStarted = (name: string) => new RegExp(`\\b${name}\\b`).test(script);
  return RUNNERS.find(isStarted) ?? RUNNERS.find((name) => packagesOf(manifest).includes(name));
}

/** The parts of paths that the runner's settings exclude. The settings are code, so this reads only their plain lists. */
function excludedPaths(root: string, runner: string): readonly string[] {
  const hasOwnFile = entriesIn(root).some(({ name }) => name.startsWith(`${runner}.config.`));
  const tool = runner === 'vitest' && !hasOwnFile ? 'vite' : runner;
  const isSettings = (name: string) => name === 'package.json' || name.startsWith(`${tool}.config.`);
  const texts = entriesIn(root).flatMap(({ name }) => (isSettings(name) ? readFileSync(join(root, name), 'utf8') : []));
  const settings = texts.join('\n').replace(/\b(coverage|optimizeDeps):\s*\{[^}]*\}|^\s*\/\/.*/gm, '');

  const lists = settings.match(/\b(testPathIgnorePatterns|exclude)["']?:\s*\[[^\]]*\]/g) ?? [];
  return lists
    .flatMap((list) => [...list.slice(list.indexOf('[')).matchAll(/["'](.+?)["']/g)])
    .map(([, pattern = '']) => pattern.replace(/^(<rootDir>|\.|\*\*)\/|\*+$/g, '').replace(/^\*/, ''))
    .filter(Boolean);
}

/** Returns the test that most likely shows where the project keeps the tests of `file`: its own, or else the nearest. */
function findNeighbourTest(root: string, file: string, excluded: readonly string[]): string | undefined {
  const stem = basename(file, extname(file));
  const isForeign = (path: string) => OTHER_TESTS.test(path) || excluded.some((part) => path.includes(part));
  const tests = projectFolders(root)
    .flatMap((folder) => entriesIn(folder).flatMap(({ name }) => (TEST_NAME.test(name) ? join(folder, name) : [])))
    .filter((path) => !isForeign(`/${withSlashes(relative(root, path))}`));

  const isOwn = (path: string) => TEST_NAME.exec(basename(path))?.[1] === stem;
  const distanceOf = (path: string) => relative(dirname(file), path).split(/[\\/]/).length;
  return tests.sort((a, b) => Number(isOwn(b)) - Number(isOwn(a)) || distanceOf(a) - distanceOf(b))[0];
}

/** True if a test lies beside the file that it tests. */
function isBesideSource(test: string): boolean {
  const [, stem] = TEST_NAME.exec(basename(test)) ?? [];
  return entriesIn(dirname(test)).some(({ name }) => basename(name, extname(name)) === stem);
}

/** Jest loads ES modules only through a transformer, or else with an option of Node. */
function jestSetup(manifests: readonly Partial<Manifest>[], file: string, source: string) {
  const script = manifests.map((one) => one.scripts?.test).join(' ');
  const isModulePackage = manifests[0]?.type === 'module';
  const isTransformed = manifests.flatMap(packagesOf).some((name) => JEST_TRANSFORMERS.test(name));
  const isNative =
    script.includes('experimental-vm-modules') ||
    (!isCommonJsSource(source) && (file.endsWith('.mjs') || (isModulePackage && !isTransformed)));

  const program = `npx ${isNative ? '--node-options=--experimental-vm-modules ' : ''}jest --coverage=false`;
  if (isNative) return { program, loading: isModulePackage || /tsx?$/.test(file) ? 'import' : 'dynamic' } as const;
  return { program, loading: isCommonJsSource(source) ? 'require' : 'import' } as const;
}

/** Returns undefined if neither the file's package nor a workspace around it has Vitest or Jest. */
export function findTestProject(path: string, source: string): TestProject | undefined {
  const file = resolve(path);
  const folders = foldersAbove(dirname(file));
  const repository = folders.findIndex((folder) => existsSync(join(folder, '.git')));
  const packages = folders
    .slice(0, repository < 0 ? undefined : repository + 1)
    .filter((folder) => existsSync(join(folder, 'package.json')))
    .map((folder) => ({ folder, manifest: readSettingsFile<Manifest>(join(folder, 'package.json')) }));
  const owner = packages.find(({ manifest }) => runnerOf(manifest) !== undefined);
  const runner = owner && runnerOf(owner.manifest);
  if (owner === undefined || runner === undefined) return undefined;

  const neighbour = findNeighbourTest(packages[0]?.folder ?? owner.folder, file, excludedPaths(owner.folder, runner));
  const folder = neighbour === undefined || isBesideSource(neighbour) ? dirname(file) : dirname(neighbour);
  const [, , word = 'test', extension = /tsx?$/.test(file) ? 'ts' : 'js'] = TEST_NAME.exec(neighbour ?? '') ?? [];

  const manifests = packages.map(({ manifest }) => manifest);
  const { program, loading } =
    runner === 'jest'
      ? jestSetup(manifests, file, source)
      : ({ program: 'npx vitest run', loading: 'import' } as const);
  // The script may also start other tools, which have settings of their own.
  const ownPart = new RegExp(`(?<![\\w.-])${runner}(\\.m?js)?\\s[^&|;]*`).exec(String(owner.manifest.scripts?.test));
  const [, config] = /(?:--config|\s-c)[= ]["']?([^\s"']+)/.exec(ownPart?.[0] ?? '') ?? [];
  // npx does not start in a project that requires another package manager.
  const command = owner.manifest.devEngines ? program.replace(/^npx (?=\w)/, 'node_modules/.bin/') : program;
  return {
    runner,
    command: config === undefined ? command : `${command} --config ${shellWord(config)}`,
    root: withSlashes(relative('.', owner.folder)),
    testFolder: folderPrefix(owner.folder, folder),
    sourceFolder: folderPrefix(folder, dirname(file)).replace(/^(?!\.\.\/)/, './'),
    suffix: `${word}.${extension}`,
    loading: extension.startsWith('m') ? 'import' : loading,
  };
}
