// The debugger's links, its data model form and its code editor.
// @module-tag long
import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { conflictLink } from '../../../conflicts/checker/conflict-link';
import { currentHash, replaceHash } from '../../browser/address';
import { mount } from '../../testing/mount';
import { CodeEditor } from './code-editor';
import { loadConflictPage } from './conflict-page';

async function openLink(): Promise<void> {
  replaceHash(conflictLink('', { base: { city: 'Rome' }, siblings: [{ city: 'Oslo' }, { city: 'Lima' }] }));
  const ConflictPage = await loadConflictPage();
  await mount(<ConflictPage />, { window: [1440, 900] });
}

it('a linked conflict leaves the address, so that a reload keeps later edits', async () => {
  await openLink();
  await expect.element(page.getByRole('textbox', { name: 'Local', exact: true })).toHaveDisplayValue(/Oslo/);
  expect(currentHash()).toBe('#debug-conflict');
});

it('draws the result of the other argument order on request', async () => {
  await openLink();
  await page.getByRole('textbox', { name: 'Merge function', exact: true }).fill('(base, local) => local');
  const table = page.getByRole('region', { name: 'Result', exact: true }).getByRole('table');
  const mostNamed = () => {
    const count = (city: string) => (table.query()?.textContent ?? '').split(city).length;
    return count('Oslo') === count('Lima') ? 'neither' : count('Oslo') > count('Lima') ? 'Oslo' : 'Lima';
  };
  await expect.poll(mostNamed).toBe('Oslo');

  await page.getByRole('radio', { name: 'Arguments swapped' }).click();
  await expect.poll(mostNamed).toBe('Lima');
});

it('an option of the data model can be changed a second time', async () => {
  await openLink();
  await page.getByRole('region', { name: 'Data model' }).getByText('Data model optional').click();
  const deletes = page.getByRole('checkbox', { name: 'Clients delete the key' });

  await deletes.click();
  await expect.element(deletes).toBeChecked();
  await deletes.click();
  await expect.element(deletes).not.toBeChecked();
});

it.each([
  [1, ['first']],
  [2, ['last']],
  [3, []],
])('an error in line %i of two marks %j', async (line, marked) => {
  const mark = { line, message: 'Unexpected token' };
  await mount(<CodeEditor label="Code" text={'first\nlast'} mark={mark} onChange={() => undefined} />);
  expect([...document.querySelectorAll('.cm-lintRange-error')].map(({ textContent }) => textContent)).toEqual(marked);
});
