// @module-tag long
// Resolving a lecture's conflict: where Resolve appears, what its dialog shows, and the caption after the put.

import { expect, it, onTestFinished } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { trackFocus } from '../keyboard/focus';
import { TitleFrame } from '../layout/title-frame';
import { useUiStore } from '../state/ui-store';
import { expectCount, expectText, press } from '../testing/controls';
import { ADA, healAndRead, USER, writeOnBothSides } from '../testing/lecture-run';
import { createLab, mount, playUntil, textProblems } from '../testing/mount';
import { mountCluster, mountLaboratory } from '../testing/mount-page';
import { VersionsFigure } from '../views/versions/versions-figure';
import { ResolveDialog } from './resolve-dialog';

const ui = { selectedKey: USER };
const all = (selector: string) => [...document.querySelectorAll(selector)];
const texts = (selector: string) => all(selector).map(({ textContent }) => textContent);
const resolveButtons = () => all('button').filter(({ textContent }) => textContent === 'Resolve…');

async function conflictedLab() {
  const lab = await createLab();
  await writeOnBothSides(lab);
  await healAndRead(lab);
  return lab;
}

it('marks the changed fields, says what each choice drops, and fits every window', async () => {
  const lab = await conflictedLab();

  for (const [width, height, leastFontPx] of [
    [1366, 650, 22],
    [390, 700, 14],
    [844, 340, 14],
  ] as const) {
    await mount(<ResolveDialog onClose={() => undefined} />, { lab, ui, window: [width, height] });
    await expect.poll(() => texts('[data-changed]')).toEqual(['city: Paris', 'plan: pro']);
    expect(texts('li')).toEqual([
      expect.stringMatching(/^D2.*by phone .* via n1, coordinated by n5.*drops plan: pro/),
      expect.stringMatching(/^D3.*by laptop .* via n3.*drops city: Paris/),
    ]);
    expect(texts('footer p')).toEqual(['']);

    await page.getByRole('textbox').fill(JSON.stringify({ ...ADA, plan: 'pro' }));
    await expect.poll(() => texts('footer p')).toEqual(['This value drops city: Paris']);

    const fontPx = all('[data-changed]').map((field) => Number.parseFloat(getComputedStyle(field).fontSize));
    expect(Math.min(...fontPx)).toBeGreaterThanOrEqual(leastFontPx);
    const hiddenPx = all('[role=dialog] > div').map((body) => body.scrollHeight - body.clientHeight);
    expect(hiddenPx, `${width}`).toEqual([0]);
    expect(textProblems()).toEqual([]);
  }
});

it('says nothing about dropped changes if the siblings have no common ancestor', async () => {
  const lab = await createLab();
  for (const city of ['Paris', 'Rome']) await lab.put(USER, { ...ADA, city });
  await mount(<ResolveDialog onClose={() => undefined} />, { lab, ui });

  await expect.poll(() => texts('[data-changed]')).toEqual(['city: Paris', 'city: Rome']);
  expect(texts('[role=dialog]')[0]).not.toContain('drops');
});

it('has one Resolve in each view, one order of siblings, and a caption for the dropped change', async () => {
  const lab = await conflictedLab();
  await lab.client('laptop').get(USER, { via: 'n3' });
  const places = { ring: '[data-client=phone]', versions: '[data-stage=versions]', gossip: '[aria-label=Client]' };
  const placesOf = (selector: string) => resolveButtons().map((button) => button.closest(selector) !== null);

  await mountLaboratory({ lab, ui: { ...ui, stage: 'gossip' }, window: [390, 700] });
  await expect.poll(resolveButtons).toHaveLength(1);

  await mountLaboratory({ lab, ui });
  for (const stage of ['gossip', 'versions', 'ring'] as const) {
    useUiStore.setState({ stage });
    await expect.poll(() => placesOf(places[stage]), { message: stage }).toEqual([true]);
  }
  expect(texts('[data-card=n5]')[0]).toMatch(/D2.*D3/);

  await page.getByTestId('resolve').click();
  await expect.poll(() => all('[role=dialog] li')).toHaveLength(2);
  await lab.pause();
  await page.getByRole('button', { name: 'Keep this: sibling 2' }).click();
  expect((await playUntil(/drops/)).at(-1)).toBe('D4 drops city: Paris, a change made in D2.');
});

