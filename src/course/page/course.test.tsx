// @module-tag long
// The demo, single chapters and problems on the mounted page.
import { describe, expect, it } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { labTime } from '#base/ids.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { button } from '#laboratory/testing/controls.ts';
import { type MountOptions, mount, textProblems } from '#laboratory/testing/mount.tsx';
import { CHAPTER_NAMES } from '../content/lessons/chapter-names';
import { parseAddressFields } from '../problems/kinds/parse-address';
import { answerKey } from '../problems/marking';
import { problemFrom } from '../problems/problem-address';
import { LESSON_SOURCES } from './items/lesson-sources';
import { startBuiltInLesson } from './lessons/lesson-catalogue';
import { Review } from './lessons/review';
import { boxOf, isInView, listen, resize, skipAnimation } from './lessons/testing/walk';
import { ProblemPage } from './problems/problem-page';
import { ProblemBody } from './problems/problem-sheet';
import { continueLesson, replayStep, setAutoplay, shownLesson } from './session/commands';
import { recordPrediction } from './state/course-progress';
import { mountLesson, mountWithCourse } from './testing/mount-course';

// The demo's picture shows what each of its sentences says.
describe('the demo', () => {
  const textsOf = (selector: string) => [...document.querySelectorAll(selector)].map(({ textContent }) => textContent);
  const cardOf = (node: string) => textsOf(`[data-replica=${node}]`).join();
  const figure = () => textsOf('[data-figure]').join();
  /** Returns one node's row of the gossip figure. */
  const heardBy = (node: string) => textsOf(`[data-heard-by=${node}] [data-tone]`);

  function playingStretch() {
    const { viewPosition } = useUiStore.getState();
    return viewPosition === 'live' ? undefined : viewPosition.stretch;
  }

  /** Ends the step that is playing, or goes to the end of the next. */
  async function finishStep(text: RegExp): Promise<void> {
    if (page.getByText(text).query() === null) continueLesson();
    await expect.element(page.getByText(text).first()).toBeVisible();
    await expect.poll(() => shownLesson()?.phase === 'finished' || playingStretch()).toBeTruthy();
    if (shownLesson()?.phase === 'playing') continueLesson();
    await expect.poll(() => shownLesson()?.phase).toBe('finished');
  }

  it('heartbeats rise, stop across the partition, and end in nodes that are marked down', async () => {
    await mountLesson('demo', 1);
    await finishStep(/Watch the counters in the table rise/);
    await expect.poll(() => heardBy('n1').filter((counter) => Number(counter) >= 3)).toHaveLength(5);
    const before = heardBy('n1');

    await finishStep(/Counters from across the cut stop rising/);
    await expect.poll(() => heardBy('n1').slice(2)).toEqual(before.slice(2).map((counter) => `✕ ${counter}`));
    for (const i of [0, 1]) expect(Number(heardBy('n1')[i])).toBeGreaterThan(Number(before[i]) + 3);
    expect(document.querySelectorAll('[data-heard-by] [data-tone=down]')).toHaveLength(12);
  });

  it('Merkle trees find and repair the replica that no hint reached', async () => {
    await mountLesson('demo', 5);
    await finishStep(/There was no hint for n4/);
    await expect
      .poll(() => ['n1', 'n3', 'n4'].map((node) => cardOf(node).includes('ink')))
      .toEqual([true, true, false]);

    await finishStep(/from the root down to the cart/);
    await expect.poll(figure).toMatch(/n1 (\w{4})\s*n4 (?!\1).*cart:alice/);
    expect(cardOf('n4')).not.toContain('ink');

    await finishStep(/the two roots match again/);
    await expect.poll(figure).toMatch(/n1 (\w{4})\s*n4 \1/);
    expect(cardOf('n4')).toContain('ink');
  });

  it.each([
    { step: 1, what: 'each round of heartbeats', seconds: 2 },
    { step: 6, what: 'each level of the trees', seconds: 3 },
  ])('autoplay leaves time to see $what', async ({ step, seconds }) => {
    await mountLesson('demo', step, { hasMotion: true });
    setAutoplay(true);
    replayStep();

    await expect.poll(playingStretch).toBeDefined();
    const { from = 0, to = 0, tempo } = playingStretch() ?? {};
    expect(tempo?.after(labTime(from), seconds)).toBeLessThan(to);
    expect(tempo?.after(labTime(from), 2 * seconds)).toBe(to);
  });
});

