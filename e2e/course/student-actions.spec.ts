// Seeded random sequences of student actions. After each one, the URL, the screen and the saved work must agree with a
// model of what the student did. `STUDENT_SEEDS=20` runs more sequences.
import type { Page } from '@playwright/test';
import { type RandomStream, randomStream } from '#base/random.ts';
import { textDigest } from '#base/sha256.ts';
import { SUBMISSIONS } from '#course/content/coding/testing/submissions.ts';
import { COMPARE_CLOCKS, RECONCILE } from '#course/content/coding/versions.ts';
import { client, openQuiet } from '../support/lab-page';
import { consecutiveSeeds, seeds } from '../support/samples';
import { storedWork } from '../support/stored-work';
import { expect, test } from '../support/test';

const ACTIONS_PER_SEED = 45;
const HINTS = 3;
const CORRECT_CHOICE = 3;
const LESSON_STEPS = 2; // stop before the third step, which asks a question

type Verdict = 'Solved.' | 'Not yet.' | undefined;
interface Work {
  hints: number;
  choice: number;
  puts: number;
  source: string | undefined;
}

const CODING = [COMPARE_CLOCKS, RECONCILE];
const PLACES = [
  '#exercise=even-load',
  '#exercise=two-truths',
  ...CODING.map(({ name }) => `#code=${name}`),
  '#lesson=crdt-counter/1',
  '#lessons',
];

class Student {
  /** The browser's history, with the current address last. */
  readonly history = [''];
  readonly #work = new Map<string, Work>();
  /** The verdict, if the last action checked a solution. */
  verdict: Verdict;

  constructor(
    readonly page: Page,
    readonly random: RandomStream,
  ) {}

  get address(): string {
    return this.history.at(-1) ?? '';
  }

  get work(): Work {
    const work = this.#work.get(this.address) ?? { hints: 0, choice: 0, puts: 0, source: undefined };
    this.#work.set(this.address, work);
    return work;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.random.integer(0, items.length - 1)] as T;
  }

  button(name: string | RegExp) {
    return this.page.getByRole('button', { name, exact: true });
  }

  /** Goes to a random other URL without waiting for the page to react. */
  async navigate(): Promise<void> {
    const address = this.pick(PLACES.filter((place) => place.split('/')[0] !== this.address.split('/')[0]));
    await this.page.evaluate((hash) => location.assign(hash), address);
    this.history.push(address);
  }

  /** Performs all clicks in one event loop task, so that no asynchronous work finishes between them. */
  async clickAtOnce(...selectors: readonly string[]): Promise<void> {
    await this.page.evaluate((all) => {
      for (const selector of all) document.querySelector<HTMLElement>(selector)?.click();
    }, selectors);
  }
}

type Actions = Readonly<Record<string, () => Promise<unknown>>>;

function navigationActions(student: Student): Actions {
  const { page, history } = student;
  return {
    switch: () => student.navigate(),
    'switch twice': async () => {
      await student.navigate();
      await student.navigate();
    },
    reload: () => page.reload(),
    ...(history.length > 1 && { back: () => page.goBack().then(() => history.pop()) }),
  };
}

function hintAction(student: Student): Actions {
  const { work } = student;
  return work.hints < HINTS ? { hint: () => student.button(`Tip ${++work.hints} of ${HINTS}`).click() } : {};
}

const choiceInput = (choice: number): string => `[aria-label=Settings] label:nth-child(${choice + 1}) input`;

async function exerciseActions(student: Student): Promise<Actions> {
  const { page, work, address } = student;
  const hasChoices = address.endsWith('even-load');
  const expectVerdict = (): void => {
    if (work.choice !== 0) student.verdict = work.choice === CORRECT_CHOICE ? 'Solved.' : 'Not yet.'; // 0 is no command
  };

  const choose = (): string => {
    work.choice = student.pick([0, 1, 2, CORRECT_CHOICE].filter((choice) => choice !== work.choice));
    return choiceInput(work.choice);
  };

  const restart = async (): Promise<void> => {
    const card = await page.getByRole('complementary', { name: 'Exercise' }).elementHandle();
    await student.button('Start over').dblclick();
    await card?.waitForElementState('hidden');
    await expect(page.getByRole('region', { name: 'Opening a run' })).toBeHidden();
    work.puts = 0;
  };

  const put = async (): Promise<void> => {
    await client(page)
      .getByLabel('Value')
      .fill(`v${++work.puts}`); // the same put again could count as a double click
    await student.button('Put').click();
  };

  const chooseOnce = () => student.clickAtOnce(choose()).then(expectVerdict);
  if (work.choice === CORRECT_CHOICE) return { 'double click restart': restart, choose: chooseOnce }; // it is solved
  return {
    ...hintAction(student),
    'double click restart': restart,
    ...(hasChoices
      ? {
          choose: chooseOnce,
          'choose twice': () =>
            page
              .locator(choose())
              .click()
              .then(() => student.clickAtOnce(choose())),
        }
      : { put }),
  };
}

