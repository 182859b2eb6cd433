// @module-tag long
import { expect, it } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import type { ConfigInput } from '../../context/page-context';
import { playbackOf } from '../../playback/store';
import { useUiStore } from '../../state/ui-store';
import {
  createLab,
  type MountOptions,
  narration,
  nextCaption,
  playUntil,
  screenshot,
  textProblems,
} from '../../testing/mount';
import { mountLaboratory } from '../../testing/mount-page';

const headline = () => document.querySelector('[data-headline]')?.textContent;
const counter = (node: string, table: string) => page.getByRole('button', { name: `${node} in ${table}’s table` });
const stopButton = page.getByRole('button', { name: 'Stop following' });
const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(`[data-view=gossip] ${selector}`)];
const filledTables = () => all('[data-filled]').map(({ dataset }) => dataset.observer);
const hops = () => all('[data-hop]').map(({ dataset, textContent }) => `${dataset.hop} ${textContent}`);

async function openGossip(config: ConfigInput = {}, { ui, window = [1366, 650] }: MountOptions = {}) {
  const lab = await createLab(config);
  await lab.runFor(3500);
  await mountLaboratory({ lab, window, ui: { stage: 'gossip', promptDismissed: true, ...ui } });
  await lab.pause();
  await expect.poll(headline).toContain('are running');
  return lab;
}

it('follows a clicked counter from table to table, and then the next heartbeat', async () => {
  const lab = await openGossip();
  await expect
    .element(page.getByText('Click a counter to follow that heartbeat, or a link to cut it').first())
    .toBeVisible();
  await expect.element(counter('n3', 'n3')).toHaveAccessibleName(/heartbeat 3$/);
  await counter('n3', 'n3').click();
  await expect.poll(headline).toBe('Heartbeat 3 of n3 is only in its own table');

  for (const tables of [2, 3, 4, 5]) {
    expect(await nextCaption()).toMatch(/^n\d learns heartbeat 3 (directly from n3|of n3 from n\d)/);
    await expect.poll(filledTables).toHaveLength(tables);
  }
  expect(hops()).toEqual(['n3>n1 1', 'n3>n2 1', 'n3>n4 1', 'n4>n5 2']);
  expect(headline()).toBe('Heartbeat 3 of n3 reached all 5 tables in 273 ms and 2 hops');
  expect(useUiStore.getState().viewPosition).toBe('live');
  await screenshot('gossip-trail');

  expect(await nextCaption()).toContain('n3 raises its heartbeat to 4');
  expect(lab.now()).toBeLessThan(4_500_000);
  await stopButton.click();
  await expect.poll(filledTables).toEqual([]);
});

it.each([
  [1366, 650, 'light'],
  [1920, 950, 'dark'],
  [390, 700, 'light'],
  [844, 340, 'dark'],
] as const)('draws and names the relay around a cut link at %i × %i', async (width, height, theme) => {
  const lab = await openGossip({}, { window: [width, height], ui: { theme } });
  await lab.cut('n1', 'n2');
  const captions = await playUntil(/relays/);

  expect(captions.at(-1)).toBe(
    'n5 relays the heartbeat to n2, around the cut link. That is why n2 does not suspect n1.',
  );
  await expect.poll(hops).toContain('n5>n2 2');
  if (width > 1000) expect(all('[aria-label="Message from n1 to n2: lost"]')).toHaveLength(1);
  await nextCaption();
  await screenshot(`gossip-relay-${width}`);
  expect(textProblems()).toEqual([]);
});

it('follows the next heartbeat in place of one from before the cut, by keyboard, until a node crashes', async () => {
  const lab = await openGossip();
  await lab.cut('n3', 'n4');
  await nextCaption();
  counter('n4', 'n4').element().focus();
  await userEvent.keyboard('{Enter}');
  await expect.poll(() => narration().current?.text).toMatch(/^n4 raises .* cannot send it directly to n3/);
  await playUntil(/relays the heartbeat to n3/);
  await userEvent.keyboard('{Escape}');
  await expect.poll(filledTables).toEqual([]);
  await userEvent.keyboard('{Enter}');
  await expect.poll(filledTables).toContain('n4');

  await lab.kill('n5');
  await playUntil(/suspects n5/);
  expect(filledTables()).toEqual([]);
  await expect.element(stopButton).not.toBeInTheDocument();
});

it('plays the trail by itself if the clock runs', async () => {
  const lab = await openGossip();
  playbackOf(lab).dispatch({ kind: 'Play' });
  await counter('n2', 'n2').click();

  await expect.poll(headline).toMatch(/^Heartbeat \d+ of n2 is in \d of 5 tables/);
});

it('keeps the trail under traffic', async () => {
  const lab = await openGossip();
  await lab.startLoad({ perSecond: 20, durationMs: 60_000, keys: 1000 });
  await lab.runFor(1500);
  await counter('n2', 'n2').click();
  for (let i = 0; i < 4; i++) expect(await nextCaption()).toContain('learns heartbeat');
  await expect.poll(filledTables).toHaveLength(5);
  const trail = hops();

  await lab.stopLoad();
  await lab.runFor(1000);
  await expect.poll(() => narration().current?.topic).toBe('traffic');
  expect(hops()).toEqual(trail);
});

it.each([
  [9, true],
  [20, false],
])('fills the tables of %i nodes (details: %s), whose text cannot be selected', async (nodes, showsDetails) => {
  await openGossip({ nodes }, { ui: { showsDetails } });
  await counter('n1', 'n2').click();
  for (let i = 0; i < 7; i++) await nextCaption();

  await expect.poll(() => filledTables().filter((node) => node !== 'n1')).toHaveLength(7);
  await screenshot(`gossip-${nodes}-${showsDetails}`);
  expect(textProblems()).toEqual([]);
  expect(getComputedStyle(counter('n1', 'n2').element()).userSelect).toBe('none');
});

it('names a partition, and the tables that a heartbeat cannot reach', async () => {
  const lab = await openGossip();
  await lab.partition([['n1', 'n2']]);
  await expect.poll(headline).toBe('A partition separates n1 and n2 from n3, n4 and n5: no node has noticed yet');
  await lab.runFor(20_000);
  await expect.poll(headline).toContain('from n3, n4 and n5: each side has marked the other down');

  await counter('n1', 'n1').click();
  await playUntil(/n2 learns/);
  await expect.element(page.getByText('Cut links keep it from n3, n4 and n5.')).toBeVisible();
});

it('says why relayed heartbeats leave a node marked down (rule 22)', async () => {
  const lab = await openGossip();
  await lab.kill('n2');
  for (const peer of ['n3', 'n4', 'n5']) await lab.cut('n1', peer);
  await lab.runFor(20_000);
  // n2 must hear from n1 first, or it would adopt the verdict and pass it on to n1.
  for (const peer of ['n3', 'n4', 'n5']) await lab.cut(peer, 'n2', { oneWay: true });
  await lab.start('n2');
  await lab.runFor(2000);
  for (const peer of ['n3', 'n4', 'n5']) await lab.heal(peer, 'n2');
  await lab.runFor(10_000);
  await expect.element(page.getByText(/n3, n4 and n5 ignore n1’s heartbeats until n1 refutes/)).toBeVisible();

  await counter('n1', 'n1').click();
  await expect.element(page.getByText(/n3, n4 and n5 have marked n1 down, and ignore its heartbeats/)).toBeVisible();
});
