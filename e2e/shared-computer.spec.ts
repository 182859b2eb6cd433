// Two students use one browser and its tabs, in a seeded order. What each sees and hands in must agree with a model:
// no typed text is lost silently, and no points pass to another person unflagged. `STUDENT_SEEDS=20` runs more orders.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { type RandomStream, randomStream } from '../src/base/random';
import { fixturePath } from '../src/base/testing/fixtures';
import type { Assignment, Item } from '../src/course/assignments/assignment';
import { COMPARE_CLOCKS } from '../src/course/content/coding/versions';
import { encodeLinkParameter } from '../src/lab/runs/run-link';
import { inPage } from './support/lab-page';
import { consecutiveSeeds } from './support/samples';
import { asksBeforeClosing } from './support/stored-work';
import { expect, test } from './support/test';

test.use({ simulated: true, ownPage: true });

/** Has one item of each kind. */
const ASSIGNMENT: Assignment = JSON.parse(readFileSync(fixturePath('teaching/every-kind.json'), 'utf8'));
const LINK = `#${encodeLinkParameter('assignment', JSON.stringify(ASSIGNMENT))}`;
const OTHER_LINK = `#${encodeLinkParameter('assignment', JSON.stringify({ ...ASSIGNMENT, id: 'other' }))}`;
const KINDS = ASSIGNMENT.items.map(({ kind }) => kind);
const MAX_TABS = 3;
const THE_SAME = 'Yes, open that work';
const NOT_THE_SAME = 'No, keep it apart';

const FIELDS = { code: 'Your JavaScript code', design: 'Why does your design', problem: 'The least R' };
const TYPED_KINDS = ['code', 'design', 'problem'] as const;
type Kind = Item['kind'];
type TypedKind = keyof typeof FIELDS;

interface Work {
  readonly texts: Partial<Record<TypedKind, string>>;
  /** For each solved item, the id of the person who solved it. */
  readonly solvers: Partial<Record<Kind, string>>;
}

interface Student extends Work {
  /** As they last spelled it. */
  name: string;
  readonly id: string;
  /** Whether they have taken the other's work by "correcting" the id. */
  hasTakenWork?: boolean;
}

interface Tab {
  readonly page: Page;
  /** The open item. A tab stays on it while other tabs work, until another student signs in. */
  item?: Kind | undefined;
}

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const fieldOf = (page: Page, kind: TypedKind): Locator => page.getByRole('textbox', { name: FIELDS[kind] });
const progressOf = (page: Page): Locator => page.getByRole('region', { name: 'Progress', exact: true });
const newStudent = (name: string, id: string): Student => ({ name, id, texts: {}, solvers: {} });

const isOverview = (page: Page): boolean => /#assignment(=|\/[\w-]+$)/.test(page.url());

