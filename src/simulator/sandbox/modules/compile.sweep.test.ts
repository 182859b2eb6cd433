// Tests that the sandbox compiles what Node parses: unusual syntax, Ringside's own sources and some of its dependencies.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { sweep } from '#base/testing/sweep.ts';
import { sandbox } from '../sandbox';
import { loadModules } from './load-modules';

const ROOT = join(import.meta.dirname, '../../../..');
const DEPENDENCIES = [
  'acorn/dist',
  'comlink/dist/esm',
  'execa/lib/io',
  'fflate/esm',
  'react/cjs',
  'semver',
  'zod/v4/core',
];
const PARTS = 40;

const sources = ['src', 'scripts', 'e2e', 'examples', ...DEPENDENCIES.map((name) => `node_modules/${name}`)]
  .flatMap((folder) => readdirSync(join(ROOT, folder), { recursive: true }).map((name) => `${folder}/${name}`))
  .filter((path) => /(?<!\.d)\.([cm]?[jt]s|tsx)$/.test(path))
  .sort();

async function resultOf(source: string, call = '0') {
  const run = await sandbox();
  const modules = loadModules(run, source, { nowMs: 0 });
  const result = 'error' in modules ? modules : modules.evaluate(run, `() => ${call}`, []);
  return 'error' in result ? result.error : result.value;
}

it.for(sweep({ whole: PARTS, sample: 2 }, 1))(
  'part %i of the source files compiles',
  { tags: 'long' },
  async (part) => {
    const run = await sandbox();
    const paths = sources.filter((_, i) => i % PARTS === part - 1);
    const failures = paths.flatMap((path) => {
      const modules = loadModules(run, readFileSync(join(ROOT, path), 'utf8'), { nowMs: 0 });
      return 'error' in modules ? `${path}: ${modules.error}` : [];
    });

    expect(paths.length).toBeGreaterThan(20);
    expect(failures).toEqual([]);
  },
);

it.each([
  'function f(g) { try { return 7; } catch (error) { g?.(error); } }',
  'const f = (g) => g?.(1) ?? 7;',
  'function f() { let g = (n) => (sum += n), sum = 3\n g?.(4)\n if (sum) g?.(0); return sum }',
  'function* g() { a: for (const n of yield 7) for (const m of (yield n)) continue a; }\nconst f = () => g().next().value;',
  'function* g() { for (const n of yield) yield n; }\nconst f = (i = g()) => (i.next(), i.next([7]).value);',
  'let n = 7; function f() { return n; }\nif (n) return\nn = 8;',
  'const f = () => 7;\nif (new.target) return 1;else return;',
  'for await (const line of open()) {}\nawait\nopen();\nawait using file = open();\nexport const f = () => 7;',
  'import { "a b" as c } from "d";\nconst f = () => 7;\nexport { f as "e f" };\nimport\n.meta.url;',
  'function g() { using file = open(); }\nconst f = () => 7;',
  'function f(n = 0) { a: b: c: while (n < 7) { n++; for (;;) if (n % 2) continue a; else continue b; } return n; }',
  'function f(n = 0) { const g = (by) => (n += by); try { g(7) = g(1); } catch (e) { return e instanceof ReferenceError && n; } }',
  'class Job { async; static async; }\nconst f = () => Object.keys(new Job()).join() === "async" && 7;',
  'async function g() { g(await g())() += 1; g(++g()); (g())--; for (g() of []); }\nexport const f = () => 7;',
])('%j runs', async (source) => {
  expect(await resultOf(source, 'f()')).toBe(7);
});

it.each(['f() &&= 1', '[f()] = [1]', 'f + 1 = 2', 'f + f() = 2', 'f?.() = 1', '(f, f) = 1', 'new f() = 1'])(
  '%s is a syntax error, as in Node',
  async (source) => {
    expect(() => new Function(source)).toThrow(SyntaxError);
    expect(await resultOf(source)).toMatch(/^line 1: syntax error/);
  },
);

it('an assignment to a call fails with the message of Node', async () => {
  expect(await resultOf('const f = () => (String() = 1);', 'f()')).toBe('line 1: Invalid left-hand side in assignment');
});

it('a library with hundreds of long functions loads', { tags: 'long' }, async () => {
  const source = `const body = '${'x; '.repeat(2000)}';
    for (let i = 0; i < 300; i++) exports['f' + i] = new Function(body);`;
  expect(await resultOf(source)).toBe(0);
});

it('a rewritten line keeps its number and its words in an error', async () => {
  const run = await sandbox();
  const modules = loadModules(run, 'const f = (g) => {\n  const one = g?.();\n};');
  if ('error' in modules) expect.unreachable();

  const result = modules.evaluate(run, 'f', [1]);
  expect('error' in result && modules.explain(result).error).toMatch(/^line 2: .*because g is not a function$/);
});

it.each([
  ['eval("with ({}) g?.() ?? 1");', '0'],
  ['', 'eval("with ({}) g?.() ?? 1")'],
])('a failure of the engine on %j or %s is not blamed on the code', async (source, call) => {
  expect(await resultOf(source, call)).toMatch(/engine failed .* not a mistake in the code$/);
});
