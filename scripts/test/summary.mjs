// The output of a test run: one line per stage, then the reasons for skips, the output of failed stages and the totals.
import { stripVTControlCharacters } from 'node:util';
import { totalsLine } from './counts.mjs';

/** @typedef {import('./run-stage.mjs').StageResult} StageResult */

/** @param {StageResult} result */
export function stageLine(result) {
  const { name, title, seconds, passed, failed, skipped } = result;
  const status = failed > 0 ? 'FAIL' : passed > 0 ? 'ok' : 'skip';
  const counts = totalsLine(result) + (skipped > 0 ? `, ${skipped} skipped` : '');
  return `${status.padEnd(5)}${name.padEnd(12)}${title.padEnd(36)}${seconds.toFixed(0).padStart(4)} s  ${counts}`;
}

/** @param {readonly StageResult[]} results */
export function summarize(results) {
  const sum = (/** @type {keyof import('./counts.mjs').Counts} */ field) =>
    results.reduce((total, result) => total + result[field], 0);
  const total = { passed: sum('passed'), failed: sum('failed'), skipped: sum('skipped') };
  const skips = new Set(results.flatMap(({ output }) => stripVTControlCharacters(output).match(/SKIPPED\b.*/g) ?? []));
  const failures = results.filter(({ failed }) => failed > 0);
  const paragraphs = [
    [...skips].join('\n'),
    ...failures.map(({ name, output }) => `== ${name} failed ==\n\n${output.trim()}`),
    failures.length > 0
      ? `Rerun the failed stages: npm test -- --only ${failures.map(({ name }) => name).join(',')}`
      : '',
    totalsLine(total),
  ];
  return {
    text: paragraphs.filter((text) => text !== '').join('\n\n'),
    succeeded: total.failed === 0 && total.passed > 0,
  };
}
