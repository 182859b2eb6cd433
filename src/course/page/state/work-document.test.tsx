// The work store on the browser's IndexedDB. A new WorkDocument is what a new visit creates.
// @module-tag long
import { describe, expect, it, vi } from 'vitest';
import { page } from 'vitest/browser';
import { z } from 'zod';
import { textDigest } from '#base/sha256.ts';
import { lazyDatabase } from '#laboratory/browser/lazy-database.ts';
import { type DocumentKind, WorkDocument } from '#laboratory/state/work-document.ts';
import { mount } from '#laboratory/testing/mount.tsx';
import { type DesignItem, emptyAssignment } from '../../assignments/assignment';
import { readyTasks } from '../../design/task-scenarios';
import { AssignmentPage } from '../assignments/assignment-page';
import { DRAFT_KIND } from '../assignments/draft';
import { nextQuestion } from '../assignments/identity';
import { collectWork, enrol, ownedBy, updatedEnrolment } from '../assignments/student-work';
import { markLessonDone, storedProgress } from './course-progress';
import { findEnrolment, saveEnrolments, signIn, storedStudents } from './enrolments';
import { storedLessonDraft } from './lesson-draft';
import { assignmentRoute } from './routes';
import { codeDocuments, documentName, practiceDocument } from './work-store';

async function visit<T>(kind: DocumentKind<T>): Promise<WorkDocument<T>> {
  const work = new WorkDocument(kind);
  await work.load();
  return work;
}

it('applies a change that a closing tab left behind only once', async () => {
  const first = { id: 'a', base: 0, value: 1 };
  const second = { id: 'b', base: 1, value: 5 };
  const merge = (stored: number, changed: number, base: number) => stored + changed - base;

  const totals: number[] = [];
  for (const change of [first, second, first]) {
    localStorage.setItem('ringside.pending/problems', JSON.stringify([change]));
    totals.push((await visit({ name: 'problems', schema: z.number(), empty: 0, merge })).value);
  }
  expect(totals).toEqual([1, 5, 5]);
});

it('merges what an earlier release writes at every start, without undoing a deletion', async () => {
  const items = [{ kind: 'lesson', name: 'replication', points: 1 }];
  const stored = async () => (await visit(DRAFT_KIND)).value;
  const visitAfterOldRelease = (title: string) => {
    const draft = { format: 'ringside-assignment', version: 1, id: 'a', title, items };
    localStorage.setItem('ringside.assignment-draft', JSON.stringify(draft));
    return visit(DRAFT_KIND);
  };

  const first = await visitAfterOldRelease('First');
  expect(first.value).toMatchObject({ title: 'First', items });
  first.set({ ...first.value, items: [] });
  await expect.poll(stored).toMatchObject({ items: [] });

  const second = await visitAfterOldRelease('Second');
  expect(second.value).toMatchObject({ title: 'Second', items: [] });
  second.set({ ...second.value, title: 'Mine' });
  await expect.poll(stored).toMatchObject({ title: 'Mine' });

  const third = await visitAfterOldRelease('Third');
  expect(third.value.title).toBe('Third');
  await mount(null);
  third.offerDisplaced('draft assignment');
  await page.getByRole('button', { name: 'Show the other' }).click();
  await expect.poll(stored).toMatchObject({ title: 'Mine' });
});

it('reads an earlier release’s work once in a visit, and not at each save', async () => {
  const readLegacy = vi.fn(async () => 1);
  const merge = (stored: number, changed: number, base: number) => stored + changed - base;
  const kind = { name: 'count', schema: z.number(), empty: 0, merge, readLegacy };
  const first = await visit(kind);

  readLegacy.mockResolvedValue(10);
  first.set(2);
  expect(await first.refresh()).toBe(2);
  expect(readLegacy).toHaveBeenCalledOnce();

  expect((await visit(kind)).value).toBe(11);
  expect(await first.refresh(), 'the first tab does not merge its older copy again').toBe(11);
});

