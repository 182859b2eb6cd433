// @module-tag long
// The run's one key: who sets it, who does not, and what a shared run shows of it.

import { assert, expect, it, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { handleForPrograms } from '#simulator/lab/browser-session/global-lab.ts';
import { parseRun } from '#simulator/lab/runs/run-file.ts';
import { createActions } from '../actions/actions';
import { playbackActions } from '../actions/playback-actions';
import { playbackOf } from '../playback/store';
import { openSharedRun } from '../sharing/shared-view-state';
import { recordViews } from '../sharing/view-log';
import { formOf } from '../state/clients';
import { plugClient } from '../state/plugs';
import { followProgramKeys } from '../state/program-key';
import { labOf, useRuns } from '../state/runs';
import { openDialog, useUiStore } from '../state/ui-store';
import { button } from '../testing/controls';
import { createLab, narration, nextCaption, playUntil, screenshot, textProblems } from '../testing/mount';
import { mountLaboratory } from '../testing/mount-page';

const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
const field = (name: string) => page.getByRole('textbox', { name, exact: true });
const caption = () => all('[data-caption]')[0]?.textContent;
const keys = () => [all('[data-about]')[0]?.dataset.about, useUiStore.getState().selectedKey];
const expectKey = (key: string) => expect.poll(keys).toEqual([key, key]);

async function put(key: string, value: string): Promise<void> {
  await field('Key').fill(key);
  await field('Value').fill(value);
  await button('Put').click();
  await expect.poll(caption).toMatch(/succe/);
}

async function labWithTwoKeys() {
  const lab = await createLab();
  for (const key of ['cart', 'seat']) {
    await lab.client('phone').put(key, 'pen');
    await lab.runFor(100);
  }
  return lab;
}

it('follows a click in Story and a move back, and keeps an unsent value with its key', async () => {
  await mountLaboratory({ lab: await labWithTwoKeys() });
  await field('Value').fill('unsent');
  await button(/^phone put cart/).click();
  await expectKey('cart');
  await expect.element(field('Value')).toHaveValue('pen');

  await button('Back').click();
  await expectKey('seat');
  await button('Back').click();
  await expectKey('cart');
  await userEvent.keyboard('{Escape}{Escape}');
  await expectKey('cart');

  await button('Switch to seat').click();
  await expectKey('seat');
  await expect.element(field('Value')).toHaveValue('unsent');
});

it('has a small caption about another key, which a narrower window leaves as it is', async () => {
  await mountLaboratory({ lab: await labWithTwoKeys() });
  await expect.poll(caption).toMatch(/succe/);
  const text = caption();
  await field('Key').fill('cart');

  for (const [width, height] of [
    [1366, 650],
    [390, 700],
    [844, 340],
  ] as const) {
    await page.viewport(width, height);
    await expect.element(button('Switch to seat')).toBeVisible();
    await expectKey('cart');
    expect([caption(), textProblems()]).toEqual([text, []]);
    await screenshot(`caption about another key at ${width}`);
  }
});

it('keeps the captions of a burst when a move changes the key', async () => {
  const lab = await createLab();
  await Promise.all([...'abcdefghijklmnop'].map((key) => lab.put(key, key)));
  await lab.runFor(100);
  await mountLaboratory({ lab, ui: { selectedKey: 'p' } });
  await expect.poll(() => narration().beats.length).toBeGreaterThan(0);
  const { beats } = narration();

  const first = beats.find(({ key }) => key !== 'p');
  assert(first?.key !== undefined);
  playbackActions(lab).goToBeat(first);
  await expectKey(first.key);
  expect(narration().beats).toEqual(beats);
});

it('follows a program, unless it has another request open or the form is in use', async () => {
  const program = handleForPrograms(await mountLaboratory());
  followProgramKeys();
  await Promise.all([program.client('laptop').put('first', 1), program.put('second', 2)]);
  await expectKey('first');
  await program.get('second');
  await expectKey('second');

  await field('Value').fill('unsent');
  await program.put('third', 3);
  (document.activeElement as HTMLElement).blur();
  await program.put('fourth', 4);
  await expect.element(button('Switch to fourth')).toBeVisible();
  await expectKey('second');
});

it.each([
  ['cart:alice', 'load:1'],
  ['seat', 'seat'],
])('Start traffic turns from %s to %s', async (selectedKey, key) => {
  const lab = await mountLaboratory({ lab: await labWithTwoKeys(), ui: { selectedKey } });
  await createActions(lab).startTraffic();
  playbackOf(lab).dispatch({ kind: 'Pause' });
  await lab.runFor(2000);
  await expectKey(key);
});

it('goes to the moment of a row that has one step', async () => {
  const lab = await createLab();
  await lab.kill('n2');
  await lab.runFor(10);
  await lab.put('cart', 'pen');
  await mountLaboratory({ lab });

  const row = page.getByRole('region', { name: 'Story' }).getByRole('button', { name: 'n2 crashes' });
  await row.click();
  await expect.poll(caption).toMatch(/^n2 crashes/);
  await expect.element(row).not.toHaveAttribute('aria-expanded');
});

it('Undo selects no node, and unplugs a client from the node that it takes away', async () => {
  const lab = await mountLaboratory({ lab: await labWithTwoKeys() });
  await lab.addNode();
  await lab.whenIdle();
  plugClient(lab, 'phone', 'n6');
  await button(/^Undo/).click();
  await expect.poll(() => formOf(useUiStore.getState(), 'phone').via).toBeUndefined();

  await page
    .elementLocator(all('[data-node=n3]')[0] as Element)
    .getByText('n3', { exact: true })
    .click();
  await page.getByRole('menuitem', { name: /^Wipe/ }).click();
  await button(/^Undo wipe/).click();
  await expect.poll(() => useRuns.getState().rewinds).toBe(2);
  expect(useUiStore.getState().selectedNode).toBeUndefined();
});

it('shows the key that its author had in a link and on slides, and selects no node there', async () => {
  const lab = await mountLaboratory();
  recordViews();
  await put('user:42', 'Ada');
  await put('stock:ink', '7');
  await button('Show user:42').click();
  await lab.partition([['n1', 'n5']]);
  await lab.runFor(100);
  useUiStore.getState().select({ selectedNode: lab.config.nodes[3]?.id });

  const save = vi.spyOn(URL, 'createObjectURL');
  const print = vi.spyOn(window, 'print').mockImplementation(() => undefined);
  openDialog('share');
  await expect.element(page.getByText(/^Views are recorded only while the run plays/)).toBeVisible();
  await screenshot('share dialog');
  await button('Download file').click();
  const run = parseRun(await new Response(save.mock.calls[0]?.[0] as Blob).text());
  expect(run.shown?.keys?.map(({ key }) => key)).toEqual(['user:42', 'stock:ink', 'user:42']);

  const drawn = new Set<string>();
  const observer = new MutationObserver(() => {
    const key = all('[data-slides] [data-about]')[0]?.dataset.about;
    if (key && narration().current?.topic === 'fault') drawn.add(`${key} ${useUiStore.getState().selectedNode}`);
  });
  observer.observe(document.body, { subtree: true, attributes: true, childList: true });
  await button(/Save as slides/).click();
  await button(/^Print [1-9]/).click();
  await expect.poll(() => print.mock.calls, { timeout: 20_000 }).toHaveLength(1);
  observer.disconnect();
  vi.restoreAllMocks();
  expect([...drawn].at(-1)).toBe('user:42 undefined');
  expect(useUiStore.getState()).toMatchObject({ selectedKey: 'user:42', selectedNode: 'n4' });

  const keysOfReplay = async (shown: typeof run.shown) => {
    await openSharedRun({ ...run, shown });
    await expect.poll(() => narration().beats.at(-1)?.topic).toBe('fault');
    await expect.poll(() => keys()[1]).toBe('user:42');
    await nextCaption();
    await playUntil(/partition|split/i);
    expect(labOf(useRuns.getState().shown)).not.toBe(lab);
    return keys();
  };
  expect(await keysOfReplay(run.shown)).toEqual(['user:42', 'user:42']);
  // A run of an earlier release follows its captions.
  expect(await keysOfReplay({ ...run.shown, keys: undefined })).toEqual(['stock:ink', 'stock:ink']);
});
