// @module-tag long
import { flushSync } from 'react-dom';
import { assert, expect, it } from 'vitest';
import { commands, page } from 'vitest/browser';
import { readConflictExport } from '../../../interop/data/database-export';
import { mount } from '../../testing/mount';
import { editForm } from './conflict-form';
import { openExport } from './conflict-import';
import { ConflictList } from './conflict-list';
import { loadConflictPage } from './conflict-page';

const guide = await commands.readFile('docs/fix-a-conflict.md');
const [BUG = '', FIX = ''] = guide.match(/(?<=file=sync\.mjs\n)[^`]+/g) ?? [];

const response = (name: string) => commands.readFile(`src/integration/fixtures/couchdb/${name}`);
const responses = async (...names: string[]) => `[${await Promise.all(names.map(response))}]`;
const TWO_CONFLICTS = await responses('deep.revs.json', 'again.revs.json', 'again.base.json');

const field = (name: string) => page.getByRole('textbox', { name, exact: true });
const button = (name: string) => page.getByRole('button', { name });
const summary = page.getByRole('status', { name: 'All conflicts' });

it('does not show the verdicts of one export while it judges the next', async () => {
  const first = readConflictExport(TWO_CONFLICTS);
  assert(first !== undefined);
  openExport(first);
  await mount(<ConflictList node={undefined} />);

  // The observer runs as soon as the verdicts are drawn, while React's passive effects are still pending.
  const line = summary.element();
  const drawn = new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (!line.textContent.includes('1 brings back a removed item')) return;
      observer.disconnect();
      resolve(undefined);
    });
    observer.observe(line, { childList: true, characterData: true, subtree: true });
  });
  editForm({ code: BUG });
  await drawn;

  const conflicts = first.conflicts.map((conflict, i) => ({ ...conflict, key: `other-${i}` }));
  flushSync(() => openExport({ ...first, conflicts }));
  expect(summary).toHaveTextContent(/^2 conflicts\./);
  expect(button('other-').elements()).toHaveLength(2);
});

it('lists the conflicts of a CouchDB export, and gives an incomplete one no verdict', async () => {
  const ConflictPage = await loadConflictPage();
  await mount(<ConflictPage />, { window: [1440, 900] });
  const result = page.getByRole('region', { name: 'Result', exact: true });
  const verdict = page.getByRole('status', { name: 'Verdict', includeHidden: true });
  const alert = page.getByRole('alert');

  await field('Local').fill(await response('two.pouch-conflicts-log.txt'));
  await expect.element(alert).toHaveTextContent('?open_revs=all&revs=true');
  await expect.element(field('Remote')).toHaveValue('');
  await expect.element(verdict).toHaveTextContent(/^$/);

  await field('Merge function').fill(BUG);
  await field('Local').fill(TWO_CONFLICTS);
  await expect.element(summary).toHaveTextContent(/^2 conflicts: 1 brings back a removed item, 1 has no base\.$/);
  await expect.element(verdict).toHaveTextContent('but the result still has it');
  await field('Merge function').fill(FIX);
  await expect.element(summary).toHaveTextContent(/^2 conflicts: 1 has no base, 1 keeps every edit\.$/);

  await expect.element(result).toHaveTextContent(', winner');
  expect(page.getByText('Also tried').query()).toBeNull();

  await page.getByText('Versions and Expected').click();
  await button('deep The base').click();
  await expect.element(verdict).toHaveTextContent('/deep?rev=3-d253');
  await field('Base').fill(await response('deep.rev1.json'));
  await expect.element(alert).toHaveTextContent('nearest common ancestor is 3-d253');
  await field('Base').fill(await response('deep.base.json'));
  await expect.element(verdict).toHaveAttribute('data-tone', 'good');

  await field('Local').fill(await responses('deleted.revs.json', 'deleted.base.json'));
  await expect.element(verdict).toHaveTextContent('This is not judged');
  await expect.element(verdict).toHaveAttribute('data-tone', 'neutral');
  await expect.element(result).toHaveTextContent(/Base 1-a17a29.*Remote.*− deleted/);
  await button('Include 2-41227c').click();
  await expect.element(verdict).not.toHaveTextContent('This is not judged');

  await field('Local').fill(await responses('again.revs.json', 'again.base.json'));
  await page.getByText('Also tried').click();
  await button('title: both change it').first().click();
  await expect.element(result).toHaveTextContent(/title: both change it(?!.*winner).*overruled/);
  await expect.element(button('title: both change it').first()).toHaveTextContent('overruled');

  const note = page.getByText('as CouchDB or PouchDB documents');
  await expect.element(note).toBeVisible();
  await field('Local').clear();
  await expect.element(note).not.toBeInTheDocument();
});

/** The base and two leaves of a document. The sides have different writers. */
function revisionsOf(_id: string, base: object, local: object, remote: object = {}) {
  const leaf = (hash: string, minute: number, change: object) => ({
    ...base,
    ...change,
    updatedBy: hash,
    updatedAt: `2026-11-02T08:0${minute}:00Z`,
    _id,
    _rev: `2-${hash}`,
    _revisions: { start: 2, ids: [hash, 'f'] },
  });
  return [
    { ...base, updatedBy: 'office', updatedAt: '2026-11-02T08:00:00Z', _id, _rev: '1-f' },
    leaf('b', 1, local),
    leaf('a', 2, remote),
  ];
}

it('shows both bugs of a database at once, keeps Expected, and lets the fix pass', async () => {
  const resolver = (name: string) => commands.readFile(`src/integration/fixtures/merge-claims/fieldbook/${name}.mjs`);
  const documents = [...'0123456789'].flatMap((i) => [
    revisionsOf(`customer_${i}`, { contacts: [{ id: 'p' }, { id: `q${i}` }] }, { contacts: [{ id: 'p' }] }),
    revisionsOf(`job_${i}`, { urgent: true }, { urgent: false }),
  ]);
  const exported = readConflictExport(
    JSON.stringify([...documents, revisionsOf('gone', { qty: 2 }, { qty: 1 }, { _deleted: true })].flat()),
  );
  assert(exported !== undefined);
  const ConflictPage = await loadConflictPage();
  openExport(exported);
  editForm({ code: await resolver('buggy') });
  await mount(<ConflictPage />, { window: [1366, 650] });
  const verdict = page.getByRole('status', { name: 'Verdict' });

  await expect.element(button('contacts[]: a removed item comes back 10')).toBeInViewport({ ratio: 1 });
  await expect.element(button('job_0 local set urgent to false')).toBeInViewport({ ratio: 1 });
  await page.getByText('Versions and Expected').click();
  await button('Draft…').click();
  await button('Use as Expected').click();
  await button('urgent: an edit is lost').click();
  await button('job_7').click();
  await expect.element(field('Expected')).toHaveValue('');
  await button('customer_0').click();
  await expect.element(verdict).toHaveTextContent(/^Not as expected/);

  editForm({ code: await resolver('fixed') });
  await expect.element(verdict).toHaveTextContent(/^As expected/);
  await button('Declare it a writer field').click();
  await expect
    .element(summary)
    .toHaveTextContent(/^20 conflicts: 20 keep every edit\. Declared: updatedBy \(writer\)\.$/);

  await button('gone').click();
  await button('Include 2-a').click();
  await expect.element(verdict).toHaveTextContent('Remote deleted the key, but the result still has it.');
});

it('counts what an edit has fixed, and does not deny the question that it shows', async () => {
  const ConflictPage = await loadConflictPage();
  await mount(<ConflictPage />, { window: [1440, 900] });
  const others = page.getByRole('status', { name: 'Other situations' });
  await field('Merge function').fill(BUG);
  await field('Local').fill(await responses('again.revs.json', 'again.base.json'));
  await page.getByText('Also tried').click();
  await expect.element(others).toHaveAttribute('aria-busy', 'false');
  await expect.element(others).toHaveTextContent('Can these invented situations happen');

  await field('Merge function').fill(FIX);
  await expect.element(others).toHaveTextContent(/[1-9] fixed, 0 new$/);
  await expect.element(page.getByRole('region', { name: 'Question' })).toBeVisible();
  expect(others).toHaveTextContent('but the guessed data model raises a question');
});

it('a version’s field grows and shrinks with its text', async () => {
  const ConflictPage = await loadConflictPage();
  await mount(<ConflictPage />, { window: [1440, 900] });
  const local = field('Local');
  const heightPx = () => local.element().clientHeight;
  await local.fill('one line');
  const shortPx = heightPx();

  await local.fill('another line\n'.repeat(30));
  expect(heightPx()).toBeGreaterThan(shortPx);
  await local.fill('one line');
  expect(heightPx()).toBe(shortPx);
});
