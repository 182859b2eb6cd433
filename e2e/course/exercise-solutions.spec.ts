// Every exercise is solved with the visible controls by following its last tip, both quickly and slowly, and in
// small windows.

import type { Page } from '@playwright/test';
import { EXERCISES } from '#course/content/exercises/index.ts';
import { chooseVia, client, clientTab, inPage, networkNode, nodeRow, stageView } from '../support/lab-page';
import { smallTexts } from '../support/readable';
import { expect, test } from '../support/test';

test.use({ simulated: true, viewport: { width: 1366, height: 650 } });

const SPEED_IN_CI: Record<string, string> = {
  'isolated-datacenters': 'quickly',
  'read-the-past': 'slowly',
  'even-load': 'quickly',
};

type Step = (page: Page) => Promise<unknown>;

const card = (page: Page) => page.getByRole('complementary', { name: 'Exercise' });
const isSmall = (page: Page) => page.viewportSize()?.width !== 1366;
const isLow = (page: Page) => (page.viewportSize()?.height ?? 0) < 400;

async function inClientMenu(page: Page, item: string): Promise<void> {
  await client(page)
    .getByRole('button', { name: /^Client:/ })
    .click();
  await page.getByRole('menuitemcheckbox', { name: item }).click();
}

const press =
  (name: string | RegExp): Step =>
  (page) =>
    page.getByRole('button', { name, exact: true }).last().click();
const choose =
  (label: string): Step =>
  async (page) => {
    await card(page).getByLabel(`. ${label}`).check();
    await expect(card(page)).toContainText('1 command');
  };
const as =
  (name: string): Step =>
  (page) =>
    isSmall(page) ? inClientMenu(page, name) : clientTab(page, name).click();
const via =
  (node: string): Step =>
  (page) =>
    chooseVia(page, node);
const put =
  (value: string): Step =>
  (page) =>
    client(page)
      .getByLabel('Value')
      .fill(value)
      .then(() => press('Put')(page));
const level =
  (name: string): Step =>
  (page) =>
    page.getByLabel('Consistency level').selectOption(name);
const power =
  (verb: string, node: string): Step =>
  (page) =>
    isLow(page)
      ? inMenu(node, verb)(page)
      : nodeRow(page, node)
          .getByRole('button', { name: `${verb} ${node}` })
          .click();
const inMenu =
  (node: string, item: string): Step =>
  async (page) => {
    await page
      .getByRole('group', { name: 'Faults' })
      .getByRole('button', { name: new RegExp(`^${node}`) })
      .click();
    await page.getByRole('menuitem', { name: item }).click();
  };
const partition =
  (...nodes: string[]): Step =>
  async (page) => {
    await press('Partition')(page);
    for (const node of nodes) await page.getByRole('dialog').getByText(node, { exact: true }).first().click();
    await press('Create partition')(page);
  };
const setClockAhead: Step = async (page) => {
  await inMenu('n1', 'Clock and disk')(page);
  await page.getByLabel('Offset from lab time').fill('60000');
  await press('Set the clock')(page);
  await page.keyboard.press('Escape');
};
/** The button is gone if the goal has been met meanwhile. */
const wait: Step = (page) =>
  card(page)
    .getByRole('button', { name: 'Wait 10 s' })
    .evaluateAll(([button]) => (button as HTMLElement | undefined)?.click());
const get = press('Get');
const heal = press(/^heal/i);

const LAST_TIPS: Record<string, readonly Step[]> = {
  'two-truths': [put('pen'), as('laptop'), put('ink'), get],
  'back-to-one': [get, put('pen')],
  'keep-writing': [
    partition('n1', 'n2'),
    via('n1'),
    put('pen'),
    as('laptop'),
    via('n3'),
    put('ink'),
    heal,
    get,
    put('both'),
  ],
  'save-the-cart': [choose('three-way merge')],
  'stale-reads': [put('old'), power('Crash', 'n4'), put('new'), power('Restart', 'n4'), via('n4'), get],
  'read-the-past': [put('old'), partition('n4'), via('n1'), put('new'), via('n4'), get],
  'strict-and-stale': [put('old'), partition('n1', 'n2'), via('n1'), put('new'), via('n3'), get],
  refused: [partition('n1'), via('n1'), put('ink'), via('n3'), get],
  'read-quorums': [
    partition('n4'),
    press('Lower W'),
    via('n4'),
    put('ink'),
    heal,
    via('n1'),
    get,
    press('Raise R'),
    get,
  ],
  'isolated-datacenters': [
    ...[press('Cut off west'), level('local_quorum'), put('pen'), as('laptop'), put('ink')],
    ...[heal, level('each_quorum'), get],
  ],
  'bring-it-home': [power('Crash', 'n4'), put('pen'), power('Restart', 'n4')],
  'living-dead': [partition('n1', 'n2'), wait],
  zombie: [inMenu('n4', 'Crash'), press('Delete'), wait, inMenu('n4', 'Restart'), wait, wait],
  'crash-recovery': [
    press('Fill the memtable'),
    (page) => stageView(page, 'Storage').getByText('n4', { exact: true }).first().click(),
    press('Crash n4'),
    press('Restart n4'),
  ],
  'lost-by-the-clock': [setClockAhead, via('n1'), put('pen'), via('n3'), put('ink')],
  explosion: Array.from({ length: 10 }, (_, i) => [as(i % 2 ? 'laptop' : 'phone'), put(`v${i}`)]).flat(),
  'false-alarm': [
    via('n4'),
    put('pen'),
    inMenu('n4', 'Crash'),
    via('n1'),
    put('ink'),
    inMenu('n4', 'Restart'),
    wait,
    wait,
  ],
  'find-the-liar': [power('Crash', 'n4'), power('Crash', 'n6')],
  'even-load': [choose('512 tokens × capacity')],
  'any-one-may-die': [choose('3 replicas, R 2, W 2')],
  'read-your-own': [choose('R 2, W 2')],
  'cheap-rescue': [choose('4 buckets'), inMenu('n4', 'Wipe'), wait],
};

