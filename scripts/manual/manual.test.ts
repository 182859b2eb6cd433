// Follows each page of the manual in a folder of its own: saves its files, runs its programs and commands, and compares
// the output that it shows. CONTRIBUTING.md, "Examples in the manual", says how to write such blocks.
// @module-tag long
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createProgram, optionNames } from '#app/cli/subcommands.ts';
import { root } from '../install.mjs';
import { type CodeBlock, codeBlocksOf, completeProgram, normaliseOutput, outputPattern, wordsOf } from './code-blocks';
import { readerFilesOf } from './reader-files';

const textOf = (path: string): string => readFileSync(join(root, path), 'utf8');

const PAGES = ['', 'docs/', 'examples/']
  .flatMap((folder) => readdirSync(join(root, folder)).map((name) => folder + name))
  .filter((path) => path.endsWith('.md'));

const NPM_SCRIPTS = Object.keys(JSON.parse(textOf('package.json')).scripts);

/** The other subcommands start servers or take minutes, and have tests of their own. */
const SHORT_SUBCOMMANDS = ['lab', 'grade', 'check-merge', 'assign'];

/** Commands that install, serve or test Ringside itself, or need another database. */
const NOT_RUN = /^(npm (start|test|install|init|pack|run)|npx|curl)\b/u;

const OVERLAPPING_REQUESTS = `
import assert from 'node:assert/strict';
import { withCluster } from 'ringside-lab/testing';
import { addItem, readCart } from './cart.mjs';
import { connect } from './connect.mjs';

await withCluster({ nodes: 5 }, async (lab) => {
  const server = connect(lab, 'server', 'n1');
  await Promise.all([addItem(server, 'ink'), lab.client('timer').wait(15).then(() => addItem(server, 'cup'))]);
  await lab.whenIdle();
  assert.deepEqual((await readCart(server)).items.sort(), ['cup', 'ink']);
}, { seeds: 20 })();`;

/** Programs that must succeed with the files that a reader has at the end of a page. */
const FURTHER_CHECKS: Readonly<Record<string, readonly CodeBlock[]>> = {
  'docs/test-your-application.md': [{ language: 'js', labels: [], file: undefined, text: OVERLAPPING_REQUESTS }],
};

let home = '';
const installed = (...path: string[]): string => join(home, 'node_modules', 'ringside-lab', ...path);

/** Bundles the package's code once, because compiling the source would take seconds for each command. */
async function installPackage(): Promise<void> {
  const { build } = await import('vite');
  const entries = ['cli/ringside-lab', 'entrypoints/index', 'entrypoints/testing', 'entrypoints/keyv'];
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir: installed('lib'),
      rolldownOptions: { input: entries.map((entry) => join(root, 'src', 'app', `${entry}.ts`)) },
    },
  });

  cpSync(join(root, 'package.json'), installed('package.json'));
  for (const name of ['keyv', 'tsx'])
    symlinkSync(join(root, 'node_modules', name), join(home, 'node_modules', name), 'junction');
}

function save(folder: string, name: string, content: string | Uint8Array): void {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), content);
}

/** Runs Node, checks that it fails only if the block says so, and returns all that it prints. */
async function runNode(folder: string, args: readonly string[], { labels, text }: CodeBlock): Promise<string> {
  const inherited = Object.entries(process.env).filter(([name]) => !/^(npm_|INIT_CWD$|FORCE_COLOR$)/u.test(name));
  const env = Object.fromEntries(inherited);
  const { all, exitCode } = await execa(process.execPath, args, {
    cwd: folder,
    env,
    extendEnv: false,
    all: true,
    reject: false,
  });

  expect.soft(exitCode, `${text}\n${all}`).toBe(labels.includes('fails') ? 1 : 0);
  return all;
}

