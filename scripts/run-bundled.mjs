// `node scripts/run-bundled.mjs [--modules] file.ts [args]`: bundles a file with Vite and runs it, because tsx slows
// code by about a sixth. `--modules` keeps one file per module for profiling, which costs about 5 %.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { requirePackages, root } from './install.mjs';

requirePackages();
const { build } = await import('vite');

const argv = process.argv.slice(2);
const separateModules = argv[0] === '--modules';
const [entry = '', ...args] = separateModules ? argv.slice(1) : argv;
const output = entry.replace(/\.ts$/, '.mjs');
const outDir = mkdtempSync(join(tmpdir(), 'ringside-'));
try {
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    ssr: { noExternal: true },
    build: {
      ssr: entry,
      outDir,
      target: 'node20',
      minify: false,
      rolldownOptions: {
        output: separateModules
          ? { preserveModules: true, preserveModulesRoot: root, entryFileNames: '[name].mjs' }
          : { entryFileNames: output },
      },
    },
  });
  process.exitCode = spawnSync(process.execPath, [join(outDir, output), ...args], { stdio: 'inherit' }).status ?? 1;
} finally {
  rmSync(outDir, { recursive: true, force: true });
}
