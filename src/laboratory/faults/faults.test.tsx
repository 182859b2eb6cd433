// @module-tag long
// The controls that cause faults, and what the page shows of each fault.

import { expect, it } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { nodeId } from '#base/ids.ts';
import {
  button,
  chooseFromMenu,
  expectCount,
  expectText,
  liveNodes,
  networkNode,
  nodeRow,
  notice,
  press,
  region,
  requestLines,
  runCommand,
  showDetails,
  showNodeDetails,
  showView,
  toggleLine,
} from '../testing/controls';
import { mountCluster } from '../testing/mount-page';

const LARGE = { window: [1920, 950] } as const;

const expectState = (node: string, state: 'live' | 'dead') =>
  expect.element(networkNode(node)).toHaveAttribute('data-state', state);

it('a node can be killed and started from the ring, from its card and with the K key', async () => {
  const lab = await mountCluster({}, LARGE);
  await chooseFromMenu(networkNode('n2'), 'Crash n2');
  await expectState('n2', 'dead');
  await expectText(nodeRow('n2'), 'down');
  await chooseFromMenu(networkNode('n2'), 'Restart n2');
  await expectState('n2', 'live');

  await nodeRow('n2').getByRole('button', { name: 'Crash n2' }).click();
  await expectState('n2', 'dead');
  await nodeRow('n2').getByRole('button', { name: 'Restart n2' }).click();
  await expectState('n2', 'live');

  await userEvent.keyboard('{Escape}k');
  await expectText(notice(), 'Select a node first');
  await userEvent.keyboard('2k');
  await expectState('n2', 'dead');
  expect(lab.view('nodes').get(nodeId('n2'))?.state).toBe('dead');
  await userEvent.keyboard('k');
  await expectState('n2', 'live');
});

it('single-key shortcuts can be turned off', async () => {
  const toggleShortcuts = async () => {
    await button('Help and appearance').click();
    await page.getByRole('menu').getByText('Single-key shortcuts').click();
    await expectCount(page.getByRole('menu'), 0);
  };
  await mountCluster();

  await toggleShortcuts();
  await userEvent.keyboard('2k');
  await toggleShortcuts();
  await userEvent.keyboard('3k');

  await expectState('n3', 'dead');
  await expectState('n2', 'live');
});

it('the command palette finds and runs an action', async () => {
  await mountCluster();
  await runCommand('isolate n4');
  await expectCount(page.getByCss('[data-link][data-cut=both]'), 4);
  await expectCount(page.getByRole('dialog'), 0);

  await userEvent.keyboard('?');
  await expectText(page.getByRole('dialog', { name: 'Ringside' }), 'Play or pause');
});

it('the command palette finds actions by common synonyms', async () => {
  await mountCluster();
  await userEvent.keyboard('{Control>}k{/Control}');

  for (const word of ['put', 'delete', 'resolve', 'conflict', 'hint', 'partition', 'import']) {
    await page.getByPlaceholder('What do you want to do?').fill(word);
    await expect.element(page.getByRole('dialog').getByRole('option').first()).toBeVisible();
  }
});

it('a node paused from the palette is alive but unresponsive, and resuming it can be undone', async () => {
  await mountCluster({}, LARGE);
  await runCommand('pause n2');
  await expectText(nodeRow('n2'), 'paused: unresponsive');
  await expectState('n2', 'live');
  await runCommand('resume n2');
  await expectText(nodeRow('n2'), '0 keys');

  await userEvent.keyboard('{Control>}z{/Control}');
  await expectText(nodeRow('n2'), 'paused');
  await expectCount(liveNodes(), 5);
});

it('a fallback lists its hints with age and expiry, and the intended node shows them as pending (rule 26)', async () => {
  const lab = await mountCluster({ hintWindowMs: 20_000 }, LARGE);
  await lab.kill('n3');
  await lab.runFor(8000);
  for (let i = 0; i < 6; i++) await lab.put(`key ${i}`, i);
  const holder = [...lab.view('hints').held.values()][0]?.holder ?? '';

  await expectText(nodeRow('n3'), /down( · )?\d hints? pending/);
  await showNodeDetails(holder);
  await expectText(
    region(`Hints of ${holder}`).getByRole('listitem').first(),
    /for n3key \d0\.\d s oldexpires in \d+\.\d s · no delivery attempts/,
  );
  await showNodeDetails('n3');
  await expectText(region('Hints of n3'), /\d hints? (is|are) pending for n3/);

  await lab.runFor(25_000);
  await expect.element(nodeRow('n3')).not.toMatchTextContent('pending');
  await page.getByRole('tab', { name: 'Events', exact: true }).click();
  await expect.element(page.getByText(/dropped its hint of key \d for n3/).first()).toBeVisible();
});