/** Returns the command's output, or undefined if it is one that this test does not run. */
async function runCommand(folder: string, command: string, block: CodeBlock): Promise<string | undefined> {
  const [program, ...args] = wordsOf(command);
  if (program === undefined) return undefined;
  if (program === 'cat') return readFileSync(join(folder, ...args), 'utf8');
  if (program === 'node') return runNode(folder, args, block);

  const [, script = '', separator, ...rest] = args;
  if (command.startsWith('npm run ') && SHORT_SUBCOMMANDS.includes(script)) {
    expect(separator, command).toBe('--');
    return runNode(folder, [installed('lib', 'ringside-lab.js'), script, ...rest], block);
  }

  expect(command).toMatch(NOT_RUN);
  return undefined;
}

function expectOutput(actual: string | undefined, shown: string): void {
  expect(actual, `nothing was run that could print:\n${shown}`).toBeDefined();
  expect.soft(normaliseOutput(actual ?? ''), `the real output is:\n${actual}\n`).toMatch(outputPattern(shown));
}

/** Does what a reader does with a block. Returns the output of its program or last command. */
async function followBlock(folder: string, block: CodeBlock): Promise<string | undefined> {
  const { language, file, text } = block;
  let output: string | undefined;

  if (file !== undefined) save(folder, file, text);
  else if (language === 'json') expect(() => JSON.parse(text), text).not.toThrow();
  else if (language === 'js') {
    save(folder, 'program.mjs', completeProgram(text));
    output = await runNode(folder, ['program.mjs'], block);
  } else if (language === 'sh') {
    for (const command of text.trim().split('\n')) output = await runCommand(folder, command, block);
  }

  return output;
}

describe('the examples of the manual', () => {
  beforeAll(async () => {
    home = realpathSync(mkdtempSync(join(tmpdir(), 'ringside-manual-')));
    await installPackage();
  });
  afterAll(() => rmSync(home, { recursive: true, force: true }));

  const hasExamples = (page: string) =>
    codeBlocksOf(textOf(page)).some(({ language }) => /^(js|json|sh)$/u.test(language));

  it.each(PAGES.filter(hasExamples))('work as %s shows', async (page) => {
    const blocks = codeBlocksOf(textOf(page));
    const folder = mkdtempSync(join(home, 'reader-'));
    cpSync(join(root, 'examples'), join(folder, 'examples'), { recursive: true });
    for (const [name, content] of Object.entries(readerFilesOf(page, blocks))) save(folder, name, content);

    let output: string | undefined;
    for (const block of blocks) {
      if (block.labels.includes('output')) expectOutput(output, block.text);
      else output = await followBlock(folder, block);
    }

    for (const block of FURTHER_CHECKS[page] ?? []) await followBlock(folder, block);
  });
});

it('the manual’s commands use no syntax that PowerShell or Command Prompt reads differently', () => {
  const blocks = PAGES.flatMap((page) => codeBlocksOf(textOf(page))).filter(({ language }) => language === 'sh');
  const unquoted = blocks.flatMap(({ text }) => text.replace(/"[^"$%]*"/gu, '""').split('\n'));

  expect(unquoted).toContain('npm start');
  expect(unquoted.filter((line) => /['#&$%,]|^\S*[=/]|^npx ringside/u.test(line))).toEqual([]);
});

it('every npm script and subcommand option that the manual names exists', () => {
  const commands = PAGES.flatMap((page) => [...textOf(page).matchAll(/npm run ([a-z][\w:-]*)([^`\n]*)/gu)]);

  for (const [command, script = '', args = ''] of commands) {
    expect(NPM_SCRIPTS, command).toContain(script);

    const options = optionNames(createProgram(), script);
    if (options.length === 0) continue;

    const known = ['--help', ...options];
    for (const option of wordsOf(args).filter((word) => /^--\w/u.test(word))) expect(known, command).toContain(option);
  }
});

it.each([
  ['a (1)\nb', true],
  ['a …\nb', true],
  ['…\nb\n…', true],
  ['a (1)', false],
  ['a (2)\nb', false],
  ['b\n…\na (1)', false],
])('the shown output %j matches the lines "a (1)" and "b": %s', (shown, matches) => {
  expect(outputPattern(shown).test(normaliseOutput('  a  (1)\n\nb\n'))).toBe(matches);
});
