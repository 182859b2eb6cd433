// No button of an error page or banner erases the user's cluster, unless it asks first.
import type { Locator, Page } from '@playwright/test';
import { inPage, liveNodes, ringButton, runCommand } from '../support/lab-page';
import { PLANTED, plantException } from '../support/planted-exception';
import { clusterRecord, expect, test } from '../support/test';

test.use({ allowedErrors: new RegExp(`Failed to load resource|worker failed|out of luck|${PLANTED}`), ownPage: true });

const NODES = 3;
const CONDUCTOR = '**/conductor.worker-*';
const LAZY_SCRIPTS = /\/(course-page|lesson-sources)-/;
/** A cluster of the first release, which the page moves into a journal when it opens it. */
const OLD_RECORD = clusterRecord('workers', { nodes: NODES });

const button = (within: Page | Locator, name: string) => within.getByRole('button', { name, exact: true });
const notice = (page: Page, title: string) => page.getByRole('heading', { name: title }).locator('..');
const banner = (page: Page, text: string) => page.locator('p[role]').filter({ hasText: text }).locator('..');
const clusterEntries = (page: Page) =>
  page.evaluate(() => Object.entries(localStorage).filter(([name]) => name.startsWith('ringside/')));

async function plantOldRecord(page: Page): Promise<void> {
  await page.route('**/blank', (route) => route.fulfill({ contentType: 'text/html', body: '' }));
  await page.goto('/blank');
  await page.evaluate((record) => localStorage.setItem('ringside/demo', record), OLD_RECORD);
}

async function expectCluster(page: Page): Promise<void> {
  await expect(liveNodes(page)).toHaveCount(NODES);
  expect(await inPage(page, (lab) => lab.executor)).toBe('workers');
}

async function restartNodes(page: Page): Promise<void> {
  for (let i = 1; i <= NODES; i++) await ringButton(page, `Restart n${i}`).click();
}

async function failToStart(page: Page): Promise<Locator> {
  await page.route(CONDUCTOR, (route) => route.abort());
  await page.goto('/');
  const error = notice(page, 'The lab could not start in Web Workers');
  await error.waitFor();
  await page.unroute(CONDUCTOR);
  return error;
}

/** Opens the course or a lesson without its script, which the server has again once `inDialog` has ended. */
async function failToDownload(page: Page, address: string, inDialog?: (dialog: Locator) => Promise<void>) {
  await page.goto('/blank');
  await page.route(LAZY_SCRIPTS, (route) => route.abort());
  await page.goto(address);
  const dialog = page.getByRole('alertdialog', { name: 'Part of Ringside could not be loaded' });
  await dialog.waitFor();
  await inDialog?.(dialog);
  await page.unroute(LAZY_SCRIPTS);
  return dialog;
}

/** Leaves `page` as the second tab of a cluster. */
async function loseToOtherTab(page: Page): Promise<void> {
  const other = await page.context().newPage();
  await other.goto('/');
  await button(other, 'Take over').click();
  await expect(liveNodes(other)).toHaveCount(NODES);
}

async function inWorker(page: Page, node: string, work: () => void): Promise<void> {
  const names = await Promise.all(page.workers().map((worker) => worker.evaluate(() => self.name).catch(() => '')));
  await page.workers()[names.indexOf(node)]?.evaluate(work);
}

/** Opens each node's database at a later version, which closes it in the node's worker. */
async function supersedeDisks(): Promise<void> {
  for (const { name = '', version = 0 } of await indexedDB.databases()) {
    if (!/^ringside\/demo\/n\d$/.test(name)) continue;
    const request = indexedDB.open(name, version + 1);
    request.onsuccess = () => request.result.close();
  }
}

interface Failure {
  readonly buttons: readonly string[];
  /** A node that has crashed is still down after a reload. */
  readonly staysDown?: boolean;
  /** The failure is on another page than the cluster's. */
  readonly isElsewhere?: boolean;
  /** Returns the element that has the buttons. */
  provoke(page: Page): Promise<Locator>;
}

