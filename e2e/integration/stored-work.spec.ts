// Progress, enrolments and drafts survive an emptied localStorage, a second tab and failing storage.
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import type { Frame, Page } from '@playwright/test';
import { fixturePath } from '#base/testing/fixtures.ts';
import { serve } from '#simulator/cli/serve.mjs';
import { startHostSite } from '../support/host-site';
import { inPage, toast } from '../support/lab-page';
import { asksBeforeClosing, logInAgain, storedWork } from '../support/stored-work';
import { expect, ownOrigins, test } from '../support/test';

test.use({ simulated: true, ownPage: true });

const HOMEWORK = new URL(readFileSync(fixturePath('released/490dd679/homework/link.txt'), 'utf8').trim()).hash;
const PROBLEM = '#problem=preference-list&seed=1';
const MERGE = '(base, siblings) => siblings.flat() // mine';

type Tab = Page | Frame;
const button = (tab: Tab, name: string) => tab.getByRole('button', { name, exact: true });
const field = (tab: Tab, name: string) => tab.getByRole('textbox', { name, exact: true });
const titleOf = (tab: Tab) => tab.getByRole('textbox', { name: /^Title/ });
const open = (tab: Tab, hash: string) => tab.evaluate((to) => location.assign(to), hash);

async function runInCluster(frame: Frame, command: string): Promise<void> {
  await open(frame, '#cluster');
  await button(frame, 'Cluster').press('Control+k');
  await frame.locator('[cmdk-input]').fill(command);
  await frame.getByRole('option', { name: command }).first().click();
}

async function makeWork(frame: Frame): Promise<void> {
  await expect(button(frame, 'Put')).toBeEnabled();
  await inPage(frame, async (lab) => {
    await lab.speed(4);
    await lab.client('phone').put('cart:alice', ['pen']);
    await lab.client('laptop').put('cart:alice', ['ink']);
  });
  await runInCluster(frame, 'Create or edit a lesson');
  await titleOf(frame).fill('My lesson');
  await titleOf(frame).press('Escape');
  await open(frame, '#stage=versions');
  await button(frame, 'Debug this conflict').click();
  await field(frame, 'Merge function').fill(MERGE);

  await open(frame, '#assign');
  await titleOf(frame).fill('My homework');
  await open(frame, HOMEWORK);
  await field(frame, 'Your name').fill('Ann');
  await field(frame, 'Student id').fill('a1');
  await button(frame, 'Start').click();
  await expect(frame.getByText('0 of 7 points')).toBeVisible();
  await open(frame, PROBLEM);
  await frame.getByRole('textbox').fill('B,A');
  await button(frame, 'Check').click();
  await expect(frame.getByText('1 solved')).toBeVisible();

  const lesson = frame.getByRole('region', { name: 'Lesson', exact: true });
  await open(frame, '#chapter=1/99');
  await expect(lesson).toBeVisible();
  await Promise.all([frame.waitForNavigation(), frame.evaluate(() => location.reload())]);
  await expect(lesson).toBeVisible();
  await expect(async () => {
    await lesson.getByRole('button').last().press('PageDown', { timeout: 1000 });
    expect(await storedWork(frame, 'progress@a1')).toContain('"lessons":["');
  }).toPass();
}

async function expectWork(frame: Frame): Promise<void> {
  await runInCluster(frame, 'New cluster');
  await frame.getByLabel('Conflicts').selectOption('merge');
  await button(frame, 'Use the function you wrote').click();
  await expect(field(frame, 'Merge function')).toHaveValue(MERGE);
  await button(frame, 'Cancel').click();
  await runInCluster(frame, 'Create or edit a lesson');
  await expect(titleOf(frame)).toHaveValue('My lesson');

  await open(frame, '#debug-conflict');
  await expect(field(frame, 'Merge function')).toHaveText(MERGE);
  await open(frame, '#assign');
  await expect(titleOf(frame)).toHaveValue('My homework');
  await open(frame, HOMEWORK);
  await expect(frame.getByText('Ann (a1)')).toBeVisible();
  await open(frame, PROBLEM);
  await expect(frame.getByText('1 solved')).toBeVisible();
  await open(frame, '#lessons');
  await expect(frame.getByText(/^1 of \d+ chapters done/)).toBeVisible();
}

