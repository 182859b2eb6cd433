// The rules of a good design task: the ready tasks keep them, and a teacher is warned of each that is broken.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { type Design, validateScenario } from '#simulator/analysis/comparison/comparison.ts';
import { runDesign } from '#simulator/analysis/comparison/run-design.ts';
import { clientFigures, type Figures } from '#simulator/trace/traffic/figures.ts';
import { NO_TOTALS } from '#simulator/trace/traffic/outcomes.ts';
import { parseAssignment } from '../assignments/assignment-file';
import { type DesignTask, designOf, designsToTry, impossibleOptions, validateDesignTask } from './design-task';
import type { SeedRun } from './design-verdict';
import { surveyDesigns, taskWarnings } from './survey';
import { readyTasks } from './task-scenarios';
import { draftBrief, fixedSettingsText } from './task-text';

const READY = readyTasks().map(({ task }) => task);
const [QUORUMS, CART, REGIONS] = READY as [DesignTask, DesignTask, DesignTask];
const [WEAK, RECORDED] = parseAssignment(
  readFileSync(fixturePath('teaching/weak-design-tasks.json'), 'utf8'),
).items.flatMap((item) => (item.kind === 'design' ? item.task : [])) as [DesignTask, DesignTask];

/** Runs what the survey asks for, until it asks for nothing new. With `onlySeed`, that seed stands for all. */
async function survey(task: DesignTask, onlySeed?: number) {
  const scenario = validateDesignTask(task);
  const designs = designsToTry(task, scenario);
  const runs = new Map<string, SeedRun>();

  for (;;) {
    const missing = new Map<string, readonly [Design, number]>();
    const tried = surveyDesigns(task, scenario, designs, (design, seed) => {
      const job = [design, onlySeed ?? seed] as const;
      if (!runs.has(JSON.stringify(job))) missing.set(JSON.stringify(job), job);
      return runs.get(JSON.stringify(job));
    });
    const passing = tried.filter(({ isPassed }) => isPassed).map(({ choices }) => Object.values(choices).join(' '));
    if (missing.size === 0) return { passing, warnings: taskWarnings(task, tried, true) };

    for (const [id, [design, seed]] of missing) runs.set(id, await runDesign(scenario, design, seed));
  }
}

describe.each([
  [QUORUMS.title, QUORUMS, '2 2'],
  [CART.title, CART, 'sloppy (fallbacks with hinted handoff) siblings 2'],
  [REGIONS.title, REGIONS, 'local_quorum'],
])('the ready task “%s”', (_title, task, solution) => {
  const expected = { passing: [solution], warnings: [] };

  it('has one solution and no warning on its first seed', { tags: 'long' }, async () => {
    expect(await survey(task, 1)).toEqual(expected);
  });

  it.each([1, 7])('has the same on the six seeds from %i', { tags: 'nightly' }, async (seed) => {
    expect(await survey({ ...task, scenario: { ...task.scenario, seed } })).toEqual(expected);
  });
});

it('warns of a task that R = W = 1 passes with stale reads', { tags: 'nightly' }, async () => {
  expect((await survey(WEAK, 1)).warnings).toContainEqual(
    expect.stringMatching(/^R1 W1 .*\d+ % stale reads. Add a limit/),
  );
});

it('names an option that no design can have, and says why', () => {
  const options = [100, 1000].map((ms) => ({ label: `${ms}`, config: { requestTimeoutMs: ms } }));
  const settings = [...REGIONS.settings, { label: 'Request timeout', options }];
  expect(impossibleOptions({ settings }, validateDesignTask(REGIONS))).toEqual([
    expect.stringMatching(/^Request timeout = 100 is left out.*timeout/i),
  ]);
});

