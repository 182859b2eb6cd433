// "Debug a conflict": from pasted, dropped or live siblings to a verdict, a confirmed fix and a replay.

import { readFileSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Page } from '@playwright/test';
import { checkMerge } from '#app/entrypoints/testing.ts';
import { fixturePath } from '#base/testing/fixtures.ts';
import { inPage, openQuiet, operations, showTab } from '../support/lab-page';
import { expect, test } from '../support/test';

test.use({ simulated: true });

const readCase = (file: string, folder = 'merging') => readFileSync(fixturePath(folder, file), 'utf8');

const partsOf = (page: Page) => ({
  field: (name: string) => page.getByRole('textbox', { name, exact: true }),
  table: page.getByRole('table', { name: 'Edits' }),
  verdict: page.getByRole('status', { name: 'Verdict' }),
  others: page.getByRole('status', { name: 'Other situations' }),
  button: (name: string) => page.getByRole('button', { name }),
  own: page.getByRole('region', { name: 'Your conflict' }),
  rows: page.getByRole('group', { name: 'Also tried' }).getByRole('listitem'),
  unfold: () => page.getByText('Also tried').click(),
});

async function openDebugger(page: Page) {
  await openQuiet(page);
  await page.getByRole('button', { name: 'Cluster', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Debug a conflict' }).click();
  await expect(page).toHaveURL(/#debug-conflict$/);
  return partsOf(page);
}

const TEA_IS_BACK = 'Local removed “tea” from items, but the result still has it.';

const FIXED_CART = `(base, [a, b]) => ({
  items: [...new Set([...a.items, ...b.items])].sort()
    .filter((item) => !base.items.includes(item) || (a.items.includes(item) && b.items.includes(item))),
});`;

test('the debugger opens on a cart with a bug, confirms its fix, and keeps the work through errors and a reload', async ({
  page,
}) => {
  const { field, table, verdict, own, others, unfold } = await openDebugger(page);
  await expect(table).toContainText(/item "tea".*− removed.*✗ brought back.*\+ "oil".*✓ kept/);
  await expect(verdict).toHaveText(TEA_IS_BACK);
  await expect(page.getByText('Also tried')).toBeVisible();
  await expect(others).toBeHidden();
  await unfold();
  await expect(others).toContainText('Can these invented situations happen');
  await field('Merge function').fill(FIXED_CART);
  await expect(verdict).toHaveText('2 edits, none lost.');
  await expect(own).toContainText('swapped: the same result');
  await expect(others).toContainText(/None of.*2 fixed, 0 new$/);
  for (const [code, error] of [
    ['(base, [a, b]) => {', 'syntax error'],
    ['() => { for (;;); }', 'infinite loop'],
  ] as const) {
    await field('Merge function').fill(code);
    await expect(page.getByRole('alert')).toContainText(error);
    await expect(verdict).toHaveText('Out of date: 2 edits, none lost.');
    await expect(others).toContainText('Out of date');
    await expect(table).toContainText('missing ✓ kept');
  }
  await field('Local').fill('{"items":');
  await page.reload();
  await expect(field('Merge function')).toHaveText('() => { for (;;); }');
  await expect(field('Local')).toHaveValue('{"items":');
  await expect(page.getByRole('alert')).toContainClass('text-bad');
  await field('Local').clear();
  await expect(page.getByRole('alert')).toHaveText('Fill in Local and Remote.');
  await expect(page.getByRole('alert')).not.toContainClass('text-bad');
  await page.goBack();
  await expect(page.getByRole('button', { name: 'Cluster', exact: true })).toBeVisible();
});

test('a replay ends on the version graph, which marks the item that came back', { tag: '@nightly' }, async ({
  page,
}) => {
  const { button, verdict } = await openDebugger(page);
  await expect(verdict).toHaveText(TEA_IS_BACK);
  await button('Replay on a cluster').first().click();

  await expect(page.locator('[data-merge=merged]')).toHaveText(
    '✗ items["tea"] brought back{"items":["jam","oil","tea"]}',
  );
  await expect(page.locator('[data-indicator=holds]')).toBeHidden();
});

test('an import is ignored or read from the project folder, and an error scrolls to its line', async ({
  page,
  context,
}, testInfo) => {
  const source = `import { log } from './log';\nimport { union } from '../lib/sets';\nexport function merge(base, local, remote) {\n  log.debug('merging');\n  return { items: union(local.items, remote.items) };\n}`;
  const files = {
    'src/merge.js': source,
    'lib/sets.js': 'exports.union = (a, b) => [...new Set([...a, ...b])].sort();',
    'node_modules/sets/index.js': 'exports.union = () => [];',
  };
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(testInfo.outputPath('app', path)), { recursive: true });
    await writeFile(testInfo.outputPath('app', path), text);
  }
  const { field, button, verdict } = await openDebugger(page);
  const result = page.getByRole('region', { name: 'Result', exact: true });

  await field('Merge function').fill(source);
  await button('Ignore this import').click();
  await expect(page.getByRole('alert')).toContainText('the import "../lib/sets" is missing');
  await page.getByLabel('Open the project folder').setInputFiles(testInfo.outputPath('app'));
  await expect(verdict).toHaveText(TEA_IS_BACK);
  await expect(result).toContainText('did nothing: log.debug() of ./log');

  // Dropping the folder again reads its files again.
  await writeFile(testInfo.outputPath('app', 'lib/sets.js'), 'exports.union = () => ["jam", "oil"];');
  const browser = await context.newCDPSession(page);
  const data = { items: [], files: [testInfo.outputPath('app')], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await browser.send('Input.dispatchDragEvent', { type, x: 300, y: 20, data });
  await expect(verdict).toHaveText('2 edits, none lost.');

  // A package is not read from the folder.
  await field('Merge function').fill(source.replace('../lib/sets', 'sets'));
  await expect(result.getByRole('code')).toHaveText(
    /^npx --no ringside-lab debug src\/merge.js conflict.json --call "merge\(/,
  );
  await expect(button('Copy the command')).toBeVisible();
  await expect(page.getByLabel('Open the project folder')).toHaveCount(0);

  // Code on which the sandbox's engine fails needs Node too.
  await field('Merge function').fill('eval("with ({}) g?.() ?? 1");');
  await expect(page.getByRole('alert')).toContainText('not a mistake in the code');
  await expect(button('Copy the command')).toBeVisible();

  await field('Merge function').fill(`export default (a, b) => a.list.concat(b);${'\n//'.repeat(99)}`);
  await expect(verdict).toContainText('because a.list is undefined');
  await expect(page.locator('.cm-lintRange-error').first()).toBeInViewport();
});

test('the debugger asks one question, and replays a counterexample on a cluster', { tag: '@nightly' }, async ({
  page,
}) => {
  const { field, table, others, unfold } = await openDebugger(page);
  await unfold();
  await field('Base').fill('{"base":10,"siblings":[7,12]}');
  await expect(table).toContainText(/7 \(−3\).*12 \(\+2\).*9 ✓ added up/);
  await expect(page.getByRole('region', { name: 'Question' })).toContainText(/^Specify the type of the value/);
  await page.getByRole('button', { name: 'Accept the suggestion' }).click();
  await expect(others).toContainText('Passed');
  await page.getByText('Data model in use').click();
  await expect(page.getByRole('button', { name: 'Confirm the type of the value' })).toBeHidden();
  await field('Merge function').fill('(a: number, b: number) => { console.log(a, b); return Math.max(a, b); };');
  await expect(field('Call')).toHaveValue('merge(local, remote)');
  await expect(page.getByRole('log')).toHaveText('7 12');
  await expect(others).toContainText('Counterexample');
  await expect(page.getByRole('region', { name: 'Counterexample' })).toContainText('is 12 but should be 9');
  await page.getByRole('button', { name: 'Draw the counterexample' }).click();
  await expect(table).toContainText(/7 \(−3\).*12 ✗ as a counter it must be 9/);
  await page.getByRole('button', { name: 'Replay on a cluster' }).last().click();
  await expect(page.getByRole('region', { name: 'Run', exact: true })).toContainText('is 12 but should be 9');
  await expect
    .poll(() =>
      inPage(page, async (lab) =>
        lab.events({ kind: 'SiblingsMerged' }).map((event) => 'value' in event && event.value?.preview),
      ),
    )
    .toContain('12');
  await page.getByRole('link', { name: 'Back to the debugger' }).click();
  await expect(field('Local')).toHaveValue('7');
});

test('selecting a situation draws it, and its loss can be marked as intended and unmarked', {
  tag: '@nightly',
}, async ({ page }) => {
  const { field, table, verdict, others, rows, unfold } = await openDebugger(page);
  await unfold();
  await field('Base').fill(
    JSON.stringify({
      base: { tags: ['tea', 'jam'] },
      siblings: [{ tags: ['jam'] }, { tags: ['tea', 'jam', 'oil'] }],
      mergeFunction: `(o, [a, b]) => ({
        tags: o.tags.length > 0 && a.tags.length === 0 ? [] : [...new Set([...a.tags, ...b.tags])]
          .filter((tag) => !o.tags.includes(tag) || (a.tags.includes(tag) && b.tags.includes(tag))),
      })`,
    }),
  );
  const row = rows.first();
  await row.getByRole('button', { name: /tags: local empties it, remote adds an item.*kept.*lost/ }).click();
  await expect(table).toContainText(/item "oil".*✗ remote’s edit is lost/);
  await expect(verdict).toHaveText('Your conflict: 2 edits, none lost.');
  await expect(table).toBeInViewport({ ratio: 1 });
  await expect(field('Merge function')).toBeInViewport();
  await row.getByRole('button', { name: 'Mark as intended' }).click();
  await expect(others).toContainText(/Passed.*excuses a loss in 1 of/);
  await row.getByRole('button', { name: 'Unmark' }).click();
  await expect(others).toContainText(/Can these.*0 fixed, 1 new/);
  await page.getByRole('button', { name: 'Draw your conflict' }).click();
  await expect(verdict).toHaveText('2 edits, none lost.');
});

test('the debugger reads CouchDB leaf revisions, Riak siblings and a drag-and-dropped file', async ({ page }) => {
  const { field, table } = await openDebugger(page);
  await field('Local').fill('{"items":["mine"]}');
  await field('Base').fill(readCase('couch-open-revs.json', 'imports'));
  await expect(table).toContainText(/2-bbbbbb…, winner.*state.*"final".*"draft"/);
  await field('Local').fill(readCase('riak-siblings.txt', 'imports'));
  await expect(table).toContainText(/"jam", "oil", "tea"/);
  await field('Base').fill(readCase('page-tombstone-leaf.txt'));
  await expect(field('Remote')).toHaveValue('deleted');
  await expect(table).toContainText('deleted');
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], 'cart.json'));
    return transfer;
  }, readCase('cart-template.json'));
  await page.getByRole('main').dispatchEvent('drop', { dataTransfer });
  await expect(table).toContainText('productId "oil"');
  await page.getByRole('button', { name: 'Restore your previous work' }).click();
  await expect(field('Local')).toHaveValue('{"items":["mine"]}');
});

