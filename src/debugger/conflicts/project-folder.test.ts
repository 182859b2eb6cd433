import { describe, expect, it } from 'vitest';
import { runDebugCall } from './calls/debug-run';
import { readProjectImports } from './project-folder';

const SOURCE = `import type { Doc } from './types';
import { a } from './util';
import { b } from '../lib/b.js';
import { c } from '@/lib/c';
import d from 'old';
import { e } from '@scope/new/e';
import { f } from '#f';
import data from './data.json';
import { absent } from './absent';
import './style.css';
export const fromFiles = (x: Doc) => (x ? [a, b === a, data.g] : absent());
export const fromAlias = () => c;
export const fromPackages = () => [c, d, e, f];`;

const FILES: Readonly<Record<string, string>> = {
  './package.json': '{ "imports": { "#f": "./src/lib/f.js" } }',
  './tsconfig.json': '\uFEFF{ "extends": "./tsconfig.base", /* a comment */ }',
  './tsconfig.base.json': '{ "compilerOptions": { "paths": { "@/*": ["./src/*"] } } }',
  './src/sync/merge.ts': SOURCE.replaceAll('\n', '\r\n'),
  './src/sync/types.ts': 'export interface Doc {}',
  './src/sync/unrelated.ts': 'export const secret = 1;',
  './src/sync/data.json': '\uFEFF{ "g": 7 }',
  './src/sync/style.css': 'p {}',
  './src/sync/util/index.ts': "export * from './a';",
  './src/sync/util/a.ts': 'export const a = { n: 1 };',
  './src/lib/b.ts': "export { a as b } from '../sync/util';",
  './src/lib/c.tsx': "export { b as c } from './b';",
  './src/lib/f.js': 'export const f = 6;',
  './node_modules/old/package.json': '{ "main": "lib" }',
  './node_modules/old/lib/index.js': "module.exports = require('dep');",
  './node_modules/old/node_modules/dep/index.js': 'module.exports = 4;',
  './node_modules/dep/index.js': 'module.exports = "the wrong version";',
  './node_modules/@scope/new/package.json':
    '{ "exports": { "./*": { "types": "./x.d.ts", "import": "./dist/*.mjs" } } }',
  './node_modules/@scope/new/dist/e.mjs': 'export const e = 5;',
};

function projectOf(files: Readonly<Record<string, string>>) {
  const opened: string[] = [];
  const own = Object.entries(files).filter(([path]) => /\.[jt]sx?$/.test(path) && !path.includes('node_modules'));
  const read = async (path: string) => {
    if (path in files) opened.push(path);
    return files[path];
  };
  return { name: 'app', sizes: new Map(own.map(([path, text]) => [path, text.length])), read, opened };
}

async function resultOf(mergeFunction: string, imports: Readonly<Record<string, string>>, call: string) {
  const { observed, failure } = await runDebugCall({ siblings: [1, 2], mergeFunction, imports, call });
  return observed?.results[0] ?? failure?.error;
}

it('a project folder supplies what the relative imports and aliases reach, and no package', {
  tags: 'long',
}, async () => {
  const project = projectOf(FILES);
  const { imports, ...rest } = await readProjectImports(project, SOURCE);
  const missing = ['old', '@scope/new/e', '#f', './absent', './style.css'];
  expect(rest).toEqual({ missing, isTruncated: false, filePath: 'src/sync/merge.ts' });

  expect(project.opened.toSorted()).toEqual([
    './src/lib/b.ts',
    './src/lib/c.tsx',
    ...['data.json', 'util/a.ts', 'util/index.ts'].map((name) => `./src/sync/${name}`),
    './tsconfig.base.json',
    './tsconfig.json',
  ]);
  expect(await resultOf(SOURCE, imports, 'fromAlias()')).toEqual({ value: { n: 1 } });
  expect(await resultOf(SOURCE, imports, 'fromFiles(local)')).toEqual({ value: [{ n: 1 }, true, 7] });
});

it('the packages and aliases in a saved link still resolve', { tags: 'long' }, async () => {
  const fromSource = (path: string) => `../.${path}`.replace('../../src/sync/', './').replace('../../src/', '../');
  const imports = Object.fromEntries(Object.entries(FILES).map(([path, text]) => [fromSource(path), text]));
  const aliased = { '../../src/lib/c.tsx': 'export const c = 3;', '../../src/lib/f.js': 'export const f = 6;' };
  const saved = { ...imports, ...aliased, './style.css': '' };

  expect(await resultOf(SOURCE, saved, 'fromPackages()')).toEqual({ value: [3, 4, 5, 6] });
});

describe('an import that two files fit', { tags: 'long' }, () => {
  const exporting = (...paths: string[]) => Object.fromEntries(paths.map((path) => [path, `exports.u = '${path}';`]));
  const manifest = { './node_modules/p/package.json': '{ "exports": { "import": "./i.js", "require": "./r.js" } }' };
  const builds = { ...manifest, ...exporting('./node_modules/p/i.js', './node_modules/p/r.js') };
  const twins = exporting('./u.js', './u.ts');

  it.each([
    ["const { u } = require('p');", builds, './node_modules/p/r.js'],
    ["export { u } from 'p';", builds, './node_modules/p/i.js'],
    ["const { u } = require('p');", { ...manifest, ...exporting('./node_modules/p/i.js') }, './node_modules/p/i.js'],
    ["const { u } = require('./u');", twins, './u.js'],
    ["export { u } from './u';", twins, './u.ts'],
    ["export { u } from './u.mjs';", exporting('./u.mts', './u.ts'), './u.mts'],
    ["export { u } from './u.js'; type U = string;", twins, './u.ts'],
    ["export { u } from './a';", { ...twins, './a.ts': "export * from './u.js';" }, './u.ts'],
    ["export { u } from './a';", { ...twins, './a.js': "export * from './u.js';" }, './u.js'],
  ])('%s picks the right one (%#)', async (source, imports, value) => {
    expect(await resultOf(source, imports, 'u')).toEqual({ value });
  });

  it('is ambiguous in a source of unknown language, until the folder has its file', async () => {
    const source = "export { u } from './u.js';";
    const fromFolder = async (files: Record<string, string>) =>
      resultOf(source, (await readProjectImports(projectOf(files), source)).imports, 'u');

    expect(await fromFolder(twins)).toContain('the import "./u.js" is ambiguous: it can mean ./u.ts or ./u.js');
    expect(await fromFolder({ ...twins, './merge.ts': source })).toEqual({ value: './u.ts' });
    expect(await fromFolder({ ...twins, './merge.js': source })).toEqual({ value: './u.js' });
  });
});

it('files past the size limit are left out and named', { tags: 'long' }, async () => {
  const large = `// ${'x'.repeat(900_000)}`;
  const project = projectOf({ './a.js': large, './b.js': large, './c.js': large });
  const { imports, missing, isTruncated } = await readProjectImports(
    project,
    "import './a'; import './b'; import './c';",
  );

  expect([Object.keys(imports), missing, isTruncated]).toEqual([['./a.js', './b.js'], ['./c'], true]);
});