// The pictures of the chapter on consistent hashing.
describe('the chapter on the ring', () => {
  const all = (selector: string) => [...document.querySelectorAll(selector)];
  const arcColours = () => new Set(all('[data-band] path').map((arc) => arc.getAttribute('fill'))).size;

  async function choose(node: string): Promise<void> {
    await page.getByRole('button', { name: `Choose ${node}`, exact: true }).click();
    await expect
      .poll(() => {
        if (shownLesson()?.phase === 'playing') continueLesson();
        return shownLesson()?.phase === 'finished' && !shownLesson()?.isLoading;
      })
      .toBe(true);
  }

  it('keeps the arcs grey until the student has found the key’s node', async () => {
    await mountLesson('consistent-hashing', 0);
    await expect.poll(arcColours).toBe(1);

    await choose('cairo');
    await expect.element(page.getByText(/Direction decides/)).toBeVisible();
    expect(arcColours()).toBe(1);

    await choose('rome');
    await expect.poll(arcColours).toBe(4);
  });

  it('ends on a ring whose named tokens share its keys', async () => {
    await mountLesson('consistent-hashing', 6);
    await page.getByRole('button', { name: 'Skip the task' }).click();

    await expect.poll(() => all('[data-token]')).toHaveLength(20);
    await expect.poll(() => all('circle[data-owner]')).toHaveLength(100);
    expect(textProblems()).toEqual([]);
  });
});

it('a click that was meant for “Show the result” does not leave the result', async () => {
  await mountLesson('hinted-handoff', 4, { hasMotion: true });
  await page.getByRole('button', { name: 'Show me', exact: true }).click();
  const skip = page.getByRole('button', { name: 'Show the result' });
  await expect.element(skip).toBeVisible();
  const button = skip.element();

  // The animation ends, and the click lands as soon as the button has become Next.
  let hasClicked = false;
  const observer = new MutationObserver(() => {
    if (button.textContent !== 'Next') return;
    observer.disconnect();
    button.dispatchEvent(new MouseEvent('click', { bubbles: true, detail: 1 }));
    hasClicked = true;
  });
  observer.observe(button, { subtree: true, characterData: true, childList: true });
  await skipAnimation();
  await expect.poll(() => hasClicked).toBe(true);
  expect(button).not.toHaveAttribute('disabled');
  await expect.poll(() => button.getAttribute('aria-disabled')).toBeNull();
  expect(document.querySelector('[data-task=shown]')).toBeVisible();
  expect(shownLesson()).toMatchObject({ step: 4, phase: 'finished' });

  await page.elementLocator(button).click();
  await expect.poll(() => document.querySelector('[data-task]')).toBeNull();
});