it('under last-write-wins, the page shows a node’s clock skew and marks its losing write as discarded', async () => {
  const lab = await mountCluster({ conflicts: 'last-write-wins' }, LARGE);
  await chooseFromMenu(button('More actions for n4'), 'Clock and disk…');
  const dialog = page.getByRole('dialog', { name: 'Clock and disk of n4' });
  await dialog.getByRole('button', { name: '−2000 ms' }).click();
  await dialog.getByLabelText('to (ms)').fill('12');
  await dialog.getByRole('button', { name: 'Set the disk latency' }).click();
  await userEvent.keyboard('{Escape}');
  for (const fault of [/^( · )?clock −2 s$/, /^( · )?disk 1–12 ms$/])
    await expect.element(nodeRow('n4').getByText(fault)).toBeVisible();
  await expectText(networkNode('n4'), '−2 s');

  await lab.runFor(3000);
  await Promise.all([
    lab.put('cart:alice', 'right', { via: 'n1' }),
    lab.put('cart:alice', 'late clock', { via: 'n4' }),
  ]);
  await lab.whenIdle();
  await expectCount(requestLines(), 2);
  await toggleLine(requestLines().last());
  await showView('Versions');
  await showDetails();

  const lost = page.getByCss('[data-status=overruled]');
  await expectText(lost, 'late clock');
  await expect.element(lost).toHaveAccessibleName(/was discarded: D\d has a later timestamp/);
  await expectText(region('Key history'), /D\d \(written 1\.\d+ s\) in favour of the concurrent write D\d/);
});

it('Gossip shows who suspects a killed node, who confirmed it, and that it is up again', async () => {
  const lab = await mountCluster({}, LARGE);
  const entriesOfN3 = (state: string) => page.getByCss(`[data-subject=n3][data-state=${state}]`);
  await showView('Gossip');
  await showDetails();
  await lab.runFor(2000);
  await press(page.getByCss('[data-observer=n1][data-subject=n3]'), '{Enter}');
  await press(page.getByRole('button', { name: 'Stop following' }), '{Enter}');
  await page.getByRole('button', { name: 'Crash n3 and watch' }).click();
  await expect.element(page.getByRole('heading', { name: 'n3 is down, but no peer suspects it yet' })).toBeVisible();

  await lab.runFor(2000);
  await expectText(nodeRow('n3'), 'down'); // the list shows the real state before peers detect it
  await expectCount(entriesOfN3('up'), 4);

  const findHalfConfirmed = () =>
    [...lab.view('membership')].find(([, beliefs]) => {
      const belief = beliefs.get(nodeId('n3'));
      return belief?.status === 'suspected' && belief.confirmers.length === 1;
    })?.[0];
  for (let i = 0; i < 2000 && findHalfConfirmed() === undefined; i++) await lab.runFor(2);
  const observer = findHalfConfirmed();

  const belief = page.getByCss(`[data-observer=${observer}][data-subject=n3]`);
  await expect.element(belief).toHaveAttribute('data-state', 'suspected');
  await expectText(page.getByCss(`[data-view=gossip] [data-node=${observer}]`), 'suspects n3');
  await belief.click();
  await expectText(page.getByCss('[data-step=active]'), /Confirmed.*1 of 2/);
  await expect.element(belief).toHaveAccessibleName(/^n3 in n\d’s table: heartbeat \d+, suspected/);
  await expect
    .element(belief)
    .toHaveAccessibleDescription(new RegExp(`^${observer} has suspected n3 for .*; n\\d confirmed: 1 of 2\\.$`));

  await lab.runFor(5000);
  await expectCount(entriesOfN3('down'), 4);
  await lab.start('n3');
  await lab.runFor(5000);
  await expectCount(entriesOfN3('up'), 4);
});

it('Gossip separates the sides of a partition, and no earlier message crosses the gap', async () => {
  const lab = await mountCluster({ nodes: 2, n: 2 });
  const counters = page.getByCss('[data-stage=gossip] [data-counter]');
  const gap = page.getByCss('[data-stage=gossip] [data-gap]');
  await showView('Gossip');
  while (lab.events({ kind: 'MembershipMerged' }).length === 0) await lab.runFor(2);
  await expect.element(counters.first()).toBeInTheDocument();

  await lab.partition([['n1']]);
  await expectCount(gap, 1);
  await expectCount(counters, 0);

  await lab.heal();
  await expectCount(gap, 0);
});
