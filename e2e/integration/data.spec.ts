// File handling in the UI: data import, export and history checking. File contents are always treated as text.
import { readFile } from 'node:fs/promises';
import { fixturePath } from '#base/testing/fixtures.ts';
import { dropFile } from '../support/drop-file';
import { client, inPage, middleOf, openQuiet, runCommand, showTab, toast } from '../support/lab-page';
import { expect, test } from '../support/test';

const MARKUP = '<img src=x onerror="document.title=1">';

test('an imported table that contains HTML and spreadsheet formulas is shown and exported as plain text', async ({
  page,
}) => {
  await openQuiet(page);
  await dropFile(
    page,
    `${MARKUP}.csv`,
    `Title\r\n\r\nName;ID;Preis\r\n"${MARKUP.replaceAll('"', '""')}";=1+1;1,50\r\nb;;2,00\r\n`,
  );
  const preview = page.getByRole('dialog');
  await expect(preview.getByRole('heading')).toHaveText(`${MARKUP}.csv`);
  await expect(preview.getByLabel('Key column')).toHaveValue('0');
  await preview.getByLabel('Key column').selectOption('ID');
  await expect(preview.getByText('1 row skipped')).toBeVisible();
  await preview.getByRole('button', { name: 'Put 1 key' }).click();
  await expect(preview).toBeHidden();
  expect(await inPage(page, async (lab) => (await lab.get('=1+1')).siblings)).toEqual([{ Name: MARKUP, Preis: 1.5 }]);
  await showTab(page, 'Versions');
  await page.locator('[data-version]').click();
  await expect(page.getByRole('region', { name: 'Selected version' })).toContainText(JSON.stringify(MARKUP));

  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('button', { name: 'Export' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'All keys and values (CSV)' }).click();
  const rows = await readFile(await (await download).path(), 'utf8');
  expect(rows).toContain(`\n'=1+1,json,"{""Name"":""<img src=x`);

  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const diagram = page.waitForEvent('download');
  await page.getByRole('button', { name: /Save versions .* as SVG/ }).click();
  const drawn = await page.evaluate(
    (source) => {
      const { documentElement } = new DOMParser().parseFromString(source, 'image/svg+xml');
      return { text: documentElement.textContent, others: documentElement.querySelectorAll('img, parsererror').length };
    },
    await readFile(await (await diagram).path(), 'utf8'),
  );
  expect(drawn).toEqual({ text: expect.stringContaining('<img'), others: 0 });
  expect(drawn.text).not.toContain('Preference list'); // a side panel
  expect(await page.title()).toContain('Ringside');
});

test('after an import, the ring and the form have the first key, and the last caption links to its own', async ({
  page,
}) => {
  const caption = page.locator('[data-caption]');
  await openQuiet(page, { w: 3, replicaTimeoutMs: 200 });
  await inPage(page, async (lab) => {
    await lab.setDisk('n3', { latency: { minMs: 40, maxMs: 40 } }); // n3 stores only i7, so that put ends last
    await lab.pause();
  });
  await expect(caption).toContainText('n3');

  await dropFile(page, 'stock.csv', 'sku,name\np1,Pen\ni7,Ink\n');
  await page.getByRole('button', { name: 'Put 2 keys' }).click();
  await expect(toast(page)).toContainText('2 of 2 keys written.');

  await expect(client(page).getByLabel('Key')).toHaveValue('p1');
  await expect(caption).toContainText('Ink');
  await expect(page.locator('[data-mechanism=ring]')).toContainText('p1 belongs');
  await page.getByRole('button', { name: 'Switch to i7' }).click();
  await expect(page.locator('[data-mechanism=ring]')).toContainText('i7 belongs');
});

const tableOf = (keys: number): string =>
  ['id,price', ...Array.from({ length: keys }, (_, i) => `key${i},${i}`)].join('\n');

test('a double click on Put writes all keys, and a cancelled import says so', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await openQuiet(page);
  await dropFile(page, 'prices.csv', tableOf(600));

  // Cancel takes the place of Put.
  const { x, y } = await middleOf(dialog.getByRole('button', { name: 'Put 600 keys' }));
  await page.mouse.click(x, y);
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await expect(toast(page)).toHaveText('600 of 600 keys written.');
  await expect(dialog).toBeHidden();

  await dropFile(page, 'prices.csv', tableOf(5000));
  await dialog.getByRole('button', { name: 'Put 5,000 keys' }).click();
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await expect(toast(page).filter({ hasText: /^The import was cancelled: .* of 5,000 keys written/ })).toBeVisible();
});

