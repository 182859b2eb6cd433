// `npm test`, `test:full` and `test:nightly`: installs what is missing, runs the stages of scripts/test/stages.mjs,
// continues after a failure and ends with the totals. Static imports must work before any package is installed.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { rejectSwallowedOptions } from '../src/app/cli/swallowed-options.mjs';
import { ensurePackages, requireNode } from './install.mjs';
import { parseOptions, USAGE } from './test/options.mjs';
import { totalsLine } from './test/reports.mjs';
import { runStages } from './test/run-stages.mjs';
import { stageLine, summarize } from './test/summary.mjs';

const MAX_RUN_MINUTES = 80; // for `npm test` and CI: catches a stage that prints forever
const STAGES_AT_ONCE = 3; // with two stages, a core idles while a browser starts or waits for disk

requireNode();
rejectSwallowedOptions('test', ['--full', '--tier', '--results', '--shard']);
const { tier, stages, seed, shard, resultsFolder } = optionsOrExit();
if (!ensurePackages()) {
  console.log(totalsLine({ passed: 0, failed: 1, skipped: 0 }));
  process.exit(1);
}
const { ensureBrowser } = await import('./browsers/find-browser.mjs');
const { runStage } = await import('./test/run-stage.mjs');

const hasBrowser = stages.some((stage) => stage.needsBrowser) && ensureBrowser() !== undefined;
const folder = resolve(resultsFolder ?? mkdtempSync(join(tmpdir(), 'ringside-test-')));
mkdirSync(folder, { recursive: true });
const stop = new AbortController();
if (tier === 'quick' || tier === 'ci')
  setTimeout(() => stop.abort(`the run exceeded ${MAX_RUN_MINUTES} minutes`), MAX_RUN_MINUTES * 60_000).unref();
for (const name of ['SIGINT', 'SIGTERM']) {
  process.on(name, () => {
    process.exitCode = 130;
    stop.abort(name);
  });
}

if (seed !== undefined) console.log(`The seeds begin at ${seed}.`);
console.log(`Running ${stages.map(({ name }) => name).join(', ')} …\n`);
const startedMs = Date.now();
/** @type {import('./test/run-stage.mjs').StageResult[]} */
const results = [];
await runStages(stages, STAGES_AT_ONCE, async (stage) => {
  const result = await runStage(stage, { folder, hasBrowser, signal: stop.signal, seed, shard });
  results.push(result);
  console.log(stageLine(result));
});
if (resultsFolder === undefined) rmSync(folder, { recursive: true, force: true });
const { text, succeeded } = summarize(results);
console.log(`\nThis command took ${Math.round((Date.now() - startedMs) / 1000)} s.\n\n${text}`);
if (!succeeded) process.exitCode ||= 1;

function optionsOrExit() {
  try {
    return parseOptions(process.argv.slice(2));
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : error}\n${USAGE}`);
    process.exit(2);
  }
}
