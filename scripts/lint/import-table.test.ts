// Tests the import rules with one project that violates each rule and one that satisfies them all.
// @module-tag long
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, expect, test } from 'vitest';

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

test('a project that follows the import rules has no violations', () => {
  const violations = violationsOf({
    'src/base/ids.ts': thing,
    'src/store/protocol/value.ts':
      "import { thing } from '../base/ids';\nexport const b = thing;\nexport type Thing = number;\n",
    'src/store/protocol/a.test.ts':
      "import { readFileSync } from 'node:fs';\nimport { test } from 'vitest';\nimport './value';\ntest('', () => readFileSync);\n",
    'src/store/storage/disk-contract.ts': "import { test } from 'vitest';\nexport const suite = test;\n",
    'src/store/storage/disk.test.ts': "import './disk-contract';\n",
    'src/store/storage/indexeddb/disk.ts': "import { openDB } from 'idb';\nexport const open = openDB;\n",
    'src/simulator/trace/events/a.ts':
      "import type { Thing } from '../../protocol/value';\nexport type Other = Thing | import('../../protocol/value').Thing;\n",
    'src/simulator/lab/node-lab.ts':
      "import { b } from '../protocol/value';\nexport const lab = b;\nexport type Lab = number;\n",
    'src/app/entrypoints/a.ts': "import type { Lab } from '../lab/node-lab';\nexport const scenario: Lab = 1;\n",
    'src/laboratory/main.tsx':
      "import { useState } from 'react';\nimport { lab } from '../lab/node-lab';\nexport const Main = () => <p>import {useState(lab)}</p>;\n",
    'src/simulator/cli/lab.ts':
      "import { readFileSync } from 'node:fs';\nimport { lab } from '../lab/node-lab';\nreadFileSync(String(lab));\n",
  });
  expect(violations).toEqual([]);
});

test('each import rule reports a file that violates it', () => {
  const violations = violationsOf({
    'src/base/ids.ts': thing,
    'src/store/storage/storage-event.ts': thing,
    'src/laboratory/features/share.ts': thing,
    'src/laboratory/views/ring.ts': "export const share = () => import('../features/share');\n",
    'src/laboratory/views/ring.test.tsx': "export const share = () => import('../features/share');\n",
    'src/base/up.ts': "export * from '../storage/storage-event';\n",
    'src/store/protocol/value.ts': "export type { Thing } from '../storage/storage-event';\n",
    'src/store/protocol/lazy.ts': "export const later = () => import('../storage/storage-event');\n",
    'src/store/protocol/hooked.ts': "import { useState } from 'react';\nexport const use = useState;\n",
    'src/store/protocol/disk.ts': "import { openDB } from 'idb';\nexport const open = openDB;\n",
    'src/store/protocol/path.ts': "import { join } from 'node:path';\nexport const glue = join;\n",
    'src/store/protocol/tested.ts': "import { test } from 'vitest';\nexport const it = test;\n",
    'src/store/protocol/shipping.ts': "import './a.test';\n",
    'src/store/protocol/a.test.ts': "import '../ui/view';\n",
    'src/store/protocol/nowhere.ts': "import './missing';\n",
    'src/store/protocol/one.ts': "import { two } from './two';\nexport const one = () => two;\n",
    'src/store/protocol/two.ts': "import { one } from './one';\nexport const two = () => one;\n",
    'src/store/protocol/left.ts': "import type { Right } from './right';\nexport type Left = Right[];\n",
    'src/store/protocol/right.ts': "import type { Left } from './left';\nexport type Right = { left: Left };\n",
    'src/simulator/trace/events/values.ts':
      "import { thing } from '../../storage/storage-event';\nexport const copy = thing;\n",
    'src/store/storage/proxied.ts': "import { wrap } from 'comlink';\nexport const remote = wrap;\n",
    'src/laboratory/view.tsx':
      "import { thing } from '../storage/storage-event';\nexport const View = () => <p>{thing}</p>;\n",
    'src/laboratory/built.ts': "import { build } from 'vite';\nexport const run = build;\n",
    'src/laboratory/borrowed.ts': "import { line } from 'd3-shape';\nexport const draw = line;\n",
    'src/app/page/mount.tsx': thing,
    'src/laboratory/page/page.tsx': "import '../state/store';\n",
    'src/laboratory/state/store.ts': thing,
    'src/laboratory/state/upward.ts': "import '../app/mount';\n",
    'src/attic/a.ts': "import '../base/ids';\n",
    'src/simulator/cluster/conductor/conductor.ts': thing,
    'src/simulator/cluster/node/host.ts': "import '../conductor/conductor';\n",
  });

  expect(violations).toEqual([
    'base-imports: base/up.ts',
    'cluster-node-imports: cluster/node/host.ts',
    'declared-libraries-only: ui/borrowed.ts',
    'known-layer: attic/a.ts',
    'libraries-of-cluster-lab-ui: storage/proxied.ts',
    'libraries-of-storage-indexeddb-lab-runs-ui-browser: protocol/disk.ts',
    'libraries-of-ui: protocol/hooked.ts',
    'no-cycles: protocol/left.ts',
    'no-cycles: protocol/one.ts',
    'no-folder-cycles: ui/app/page.tsx',
    'no-tests-in-the-product: protocol/shipping.ts',
    'node-only-in-cli: protocol/path.ts',
    'protocol-imports: protocol/a.test.ts',
    'protocol-imports: protocol/lazy.ts',
    'protocol-imports: protocol/value.ts',
    'resolvable: protocol/nowhere.ts',
    'shipped-libraries-only: protocol/tested.ts',
    'shipped-libraries-only: ui/built.ts',
    'test-libraries-only-in-tests: protocol/tested.ts',
    'trace-imports-types: trace/events/values.ts',
    'ui-imports: ui/view.tsx',
    'views-below-features: ui/views/ring.ts',
  ]);
});
