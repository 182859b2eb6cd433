// Splitting a test run into two commands must not lose a stage or hide a failure.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { parseOptions } from './options.mjs';
import { runStage } from './run-stage.mjs';
import { STAGES, selectStages, TIERS } from './stages.mjs';
import { summarize } from './summary.mjs';

const selectedNames = (options: Parameters<typeof selectStages>[0]) => selectStages(options).map(({ name }) => name);

test('each tier runs the stages of the tier before it, and the nightly tier runs all', () => {
  const [quick, ci, full, nightly] = TIERS.map((tier) => selectedNames({ tier }));
  expect(quick).toContain('unit:quick');
  expect(quick).not.toContain('unit:long');
  expect(ci).toEqual(
    expect.arrayContaining([...(quick ?? []), 'unit:long', 'e2e:long', 'browser', 'smoke', 'package']),
  );
  expect(full).toEqual(expect.arrayContaining([...(ci ?? []), 'e2e:nightly', 'firefox', 'sqlite', 'torture']));
  expect(nightly).toEqual(STAGES.map(({ name }) => name));
  expect(parseOptions(['--full']).stages.map(({ name }) => name)).toEqual(full);
});

test.each(['unit', 'components', 'e2e'])('every part of the %s tests has a stage', (script) => {
  expect(selectedNames({ only: [script] })).toEqual(['quick', 'long', 'nightly'].map((part) => `${script}:${part}`));
});

test('--only selects stages by their names or their npm scripts', () => {
  expect(selectedNames({ only: ['unit,e2e:quick', 'torture'] })).toEqual([
    'unit:quick',
    'e2e:quick',
    'unit:long',
    'unit:nightly',
    'torture',
  ]);
  expect(() => selectedNames({ only: ['unit,typo'] })).toThrow('"typo"');
});

test('only the nightly tier draws a seed, and --seed repeats one', () => {
  const seedOf = (...args: string[]) => parseOptions(args).seed;
  expect(seedOf('--tier', 'ci')).toBeUndefined();
  expect(new Set([1, 2, 3].map(() => seedOf('--tier', 'nightly'))).size).toBeGreaterThan(1);
  expect(seedOf('--tier', 'nightly', '--seed', '77')).toBe(77);
  expect(() => seedOf('--tier', 'nightly', '--seed', 'x')).toThrow('whole number');
  expect(() => seedOf('--seed', '77')).toThrow('nightly');
});

test('the shards of a run have each seed of the swarm, and each undivided stage, exactly once', () => {
  const shards = ['1/3', '2/3', '3/3'].map((shard) =>
    parseOptions(['--tier', 'nightly', '--only', 'swarm:faults,soak', '--shard', shard]),
  );
  const lastArguments = shards.map(({ stages, shard }) =>
    stages.map((each) => shard && each.runArgs?.(101, shard).at(-1)),
  );
  expect(lastArguments).toEqual([['101..133', '--seed=101'], ['134..166'], ['167..200']]);
  expect(() => parseOptions(['--shard', '4/3'])).toThrow('such as 1/4');
  expect(() => parseOptions(['--only', 'types', '--shard', '2/3'])).toThrow('only shard 1');
});

test('the nightly workflow runs every stage', () => {
  const workflow = readFileSync('.github/workflows/nightly.yml', 'utf8');
  const only = [...workflow.matchAll(/only: "([\w:,]+\w)/g)].map(([, list = '']) => list);
  expect(selectedNames({ only })).toEqual(selectedNames({ tier: 'nightly' }));
});

function newRun() {
  const folder = mkdtempSync(join(tmpdir(), 'ringside-stages-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return { folder, hasBrowser: false, signal: new AbortController().signal };
}

test('a test stage that has already failed is not run again, and still fails the overall result', async () => {
  const run = newRun();
  const stage = (name: string, output: string, passes: boolean) => ({
    name,
    title: name,
    checkReports: vi.fn((_: unknown, print: (text: string) => void) => {
      print(output);
      return passes;
    }),
  });
  const failing = stage('a:quick', 'expected 1 to be 2', false);
  const passing = stage('a:long', 'progress\nSKIPPED: no Firefox\n', true);
  await runStage(failing, run);
  const { text, succeeded } = summarize([await runStage(failing, run), await runStage(passing, run)]);
  expect(failing.checkReports).toHaveBeenCalledOnce();
  expect(succeeded).toBe(false);
  expect(text).toMatch(/^SKIPPED: no Firefox\n.*expected 1 to be 2.*\n1 passed, 1 failed$/s);
  expect(text).not.toContain('progress');
});

test('a stage that was interrupted runs when the run is resumed', async () => {
  const run = newRun();
  const stage = { name: 'a', title: 'a', checkReports: () => true };
  expect(await runStage(stage, { ...run, signal: AbortSignal.abort('SIGINT') })).toMatchObject({ failed: 1 });
  expect(await runStage(stage, run)).toMatchObject({ passed: 1, failed: 0 });
});

test('the summary lists the twenty slowest files, and repeats a failure with the seed that it had', async () => {
  const run = newRun();
  const testResults = Array.from({ length: 30 }, (_, i) => ({
    name: `/src/${i}.test.ts`,
    assertionResults: [{ duration: 1000 * i }, { duration: 500 }],
  }));
  const report = { testResults };
  writeFileSync(join(run.folder, 'a-2-of-4.report.json'), JSON.stringify(report));
  const stage = { name: 'a', title: 'a', isSharded: true, checkReports: () => false };
  const shard = { index: 2, count: 4 };

  await runStage(stage, { ...run, shard, seed: 77 });
  const { text } = summarize([await runStage(stage, { ...run, shard, seed: 78 })]);

  expect(text).toMatch(/^The slowest files:\n +29\.5 s {2}29\.test\.ts\n.* 10\.test\.ts\n\n/s);
  expect(text).toContain('npm run test:nightly -- --seed 77 --only a --shard 2/4');
});
