// The work store on the browser's IndexedDB. A new WorkDocument is what a new visit creates.
// @module-tag long
import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { z } from 'zod';
import { DRAFT_KIND } from '../features/teaching/assignments/draft';
import { mount } from '../testing/mount';
import { type DocumentKind, WorkDocument } from './work-document';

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
