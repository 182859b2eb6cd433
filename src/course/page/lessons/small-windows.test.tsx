// @module-tag long
// Walks the chapters on a phone, held upright and sideways. Next is always in view, and no text is cut.

import { expect, it, onTestFinished } from 'vitest';
import { cdp, page } from 'vitest/browser';
import { currentHash } from '#laboratory/browser/address.ts';
import { button } from '#laboratory/testing/controls.ts';
import { screenshot, textProblems } from '#laboratory/testing/mount.tsx';
import {
  findClippedTexts,
  findEscapedTexts,
  findOverlappingTexts,
  findShortenedTexts,
} from '#laboratory/testing/text-checks.ts';
import { CHAPTER_NAMES } from '../../content/lessons/chapter-names';
import { lessonProblem } from '../../lessons/lesson-problem';
import type { NarratedTask } from '../../lessons/narrate-task';
import type { Move } from '../../lessons/task-schema';
import { answerKey, markAnswers } from '../../problems/marking';
import { continueLesson, selectAnswer, setAttempt, shownLesson } from '../session/commands';
import { makeMove } from '../session/lesson-attempt';
import { COURSE_ROUTE } from '../state/routes';
import { mountWithCourse } from '../testing/mount-course';
import { startBuiltInLesson } from './lesson-catalogue';
import { isInView, resize, skipAnimation } from './testing/walk';

const SIDEWAYS = [844, 340] as const;
const UPRIGHT = [390, 700] as const;
/** These have more cards or rows than a phone has room for. */
const LONG_STAGES = ':is([data-stage=storage], [data-stage=designs], [data-stage=design-space])';
const FOOTER = '[data-lesson-footer]';
/** It has questions and a problem, and its runs are short. */
const CHAPTER_IN_CI = 'quorum-overlap';

const all = (selector: string) => [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility());

/** A touch screen has larger buttons. */
async function mountOnPhone(): Promise<void> {
  await cdp().send('Emulation.setTouchEmulationEnabled', { enabled: true });
  onTestFinished(async () => void (await cdp().send('Emulation.setTouchEmulationEnabled', { enabled: false })));
  await mountWithCourse({ window: SIDEWAYS });
  expect(matchMedia('(pointer: coarse)').matches).toBe(true);
}

async function openStep(name: string, step: number): Promise<void> {
  await startBuiltInLesson({ name, step });
  await expect.poll(() => all('[data-lesson-footer]').length).toBe(1);
}

const isOnlySpoken = (element: Element): boolean => getComputedStyle(element).clipPath === 'inset(50%)';
const labelled = (label: string, texts: readonly (string | null)[]) => texts.map((text) => `${label}: ${text}`);

/** The card's text and a long diagram may scroll if an arrow says so. Other diagrams must fit. */
function layoutProblems(mustSee: string): readonly string[] {
  const covered = all(mustSee).filter((each) => !isInView(each));
  const continues = all('[aria-label=Lesson], [data-task]').some(
    ({ scrollHeight, scrollTop, clientHeight }) => scrollHeight - scrollTop - clientHeight > 8,
  );
  const spentControls = all('[aria-label=Controls]').find(isOnlySpoken)?.textContent ?? '';

  return [
    ...labelled(
      'out of view',
      covered.map(({ textContent }) => textContent),
    ),
    ...(continues && all('[aria-label=Lesson] [data-scroll-cue]').length === 0
      ? ['nothing shows that the card scrolls']
      : []),
    ...labelled('cut off', findClippedTexts(document.body)),
    ...all(`.lesson-stage:not(${LONG_STAGES}:has([data-scroll-cue]))`).flatMap((stage) =>
      labelled('cut off in the diagram', findClippedTexts(stage, false)),
    ),
    ...labelled('shortened', findShortenedTexts(document.body)),
    ...labelled('overlap', findOverlappingTexts(document.body, FOOTER)),
    ...labelled(
      'outside its box',
      findEscapedTexts(document.body).filter((text) => !spentControls.includes(text)),
    ),
  ];
}

/** Saves a picture of each window that fails. */
async function expectFit(place: string, mustSee = `${FOOTER} button`): Promise<void> {
  for (const size of [UPRIGHT, SIDEWAYS]) {
    await resize(size);
    await expect.poll(() => shownLesson()?.isLoading === false && all('main [aria-busy=true]').length === 0).toBe(true);
    await resize(size);

    const problems = layoutProblems(mustSee);
    if (problems.length > 0) await screenshot(`${place.replace(/\W+/g, '-')}-${size[0]}`);
    expect.soft(problems.length, `${place}, at ${size.join('×')}: ${problems.join('; ')}`).toBe(0);
  }
}