test('each kind of work outlives its tab and localStorage', { tag: '@nightly' }, async ({ page }) => {
  await page.goto('/');
  await makeWork(page.mainFrame());

  const next = await logInAgain(page);
  await next.goto('/');
  await expectWork(next.mainFrame());
});

test('each kind of work outlives a new login where Moodle frames the site as a File resource', async ({
  page,
}, info) => {
  const path = 'pluginfile.php/27/mod_resource/content/1';
  cpSync('dist', info.outputPath('moodle', path), { recursive: true, filter: (file) => !file.endsWith('.map') });
  cpSync('dist/favicon.svg', info.outputPath('moodle/favicon.ico'));
  writeFileSync(
    info.outputPath('moodle/index.html'),
    `<iframe name="resource" src="${path}/index.html?embed=1" width=1400 height=860></iframe>`,
  );
  const server = await serve(info.outputPath('moodle'), 0);
  const origin = `http://localhost:${server.port}`;
  ownOrigins.add(origin);
  const openResource = async (tab: Page): Promise<Frame> => {
    await tab.goto(origin);
    return tab.frame('resource') as Frame;
  };

  try {
    await makeWork(await openResource(page));
    const next = await logInAgain(page);
    await expectWork(await openResource(next));

    await next.goto(`${origin}/${path}/index.html?embed=1#lesson=hinted-handoff`);
    await expect(next.getByRole('link', { name: 'Open in Ringside' })).toBeVisible();
  } finally {
    server.close();
  }
});

test('two tabs share a draft, and keep each other’s work in the debugger', async ({ page, context }) => {
  const other = await context.newPage();
  for (const tab of [page, other]) await tab.goto('/#assign');
  await titleOf(page).fill('Week 1');
  await expect(titleOf(other)).toHaveValue('Week 1');
  await other.getByLabel('Tip policy').selectOption('none');
  await expect(page.getByLabel('Tip policy')).toHaveValue('none');

  for (const tab of [page, other]) {
    await open(tab, '#debug-conflict');
    await expect(field(tab, 'Base')).toBeVisible();
  }
  for (const [tab, text] of [
    [page, 'fig'],
    [other, 'plum'],
    [page, 'figs'],
  ] as const) {
    await field(tab, 'Base').fill(`"${text}"`);
    await expect.poll(() => storedWork(tab, 'conflict')).toContain(text);
  }
  await page.reload();
  await expect(field(page, 'Base')).toHaveValue('"figs"');
  await page.getByRole('button', { name: 'Restore your previous work' }).click();
  await expect(field(page, 'Base')).toHaveValue('"plum"');
});

/** Keeps a transaction open, so that the page's own cannot start, until the body has `data-saves`. */
const delaySaves = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    const opening = indexedDB.open('ringside-work');
    await new Promise((resolve) => opening.addEventListener('success', resolve));
    const store = opening.result.transaction('documents', 'readwrite').objectStore('documents');
    const keepBusy = (): void => {
      if (!('saves' in document.body.dataset)) store.count().addEventListener('success', keepBusy);
    };
    keepBusy();
  });

test('typing that is being saved and does not fit into localStorage is reported as not saved yet', async ({ page }) => {
  const warning = toast(page).filter({ hasText: 'Your latest work is not saved yet' });
  await page.goto('/#assign');
  await expect(titleOf(page)).toBeVisible();
  await delaySaves(page);
  await page.evaluate(() => {
    for (let size = 1 << 23; size >= 1; size >>= 1) {
      try {
        localStorage.setItem(`filler ${size}`, 'x'.repeat(size));
      } catch {
        // a smaller entry may still fit
      }
    }
  });

  await titleOf(page).fill('Typed');
  await page.evaluate(() => dispatchEvent(new Event('pagehide')));
  await expect(warning).toBeVisible();
  expect(await asksBeforeClosing(page)).toBe(true);

  await page.evaluate(() => document.body.setAttribute('data-saves', ''));
  await expect(warning).toBeHidden();
  expect(await storedWork(page, 'assignment-draft')).toContain('Typed');
  expect(await asksBeforeClosing(page)).toBe(false);

  // A tab that is closed while it is visible must ask before it is hidden.
  await page.evaluate(() => document.body.removeAttribute('data-saves'));
  await delaySaves(page);
  await titleOf(page).fill('Typed again');
  expect(await asksBeforeClosing(page)).toBe(true);
  await expect(warning).toBeVisible();
});

