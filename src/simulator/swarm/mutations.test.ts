// Mutation tests: the swarm's checks must detect each planted bug on its saved plan. `SAVE_PLANS=1` searches for a
// plan, for a new bug or for one that its plan no longer exposes.
// @module-tag long
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, normalizePath } from 'vite';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { LabError } from '#base/lab-error.ts';
import { generatePlan } from './generate-plan';
import { minimise } from './minimise';
import type { Plan } from './plan';
import type * as RunSeed from './run-seed';
import { FORMER_BUGS } from './testing/former-bugs';
import { MUTATIONS, type Mutation } from './testing/mutations';
import { RING_BUGS } from './testing/ring-bugs';
import { hasSavedPlan, savedPlan, savePlan } from './testing/saved-plans';

const ALL = [...MUTATIONS, ...FORMER_BUGS, ...RING_BUGS];

/** Inserts all of the file's mutations. Each is active only while `globalThis.ringsideMutation` names it. */
function withMutations(file: string, source: string): string {
  return ALL.filter((one) => one.file === file).reduce((code, { name, from, to, kind }) => {
    if (code.split(from).length !== 2) throw new Error(`broken mutation: «${name}» does not fit ${file} any more`);
    const isOn = `((globalThis as any).ringsideMutation === ${JSON.stringify(name)})`;
    return code.replace(from, () =>
      kind === 'statement' ? `if (${isOn}) { ${to} } else { ${from} }` : `(${isOn} ? (${to}) : (${from}))`,
    );
  }, source);
}

const OPERATIONS = 120;
const MAX_SEEDS = 60;

declare global {
  var ringsideMutation: string | undefined;
}

const root = join(import.meta.dirname, '../../..');
const outDir = mkdtempSync(join(tmpdir(), 'ringside-mutations-'));
let mutated: typeof RunSeed;

beforeAll(async () => {
  const unseen = new Set(ALL.map(({ file }) => file));
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    ssr: { noExternal: true },
    build: { ssr: 'src/simulator/swarm/run-seed.ts', outDir, target: 'node26', minify: false },
    plugins: [
      {
        name: 'mutations',
        enforce: 'pre',
        transform: (code, id) => {
          const file = posix.relative(normalizePath(join(root, 'src')), id);
          unseen.delete(file);
          return withMutations(file, code);
        },
      },
    ],
  });
  if (unseen.size > 0) throw new Error(`files to mutate are not in the bundle: ${[...unseen].join(', ')}`);
  mutated = (await import(pathToFileURL(join(outDir, 'run-seed.js')).href)) as typeof RunSeed;
});

afterAll(() => {
  globalThis.ringsideMutation = undefined;
  rmSync(outDir, { recursive: true, force: true });
});

const failedChecks = (mutation: string | undefined, plan: Plan): readonly string[] => {
  globalThis.ringsideMutation = mutation;
  return mutated.checkPlan(plan).findings.map(({ check }) => check);
};

/** Several bugs have the same plan. */
const controlRuns = new Map<string, readonly string[]>();
const failedWithoutBug = (plan: Plan) =>
  controlRuns.getOrInsertComputed(JSON.stringify(plan), () => failedChecks(undefined, plan));

const exposes = (plan: Plan, { name }: Mutation): boolean =>
  failedChecks(name, plan).length > 0 && failedWithoutBug(plan).length === 0;

/** Saves the first generated plan that exposes the bug. */
function searchAndSavePlan(mutation: Mutation): void {
  const { name, config, quorums = false, scenario, operations = OPERATIONS, firstSeed = 1 } = mutation;
  const options = { operations, quorums, scenario, ...(config === undefined ? {} : { config }) };

  for (let seed = firstSeed; seed < firstSeed + MAX_SEEDS; seed++) {
    const plan = generatePlan(seed, options);
    if (!exposes(plan, mutation)) continue;
    savePlan(name, plan);
    return;
  }
}

describe('minimise', { tags: 'nightly' }, () => {
  it('reduces a plan that exposes an injected bug to a few steps that fail the same check', () => {
    const [{ name, config }] = ALL.filter((one) => one.name === 'drops siblings that the context does not cover') as [
      Mutation,
    ];
    const drawn = Array.from({ length: MAX_SEEDS }, (_, i) =>
      generatePlan(i + 1, { operations: 60, config: { ...config, nodes: 3, n: 3, r: 2, w: 2 } }),
    );
    globalThis.ringsideMutation = name;
    const checksOf = (plan: Plan): string[] => {
      try {
        return mutated.checkPlan(plan).findings.map(({ check }) => check);
      } catch (thrown) {
        // Skip invalid plans here. minimise cannot, because its instanceof check misses the mutated bundle's LabError.
        if ((thrown as LabError).code === 'bad-config') return [];
        throw thrown;
      }
    };
    const plan = drawn.find((one) => checksOf(one).length > 0) as Plan;
    const [check = ''] = checksOf(plan);
    const smallest = minimise(plan, { fails: (one) => checksOf(one).includes(check), shouldContinue: () => true });
    expect(checksOf(smallest)).toContain(check);
    expect(smallest.steps.length).toBeLessThan(plan.steps.length / 5);
  });
});

describe('the swarm (randomised testing) detects a deliberately broken store that', () => {
  // The title uses `%s` because Vitest would truncate `$name`, cutting off the rule numbers at its end.
  it.for(ALL.map((one) => [one.name, one] as const))('%s', ([name, mutation]) => {
    if (process.env.SAVE_PLANS === '1' && !(hasSavedPlan(name) && exposes(savedPlan(name), mutation)))
      searchAndSavePlan(mutation);

    expect(failedChecks(name, savedPlan(name))).not.toEqual([]);
    expect(failedWithoutBug(savedPlan(name))).toEqual([]);
  });
});
