// The stages of each tier of tests. They start in this order, so the slowest come first.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { playwrightCounts, vitestCounts } from './reports.mjs';
import { checkRuleCoverage } from './rule-coverage.mjs';

/**
 * @typedef {object} Stage
 * @property {string} name an npm script, or `script:part` for a part of its tests
 * @property {string} title
 * @property {readonly string[]} [args] arguments of the npm script
 * @property {(seed: number, shard: Shard) => string[]} [runArgs] further arguments, which depend on the run
 * @property {boolean} [isSharded] `runArgs` selects one shard's part of the work; other stages belong to the first shard
 * @property {readonly string[]} [after] stages that must finish first, if they are selected
 * @property {boolean} [alone] no other stage runs at the same time
 * @property {boolean} [needsBrowser] needs Chromium
 * @property {() => Promise<string | undefined>} [skipReason] why it cannot run on this machine
 * @property {Runner} [runner] without one, the stage counts as a single test
 * @property {(reportPaths: readonly string[], print: (text: string) => void) => boolean} [checkReports] runs instead of a script
 *
 * @typedef {{ index: number, count: number }} Shard one of `count` parts of a run, numbered from 1
 * @typedef {keyof typeof STAGES_ADDED_BY} Tier
 *
 * @typedef {object} Runner
 * @property {(reportPath: string) => { args: string[], env?: Record<string, string> }} options
 * @property {(reportPath: string) => import('./reports.mjs').Counts} counts
 */

/**
 * A test belongs to the part that its tag names. Untagged tests are quick, and `nightly` overrides a file's `long`.
 * @param {readonly string[]} tags
 */
const partOf = (tags) => ['nightly', 'long'].find((tag) => tags.includes(tag)) ?? 'quick';

export const TAG_FILTERS = { quick: 'not long and not nightly', long: 'long and not nightly', nightly: 'nightly' };

/**
 * @param {keyof typeof TAG_FILTERS} [part] all tests by default
 * @returns {Runner}
 */
