// The launcher's kept bundle, in a checkout whose command line is a small program.
// @module-tag long
import { once } from 'node:events';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { root } from '../install.mjs';

const PROGRAM = `
if (process.argv[2] === 'wait') {
  console.error('waiting');
  await new Promise((resolve) => process.stdin.on('end', resolve).resume());
}
const packages = ['ringside-lab/package.json', 'tsx'].map((name) => import.meta.resolve(name));
console.log((await import('./word')).word, packages.length);`;

function createCheckout() {
  const cwd = mkdtempSync(join(tmpdir(), 'ringside checkout '));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const path of ['package.json', 'package-lock.json', 'scripts'])
    cpSync(join(root, path), join(cwd, path), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(cwd, 'node_modules'), 'junction');
  mkdirSync(join(cwd, 'src/app/cli'), { recursive: true });
  writeFileSync(join(cwd, 'src/app/cli/npm-run.ts'), PROGRAM);

  const source = join(cwd, 'src/app/cli/word.ts');
  const edit = (word: string) => writeFileSync(source, `export const word: string = '${word}';`);
  edit('pen');
  const run = (name = 'lab') => execa(process.execPath, ['scripts/run.mjs', name], { cwd, all: true, reject: false });
  return { source, edit, run, kept: join(cwd, '.bundles') };
}

test('simultaneous first calls silently leave one bundle, which later calls use', async () => {
  const { run, kept } = createCheckout();
  const results = await Promise.all([run(), run(), run()]);
  expect(results.map(({ all }) => all)).toEqual(['pen 2', 'pen 2', 'pen 2']);

  const [bundle = '', ...others] = readdirSync(kept);
  expect(others).toEqual([]);
  writeFileSync(join(kept, bundle, 'src/app/cli/npm-run.mjs'), 'console.log("kept")');
  expect((await run()).all).toBe('kept');
});

test('an edit replaces the bundle, but not under a command that is still running', async () => {
  const { source, edit, run, kept } = createCheckout();
  const server = run('wait');
  await once(server.stderr, 'data');

  edit('ink');
  expect((await run()).all).toBe('ink 2');
  server.stdin.end();
  expect((await server).stdout).toBe('pen 2');

  edit("'");
  expect(await run()).toMatchObject({ exitCode: 1, stdout: '', stderr: expect.stringContaining('word.ts') });

  edit('cup');
  utimesSync(source, 1000, 1000); // a file from an archive can be older than the bundle
  expect((await run()).all).toBe('cup 2');
  expect(readdirSync(kept)).toHaveLength(1);
});

test('a bundle follows the files that it contains, even in a folder for tests, and no others', async () => {
  const { source, run, kept } = createCheckout();
  const folder = join(source, '../testing');
  mkdirSync(folder);
  writeFileSync(source, "export { word } from './testing/referee';");
  for (const word of ['old', 'new']) {
    writeFileSync(join(folder, 'referee.ts'), `export const word = '${word}';`);
    expect((await run()).all).toBe(`${word} 2`);
  }

  const before = readdirSync(kept);
  writeFileSync(join(source, '../unused.ts'), '');
  await run();
  expect(readdirSync(kept)).toEqual(before);
});

test('a command runs in a checkout where no bundle can be written', async () => {
  const { run, kept, source } = createCheckout();
  writeFileSync(kept, ''); // permissions would not stop root
  expect((await run()).all).toBe('pen 2');
  expect(statSync(source).isFile(), 'deleting the temporary bundle follows no link').toBe(true);
});