test('siblings on the cluster open in the debugger with one click', async ({ page }) => {
  await openQuiet(page);
  await inPage(page, async (lab) => {
    const phone = lab.client('phone');
    const laptop = lab.client('laptop');
    await phone.put('cart:alice', ['pen', 'ink']);
    await laptop.get('cart:alice');
    await phone.put('cart:alice', ['ink']);
    await laptop.put('cart:alice', ['pen', 'ink', 'cup']);
  });
  await showTab(page, 'Versions');
  await page.getByRole('button', { name: 'Debug this conflict' }).click();
  const { field, table } = partsOf(page);
  await expect(field('Base')).toHaveValue('["pen","ink"]');
  await expect(table).toContainText(/phone D2.*laptop D3.*item "pen".*− removed.*missing ✓ kept/);
});

test('pasted files run under a visible call, and the first wrong path is in view on a laptop', {
  tag: '@nightly',
}, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  const { field, table, verdict } = await openDebugger(page);
  for (const [name, call, headline] of [
    ['class-method', 'new Bookings().merge(base, [local, remote])', '2 edits, none lost.'],
    ['dates-ignored', 'withDates(merge(base, local, remote))', 'updatedAt is {}, and no longer a Date'],
    ['export-list', 'join(base, [local, remote])', '2 edits, none lost.'],
    ['derived-total', 'merge(base, [local, remote])', '4 edits, none lost.'],
    ['function-chosen-silently', 'mergeBooking(base, [local, remote])', '2 edits, none lost.'],
    ['swapped-only-loss', 'merge(base, local, remote)', '3 edits, none lost.'],
    ['known-signature-not-used', 'merge(local, remote, base)', '2 edits, none lost.'],
    ['two-arguments-misread', 'overlay(local, remote)', 'Local set room'],
    ['unused-import', 'merge(base, [local, remote])', '2 edits, none lost.'],
    ['result-cut-off', 'merge(base, [local, remote])', 'Remote set e'],
  ] as const) {
    await field('Base').fill(readCase(`${name}.json`, 'merging/pasted-code'));
    await expect(field('Call')).toHaveValue(call);
    await expect(verdict).toContainText(headline);
  }
  await expect(table.locator('[data-tone=bad]').first()).toBeInViewport({ ratio: 1 });

  const fields = Array.from({ length: 60 }, (_, i) => `f${i}: ${i},`).join('\n');
  await field('Local').fill(`{ ${fields} last: 'wrong' }`);
  await field('Expected').fill(`{ ${fields} last: 'right' }`);
  await field('Merge function').fill(`${'//\n'.repeat(19)}(base, [local]) => local;`);
  await expect(table.getByRole('row', { name: /^last.*not as expected "right"/ })).toBeInViewport({ ratio: 1 });
  for (const line of [0, 19]) await expect(page.locator('.cm-line').nth(line)).toBeInViewport({ ratio: 1 });

  await field('Remote').fill(`{ ${fields} }`);
  await field('Base').fill(`{ ${fields}`);
  await expect(page.getByText('Cannot read the base at line 60')).toBeInViewport();
});

