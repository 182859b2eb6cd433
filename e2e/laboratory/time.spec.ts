// Time controls: pausing, stepping, viewing history, returning to the present, and no animation while idle.
import type { Page } from '@playwright/test';
import { clockText } from '#laboratory/format/numbers.ts';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import {
  goToResponse,
  inPage,
  openPage,
  openQuiet,
  operations,
  runCommand,
  showTab,
  viewTab,
} from '../support/lab-page';
import { pressShortcut } from '../support/runs';
import { expect, test } from '../support/test';

/**
 * Snapshots the displayed cluster state: text, and ring shapes with their states. Excludes toasts.
 */
const visibleState = async (page: Page): Promise<string> => {
  await expect(page.getByRole('region', { name: 'Guarantees' })).toHaveAttribute('aria-busy', 'false');
  await expect(page.locator('[data-view] [aria-busy=true]')).toHaveCount(0);
  return page.evaluate(() => {
    const ring = [...document.querySelectorAll('[data-ring] svg *')].map((part) =>
      [...part.attributes]
        .map(({ name, value }) => `${name}=${value}`)
        .sort()
        .join(' '),
    );
    const texts = [...document.querySelectorAll('main section, main form, main [role=tabpanel], header')];
    return [...texts.map((part) => part.textContent), ...ring].join('\n');
  });
};

/** Opens a cluster with siblings, hints, a cut link, a dead node and messages in flight. */
async function openBusyCluster(page: Page): Promise<void> {
  await openQuiet(page);
  await inPage(page, async (lab) => {
    await lab.partition([['n1', 'n2']]);
    await Promise.all([lab.put('torn', 'left', { via: 'n1' }), lab.put('torn', 'right', { via: 'n5' })]);
    await lab.heal();
    await lab.cut('n1', 'n4');
    await lab.kill('n5');
    await lab.runFor(5500);
    await lab.pause();
    void lab.put('torn', 'later');
    for (let i = 0; i < 12; i++) await lab.step();
  });
  await expect(page.getByTestId('lab-clock')).toHaveText(clockText(await inPage(page, (lab) => lab.now())));
}

test('pausing stops the clock, and a step advances it by one visible event', async ({ page }) => {
  await openPage(page);
  await page.getByRole('button', { name: 'Pause' }).click();
  await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();
  await showTab(page, 'Events');
  for (const kind of ['gossip', 'messages', 'storage'])
    await page.getByRole('toolbar', { name: 'Event filter' }).getByRole('button', { name: kind }).click();
  await expect(
    page.getByRole('toolbar', { name: 'Event filter' }).getByRole('button', { name: 'ring changes' }),
  ).toBeVisible();
  const events = page.getByRole('list', { name: 'Events, newest last' }).getByRole('listitem');
  const clock = page.getByTestId('lab-clock');
  await expect.poll(() => inPage(page, (lab) => lab.status().transport)).toBe('paused');
  for (let i = 0; i < 5; i++) {
    const before = await inPage(page, (lab) => ({ now: lab.now(), last: lab.view('counts').events }));
    const shown = await events.last().textContent();
    await pressShortcut(page, 'ArrowRight');
    await expect.poll(() => inPage(page, (lab) => lab.view('counts').events)).toBeGreaterThan(before.last);
    const after = await inPage(page, (lab) => ({ now: lab.now(), events: lab.events().length }));
    expect(after.now).toBeGreaterThanOrEqual(before.now);
    await expect(events.last()).not.toHaveText(shown ?? '');
    await expect(clock).toHaveText(clockText(after.now));
  }
});

test('stepping back 20 events and forward again shows the same states in every view', { tag: '@nightly' }, async ({
  page,
}) => {
  await openBusyCluster(page);
  for (const tab of ['Versions', 'Gossip', 'Merkle', 'Storage', 'Events']) {
    await showTab(page, tab);
    await page.evaluate(() => (document.activeElement as HTMLElement).blur()); // otherwise the arrow keys would switch tabs
    await page.mouse.move(0, 0);
    const states = [await visibleState(page)];
    for (let i = 1; i <= 20; i++) {
      await page.keyboard.press('ArrowLeft');
      await expect(page.getByText('You are viewing the past')).toBeVisible();
      states.push(await visibleState(page));
    }
    expect(new Set(states).size, `${tab}: different states`).toBeGreaterThan(10);
    for (let i = 19; i >= 0; i--) {
      await page.keyboard.press('ArrowRight');
      await expect.poll(() => visibleState(page), `${tab}, ${i} back`).toBe(states[i]);
    }
    await expect(viewTab(page, tab === 'Events' ? 'Storage' : tab)).toBeChecked();
    await expect(page.getByText('You are viewing the past')).toBeHidden();
  }
});