const FAILURES: Readonly<Record<string, Failure>> = {
  'the lab could not start': { buttons: ['Run as Simulation', 'Try again'], provoke: failToStart },
  'every node has crashed': {
    buttons: ['Run as Simulation', 'Reload'],
    staysDown: true,
    async provoke(page) {
      await page.evaluate(supersedeDisks);
      return banner(page, 'Every node has crashed');
    },
  },
  'the lab has stopped': {
    buttons: ['Reload', 'New cluster…'],
    async provoke(page) {
      await inWorker(page, 'n3', () => reportError(new Error('out of luck')));
      return banner(page, 'The lab has stopped');
    },
  },
  'the lab has stalled': {
    buttons: ['Reload', 'New cluster…'],
    async provoke(page) {
      await inWorker(page, 'n3', () => void setTimeout(() => self.close()));
      return banner(page, 'The lab has stalled');
    },
  },
  'the lab is closed': {
    buttons: ['Reload', 'New cluster…'],
    async provoke(page) {
      await loseToOtherTab(page);
      return banner(page, 'The lab is closed');
    },
  },
  'the cluster runs in another tab': {
    buttons: ['Watch', 'Take over'],
    async provoke(page) {
      await loseToOtherTab(page);
      await page.reload();
      return notice(page, 'This cluster runs in another tab');
    },
  },
  'the tab is watching': {
    buttons: ['Take over'],
    async provoke(page) {
      await loseToOtherTab(page);
      await page.reload();
      await button(page, 'Watch').click();
      return banner(page, 'You are watching');
    },
  },
  'the page has thrown': {
    buttons: ['Retry', 'Save the run for a bug report'],
    async provoke(page) {
      await page.evaluate(() => location.assign('#grade'));
      await expect(liveNodes(page)).toHaveCount(0);
      const removeException = await plantException(page, 'main[tabindex]');
      await page.evaluate(() => location.assign('#cluster'));
      const error = notice(page, 'This page failed');
      await error.waitFor();
      await removeException();
      return error;
    },
  },
  'a download has failed': {
    buttons: ['Retry', 'Cancel'],
    isElsewhere: true,
    provoke: (page) => failToDownload(page, '/#lessons'),
  },
  'a download has failed in an embed': {
    buttons: ['Retry', 'Cancel'],
    isElsewhere: true,
    provoke: (page) => failToDownload(page, '/?embed#lesson=hint-expiry'),
  },
  'a download has failed twice': {
    buttons: ['Retry', 'Open in a new tab', 'Cancel'],
    isElsewhere: true,
    provoke: (page) =>
      failToDownload(page, '/#lessons', async (dialog) => {
        await button(dialog, 'Retry').click();
        await expect(dialog).toContainText('The retry failed too');
      }),
  },
  'a download was cancelled': {
    buttons: ['Retry loading'],
    isElsewhere: true,
    async provoke(page) {
      await failToDownload(page, '/#lessons', (dialog) => button(dialog, 'Cancel').click());
      return button(page, 'Retry loading').locator('..');
    },
  },
  'a problem cannot be opened': {
    buttons: ['Course'],
    isElsewhere: true,
    async provoke(page) {
      await page.goto('/#problem=no-such-problem');
      return notice(page, 'This problem cannot be opened');
    },
  },
};

/** Presses the button and waits for its effect. */
async function press(page: Page, failure: Locator, name: string): Promise<void> {
  const download = name.startsWith('Save') ? page.waitForEvent('download') : undefined;
  const tab = name === 'Open in a new tab' ? page.waitForEvent('popup') : undefined;
  await button(failure, name).click();

  if (name === 'New cluster…') {
    await expect(page.getByRole('dialog')).toContainText('erases its disks');
    await button(page, 'Cancel').click();
  } else if (download !== undefined) await download;
  else if (tab !== undefined)
    await expect((await tab).getByRole('link', { name: 'Start with chapter 1' })).toBeVisible();
  else await expect(failure).toBeHidden();

  if (name === 'Run as Simulation') {
    await expect.poll(() => inPage(page, (lab) => lab?.executor)).toBe('in-process');
    const result = await inPage(page, (lab) => lab.speed('max').then(() => lab.put('cart', 'simulated')));
    expect(result.outcome).toBe('ok');
  }
}

for (const [what, { buttons, staysDown, isElsewhere, provoke }] of Object.entries(FAILURES)) {
  for (const name of buttons) {
    const tag = name === 'Run as Simulation' ? [] : ['@nightly'];

    test(`when ${what}, “${name}” and a reload keep the data`, { tag }, async ({ page, context }) => {
      await plantOldRecord(page);
      await page.goto('/');
      await expectCluster(page);
      await inPage(page, async (lab) => {
        await lab.speed('max');
        await lab.put('cart', 'milk');
        await lab.speed(1);
      });

      const failure = await provoke(page);
      await expect(failure.getByRole('button')).toHaveText(buttons);
      await press(page, failure, name);

      for (const other of context.pages()) if (other !== page) await other.close();
      await page.reload();
      if (isElsewhere) await page.goto('/');
      if (staysDown) await restartNodes(page);
      await expectCluster(page);
      const read = await inPage(page, (lab) => lab.speed('max').then(() => lab.get('cart')));
      expect(read.siblings).toEqual(['milk']);
    });
  }
}

test('a stand-in Simulation leaves an unmigrated cluster to other tabs and to a reload, without its faults', async ({
  page,
}) => {
  await plantOldRecord(page);
  await press(page, await failToStart(page), 'Run as Simulation');
  await inPage(page, (lab) => lab.speed(1));
  await runCommand(page, 'New cluster…');
  await expect(page.getByRole('dialog')).toContainText('any cluster saved in this browser, and erases its disks');
  await button(page, 'Cancel').click();
  await ringButton(page, 'Crash n2').click();
  await expect(liveNodes(page)).toHaveCount(4);

  expect(await clusterEntries(page)).toEqual([['ringside/demo', OLD_RECORD]]);
  expect(await page.evaluate(() => navigator.locks.request('ringside/demo/tab', { ifAvailable: true }, Boolean))).toBe(
    true,
  );

  await page.reload();
  await expectCluster(page);
  await page.keyboard.press('Control+z');
  await expect(page.getByText(/nothing to undo/i).first()).toBeVisible();
});