test('an ambiguous call is a question, pasted data meets no example code, and the worst row is in view', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  const { field, table, verdict } = await openDebugger(page);
  const paste = (name: string) => field('Base').fill(readCase(`${name}.json`, 'merging/debugger'));

  const { base, siblings } = JSON.parse(readCase('data-before-code.json', 'merging/debugger'));
  for (const [name, value] of Object.entries({ Base: base, Local: siblings[0], Remote: siblings[1] }))
    await field(name).fill(JSON.stringify(value));
  await expect(verdict).toHaveText('2 edits, none lost.');

  await paste('guess-whole-as-diff');
  await expect(verdict).toHaveAttribute('data-tone', 'neutral');
  const choices = page.getByRole('list', { name: 'Possible calls' }).getByRole('listitem');
  await choices.filter({ hasText: 'gives {"room":"B","seats":6}' }).getByRole('button').click();
  await expect(verdict).toHaveText('2 edits, none lost.');

  await paste('json-in-string');
  await expect(table).toContainText(/books.*"ulysses".*− removed.*✗ brought back/);

  await paste('result-covers-sides');
  await expect(verdict).toContainText(/^Local removed .* from orders/);
  await expect(table.locator('[data-tone=bad]').first()).toBeInViewport({ ratio: 1 });
});