test('typing survives a reload before it is saved, and the tab asks only after a failure', async ({ page }) => {
  await page.goto('/#assign');
  await expect(titleOf(page)).toBeVisible();
  await delaySaves(page);
  await titleOf(page).pressSequentially('Typed');
  expect(await asksBeforeClosing(page)).toBe(false);
  await page.reload();
  await expect(titleOf(page)).toHaveValue('Typed');

  // The database cannot be read at first, so the page starts with an empty draft.
  await page.addInitScript(() => {
    const { transaction } = IDBDatabase.prototype;
    IDBDatabase.prototype.transaction = function (...args) {
      if (this.name === 'ringside-work' && !sessionStorage.isRepaired) throw new DOMException('', 'UnknownError');
      return transaction.apply(this, args);
    };
  });
  await page.reload();
  await titleOf(page).fill('New');
  await expect(page.getByText('Your work could not be saved')).toBeVisible();
  expect(await asksBeforeClosing(page)).toBe(true);

  await page.evaluate(() => sessionStorage.setItem('isRepaired', 'yes'));
  await titleOf(page).fill('Newer');
  await button(page, 'Show the other').click();
  await expect(titleOf(page)).toHaveValue('Typed');
  expect(await asksBeforeClosing(page)).toBe(false);
});

const NEWER_DRAFT = {
  value: { format: 'ringside-assignment', version: 99, id: 'a', title: 'Newer', items: [{ kind: 'quiz' }] },
  applied: [],
  displaced: [],
};

for (const [version, notice] of [
  [1, 'cannot read some of your saved work (assignment draft)'],
  [2, 'saved by a newer version of Ringside. Reload'],
] as const)
  test(`a newer draft in version ${version} of the database is kept, and so is new work`, async ({ page }) => {
    await page.goto('/#assign');
    await titleOf(page).fill('Old');
    await expect.poll(() => storedWork(page, 'assignment-draft')).toContain('Old');
    await page.evaluate(
      async (newer) => {
        const opening = indexedDB.open('ringside-work', newer.version);
        await new Promise((resolve) => opening.addEventListener('success', resolve));
        const writing = opening.result.transaction('documents', 'readwrite');
        writing.objectStore('documents').put(newer.draft, 'assignment-draft');
        await new Promise((resolve) => writing.addEventListener('complete', resolve));
      },
      { version, draft: NEWER_DRAFT },
    );

    await page.reload();
    await expect(page.getByText(notice).first()).toBeVisible();
    const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Download').click()]);
    const { documents } = JSON.parse(readFileSync(await file.path(), 'utf8'));
    expect(documents).toContainEqual({ key: 'assignment-draft', stored: NEWER_DRAFT });

    await titleOf(page).fill('Mine');
    await page.reload();
    await expect(titleOf(page)).toHaveValue('Mine');
    await expect(page.getByText('storage is full or blocked')).toHaveCount(0);
    expect(JSON.parse(await storedWork(page, 'assignment-draft'))).toEqual(NEWER_DRAFT);
  });

test('only a frame of another site says that its work is kept apart', async ({ page, baseURL }) => {
  const site = await startHostSite();
  const frame = page.frameLocator('iframe');
  const notice = frame.getByRole('region', { name: 'Frame' });
  try {
    for (const [host, notices] of [
      ['127.0.0.1', 1],
      ['localhost', 0],
    ] as const) {
      await page.goto(site.publish(`<iframe src="${baseURL}#assign" width=900 height=700></iframe>`, host));
      for (const [hash, heading] of [
        ['#assign', 'Build an assignment'],
        ['#lessons', 'How a distributed key-value store works'],
        [HOMEWORK, /^(?!How a)/],
      ] as const) {
        await frame.locator('body').evaluate((_, to) => location.assign(to), hash);
        await expect(frame.getByRole('heading', { level: 1, name: heading })).toBeVisible();
        await expect(notice.getByRole('button', { name: 'Open in its own tab' })).toHaveCount(notices);
      }
    }
  } finally {
    site.close();
  }
});