async function expectGoalAndVerdictInView(page: Page): Promise<void> {
  for (const part of ['[data-goal]', '[data-solved]'])
    await expect(card(page).locator(part)).toBeInViewport({ ratio: 0.99 });
}

async function openWithTips(page: Page, name: string): Promise<void> {
  await page.goto(`/#exercise=${name}`);
  await expect(card(page).locator('[data-check=untouched]')).toBeVisible();
  for (const tip of [1, 2, 3]) await press(`Tip ${tip} of 3`)(page);
  await expectGoalAndVerdictInView(page);
}

/** Stands for a student who thinks for half a minute, during which the idle cluster runs on. */
async function hesitate(page: Page): Promise<void> {
  await expect(page.getByTestId('next-action')).toBeHidden();
  await inPage(page, (lab) => lab.runFor(8000));
}

for (const { name, par } of EXERCISES)
  for (const speed of ['quickly', 'slowly'])
    test(`${name} is solved ${speed}, within its target`, {
      tag: SPEED_IN_CI[name] === speed ? [] : '@nightly',
    }, async ({ page }) => {
      await openWithTips(page, name);
      for (const step of LAST_TIPS[name] ?? []) {
        await step(page);
        if (speed === 'slowly') await hesitate(page);
      }

      await expect(card(page).locator('[data-verdict]')).toContainText('Solved.');
      await expect(card(page)).toContainText(new RegExp(`${par} commands? · target ${par}`));
      await expectGoalAndVerdictInView(page);
    });

test('the Versions picture shows every sibling whole, and an outdated plain context promises nothing', async ({
  page,
}) => {
  const expectWholeCards = async (count: number) => {
    const cards = page.locator('[data-version][data-part~=sibling]');
    await expect(cards).toHaveCount(count);
    for (const one of await cards.all()) await expect(one).toBeInViewport({ ratio: 0.99 });
  };
  await page.goto('/#exercise=explosion');
  for (const step of LAST_TIPS.explosion ?? []) await step(page);
  await expectWholeCards(10);
  await expect(client(page)).toContainText('a put replaces all');
  await as('phone')(page);
  await expect(client(page)).toContainText('phone has an outdated context');

  await page.goto('/#exercise=back-to-one');
  await expectWholeCards(2);
});

test('a repair that is still cheap at its start does not solve Merkle trees and repair cost', async ({ page }) => {
  await page.goto('/#exercise=cheap-rescue');
  await choose('16 buckets')(page);
  await inPage(page, (lab) => lab.pause());
  await inMenu('n4', 'Wipe')(page);
  await inPage(page, async (lab) => {
    const from = lab.now();
    const hasRepaired = () => [...lab.view('merkle').differed.values()].some(({ endedAt = 0 }) => endedAt > from);
    while (!hasRepaired()) await lab.step();
  });
  await expect(card(page)).toContainText('Anti-entropy may still be rebuilding n4');
  await wait(page);
  await expect(card(page)).toContainText(/Not yet\..*At most 50/);
});

test('in an exercise, the Merkle view draws the pair that the caption names', async ({ page }) => {
  await page.goto('/#exercise=cheap-rescue');
  const caption = page.locator('[data-caption=merkle-roots-agree]');
  await expect(caption).toBeVisible();
  await inPage(page, (lab) => lab.pause());

  const pair = (await caption.textContent())?.match(/n\d/g)?.sort().join(' and ');
  await expect(page.locator('[data-headline]')).toContainText(`${pair} agree`);
});

/** CI solves one exercise in the lowest window, and one in the narrowest. */
const SMALL_WINDOWS = [
  { width: 844, height: 340, inCi: undefined },
  { width: 683, height: 325, inCi: 'zombie' },
  { width: 390, height: 700, inCi: 'read-quorums' },
];

