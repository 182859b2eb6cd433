// @module-tag long
// The conflict debugger.

import { flushSync } from 'react-dom';
import { assert, describe, expect, it } from 'vitest';
import { commands, page, userEvent } from 'vitest/browser';
import { currentHash, replaceHash } from '#laboratory/browser/address.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { createLab, mount, textProblems } from '#laboratory/testing/mount.tsx';
import { readConflictExport } from '#simulator/interop/data/database-export.ts';
import { conflictLink } from '../conflicts/checker/conflict-link';
import { CodeEditor } from './code-editor';
import { editForm, formFromFile, replaceForm } from './conflict-form';
import { openExport } from './conflict-import';
import { ConflictList } from './conflict-list';
import { loadConflictPage } from './conflict-page';
import { LinkedResolveDialog } from './linked-resolve-dialog';

// The debugger's links, its data model form and its code editor.
describe('a conflict', () => {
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

  it('says that a pasted 64-bit id is read as text', async () => {
    await openLink();
    const note = page.getByText('such as 1700000000000000256, are read as text');
    const local = page.getByRole('textbox', { name: 'Local', exact: true });

    await local.fill('{"city":1700000000000000256}');
    await expect.element(note).toBeVisible();
    await local.fill('{"city":17}');
    await expect.element(note).not.toBeInTheDocument();

    await local.fill('{"base":1700000000000000256,"local":1,"remote":2}');
    await expect.element(local).toHaveDisplayValue('1');
    await expect.element(note).toBeVisible();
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
});

// The debugger's table of edits on a laptop, and the way from the Resolve dialog to the debugger and back.
describe('the table of edits', () => {
  const verdict = page.getByRole('status', { name: 'Verdict' });
  const edits = page.getByRole('region', { name: 'Edits' });
  const button = (name: string) => page.getByRole('button', { name });
  const field = (name: string) => page.getByRole('textbox', { name, exact: true });

  async function openConflict(file: object): Promise<void> {
    const ConflictPage = await loadConflictPage();
    replaceForm(formFromFile({ call: 'merge(base, local, remote)', ...file }));
    await mount(<ConflictPage />, { window: [1366, 650] });
  }

  const WORDS = 'the valve on the north side must stay closed until the pressure has dropped'.split(' ');
  const MANUAL = Array.from({ length: 28 }, (_, i) => `${i + 1}. ${WORDS.join(' ')}`);
  const manualWith = (line: number, word: string) =>
    MANUAL.with(line, MANUAL[line]?.replace('north', word) ?? '').join('\n');
  const fieldsOf = (partOf: (index: number) => number) =>
    Object.fromEntries(Array.from({ length: 200 }, (_, i) => [`field${i}`, partOf(i)]));

  it.each<[string, object, RegExp, RegExp]>([
    [
      'three leaves and an expected value',
      {
        base: { steps: ['isolate'] },
        siblings: ['drain', 'seal', 'test'].map((step) => ({ steps: ['isolate', step] })),
        expected: { steps: ['isolate', 'drain', 'seal', 'test'] },
        mergeFunction: '(base, [a, b]) => ({ steps: [...new Set([...a.steps, ...b.steps])] })',
        call: 'merge(base, siblings)',
      },
      /^Not as expected: sibling 3 added/,
      /^item "test" missing unchanged unchanged \+ "test" .*missing ✗ not as expected "test"$/,
    ],
    [
      'no base',
      {
        siblings: [
          { a: 1, note: null },
          { a: 1, phone: '555' },
        ],
        mergeFunction: '(base, local) => local',
      },
      /^Remote has phone, but the result lacks it/,
      /^phone unknown missing "555" .*missing ✗ remote’s edit is lost$/,
    ],
    [
      'no base and two titles',
      { siblings: [{ title: 'Weekend' }, { title: 'Shopping' }], mergeFunction: '(base, local) => local' },
      /unknown which side changed/,
      /^title unknown "Weekend" "Shopping" .*"Weekend" ! remote’s value is overruled$/,
    ],
    [
      'a reordered list',
      {
        base: { logins: [{ id: 1 }, { id: 2 }, { id: 3 }], n: 0 },
        siblings: [
          { logins: [{ id: 1 }, { id: 2 }, { id: 3 }], n: 1 },
          { logins: [{ id: 3 }, { id: 1 }, { id: 2 }], n: 0 },
        ],
        mergeFunction: '(base, local) => local',
      },
      /^Remote reordered logins/,
      /^order, by id 1, 2, 3 1, 2, 3 3, 1, 2 .*1, 2, 3 ✗ remote’s order is lost$/,
    ],
    [
      'a removed item that comes back',
      { base: ['jam', 'tea'], siblings: [['jam'], ['jam', 'tea', 'oil']], mergeFunction: '(base, a, b) => b' },
      /the result still has it/,
      /^item "tea" "tea" − removed ✗ this change is not in the result unchanged "tea" ✗ brought back/,
    ],
    [
      'a declared order',
      {
        base: ['open', 'close'],
        siblings: [
          ['open', 'drain', 'close'],
          ['open', 'close'],
        ],
        model: { fields: { $: 'ordered-list' } },
        mergeFunction: '(base, local) => [...base, local[1]]',
      },
      /^"drain" must come before "close"/,
      /"open", "close", "drain" ✗ "drain" must come before "close"/,
    ],
    [
      'a result that is not judged',
      {
        base: ['pen'],
        siblings: [[], ['pen', 'cup']],
        mergeFunction: '(base, siblings) => siblings.flat().length',
        call: undefined,
      },
      /^Cannot judge/,
      /^whole value \["pen"\] \[\] \["pen", "cup"\] 2$/,
    ],
    [
      '"1" against 1',
      {
        base: { a: '', room: 1 },
        siblings: [
          { a: null, room: 1 },
          { a: '', room: '1' },
        ],
        mergeFunction: '(base, local) => local',
      },
      /^Remote set room to "1", but the result has 1\./,
      /^room 1 unchanged "1" .*1 ✗ remote’s edit is lost$/,
    ],
    [
      'a text of 2 kB',
      {
        base: { manual: MANUAL.join('\n') },
        siblings: [{ manual: manualWith(2, 'south') }, { manual: manualWith(25, 'east') }],
        mergeFunction: '(base, local) => local',
      },
      /^Remote changed "north" to "east" in line 26 of manual/,
      /line 3: .*northsouth.*✗ line 26: .*northeast.*line 3: .*northsouth.*✗ line 26 lacks “east”: remote’s edit is lost$/,
    ],
    [
      '200 edits',
      {
        base: fieldsOf(() => 0),
        siblings: [fieldsOf((i) => Number(i < 199)), fieldsOf((i) => Number(i === 199))],
        mergeFunction: '(base, local) => local',
      },
      /^Remote set field199 to 1/,
      /^field199 0 unchanged 1 .*0 ✗ remote’s edit is lost$/,
    ],
    [
      'a delete',
      {
        base: { name: 'Pump', qty: 2 },
        siblings: [undefined, { name: 'Pump', qty: 5 }],
        mergeFunction: '(base, a, b) => a ?? b',
      },
      /^Local deleted the key/,
      /^whole value qty: 2 name: "Pump" − deleted .*qty: 5 .*! local’s removal is overruled$/,
    ],
    [
      'a function that throws',
      {
        base: { a: 0, b: 0 },
        siblings: [
          { a: 1, b: 0 },
          { a: 0, b: 1 },
        ],
        mergeFunction: '(base, local) => local.list.concat(1)',
      },
      /fails/,
      /^No result: .*local\.list is undefined/,
    ],
  ])('with %s, the worst row is in view, and nothing overlaps', async (_, file, headline, row) => {
    await openConflict(file);
    await expect.element(verdict).toMatchTextContent(headline);

    const worst = edits.element().querySelector<HTMLElement>('tr[data-tone]');
    expect(worst).toMatchTextContent(row);
    await expect.element(worst).toBeInViewport({ ratio: 1 });
    expect(edits.element().scrollTop).toBe(0);
    expect(edits.element().scrollWidth).toBe(edits.element().clientWidth);
    expect(textProblems(page.getByRole('region', { name: 'Result', exact: true }).element())).toEqual([]);
  });

  it('the word diff, the unchanged fields and the whole result are one click away', async () => {
    const version = (manual: string) => ({ title: 'Boiler', manual });
    await openConflict({
      base: version(MANUAL.join('\n')),
      siblings: [version(manualWith(2, 'south')), version(manualWith(25, 'east'))],
      mergeFunction: '(base, local) => local',
    });

    await button('Show the word diff').click();
    await expect
      .element(page.getByRole('region', { name: 'Remote against the base' }))
      .toMatchTextContent('26. the valve on the northeast side');
    await edits.getByText('1 field that nobody changed').click();
    await expect.element(edits).toMatchTextContent('title: "Boiler"');
    await edits.getByText('The whole result').click();
    await expect.element(edits).toMatchTextContent('28. the valve on the north side');
  });

  it('the invariant and the answer about a counter decide the headline', async () => {
    const base = { minutes: 0 };
    await openConflict({ base, siblings: [{ minutes: 15 }, { minutes: 15 }], mergeFunction: '(base, local) => local' });
    await expect.element(verdict).toMatchTextContent('Is it a counter?');
    await button('Declare it a counter').click();
    await expect.element(verdict).toMatchTextContent('minutes is 15, but as a counter it must be 30.');

    editForm({ model: JSON.stringify({ invariant: '(merged) => merged.minutes < 10 || "too long"' }) });
    await expect.element(verdict).toMatchTextContent('The result breaks the invariant: too long.');
    await expect.element(verdict).toHaveAttribute('data-tone', 'bad');
  });

  it('the draft says that the test with swapped arguments will fail', async () => {
    await openConflict({
      base: { a: 'x' },
      siblings: [{ a: 'y' }, { a: 'z' }],
      mergeFunction: '(base, local) => local',
    });
    await expect.element(verdict).toMatchTextContent('Two devices');
    await button('Copy as a test').first().click();
    await expect
      .element(page.getByRole('dialog'))
      .toMatchTextContent('The second test, which swaps the arguments, will fail');
  });

  it('a cluster’s conflict keeps its names, and the result returns to Resolve while the siblings are the same', async () => {
    const lab = await createLab({ nodes: 3 });
    const [phone, laptop] = [lab.client('phone'), lab.client('laptop')];
    await phone.put('trip', { budget: 100 });
    await laptop.get('trip');
    await phone.put('trip', { budget: 80 }, { via: 'n1' });
    await laptop.put('trip', { budget: 130 }, { via: 'n2' });
    const openResolve = () =>
      mount(<LinkedResolveDialog onClose={() => undefined} />, { lab, ui: { selectedKey: 'trip' } });
    const dialog = page.getByRole('dialog');

    await openResolve();
    await expect.element(dialog).toMatchTextContent(/Common ancestor\s*budget: 100.*Changes to a number are added up/);
    await button('Debug this conflict').click();
    await expect.poll(currentHash).toBe('#debug-conflict');
    const ConflictPage = await loadConflictPage();
    await mount(<ConflictPage />, { lab });
    editForm({ code: '(base, a, b) => ({ budget: Math.min(a.budget, b.budget) })' });

    await expect.element(verdict).toMatchTextContent('Both sides changed budget, and the result keeps phone’s.');
    await expect.element(field('phone')).toHaveValue('{"budget":80}');
    expect(edits).toMatchTextContent(/^Base D1\s*phone D2\s*laptop D3.*laptop’s edit is overruled/);
    expect(page.getByRole('columnheader', { name: 'laptop' }).element().getAttribute('style')).toContain('--version-2');
    expect(
      button('Replay')
        .elements()
        .filter((one) => one.checkVisibility()),
    ).toHaveLength(1);

    await button('Back to Resolve').click();
    await expect.poll(() => useUiStore.getState().dialog).toBe('resolve');
    await openResolve();
    await expect.element(field('Or store the result of your merge function')).toHaveValue('{"budget":80}');

    const returnWith = async (code: string) => {
      await mount(<ConflictPage />, { lab });
      editForm({ code });
      await expect.element(verdict).toMatchTextContent('which no side wrote');
      await openResolve();
    };
    await returnWith('(base, a, b) => ({ budget: 110, note: undefined, at: new Date(0) })');
    await expect
      .element(field('Or store the result of your merge function'))
      .toHaveValue('{"budget":110,"at":"1970-01-01T00:00:00.000Z"}');
    await returnWith('(base, a, b) => ({ budget: 110, seen: new Set([1]) })');
    await expect.element(dialog).toMatchTextContent('Nodes store JSON, which cannot hold new Set([1]), so your');

    await lab.put('trip', { budget: 1 });
    await openResolve();
    await expect.element(dialog).toMatchTextContent('The siblings have changed since you debugged them');
    expect(dialog).not.toMatchTextContent('Or store the result');

    await mount(<ConflictPage />, { lab });
    await field('phone').click();
    await userEvent.keyboard('  ');
    await expect.element(field('Local')).toHaveFocus();
    editForm({ base: '1', siblings: ['2', '1'] });
    await expect.element(edits).toMatchTextContent(/^Base\s*Local\s*Remote/);
  });

  it('the main button of Resolve deletes the key if the function does, until the user types a value', async () => {
    const lab = await createLab({ nodes: 3 });
    const [phone, laptop] = [lab.client('phone'), lab.client('laptop')];
    await phone.put('trip', { budget: 100 });
    await laptop.get('trip');
    await phone.put('trip', { budget: 80 }, { via: 'n1' });
    await laptop.delete('trip', { via: 'n2' });
    const openResolve = () =>
      mount(<LinkedResolveDialog onClose={() => undefined} />, { lab, ui: { selectedKey: 'trip' } });

    await openResolve();
    await button('Debug this conflict').click();
    await expect.poll(currentHash).toBe('#debug-conflict');
    const ConflictPage = await loadConflictPage();
    await mount(<ConflictPage />, { lab });
    editForm({ code: '(base, local, remote) => undefined' });
    await expect.element(edits).toMatchTextContent('phone’s edit is overruled');

    await openResolve();
    await expect.element(button('Delete the key')).toHaveClass('bg-accent');
    expect(button('Put merged value')).not.toHaveClass('bg-accent');

    await page.getByRole('dialog').getByRole('textbox').fill('{"budget":90}');
    await expect.element(button('Put merged value')).toHaveClass('bg-accent');
    expect(button('Delete the key')).not.toHaveClass('bg-accent');
  });

  it('the row of a record that is marked as deleted says that it hides an edit', async () => {
    const base = { title: 'tea' };
    await openConflict({
      base,
      siblings: [{ title: 'jam' }, { ...base, deleted: true }],
      mergeFunction: '() => ({ title: "jam", deleted: true })',
      call: 'merge()',
    });
    await expect
      .element(edits)
      .toMatchTextContent(/title: "jam".*local’s edit is in a record that is marked as deleted/);
    await expect.element(verdict).toHaveAttribute('data-tone', 'warning');
  });
});

const guide = await commands.readFile('docs/fix-a-conflict.md');
const [BUG = '', FIX = ''] = guide.match(/(?<=file=sync\.mjs\n)[^`]+/g) ?? [];

const response = (name: string) => commands.readFile(`src/integration/fixtures/couchdb/${name}`);
const responses = async (...names: string[]) => `[${await Promise.all(names.map(response))}]`;
const TWO_CONFLICTS = await responses('deep.revs.json', 'again.revs.json', 'again.base.json');

describe('the list of conflicts', () => {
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
    expect(summary).toMatchTextContent(/^2 conflicts\./);
    expect(button('other-').elements()).toHaveLength(2);
  });

  it('lists the conflicts of a CouchDB export, and gives an incomplete one no verdict', async () => {
    const ConflictPage = await loadConflictPage();
    await mount(<ConflictPage />, { window: [1440, 900] });
    const result = page.getByRole('region', { name: 'Result', exact: true });
    const verdict = page.getByRole('status', { name: 'Verdict', includeHidden: true });
    const alert = page.getByRole('alert');

    await field('Local').fill(await response('two.pouch-conflicts-log.txt'));
    await expect.element(alert).toMatchTextContent('?open_revs=all&revs=true');
    await expect.element(field('Remote')).toHaveValue('');
    await expect.element(verdict).toMatchTextContent(/^$/);

    await field('Merge function').fill(BUG);
    await field('Local').fill(TWO_CONFLICTS);
    await expect.element(summary).toMatchTextContent(/^2 conflicts: 1 brings back a removed item, 1 has no base\.$/);
    await expect.element(verdict).toMatchTextContent('but the result still has it');
    await field('Merge function').fill(FIX);
    await expect.element(summary).toMatchTextContent(/^2 conflicts: 1 has no base, 1 keeps every edit\.$/);

    await expect.element(result).toMatchTextContent(', winner');
    expect(page.getByText('Also tried').query()).toBeNull();

    await page.getByText('Versions and Expected').click();
    await button('deep The base').click();
    await expect.element(verdict).toMatchTextContent('/deep?rev=3-d253');
    await field('Base').fill(await response('deep.rev1.json'));
    await expect.element(alert).toMatchTextContent('nearest common ancestor is 3-d253');
    await field('Base').fill(await response('deep.base.json'));
    await expect.element(verdict).toHaveAttribute('data-tone', 'good');

    await field('Local').fill(await responses('deleted.revs.json', 'deleted.base.json'));
    await expect.element(verdict).toMatchTextContent('This is not judged');
    await expect.element(verdict).toHaveAttribute('data-tone', 'neutral');
    await expect.element(result).toMatchTextContent(/Base 1-a17a29.*Remote.*− deleted/);
    await button('Include 2-41227c').click();
    await expect.element(verdict).not.toMatchTextContent('This is not judged');

    await field('Local').fill(await responses('again.revs.json', 'again.base.json'));
    await page.getByText('Also tried').click();
    await button('title: both change it').first().click();
    await expect.element(result).toMatchTextContent(/title: both change it(?!.*winner).*overruled/);
    await expect.element(button('title: both change it').first()).toMatchTextContent('overruled');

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
    await expect.element(verdict).toMatchTextContent(/^Not as expected/);

    editForm({ code: await resolver('fixed') });
    await expect.element(verdict).toMatchTextContent(/^As expected/);
    await button('Declare it a writer field').click();
    await expect
      .element(summary)
      .toMatchTextContent(/^20 conflicts: 20 keep every edit\. Declared: updatedBy \(writer\)\.$/);

    await button('gone').click();
    await button('Include 2-a').click();
    await expect.element(verdict).toMatchTextContent('Remote deleted the key, but the result still has it.');
  });

  it('counts what an edit has fixed, and does not deny the question that it shows', async () => {
    const ConflictPage = await loadConflictPage();
    await mount(<ConflictPage />, { window: [1440, 900] });
    const others = page.getByRole('status', { name: 'Other situations' });
    await field('Merge function').fill(BUG);
    await field('Local').fill(await responses('again.revs.json', 'again.base.json'));
    await page.getByText('Also tried').click();
    await expect.element(others).toHaveAttribute('aria-busy', 'false');
    await expect.element(others).toMatchTextContent('Can these invented situations happen');

    await field('Merge function').fill(FIX);
    await expect.element(others).toMatchTextContent(/[1-9] fixed, 0 new$/);
    await expect.element(page.getByRole('region', { name: 'Question' })).toBeVisible();
    expect(others).toMatchTextContent('but the guessed data model raises a question');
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
});
