import { expect, test } from 'vitest';
import { findWorkerProblem } from './chunks.ts';

const chunk = (fileName: string, moduleIds: string[], imports: string[] = [], dynamicImports: string[] = []) => ({
  fileName,
  facadeModuleId: moduleIds[0] ?? null,
  moduleIds,
  imports,
  dynamicImports,
});

const WORKER_MODULES = new Set(['a.worker.ts', 'b.worker.ts', 'ring.ts']);
const A = chunk('a.js', ['a.worker.ts'], ['shared.js']);
const B = chunk('b.js', ['b.worker.ts'], ['shared.js']);
const PAGE = chunk('page.js', ['app.tsx'], ['shared.js']);
const problemWith = (shared: typeof A) => findWorkerProblem([A, B, PAGE, shared], WORKER_MODULES);

test('workers may share a chunk with each other and with the page', () => {
  expect(problemWith(chunk('shared.js', ['ring.ts', '\0rolldown/runtime.js']))).toBeUndefined();
});

test('the build fails if a worker reaches a module that only the page imports', () => {
  expect(problemWith(chunk('shared.js', ['ring.ts', 'button.tsx']))).toMatch(/^a.js loads shared.js.* button.tsx/);
  expect(problemWith(chunk('shared.js', ['ring.ts'], [], ['page.js']))).toMatch(/^a.js loads page.js.* app.tsx/);
});

test("the build fails if a chunk imports or contains a worker's entry", () => {
  expect(problemWith(chunk('shared.js', ['ring.ts'], ['b.js']))).toMatch(/^shared.js imports the worker entry b.js/);
  expect(problemWith(chunk('shared.js', ['ring.ts', 'b.worker.ts']))).toMatch(/^a.js loads shared.js.* b.worker.ts/);
});
