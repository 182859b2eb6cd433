// @module-tag long
// Walks the chapters. Every step has one order on the screen, in the document and for Tab.

import { expect, it } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { CHAPTER_NAMES } from '../../../../course/content/lessons/chapter-names';
import { continueLesson, shownLesson } from '../../../session/commands';
import { useUiStore } from '../../../state/ui-store';
import type { MountOptions } from '../../../testing/mount';
import { mountLaboratory } from '../../../testing/mount-page';
import { startBuiltInLesson } from './lesson-catalogue';
import { boxOf, isInView, listen, resize, skipAnimation } from './testing/walk';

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
const button = (name: string) => page.getByRole('button', { name, exact: true });

async function openChapter(name: string, step: number, options?: MountOptions): Promise<void> {
  await mountLaboratory(options);
  window.focus(); // a lesson does not take the focus from the page around its frame
  await startBuiltInLesson({ name, step });
}

function orderProblems(): readonly string[] {
  const parts = Object.values(PARTS).flatMap(find);
  const misplaced = (elements: readonly Element[], where: string, follows: (a: Element, b: Element) => boolean) =>
    elements.flatMap((element, i) => {
      const previous = elements[i - 1];
      return previous && !follows(previous, element) ? `${nameOf(element)} precedes ${nameOf(previous)} ${where}` : [];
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