it('draws the ancestor’s fields in a tall window, and the ring from one named side', async () => {
  const lab = await createLab();
  await writeOnBothSides(lab);

  await mountLaboratory({ lab, ui, window: [1920, 950] });
  await expect.poll(() => texts('[data-figure=versions] [data-field=city]')).toHaveLength(3);
  expect(texts('[data-card]').join()).not.toContain('stale');

  useUiStore.setState({ isRingEnlarged: true });
  await expect.poll(() => texts('[data-enlarged-ring] [data-note]')).toEqual(['cut off']);
  expect(texts('[data-enlarged-ring] [data-note=n5]')).toEqual(['cut off']);
  expect(texts('[data-enlarged-ring]')[0]).toMatch(/From n3’s side, n5 is cut off\..*skipping repeats/);
  expect(texts('[data-enlarged-ring]')[0]).not.toContain('fallback');
});

it('marks the replica that still lacks a sibling after the hints as stale', async () => {
  const lab = await createLab({ antiEntropy: false });
  await writeOnBothSides(lab);
  await lab.heal();
  await lab.runFor(8000);
  await mountLaboratory({ lab, ui });

  await expect
    .poll(() => texts('[data-card]').filter((text) => text.includes('stale')))
    .toEqual([expect.stringMatching(/^n4.*stale: lacks D2/)]);
});

it('has whole field names in the narrow figure of an embed', async () => {
  await mount(<VersionsFigure />, { lab: await conflictedLab(), ui, size: [270, 415] });
  await expect.poll(() => texts('[data-status=sibling] [data-field=email] > :first-child')).toEqual(['email', 'email']);
  expect(textProblems()).toEqual([]);
});

it('keeps the title card of a shared run within the player’s room', async () => {
  const playerPx = 80;
  const play = (
    <button type="button" className="h-12">
      Play
    </button>
  );
  await mount(
    <TitleFrame name="A lecture" note="Plays for 1 min" hasPicture>
      {play}
    </TitleFrame>,
    { window: [800, 500] },
  );

  const tops = all('div:has(> button)').map((card) => card.getBoundingClientRect().top);
  expect(tops[0]).toBeGreaterThanOrEqual(500 - playerPx);
});

it('lists the siblings beside the client oldest first', async () => {
  await mountLaboratory({ lab: await conflictedLab(), ui });
  await expect.poll(() => texts('[data-client=phone]')[0]).toMatch(/D2.*D3/);
});

it('has Shrink where Enlarge was', async () => {
  await mountLaboratory({ ui });
  const enlarge = page.getByRole('button', { name: 'Enlarge Hash ring' });
  await expect.element(enlarge).toBeVisible();
  const { x, y, width, height } = enlarge.element().getBoundingClientRect();
  await enlarge.click();

  const underPointer = () => document.elementFromPoint(x + width / 2, y + height / 2)?.closest('button')?.ariaLabel;
  await expect.poll(underPointer).toBe('Shrink the hash ring');
  expect(textProblems()).toEqual([]);
});

it('a keyboard user can create a partition, and merge the resulting siblings right after it heals', async () => {
  onTestFinished(trackFocus()); // as the app does
  const lab = await mountCluster();
  const dialog = page.getByRole('dialog');
  await userEvent.keyboard('w');
  await expect.element(page.getByLabelText('Key', { exact: true })).toHaveFocus();

  await userEvent.keyboard('{Escape}p');
  await expect.element(dialog.getByRole('button', { name: 'n1' })).toHaveFocus();
  await userEvent.keyboard('{ArrowRight}');
  await expect.element(dialog.getByRole('button', { name: 'n2' })).toHaveFocus(); // Radix moves it in a later task
  await userEvent.keyboard(' ');
  await expectText(dialog, 'n1 apart from n2, n3, n4 and n5');
  await userEvent.keyboard(' ');
  await expectText(dialog, 'n1 and n2 apart from n3, n4 and n5');
  await press(dialog.getByRole('button', { name: 'Create partition' }), '{Enter}');
  await expectCount(dialog, 0);

  await lab.runFor(8000);
  await Promise.all([lab.put('cart:alice', ['pen'], { via: 'n1' }), lab.put('cart:alice', ['ink'], { via: 'n4' })]);
  await lab.heal();

  await userEvent.keyboard('{Control>}k{/Control}');
  await page.getByPlaceholder('What do you want to do?').fill('conflict');
  await expectText(page.getByRole('option', { selected: true }), 'Resolve cart:alice');
  await userEvent.keyboard('{Enter}');
  await expectCount(dialog.getByRole('listitem'), 2);
  await expectText(dialog, /D1.*written at [\d.]+ s via n1/);
  await expectText(dialog, /D2.*written at [\d.]+ s via n4/);
  await press(dialog.getByRole('button', { name: 'Put merged value' }), '{Enter}');
  await expectCount(dialog, 0);
  await expect.poll(() => document.activeElement).not.toBe(document.body);
  await expect.poll(async () => (await lab.get('cart:alice', { all: true })).siblings).toHaveLength(1);
});
