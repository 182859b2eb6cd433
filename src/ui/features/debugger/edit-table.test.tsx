// The debugger's table of edits on a laptop, and the way from the Resolve dialog to the debugger and back.
// @module-tag long
import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { currentHash } from '../../browser/address';
import { useUiStore } from '../../state/ui-store';
import { createLab, mount, textProblems } from '../../testing/mount';
import { editForm, formFromFile, replaceForm } from './conflict-form';
import { loadConflictPage } from './conflict-page';
import { ResolveDialog } from './resolve-dialog';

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
  await expect.element(verdict).toHaveTextContent(headline);

  const worst = edits.element().querySelector<HTMLElement>('tr[data-tone]');
  expect(worst).toHaveTextContent(row);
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
    .toHaveTextContent('26. the valve on the northeast side');
  await edits.getByText('1 field that nobody changed').click();
  await expect.element(edits).toHaveTextContent('title: "Boiler"');
  await edits.getByText('The whole result').click();
  await expect.element(edits).toHaveTextContent('28. the valve on the north side');
});

it('the invariant and the answer about a counter decide the headline', async () => {
  const base = { minutes: 0 };
  await openConflict({ base, siblings: [{ minutes: 15 }, { minutes: 15 }], mergeFunction: '(base, local) => local' });
  await expect.element(verdict).toHaveTextContent('Is it a counter?');
  await button('Declare it a counter').click();
  await expect.element(verdict).toHaveTextContent('minutes is 15, but as a counter it must be 30.');

  editForm({ model: JSON.stringify({ invariant: '(merged) => merged.minutes < 10 || "too long"' }) });
  await expect.element(verdict).toHaveTextContent('The result breaks the invariant: too long.');
  await expect.element(verdict).toHaveAttribute('data-tone', 'bad');
});

it('the draft says that the test with swapped arguments will fail', async () => {
  await openConflict({ base: { a: 'x' }, siblings: [{ a: 'y' }, { a: 'z' }], mergeFunction: '(base, local) => local' });
  await expect.element(verdict).toHaveTextContent('Two devices');
  await button('Copy as a test').first().click();
  await expect
    .element(page.getByRole('dialog'))
    .toHaveTextContent('The second test, which swaps the arguments, will fail');
});

it('a cluster’s conflict keeps its names, and the result returns to Resolve while the siblings are the same', async () => {
  const lab = await createLab({ nodes: 3 });
  const [phone, laptop] = [lab.client('phone'), lab.client('laptop')];
  await phone.put('trip', { budget: 100 });
  await laptop.get('trip');
  await phone.put('trip', { budget: 80 }, { via: 'n1' });
  await laptop.put('trip', { budget: 130 }, { via: 'n2' });
  const openResolve = () => mount(<ResolveDialog onClose={() => undefined} />, { lab, ui: { selectedKey: 'trip' } });
  const dialog = page.getByRole('dialog');

  await openResolve();
  await expect.element(dialog).toHaveTextContent(/Common ancestor\s*budget: 100.*Changes to a number are added up/);
  await button('Debug this conflict').click();
  await expect.poll(currentHash).toBe('#debug-conflict');
  const ConflictPage = await loadConflictPage();
  await mount(<ConflictPage />, { lab });
  editForm({ code: '(base, a, b) => ({ budget: Math.min(a.budget, b.budget) })' });

  await expect.element(verdict).toHaveTextContent('Both sides changed budget, and the result keeps phone’s.');
  await expect.element(field('phone')).toHaveValue('{"budget":80}');
  expect(edits).toHaveTextContent(/^Base D1\s*phone D2\s*laptop D3.*laptop’s edit is overruled/);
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

  await lab.put('trip', { budget: 1 });
  await openResolve();
  await expect.element(dialog).toHaveTextContent('The siblings have changed since you debugged them');
  expect(dialog).not.toHaveTextContent('Or store the result');
});