/** Returns the kind of the item at the page's address. */
function itemAt(page: Page): Kind | undefined {
  const { hash } = new URL(page.url());
  if (hash.includes('&definition=')) return 'custom';
  if (/^#assignment\/.+\//.test(hash)) return 'design';
  return KINDS.find((kind) => hash.startsWith(`#${kind}=`));
}

const expectName = (page: Page, { name, id }: Student): Promise<void> =>
  expect(page.locator('[data-student]'), 'the student whom the page names').toContainText(`${name} (${id})`);

async function openOverview(tab: Tab): Promise<void> {
  if (!isOverview(tab.page)) await tab.page.evaluate((hash) => location.assign(hash), LINK);
  tab.item = undefined;
  await expect(progressOf(tab.page)).toBeVisible();
}

async function openItem(tab: Tab, kind: Kind): Promise<void> {
  if (tab.item === kind) return;

  await openOverview(tab);
  await progressOf(tab.page).getByRole('link').nth(KINDS.indexOf(kind)).click();
  await expect(progressOf(tab.page)).toBeHidden();
  tab.item = kind;
}

async function enter(page: Page, { name, id }: Student): Promise<void> {
  await page.getByLabel('Your name').fill(name);
  await page.getByLabel('Student id').fill(id);
  await button(page, 'Start').click();
}

async function runDesign(page: Page, w: string): Promise<void> {
  await page.getByRole('combobox', { name: 'W' }).selectOption(w);
  await button(page, 'Run this design').click();
  await expect(page.getByText(w === '1' ? 'Solved.' : 'Not yet.')).toBeVisible();
}

async function finishLesson(page: Page): Promise<void> {
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  await expect(lesson).toBeVisible();
  await expect(async () => {
    if (await lesson.getByRole('radiogroup').isVisible()) await page.keyboard.press('a');
    await page.keyboard.press('PageDown');
    await expect(page.locator('[data-lesson-done=true]')).toBeVisible({ timeout: 100 });
  }).toPass({ intervals: [50] });
}

async function readSiblings(page: Page): Promise<void> {
  const card = page.getByRole('complementary', { name: 'Exercise' });
  await expect(card).toContainText('0 commands');
  const key = /cart:[a-z]+\d+/.exec(String(await card.textContent()))?.[0] ?? 'cart';
  await inPage(
    page,
    async (lab, cart) => {
      await lab.speed(2);
      await lab.client('phone').put(cart, ['pen']);
      await lab.client('laptop').put(cart, ['ink']);
      await lab.client('laptop').get(cart);
    },
    key,
  );
  await expect(card).toContainText('Solved.');
}

const SOLUTIONS: Readonly<Record<Kind, (page: Page, student: Student) => Promise<void>>> = {
  lesson: finishLesson,
  'own-lesson': finishLesson,
  exercise: readSiblings,
  custom: readSiblings,
  design: (page) => runDesign(page, '1'),
  async problem(page) {
    for (const [i, answer] of ['3', '2', '2'].entries()) await page.getByRole('textbox').nth(i).fill(answer);
    await button(page, 'Record answers').click();
  },
  async code(page, student) {
    await expectText(page, 'code', student.texts.code);
    student.texts.code = `${COMPARE_CLOCKS.solution.replace(/\s+/g, ' ')} // by ${student.name}`;
    await fieldOf(page, 'code').fill(student.texts.code);
    await button(page, 'Check').click();
    await expect(page.getByText('Solved.')).toBeVisible();
  },
};

async function expectText(page: Page, kind: TypedKind, text: string | undefined): Promise<void> {
  const field = expect(fieldOf(page, kind), `the student's own ${kind} text`);
  if (kind !== 'code') await field.toHaveValue(text ?? '');
  else await field.toHaveText(text ?? /^(?!.*by (Ann|Bob)).*function/s);
}

/** Fails writes as Chromium does at its quota, which a test cannot lower once storage is in use. */
function failWritesWhileFull(): void {
  const { put } = IDBObjectStore.prototype;
  IDBObjectStore.prototype.put = function (...args) {
    const isWork = /^ringside-(work|exercises)$/.test(this.transaction.db.name);
    if (isWork && sessionStorage.isFull === 'true') throw new DOMException('', 'QuotaExceededError');
    return put.apply(this, args);
  };
}

/** Lets the test wait for one tab's saves before the other tab acts, which a person could not do as quickly. */
function countTransactions(): void {
  const { transaction } = IDBDatabase.prototype;
  let open = 0;
  const count = (change: number): void => {
    open += change;
    document.documentElement.toggleAttribute('data-storing', open > 0);
  };

  IDBDatabase.prototype.transaction = function (...args) {
    const started = transaction.apply(this, args);
    count(1);
    for (const end of ['complete', 'abort']) started.addEventListener(end, () => count(-1));
    return started;
  };
}

const setFull = (tabs: readonly Tab[], isFull: boolean) =>
  Promise.all(tabs.map(({ page }) => page.evaluate((value) => sessionStorage.setItem('isFull', value), `${isFull}`)));

function newTab(page: Page): Tab {
  page.on('dialog', (dialog) => void dialog.accept());
  return { page };
}

class Computer {
  readonly ann = newStudent('Ann', 'a1');
  readonly bob = newStudent('Bob', 'b2');
  /** Who is signed in. */
  student = this.ann;
  readonly tabs: Tab[];
  private readonly files: { student: Student; buffer: Buffer; work: Student }[] = [];
  private readonly random: RandomStream;
  private textCount = 0;

  constructor(first: Page, second: Page, random: RandomStream) {
    this.tabs = [first, second].map(newTab);
    this.random = random;
  }

  async start(): Promise<void> {
    const [first, second] = this.tabs as [Tab, Tab];
    await first.page.context().addInitScript(failWritesWhileFull);
    await first.page.context().addInitScript(countTransactions);
    await first.page.goto(`/${LINK}`);
    await enter(first.page, this.ann);
    await this.handIn(first);
    await second.page.goto(`/${LINK}`);
    await openOverview(second);
  }

  pick<T>(options: readonly T[]): T {
    return this.random.sample(options, 1)[0] as T;
  }

  async type(tab: Tab, wanted: TypedKind): Promise<void> {
    const { page } = tab;
    const { student } = this;
    const kind = wanted === 'problem' && student.solvers.problem ? 'code' : wanted;
    await openItem(tab, kind);
    await expectName(page, student);
    if (kind === 'design' && student.texts.design === undefined) await runDesign(page, '3');
    await expectText(page, kind, student.texts[kind]);

    const text = `// text ${++this.textCount} by ${student.name}`;
    await fieldOf(page, kind).fill(text);
    student.texts[kind] = text;
  }

  async solve(tab: Tab, kind: Kind): Promise<void> {
    const { student } = this;
    if (student.solvers[kind] !== undefined) return this.type(tab, 'code');

    await openItem(tab, kind);
    await expectName(tab.page, student);
    await SOLUTIONS[kind](tab.page, student);
    student.solvers[kind] = student.id;
  }

  /** Opens an item with a Ctrl-click, and solves it in the new tab. */
  async solveInNewTab(tab: Tab, kind: Kind): Promise<void> {
    await openOverview(tab);
    const link = progressOf(tab.page).getByRole('link').nth(KINDS.indexOf(kind));
    const [page] = await Promise.all([
      tab.page.context().waitForEvent('page'),
      link.click({ modifiers: ['ControlOrMeta'] }),
    ]);
    await page.waitForURL(/#/);
    await page.bringToFront();

    const opened = { ...newTab(page), item: kind };
    this.tabs.push(opened);
    await this.solve(opened, kind);
    await expect(page.locator('html')).not.toHaveAttribute('data-storing');
    if (this.tabs.length > MAX_TABS) await this.close(tab);
  }

  /** Types, and closes the tab at once. */
  async typeAndClose(tab: Tab): Promise<void> {
    await this.type(tab, 'code');
    if (this.tabs.length === 1) return;

    await this.close(tab);
    await this.handIn(this.pick(this.tabs));
  }

  private async close(tab: Tab): Promise<void> {
    this.tabs.splice(this.tabs.indexOf(tab), 1);
    await Promise.all([tab.page.waitForEvent('close'), tab.page.close({ runBeforeUnload: true })]);
  }

  private async traverse(tab: Tab, direction: 'Back' | 'Forward'): Promise<void> {
    const { page } = tab;
    if (await page.evaluate(`navigation.canGo${direction}`)) await page[`go${direction}`]();

    tab.item = itemAt(page);
    if (tab.item !== undefined) await expect(progressOf(page)).toBeHidden();
  }

  /** Goes back, and works on the item that it finds there, whoever opened that before. */
  async goBack(tab: Tab): Promise<void> {
    await this.traverse(tab, 'Back');
    if (tab.item !== undefined) await this.solve(tab, tab.item);
  }

  /** Leaves an item by Back, and lets the other student return to it by Forward. */
  async handOverHistory(tab: Tab, kind: Kind): Promise<void> {
    const { name } = this.student;
    await openOverview(tab);
    await openItem(tab, kind);
    await expectName(tab.page, this.student);
    await this.traverse(tab, 'Back');
    await this.changeId(tab, false);

    await this.traverse(tab, 'Forward');
    await expect(tab.page.getByText(`That page belonged to ${name}`).first()).toBeVisible();
    await this.solve(tab, kind);
  }

  /** Enters the same id with another spelling of the name. Saying No first must leave the work intact. */
  async misspell(tab: Tab): Promise<void> {
    const { page } = tab;
    const { student } = this;
    const change = async (next: Student, answer: string): Promise<void> => {
      await openOverview(tab);
      await button(page, 'Change').click();
      await enter(page, next);
      await this.become(tab, next, 'Switch to another person', answer);
      await this.handIn(tab);
    };

    const name = `${student.name}${++this.textCount}`;
    if (this.pick([true, false])) {
      await change(newStudent(name, student.id), NOT_THE_SAME);
      this.files.pop();
    }
    student.name = name;
    await change(student, THE_SAME);
  }

  /** Does `work` without storage. The page must say so, and save the work once there is room again. */
  async withFullQuota(tab: Tab, work: () => Promise<void>): Promise<void> {
    await setFull(this.tabs, true);
    await work();
    await expect(tab.page.getByText(/not (be )?saved.*storage is/).first(), 'a failed save').toBeVisible();
    expect(await asksBeforeClosing(tab.page)).toBe(true);
    if (this.pick([true, false])) await this.reload(tab);

    await setFull(this.tabs, false);
    await this.handIn(tab);
  }

  async reload(tab: Tab): Promise<void> {
    await tab.page.reload();
  }

  async changeId(tab: Tab, isCorrection: boolean): Promise<void> {
    const former = this.student;
    const next = former === this.ann ? this.bob : this.ann;
    await openOverview(tab);
    await button(tab.page, 'Change').click();
    await enter(tab.page, next);
    await this.become(tab, next, isCorrection ? 'Correct my id' : 'Switch to another person');

    if (isCorrection) {
      const { exercise: _, custom: __, ...solvers } = former.solvers; // another id has other variants
      next.hasTakenWork = true;
      await this.receive(tab, { texts: former.texts, solvers });
    }
    await this.handIn(tab);
  }

  async restore(tab: Tab): Promise<void> {
    const { student, buffer, work } = this.pick(this.files.slice(-4));
    await openOverview(tab);
    const before = await progressOf(tab.page).elementHandle();
    await tab.page
      .getByLabel('Restore from a submission', { exact: true })
      .setInputFiles({ name: 'a.json', mimeType: 'text/plain', buffer });
    await before?.waitForElementState('hidden');

    student.name = work.name;
    await this.become(tab, student, 'Switch to another person');
    await this.receive(tab, work);
    await this.handIn(tab);
  }

  /** Saves a submission, and compares it with the model. The grader flags the former ids that it names. */
  async handIn(tab: Tab): Promise<void> {
    const { page } = tab;
    const { student } = this;
    await openOverview(tab);
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      button(page, 'Save submission').press('Enter'),
    ]);
    const buffer = readFileSync(await download.path());
    const { work, student: named } = JSON.parse(String(buffer));

    expect(named, 'who is signed in').toEqual({ name: student.name, id: student.id });
    if (!student.hasTakenWork) expect(String(buffer), 'honest work').not.toContain('formerId');
    for (const item of ASSIGNMENT.items) {
      const { solution, attempt } = work[`${item.kind}/${item.name}`] ?? {};
      const solver = student.solvers[item.kind];
      expect(solution !== undefined, `${student.name} has solved the ${item.kind}`).toBe(solver !== undefined);
      if (solver !== undefined && solver !== student.id)
        expect(solution.formerIds ?? [solution.formerId], `the origin of the ${item.kind}`).toContain(solver);
      if (item.kind === 'code' || item.kind === 'design')
        expect(attempt?.source ?? attempt?.reason, `the ${item.kind} text`).toBe(student.texts[item.kind]);
    }
    this.files.push({ student, buffer, work: structuredClone(student) });
  }

  /** Answers the questions about the new id and name, if there are any. The other tabs must leave the former's work. */
  async become(tab: Tab, student: Student, aboutId: string, aboutName = THE_SAME): Promise<void> {
    for (const answer of [aboutId, aboutName]) {
      const question = tab.page.getByRole('region', { name: 'Change of student' });
      await expect(question.or(progressOf(tab.page))).toBeVisible();
      if (await button(tab.page, answer).isVisible()) await button(tab.page, answer).click();
    }
    await expectName(tab.page, student);

    const isSwitch = student !== this.student;
    this.student = student;
    for (const other of isSwitch ? this.tabs.filter((each) => each !== tab) : []) {
      await expect(other.page.getByText(`(${student.id}) signed in from another tab`).first()).toBeVisible();
      await expect.poll(() => itemAt(other.page), 'the other tab’s item').toBeUndefined();
      other.item = undefined;
    }
  }

  /** Adds work to the student who is signed in. Wherever it replaces their text, they take the way back. */
  private async receive(tab: Tab, { texts, solvers }: Work): Promise<void> {
    const { page } = tab;
    const { student } = this;
    Object.assign(student.solvers, { ...solvers, ...student.solvers });

    for (const kind of ['code', 'design'] as const) {
      const received = texts[kind];
      if (received === undefined) continue;
      student.texts[kind] ??= received;
      if (student.texts[kind] === received) continue;

      await openItem(tab, kind);
      await expectText(page, kind, received);
      await answerOffer(page, 'Show the other');
      await expectText(page, kind, student.texts[kind]);
      await answerOffer(page, 'Delete the other');
    }
  }
}

async function answerOffer(page: Page, answer: string): Promise<void> {
  const offer = page.locator('[data-sonner-toast][data-removed=false]').getByRole('button', { name: answer });
  const choice = await offer.elementHandle();
  await choice?.press('Enter');
  await choice?.waitForElementState('hidden');
}

async function startComputer(page: Page, random: RandomStream): Promise<Computer> {
  const computer = new Computer(page, await page.context().newPage(), random);
  await computer.start();
  return computer;
}

type Action = readonly [name: string, run: (tab: Tab) => Promise<void>];

function actionsOn(computer: Computer): readonly Action[] {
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
    ...repeated,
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
  test(`two students in several tabs keep their own work, seed ${seed}`, { tag: seed === 1 ? [] : '@nightly' }, async ({
    page,
  }) => {
    const random = randomStream(seed, 'shared computer');
    const computer = await startComputer(page, random);
    const actions = actionsOn(computer);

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