test('an edited call, an import and an expected value go from red to green, into a test and into a link', {
  tag: '@nightly',
}, async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const { field, button, verdict } = await openDebugger(page);
  const copyWith = async (name: string, notice: string) => {
    await button(name).click();
    await expect(page.getByText(notice)).toBeVisible();
    return page.evaluate(() => navigator.clipboard.readText());
  };

  await field('Base').fill(readCase('console-object.json', 'merging/pasted-code'));
  await field('Local').fill("{ room: Set(1) { 'B' }, host: 'Ann' }");
  await field('Call').fill('sync(local, remote, { base }).doc');
  await field('Merge function').fill('import pick from "./pick"; const sync = (a, b) => ({ doc: pick(a, b) });');
  await expect(page.getByRole('alert')).toContainText('the import "./pick" is missing');
  await expect(page.getByRole('code')).toContainText(
    'debug YOUR_FILE conflict.json --call "sync(local, remote, { base }).doc"',
  );
  await button('Paste ./pick too').click();
  await field('./pick').fill('export default (a, b) => a;');
  await button('Accept the result').click();
  await expect(field('Expected')).toHaveValue('{"room":new Set(["B"]),"host":"Ann"}');
  await field('Expected').fill('{"room":new Set(["B"]),"host":"Bo"}');
  await expect(verdict).toContainText('Not as expected: host is "Ann", but should be "Bo".');
  await field('./pick').fill('export default (a, b) => ({ ...a, host: b.host });');
  await expect(verdict).toContainText('As expected. Two devices would end up different');
  await button('Declare fixed roles').click();
  await expect(verdict).toHaveText('As expected.');

  const source = await copyWith('Copy as a test', 'Test copied');
  expect(source).toContain("import { sync } from './merge.js';");
  expect(source).toContain("const expected = plain({ room: new Set(['B']), host: 'Bo' });");

  await button('Share').click();
  await expect(page.getByRole('list', { name: 'Imported files' })).toHaveText('./pick');
  const link = await copyWith('Copy the link', 'Link copied');
  await expect(page.getByText('Only this computer can open the link')).toBeVisible();
  const [download] = await Promise.all([page.waitForEvent('download'), button('Download file').click()]);
  expect(download.suggestedFilename()).toBe('conflict.json');
  await expect(button('Download file')).toHaveCount(0); // a closing toast moves the focus back
  await field('Remote').fill('"my own work"');
  await expect(verdict).toContainText('Not as expected');
  await page.goto(link);
  await expect(verdict).toHaveText('As expected.');
  await page.reload();
  await button('Restore your previous work').click();
  await expect(field('Remote')).toHaveValue('"my own work"');
});