it('gives an earlier release’s shared work to every id that it enrolled', async () => {
  const design = { kind: 'design', name: 'a', points: 1, task: readyTasks()[0]?.task } as DesignItem;
  const items = [
    design,
    { kind: 'code', name: 'compare-clocks', points: 1 },
    { kind: 'lesson', name: 'replication', points: 1 },
  ] as const;
  const assignment = { ...emptyAssignment('week'), title: 'Week', items: [...items] };
  const workOf = async (id: string) => {
    const enrolment = await enrol(assignment, { name: id, id });
    const [designed, code, lesson] = Object.values(await collectWork(assignment, ownedBy(enrolment)));
    return [designed?.attempt?.reason, code?.attempt?.source, lesson?.solution !== undefined];
  };

  const exercises = await lazyDatabase('ringside-exercises', 2, ['attempts', 'solutions', 'code'])();
  const documents = await lazyDatabase('ringside-work', 1, ['documents', 'legacy'])();
  const store = (name: string, value: unknown) =>
    documents.put('documents', { value, applied: [], displaced: [] }, name);
  const { settings, limits, seeds, scenario } = design.task;
  const designKey = `design=${textDigest(JSON.stringify(['week', 'a', 'A 1', settings, limits, seeds, scenario]))}`;
  await store(
    'enrolments',
    ['A 1', 'b2'].map((id) => ({ id, title: '', link: '', lessons: [], student: { name: id, id } })),
  );
  await store('progress', { lessons: ['replication'], exercises: {} });
  await exercises.put('attempts', { exercise: '{"attempt":{"choices":{},"reason":"Overlap"}}' }, designKey);
  await exercises.put('code', { source: 'first' }, 'compare-clocks');
  await storedStudents.refresh();

  expect(await workOf('c3')).toEqual([undefined, undefined, false]);
  expect(await workOf('b2')).toEqual([undefined, 'first', true]);
  expect(await workOf('A 1')).toEqual(['Overlap', 'first', true]);
});

it('work that release 10f0e110 hid behind a misspelt name returns, together with the work done since', async () => {
  const names = ['compare-clocks', 'merge-carts'];
  const items = names.map((name) => ({ kind: 'code', name, points: 1 }) as const);
  const assignment = { ...emptyAssignment('hidden'), title: 'Hidden', items };
  const student = { name: 'Student A', id: 'sa' };
  const since = await updatedEnrolment(assignment, student, 'sa astudent');
  saveEnrolments(since, { ...since, owner: 'sa', isCorrected: true });
  signIn(since.owner, { leavesPerson: false, sameAs: [], distinctFrom: [] });
  await codeDocuments('sa', 'compare-clocks').source.add('before');
  await codeDocuments(since.owner, 'merge-carts').source.add('since');

  await mount(<AssignmentPage hash={assignmentRoute('hidden')} />);
  await page.getByRole('button', { name: 'Yes, open that work' }).click();
  await expect.element(page.getByRole('region', { name: 'Progress' })).toBeVisible();

  const work = await collectWork(assignment, ownedBy(findEnrolment('hidden') ?? since));
  expect(Object.values(work).map(({ attempt }) => attempt)).toEqual([{ source: 'before' }, { source: 'since' }]);
  expect(nextQuestion('hidden', { student, answers: [], asksAgain: true })).toBeUndefined();
});

it('an assignment’s page shows the work of another tab when its window gets the focus again', async () => {
  const items = [{ kind: 'lesson', name: 'replication', points: 1 } as const];
  await enrol({ ...emptyAssignment('tabs'), title: 'Tabs', items }, { name: 'Student A', id: 'sa' });
  await mount(<AssignmentPage hash={assignmentRoute('tabs')} />);
  const progress = page.getByRole('region', { name: 'Progress' });
  await expect.element(progress).toMatchTextContent('0 of 1 done');

  markLessonDone('replication');
  window.dispatchEvent(new Event('focus'));
  await expect.element(progress).toMatchTextContent('1 of 1 done');
});

it('continues an attempt from a computer whose clock is ahead', async () => {
  const work = practiceDocument('ahead', 'exercise=two-truths');
  await work.add({ attempt: { exercise: 'restored', hints: 0, savedAtMs: 9 } });
  work.set({ attempt: { exercise: 'continued', hints: 0, savedAtMs: 5 } });
  await work.add({ attempt: { exercise: 'older file', hints: 0, savedAtMs: 1 } });

  expect((await work.refresh()).attempt?.exercise).toBe('continued');
});