test('a playing lab pauses while history is viewed and resumes on returning to the present', {
  tag: '@nightly',
}, async ({ page }) => {
  await openPage(page);
  await inPage(page, (lab) => lab.speed(1));
  await expect.poll(() => inPage(page, (lab) => lab.now())).toBeGreaterThan(500_000);
  await inPage(page, (lab) => lab.put('k', 1));
  await goToResponse(operations(page).first());
  await expect.poll(() => inPage(page, (lab) => lab.status().transport)).toBe('paused');
  await page.keyboard.press('Escape');
  await expect.poll(() => inPage(page, (lab) => lab.status().transport)).toBe('playing');
});

test('stepping through time can be limited to faults or to decisions', { tag: '@nightly' }, async ({ page }) => {
  await openQuiet(page);
  await inPage(page, async (lab) => {
    await lab.put('mine', 1);
    await lab.kill('n2');
    await lab.put('other', 2);
    await lab.runFor(500);
  });
  const stepBack = async (size: string) => {
    await runCommand(page, `Step by ${size}`);
    await pressShortcut(page, 'ArrowLeft');
  };
  const clockReading = () => page.getByTestId('lab-clock').textContent();
  const momentOf = (kind: string, last: boolean) =>
    inPage(
      page,
      (lab, given) => {
        const found = lab.events({ kind: given.kind });
        const us = (given.last ? found.at(-1) : found[0])?.at ?? -1;
        return `0.${String(Math.floor(us / 1000)).padStart(3, '0')} s`;
      },
      { kind, last },
    );
  await stepBack('fault');
  expect(await clockReading()).toBe(await momentOf('NodeKilled', true));
  await stepBack('protocol decision');
  expect(await clockReading()).toBe(await momentOf('RequestAnswered', false));
  await pressShortcut(page, 'ArrowRight');
  expect(await clockReading()).toBe(await momentOf('RequestAnswered', true));
});

test('clicking an operation’s time jumps to it, and Escape returns to the present', { tag: '@nightly' }, async ({
  page,
}) => {
  await openQuiet(page);
  await inPage(page, async (lab) => {
    await lab.put('k', 1);
    await lab.runFor(4000);
    await lab.put('k', 2);
  });
  await goToResponse(operations(page).first());
  await expect(page.getByText('You are viewing the past')).toBeVisible();
  await expect(operations(page)).toHaveCount(1);
  await page.keyboard.press('Escape');
  await expect(operations(page)).toHaveCount(2);
});

/** Starts a put that takes over ten real seconds, because the page animates only while messages are in flight. */
async function startSlowPut(lab: Lab): Promise<void> {
  await lab.speed(0.002);
  void lab.put('slow', 'motion');
}

test('the page requests no animation frames while paused or viewing history', { tag: '@nightly' }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.addInitScript(() => {
    const counted = window as typeof window & { framesAsked: number; nextFrame: (then: () => void) => void };
    const real = window.requestAnimationFrame.bind(window);
    counted.framesAsked = 0;
    counted.nextFrame = (then) => void real(then);
    window.requestAnimationFrame = (draw) => {
      counted.framesAsked += 1;
      return real(draw);
    };
  });
  /** Counts the animation frames that the page requests during 30 display frames. */
  const framesOf30 = () =>
    page.evaluate(async () => {
      const counted = window as typeof window & { framesAsked: number; nextFrame: (then: () => void) => void };
      const before = counted.framesAsked;
      for (let i = 0; i < 30; i++) await new Promise<void>((resolve) => counted.nextFrame(resolve));
      return counted.framesAsked - before;
    });
  await openPage(page);
  await inPage(page, startSlowPut);
  await expect.poll(framesOf30).toBeGreaterThan(15);
  await page.getByRole('button', { name: 'Pause' }).click();
  await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();
  await expect.poll(framesOf30).toBe(0);
  await page.keyboard.press('ArrowLeft');
  await expect(page.getByText('You are viewing the past')).toBeVisible();
  await expect.poll(framesOf30).toBe(0);
});

test('choosing a speed preset changes the rate of the lab clock', { tag: '@nightly' }, async ({ page }) => {
  await openPage(page);
  await page.getByRole('button', { name: /^Speed/ }).click();
  await page.getByRole('dialog', { name: 'Speed' }).getByRole('button', { name: 'max' }).click();
  const before = await inPage(page, (lab) => lab.now());
  await expect.poll(() => inPage(page, (lab) => lab.now())).toBeGreaterThan(before + 5_000_000);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'Speed max' })).toBeVisible();
  await page.getByRole('button', { name: 'Pause' }).click();
  await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();
});