test('a module’s link draws its result, and work that is too long for a link is shared as a file', async ({ page }) => {
  const { field, button, verdict } = partsOf(page);
  const { conflictLink = '' } = await checkMerge(
    { base: 10, siblings: [7, 12], expected: 9, conflicts: 100 },
    { module: (a: number, b: number) => Math.max(a, b), page: '/' },
  );
  // The recipient's work is in the format of earlier versions, which had a signature and no call.
  const stored = {
    base: '1',
    siblings: ['2', '3'],
    model: '',
    note: '',
    code: '(p, q) => p\n// @signature (remote, local)',
  };
  await page.addInitScript((text) => localStorage.setItem('ringside.conflict', text), JSON.stringify(stored));
  await page.goto(conflictLink);
  await expect(verdict).toHaveText('Not as expected: the value is 12, but should be 9.');

  await button('Restore your previous work').click();
  await expect(field('Call')).toHaveValue('merge(remote, local)');
  await page.goto(conflictLink);
  await expect(field('Base')).toHaveValue('10');

  const noise = Array.from({ length: 2500 }, (_, i) => `// ${Math.sin(i)}\n`).join('');
  const buffer = Buffer.from(`${noise}export const add = (base, a, b) => a + b - base;`);
  await page.getByLabel('Open files').setInputFiles({ name: 'add.ts', mimeType: 'text/plain', buffer });
  await expect(verdict).toHaveText('As expected.');

  const [download] = await Promise.all([page.waitForEvent('download'), button('Share').click()]);
  await field('Call').fill('base');
  await expect(verdict).toContainText('Not as expected');
  await page.getByLabel('Open files').setInputFiles(await download.path());
  await expect(verdict).toHaveText('As expected.');
});

test('the user approves a draft for a test, and accepts a fix that differs in order', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const { field, button, verdict, rows, unfold } = await openDebugger(page);
  const copied = () => page.evaluate(() => navigator.clipboard.readText());

  await unfold();
  await rows.first().getByRole('button').click();
  await rows.first().getByRole('button', { name: 'Copy as a test' }).click();
  await expect(page.getByRole('dialog')).toContainText('A test will fail until the function is fixed');
  await button('Approve and copy the test').click();
  await expect.poll(copied).toContain("test('items: ");
  await expect(field('Expected')).toHaveValue('');

  await button('Draw your conflict').click();
  await button('Copy as a test').first().click();
  await button('Approve and copy the test').click();
  await expect(field('Expected')).toHaveValue('{"items":["jam","oil"]}');
  await expect.poll(copied).toMatch(/keeps local's removal of tea.*const expected = \{ items: \['jam', 'oil'\] \};/s);

  await field('Merge function').fill(FIXED_CART.replace('.sort()', '.sort().reverse()'));
  await expect(verdict).toContainText('Only the order differs.');
  await button('Accept this order').click();
  await expect(verdict).toHaveText('As expected.');
});