const vitestRunner = (part) => ({
  options: (path) => ({
    args: [
      ...(part === undefined ? [] : [`--tagsFilter=${TAG_FILTERS[part]}`]),
      '--reporter=dot',
      '--reporter=json',
      `--outputFile.json=${path}`,
    ],
  }),
  counts: (path) => vitestCounts(path, (tags) => part === undefined || partOf(tags) === part),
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
const mainSpecs = readdirSync(SPECS, { recursive: true, encoding: 'utf8' })
  .map((file) => file.replaceAll('\\', '/')) // Playwright takes each for a regular expression
  .filter((file) => file.endsWith('.spec.ts') && readFileSync(new URL(file, SPECS), 'utf8').includes('@main'));

/** @type {readonly Stage[]} */
const QUICK = [
  { name: 'build', title: 'Page build', args: ['--if-changed'] },
  { name: 'unit:quick', title: 'Unit and integration tests in Node', runner: vitestRunner('quick') },
  { name: 'e2e:quick', title: 'Main flows in Chromium', args: ['--grep=@main', ...mainSpecs], ...END_TO_END },
  { name: 'components:quick', title: 'Components in Chromium', needsBrowser: true, runner: vitestRunner('quick') },
  { name: 'types', title: 'Types' },
  // The skipped rules take more than half of the linter's time.
  { name: 'lint:quick', title: 'Lint and format', args: ['--skip=plugin', '--skip=nursery/noFloatingPromises'] },
];

/** @type {(seed: number, shard: Shard) => string[]} */
const shardArgs = (_, { index, count }) => [`--shard=${index}/${count}`];

/** @type {Partial<Stage>} */
const MANY_PAGE_TESTS = {
  ...END_TO_END,
  runArgs: shardArgs,
  isSharded: true,
  alone: true, // its workers use every core
};

/** @type {readonly Stage[]} */
const CI = [
  { name: 'unit:long', title: 'Long tests in Node', runner: vitestRunner('long'), runArgs: shardArgs, isSharded: true },
  {
    name: 'e2e:long',
    title: 'Each feature in Chromium',
    args: ['--grep-invert=@main|@nightly', '--output=test-results/long'],
    ...MANY_PAGE_TESTS,
  },
  {
    name: 'components:long',
    title: 'Each component in Chromium',
    needsBrowser: true,
    runner: vitestRunner('long'),
    runArgs: shardArgs,
    isSharded: true,
  },
  { name: 'smoke', title: 'Chromium, Firefox and WebKitGTK', ...ON_BUILT_PAGE, runner: vitestRunner() },
  { name: 'browser', title: 'Contract tests in Chromium', needsBrowser: true, runner: vitestRunner() },
  { name: 'package', title: 'The installed package', ...ON_BUILT_PAGE, runner: vitestRunner() },
  // These short stages use the cores that the last browser stages leave idle.
  { name: 'lint:long', title: 'All lint rules' },
  { name: 'imports', title: 'Import rules' },
  { name: 'dead', title: 'Dead code' },
];

/** @type {readonly Stage[]} */
const FULL = [
  { name: 'unit:nightly', title: 'Exhaustive tests in Node', runner: vitestRunner('nightly') },
  {
    name: 'e2e:nightly',
    title: 'Other sizes, devices and lessons',
    args: ['--grep=@nightly', '--output=test-results/nightly'],
    ...MANY_PAGE_TESTS,
  },
  {
    name: 'components:nightly',
    title: 'Every chapter in Chromium',
    needsBrowser: true,
    runner: vitestRunner('nightly'),
  },
  {
    name: 'firefox',
    title: 'Contract tests in Firefox',
    skipReason: () => whyUnavailable('firefox'),
    runner: vitestRunner('quick'),
  },
  {
    name: 'torture',
    title: 'Browsers killed while writing',
    ...ON_BUILT_PAGE,
    runArgs: (seed) => [`--seed=${seed}`],
  },
  {
    name: 'sqlite',
    title: "Contract tests on Chromium's SQLite",
    needsBrowser: true,
    skipReason: () => whyUnavailable('sqlite'),
    runner: vitestRunner('quick'),
  },
];

/**
 * Returns a shard's part of `total` consecutive seeds, as `first..last`.
 * @param {number} firstSeed
 * @param {number} total
 * @param {Shard} shard
 */
function seedRange(firstSeed, total, { index, count }) {
  const startOf = (/** @type {number} */ part) => firstSeed + Math.floor((total * part) / count);
  return `${startOf(index - 1)}..${startOf(index) - 1}`;
}

/** @type {(part: string, title: string, seeds: number, args?: readonly string[]) => Stage} */
const swarmStage = (part, title, seeds, args = []) => ({
  name: `swarm:${part}`,
  title,
  args,
  runArgs: (seed, shard) => ['--seeds', seedRange(seed, seeds, shard)],
  isSharded: true,
  alone: true, // it starts a thread for each core
});

/** @type {readonly Stage[]} */
const NIGHTLY = [
  { name: 'sweep', title: 'All seeds of the randomized tests', needsBrowser: true, runner: vitestRunner() },
  { name: 'differential', title: 'The engine against LevelDB', runArgs: (seed) => ['1000000', `${seed}`] },
  swarmStage('plain', 'Random clusters under random faults', 400),
  swarmStage('quorums', 'The swarm with datacenters', 200, ['--quorums']),
  swarmStage('statements', 'The referee of the story and of --check', 1000, ['--statements']),
  swarmStage('faults', 'The swarm with lasting faults', 100, ['--scenario', 'all']),
  {
    name: 'soak',
    title: 'Hangs and leaks under load',
    args: ['--minutes=30', '--nodes=12'], // enough samples of the page's heap on a slow machine too
    runArgs: (seed) => [`--seed=${seed}`],
    ...ON_BUILT_PAGE,
    alone: true, // it fails if the cluster makes no progress
  },
  {
    name: 'commands',
    title: 'Every other npm script',
    ...ON_BUILT_PAGE,
    runner: vitestRunner(),
    alone: true, // it rebuilds lib/
  },
  {
    name: 'orca',
    title: 'The screen reader Orca',
    after: ['build'],
    skipReason: () => whyMissing('orca', 'chromium', 'Xvfb', 'xdotool', 'openbox', 'speech-dispatcher'),
    runner: vitestRunner(),
  },
  {
    name: 'wine',
    title: 'Node for Windows, under Wine',
    skipReason: async () => (await whyMissing('wine', 'micromamba', 'x86_64-w64-mingw32-ld')) ?? whyNoWindowsNode(),
    runner: vitestRunner(),
    alone: true, // it runs the quick tests on every core
  },
];

/** A tier runs these stages, and those of the tiers before it. */
const STAGES_ADDED_BY = { quick: QUICK, ci: CI, full: FULL, nightly: NIGHTLY };

export const TIERS = /** @type {readonly Tier[]} */ (Object.keys(STAGES_ADDED_BY));

const TEST_STAGES = Object.values(STAGES_ADDED_BY).flat();

/** @type {Stage} */
const RULES = {
  name: 'rules',
  title: 'Every rule has a passing test',
  after: TEST_STAGES.map(({ name }) => name),
  checkReports: checkRuleCoverage,
};

/** @type {readonly Stage[]} */
export const STAGES = [...TEST_STAGES, RULES];

/** @param {Stage} stage */
export const npmScriptOf = ({ name }) => name.replace(/:.*/, '');

/**
 * Returns the stages to run. `only` lists stage or npm script names, and overrides `tier`. Throws on an unknown name.
 * @param {{ tier?: Tier, only?: readonly string[] | undefined, shard?: Shard | undefined }} options
 */
export function selectStages({ tier = 'quick', only, shard }) {
  const tiers = TIERS.slice(0, TIERS.indexOf(tier) + 1);
  const selected = only?.flatMap(stagesNamedIn) ?? [...tiers.flatMap((each) => STAGES_ADDED_BY[each]), RULES];
  const isFirstShard = shard === undefined || shard.index === 1;
  return STAGES.filter((stage) => selected.includes(stage) && (isFirstShard || stage.isSharded));
}

/** @param {string} list */
function stagesNamedIn(list) {
  return list.split(',').flatMap((name) => {
    const matches = STAGES.filter((stage) => stage.name === name || npmScriptOf(stage) === name);
    if (matches.length === 0) throw new Error(`Unknown stage "${name}".`);
    return matches;
  });
}

/** @param {import('../browsers/browser-kinds.mjs').KindName} name */
async function whyUnavailable(name) {
  const { lackOfKind } = await import('../browsers/backend-probe.mjs'); // needs the installed packages
  return lackOfKind(name);
}

/**
 * In CI a missing program is no reason to skip, so its stage fails.
 * @param {string[]} programs
 */
async function whyMissing(...programs) {
  const { pathCandidates } = await import('../browsers/find-browser.mjs'); // needs the installed packages
  const missing = programs.filter((name) => !pathCandidates([name]).some(existsSync));
  return missing.length === 0 || process.env.CI === 'true' ? undefined : `Not installed: ${missing.join(', ')}.`;
}

/** A search that fails is no reason to skip, so the stage then runs and reports the failure. */
async function whyNoWindowsNode() {
  const { execa } = await import('execa'); // needs the installed packages
  const search = await execa({ reject: false })`micromamba search --json --platform win-64 -c conda-forge nodejs=26`;
  const isAbsent = !search.failed && JSON.parse(search.stdout).result.pkgs.length === 0;
  return isAbsent ? 'conda-forge serves no Node 26 for Windows.' : undefined;
}
