// Splitting a test run into two commands must not lose a stage or hide a failure.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { runStage } from './run-stage.mjs';
import { STAGES, selectStages } from './stages.mjs';
import { summarize } from './summary.mjs';

const selectedNames = (options: Parameters<typeof selectStages>[0]) => selectStages(options).map(({ name }) => name);

test('long test stages run only with --full or when selected by name', () => {
  expect(selectedNames({})).toContain('unit:quick');
  expect(selectedNames({})).not.toContain('unit:long');
  expect(selectStages({ full: true })).toEqual(STAGES);
  expect(selectedNames({ only: ['unit,e2e:quick', 'torture'] })).toEqual([
    'unit:quick',
    'e2e:quick',
    'unit:long',
    'torture',
  ]);
  expect(() => selectedNames({ only: ['unit,typo'] })).toThrow('"typo"');
});

test('a test stage that has already failed is not run again, and still fails the overall result', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'ringside-stages-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const run = { folder, hasBrowser: false, signal: new AbortController().signal };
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
