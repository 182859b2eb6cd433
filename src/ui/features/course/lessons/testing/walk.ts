// Helpers for the component tests that go through a lesson's steps.

import { expect } from 'vitest';
import { page } from 'vitest/browser';
import { continueLesson, shownLesson } from '../../../../session/commands';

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