// Walks the chapters. Every step has one order on the screen, in the document and for Tab.
describe('the order of a step', () => {
  const LAPTOP = [1366, 650] as const;
  const LOW_WINDOW = [844, 340] as const;
  /** Between them, these have a question, a problem, nodes, links, a token, a slider, a stepper and checkboxes. */
  const CHAPTERS_IN_CI = ['consistent-hashing', 'cap-theorem'];

  const OPERABLE = ':is(button, input, select)';
  const MAIN_BUTTON = '[data-lesson-footer] [aria-busy]';
  const PARTS = {
    goal: ':is([aria-label=Task], [aria-label=Question])',
    controls: `:is([aria-label=Controls], [role=radiogroup], [data-answer]) ${OPERABLE}:not([type=submit], [data-answer] [tabindex='-1'])`,
    submit: '[type=submit]',
    next: MAIN_BUTTON,
    help: `[data-lesson-footer] ${OPERABLE}:not([aria-busy])`,
  };

  const find = (selector: string) =>
    [...document.querySelectorAll<HTMLElement>(`[aria-label=Lesson] ${selector}`)].filter((each) =>
      each.checkVisibility(),
    );
  const nameOf = (element: Element) => element.ariaLabel ?? element.textContent;

  async function openChapter(name: string, step: number, options?: MountOptions): Promise<void> {
    await mountWithCourse(options);
    window.focus(); // a lesson does not take the focus from the page around its frame
    await startBuiltInLesson({ name, step });
  }

  function orderProblems(): readonly string[] {
    const parts = Object.values(PARTS).flatMap(find);
    const misplaced = (elements: readonly Element[], where: string, follows: (a: Element, b: Element) => boolean) =>
      elements.flatMap((element, i) => {
        const previous = elements[i - 1];
        return previous && !follows(previous, element)
          ? `${nameOf(element)} precedes ${nameOf(previous)} ${where}`
          : [];
      });

    return [
      ...misplaced(
        parts,
        'in the document',
        (a, b) => (a.compareDocumentPosition(b) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0,
      ),
      ...misplaced(parts.filter(isInView), 'on the screen', (a, b) => {
        const [first, second] = [boxOf(a), boxOf(b)];
        return second.top >= first.bottom - 1 || (second.bottom > first.top && second.left >= first.right - 1);
      }),
      ...parts.filter(({ tabIndex }) => tabIndex > 0).map((element) => `${nameOf(element)} jumps the Tab order`),
    ];
  }

  async function checkOpenStep(place: string): Promise<void> {
    await expect.poll(() => find(PARTS.controls).length, { message: place }).toBeGreaterThan(0);
    expect.soft(document.activeElement, place).toBe(find(PARTS.goal)[0]);

    await resize(LOW_WINDOW);
    expect.soft(find(PARTS.controls).map(isInView)[0], `${place}: the first control is in view`).toBe(true);
    expect.soft(orderProblems(), `${place}, in a low window`).toEqual([]);

    await resize(LAPTOP);
    expect.soft(orderProblems(), place).toEqual([]);
  }

  for (const [index, name] of CHAPTER_NAMES.entries())
    it(`chapter ${index + 1} has the goal, its controls, Next and the help in that order`, {
      tags: CHAPTERS_IN_CI.includes(name) ? [] : ['nightly'],
    }, async () => {
      await openChapter(name, 0);
      const steps = shownLesson()?.story.steps ?? [];
      expect(steps).not.toEqual([]);

      for (const [i, { ask, task, problem }] of steps.entries()) {
        const place = `${index + 1}.${i + 1}`;
        await expect.element(page.getByText(`${i + 1} / ${steps.length}`, { exact: true })).toBeVisible();
        await expect.poll(() => shownLesson()?.isLoading).toBe(false);
        if (ask ?? task ?? problem) await checkOpenStep(place);

        // A problem's figure can have controls of its own, which come before the form.
        if (ask ?? task) {
          await userEvent.tab();
          expect.soft(document.activeElement, place).toBe(find(PARTS.controls)[0]);
        }
        if (ask) {
          await userEvent.keyboard(' {Tab}');
          expect(document.activeElement, place).toBe(find(MAIN_BUTTON)[0]);
          await userEvent.keyboard(' ');
        }
        if (task ?? problem) await button('Show me').click();
        if (!problem) await skipAnimation();
        if (ask ?? task) await expect.element(button('Next')).toHaveFocus();

        expect.soft(orderProblems(), `${place}, solved`).toEqual([]);
        continueLesson();
      }
    });

  it('confirms a choice, and takes a tap on the diagram too', async () => {
    await openChapter('consistent-hashing', 0, { hasMotion: true });
    const heard = listen();

    await button('Choose cairo').click();
    await expect.poll(heard).toContain('Running: Choose cairo.');

    await page.getByTitle('Choose rome').click();
    await skipAnimation();
    await expect.element(button('Next')).toHaveFocus();
  });

  it('gives a stepper’s value with its buttons, and announces the number of a problem’s step', async () => {
    await openChapter('consistent-hashing', 5);
    await expect.element(button('Increase rome’s capacity')).toHaveAccessibleDescription('Now 1');

    const heard = listen();
    await button('Increase rome’s capacity').click();
    await skipAnimation();
    await button('Next').click();
    await expect.poll(heard).toContain('Step 7 of 7. Your turn. B leaves.');
  });

  it('keeps a screen reader’s B and C from the laboratory’s shortcuts', async () => {
    await openChapter('consistent-hashing', 5);
    await expect.element(page.getByRole('group', { name: 'Task' })).toHaveFocus();
    await userEvent.keyboard('cb');

    expect(useUiStore.getState().dialog).toBeUndefined();
    await button('Increase rome’s capacity').click();
    await expect.element(page.getByText(/rome has half of all tokens/)).toBeVisible();
  });

  it('changes a slider without arrow keys', async () => {
    await openChapter('consistent-hashing', 4);
    await button('Increase Tokens per node').click();
    await expect.element(page.getByRole('slider', { name: 'Tokens per node' })).toHaveValue('1');
  });
});

describe('the review', () => {
  it('asks each missed prediction afresh', async () => {
    for (const lesson of ['actor-ids', 'asymmetric-failures']) {
      const { steps } = JSON.parse(LESSON_SOURCES.get(lesson) ?? '');
      recordPrediction(
        lesson,
        steps.findIndex((step: object) => 'ask' in step),
        false,
      );
    }
    await mount(<Review />);
    const heading = page.getByRole('heading', { name: /^Review/ });
    const answer = page.getByRole('radio').first();

    await answer.click();
    await expect.element(answer).toBeDisabled();
    const first = heading.element().textContent;
    await page.getByRole('button', { name: 'Next question' }).click();

    await expect.element(heading).not.toMatchTextContent(first);
    await expect.element(answer).toBeEnabled();
    expect(page.getByText(/^(Correct|Incorrect)\./).query()).toBeNull();
  });
});

// What a problem's page shows after the student submits answers.
describe('a problem', () => {
  /** Returns a problem with three numeric answers. */
  function quorumProblem(seed: number) {
    const fields = `problem=quorum-sizes&seed=${seed}`;
    const { kind, source } = parseAddressFields(new URLSearchParams(fields));
    return { hash: `#${fields}`, kind, problem: problemFrom(kind, source) };
  }

  async function submit(hash: string, answers: readonly string[]): Promise<void> {
    await mount(<ProblemPage hash={hash} />);
    for (const [i, answer] of answers.entries()) await page.getByRole('textbox').nth(i).fill(answer);
    await page.getByRole('button', { name: 'Check' }).click();
    await expect.element(page.getByRole('button', { name: 'New numbers' })).toBeVisible();
  }

  it('counts a problem as solved only if every part is correct', async () => {
    const first = quorumProblem(1);
    await submit(first.hash, answerKey(first.problem).with(-1, '99'));
    expect(page.getByRole('banner')).not.toMatchTextContent('solved');

    const second = quorumProblem(2);
    await submit(second.hash, answerKey(second.problem));
    expect(page.getByRole('banner')).toMatchTextContent('1 solved');
  });

  /** Mounts a problem that the student has answered before. */
  async function showChecked(
    { kind, problem }: ReturnType<typeof quorumProblem>,
    typed: string[],
    isWithheld: boolean,
  ) {
    const ignore = () => undefined;
    await mount(
      <ProblemBody {...{ kind, problem, typed, isWithheld }} isChecked onType={ignore} onCheck={ignore} next={null} />,
    );
  }

  it('shows each recorded answer under its own question when the marks are withheld', async () => {
    const quorum = quorumProblem(1);
    const typed = ['7', '8', '9'];
    await showChecked(quorum, typed, true);

    const shown = quorum.problem.parts.map(
      ({ label }) => page.getByText(label).element().nextElementSibling?.textContent,
    );
    expect(shown).toEqual(typed);
  });

  it('does not draw the solution when the marks are withheld', async () => {
    const solution = page.getByRole('img', { name: /\. Write: / });
    await showChecked(quorumProblem(1), ['7', '8', '9'], false);
    expect(solution.elements()).toHaveLength(1);

    await showChecked(quorumProblem(1), ['7', '8', '9'], true);
    expect(solution.elements()).toEqual([]);
  });
});
