// @module-tag long

import { expect, it } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { elementsToSvg, pictureParts } from '../image-export/element-to-svg';
import { setKey } from '../state/selected-key';
import { button } from '../testing/controls';
import { createLab, narration, playUntil, screenshot, textProblems } from '../testing/mount';
import { mountLaboratory } from '../testing/mount-page';

const SEAT = 'seat:14C';
const CONTROLS = 'button, a[href], input, select, textarea, summary, [role=slider], hr[tabindex]';
/** A node's name, a value, a client or a key can be clicked, but would be drawn anyway. */
const PICTURE_OBJECTS = '[data-card] [aria-haspopup], [data-client] [aria-pressed], [data-network-key]';

const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
const texts = (selector: string) => all(selector).map(({ textContent }) => textContent);
const figures = () => all('[data-figure]').map(({ dataset }) => dataset.figure);
const boxOf = (selector: string) => all(selector)[0]?.getBoundingClientRect().toJSON();

async function sellSeatTwice(lab: ObservableLab) {
  await lab.client('phone').put(SEAT, { status: 'free', holder: null, price: 80 }, { via: 'n4' });
  await lab.client('laptop').get(SEAT, { via: 'n1' });
  await lab.runFor(1000);
  await lab.partition([['n1', 'n2']]);
  await lab.client('laptop').put(SEAT, { status: 'sold', holder: 'ben', price: 95 }, { via: 'n1' });
  await lab.runFor(15_000);
  await lab.client('phone').put(SEAT, { status: 'sold', holder: 'ana', price: 80 }, { via: 'n4' });
  await lab.runFor(1000);
  return lab;
}

async function mountConflict(window: readonly [number, number]) {
  return mountLaboratory({ lab: await sellSeatTwice(await createLab()), window, ui: { selectedKey: SEAT } });
}

it('shows all four mechanisms react to a seat that is sold twice, in a still frame of 57 controls', async () => {
  const lab = await mountLaboratory();
  await page.getByRole('textbox', { name: 'Key' }).fill(SEAT);
  await expect.poll(() => texts('[data-finding]')).toHaveLength(4);
  await expect.poll(() => texts('[data-rank]')).toEqual(['n4', 'n1', 'n5']);
  const before = texts('[data-finding]');
  const frame = () => ['[data-ring]', '[data-rows]', '[aria-label=View]'].map(boxOf);
  const firstFrame = frame();
  await screenshot('overview-first');

  setKey(SEAT);
  await sellSeatTwice(lab);
  await expect.poll(figures).toEqual(['versions']);
  await expect.poll(() => texts('[data-finding]').filter((text) => before.includes(text))).toEqual([]);
  await expect.poll(() => texts('[data-finding]')[0]).toBe('Replicas n4, n1, n5; fallback n3');
  await screenshot('overview-conflict');
  expect(texts('figure > p')).toEqual([
    'D2 has the higher counter for n1, and D3 for n4, so both are kept. No node has both yet.',
  ]);

  expect(frame()).toEqual(firstFrame);
  expect(textProblems()).toEqual([]);
  expect(all('[aria-label=Mechanisms] :is([aria-live], [role=status], [role=alert])')).toEqual([]);
  expect(elementsToSvg(pictureParts(document, '[data-diagram=ring]'))).toMatch(/hint for n4.*The versions of/s);
  const controls = all(CONTROLS)
    .filter((each) => each.checkVisibility({ opacityProperty: true }) && each.closest('.sr-only') === null)
    .filter((each) => !each.matches(PICTURE_OBJECTS))
    .map((each) => each.ariaLabel ?? each.textContent);
  expect(controls).toEqual(expect.arrayContaining(['Put', 'Crash n1', 'heal 6 links']));
  expect(controls.length, controls.join('|')).toBe(57);
});

it('shows a handoff after the heal without the outdated verdicts of gossip', async () => {
  const lab = await sellSeatTwice(await createLab());
  await mountLaboratory({ lab, ui: { selectedKey: SEAT } });
  await lab.pause();
  await lab.heal('n2', 'n4');
  await playUntil(/hands (over )?its hint/);

  await expect.poll(() => texts('[data-card]').join()).toContain('2 siblings');
  expect(texts('[data-finding]')[1]).toContain('down');
  expect(texts('[data-card]').join()).not.toMatch(/marked down|suspected|cut off/);
  expect(texts('[data-card=n2]').join()).toContain('until n4 confirms it');
  expect(texts('[data-card=n3]').join()).toContain('until n1 is reachable');
});

it('keeps, releases and enlarges a figure by keyboard', async () => {
  const lab = await mountConflict([1366, 650]);
  await expect.poll(figures).toEqual(['versions']);
  button('Versions').element().focus();
  await userEvent.keyboard('{Enter}');
  setKey('show');
  await lab.client('phone').put('show', 'Hamlet');
  await expect.poll(() => narration().figure).toBe('ring');
  await expect.element(button('Versions')).toHaveAttribute('aria-pressed', 'true');
  expect(figures()).toEqual(['versions']);

  await userEvent.keyboard(' ');
  await expect.element(page.getByRole('heading', { name: 'Where show is stored' })).toBeVisible();
  await userEvent.keyboard('{Shift>}{Tab}{/Shift}{Enter}{Shift>}{Tab}{Tab}{/Shift}{Enter}');
  await expect.poll(() => all('[data-stage=gossip]')).toHaveLength(1);
});

it('gives the stage to the large ring and to a presenter, and takes it back', async () => {
  await mountLaboratory();
  await button('Enlarge Hash ring').click();
  await expect.poll(() => all('[data-mode=walk]')).toHaveLength(1);
  expect(figures()).toEqual([]);
  await userEvent.keyboard('{Escape}');
  await expect.poll(figures).toEqual(['ring']);

  await button('Hide the side column').click();
  expect(boxOf('[data-ring]').x).toBe(0);
  await button('Show the side column').click();
  await expect.element(button('Put')).toBeVisible();
});

it.each([
  [1920, 950, ['versions']],
  [1024, 768, ['versions']],
  [390, 700, []],
  [844, 340, []],
])('at %i×%i it opens %j, and a tap reaches every figure', async (width, height, open) => {
  await mountConflict([width, height]);
  await expect.poll(() => texts('[data-finding]')).toHaveLength(4);
  await expect.poll(figures).toEqual(open);
  await expect.poll(() => all('figure[aria-busy]')).toEqual([]);
  await screenshot(`overview-${width}`);
  expect(textProblems()).toEqual([]);

  for (const row of all('[data-mechanism]')) {
    await userEvent.click(row);
    await expect.poll(() => all(`[data-figure=${row.dataset.mechanism}] figure:not([aria-busy])`)).toHaveLength(1);
    expect(textProblems()).toEqual([]);
  }
});

it('opens a second figure in a tall window if the versions leave room for it', async () => {
  const lab = await createLab();
  for (const client of ['phone', 'laptop']) await lab.client(client).put(SEAT, client);
  await lab.client('phone').get(SEAT);
  await mountLaboratory({ lab, window: [1920, 950], ui: { selectedKey: SEAT } });
  await expect.poll(figures).toEqual(['versions', 'merkle']);
});
