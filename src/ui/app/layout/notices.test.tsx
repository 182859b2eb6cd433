// @module-tag long
// No notice covers the network, a figure, the rows, or Put and Get.
import { describe, expect, it } from 'vitest';
import { type Locator, page } from 'vitest/browser';
import { ask } from '../../browser/question-toast';
import { toast } from '../../browser/toast';
import { useUiStore } from '../../state/ui-store';
import { createLab, screenshot } from '../../testing/mount';
import { mountLaboratory, mountLesson } from '../../testing/mount-page';
import { boxesOverlap } from '../../views/ring/geometry/label-placement';

const KEY = 'cart:alice';
const WINDOWS = [
  [1366, 650],
  [1920, 950],
  [390, 700],
  [844, 340],
] as const;
const PICTURE = '[data-node], [data-card], [data-ring-client], [data-figure], [data-rows]';
const ADVICE = 'Clients can reach both sides. Use “via”, next to Put, to choose which node gets the request.';

const button = (name: string) => page.getByRole('button', { name, exact: true });
const boxesOf = (selector: string) =>
  [...document.querySelectorAll(selector)].map((each) => each.getBoundingClientRect());

/** `picture` selects what must stay clear, besides Put and Get. */
async function expectClear(notice: Locator, picture = PICTURE): Promise<void> {
  await expect.element(notice).toBeVisible();
  const covered = () => {
    const box = (notice.element().closest('[data-sonner-toast]') ?? notice.element()).getBoundingClientRect();
    const kept = [...document.querySelectorAll(picture), ...button('Put').elements(), ...button('Get').elements()];
    const overlapped = kept.filter((each) => boxesOverlap(each.getBoundingClientRect(), box));
    const isOutside = box.top < 0 || box.top > innerHeight - 20 || box.left < 0 || box.right > innerWidth;
    return [...overlapped.map(({ textContent }) => textContent), ...(isOutside ? ['outside the window'] : [])];
  };

  expect(boxesOf(picture)).not.toEqual([]);
  await expect.poll(() => document.querySelector('[data-sonner-toast][data-mounted=false]')).toBeNull();
  await expect.poll(covered).toEqual([]);
}

async function labWithCart() {
  const lab = await createLab();
  await lab.client('phone').put(KEY, ['pen']);
  await lab.runFor(100);
  return lab;
}

describe.each(WINDOWS)('at %i × %i', (width, height) => {
  const window = [width, height] as const;
  const ui = { selectedKey: KEY };

  it('Undo’s notice and question are clear of the picture', async () => {
    await mountLaboratory({ lab: await labWithCart(), window, ui });
    await page.getByRole('button', { name: /^undo/i }).click();
    await expectClear(page.getByText(/^Undone: the put/).first());
    await screenshot(`notice-undo-${width}`);

    const choices = [{ label: 'Cancel' }, { label: 'Restore the old disk' }];
    const loss = `n3 will restart with its old disk, and lose its replicas of the later writes to “${KEY}”.`;
    ask('undo', 'Undo: wipe the disk of n3?', loss, choices);
    await expectClear(button('Restore the old disk'));
    await expect.element(button('Restore the old disk')).toBeInViewport({ ratio: 1 });
    await screenshot(`notice-question-${width}`);
  });

  it('a toast is clear of the small network beside another view, and of a lesson’s picture', async () => {
    const advice = page.getByText(ADVICE).first();
    await mountLaboratory({ lab: await labWithCart(), window, ui: { ...ui, stage: 'versions' } });
    toast(ADVICE, { duration: Number.POSITIVE_INFINITY, action: { label: 'Back to now', onClick: () => undefined } });
    await expectClear(advice, `${PICTURE}, [data-part~=version]`);
    await screenshot(`notice-versions-${width}`);

    await mountLesson('demo', 2, { window });
    await expect.poll(() => boxesOf('[data-figure]')).not.toEqual([]);
    toast(ADVICE, { duration: Number.POSITIVE_INFINITY });
    await expectClear(advice);
    await screenshot(`notice-lesson-${width}`);
  });

  it('a blocked join and the explanation of a key are clear of the ring', async () => {
    const lab = await labWithCart();
    await lab.partition([['n1'], ['n2'], ['n3'], ['n4']]);
    await lab.pause();
    void lab.addNode().catch(() => undefined); // the join never ends
    await lab.runFor(3000);
    await mountLaboratory({ lab, window, ui });
    await expectClear(page.getByRole('complementary', { name: 'Ring membership change' }), '[data-ring]');
    await screenshot(`notice-join-${width}`);

    await mountLaboratory({ lab: await labWithCart(), window, ui });
    useUiStore.setState({ explained: 'key' });
    await expectClear(page.getByRole('complementary', { name: 'Placement explanation' }), '[data-ring]');
    await screenshot(`notice-why-${width}`);
  });

  it('the question whether to wait for the repair neither covers nor resizes the picture', async () => {
    const lab = await createLab();
    await lab.partition([['n1', 'n2']]);
    await lab.client('laptop').put(KEY, ['pen', 'cup'], { via: 'n4' });
    await lab.client('phone').put(KEY, ['pen', 'map'], { via: 'n1' });
    await lab.runFor(15_000);
    await mountLaboratory({ lab, window, ui: { ...ui, waitsBetweenActions: true } });
    await button('Play').click();
    await page.getByRole('button', { name: /^heal/i }).first().click();
    const before = boxesOf('[data-ring]');

    await button('Get').click();
    await expect.element(button('After the repair')).toBeInViewport({ ratio: 1 });
    await expectClear(page.getByTestId('next-action'));
    expect(boxesOf('[data-ring]')).toEqual(before);
    await screenshot(`notice-next-${width}`);
  });
});
