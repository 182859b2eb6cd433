// A model of students who share a browser. Each action is done on the page, and compared with the model.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import type { RandomStream } from '#base/random.ts';
import { fixturePath } from '#base/testing/fixtures.ts';
import type { Assignment, Item } from '#course/assignments/assignment.ts';
import { COMPARE_CLOCKS } from '#course/content/coding/versions.ts';
import { encodeLinkParameter } from '#simulator/lab/runs/run-link.ts';
import { inPage } from '../support/lab-page';
import { asksBeforeClosing } from '../support/stored-work';
import { expect } from '../support/test';

/** Has one item of each kind. */
const ASSIGNMENT: Assignment = JSON.parse(readFileSync(fixturePath('teaching/every-kind.json'), 'utf8'));
export const LINK = `#${encodeLinkParameter('assignment', JSON.stringify(ASSIGNMENT))}`;
export const OTHER_LINK = `#${encodeLinkParameter('assignment', JSON.stringify({ ...ASSIGNMENT, id: 'other' }))}`;
export const KINDS = ASSIGNMENT.items.map(({ kind }) => kind);
const MAX_TABS = 3;
const THE_SAME = 'Yes, open that work';
export const NOT_THE_SAME = 'No, keep it apart';

const FIELDS = { code: 'Your JavaScript code', design: 'Why does your design', problem: 'The least R' };
export const TYPED_KINDS = ['code', 'design', 'problem'] as const;
type Kind = Item['kind'];
type TypedKind = keyof typeof FIELDS;

interface Work {
  readonly texts: Partial<Record<TypedKind, string>>;
  /** For each solved item, the id of the person who solved it. */
  readonly solvers: Partial<Record<Kind, string>>;
}

export interface Student extends Work {
  /** As they last spelled it. */
  name: string;
  readonly id: string;
  /** Whether they have taken the other's work by "correcting" the id. */
  hasTakenWork?: boolean;
}

export interface Tab {
  readonly page: Page;
  /** The open item. A tab stays on it while other tabs work, until another student signs in. */
  item?: Kind | undefined;
}

export const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
export const fieldOf = (page: Page, kind: TypedKind): Locator => page.getByRole('textbox', { name: FIELDS[kind] });
export const progressOf = (page: Page): Locator => page.getByRole('region', { name: 'Progress', exact: true });
export const newStudent = (name: string, id: string): Student => ({ name, id, texts: {}, solvers: {} });

const isOverview = (page: Page): boolean => /#assignment(=|\/[\w-]+$)/.test(page.url());

/** Returns the kind of the item at the page's address. */
function itemAt(page: Page): Kind | undefined {
  const { hash } = new URL(page.url());
  if (hash.includes('&definition=')) return 'custom';
  if (/^#assignment\/.+\//.test(hash)) return 'design';
  return KINDS.find((kind) => hash.startsWith(`#${kind}=`));
}

export const expectName = (page: Page, { name, id }: Student): Promise<void> =>
  expect(page.locator('[data-student]'), 'the student whom the page names').toContainText(`${name} (${id})`);

/** Waits until a tab has heard that `student` signed in elsewhere. It leaves any item that it has opened by then. */
export async function expectSignIn(tab: Tab, { id }: Student): Promise<void> {
  await expect(tab.page.getByText(`(${id}) signed in from another tab`).first()).toBeVisible();
  await expect.poll(() => itemAt(tab.page), 'the other tab’s item').toBeUndefined();
  tab.item = undefined;
}

export async function openOverview(tab: Tab): Promise<void> {
  if (!isOverview(tab.page)) await tab.page.evaluate((hash) => location.assign(hash), LINK);
  tab.item = undefined;
  await expect(progressOf(tab.page)).toBeVisible();
}

export async function openItem(tab: Tab, kind: Kind): Promise<void> {
  if (tab.item === kind) return;

  await openOverview(tab);
  await progressOf(tab.page).getByRole('link').nth(KINDS.indexOf(kind)).click();
  await expect(progressOf(tab.page)).toBeHidden();
  tab.item = kind;
}

export async function enter(page: Page, { name, id }: Student): Promise<void> {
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

export class Computer {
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
    for (const other of isSwitch ? this.tabs.filter((each) => each !== tab) : []) await expectSignIn(other, student);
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

export async function startComputer(page: Page, random: RandomStream): Promise<Computer> {
  const computer = new Computer(page, await page.context().newPage(), random);
  await computer.start();
  return computer;
}