test('the reading of a file is shown, and can be ended without an error', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await openQuiet(page);
  // This worker never responds, like one that reads a very large file.
  await page.route('**/files.worker*', (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));

  await runCommand(page, 'Import data');
  await dialog.getByLabel('Data file').setInputFiles({ name: 'a.csv', mimeType: 'text/csv', buffer: Buffer.from('a') });
  await expect(dialog.getByRole('progressbar', { name: 'Reading “a.csv”…' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();

  // Another file takes the place of one that is being read.
  await dropFile(page, 'b.csv', tableOf(1));
  await expect(toast(page)).toHaveText(/^Reading “b.csv”…/);
  await page.unroute('**/files.worker*');
  await dropFile(page, 'c.csv', tableOf(2));
  await expect(dialog.getByRole('button', { name: 'Put 2 keys' })).toBeEnabled();
  expect(await page.getByText('cannot be opened').count()).toBe(0);
  await expect(toast(page)).toBeHidden();
});

test('nested JSON opens as data, and a conflict file in the debugger', async ({ page }) => {
  await openQuiet(page);
  await dropFile(page, 'ages.json', '{"alice":{"age":30},"bob":{"age":41}}');
  await expect(page.getByRole('button', { name: 'Put 2 keys' })).toBeVisible();
  await page.keyboard.press('Escape');

  const conflict = { base: { stock: 10 }, local: { stock: 7 }, remote: { stock: 12 } };
  await dropFile(page, 'conflict.json', JSON.stringify(conflict, undefined, 4));
  await expect(page).toHaveURL(/#debug-conflict$/);
  await expect(page.getByRole('main')).toContainText(/stock\W+12/);

  await page.getByRole('button', { name: 'Import as data' }).click();
  await expect(page.getByRole('button', { name: 'Put 3 keys' })).toBeVisible();
});

test('an export that would lack requests is saved only if the user chooses it', async ({ page }) => {
  await openQuiet(page);
  await inPage(page, async (lab) => {
    await lab.load({ perSecond: 20, durationMs: 300, trace: 'counts' });
    await lab.get('cart');
  });
  const downloads: string[] = [];
  page.on('download', (download) => downloads.push(download.suggestedFilename()));

  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('button', { name: 'Export', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Jepsen history' }).click();
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('Requests of load1 were only counted');

  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Export the rest' }).click();
  expect(await readFile(await (await download).path(), 'utf8')).toContain('["cart" nil]');
  expect(downloads).toHaveLength(1);
});

test('an imported Jepsen history is checked, and contradictory operations are highlighted', async ({ page }) => {
  await openQuiet(page);
  const op = (type: string, f: string, value: string) => `{:type :${type}, :process 0, :f :${f}, :value ${value}}\n`;
  const one = JSON.stringify(MARKUP);
  const two = '"2"';
  const writes = [one, two, two].map((value) => op('invoke', 'write', value) + op('ok', 'write', value)).join('');
  await dropFile(page, 'history.edn', `${writes}${op('invoke', 'read', 'nil')}${op('ok', 'read', one)}`);
  const view = page.getByRole('dialog', { name: 'history.edn' });
  await expect(view.getByRole('status')).toContainText(`Not linearizable. Process 0 read ${one}`);
  await view.getByLabel('Show only the counterexample').check();
  await expect(view.getByRole('listitem')).toHaveCount(6);
  await expect(view.getByRole('listitem').last()).toContainText(`read ${one} ✓`);
});

test('the import dialog states the file format that it detected, and the user can override it', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page);
  const dialog = page.getByRole('dialog');
  const open = async (name: string): Promise<void> => {
    await dropFile(page, name, await readFile(fixturePath('imports', name), 'utf8'));
    await expect(dialog.getByRole('heading')).toHaveText(name);
  };

  await open('initial-value.edn');
  await expect(dialog.getByRole('status')).toContainText('Not linearizable if the initial value is nil');
  await dialog.getByLabel('Initial value').fill('0');
  await dialog.getByRole('button', { name: 'Check again' }).click();
  await expect(dialog.getByRole('status')).toContainText('Linearizable: checked 3 operations');

  await open('govector-timestamps.log');
  await expect(dialog.getByRole('listitem')).toHaveText(['eastask', 'westhear']);
  await open('shiviz-two-runs.log');
  await expect(dialog.getByLabel('Execution').getByRole('option')).toHaveText(['one', 'two']);

  await open('dynamodb-scan.json');
  await expect(dialog).toContainText('Format: DynamoDB JSON. Key: “id”.');
  await dialog.getByLabel('Format').selectOption('riak');
  await expect(dialog.getByRole('alert')).toContainText('not a multipart/mixed response');
  await dialog.getByLabel('Format').selectOption('json');
  await expect(dialog.getByRole('alert')).toContainText('Nothing can be imported');

  await open('couch-open-revs.json');
  await dialog.getByRole('button', { name: 'Put 1 key' }).click();
  await expect(dialog).toBeHidden();
  expect(await inPage(page, async (lab) => (await lab.get('memo')).siblings)).toHaveLength(2);

  await dropFile(page, 'tags.txt', '[tag],n\na,1\n');
  await page.getByRole('button', { name: 'Choose format' }).click();
  await dialog.getByLabel('Format').selectOption('csv');
  await expect(dialog).toContainText('Format: CSV with commas. Header: row 1. Key: “[tag]”.');
});
