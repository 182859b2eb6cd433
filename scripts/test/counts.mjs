// Reads pass, fail and skip counts from the test runners' reports.
import { readFileSync } from 'node:fs';

/** @typedef {{ passed: number, failed: number, skipped: number }} Counts */

/**
 * Counts the tests in Vitest's JSON report. A file that could not be loaded counts as one failed test.
 * @param {string} path
 * @param {(tags: readonly string[]) => boolean} [isSelected] Vitest reports tests outside its tag filter as skipped
 * @returns {Counts}
 */
export function vitestCounts(path, isSelected = () => true) {
  const report = readReport(path);
  if (report === undefined) return { passed: 0, failed: 1, skipped: 0 };
  /** @type {{ status: string, assertionResults: { tags?: string[] }[] }[]} */
  const files = report.testResults;
  const unloaded = files.filter((file) => file.status === 'failed' && file.assertionResults.length === 0).length;
  const unselected = files.flatMap((file) => file.assertionResults).filter(({ tags = [] }) => !isSelected(tags)).length;
  return {
    passed: report.numPassedTests,
    failed: report.numFailedTests + unloaded,
    skipped: report.numPendingTests + report.numTodoTests - unselected,
  };
}

/**
 * Counts the tests in Playwright's JSON report. A test that passed only on a retry counts as failed.
 * @param {string} path
 * @returns {Counts}
 */
export function playwrightCounts(path) {
  const report = readReport(path);
  if (report === undefined) return { passed: 0, failed: 1, skipped: 0 };
  const { expected, unexpected, flaky, skipped } = report.stats;
  return { passed: expected, failed: unexpected + flaky, skipped };
}

/** @param {Counts} counts */
export const totalsLine = ({ passed, failed }) => `${passed} passed, ${failed} failed`;

/** @param {string} path */
export function readReport(path) {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch {
    return undefined; // the runner stopped before it wrote its report
  }
}
