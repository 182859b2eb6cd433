// @module-tag long
import { expect, it, onTestFinished, vi } from 'vitest';
import { commands, page } from 'vitest/browser';
import { parseAssignment } from '../../../../course/assignments/assignment-file';
import type { Gradebook } from '../../../../interop/gradebook/gradebook';
import { mount } from '../../../testing/mount';
import { ClassResults } from './class-results';

it('saves the points in the number format that the teacher chooses', async () => {
  const assignment = parseAssignment(
    await commands.readFile('src/integration/fixtures/grading/moodle-4.5/assignment.json'),
  );
  const student = { name: 'Ann Lee', id: 's1', points: 1.5, items: [], flags: [], file: 'ann.json' };
  const gradebook = { assignment, students: [student], files: [] } as unknown as Gradebook;
  await mount(<ClassResults gradebook={gradebook} defaultDecimalMark="." />);

  const saved = vi.spyOn(URL, 'createObjectURL');
  onTestFinished(() => saved.mockRestore());
  const save = async () => {
    await page.getByRole('button', { name: 'Save points and feedback' }).click();
    return (saved.mock.lastCall?.[0] as Blob | undefined)?.text();
  };

  expect(await save()).toContain(',1.5,7,');
  await page.getByLabelText('Number format').selectOptions(',');
  expect(await save()).toContain(';1,5;7;');
});
