import { expect, it } from 'vitest';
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
export const merge = (x: Doc) => (x ? [a, b === a, c === a, d, e, f, data.g] : absent());`;

const FILES: Readonly<Record<string, string>> = {
  './package.json': '{ "name": "secret-name", "imports": { "#f": "./src/lib/f.js" } }',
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

it('a project folder supplies what the imports reach, as Node and TypeScript resolve them', {
  tags: 'long',
}, async () => {
  const project = projectOf(FILES);
  const { imports, ...rest } = await readProjectImports(project, SOURCE);
  expect(rest).toEqual({ missing: ['./absent', './style.css'], isTruncated: false, fileName: 'merge.ts' });

  const unread = Object.keys(FILES).filter((path) => !project.opened.includes(path));
  expect(unread).toEqual([
    ...['merge.ts', 'types.ts', 'unrelated.ts', 'style.css'].map((name) => `./src/sync/${name}`),
    './node_modules/dep/index.js',
  ]);
  expect(JSON.stringify(imports)).not.toContain('secret');

  const { observed } = await runDebugCall({ siblings: [1, 2], mergeFunction: SOURCE, imports, call: 'merge(local)' });
  expect(observed?.results[0]).toEqual({ value: [{ n: 1 }, true, true, 4, 5, 6, 7] });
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
