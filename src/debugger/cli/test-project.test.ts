// Tests where a copied test goes in a project with Vitest or Jest, and runs one in Vitest.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, it, onTestFinished } from 'vitest';
import { writeTest } from '../conflicts/copied-test/test-source';
import { findTestProject } from './test-project';

function createProject(files: Readonly<Record<string, string | object>>) {
  const folder = mkdtempSync(join(tmpdir(), 'ringside-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (path: string, content: string | object) => {
    mkdirSync(dirname(resolve(folder, path)), { recursive: true });
    writeFileSync(resolve(folder, path), typeof content === 'string' ? content : JSON.stringify(content));
  };
  for (const [path, content] of Object.entries({ '.git/HEAD': '', ...files })) write(path, content);
  return { folder, write };
}

const JEST = { devDependencies: { jest: '29' } };
const MODULE = 'export const merge = (a) => a;';

it.each([
  ['no runner', { 'package.json': {} }, 'sync.ts', undefined],
  [
    'tests in a folder of their own',
    {
      'package.json': { devDependencies: { jest: '29', 'ts-jest': '29' } },
      'jest.config.js': "module.exports = { testPathIgnorePatterns: ['<rootDir>/tests/live/'] };",
      'e2e/a.test.ts': '',
      'tests/live/sync.test.ts': '',
      'tests/unit/a.spec.ts': '',
    },
    'src/sync.ts',
    { runner: 'jest', testFolder: 'tests/unit/', sourceFolder: '../../src/', suffix: 'spec.ts', loading: 'import' },
  ],
  [
    'a workspace with tests beside their sources',
    {
      'package.json': { ...JEST, scripts: { test: 'vitest --config unit.ts' } },
      'app/package.json': {},
      'app/ui/a.tsx': '',
      'app/ui/a.test.tsx': '',
    },
    'app/lib/sync.ts',
    { command: 'npx vitest run --config unit.ts', testFolder: 'app/lib/', sourceFolder: './', suffix: 'test.ts' },
  ],
  [
    'ES modules without a transformer',
    { 'package.json': JEST },
    'sync.mjs',
    { command: expect.stringContaining('--experimental-vm-modules'), suffix: 'test.js', loading: 'dynamic' },
  ],
  [
    'a linter’s settings in its script',
    { 'package.json': { scripts: { test: 'eslint -c .eslintrc.json . && jest' } } },
    'sync.js',
    { command: 'npx jest --coverage=false' },
  ],
  [
    'another runner’s settings, and exclusions in those of Vite',
    {
      'package.json': { scripts: { test: 'vitest run && playwright test --config e2e/pw.config.ts' } },
      'vite.config.ts': "export default { test: { exclude: ['live/**'] } };",
      'live/sync.test.ts': '',
      'unit/a.test.ts': '',
    },
    'sync.ts',
    { command: 'npx vitest run', testFolder: 'unit/' },
  ],
])('finds the setup of a project with %s', (_, files, path, setup) => {
  const { folder } = createProject({ ...files, [path]: MODULE });
  expect(findTestProject(join(folder, path), MODULE)).toEqual(setup && expect.objectContaining(setup));
});

it('a test for Vitest fails on the bug and passes on the fix', { tags: 'long' }, async () => {
  const bug = 'export const merge = (local, remote) => ({ tags: remote.tags, savedAt: Date.now() });';
  const { folder, write } = createProject({
    'package.json': { type: 'module', devDependencies: { vitest: '4' } },
    'src/sync.ts': bug,
  });
  symlinkSync(join(import.meta.dirname, '../../../node_modules'), join(folder, 'node_modules'), 'junction');

  const conflict = { base: { tags: ['a'] }, siblings: [{ tags: [] }, { tags: ['a', 'b'] }] };
  const model = { fields: { savedAt: { type: 'version', stamped: true } } } as const;
  const { text, testName } = writeTest(
    { title: 'merges', conflict, expected: { tags: ['b'] }, model },
    {
      call: 'merge(local, remote)',
      bindings: [{ name: 'merge', exportedAs: 'merge' }],
      fileName: 'sync.ts',
      source: bug,
      project: findTestProject(join(folder, 'src/sync.ts'), bug),
    },
  );
  write(`src/${testName}`, text);
  const runTest = () =>
    execa('npx', ['vitest', 'run', '--no-cache', testName], { cwd: folder, reject: false, all: true });

  expect((await runTest()).all).toContain('1 failed');
  write('src/sync.ts', bug.replace('remote.tags', 'remote.tags.slice(1)'));
  expect((await runTest()).all).toContain('1 passed');
});
