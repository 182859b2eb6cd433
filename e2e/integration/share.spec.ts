// Sharing runs by link, file or browser storage. The recipient sees the same view as the sender.
import { readFile, writeFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { execa } from 'execa';
import { lecture } from '#integration/testing/lecture.ts';
import { clockText } from '#laboratory/format/numbers.ts';
import { decodeRunLink, encodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { dropFile } from '../support/drop-file';
import { inPage, liveNodes, openQuiet, operations, showTab, toast, viewTab } from '../support/lab-page';
import { expectOpenRuns } from '../support/runs';
import { expect, test } from '../support/test';

/**
 * Snapshots the displayed cluster state. Excludes the ring's size, which depends on the window, and the list of other
 * runs.
 */
const snapshotView = (page: Page): Promise<string> =>
  page.evaluate(() => {
    const ring = [...document.querySelectorAll<SVGElement>('[data-ring] svg *')].map((part) =>
      JSON.stringify({ ...part.dataset }),
    );
    const parts = 'main section, main [role=tabpanel], [data-testid=lab-clock]';
    const texts = [...document.querySelectorAll(parts)].map((part) => part.cloneNode(true) as HTMLElement);

    // For the same reason, the labels of messages are in another order: those on shorter links come first.
    const labels = texts.flatMap((part) => [...part.querySelectorAll<HTMLElement>('[data-message]')]);
    const messages = labels.map((label) => `${label.dataset.link} ${label.textContent}`).sort();
    for (const label of labels) label.remove();

    return [...texts.map((part) => part.textContent.replace(/ · \d$/, '')), ...messages, ...ring].join('\n');
  });

const hash = (page: Page): Promise<string> => inPage(page, (lab) => lab.traceHash());
const dialog = (page: Page, name: string) => page.getByRole('dialog', { name });
const openRun = (page: Page) => page.getByRole('region', { name: 'Run', exact: true });

/** Opens a sample lecture run partway through, with a node down and a request selected. */
async function openLecture(page: Page): Promise<void> {
  await openQuiet(page, { nodes: 6 }, { seed: 11 });
  await inPage(page, lecture);
  const now = await inPage(page, (lab) => lab.now());
  // Wait for the page to catch up, or the click hits a row that is about to move.
  await expect(page.getByTestId('lab-clock')).toHaveText(clockText(now));
  await operations(page).last().getByRole('button').first().click();
  await showTab(page, 'Gossip');
  for (let i = 0; i < 9; i++) await page.keyboard.press('ArrowLeft');
  await expect(page.getByText('You are viewing the past')).toBeVisible();
}

async function openShare(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Share' }).click();
  await dialog(page, 'Share this run').getByRole('textbox', { name: 'Name' }).fill(name);
  await page.getByRole('radio', { name: 'At this moment' }).click();
}

/** Shares the run and returns its link. */
async function share(page: Page, name: string): Promise<string> {
  await openShare(page, name);
  return dialog(page, 'Share this run').getByRole('textbox', { name: 'Link' }).inputValue();
}

test('the current view can be saved as an SVG, and a shared or embedded link opens on that view', async ({ page }) => {
  await openLecture(page);
  await page.getByRole('radiogroup', { name: 'View' }).getByRole('radio', { name: 'Gossip' }).click();
  const headline = (await page.locator('[data-stage=gossip] [data-headline]').textContent()) ?? '';
  const link = await share(page, 'Gossip');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: /^Save gossip .* as SVG$/ }).click();
  expect(Buffer.concat(await (await (await saved).createReadStream()).toArray()).toString()).toContain(
    headline.split(' ')[0],
  );
  for (const address of [link, link.replace('#', '?embed#')]) {
    await page.goto('about:blank');
    await page.goto(address);
    await expect(page.locator('[data-stage=gossip] [data-headline]')).toHaveText(headline);
  }
});

