// What the laboratory's controls pass on to the lab and to the views.
// @module-tag long
import { expect, it, onTestFinished, vi } from 'vitest';
import { type Locator, page, userEvent } from 'vitest/browser';
import { labTime, nodeId } from '../../../base/ids';
import { playHistory } from '../../playback/replay';
import { changeForm } from '../../state/clients';
import { useUiStore } from '../../state/ui-store';
import { createLab, mount } from '../../testing/mount';
import { mountLaboratory } from '../../testing/mount-page';
import { VersionsView } from '../../views/versions/versions-view';
import { ClockAndDiskDialog } from './faults/clock-and-disk-dialog';
import { RemoveNodeDialog } from './membership/remove-node-dialog';
import { PlacementDialog } from './placement/placement-dialog';

const KEY = 'cart:alice';

const button = (name: string) => page.getByRole('button', { name, exact: true });

it.each([
  [true, ['pen']],
  [false, []],
])('Delete with the blind option %s leaves %j', async (blind, left) => {
  const lab = await createLab({ nodes: 3 });
  await lab.client('phone').put(KEY, 'pen');
  await mountLaboratory({ lab, ui: { selectedKey: KEY } });
  changeForm('phone', (form) => ({ ...form, blind }));

  await button('Delete').click();
  await expect.poll(() => [...lab.view('requests').recent.values()][1]?.outcome).toBe('ok');
  expect((await lab.get(KEY)).siblings).toEqual(left);
});

it('the Clock and disk dialog gives each number to its own setting', async () => {
  const node = nodeId('n2');
  const lab = await mount(<ClockAndDiskDialog node={node} onClose={() => undefined} />);
  const numbers = {
    'Offset from lab time (ms)': '2000',
    'Drift (ppm)': '50',
    'Latency from (ms)': '3',
    'to (ms)': '9',
  };
  for (const [label, typed] of Object.entries(numbers)) await page.getByLabelText(label, { exact: true }).fill(typed);
  await button('Set the clock').click();
  await button('Set the disk latency').click();

  await expect
    .poll(() => lab.view('nodes').get(node))
    .toMatchObject({ clock: { offsetMs: 2000, driftPpm: 50 }, disk: { minMs: 3, maxMs: 9 } });
});

it('choosing a pair in the Merkle view keeps the chosen range', async () => {
  const lab = await createLab();
  for (let i = 0; i < 30; i++) await lab.put(`key${i}`, i);
  await lab.runFor(500);
  await mountLaboratory({ lab, ui: { stage: 'merkle' } });
  const picker = (name: string) => page.getByRole('combobox', { name });
  const select = (name: string) => picker(name).element() as HTMLSelectElement;
  await expect.element(picker('Range')).toBeVisible();

  const first = select('Range').value;
  const nodesOf = ({ text }: HTMLOptionElement) => text.match(/n\d/g) ?? [];
  const range = [...select('Range').options].findLast(({ value }) => value !== first) ?? expect.unreachable();
  const [a, b, c] = nodesOf(range);
  await picker('Range').selectOptions(range.value);
  await expect.poll(() => select('Range').value).toBe(range.value);

  for (const pair of [`${a},${b}`, `${a},${c}`, `${b},${c}`]) {
    await picker('Pair').selectOptions(pair);
    await expect.poll(() => select('Pair').value).toBe(pair);
    expect(select('Range').value).toBe(range.value);
  }
});

it('a stretch of history plays to its end, and not on into the present', async () => {
  const lab = await createLab({ nodes: 3 });
  await lab.runFor(3000);
  await mount(null, { lab });
  const [from, to] = [labTime(1_000_000), labTime(1_600_000)];
  playHistory(from, { from, to, tempo: { after: (us, seconds) => us + seconds * 1e6 } });

  await expect.poll(() => useUiStore.getState().viewPosition).toEqual({ at: to });
});

it('the Remove dialog allows a removal that leaves N nodes, but not fewer', async () => {
  const dialog = <RemoveNodeDialog node={nodeId('n2')} onClose={() => undefined} />;
  await mount(dialog, { lab: await createLab({ nodes: 4, n: 3 }) });
  await expect.element(button('Remove n2')).toBeVisible();
  expect(button('Remove n2')).toBeEnabled();

  await mount(dialog, { lab: await createLab({ nodes: 3, n: 3 }) });
  await expect.element(page.getByText('That would leave 2 nodes for N=3 replicas.')).toBeVisible();
  expect(button('Remove n2')).toBeDisabled();
});

it('a node’s button in the placement comparison has the colour of its bar and its ranges after another node is removed', async () => {
  await mount(<PlacementDialog onClose={() => undefined} />);
  await button('n1').click();
  await page.getByRole('menuitem', { name: 'Remove n1' }).click();
  await expect.element(button('n3')).toBeVisible();
  expect(button('n1').query()).toBeNull();

  const colourIn = (parent: Locator) =>
    getComputedStyle(parent.element().querySelector('[style*=background]') ?? expect.unreachable()).backgroundColor;
  const bar = page.getByRole('listitem').filter({ hasText: 'n3' }).first();
  expect(colourIn(button('n3'))).toBe(colourIn(bar));

  const ranges = [...document.querySelectorAll('[data-band=n3] > :first-child')];
  expect(new Set(ranges.map((range) => getComputedStyle(range).fill))).toEqual(new Set([colourIn(bar)]));
});

it('Enter in the key search prefers an exact match to an earlier key that contains it', async () => {
  const lab = await createLab({ nodes: 3 });
  for (const key of ['big-cart', 'cart', 'lamp']) await lab.put(key, 'pen');
  await mount(<VersionsView />, { lab, ui: { selectedKey: 'lamp' } });

  await button('lamp').click();
  await page.getByRole('textbox', { name: 'Find' }).fill('cart');
  await userEvent.keyboard('{Enter}');
  await expect.element(page.getByRole('textbox', { name: 'Find' })).not.toBeInTheDocument();
  expect(page.getByRole('button', { name: /^(big-)?cart$/ })).toHaveTextContent(/^cart$/);
});

it('a key press wakes a cluster that rests after five minutes without input', async () => {
  const lab = await mountLaboratory();
  await button('Play').click();

  const now = performance.now.bind(performance);
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + 5 * 60_000);
  onTestFinished(() => clock.mockRestore());
  const notice = page.getByText('The cluster is resting.');
  await expect.element(notice).toBeVisible();

  await userEvent.keyboard('{Shift}');
  expect(notice.query()).toBeNull();
  await expect.poll(() => lab.status().transport).toBe('playing');
});
