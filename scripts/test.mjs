// `npm test` and `npm run test:full`: installs what is missing, runs the stages of scripts/test/stages.mjs, continues
// after a failure and ends with the totals. Static imports must work before any package is installed.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { rejectSwallowedOptions } from '../src/cli/swallowed-options.mjs';
import { ensurePackages, requireNode } from './install.mjs';
import { totalsLine } from './test/counts.mjs';
import { runStages } from './test/run-stages.mjs';
import { STAGES, selectStages } from './test/stages.mjs';
import { stageLine, summarize } from './test/summary.mjs';

const MAX_RUN_MINUTES = 80; // catches a stage that prints forever; even a slow machine needs much less
const STAGES_AT_ONCE = 3; // with two stages, a core idles while a browser starts or waits for disk

requireNode();
rejectSwallowedOptions('test', ['--full', '--results']);
const { stages, resultsFolder } = parseOptions();
if (!ensurePackages()) {
  console.log(totalsLine({ passed: 0, failed: 1, skipped: 0 }));
  process.exit(1);
}
const { ensureBrowser } = await import('./find-browser.mjs');
const { runStage } = await import('./test/run-stage.mjs');

const hasBrowser = stages.some((stage) => stage.needsBrowser) && ensureBrowser() !== undefined;
const folder = resolve(resultsFolder ?? mkdtempSync(join(tmpdir(), 'ringside-test-')));
mkdirSync(folder, { recursive: true });
const stop = new AbortController();
setTimeout(() => stop.abort(`the run exceeded ${MAX_RUN_MINUTES} minutes`), MAX_RUN_MINUTES * 60_000).unref();
for (const name of ['SIGINT', 'SIGTERM']) {
  process.on(name, () => {
    process.exitCode = 130;
    stop.abort(name);
  });
}

console.log(`Running ${stages.map(({ name }) => name).join(', ')} …\n`);
/** @type {import('./test/run-stage.mjs').StageResult[]} */
const results = [];
await runStages(stages, STAGES_AT_ONCE, async (stage) => {
  const result = await runStage(stage, { folder, hasBrowser, signal: stop.signal });
  results.push(result);
  console.log(stageLine(result));
});
if (resultsFolder === undefined) rmSync(folder, { recursive: true, force: true });
const { text, succeeded } = summarize(results);
console.log(`\n${text}`);
if (!succeeded) process.exitCode ||= 1;

function parseOptions() {
  try {
    const { values } = parseArgs({
      options: { only: { type: 'string', multiple: true }, full: { type: 'boolean' }, results: { type: 'string' } },
    });
    return { stages: selectStages(values), resultsFolder: values.results };
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    console.error('Usage: npm test -- [--full] [--only STAGE[,STAGE]] [--results FOLDER]');
    console.error(`Stages: ${STAGES.map(({ name }) => name).join(', ')}.`);
    process.exit(2);
  }
}
