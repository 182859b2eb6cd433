// Runs one test stage and saves its result, so that a later run with the same `--results` folder can reuse it.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from './run-command.mjs';
import { npmScriptOf } from './stages.mjs';

/**
 * @typedef {import('./counts.mjs').Counts} Counts
 * @typedef {import('./stages.mjs').Stage} Stage
 * @typedef {Counts & { name: string, title: string, seconds: number, output: string }} StageResult
 * @typedef {{ folder: string, hasBrowser: boolean, signal: AbortSignal }} Run `folder` holds the reports and results
 */

const SILENCE_MS = 15 * 60_000; // the longest test takes half a minute on two idle cores
const REPORT = '.report.json';

/**
 * Runs the stage, unless the run's folder already holds its result.
 * @param {Stage} stage
 * @param {Run} run
 * @returns {Promise<StageResult>}
 */
export async function runStage(stage, run) {
  const path = stageFilePath(stage, run, '.result.json');
  if (existsSync(path)) return JSON.parse(readFileSync(path, 'utf8'));
  const startedMs = Date.now();
  let output = '';
  const counts = await executeStage(stage, run, (text) => {
    output += text;
  });
  const result = { ...counts, name: stage.name, title: stage.title, seconds: (Date.now() - startedMs) / 1000, output };
  writeFileSync(path, JSON.stringify(result));
  return result;
}

/**
 * @param {Stage} stage
 * @param {Run} run
 * @param {(text: string) => void} print
 * @returns {Promise<Counts>}
 */
async function executeStage(stage, run, print) {
  const { folder, hasBrowser, signal } = run;
  if (signal.aborted || (stage.needsBrowser && !hasBrowser)) {
    print(`Not run, so counted as failed: ${signal.reason ?? 'Chromium is not installed'}.\n`);
    return singleTestCounts(false);
  }
  const skipReason = await stage.skipReason?.();
  if (skipReason !== undefined) {
    print(`SKIPPED: ${skipReason}\n`);
    return { passed: 0, failed: 0, skipped: 1 };
  }
  if (stage.checkReports !== undefined) {
    const reports = readdirSync(folder).flatMap((file) => (file.endsWith(REPORT) ? join(folder, file) : []));
    return singleTestCounts(stage.checkReports(reports, print));
  }
  const reportPath = stageFilePath(stage, run, REPORT);
  const { args = [], env = {} } = stage.runner?.options(reportPath) ?? {};
  const succeeded = await runCommand({
    command: 'npm',
    args: ['--silent', 'run', npmScriptOf(stage), '--', ...(stage.args ?? []), ...args],
    env: process.stdout.isTTY ? { FORCE_COLOR: '1', ...env } : env, // the child writes to a pipe
    silenceMs: SILENCE_MS,
    signal,
    onOutput: print,
  });
  if (stage.runner === undefined) return singleTestCounts(succeeded);
  const counts = stage.runner.counts(reportPath);
  // A stage can fail although no test did: after a late error, or if its filter selects no tests.
  return counts.failed === 0 && (!succeeded || counts.passed === 0) ? { ...counts, failed: 1 } : counts;
}

/**
 * Replaces the colon in the stage's name, because Windows forbids colons in file names.
 * @param {Stage} stage
 * @param {Run} run
 * @param {string} suffix
 */
const stageFilePath = ({ name }, { folder }, suffix) => join(folder, name.replace(':', '-') + suffix);

/** @param {boolean} succeeded */
const singleTestCounts = (succeeded) => ({ passed: succeeded ? 1 : 0, failed: succeeded ? 0 : 1, skipped: 0 });
