// Runs one test stage and saves its result, so that a later run with the same `--results` folder can reuse it.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { testsIn } from './reports.mjs';
import { runCommand } from './run-command.mjs';
import { npmScriptOf } from './stages.mjs';
import { slowestOf } from './summary.mjs';

/**
 * @typedef {import('./reports.mjs').Counts} Counts
 * @typedef {import('./stages.mjs').Stage} Stage
 * @typedef {import('./summary.mjs').FileTime} FileTime
 * @typedef {Counts & StageRecord} StageResult
 *
 * @typedef {object} StageRecord
 * @property {string} name
 * @property {string} title
 * @property {number} seconds
 * @property {string} output
 * @property {readonly FileTime[]} slowest
 * @property {readonly import('./reports.mjs').TestResult[]} [failedTests]
 * @property {string} command repeats the stage with the same seeds
 *
 * @typedef {object} Run
 * @property {string} folder holds the reports and results
 * @property {boolean} hasBrowser
 * @property {AbortSignal} signal
 * @property {number | undefined} [seed] the first of the nightly tier's seeds; the other tiers have fixed ones
 * @property {import('./stages.mjs').Shard | undefined} [shard]
 */

const FIXED_SEED = 1;
const WHOLE = { index: 1, count: 1 };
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

  const tests = testsIn(stageFilePath(stage, run, REPORT));
  const result = {
    ...counts,
    name: stage.name,
    title: stage.title,
    seconds: (Date.now() - startedMs) / 1000,
    output,
    slowest: slowestOf(tests),
    failedTests: tests.filter(({ error }) => error !== undefined),
    command: repeatCommand(stage, run),
  };
  if (!run.signal.aborted) writeFileSync(path, JSON.stringify(result)); // a later run resumes an interrupted one
  return result;
}

/**
 * @param {Stage} stage
 * @param {Run} run
 */
function repeatCommand({ name, isSharded }, { seed, shard }) {
  const command = seed === undefined ? 'npm test --' : `npm run test:nightly -- --seed ${seed}`;
  const part = shard !== undefined && isSharded ? ` --shard ${shard.index}/${shard.count}` : '';
  return `${command} --only ${name}${part}`;
}

/**
 * @param {Stage} stage
 * @param {Run} run
 * @param {(text: string) => void} print
 * @returns {Promise<Counts>}
 */
async function executeStage(stage, run, print) {
  const { folder, hasBrowser, signal, seed, shard = WHOLE } = run;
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
  const stageArgs = [...(stage.args ?? []), ...(stage.runArgs?.(seed ?? FIXED_SEED, shard) ?? [])];
  const { args = [], env = {} } = stage.runner?.options(reportPath) ?? {};
  const succeeded = await runCommand({
    command: 'npm',
    args: ['--silent', 'run', npmScriptOf(stage), '--', ...stageArgs, ...args],
    env: {
      ...(process.stdout.isTTY ? { FORCE_COLOR: '1' } : {}), // the child writes to a pipe
      ...(seed === undefined ? {} : { NIGHTLY_SEED: String(seed) }),
      ...env,
    },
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
function stageFilePath({ name, isSharded }, { folder, shard }, suffix) {
  const part = shard !== undefined && isSharded ? `-${shard.index}-of-${shard.count}` : '';
  return join(folder, name.replace(':', '-') + part + suffix);
}

/** @param {boolean} succeeded */
const singleTestCounts = (succeeded) => ({ passed: succeeded ? 1 : 0, failed: succeeded ? 0 : 1, skipped: 0 });
