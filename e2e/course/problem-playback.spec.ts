// Reads the answer to each kind of problem off the diagrams of its playback, and compares it with the answer key.
import type { Locator, Page } from '@playwright/test';
import { demonstrationOf } from '#course/lessons/problem-demonstration.ts';
import { sorted, type Values } from '#course/problems/answers.ts';
import { getProblemVersion, PROBLEM_KINDS } from '#course/problems/kinds/index.ts';
import type { Problem } from '#course/problems/problem.ts';
import { encodeLessonLink } from '#simulator/lab/runs/run-link.ts';
import { expect, test } from '../support/test';

test.use({ simulated: true });

const SEED = 417;

interface Playback {
  readonly problem: Problem;
  /** The answer key, by part. */
  readonly key: readonly Values[];
  readonly stage: Locator;
  /** Plays the next step to its end. */
  readonly next: () => Promise<void>;
}

const attributes = (elements: Locator, name: string) =>
  elements.evaluateAll((all, attribute) => all.map((each) => each.getAttribute(attribute) ?? ''), name);

const matches = async (elements: Locator, pattern: RegExp) => [
  ...((await elements.allInnerTexts()).join(' ').match(pattern) ?? []),
];

/** Waits until `read` returns these values, in any order. */
const expectDrawn = (read: () => Promise<Values>, expected: Values | undefined) =>
  expect.poll(async () => sorted(await read())).toEqual(expected && sorted(expected));

/** Returns `key→node` for each key that is drawn as moved, with the node in whose box it stands. */
const movedIntoBoxes = (stage: Locator) =>
  stage.locator('[data-key].bg-accent').evaluateAll((keys) =>
    keys.map((key) => {
      const { x, y } = key.getBoundingClientRect();
      const box = document.elementsFromPoint(x, y).find((each) => each.hasAttribute('data-node'));
      return `${key.getAttribute('data-key')}→${box?.getAttribute('data-node')}`;
    }),
  );

