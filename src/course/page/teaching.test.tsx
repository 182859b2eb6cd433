// @module-tag long
// The pages for teachers.
import { assert, describe, expect, it, onTestFinished, vi } from 'vitest';
import { commands, page } from 'vitest/browser';
import { mount } from '#laboratory/testing/mount.tsx';
import { parseAssignment } from '../assignments/assignment-file';
import { collectFiles } from '../gradebook/collect-files';
import { type Gradebook, gradeClass } from '../gradebook/gradebook';
import { buildRoster } from '../gradebook/roster';
import { draftFromFile } from '../lessons/editing/draft';
import { LESSON_FORMAT } from '../lessons/lesson-schema';
import { ClassResults } from './gradebook/class-results';
import { GradingPage } from './gradebook/grading-page';
import { loadGradeSheet, useGrading } from './gradebook/grading-state';
import { DraftStep } from './lesson-editor/draft-step';
import { setDraft, useDraft } from './lesson-editor/draft-store';

describe('the results of a class', () => {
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
});

describe('a Moodle download', () => {
  const FOLDER = 'src/integration/fixtures/grading/moodle-4.5';
  const TYPED = /Namesake|Àccent|00100\d/;

  /** Shows the download's grades without a sheet. Every replay counts as a pass. */
  async function mountGraded(download: string): Promise<void> {
    const assignment = parseAssignment(await commands.readFile(`${FOLDER}/assignment.json`));
    const zip = Uint8Array.from(await commands.readFile(`${FOLDER}/${download}`, 'latin1'), (byte) =>
      byte.charCodeAt(0),
    );
    const files = await collectFiles([{ path: download, sizeBytes: zip.length, read: async () => zip }]);
    const gradebook = await gradeClass(assignment, buildRoster(assignment, files), async (jobs) =>
      jobs.map(() => ({ status: 'solved', reason: '' })),
    );

    useGrading.setState({ ...useGrading.getInitialState(), assignment, gradebook }, true);
    await mount(<GradingPage />);
    await expect.element(page.getByRole('region', { name: 'Students' })).toBeVisible();
  }

  async function chooseSheet(name: string): Promise<void> {
    await loadGradeSheet(new File([await commands.readFile(`${FOLDER}/${name}`)], name));
    await expect.element(page.getByRole('region', { name: 'Grade sheet' })).toBeVisible();
  }

  it('of anonymous groups names nobody, before or after the worksheet is chosen', async () => {
    await mountGraded('anonymous-groups-folders.zip');
    expect(document.body.textContent).not.toMatch(TYPED);

    await chooseSheet('anonymous-groups-worksheet.csv');
    expect(document.body.textContent).not.toMatch(TYPED);
    expect(page.getByRole('button', { name: 'Show names' }).query()).toBeNull();
  });

  it.each([
    ['a worksheet with names', () => chooseSheet('groups-worksheet.csv')],
    ['Show names', () => page.getByRole('button', { name: 'Show names' }).click()],
  ])('of other groups shows the names after %s', async (_, reveal) => {
    await mountGraded('groups-folders.zip');
    await reveal();

    await expect.element(page.getByRole('region', { name: 'Students' })).toMatchTextContent(TYPED);
  });

  it('of single students shows their names at once', async () => {
    await mountGraded('plain-folders.zip');

    await expect.element(page.getByRole('region', { name: 'Students' })).toMatchTextContent(/00100\d/);
  });
});

describe('a step of a draft', () => {
  const FILE = JSON.stringify({
    format: LESSON_FORMAT,
    version: 8,
    name: 'counting',
    title: 'Counting',
    about: 'Three steps.',
    part: 'Basics',
    minutes: 1,
    steps: [{ scene: {}, say: 'one' }, { say: 'two' }, { say: 'three' }],
  });

  it.each([
    ['Move step 2 up', ['two', 'one', 'three']],
    ['Move step 2 down', ['one', 'three', 'two']],
    ['Delete step 2', ['one', 'three']],
  ])('“%s” leaves the steps %j', async (name, texts) => {
    const draft = draftFromFile(FILE);
    const { steps } = draft.lesson;
    assert(steps[1]);
    setDraft(draft);
    await mount(<DraftStep steps={steps} step={steps[1]} index={1} played={undefined} onPreview={undefined} />);

    await page.getByRole('button', { name }).click();
    expect(useDraft.getState().draft?.lesson.steps.map(({ say }) => say)).toEqual(texts);
  });
});
