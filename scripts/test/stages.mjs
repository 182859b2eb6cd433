// The stages of `npm test` and `npm run test:full`. They start in this order, so the slowest come first.
import { readdirSync, readFileSync } from 'node:fs';
import { playwrightCounts, vitestCounts } from './counts.mjs';
import { checkRuleCoverage } from './rule-coverage.mjs';

/**
 * @typedef {object} Stage
 * @property {string} name an npm script, or `script:part` for a part of its tests
 * @property {string} title
 * @property {readonly string[]} [args] arguments of the npm script
 * @property {boolean} [long] left out of `npm test`
 * @property {readonly string[]} [after] stages that must finish first, if they are selected
 * @property {boolean} [alone] no other stage runs at the same time
 * @property {boolean} [needsBrowser] needs Chromium
 * @property {() => Promise<string | undefined>} [skipReason] why it cannot run on this machine
 * @property {Runner} [runner] without one, the stage counts as a single test
 * @property {(reportPaths: readonly string[], print: (text: string) => void) => boolean} [checkReports] runs instead of a script
 *
 * @typedef {object} Runner
 * @property {(reportPath: string) => { args: string[], env?: Record<string, string> }} options
 * @property {(reportPath: string) => import('./counts.mjs').Counts} counts
 */

/**
 * @param {'quick' | 'long'} [part] the tests without or with the tag `long`; all by default
 * @returns {Runner}
 */
const vitestRunner = (part) => ({
  options: (path) => ({
    args: [
      ...(part === undefined ? [] : [`--tagsFilter=${part === 'long' ? 'long' : 'not long'}`]),
      '--reporter=dot',
      '--reporter=json',
      `--outputFile.json=${path}`,
    ],
  }),
  counts: (path) => vitestCounts(path, (tags) => part === undefined || tags.includes('long') === (part === 'long')),
});

/** @type {Runner} */
const playwright = {
  options: (path) => ({ args: ['--reporter=dot,json'], env: { PLAYWRIGHT_JSON_OUTPUT_FILE: path } }),
  counts: playwrightCounts,
};

const ON_BUILT_PAGE = { after: ['build'], needsBrowser: true };
const END_TO_END = { ...ON_BUILT_PAGE, runner: playwright };

const SPECS = new URL('../../e2e/', import.meta.url);
/** Playwright compiles every spec that it is given before it filters by tag, which takes longer than most tests. */
const mainSpecs = readdirSync(SPECS).filter(
  (file) => file.endsWith('.spec.ts') && readFileSync(new URL(file, SPECS), 'utf8').includes('@main'),
);

/** @type {readonly Stage[]} */
const QUICK = [
  { name: 'build', title: 'Page build', args: ['--if-changed'] },
  { name: 'unit:quick', title: 'Unit and integration tests in Node', runner: vitestRunner('quick') },
  { name: 'e2e:quick', title: 'Main flows in Chromium', args: ['--grep=@main', ...mainSpecs], ...END_TO_END },
  { name: 'types', title: 'Types' },
  // The skipped rules take more than half of the linter's time.
  { name: 'lint:quick', title: 'Lint and format', args: ['--skip=plugin', '--skip=nursery/noFloatingPromises'] },
];

/** @type {readonly Stage[]} */
const LONG = [
  { name: 'unit:long', title: 'Long tests in Node', runner: vitestRunner('long') },
  {
    name: 'e2e:long',
    title: 'All other flows in Chromium',
    args: ['--grep-invert=@main', '--output=test-results/long'],
    ...END_TO_END,
    alone: true, // its workers use every core
  },
  { name: 'browser', title: 'Contract tests in Chromium', needsBrowser: true, runner: vitestRunner() },
  { name: 'smoke', title: 'Chromium, Firefox and WebKitGTK', ...ON_BUILT_PAGE, runner: vitestRunner() },
  {
    name: 'firefox',
    title: 'Contract tests in Firefox',
    skipReason: () => whyUnavailable('firefox'),
    runner: vitestRunner('quick'),
  },
  { name: 'torture', title: 'Browsers killed while writing', ...ON_BUILT_PAGE },
  { name: 'package', title: 'The installed package', ...ON_BUILT_PAGE, runner: vitestRunner() },
  {
    name: 'sqlite',
    title: "Contract tests on Chromium's SQLite",
    needsBrowser: true,
    skipReason: () => whyUnavailable('sqlite'),
    runner: vitestRunner('quick'),
  },
  // These short stages use the cores that the last browser stages leave idle.
  { name: 'lint:long', title: 'All lint rules' },
  { name: 'imports', title: 'Import rules' },
  { name: 'dead', title: 'Dead code' },
];

/** @type {readonly Stage[]} */
export const STAGES = [
  ...QUICK,
  ...LONG.map((stage) => ({ ...stage, long: true })),
  {
    name: 'rules',
    title: 'Every rule has a passing test',
    after: [...QUICK, ...LONG].map(({ name }) => name),
    checkReports: checkRuleCoverage,
  },
];

/** @param {Stage} stage */
export const npmScriptOf = ({ name }) => name.replace(/:.*/, '');

/**
 * Returns the stages to run. `only` lists stage or npm script names, and overrides `full`. Throws on an unknown name.
 * @param {{ full?: boolean, only?: readonly string[] }} options
 */
export function selectStages({ full = false, only }) {
  if (only === undefined) return STAGES.filter((stage) => full || !stage.long);
  const selected = only
    .flatMap((list) => list.split(','))
    .flatMap((name) => {
      const matches = STAGES.filter((stage) => stage.name === name || npmScriptOf(stage) === name);
      if (matches.length === 0) throw new Error(`Unknown stage "${name}".`);
      return matches;
    });
  return STAGES.filter((stage) => selected.includes(stage));
}

/** @param {import('../browsers/browser-kinds.mjs').KindName} name */
async function whyUnavailable(name) {
  const { lackOfKind } = await import('../browsers/backend-probe.mjs'); // needs the installed packages
  return lackOfKind(name);
}