const CHECKS: Readonly<Record<string, (playback: Playback) => Promise<void>>> = {
  async 'preference-list'({ key, stage }) {
    await expectDrawn(() => attributes(stage.locator('[data-card]', { hasText: 'in stock' }), 'data-card'), key[0]);
  },

  async 'moved-keys'({ key, stage, next }) {
    await expectDrawn(() => movedIntoBoxes(stage), key[0]);

    for (const n of [1, 2]) {
      await next();
      await expectDrawn(() => attributes(stage.locator('[data-replica][data-state=new]'), 'data-replica'), key[n]);
      await expect(stage.locator('[data-replica]:not([data-state=former])')).toHaveCount(4 * n);
    }
  },

  async 'quorum-sizes'({ key: [r, readFailures, writeFailures], stage, next }) {
    const down = stage.locator('[data-card]', { hasText: 'down' });
    await expect(stage.locator('[data-via]')).toContainText('ok');
    await expect(down).toHaveCount(Number(writeFailures));

    await next();
    await expect(stage.locator('[data-via]')).toContainText(new RegExp(`R=${r}.*got 12`));
    await expect(down).toHaveCount(Number(readFailures));
  },

  async 'sloppy-quorum'({ key: [strict, sloppy, hints = []], stage, next }) {
    const outcome = (answer: Values = []) => (answer[0] === 'fails' ? 'unavailable' : 'ok');
    await expect(stage.locator('[data-via]')).toContainText(outcome(strict));

    await next();
    await expect(stage.locator('[data-via]')).toContainText(outcome(sloppy));
    await expect(stage.locator('[data-card]', { hasText: 'hint for' })).toHaveText(
      hints.map((hint) => new RegExp(`^${hint.replace('→', '.*hint for ')}`)),
    );
  },

  async 'write-clocks'({ key, stage, next }) {
    const versions = stage.locator('[data-version]');
    await expect(versions.getByText('D1')).toHaveCount(1);
    await expect(stage.getByText('D1 (D1)')).toHaveCount(0);
    await expectDrawn(() => matches(versions, /[A-C]:[1-9]/g), key[0]);

    for (const i of [1, 2, 3]) {
      await next();
      await expectDrawn(
        () => matches(versions.filter({ hasText: new RegExp(`^D${i + 1}`) }), /[A-C]:[1-9]/g),
        key[2 * i - 1],
      );
      await expectDrawn(
        () => matches(stage.locator('[data-version]:not([data-status=superseded])'), /D\d/g),
        key[2 * i],
      );
    }
  },

  async 'compare-clocks'({ key: [order, merged], stage }) {
    expect(order).toEqual(['before']);
    await expect(stage.locator('[data-via]')).toContainText(/got Y\s*$/);
    await expectDrawn(
      () => matches(stage.getByRole('region', { name: /^Versions on/ }).filter({ hasText: /Y/ }), /[A-D]:\d/g),
      merged,
    );
  },

  async 'gossip-merge'({ problem: { figure }, key: [merged = [], risen, suspected], stage, next }) {
    const row = (node: string) => stage.locator(`[data-observer=${node}]:not([data-subject=A])`);
    const heartbeats = async (node: string) =>
      (await row(node).allInnerTexts()).map((text) => Number.parseInt(text, 10));
    const givens =
      figure.kind === 'tables' ? figure.tables.map(({ rows }) => rows.map(([, heartbeat]) => heartbeat)) : [];
    await expect(stage.getByRole('rowheader')).toHaveText(['A heard', 'B heard']);
    await expect.poll(() => Promise.all(['A', 'B'].map(heartbeats))).toEqual(givens);

    await next();
    await expect.poll(() => heartbeats('A')).toEqual(merged.map((entry) => Number(entry.slice(2))));
    await expectDrawn(() => attributes(row('A').filter({ hasText: '0.1 s ago' }), 'data-subject'), risen);

    await next();
    await expectDrawn(() => attributes(row('A').filter({ hasText: 'suspected' }), 'data-subject'), suspected);
  },

  async 'merkle-descent'({ key: [compared, exchanged], stage }) {
    const numbers = async (selector: string) =>
      (await stage.locator(`${selector} [data-box]`).allTextContents()).flatMap(
        (text) => /^(\d\d?)$/.exec(text)?.[1] ?? [],
      );
    await expectDrawn(() => numbers('[data-hash]'), compared);
    await expectDrawn(() => numbers('[data-part="bucket differing"]'), exchanged);
  },

  async 'read-path'({ key: [skipped, read, result], stage }) {
    const tables = (hasText: RegExp) => stage.locator('[data-table]', { hasText });
    const names = async (outcome: RegExp) =>
      (await attributes(tables(outcome), 'data-table')).map((table) => `T${table}`);
    await expectDrawn(() => names(/Skipped/), skipped);
    await expectDrawn(() => names(/block \d read/), read);
    await expect(tables(/Found/).locator('[data-entry][data-part~=key]')).toContainText(`${result}`);
  },
};

async function skipToEnd(page: Page, text: string): Promise<void> {
  const card = page.getByRole('region', { name: 'Lesson' });
  await expect(card).toContainText(text);

  await expect(async () => {
    // Found and pressed in one task, because the button turns into Next when the step ends.
    await card.evaluate((root) =>
      [...root.querySelectorAll('button')].find((each) => each.textContent === 'Skip')?.click(),
    );
    await expect(card.getByRole('button', { name: 'Next', exact: true })).toBeEnabled({ timeout: 500 });
  }).toPass();
}

test('the playback of every kind of problem draws its answer', { tag: '@nightly' }, async ({ page }) => {
  expect(Object.keys(CHECKS)).toEqual(PROBLEM_KINDS.map(({ name }) => name));

  for (const [name, check] of Object.entries(CHECKS))
    await test.step(name, async () => {
      const kind = getProblemVersion(name, undefined);
      const problem = kind.generated(SEED);
      const lesson = demonstrationOf(kind, problem);
      const texts = lesson.steps.map(({ say }) => say);
      const next = async () => {
        await page.getByRole('button', { name: 'Next', exact: true }).click();
        await skipToEnd(page, texts.shift() ?? '');
      };

      await page.goto(`/#${encodeLessonLink(JSON.stringify(lesson))}`);
      await skipToEnd(page, texts.shift() ?? '');
      await check({
        problem,
        key: problem.parts.map(({ expected }) => expected),
        stage: page.locator('[data-stage]'),
        next,
      });
    });
});
