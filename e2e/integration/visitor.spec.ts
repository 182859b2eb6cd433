// Seeded random visits (support/visitor.ts). `VISITOR_SEEDS=FROM..TO` runs those seeds instead of the fixed ones.
import { pick, randomStream } from '#base/random.ts';
import { STAGES } from '#base/view-names.ts';
import { CODING_EXERCISES } from '#course/content/coding/index.ts';
import { EXERCISES } from '#course/content/exercises/index.ts';
import { CHAPTER_NAMES } from '#course/content/lessons/chapter-names.ts';
import { PROBLEM_KINDS } from '#course/problems/kinds/index.ts';
import { PLANTED, plantException } from '../support/planted-exception';
import { consecutiveSeeds, seeds } from '../support/samples';
import { expect, test } from '../support/test';
import { Visitor } from '../support/visitor';

const FIXED_SEEDS = [11, 17, 22];
const NIGHTLY_VISITS = 30;
/** This seed never reloads the page, which would remove what the test has planted. */
const PLANTED_SEED = 21;
const ACTIONS_PER_VISIT = 20;
const MAX_SEEDS = 10_000;

const WINDOWS = [
  { width: 1366, height: 650 },
  { width: 1920, height: 950 },
  { width: 390, height: 700 },
];

/** A visit picks a group, and then an address in it. */
const STARTS = [
  [''],
  STAGES.map((stage) => `#stage=${stage}`),
  STAGES.map((stage) => `#stage=${stage}`),
  CHAPTER_NAMES.map((_, i) => `#chapter=${i + 1}`),
  EXERCISES.map(({ name }) => `#exercise=${name}`),
  [...CODING_EXERCISES.map(({ name }) => `#code=${name}`), ...PROBLEM_KINDS.map(({ name }) => `#problem=${name}`)],
  ['#lessons', '#compare', '#debug-conflict', '#assign', '#grade', '?embed#lesson=demo'],
];

function parseSeeds(range: string): readonly number[] {
  const [, from, to] = /^(-?\d+)\.\.(-?\d+)$/.exec(range) ?? [];
  const length = Number(to) - Number(from) + 1;
  if (!(length >= 1 && length <= MAX_SEEDS))
    throw new Error(`VISITOR_SEEDS must be a range of 1 to ${MAX_SEEDS} seeds, such as 7..9; got “${range}”.`);
  return consecutiveSeeds(Number(from), length);
}

test.use({ ownPage: true });

const { VISITOR_SEEDS } = process.env;
for (const seed of VISITOR_SEEDS ? parseSeeds(VISITOR_SEEDS) : seeds(FIXED_SEEDS, NIGHTLY_VISITS)) {
  const random = randomStream(seed, 'visit');
  const viewport = pick(random, WINDOWS);
  const address = `/${pick(random, pick(random, STARTS))}`;
  const executor = random.chance(0.25) ? 'workers' : 'in-process';

  test.describe(() => {
    test.use({ viewport, firstVisit: random.chance(0.25) });

    test(`a random visit finds no problem, seed ${seed}`, async ({ page, baseURL }, info) => {
      const visitor = new Visitor(page, seed);
      try {
        await visitor.open(baseURL ?? '', address, executor);
        await visitor.explore(ACTIONS_PER_VISIT);
      } catch (cause) {
        const report = [
          `${cause instanceof Error ? cause.message : cause}\n`,
          `Actions, in a window of ${viewport.width}×${viewport.height}:`,
          ...visitor.log.map((action, i) => `  ${i}. ${action}`),
          `\nRepeat in bash with: VISITOR_SEEDS=${seed}..${seed} npx playwright test e2e/integration/visitor.spec.ts -g "random visit"`,
        ];
        throw new Error(report.join('\n'));
      } finally {
        await info.attach('actions', { body: visitor.log.join('\n') });
      }
    });
  });
}

test.describe(() => {
  test.use({ allowedErrors: new RegExp(PLANTED) });

  test('the visitor finds a planted overlap, bad text, blank page and exception', async ({ page, baseURL }) => {
    const visitor = new Visitor(page, PLANTED_SEED);
    await visitor.open(baseURL ?? '', '/', 'in-process');

    const fixed = (text: string) => `<p style="position: fixed; top: 50%; pointer-events: none">${text}</p>`;
    for (const [html, problem] of [
      [fixed('one text') + fixed('another'), 'overlapping text: one text | another'],
      [`<div data-floating>${fixed('a card') + fixed('its text')}</div>`, 'overlapping text: a card | its text'],
      [fixed('NaN ms') + fixed('node undefined'), 'bad text: NaN ms\nbad text: node undefined'],
      ['<style>#root * { visibility: hidden !important }</style>', 'blank page'],
    ] as const) {
      const planted = await page.evaluateHandle(
        (innerHTML) => document.body.appendChild(Object.assign(document.createElement('div'), { innerHTML })),
        html,
      );
      await expect(visitor.explore(1)).rejects.toThrow(problem);
      await planted.evaluate((element) => element.remove());
    }

    // The visitor must open another view, a menu or a dialog to reach this one, and an error boundary catches it.
    await plantException(page, '[data-diagram], [role=menu], [role=dialog]');
    await expect(visitor.explore(ACTIONS_PER_VISIT)).rejects.toThrow(/^exception: .*planted exception/);
    await expect(page.locator('[data-failure]').first()).toBeVisible();
  });
});
