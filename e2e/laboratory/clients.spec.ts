// Multiple clients in the UI: each keeps its own causal context, so concurrent writes can be made by mouse alone.
import { seriousViolations } from '../support/accessibility';
import { client, clientTab, inPage, lasso, openPage, openQuiet, operations, showTab, toast } from '../support/lab-page';
import { expect, test } from '../support/test';

test('two clients create siblings across a partition by mouse, and resolving them leaves one value', async ({
  page,
}) => {
  await openQuiet(page);
  const press = (name: string) => client(page).getByRole('button', { name, exact: true }).click();
  const value = client(page).getByLabel('Value');
  const chooseVia = async (node: string) => {
    await client(page).getByRole('button', { name: /^via/ }).click();
    await page.getByRole('menuitemcheckbox', { name: new RegExp(`^${node}`) }).click();
  };
  const graph = page.getByRole('group', { name: /^History of cart:alice/ });
  await expect(client(page)).toContainText('phone has no context for this key: a put is blind');
  await value.fill('["pen"]');
  await press('Put');
  await expect(client(page)).toContainText(/phone has context n\d:1 from its last put/);

  await clientTab(page, 'laptop').click();
  await press('Get');
  await expect(client(page)).toContainText(/laptop has context n\d:1 from its last get/);
  await expect(value).toHaveValue('["pen"]'); // what laptop has read

  await lasso(page, ['n1', 'n2']);
  await chooseVia('n1');
  await value.fill('["pen","ink"]');
  await press('Put');
  await expect(operations(page).last()).toContainText(/^laptop put .*ok · 2 acks \(W=2\)/);
  await clientTab(page, 'phone').click();
  await expect(value).toHaveValue('["pen"]'); // what phone last wrote
  await chooseVia('n4');
  await showTab(page, 'Versions');
  for (const text of ['["pen","cup"]', '["pen","mug"]']) {
    await value.fill(text); // a client's second put supersedes its first
    await press('Put');
    await expect(
      page.locator('[data-version][data-status=sibling]', { hasText: JSON.parse(text).join(', ') }).first(),
    ).toBeVisible();
  }

  await page.getByRole('button', { name: 'heal 6 links' }).click();
  await inPage(page, (lab) => lab.runFor(10_000));
  await press('Get');
  await expect(client(page)).toContainText('phone has the context of 2 siblings');
  await expect(graph).toHaveAccessibleName('History of cart:alice: 4 versions, 2 concurrent now');
  const versionWrittenBy = (name: string) => graph.getByRole('button', { name: new RegExp(`written by ${name} `) });
  await expect(versionWrittenBy('phone')).toHaveCount(3);
  await expect(versionWrittenBy('laptop')).toHaveCount(1);

  await expect(value).toHaveValue('');
  await page.getByText('Resolve…', { exact: true }).click();
  await expect(page.getByRole('dialog').getByRole('textbox')).toHaveValue(/ink.*mug/);
  await page.keyboard.press('Enter'); // it must not choose a sibling
  await page.getByRole('button', { name: 'Put merged value' }).click();
  const current = page.locator('[data-version][data-status=current]');
  await expect(current).toContainText('pen, ink, mug');
  await expect(value).toHaveValue('["pen","ink","mug"]');
  await press('Put');
  await expect(current).toContainText(/^D6.*pen, ink, mug/);
});

test('clients are added, renamed and removed by keyboard; a reload keeps their names and contexts', async ({
  page,
}) => {
  await openPage(page);
  const tabs = page.getByRole('tablist', { name: 'Clients' }).getByRole('tab');
  await clientTab(page, 'phone').focus();
  await page.keyboard.press('ArrowRight');
  await expect(clientTab(page, 'laptop')).toHaveAttribute('aria-selected', 'true');
  await page.getByRole('button', { name: 'Options', exact: true }).click();
  await page.getByRole('button', { name: 'Add a client' }).press('Enter');
  const name = page.getByRole('textbox', { name: 'Client name' });
  await expect(name).toBeFocused();
  await page.keyboard.type('phone');
  await page.keyboard.press('Enter');
  await expect(page.getByText('A client named phone already exists.')).toBeVisible();
  expect(await seriousViolations(page.locator('body'), 'all')).toEqual([]);
  await name.fill('<b>Bob</b>');
  await page.keyboard.press('Enter');
  await expect(tabs).toHaveText(['phone', 'laptop', '<b>Bob</b>']);
  await expect(clientTab(page, '<b>Bob</b>')).toBeFocused();
  await client(page).getByRole('button', { name: 'Put', exact: true }).click();
  await expect(operations(page).last()).toContainText(/^<b>Bob<\/b> .*ok/);
  await expect(toast(page)).toHaveCount(0);

  await clientTab(page, 'phone').click();
  await page.getByRole('button', { name: 'Remove phone' }).press('Enter');
  await expect(tabs).toHaveText(['laptop', '<b>Bob</b>']);
  await page.reload();
  await expect(tabs).toHaveText(['laptop', '<b>Bob</b>']);
  await expect(client(page)).toContainText('laptop has no context for this key:');
  await clientTab(page, '<b>Bob</b>').click();
  await expect(client(page)).toContainText('<b>Bob</b> has context');
});
