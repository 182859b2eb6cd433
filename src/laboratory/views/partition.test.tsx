// @module-tag long
// Making, changing and healing a partition with the mouse, on the whole laboratory.

import { expect, it } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { nodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { exactSidesOf } from '#simulator/trace/facts/partition.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import { actionBefore } from '../state/action-history';
import { useUiStore } from '../state/ui-store';
import { drawnSideOf } from '../testing/client-checks';
import { button } from '../testing/controls';
import { createLab } from '../testing/mount';
import { mountLaboratory } from '../testing/mount-page';
import { dragInNetwork, middleOf } from '../testing/network-pointer';

const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
const card = (node: string) => `[data-ring] [data-node=${node}]`;
const realSides = (lab: ObservableLab) => exactSidesOf(lab.trace.latest()).join(' | ');
const drawnSides = (cards = '[data-ring] [data-node]') =>
  all(cards)
    .map((each) => drawnSideOf(each)?.at(-1) ?? '-')
    .join('');
const corners = (selector: string) =>
  all(selector).map((each) => `${each.getBoundingClientRect().x} ${each.getBoundingClientRect().y}`);
const faultCaptions = (lab: ObservableLab) =>
  beatsOf(lab.events()).flatMap(({ topic, text }) => (topic === 'fault' ? text : []));

async function show(side?: readonly string[]): Promise<ObservableLab> {
  const lab = await createLab();
  if (side) await lab.partition([side]);
  await lab.client('phone').put('cart', 'pen', { via: 'n1' });
  await lab.runFor(500);
  await mountLaboratory({ lab, ui: { selectedKey: 'cart' } });
  await expect.poll(() => all('[data-client]')).toHaveLength(2);
  await expect.poll(() => all('[data-region]')).toHaveLength(side ? 2 : 0);
  return lab;
}

it('a slice cuts the links of a crashed node too, so the partition outlasts its restart', async () => {
  const lab = await show();
  await lab.kill('n2');
  await expect.poll(() => all('[data-link*=n2]')).toEqual([]);
  const { left = 0, right = 0 } = all('[data-ring]')[0]?.getBoundingClientRect() ?? {};
  const y = (all(card('n5'))[0]?.getBoundingClientRect().top ?? 0) - 10;

  await dragInNetwork({ x: left + 16, y }, { x: right - 16, y });
  await expect.poll(() => lab.view('links').cut.size).toBeGreaterThan(0);
  expect(realSides(lab), `${[...lab.view('links').cut.keys()]}`).toBe('n1,n2 | n3,n4,n5');
  await lab.start('n2');
  await expect.poll(() => drawnSides()).toBe('AABBB');
});

it('a partition and a double click on Heal move no card and no button, and crash nothing', async () => {
  const lab = await show();
  // The first fault brings the button. That of a node would animate its card.
  await lab.cut('n1', 'n2');
  await lab.heal();
  await expect.element(button('Heal')).toBeVisible();
  const places = () => corners('[data-ring] :is([data-node], [data-controls] > button)');
  const before = places();

  await lab.partition([['n1', 'n5']]);
  await expect.poll(() => drawnSides()).toBe('ABBBA');
  expect(places()).toEqual(before);

  await button('heal 6 links').dblClick();
  await expect.poll(() => drawnSides()).toBe('-----');
  expect(places()).toEqual(before);
  expect(lab.commandLog().at(-1)?.command.kind).toBe('Heal');
});

it('a card that is dragged across the line changes sides in one action, and the sides keep their names', async () => {
  const lab = await show(['n1', 'n5']);
  const commands = lab.commandLog().length;

  await dragInNetwork(middleOf(card('n1')), middleOf(card('n5')));
  await dragInNetwork(middleOf(card('n1')), middleOf(card('n3')));
  await expect.poll(() => drawnSides()).toBe('BBBBA');

  expect(realSides(lab)).toBe('n1,n2,n3,n4 | n5');
  expect(faultCaptions(lab).slice(1)).toEqual(['n1 moves to the side of n2, n3 and n4, and cannot reach n5.']);
  await expect.element(page.getByText('n1 changes sides').first()).toBeVisible();
  expect(
    new Set(
      lab
        .commandLog()
        .slice(commands)
        .map(({ at }) => at),
    ).size,
  ).toBe(1);
  expect(actionBefore(lab)).toMatchObject({ from: commands, label: 'move n1 to the side of n2' });
  expect(all('[data-client=phone]')[0]?.textContent).not.toContain('before partition');
});

it('a node’s menu moves it too, and Gossip and the small map draw the same sides', async () => {
  await show(['n1', 'n5']);
  await button('More actions for n2').click();
  await page.getByRole('menuitem', { name: 'Move to Side A (n1, n5)' }).click();
  await expect.poll(() => drawnSides()).toBe('AABBA');

  await page.getByRole('radio', { name: 'Gossip' }).click();
  await expect.poll(() => drawnSides('[data-stage=gossip] [data-node]')).toBe('AABBA');
  await expect.poll(() => drawnSides()).toBe('AABBA');

  const inGossip = (node: string) => middleOf(`[data-stage=gossip] [data-node=${node}]`);
  await dragInNetwork(inGossip('n5'), inGossip('n4'));
  await expect.poll(() => drawnSides('[data-stage=gossip] [data-node]')).toBe('AABBB');
});

it('the dialog makes the sides that it promises, in place of the present ones', async () => {
  const lab = await show(['n1', 'n5']);
  await button('Partition').click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText('n5', { exact: true }).click();
  await expect.element(dialog.getByRole('status')).toHaveTextContent('n1, n2 and n5 apart from n3 and n4');

  await button('Create partition').click();
  await expect.poll(() => realSides(lab)).toBe('n1,n2,n5 | n3,n4');
  expect(faultCaptions(lab)).toHaveLength(2);
});

it('a double click on a card opens its details', async () => {
  const lab = await show();
  await userEvent.dblClick(all(card('n2'))[0] as HTMLElement);

  await expect.poll(() => useUiStore.getState()).toMatchObject({ selectedNode: 'n2', showsNodeDetails: true });
  expect(lab.view('nodes').get(nodeId('n2'))?.state).toBe('live');
});

it('a right click on a link offers its faults', async () => {
  const lab = await show();
  const choose = async (name: string) => {
    const position = middleOf('[data-link=n1-n2]');
    await userEvent.click(document.body, { button: 'right', position, force: true });
    await page.getByRole('menu', { name: 'Link between n1 and n2' }).getByText(name).click();
  };

  await choose('Slow: 90 ms one way');
  await expect.poll(() => lab.view('links').changed.get('n2>n1')?.link.latency.minMs).toBe(90);
  await choose('Default latency');
  await expect.poll(() => lab.view('links').changed.size).toBe(0);
  await choose('Cut only n2 → n1');
  await expect.poll(() => [...lab.view('links').cut.keys()]).toEqual(['n2>n1']);
  await choose('Heal');
  await expect.poll(() => lab.view('links').cut.size).toBe(0);
});