function codingActions(student: Student): Actions {
  const { page, work, address } = student;
  const { correct, mistakes } = SUBMISSIONS[address.endsWith(COMPARE_CLOCKS.name) ? 'compareClocks' : 'reconcile'];
  const edit = async (): Promise<void> => {
    const [, from, to] = student.pick(mistakes);
    work.source = correct[0].replace(from, to).replace(/\s+/g, ' ');
    await page.getByRole('textbox', { name: 'Your JavaScript code' }).fill(work.source);
  };
  const check = async (clickCount: number): Promise<void> => {
    await edit();
    await student.button('Check').click({ clickCount });
    await expect(student.button('Check')).toHaveAttribute('aria-disabled', 'false');
    student.verdict = 'Not yet.';
    if (await student.button('Open the failing run').isVisible()) await student.button('Open the failing run').click();
    await expect(page.getByRole('region', { name: 'Run with your function' })).toBeVisible();
  };
  return {
    ...hintAction(student),
    edit,
    check: () => check(1),
    'double click check': () => check(2),
    'check and leave': () =>
      edit()
        .then(() => student.button('Check').click())
        .then(() => student.navigate()),
  };
}

function lessonActions(student: Student): Actions {
  const step = Number(student.address.split('/')[1]);
  const move = (button: string, to: number) => async () => {
    await student.button(button).click();
    student.history.splice(-1, 1, student.address.replace(/\d$/, String(to)));
  };
  return step < LESSON_STEPS ? { next: move('Next', step + 1) } : { previous: move('Previous step (←)', step - 1) };
}

const readDocument = async (page: Page, name: string) => JSON.parse((await storedWork(page, name)) || '{}').value;

async function expectAgreement({ page, address, work, verdict }: Student): Promise<void> {
  const [kind, name = ''] = address.split('=');
  const hints = page.getByRole('list', { name: 'Tips' }).getByRole('listitem');
  if (kind === '#exercise') {
    const card = page.getByRole('complementary', { name: 'Exercise' });
    const commands = work.puts + Math.min(1, work.choice);
    await expect(card).toContainText(name === 'even-load' ? 'token allocation' : 'two siblings');
    await expect(page.getByRole('region', { name: 'Opening a run' })).toBeHidden();
    await expect(card).toContainText(`${commands} command`);
    if (name === 'even-load') await expect(page.locator(choiceInput(work.choice))).toBeChecked();
    if (verdict !== undefined) await expect(card.locator('[data-verdict]')).toContainText(verdict);
    if (work.choice !== CORRECT_CHOICE) await expect(hints).toHaveCount(work.hints);
    await expect(async () => {
      const { hints = 0, exercise = '{}' } =
        (await readDocument(page, `exercise/${textDigest(address.slice(1)).slice(0, 24)}`))?.attempt ?? {};
      const { choice = 0, commands = [] } = JSON.parse(String(exercise));
      expect({ hints, choice, puts: commands.length, source: undefined }).toEqual(work);
    }).toPass();
  } else if (kind === '#code') {
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(
      CODING.find((each) => each.name === name)?.title ?? name,
    );
    await expect(page.getByRole('textbox', { name: 'Your JavaScript code' })).toContainText(work.source ?? 'function');
    await expect(hints).toHaveCount(work.hints);
    if (verdict !== undefined)
      await expect(page.getByRole('region', { name: 'Result', exact: true })).toContainText(verdict);
    await expect
      .poll(async () => ({
        hints: (await readDocument(page, `code-result/${name}`))?.hints ?? 0,
        source: await readDocument(page, `code/${name}`),
      }))
      .toEqual({ hints: work.hints, source: work.source });
  } else if (kind === '#lesson') {
    await expect(page.getByRole('region', { name: 'Lesson', exact: true })).toContainText(`${address.at(-1)} / 4`);
  } else {
    await expect(
      kind === '' ? page.getByRole('button', { name: 'Cluster' }) : page.getByRole('searchbox'),
    ).toBeVisible();
    await expect(page.getByRole('complementary', { name: 'Exercise' })).toBeHidden();
  }
  expect(new URL(page.url()).hash).toBe(address);
}

for (const seed of seeds(consecutiveSeeds(1, Number(process.env.STUDENT_SEEDS ?? 1)), 5)) {
  test(`the URL, the screen and the saved work agree after random student actions, seed ${seed}`, {
    tag: '@nightly',
  }, async ({ page }) => {
    const student = new Student(page, randomStream(seed, 'student'));
    await openQuiet(page);
    for (let i = 0; i < ACTIONS_PER_SEED; i++) {
      const [kind] = student.address.split('=');
      const actionsHere = { '#exercise': exerciseActions, '#code': codingActions, '#lesson': lessonActions }[
        kind ?? ''
      ];
      const stays = actionsHere !== undefined && student.random.chance(kind === '#lesson' ? 0.4 : 0.7);
      const [name, act] = student.pick(Object.entries(await (stays ? actionsHere : navigationActions)(student)));
      await test.step(`${i + 1}. ${name} at ${student.address}`, async () => {
        student.verdict = undefined;
        await act();
        await expectAgreement(student);
      });
    }
  });
}
