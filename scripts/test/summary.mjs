// The output of a test run: one line per stage, then the slowest files, the reasons for skips, the output of failed
// stages and the totals.
import { basename } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { totalsLine } from './reports.mjs';

/** @typedef {import('./run-stage.mjs').StageResult} StageResult */
/** @typedef {{ file: string, seconds: number }} FileTime */

const SLOWEST_COUNT = 20;
const MAX_ERROR_CHARACTERS = 400;

/**
 * Adds up the times of each file, and returns the largest sums.
 * @param {readonly FileTime[]} times
 * @returns {FileTime[]}
 */
export function slowestOf(times) {
  /** @type {Map<string, number>} */
  const sums = new Map();
  for (const { file, seconds } of times) sums.set(file, (sums.get(file) ?? 0) + seconds);

  const files = [...sums].map(([file, seconds]) => ({ file, seconds }));
  return files.sort((a, b) => b.seconds - a.seconds).slice(0, SLOWEST_COUNT);
}

/** @param {StageResult} result */
export function stageLine(result) {
  const { name, title, seconds, passed, failed, skipped } = result;
  const status = failed > 0 ? 'FAIL' : passed > 0 ? 'ok' : 'skip';
  const counts = totalsLine(result) + (skipped > 0 ? `, ${skipped} skipped` : '');
  return `${status.padEnd(5)}${name.padEnd(18)} ${title.padEnd(40)}${seconds.toFixed(0).padStart(5)} s  ${counts}`;
}

/** @param {readonly StageResult[]} results */
export function summarize(results) {
  const sum = (/** @type {keyof import('./reports.mjs').Counts} */ field) =>
    results.reduce((total, result) => total + result[field], 0);
  const total = { passed: sum('passed'), failed: sum('failed'), skipped: sum('skipped') };
  const skips = new Set(results.flatMap(({ output }) => stripVTControlCharacters(output).match(/SKIPPED\b.*/g) ?? []));
  const failures = results.filter(({ failed }) => failed > 0);
  const paragraphs = [
    slowestLines(results).join('\n'),
    [...skips].join('\n'),
    ...failures.map(({ name, output }) => `== ${name} failed ==\n\n${output.trim()}`),
    failures.flatMap(({ failedTests = [] }) => failedTests.map(failureLine)).join('\n'),
    failures.map(({ command }) => `To repeat a failure: ${command}`).join('\n'),
    totalsLine(total),
  ];
  return {
    text: paragraphs.filter((text) => text !== '').join('\n\n'),
    succeeded: total.failed === 0 && total.passed > 0,
  };
}

/**
 * Comes last, because a CI service may keep only the end of the output.
 * @param {import('./reports.mjs').TestResult} test
 */
function failureLine({ file, name, error = '' }) {
  const cause = stripVTControlCharacters(error).replace(/\s+/g, ' ').slice(0, MAX_ERROR_CHARACTERS);
  return `Failed: ${basename(file)}: ${name}: ${cause}`;
}

/** @param {readonly StageResult[]} results */
function slowestLines(results) {
  const lines = slowestOf(results.flatMap(({ slowest }) => slowest)).map(
    ({ seconds, file }) => `${seconds.toFixed(1).padStart(7)} s  ${basename(file)}`,
  );
  return lines.length === 0 ? [] : ['The slowest files:', ...lines];
}