describe('a record that cannot be read in full', () => {
  const connect = lazyDatabase('ringside-work', 1, ['documents', 'legacy']);
  const recordOf = (value: unknown) => ({ value, applied: [], displaced: [] });
  const put = async (key: IDBValidKey, record: unknown) => (await connect()).put('documents', record, key);
  const get = async (key: IDBValidKey): Promise<unknown> => (await connect()).get('documents', key);
  const listKind = (
    name: string,
    schema = z.object({ items: z.array(z.string()) }),
  ): DocumentKind<{ items: string[] }> => ({
    name,
    schema,
    empty: { items: [] },
    merge: (stored, changed) => ({ items: [...new Set([...stored.items, ...changed.items])] }),
  });

  it.each([
    ['invalid', recordOf({ items: 7 }), []],
    ['text', 'damaged', []],
    ['extended', recordOf({ items: ['pen'], owner: 'Ann' }), ['pen']],
    ['displaced', { ...recordOf({ items: ['pen'] }), displaced: [{ items: 7 }] }, ['pen']],
    ['annotated', { ...recordOf({ items: ['pen'] }), history: ['cap'] }, ['pen']],
  ])('stays as it is, while work goes on from its readable part: %s', async (name, record, readable) => {
    await put(name, record);
    await mount(null);

    await (await visit(listKind(name))).add({ items: ['ink'] });
    await (await visit(listKind(name))).add({ items: ['nib'] });

    await expect
      .element(page.getByText(new RegExp(`cannot read some of your saved work .*${name}`)).first())
      .toBeInTheDocument();
    expect((await visit(listKind(name))).value).toEqual({ items: [...readable, 'ink', 'nib'] });
    expect(await get(name)).toEqual(record);
    expect(await get([name, 2])).toBeUndefined();
  });

  it('is not overwritten by a tab that was already open, and neither is a second one', async () => {
    const work = await visit(listKind('open'));
    await work.add({ items: ['pen'] });
    await put('open', recordOf('newer'));
    await put(['open', 1], recordOf('newest'));

    work.set({ items: ['pen', 'ink'] });
    await work.refresh();
    expect([await get('open'), await get(['open', 1])]).toEqual([recordOf('newer'), recordOf('newest')]);
    expect((await visit(listKind('open'))).value).toEqual({ items: ['pen', 'ink'] });
  });

  it('is merged with the later work by a release that can read it', async () => {
    const older = listKind('upgraded', z.object({ items: z.array(z.string().max(3)) }));
    await put('upgraded', recordOf({ items: ['paper'] }));
    await (await visit(older)).add({ items: ['ink'] });

    await (await visit(listKind('upgraded'))).add({ items: ['nib'] });
    expect(await get('upgraded')).toMatchObject({ value: { items: ['paper', 'ink', 'nib'] } });
    expect(await get(['upgraded', 1])).toBeUndefined();
  });

  it('may be a change that a closing tab has left behind', async () => {
    const left = JSON.stringify([{ id: 'a', base: 1, value: 2 }]);
    localStorage.setItem('ringside.pending/left', left);

    await (await visit(listKind('left'))).add({ items: ['ink'] });
    expect(localStorage.getItem('ringside.pending/left')).toBe(left);
  });

  it('may hold a lesson that the editor cannot open', async () => {
    const record = recordOf({ lesson: { format: 'ringside-lesson', version: 99 }, sources: [], isEdited: true });
    await put('lesson-draft', record);
    expect(await storedLessonDraft.refresh()).toEqual({ isEdited: false });

    for (const title of ['M', 'My']) {
      storedLessonDraft.set({ lesson: { title }, isEdited: true });
      await storedLessonDraft.refresh();
    }
    expect(await get('lesson-draft')).toEqual(record);
    expect(await get(['lesson-draft', 1])).toMatchObject({ value: { lesson: { title: 'My' } } });
  });

  it('may hold an attempt that cannot be opened', async () => {
    const key = `${documentName('exercise', 'exercise=two-truths')}@newer`;
    const record = recordOf({ attempt: { exercise: '{"version":99}', hints: 0, savedAtMs: 1 } });
    await put(key, record);

    await practiceDocument('newer', 'exercise=two-truths').add({
      attempt: { exercise: 'mine', hints: 0, savedAtMs: 2 },
    });
    expect(await get(key)).toEqual(record);
    expect(await get([key, 1])).toMatchObject({ value: { attempt: { exercise: 'mine' } } });
  });

  it('is not one that has former names, or lacks newer fields', async () => {
    const predictions = { 'merkle-trees/3': { answers: 1, isRight: true } };
    await put('progress@former', recordOf({ lessons: ['copies'], exercises: {}, predictions }));

    await storedProgress.of('former').add({ lessons: ['demo'], exercises: {}, tasks: {}, predictions: {} });
    expect(await get('progress@former')).toMatchObject({
      value: { lessons: expect.arrayContaining(['replication', 'demo']) },
    });
  });
});