/** The diagram is what the stage has left after its toolbar, its headline and its footer. */
async function expectReadableDiagram(page: Page): Promise<void> {
  const heightOfDiagram = (stage: Element) => {
    const boxOf = (selector: string) => stage.querySelector(selector)?.getBoundingClientRect();
    const { top, bottom } = stage.getBoundingClientRect();
    const toolbar = [...stage.querySelectorAll('button')].find(({ textContent }) => textContent.trim() === 'Undo');
    const above = boxOf('[data-view] header') ?? toolbar?.getBoundingClientRect();
    return (boxOf('[data-view] > [data-controls]')?.top ?? bottom) - (above?.bottom ?? top);
  };
  await expect.poll(() => page.locator('[data-stage]').evaluate(heightOfDiagram)).toBeGreaterThanOrEqual(170);
  if (await stageView(page, 'Traffic').isVisible()) return; // it plots requests, and draws no node

  const isUncovered = (names: Element[]) =>
    names.some((name) => {
      const { x, y, width, height } = name.getBoundingClientRect();
      return name.closest('[data-stage]')?.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    });
  const nodeNames = page.locator('[data-stage]').getByText(/\bn\d\b/);
  await expect.poll(() => nodeNames.evaluateAll(isUncovered)).toBe(true);
  expect((await smallTexts(page, 11, '[data-stage]')).filter((text) => /: n\d$/.test(text))).toEqual([]);
}

for (const { inCi, ...size } of SMALL_WINDOWS)
  for (const { name } of EXERCISES)
    test(`${name} is solved at ${size.width}×${size.height}`, { tag: name === inCi ? [] : '@nightly' }, async ({
      page,
    }) => {
      await page.setViewportSize(size);
      await page.goto(`/#exercise=${name}`);
      await expect(card(page).locator('[data-check=untouched]')).toBeAttached();
      await expect(card(page).locator('[data-goal]')).toBeInViewport({ ratio: 0.99 });
      await expectReadableDiagram(page);

      for (const step of LAST_TIPS[name] ?? []) await step(page);
      await expect(card(page).locator('[data-verdict]').getByText('Solved.')).toBeInViewport({ ratio: 0.99 });
      await expect(card(page).getByRole('link').first()).toBeInViewport();
      await expect(page.locator('[data-stage] [data-mode=network] [data-held=true]')).toHaveCount(0); // only a tile has a bar in place of a value
      await expectReadableDiagram(page);
    });

test.describe('after a mistake on a low touch screen', () => {
  test.use({ hasTouch: true, viewport: { width: 683, height: 325 } });

  test('the advice is unfolded, the via menu shows every node, and the nodes keep their values', async ({ page }) => {
    await page.goto('/#exercise=read-the-past');
    await expect(card(page).locator('[data-check=untouched]')).toBeAttached();
    for (const step of [put('old'), get]) await step(page);
    await expect(card(page).locator('[data-check=missed]')).toContainText('The get returned');
    await expect(card(page).locator('details')).toHaveCount(0);
    await expect(card(page).locator('[data-check]')).toBeInViewport({ ratio: 0.99 });

    await press(/^Client:/)(page);
    await expect(page.getByRole('menuitemcheckbox', { name: 'n5' })).toBeInViewport({ ratio: 0.99 });
    await page.getByRole('menuitemcheckbox', { name: 'n1' }).click();

    for (const step of [partition('n4'), put('new')]) await step(page);
    await expect(networkNode(page, 'n1').locator('[data-replica]')).toHaveText('D2 new');
    await expect(networkNode(page, 'n4')).toContainText(/D1 old stale|stale.*D1 old/);
  });

  test('two crashes leave room for the goal, the diagram and a hint', async ({ page }) => {
    await page.goto('/#exercise=bring-it-home');
    await expect(card(page).locator('[data-check=untouched]')).toBeAttached();
    for (const step of [inMenu('n5', 'Crash'), inMenu('n4', 'Crash'), put('ink')]) await step(page);

    await expect(page.locator('[data-ring] [data-hints]')).toContainText('ink');
    await expect(card(page).locator('[data-check=missed]')).toContainText('still down');
    await expect(page.getByRole('button', { name: 'Heal' })).toBeInViewport({ ratio: 0.99 });
    await expectReadableDiagram(page);
    await expectGoalAndVerdictInView(page);
  });
});

test('no fault can be injected while another option’s cluster is being prepared', async ({ page }) => {
  await page.goto('/#exercise=cheap-rescue');
  await expect(card(page)).toContainText('No disk has been wiped');
  const seen = await page.getByRole('group', { name: 'Faults' }).evaluateHandle((faults: HTMLFieldSetElement) => {
    const states: boolean[] = [];
    new MutationObserver(() => states.push(faults.disabled)).observe(faults, { attributeFilter: ['disabled'] });
    return states;
  });

  await choose('16 buckets')(page);
  await expect.poll(() => seen.jsonValue()).toContain(true);
  await inMenu('n4', 'Wipe')(page);
  await expect(card(page)).toContainText(/n4 (was wiped|recovered)/);
});
