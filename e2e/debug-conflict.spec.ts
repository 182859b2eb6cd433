// "Debug a conflict": from pasted or dropped siblings to a verdict and its run.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { fixturePath } from '../src/base/testing/fixtures';
import { inPage, openQuiet } from './support/lab-page';
import { expect, test } from './support/test';

const readCase = (file: string, folder = 'b12e556') => readFileSync(fixturePath('cases', folder, file), 'utf8');

async function openDialog(page: Page) {
  await openQuiet(page);
  await page.getByRole('button', { name: 'Cluster', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Debug a conflict…' }).click();
  return page.getByRole('dialog', { name: 'Debug a conflict' });
}

test('the conflict debugger checks a merge function and replays its counterexample on a cluster', async ({ page }) => {
  const dialog = await openDialog(page);
  const verdict = dialog.getByRole('status', { name: 'Verdict' });
  const check = async (expected: string) => {
    await expect(verdict).toBeEmpty();
    await dialog.getByRole('button', { name: 'Check the function' }).click();
    await expect(verdict).toContainText(expected);
  };
  for (const [name, value] of Object.entries({ Base: '10', 'Sibling 1': '7', 'Sibling 2': '12' }))
    await dialog.getByRole('textbox', { name }).fill(value);
  await expect(dialog.getByRole('figure')).toContainText(/0 kept, 2 combined, 0 dropped.*merged\s*the value 9/);
  await check('Inconclusive');
  await expect(verdict).toContainText(/^Inconclusive\.Specify the type of "\$"/);
  await dialog.getByRole('button', { name: 'Accept and check again' }).click();
  await expect(verdict).toContainText('Passed');
  await expect(dialog.getByRole('button', { name: 'Confirm the type of $' })).toBeHidden();
  await dialog
    .getByRole('textbox', { name: 'Merge function' })
    .fill('(a: number, b: number) => { console.log(a, b); return Math.max(a, b); };');
  await expect(dialog).toContainText('look like (a, b)');
  await dialog.getByRole('combobox', { name: 'Signature' }).selectOption('(a, b)');
  await expect(dialog.getByRole('log')).toHaveText('7 12');
  await check('is 12 but should be 9');
  await verdict.getByText('is 12 but should be 9').click();
  await expect(verdict.getByRole('figure')).toContainText(/the value 7 ✗ dropped/);
  await dialog.getByRole('button', { name: 'Open the run' }).click();
  await expect(page.getByRole('button', { name: 'Back to my cluster' })).toBeVisible();
  await expect
    .poll(() =>
      inPage(page, async (lab) =>
        lab.events({ kind: 'SiblingsMerged' }).map((event) => 'value' in event && event.value?.preview),
      ),
    )
    .toContain('12');
});

test('the behaviour table leads with a loss, which the user can mark as intended and unmark', async ({ page }) => {
  const dialog = await openDialog(page);
  await dialog.getByRole('textbox', { name: 'Base' }).fill(
    JSON.stringify({
      base: { tags: ['tea', 'jam'] },
      siblings: [{ tags: ['jam'] }, { tags: ['tea', 'jam', 'oil'] }],
      mergeFunction: `(o, [a, b]) => ({
        tags: o.tags.length > 0 && a.tags.length === 0 ? [] : [...new Set([...a.tags, ...b.tags])]
          .filter((tag) => !o.tags.includes(tag) || (a.tags.includes(tag) && b.tags.includes(tag))),
      })`,
    }),
  );
  await dialog.getByRole('button', { name: 'Check the function' }).click();
  const verdict = dialog.getByRole('status', { name: 'Verdict' });
  const row = verdict.getByRole('listitem').first();
  await expect(row).toContainText(/tags: local empties it, remote adds an item.*kept.*lost.*"oil" is missing/);
  await expect(dialog.getByRole('textbox', { name: 'Merge function' })).toBeInViewport();
  await row.getByRole('button', { name: 'Show in the version graph' }).click();
  await expect(row.getByRole('figure')).toContainText('1 dropped');
  await row.getByRole('button', { name: 'Mark as intended' }).click();
  await expect(verdict).toContainText(/Passed.*excuses a loss in 1 of/);
  await row.getByRole('button', { name: 'Unmark' }).click();
  await expect(verdict).toContainText(/Counterexample.*loses data in 1 of/);
});

test('the conflict debugger reads CouchDB leaf revisions, Riak siblings and a drag-and-dropped file', async ({
  page,
}) => {
  const dialog = await openDialog(page);
  const graph = dialog.getByRole('figure', { name: 'Version graph' });
  await dialog.getByRole('textbox', { name: 'Base' }).fill(readCase('couch-open-revs.json'));
  await expect(graph).toContainText(/state "draft".*state "final"/);
  await dialog.getByRole('textbox', { name: 'Sibling 1' }).fill(readCase('riak-siblings.txt'));
  await expect(dialog.getByRole('list', { name: 'Merge results' })).toContainText('["jam","oil","tea"]');
  await dialog.getByRole('textbox', { name: 'Base' }).fill(readCase('page-tombstone-leaf.txt', '00dde93/merging'));
  await expect(dialog.getByRole('textbox', { name: 'Sibling 2' })).toHaveValue('deleted');
  await expect(graph).toContainText(/sibling 2\s*the value removed/);
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], 'cart.json'));
    return transfer;
  }, readCase('cart-template.json'));
  await dialog.dispatchEvent('drop', { dataTransfer });
  await expect(dialog.getByRole('list', { name: 'Merge results' })).toContainText(
    '{"productId":"oil","quantity":1},{"productId":"tea","quantity":3}]',
  );
});
