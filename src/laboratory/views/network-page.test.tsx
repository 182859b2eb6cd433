// @module-tag long
// The network's picture on the whole laboratory: cards, links, messages, timers and the hash ring.

import { expect, it } from 'vitest';
import { type Locator, page, userEvent } from 'vitest/browser';
import { assert } from '#base/assert.ts';
import {
  button,
  expectCount,
  expectText,
  expectTexts,
  networkNode,
  notice,
  region,
  send,
  showNodeDetails,
  showView,
} from '../testing/controls';
import { mountCluster } from '../testing/mount-page';
import { clickInNetwork, middleOf } from '../testing/network-pointer';
import type { DrawnTexts } from '../testing/text-checks';

const LAPTOP = { window: [1366, 650] } as const;
const LARGE = { window: [1920, 950] } as const;

const canvas = () => document.querySelector<HTMLCanvasElement & DrawnTexts>('[data-ring] canvas');
const drawnTexts = () => [...(canvas()?.written?.keys() ?? [])];
const replicas = () => page.getByCss('[data-ring] [data-replica]');
const colourOf = async (part: Locator) => getComputedStyle(await part.findElement()).color;

it('a write to a dead replica shows a timer, then a labelled hint, while the W slots fill', async () => {
  const lab = await mountCluster({ w: 3 }, { hasMotion: true });
  const slots = page.getByCss('[data-ring-client=phone] [data-slot]');
  await lab.kill('n3');
  await lab.pause();
  void lab.client('phone').put('cart:alice', ['pen', 'cup'], { via: 'n1' });

  await lab.runFor(60);
  await expectTexts(slots, ['n1✓', 'n4✓', '…']);
  await expect.poll(drawnTexts).toContainEqual(expect.stringMatching(/^n3: \d+ ms left$/));

  await lab.runFor(45);
  await expect.poll(drawnTexts).toEqual(expect.arrayContaining(['hint for n3', 'pen, cup']));
  expect(drawnTexts().join()).not.toContain('left');
  await expect.element(networkNode('n2')).toHaveAttribute('data-emphasis', 'active');
  await expect.element(networkNode('n5')).not.toHaveAttribute('data-emphasis', 'active');

  await lab.runFor(100);
  await expectTexts(slots, ['n1✓', 'n4✓', 'n2✓']);
});

it('a partition moves no card, and cards show what differs and open the whole value', async () => {
  const lab = await mountCluster({}, LAPTOP);
  const before = middleOf('[data-ring] [data-node=n4]');
  await lab.partition([['n1', 'n2']]);
  await lab.client('phone').put('cart:alice', { name: 'Alice', qty: 2, city: 'Oslo' }, { via: 'n1' });
  await lab.client('laptop').put('cart:alice', { name: 'Alice', qty: 3, city: 'Oslo' }, { via: 'n4' });
  await lab.runFor(300);

  await expectTexts(replicas(), [
    /^D1 (name: Alice, )?qty: 2, /,
    /^D2 (name: Alice, )?qty: 3, /,
    /^D2 (name: Alice, )?qty: 3, /,
  ]);
  await expectCount(page.getByCss('[data-region]'), 2);
  expect(middleOf('[data-ring] [data-node=n4]').x).toBeCloseTo(before.x);

  const newer = await colourOf(page.getByCss('[data-replica=n4]'));
  expect(await colourOf(page.getByCss('[data-replica=n1]'))).not.toBe(newer);
  expect(await colourOf(page.getByCss('[data-ring-client=laptop]').getByText('D2'))).toBe(newer);

  await showNodeDetails('n4');
  await expectText(region('Values on n4'), /Alice.*3.*Oslo/s);
  await userEvent.keyboard('{Escape}');

  await button('heal 6 links').click();
  await expectCount(page.getByCss('[data-region]'), 0);
  await showView('Versions');
  const label = page.getByCss('[data-stage=versions] [data-version] [data-part=label]').filter({ hasText: 'D2' });
  expect(await colourOf(label)).toBe(newer);
});

