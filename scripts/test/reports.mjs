// Reads the JSON reports of Vitest and Playwright: the pass, fail and skip counts, and each test's result and duration.
import { readFileSync } from 'node:fs';

/**
 * @typedef {{ passed: number, failed: number, skipped: number }} Counts
 * @typedef {{ file: string, name: string, isPassed: boolean, seconds: number, error?: string | undefined }} TestResult
 */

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

/**
 * Returns the tests of a Vitest or Playwright report, or none if it is unreadable.
 * @param {string} path
 * @returns {TestResult[]}
 */
export function testsIn(path) {
  const report = readReport(path);
  if (report === undefined) return []; // the stage that writes this report has already failed
  return report.suites === undefined ? report.testResults.flatMap(vitestTests) : report.suites.flatMap(playwrightTests);
}

/**
 * @param {{ name: string, assertionResults: { status: string, fullName: string, duration?: number, failureMessages?: string[] }[] }} file
 * @returns {TestResult[]}
 */
function vitestTests({ name: file, assertionResults }) {
  return assertionResults.map(({ status, fullName, duration = 0, failureMessages }) => ({
    file,
    name: fullName,
    isPassed: status === 'passed',
    seconds: duration / 1000,
    error: failureMessages?.[0],
  }));
}

/**
 * @typedef {{ title: string, file: string, tests: { status: string, results?: { duration: number, error?: { message: string } }[] }[] }} Spec
 * @typedef {{ title: string, file?: string, specs?: Spec[], suites?: Suite[] }} Suite
 */

/**
 * @param {Suite} suite
 * @returns {TestResult[]}
 */
function playwrightTests({ title, file, specs = [], suites = [] }) {
  const own = specs.map((spec) => ({
    file: spec.file,
    name: spec.title,
    isPassed: spec.tests.every(({ status }) => status === 'expected'), // not if it was skipped or flaky
    seconds: spec.tests.flatMap(({ results = [] }) => results).reduce((sum, { duration }) => sum + duration, 0) / 1000,
    error: spec.tests.flatMap(({ results = [] }) => results).find(({ error }) => error)?.error?.message,
  }));

  const tests = [...own, ...suites.flatMap(playwrightTests)];
  return title === file ? tests : tests.map((test) => ({ ...test, name: `${title} ${test.name}` }));
}

/** @param {Counts} counts */
export const totalsLine = ({ passed, failed }) => `${passed} passed, ${failed} failed`;

/** @param {string} path */
function readReport(path) {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch {
    return undefined; // the runner stopped before it wrote its report
  }
}
