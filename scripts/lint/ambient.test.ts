// The lint rule against global clocks and randomness applies to the deterministic folders, and only to those.
// Likewise, only one module of the UI may use the address and the history, and only one may play a lab.
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');

const GLOBALS = 'lint/style/noRestrictedGlobals';
const MEMBERS = 'plugin';
const address = 'export const value = () => location.hash + history.length;\n';
const both = 'export const value = () => Date.now() + Math.random();\n';

/** Test cases: name, file path, source and expected lint violations. */
const FILES: readonly (readonly [name: string, path: string, source: string, broken: readonly string[]])[] = [
  ...[
    ['Date.now()', GLOBALS],
    ['new Date()', GLOBALS],
    ['performance.now()', GLOBALS],
    ['setTimeout(() => 1, 1)', GLOBALS],
    ['setInterval(() => 1, 1)', GLOBALS],
    ['Math.random()', MEMBERS],
    ['globalThis.performance.now()', MEMBERS],
    ['self.setTimeout(() => 1, 1)', MEMBERS],
    ['crypto.randomUUID()', MEMBERS],
  ].map(([expression = '', rule = ''], i) => {
    const source = `export const value = () => ${expression};\n`;
    return [
      `src/store/protocol may not use ${expression}`,
      `src/store/protocol/clock-${i}.ts`,
      source,
      [rule],
    ] as const;
  }),
  ...[
    'base',
    'store/storage',
    ...['cluster', 'trace', 'checks', 'lab', 'analysis', 'interop'].map((layer) => `simulator/${layer}`),
    'debugger/conflicts',
    'course',
  ].map((folder) => [`src/${folder} may not use them`, `src/${folder}/clock.ts`, both, [GLOBALS, MEMBERS]] as const),
  ...[
    'src/simulator/cluster/wall-clock.ts',
    'src/store/storage/indexeddb/open.ts',
    'src/laboratory/frame.ts',
    'src/course/page/frame.ts',
  ].map((path) => [`${path} may use them`, path, both, []] as const),
  ...['laboratory', 'debugger/page', 'course/page', 'app/page'].map(
    (folder) => [`src/${folder} may not use the address`, `src/${folder}/link.ts`, address, [GLOBALS]] as const,
  ),
  [
    'nor reach it through window',
    'src/laboratory/back.ts',
    'export const back = () => window.history.back();\n',
    [MEMBERS],
  ],
  ...['lab.play()', 'lab?.pause()', 'lab.speed(1)', 'lab.narrate?.(undefined)'].map(
    (call, i) =>
      [
        `the UI may not call ${call}`,
        `src/laboratory/play-${i}.ts`,
        `export const act = (lab) => ${call};\n`,
        [MEMBERS],
      ] as const,
  ),
  ['playback’s effects may', 'src/laboratory/playback/effects.ts', 'export const act = (lab) => lab.play();\n', []],
  ['address.ts may use it', 'src/laboratory/browser/address.ts', address, []],
  [
    'pure arithmetic and worker messages are allowed',
    'src/simulator/cluster/node/node.worker.ts',
    'export const value = Math.max(1, 2);\nself.onmessage = () => self.postMessage(value);\n',
    [],
  ],
];

/** Lints all cases as one temporary project with our configuration, because linter startup dominates the cost. */
function lint(): readonly { readonly category: string; readonly location: { readonly path: string } }[] {
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'ambient-'));
  const projectDir = temporary.path;
  mkdirSync(join(projectDir, 'scripts/lint'), { recursive: true });
  for (const file of [
    'biome.json',
    'scripts/lint/ambient.grit',
    'scripts/lint/address.grit',
    'scripts/lint/playback.grit',
  ])
    copyFileSync(join(root, file), join(projectDir, file));
  writeFileSync(join(projectDir, '.gitignore'), 'dist\n');
  for (const [, path, source] of FILES) {
    mkdirSync(join(projectDir, dirname(path)), { recursive: true });
    writeFileSync(join(projectDir, path), source);
  }
  const biome = join(root, 'node_modules/@biomejs/biome/bin/biome');
  const words = [biome, 'lint', '--error-on-warnings', '--max-diagnostics=none', '--reporter=json', 'src'];
  const run = spawnSync(process.execPath, words, { cwd: projectDir, encoding: 'utf8' });
  return JSON.parse(run.stdout).diagnostics;
}

const diagnostics = lint();

test.each(FILES)('the lint rules against globals: %s', (_name, path, _source, broken) => {
  const found = diagnostics
    .filter(({ location }) => location.path.replaceAll('\\', '/') === path)
    .map(({ category }) => category);
  expect([...new Set(found)].sort()).toEqual(broken);
});
