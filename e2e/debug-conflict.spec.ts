// "Debug a conflict": from pasted, dropped or live siblings to a verdict, a confirmed fix and a replay.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { fixturePath } from '../src/base/testing/fixtures';
import { inPage, openQuiet, showTab } from './support/lab-page';
import { expect, test } from './support/test';

const readCase = (file: string, folder = 'b12e556') => readFileSync(fixturePath('cases', folder, file), 'utf8');

const partsOf = (page: Page) => ({
  field: (name: string) => page.getByRole('textbox', { name, exact: true }),
  graph: page.getByRole('figure', { name: 'Version graph' }),
  verdict: page.getByRole('status', { name: 'Verdict' }),
  own: page.getByRole('region', { name: 'Your conflict' }),
  rows: page.getByRole('region', { name: 'Also tried' }).getByRole('listitem'),
});

async function openDebugger(page: Page) {
  await openQuiet(page);
  await page.getByRole('button', { name: 'Cluster', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Debug a conflict' }).click();
  await expect(page).toHaveURL(/#debug-conflict$/);
  return partsOf(page);
}

const FIXED_CART = `(base, [a, b]) => ({
  items: [...new Set([...a.items, ...b.items])].sort()
    .filter((item) => !base.items.includes(item) || (a.items.includes(item) && b.items.includes(item))),
});`;

test('the debugger opens on a cart with a bug, confirms its fix, and keeps the work through errors and a reload', async ({
  page,
}) => {
  const { field, graph, verdict, own } = await openDebugger(page);
  await expect(graph).toContainText(/local.*items\["tea"\] removed ✗ brought back.*remote.*"oil" ✓ kept/);
  await expect(verdict).toContainText('Counterexample');
  await field('Merge function').fill(FIXED_CART);
  await expect(own).toContainText('2 edits, none lost. Two devices end up the same.');
  await expect(verdict).toContainText(/^Passed.*2 fixed, 0 new$/);
  for (const [code, error] of [
    ['(base, [a, b]) => {', 'syntax error'],
    ['() => { for (;;); }', 'infinite loop'],
  ] as const) {
    await field('Merge function').fill(code);
    await expect(page.getByRole('alert')).toContainText(new RegExp(`${error}.*The last result is shown`, 'i'));
    await expect(verdict).toContainText('Passed');
    await expect(graph).toContainText('removed ✓ kept');
  }
  await field('Local').fill('{"items":');
  await page.reload();
  await expect(field('Merge function')).toHaveText('() => { for (;;); }');
  await expect(field('Local')).toHaveValue('{"items":');
  await page.goBack();
  await expect(page.getByRole('button', { name: 'Cluster', exact: true })).toBeVisible();
});

test('the debugger asks one question, and replays a counterexample on a cluster', async ({ page }) => {
  const { field, graph, verdict } = await openDebugger(page);
  await field('Base').fill('{"base":10,"siblings":[7,12]}');
  await expect(graph).toContainText(/combined.*combined.*result\s*the value 9/);
  await expect(page.getByRole('region', { name: 'Question' })).toContainText(/^Specify the type of the value/);
  await page.getByRole('button', { name: 'Accept the suggestion' }).click();
  await expect(verdict).toContainText('Passed');
  await expect(page.getByRole('button', { name: 'Confirm the type of the value' })).toBeHidden();
  await field('Merge function').fill('(a: number, b: number) => { console.log(a, b); return Math.max(a, b); };');
  await expect(page.getByRole('main')).toContainText('look like (a, b)');
  await page.getByRole('combobox', { name: 'Signature' }).selectOption('(a, b)');
  await expect(page.getByRole('log')).toHaveText('7 12');
  await expect(verdict).toContainText('Counterexample');
  await expect(page.getByRole('region', { name: 'Counterexample' })).toContainText('is 12 but should be 9');
  await page.getByRole('button', { name: 'Draw the counterexample' }).click();
  await expect(graph).toContainText(/^Counterexample.*the value 7 ✗ lost/);
  await page.getByRole('button', { name: 'Replay on a cluster' }).click();
  await expect(page.getByRole('button', { name: 'Back to my cluster' })).toBeVisible();
  await expect
    .poll(() =>
      inPage(page, async (lab) =>
        lab.events({ kind: 'SiblingsMerged' }).map((event) => 'value' in event && event.value?.preview),
      ),
    )
    .toContain('12');
  await page.goBack();
  await expect(field('Local')).toHaveValue('7');
});

test('selecting a situation draws it, and its loss can be marked as intended and unmarked', async ({ page }) => {
  const { field, graph, verdict, rows } = await openDebugger(page);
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
  await expect(graph).toContainText(/^tags: local empties it.*"oil" ✗ lost/);
  await expect(graph).toBeInViewport({ ratio: 1 });
  await expect(field('Merge function')).toBeInViewport();
  await row.getByRole('button', { name: 'Mark as intended' }).click();
  await expect(verdict).toContainText(/Passed.*excuses a loss in 1 of/);
  await row.getByRole('button', { name: 'Unmark' }).click();
  await expect(verdict).toContainText(/Counterexample.*loses data in 1 of.*0 fixed, 1 new/);
});

test('the debugger reads CouchDB leaf revisions, Riak siblings and a drag-and-dropped file', async ({ page }) => {
  const { field, graph } = await openDebugger(page);
  await field('Local').fill('{"items":["mine"]}');
  await field('Base').fill(readCase('couch-open-revs.json'));
  await expect(graph).toContainText(/state "draft".*state "final"/);
  await field('Local').fill(readCase('riak-siblings.txt'));
  await expect(graph).toContainText('result ["jam","oil","tea"]');
  await field('Base').fill(readCase('page-tombstone-leaf.txt', '00dde93/merging'));
  await expect(field('Remote')).toHaveValue('deleted');
  await expect(graph).toContainText(/remote\s*the value removed/);
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], 'cart.json'));
    return transfer;
  }, readCase('cart-template.json'));
  await page.getByRole('main').dispatchEvent('drop', { dataTransfer });
  await expect(graph).toContainText('{"productId":"oil","quantity":1},{"productId":"tea","quantity":3}]');
  await page.getByRole('button', { name: 'Restore your previous work' }).click();
  await expect(field('Local')).toHaveValue('{"items":["mine"]}');
});

test('siblings on the cluster open in the debugger with one click', async ({ page }) => {
  await openQuiet(page);
  await inPage(page, async (lab) => {
    const [phone, laptop] = [lab.client('phone'), lab.client('laptop')];
    await phone.put('cart:alice', ['pen', 'ink']);
    await laptop.get('cart:alice');
    await phone.put('cart:alice', ['ink']);
    await laptop.put('cart:alice', ['pen', 'ink', 'cup']);
  });
  await showTab(page, 'Versions');
  await page.getByRole('button', { name: 'Debug this conflict' }).click();
  const { field, graph } = partsOf(page);
  await expect(field('Base')).toHaveValue('["pen","ink"]');
  await expect(graph).toContainText('result ["cup","ink"]');
});
