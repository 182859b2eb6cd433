// Tests the import rules with small projects that violate each rule, and one that satisfies them all.
// @module-tag long
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import config from '../../.dependency-cruiser.mjs';

const root = join(import.meta.dirname, '../..');
const projectDirs: string[] = [];

afterEach(() => {
  for (const projectDir of projectDirs.splice(0)) rmSync(projectDir, { recursive: true, force: true });
});

/** Builds a small project of these files and returns the violations as `rule: file`, sorted. */
function violationsOf(files: Record<string, string>): string[] {
  const projectDir = mkdtempSync(join(tmpdir(), 'import-table-'));
  projectDirs.push(projectDir);
  for (const [path, source] of Object.entries(files)) {
    mkdirSync(dirname(join(projectDir, path)), { recursive: true });
    writeFileSync(join(projectDir, path), source);
  }
  symlinkSync(join(root, 'node_modules'), join(projectDir, 'node_modules'), 'junction');
  copyFileSync(join(root, 'package.json'), join(projectDir, 'package.json'));
  const run = spawnSync(process.execPath, [join(root, 'scripts/lint/imports.mjs')], {
    cwd: projectDir,
    encoding: 'utf8',
  });
  const violations = [...run.stdout.matchAll(/^([\w-]+): src\/(\S+)/gm)].map(([, rule, from]) => `${rule}: ${from}`);
  expect(run.status, run.stderr).toBe(violations.length === 0 ? 0 : 1);
  return violations.sort();
}

const thing = 'export const thing = 1;\nexport type Thing = number;\n';

const HOMES = ['base', 'store', 'simulator', 'laboratory', 'debugger', 'course', 'app', 'integration'];

/** A folder of each home that no rule but the order of the homes keeps from any other. */
const folderOf = (home: string): string => ({ store: 'store/protocol', simulator: 'simulator/lab' })[home] ?? home;

test('a project that follows the import rules has no violations', () => {
  const violations = violationsOf({
    'src/base/ids.ts': thing,
    'src/store/protocol/value.ts': "export { thing } from '#base/ids.ts';\nexport type Thing = number;\n",
    'src/store/protocol/a.test.ts': "import 'node:fs';\nimport 'vitest';\nimport './value';\n",
    'src/store/storage/disk-contract.ts': "import 'vitest';\n",
    'src/store/storage/disk.test.ts': "import './disk-contract';\n",
    'src/store/storage/indexeddb/disk.ts': "import 'idb';\n",
    'src/simulator/trace/events/a.ts': "export type { Thing } from '#store/protocol/value.ts';\n",
    'src/simulator/lab/node-lab.ts': "export { thing } from '#store/protocol/value.ts';\n",
    'src/simulator/cli/lab.ts': "import 'node:fs';\nimport '../lab/node-lab';\n",
    'src/simulator/cli/page.mjs': 'export const port = 1;\n',
    'src/laboratory/guidance/parts.ts': thing,
    'src/laboratory/page/page.tsx': "import 'react';\nimport '../../src/simulator/lab/node-lab';\n",
    'src/course/lessons/lesson.ts': "import '#laboratory/guidance/parts.ts';\n",
    'src/course/page/lesson.tsx': "import 'react';\nimport '#laboratory/page/page.tsx';\nimport '../lessons/lesson';\n",
    'src/app/main.ts': "import '#course/page/lesson.tsx';\n",
    'src/app/cli/start.mjs': "import '../../simulator/cli/page.mjs';\n",
  });
  expect(violations).toEqual([]);
});

test('no home may import a later one, not even in a test, lazily or for a type', () => {
  const forms = {
    'value.ts': (path: string) => `import '${path}';\n`,
    'value.test.ts': (path: string) => `import '${path}';\n`,
    'lazy.ts': (path: string) => `export const load = () => import('${path}');\n`,
    'type.ts': (path: string) => `export type { Thing } from '${path}';\n`,
  };
  const files = Object.fromEntries(HOMES.map((home) => [`src/${folderOf(home)}/thing.ts`, thing]));
  const expected: string[] = [];

  for (const [i, home] of HOMES.entries())
    for (const later of HOMES.slice(i + 1))
      for (const [name, source] of Object.entries(forms)) {
        const file = `${folderOf(home)}/${later}-${name}`;
        files[`src/${file}`] = source(`#${folderOf(later)}/thing.ts`);
        expected.push(`${home}-imports: ${file}`);
      }

  expect(violationsOf(files)).toEqual(expect.arrayContaining(expected));
});