describe('a teacher is warned', () => {
  const scenario = validateScenario(QUORUMS.scenario);
  const usual = { ...clientFigures(NO_TOTALS), offered: 100, reads: 100, staleReads: 0, p99Ms: 100 } as Figures;
  const warningsWith = (limits: DesignTask['limits'], figuresOf: (sum: number, seed: number) => Partial<Figures>) => {
    const task = { ...QUORUMS, limits };
    const tried = surveyDesigns(task, scenario, designsToTry(task, scenario), ({ config = {} }, seed) => ({
      figures: { ...usual, ...figuresOf(Number(config.r) + Number(config.w), seed) },
      datacenters: {},
      skipped: [],
    }));
    return taskWarnings(task, tried, true);
  };
  const FAST = { figure: 'p99Ms', max: 100 };
  const FRESH = { figure: 'staleReads', max: 0 };

  it('of first options that pass, and of a figure without a limit', () => {
    expect(warningsWith([FAST], (sum) => ({ p99Ms: 50 * sum, staleReads: sum === 2 ? 22 : 0 }))).toEqual([
      'R1 W1 passes with 22 % stale reads. Add a limit?',
      expect.stringContaining('The first option of every list passes'),
    ]);
  });

  it('of a limit on unsuccessful requests that decides nothing, unless it guards a limit on latency', () => {
    const served = { figure: 'failed', max: 0 };
    const warning = expect.stringContaining('“No unsuccessful requests” rules out no design');
    const figuresOf = (sum: number) => ({ staleReads: sum > 3 ? 0 : 5 });
    expect(warningsWith([FRESH, served], figuresOf)).toContainEqual(warning);
    expect(warningsWith([FRESH, FAST, served], figuresOf)).not.toContainEqual(warning);
  });

  it('of many passing designs, and of a limit that decides nothing', () => {
    expect(warningsWith([FRESH, FAST], (sum) => ({ staleReads: sum > 3 ? 0 : 5 }))).toEqual([
      expect.stringContaining('More than a third'),
      expect.stringContaining('“p99 latency of at most 100 ms” rules out no design'),
    ]);
  });

  it('of luck', () => {
    expect(warningsWith([FRESH], (sum, seed) => ({ staleReads: sum === 6 && seed < 6 ? 0 : 1 }))).toEqual([
      expect.stringContaining('Luck decides the result of R3 W3'),
    ]);
  });
});

it.each<[DesignTask, string[], number, RegExp]>([
  [QUORUMS, ['1', '1'], 0, /and missed.*R \+ W ≤ N \(1 \+ 1 ≤ 3\)/],
  [
    QUORUMS,
    ['1', '3'],
    1,
    /"outcome":"The put needed W=3, but n3 was down.*"Only when n3 had timed out.*"n3"[^}]*timed out.*Down since/,
  ],
  [CART, ['strict (no fallbacks)', 'siblings', '2'], 0, /A partition separated.*Cut off from/],
  [CART, ['sloppy (fallbacks with hinted handoff)', 'last-write-wins', '2'], 1, /was discarded.*last-write-wins/],
  [REGIONS, ['one'], 0, /R \+ W ≤ N \(1 \+ 1 ≤ 9\)/],
  [REGIONS, ['quorum'], 1, /[RW]=5, and the last response came from n\d in \w+ after 1\d\d.*"after 1\d\d/],
])('a missed limit has a cause (%#)', { tags: 'long' }, async (task, labels, index, expected) => {
  const scenario = validateDesignTask(task);
  const choices = Object.fromEntries(task.settings.map(({ label }, i) => [label, labels[i] ?? '']));
  const { causes } = await runDesign(scenario, designOf(task, scenario, choices), 1, { explained: task.limits });

  expect(JSON.stringify(causes[index]?.why)).toMatch(expected);
});

it('the text for students names faults plainly, and lists the timeout but no quorum that a level replaces', () => {
  const brief = draftBrief(validateDesignTask(RECORDED));
  expect(brief).toContain('At 2.6 s, asia is cut off.\nAt 24.1 s, the network heals.');
  expect(brief).not.toContain('local_quorum');
  expect(fixedSettingsText(REGIONS, validateDesignTask(REGIONS))).toMatch(/^(?!.*R = ).*replica timeout 300 ms/);
});