test('a text shows its changed words, and the whole result has what the function returned', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  const { field, table, button } = await openDebugger(page);
  const paste = (name: string) => {
    const read = (file: string) => readCase(file, `merging/own-conflict/${name}`);
    const code = { mergeFunction: read('merge.mjs'), call: 'merge(base, local, remote)' };
    return field('Base').fill(JSON.stringify({ ...JSON.parse(read('conflict.json')), ...code }));
  };

  await paste('result-box');
  await page.getByText('The whole result').click();
  await expect(page.getByRole('region', { name: 'Edits' })).toContainText('"updatedAt": "2024-02-03T08:01:00.000Z"');
  await paste('spaces-to-newlines');
  await button('Show the word diff').click();
  await expect(page.getByRole('region', { name: 'Result against the base' })).toContainText('↵');

  const lines = Array.from({ length: 40 }, (_, i) => `step ${i + 1}`);
  const [base, local, remote] = [lines, lines.with(2, 'step three'), lines.with(29, 'step thirty')].map((one) =>
    one.join('\n'),
  );
  await field('Base').fill(JSON.stringify({ base, local, remote, mergeFunction: '(local, remote) => local' }));
  await expect(table.locator('[data-loss=bad]')).toContainText('✗ line 30: step 30thirty');
  await expect(table.locator('[data-loss=bad]').getByRole('insertion')).toBeInViewport({ ratio: 1 });
  await expect(table.locator('[data-version=result]').getByRole('insertion')).toHaveText('three');
});

test('a long document shows its lost edit and a made-up value at once, and no verdict outlives its function', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  const { field, table, verdict, button } = await openDebugger(page);

  const rows = Array.from({ length: 12 }, (_, i) => ({ id: `r${i}`, owner: 'Ana', due: i }));
  const local = [...rows, { id: 'new', owner: 'Ben', due: 20 }];
  const remote = rows.with(5, { id: 'r5', owner: 'Chloe', due: 5 });
  for (const [name, value] of Object.entries({ Base: rows, Local: local, Remote: remote }))
    await field(name).fill(JSON.stringify({ rows: value }));
  await expect(field('Base')).toHaveValue(JSON.stringify({ rows }, undefined, 1));
  await expect(verdict).toContainText('2 edits, none lost.');

  await field('Merge function').fill(
    'import { join } from "@/util";\nexport const merge = (local, remote) => join(local);',
  );
  await expect(page.getByRole('alert')).toContainText('the import "@/util" is missing');
  await expect(verdict).toBeEmpty();
  await expect(table).toHaveCount(0);
  await expect(page.getByLabel('Open the project folder')).toBeAttached();

  await button('Paste @/util too').click();
  await field('@/util').fill(
    'export const join = ({ rows }) => ({ rows: rows.map((r) => ({ ...r, due: Math.min(r.due, 14) })) });',
  );
  const lost = table.locator('[data-tone=bad]');
  const madeUp = table.locator('[data-tone=neutral]');
  await expect(lost).toHaveText(/^id "r5" › owner "Ana" unchanged "Chloe".*"Ana" ✗ remote’s edit is lost/);
  await expect(madeUp).toContainText('14 ? no side wrote this');
  for (const row of [lost, madeUp]) await expect(row).toBeInViewport({ ratio: 1 });
});

test('a merge that brings back a removed item leads to the debugger', async ({ page }) => {
  const mergeFunction = 'function merge(base, a, b) { return [...new Set([...a, ...b])]; }';
  await openQuiet(page, { nodes: 3, conflicts: 'merge', mergeFunction });
  await inPage(page, async (lab) => {
    await lab.client('phone').put('cart', ['pen', 'ink']);
    await lab.client('laptop').get('cart');
    await lab.client('phone').put('cart', ['ink']);
    await lab.client('laptop').put('cart', ['pen', 'ink', 'cup']);
    await lab.client('phone').get('cart');
    await lab.runFor(200);
  });
  await operations(page).last().getByRole('button').first().click();
  await operations(page).last().getByRole('button', { name: 'Why?' }).click();

  const answer = page.getByRole('region', { name: 'Why', exact: true });
  await expect(answer).toContainText(/the removed “pen” is back.*the built-in merge/);
  await answer.getByRole('button', { name: 'Debug this conflict' }).click();
  await expect(page.getByText('These are the siblings of "cart" on the cluster.')).toBeVisible();
});
