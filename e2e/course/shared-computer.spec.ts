// Two students use one browser and its tabs, in a seeded order. What each sees and hands in must agree with a model:
// no typed text is lost silently, and no points pass to another person unflagged. `STUDENT_SEEDS=20` runs more orders.
import { randomStream } from '#base/random.ts';
import { consecutiveSeeds } from '../support/samples';
import { expect, test } from '../support/test';
import {
  button,
  type Computer,
  enter,
  expectName,
  expectSignIn,
  fieldOf,
  KINDS,
  LINK,
  NOT_THE_SAME,
  newStudent,
  OTHER_LINK,
  openItem,
  openOverview,
  progressOf,
  type Student,
  startComputer,
  type Tab,
  TYPED_KINDS,
} from './shared-computer';

test.use({ simulated: true, ownPage: true });

const SEED_IN_CI = 1;

type Action = readonly [name: string, run: (tab: Tab) => Promise<void>];

function actionsOn(computer: Computer, isLong: boolean): readonly Action[] {
  const typing = TYPED_KINDS.map((kind): Action => [`type: ${kind}`, (tab) => computer.type(tab, kind)]);
  const solving = KINDS.map((kind): Action => [`solve: ${kind}`, (tab) => computer.solve(tab, kind)]);
  const withoutRoom = ([name, run]: Action): Action => [
    `${name}, with a full quota`,
    (tab) => computer.withFullQuota(tab, () => run(tab)),
  ];
  const repeated: readonly Action[] = [
    ...typing,
    ['change to the other person', (tab) => computer.changeId(tab, false)],
    ['restore a file', (tab) => computer.restore(tab)],
    ['go back', (tab) => computer.goBack(tab)],
    ['solve in a new tab', (tab) => computer.solveInNewTab(tab, computer.pick(KINDS))],
  ];

  return [
    ...repeated,
    ...(isLong ? repeated : []),
    ...solving,
    withoutRoom(computer.pick(typing)),
    withoutRoom(computer.pick(solving)),
    ['call the other id a correction', (tab) => computer.changeId(tab, true)],
    ['reload', (tab) => computer.reload(tab)],
    ['go forward as the other person', (tab) => computer.handOverHistory(tab, computer.pick(KINDS))],
    ['type and close the tab', (tab) => computer.typeAndClose(tab)],
    ['misspell the name', (tab) => computer.misspell(tab)],
  ];
}

for (const seed of consecutiveSeeds(1, Number(process.env.STUDENT_SEEDS ?? 4)))
  test(`two students in several tabs keep their own work, seed ${seed}`, {
    tag: seed === SEED_IN_CI ? [] : '@nightly',
  }, async ({ page }) => {
    const random = randomStream(seed, 'shared computer');
    const computer = await startComputer(page, random);
    const actions = actionsOn(computer, seed !== SEED_IN_CI);

    for (const [name, run] of random.sample(actions, actions.length)) {
      const tab = computer.pick(computer.tabs);
      await test.step(`${computer.student.name} in tab ${computer.tabs.indexOf(tab) + 1}: ${name}`, () => run(tab));
      for (const { page } of computer.tabs) await expect(page.locator('html')).not.toHaveAttribute('data-storing');
    }
    for (const tab of computer.tabs) await computer.handIn(tab);
    await computer.changeId(computer.pick(computer.tabs), false);
  });

test('a corrected id takes the work along, and leaves nothing to the id’s real holder', async ({ page }) => {
  const computer = await startComputer(page, randomStream(1, 'correction'));
  const [first, second] = computer.tabs as [Tab, Tab];
  const change = async (student: Student, answer: string) => {
    await openOverview(first);
    await button(page, 'Change').click();
    await enter(page, student);
    await computer.become(first, student, answer, NOT_THE_SAME);
  };
  await computer.type(second, 'code');
  await computer.type(first, 'code');

  await change({ ...computer.ann, id: 'a2', hasTakenWork: true }, 'Correct my id');
  await computer.type(second, 'code');

  await change(newStudent('Cy', 'a1'), 'Switch to another person');
  await computer.handIn(first);
});

test('Forward opens the next student’s variant of an exercise', async ({ page }) => {
  const computer = await startComputer(page, randomStream(1, 'history'));
  const [tab] = computer.tabs as [Tab];

  await computer.handOverHistory(tab, 'exercise');
  await computer.handIn(tab);
  await computer.changeId(tab, false);
});

test('a student keeps the id of each assignment, and its items earn points under that id', async ({ page }) => {
  const computer = await startComputer(page, randomStream(1, 'two ids'));
  const [first, second] = computer.tabs as [Tab, Tab];
  await first.page.goto(`/${OTHER_LINK}`);
  await enter(first.page, newStudent('Ann', 'a2'));
  await button(first.page, 'Correct my id').click();
  await expectName(first.page, newStudent('Ann', 'a2'));
  await expectSignIn(second, newStudent('Ann', 'a2'));

  await computer.type(second, 'code');
  await computer.solve(second, 'lesson');
  await computer.handIn(second);
  await first.page.reload();
  await expectName(first.page, newStudent('Ann', 'a2'));
});

test('earlier work goes to the first student, and the next is not put into that student’s assignment', async ({
  page,
}) => {
  await page.goto('/#code=compare-clocks');
  await fieldOf(page, 'code').fill('// before enrolling');
  await page.goto(`/${LINK}`);
  await enter(page, newStudent('Ann', 'a1'));
  await expect(progressOf(page)).toContainText('Started');

  await page.goto(`/${OTHER_LINK}`);
  await enter(page, newStudent('Bob', 'b2'));
  await button(page, 'Switch to another person').click();
  await expect(progressOf(page)).toBeVisible();

  await page.goto(`/${LINK}`);
  await enter(page, newStudent('Bob', 'b2'));
  await expect(progressOf(page)).not.toContainText('Started');
});

test('the address of an item does not open it for a student who has not started its assignment', async ({ page }) => {
  const tab: Tab = { page };
  const ann = newStudent('Ann', 'a1');
  await page.goto(`/${LINK}`);
  await enter(page, ann);
  await openItem(tab, 'design');
  const design = page.url();
  await openItem(tab, 'problem');
  const problem = page.url();
  await openItem(tab, 'exercise');
  const exercise = page.url();

  await page.goto(`/${OTHER_LINK}`);
  await enter(page, newStudent('Bob', 'b2'));
  await button(page, 'Switch to another person').click();
  await expect(progressOf(page)).toBeVisible();

  await page.goto(exercise);
  await expect(page.getByText('That page belonged to Ann').first()).toBeVisible();
  await expect(page.getByLabel('Student id')).toHaveValue('');
  await page.goto(problem);
  await expect(page.getByText('You have not started this assignment')).toBeVisible();
  await page.goto(design);
  await enter(page, ann);
  await expect(button(page, 'Run this design')).toBeVisible();
});
