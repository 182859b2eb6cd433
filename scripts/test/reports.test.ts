// The last line of `npm test` must not be able to hide a failure.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { playwrightCounts, totalsLine, vitestCounts } from './reports.mjs';

const folder = mkdtempSync(join(tmpdir(), 'counts-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function reportOf(content: string): string {
  const path = join(folder, 'report.json');
  writeFileSync(path, content);
  return path;
}

test('a test file that fails to load counts as a failed test', () => {
  const testResults = [
    { status: 'failed', assertionResults: [] },
    { status: 'failed', assertionResults: [{}] },
    { status: 'passed', assertionResults: [{}, {}] },
  ];
  const report = { numPassedTests: 2, numFailedTests: 1, numPendingTests: 1, numTodoTests: 1, testResults };
  expect(vitestCounts(reportOf(JSON.stringify(report)))).toEqual({ passed: 2, failed: 2, skipped: 2 });
});

test('tests outside the tag filter do not count as skipped', () => {
  const testResults = [{ status: 'passed', assertionResults: [{ tags: [] }, { tags: [] }, { tags: ['long'] }] }];
  const report = { numPassedTests: 1, numFailedTests: 0, numPendingTests: 2, numTodoTests: 0, testResults };
  expect(vitestCounts(reportOf(JSON.stringify(report)), (tags) => !tags.includes('long')).skipped).toBe(1);
});

test('a test that passed only on a retry counts as failed', () => {
  const report = { stats: { expected: 5, unexpected: 1, flaky: 1, skipped: 0 } };
  expect(playwrightCounts(reportOf(JSON.stringify(report)))).toEqual({ passed: 5, failed: 2, skipped: 0 });
});

test.each([vitestCounts, playwrightCounts])('a missing or truncated test report counts as a failure', (counts) => {
  expect(counts(join(folder, 'missing.json')).failed).toBe(1);
  expect(counts(reportOf('{"numPassed')).failed).toBe(1);
});

test('totalsLine gives the numbers of passed and failed tests, and omits skipped ones', () => {
  expect(totalsLine({ passed: 3, failed: 0, skipped: 0 })).toBe('3 passed, 0 failed');
  expect(totalsLine({ passed: 3, failed: 1, skipped: 2 })).toBe('3 passed, 1 failed');
});