/** For each other rule, a file that violates it, and the file's import. */
const VIOLATIONS: Record<string, readonly [file: string, imported: string]> = {
  'integration-imports': ['integration/script.ts', '../../scripts/thing'],
  'protocol-imports': ['store/protocol/disk.ts', '../storage/thing'],
  'storage-imports': ['store/storage/value.ts', '../protocol/thing'],
  'sandbox-imports': ['simulator/sandbox/lab.ts', '../lab/thing'],
  'sandbox-imports-types': ['simulator/sandbox/value.ts', '#store/protocol/thing.ts'],
  'cluster-imports': ['simulator/cluster/lab.ts', '../lab/thing'],
  'trace-imports': ['simulator/trace/lab.ts', '../lab/thing'],
  'trace-imports-types': ['simulator/trace/value.ts', '#store/storage/thing.ts'],
  'checks-imports': ['simulator/checks/lab.ts', '../lab/thing'],
  'lab-imports': ['simulator/lab/swarm.ts', '../swarm/thing'],
  'analysis-imports': ['simulator/analysis/swarm.ts', '../swarm/thing'],
  'interop-imports': ['simulator/interop/swarm.ts', '../swarm/thing'],
  'swarm-imports': ['simulator/swarm/sandbox.ts', '../sandbox/thing'],
  'cli-imports': ['simulator/cli/disk.ts', '#store/storage/thing.ts'],
  'classroom-imports': ['course/classroom/disk.ts', '#store/storage/thing.ts'],
  'cluster-wire-imports': ['simulator/cluster/wire/up.ts', '../conductor/thing'],
  'cluster-node-imports': ['simulator/cluster/node/up.ts', '../conductor/thing'],
  'cluster-executors-imports': ['simulator/cluster/executors/up.ts', '../conductor/thing'],
  'cluster-conductor-imports': ['simulator/cluster/conductor/up.ts', '../node/thing'],
  'place-of-react': ['course/lessons/hooked.ts', 'react'],
  'place-of-workbox': ['laboratory/cached.ts', 'workbox-core'],
  'place-of-redis': ['course/classroom/client/stored.ts', '@redis/client'],
  'place-of-socket': ['laboratory/connected.ts', 'socket.io-client'],
  'place-of-commander': ['laboratory/commanded.ts', '@commander-js/extra-typings'],
  'place-of-quickjs': ['laboratory/compiled.ts', 'sucrase'],
  'place-of-acorn': ['laboratory/parsed.ts', 'acorn'],
  'place-of-diff': ['laboratory/compared.ts', 'diff'],
  'place-of-csv': ['laboratory/table.ts', 'papaparse'],
  'place-of-idb': ['store/protocol/stored.ts', 'idb'],
  'place-of-comlink': ['store/storage/proxied.ts', 'comlink'],
  'known-home': ['attic/a.ts', '#base/thing.ts'],
  'name-the-home': ['laboratory/climbing.ts', '../base/thing'],
  'page-uses-the-lab': ['debugger/page/disk.ts', '#store/storage/thing.ts'],
  'logic-without-page': ['course/lessons/drawn.ts', '#laboratory/sharing/thing.ts'],
  'student-without-cluster': ['course/student/lab.ts', '#simulator/lab/thing.ts'],
  'node-only-in-cli': ['store/protocol/path.ts', 'node:path'],
  'test-libraries-only-in-tests': ['store/protocol/tested.ts', 'vitest'],
  'no-tests-in-the-product': ['base/shipping.ts', './testing/thing'],
  'independent-referee': ['simulator/swarm/testing/referee/checks.ts', '#simulator/lab/thing.ts'],
  'views-below-panels': ['laboratory/views/ring.ts', '../sharing/thing'],
  'shipped-libraries-only': ['laboratory/built.ts', 'vite'],
  'declared-libraries-only': ['laboratory/borrowed.ts', 'd3-shape'],
  'no-cycles': ['base/itself.ts', './itself'],
  resolvable: ['base/nowhere.ts', './missing'],
};

const FOLDERS_WITH_THING = [
  'scripts',
  'src/base',
  'src/base/testing',
  'src/store/protocol',
  'src/store/storage',
  'src/simulator/sandbox',
  'src/simulator/cluster/conductor',
  'src/simulator/cluster/node',
  'src/simulator/lab',
  'src/simulator/swarm',
  'src/laboratory/sharing',
];

test('each other import rule reports a file that violates it', () => {
  const cases = Object.entries(VIOLATIONS);
  const violations = violationsOf({
    ...Object.fromEntries(FOLDERS_WITH_THING.map((folder) => [`${folder}/thing.ts`, thing])),
    ...Object.fromEntries(cases.map(([, [file, imported]]) => [`src/${file}`, `import '${imported}';\n`])),
  });

  expect(violations).toEqual(expect.arrayContaining(cases.map(([rule, [file]]) => `${rule}: ${file}`)));
  const tested = [...HOMES.slice(0, -1).map((home) => `${home}-imports`), ...Object.keys(VIOLATIONS)];
  expect(config.forbidden.map(({ name }) => name).sort()).toEqual(tested.sort());
});

test('a cycle of types, or between two folders, is a violation', () => {
  const violations = violationsOf({
    'src/base/left.ts': "import type { Right } from './right';\nexport type Left = Right[];\n",
    'src/base/right.ts': "import type { Left } from './left';\nexport type Right = { left: Left };\n",
    'src/laboratory/page/mount.tsx': thing,
    'src/laboratory/page/page.tsx': "import '../state/store';\n",
    'src/laboratory/state/store.ts': thing,
    'src/laboratory/state/upward.ts': "import '../page/mount';\n",
  });
  expect(violations).toEqual(['no-cycles: base/left.ts', 'no-folder-cycles: laboratory/page/page.tsx']);
});