/** Returns a move that is not part of the solution. Without one, the task runs with its first settings. */
function wrongMove({ controls, solution }: NarratedTask): Move {
  const moves = controls.flatMap(({ name, type, options }) =>
    ['cut', 'checkboxes', 'token'].includes(type) ? [] : options.map(({ value }) => ({ [name]: value })),
  );
  const isWrong = (move: Move) =>
    Object.entries(move).every(([name, value]) => solution.every((right) => right[name] !== value));
  return moves.find(isWrong) ?? {};
}

async function walkStep(name: string, index: number, place: string): Promise<void> {
  await openStep(name, index);
  const { ask, task, problem } = shownLesson()?.story.steps[index] ?? {};
  if (ask ?? task ?? problem)
    await expectFit(`${place}, unanswered`, `:is(${FOOTER}, [aria-label=Controls], [aria-label=Answers]) button`);

  if (ask) {
    const longest = ask.answers.flatMap((_, i) => (i === ask.right ? [] : i));
    longest.sort((a, b) => (ask.whys[b] ?? '').length - (ask.whys[a] ?? '').length);
    selectAnswer(longest[0] ?? 0);
    continueLesson();
    await skipAnimation();
    await expect.element(page.getByText('Incorrect.')).toBeInTheDocument();
    await expectFit(`${place}, answered wrongly`);

    await openStep(name, index);
    selectAnswer(ask.right);
    continueLesson();
  } else if (task?.isChecked) {
    makeMove(wrongMove(task));
    await skipAnimation();
    await expectFit(`${place}, answered wrongly`);
  } else if (problem) {
    const posed = lessonProblem(problem, 0);
    const others = [1, 2, 3, 4, 5].map((round) => answerKey(lessonProblem(problem, round)));
    const typed = others.find((answers) => markAnswers(posed, answers).score < 1) ?? [];
    setAttempt({ moves: [], wasMet: false, wasShown: false, sheet: { round: 0, typed, isChecked: true } });
    await expectFit(`${place}, answered wrongly`);
    await button('Try with new numbers').click();
  }

  if ((task ?? problem) && !shownLesson()?.story.steps[index]?.task?.verdict?.isMet) await button('Show me').click();
  if (!problem) await skipAnimation();
  await expectFit(`${place}, solved`);
}

for (const [index, name] of CHAPTER_NAMES.entries())
  it(`chapter ${index + 1} fits a phone`, { tags: name === CHAPTER_IN_CI ? [] : ['nightly'] }, async () => {
    await mountOnPhone();
    await openStep(name, 0);
    const steps = shownLesson()?.story.steps ?? [];
    expect(steps).not.toEqual([]);

    for (const step of steps.keys()) await walkStep(name, step, `${index + 1}.${step + 1}`);
    continueLesson();
    await expect.element(button('Back to the course')).toBeVisible();
    await expectFit(`${index + 1}, summary`);
  });

it('has Course and the appearance in a menu, in place of the top bar of a low window', async () => {
  await mountOnPhone();
  await openStep(CHAPTER_IN_CI, 0);
  await expect.element(page.getByRole('banner')).not.toBeInTheDocument();

  await button('Course and appearance').click();
  await page.getByText('Dark theme', { exact: true }).click();
  await expect.poll(() => document.documentElement.getAttribute('data-theme')).toBe('dark');

  await button('Course and appearance').click();
  await page.getByRole('menuitem', { name: 'Course' }).click();
  expect(currentHash()).toBe(COURSE_ROUTE);
});

it('shows a problem’s whole Merkle tree beside its fields in a low window', async () => {
  await mountOnPhone();
  await openStep('merkle-trees', 0);
  await openStep('merkle-trees', shownLesson()?.story.steps.findIndex(({ problem }) => problem) ?? -1);
  const boxes = () => all('[data-task] button[aria-pressed]');
  await expect.poll(() => boxes().length).toBe(15);

  for (const box of boxes().slice(0, 3)) await page.elementLocator(box).click();
  button('Check').element().scrollIntoView();
  expect(boxes().filter((box) => !isInView(box))).toEqual([]);
  expect(textProblems()).toEqual([]);
});