it('the hash ring names the key’s owners, and takes the stage on a click and during a ring change', async () => {
  const lab = await mountCluster({}, LAPTOP);
  const walk = page.getByCss('[data-figure=ring]');
  await send('Put', 'cart:alice', 'pen');
  await expectTexts(page.getByCss('[data-rank] text'), ['n1', 'n3', 'n4']);
  await expectCount(walk.getByCss('[data-step=skipped]'), 2);
  await expect.element(button('Lower R')).toBeVisible();
  const settings = page.getByTitle('All settings of this cluster').getByCss('.truncate').element();
  expect(settings.scrollWidth - settings.clientWidth, 'clipped').toBe(0);

  await button('Enlarge Hash ring').click();
  await expectTexts(page.getByCss('[data-enlarged-ring] [data-rank] text'), ['n1', 'n3', 'n4']);
  await expectTexts(replicas(), ['D1 pen', 'D1 pen', 'D1 pen']);
  const chip = page.getByCss('[data-ring] :is([data-replica] [title=pen], [data-replica][title=pen])').first();
  expect(await colourOf(chip), 'versions keep their colours').not.toBe(getComputedStyle(document.body).color);
  await button('Shrink the hash ring').click();
  await expect.element(walk).toBeVisible();
  await expectCount(page.getByCss('[data-band]'), 0);

  await lab.pause();
  void lab.addNode();
  while (lab.view('ring').change === undefined) await lab.runFor(2);
  const ringDiameter = () => document.querySelector('g:has(> [data-band])')?.getBoundingClientRect().height ?? 0;
  await expect.poll(ringDiameter).toBeGreaterThanOrEqual(350);

  await lab.runFor(30_000);
  await expect.element(walk).toBeVisible();
  await expectCount(page.getByCss('[data-band]'), 0);
});

it('tiles tell an old version from a new one by its place, not only by its colour', async () => {
  const lab = await mountCluster({ nodes: 16, n: 16, r: 1, w: 2 });
  await lab.client('phone').put('cart', 'old', { via: 'n1' });
  await lab.runFor(200);
  await lab.kill('n3');
  await send('Put', 'cart', 'new');
  await lab.runFor(200);
  await page.viewport(683, 200);

  const placesOn = (node: string) =>
    networkNode(node)
      .getByCss('[data-held]')
      .elements()
      .map((bar) => getComputedStyle(bar).visibility);
  await expect.poll(() => placesOn('n1')).toEqual(['hidden', 'visible']);
  expect(placesOn('n3')).toEqual(['visible', 'hidden']);
});

it('clicking a link cuts or heals both directions; clicking an arrowhead affects one direction', async () => {
  const lab = await mountCluster({}, LARGE);
  const link = '[data-ring] [data-link=n1-n3]';
  const expectCut = (cut: string) => expect.element(page.getByCss(link)).toHaveAttribute('data-cut', cut);
  const cutLinks = () => [...lab.view('links').cut.keys()].sort();

  await clickInNetwork(middleOf(link), { clickCount: 2 }); // the second click must not heal it
  await expectCut('both');
  await lab.runFor(1);
  expect(cutLinks()).toEqual(['n1>n3', 'n3>n1']);
  await expect.element(page.getByRole('img', { name: 'The link between n1 and n3 is cut.' })).toBeVisible();

  await clickInNetwork(middleOf(link));
  await expectCut('no');
  expect(cutLinks()).toEqual([]);

  const { x, y, width, height } = page.getByCss(`${link} path`).nth(1).element().getBoundingClientRect();
  await clickInNetwork({ x: x + 0.94 * width, y: y + 0.94 * height }); // just outside n3's card
  await expectCut('forth');
  expect(cutLinks()).toEqual(['n1>n3']);

  await userEvent.keyboard('u');
  await expectCut('no');
  await expectText(notice(), 'Undone: cut n1 → n3');
});

it('a node’s card makes room for a menu that opens after it', async () => {
  await mountCluster({}, LARGE);
  await userEvent.keyboard('2');
  await expect.element(page.getByText('0 hints for other nodes')).toBeVisible();

  // A menu that loads late appears after the click, so the card must not rely on that event.
  window.addEventListener('click', (event) => event.stopPropagation(), { capture: true, once: true });
  await clickInNetwork(middleOf('[data-ring] [data-node=n2]'));

  await page.getByRole('menuitem', { name: 'Crash n2' }).click();
  await expect.element(networkNode('n2')).toHaveAttribute('data-state', 'dead');
});

it('dropping an in-flight message leaves its replica without the write', async () => {
  const lab = await mountCluster({ antiEntropy: false });
  const findWrite = () => [...lab.view('messages').inFlight.values()].find(({ type }) => type === 'ReplicatePut');
  await lab.setLink('n1', 'n3', { latency: 40 });
  await lab.pause();
  void lab.put('cart:alice', 'pen', { via: 'n1' });
  while (findWrite() === undefined) await lab.step();
  await lab.runFor(20);
  const write = findWrite();
  assert(write !== undefined, 'the write is still in flight');

  const findChip = () => canvas()?.textBoxes?.find(({ text }) => text === 'pen');
  await expect.poll(findChip).toBeDefined();
  const { x = 0, y = 0 } = canvas()?.getBoundingClientRect() ?? {};
  const { left = 0, top = 0 } = findChip() ?? {};
  await clickInNetwork({ x: x + left, y: y + top });

  const card = page.getByRole('complementary', { name: 'message' });
  await expectText(card, 'in flight');
  await card.getByRole('button', { name: 'Drop' }).click();
  await expectText(card, 'it was dropped manually');
  await lab.runFor(100);
  expect(lab.view('nodes').get(write.to)?.keys).toBe(0);
});
