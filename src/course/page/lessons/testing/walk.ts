// Helpers for the component tests that go through a lesson's steps.

import { expect, onTestFinished } from 'vitest';
import { page } from 'vitest/browser';
import { continueLesson, shownLesson } from '../../session/commands';

export const boxOf = (element: Element) => (element.closest('label') ?? element).getBoundingClientRect();

export async function resize([width, height]: readonly [number, number]): Promise<void> {
  await page.viewport(width, height);
  for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);
}

export function isInView(element: Element): boolean {
  const own = element.closest('label') ?? element;
  const { x, width, top, bottom } = boxOf(element);
  return [top + 2, bottom - 2].every((y) => own.contains(document.elementFromPoint(x + width / 2, y)));
}

export async function skipAnimation(): Promise<void> {
  await expect
    .poll(() => {
      if (shownLesson()?.phase === 'playing') continueLesson();
      return shownLesson()?.phase === 'finished' && !shownLesson()?.isLoading;
    })
    .toBe(true);
}

/** Returns a function that gives the announcements since this call. */
export function listen(): () => string {
  const announcer = page.getByTestId('announcer').element();
  const heard: unknown[] = [];
  const listener = new MutationObserver(() => heard.push(announcer.getAttribute('data-announced')));
  listener.observe(announcer, { attributes: true });
  onTestFinished(() => listener.disconnect());
  return () => heard.join(' ');
}