test('a shared link restores the same view in another browser', { tag: '@nightly' }, async ({ page, browser }) => {
  await openLecture(page);
  const link = await share(page, 'Lecture <3>');
  await page.keyboard.press('Escape');
  expect(link.length).toBeLessThan(2000);
  expect(link.startsWith(page.url().replace(/#.*/, ''))).toBe(true);

  const other = await browser.newPage();
  await other.goto(link);
  await expect(openRun(other)).toBeVisible();
  expect(await hash(other)).toBe(await hash(page));
  await expect.poll(() => snapshotView(other)).toBe(await snapshotView(page));
  await expect(viewTab(other, 'Gossip')).toBeChecked();

  await other.reload();
  await expect(openRun(other)).toBeVisible();
  await other.getByRole('button', { name: 'Course' }).click();
  await other.getByRole('link', { name: 'Try it yourself' }).click();
  await expect(openRun(other)).toBeHidden();
  await other.goBack();
  await other.goBack();
  await expect(openRun(other)).toBeVisible();
  // The run was reused, not opened twice.
  await expectOpenRuns(other, 2);
  await other.getByRole('button', { name: 'Try it yourself' }).click();
  await expect(openRun(other)).toBeHidden();
  expect(new URL(other.url()).hash).toBe('');
  await other.close();
});

test('the page warns when a linked run replays differently in this version', { tag: '@nightly' }, async ({ page }) => {
  await openQuiet(page);
  const run = decodeRunLink(await share(page, 'From another version'));
  if (run === undefined) throw new Error('the page has made a link without a run');
  await page.goto(`/#${encodeRunLink({ ...run, protocol: undefined, trace: '0'.repeat(12) })}`);
  await expect(openRun(page)).toContainText('saved before a protocol fix. This version of Ringside replays it');
});

test('a truncated link shows an error and opens the user’s own cluster', async ({ page }) => {
  await page.goto('/#run=1bMQ77ZZBDkAwEEWv0iOoqVBncAUbylYixMrdzSRM');
  await expect(toast(page)).toContainText('because it is truncated or was modified: copy the original link again');
  await expect(liveNodes(page)).toHaveCount(5);
  expect(new URL(page.url()).hash).toBe('');
});

test(
  'a run file gives the same trace in the page and in Node, even after a text editor has re-saved it',
  { tag: '@nightly' },
  async ({ page, browser }, info) => {
    await openLecture(page);
    const link = await share(page, 'Lecture: 3');
    const downloading = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Download file' }).click();
    const download = await downloading;
    expect(download.suggestedFilename()).toBe('Lecture- 3.json');
    const file = info.outputPath('lecture.json');
    await download.saveAs(file);
    await page.keyboard.press('Escape');
    const seen = await snapshotView(page);
    const trace = await hash(page);

    for (const handedOn of [file, link]) {
      const { stdout } = await execa('npm', ['run', '--silent', 'lab', '--', handedOn]);
      expect(stdout).toContain(`trace ${trace}`);
    }

    const notepad = info.outputPath('notepad.json');
    await writeFile(notepad, `\ufeff${(await readFile(file, 'utf8')).replaceAll('\n', '\r\n')}`, 'utf16le');
    const other = await browser.newPage();
    await other.goto('/');
    await other.getByRole('button', { name: 'Cluster' }).click();
    await other.getByRole('menuitem', { name: 'Open a run…' }).click();
    await other.getByLabel('Run file').setInputFiles(notepad);
    await expect(openRun(other)).toBeVisible();
    expect(await hash(other)).toBe(trace);
    await expect.poll(() => snapshotView(other)).toBe(seen);
    await other.close();
  },
);

test('a drag-and-dropped run file opens, and an invalid one is rejected with the error location', async ({ page }) => {
  await openQuiet(page);
  await dropFile(page, 'wrong.json', '{\n  "format": "ringside-run", "version": 1,\n  "sed": 3, "commands": []\n}');
  const error = toast(page).filter({ hasNotText: 'Reading' }); // a slow reading has a toast of its own
  await expect(error).toContainText('“wrong.json” cannot be opened');
  await expect(error).toContainText('line 3');
  await dropFile(page, 'a kill.json', '[{"at": 5000, "command": {"kind": "Kill", "node": "n2"}}]');
  await expect(openRun(page)).toBeVisible();
  await expect(page.locator('[data-ring] [data-node=n2]')).toHaveAttribute('data-state', 'dead');
});

test('a saved run survives a reload and can be renamed, deleted, restored and opened', async ({ page }) => {
  await openLecture(page);
  const trace = await hash(page);
  await share(page, '<b>Lecture</b>');
  await page.getByRole('button', { name: 'Save in this browser' }).click();
  await expect(page.getByRole('button', { name: 'Saved' })).toBeDisabled();
  await page.reload();
  await expect(liveNodes(page)).toHaveCount(6);
  await page.keyboard.press('Control+k');
  await page.getByRole('option', { name: 'Open a run…' }).click();
  const runs = dialog(page, 'Open a run').getByRole('list', { name: 'Saved runs' }).getByRole('listitem');
  await expect(runs).toContainText('<b>Lecture</b>');

  await runs.getByRole('button', { name: 'More actions for' }).click();
  await page.getByRole('menuitem', { name: 'Rename' }).click();
  await page.getByRole('textbox', { name: 'Name of the run' }).fill('Lecture 3');
  await page.keyboard.press('Enter');
  await expect(runs).toContainText('Lecture 3');

  await runs.getByRole('button', { name: 'More actions for' }).click();
  await page.getByRole('menuitem', { name: 'Delete' }).click();
  await expect(runs).toHaveCount(0);
  await page.getByText('Deleted “Lecture 3”.').locator('..').getByRole('button', { name: 'Undo' }).click();
  await expect(runs).toHaveCount(1);

  await runs.getByRole('button', { name: 'Lecture 3' }).first().click();
  await expect(openRun(page)).toBeVisible();
  expect(await hash(page)).toBe(trace);
});

test.describe('when the browser cannot save', () => {
  const save = async (page: Page, name: string): Promise<void> => {
    await openShare(page, name);
    await page.getByRole('button', { name: 'Save in this browser' }).click();
  };

  test('the page reports full storage and keeps existing runs', { tag: '@nightly' }, async ({ page, baseURL }) => {
    const session = await page.context().newCDPSession(page);
    const { origin } = new URL(baseURL ?? '');
    await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 6_000_000 });
    await openQuiet(page);
    await save(page, 'before');
    await expect(page.getByRole('button', { name: 'Saved' })).toBeVisible();
    await page.keyboard.press('Escape');
    await inPage(page, async (lab) => {
      const randomBytes = () => new Uint8Array(900_000).map(() => Math.floor(256 * Math.random()));
      for (let i = 0; i < 9; i++) await lab.put(`key ${i}`, randomBytes());
    });
    await save(page, 'too much');
    await expect(dialog(page, 'Share this run')).toContainText('too large for a link: share it as a file');
    await expect(toast(page)).toContainText('no room left for the run: download it as a file');
    await expect(page.getByRole('button', { name: 'Download file' })).toBeEnabled();
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Cluster' }).click();
    await page.getByRole('menuitem', { name: 'Open a run…' }).click();
    await expect(page.getByRole('list', { name: 'Saved runs' }).getByRole('listitem')).toHaveText([/before/]);
  });

  test('the page reports blocked storage and still opens files', { tag: '@nightly' }, async ({ page }) => {
    await page.addInitScript(() => {
      IDBFactory.prototype.open = () => {
        throw new DOMException('The operation is insecure.', 'SecurityError');
      };
    });
    await openQuiet(page);
    await save(page, 'nowhere');
    await expect(toast(page)).toContainText('cannot save runs');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Cluster' }).click();
    await page.getByRole('menuitem', { name: 'Open a run…' }).click();
    await expect(dialog(page, 'Open a run').getByRole('alert')).toContainText('cannot save runs');
    await expect(dialog(page, 'Open a run').getByRole('button', { name: 'Open a file…' })).toBeEnabled();
  });
});

test('a view that is chosen while a link opens is kept', { tag: '@nightly' }, async ({ page }) => {
  await openQuiet(page);
  const link = await share(page, 'Empty');
  await page.keyboard.press('Escape');

  await page.route(
    /conductor\.worker/,
    async (route) => {
      await showTab(page, 'Versions');
      await route.continue();
    },
    { times: 1 },
  );
  await page.goto(link);

  await expect(openRun(page)).toContainText('Replayed from the beginning');
  await expect(viewTab(page, 'Versions')).toBeChecked();
});
