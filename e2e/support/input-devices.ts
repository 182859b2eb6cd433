// Operates controls by keyboard, mouse or touch. The keyboard reaches them with Tab, and checks the focus after each key.
import type { Locator, Page } from '@playwright/test';
import { expect } from './test';

export interface InputDevice {
  activate(target: Locator): Promise<void>;
  type(field: Locator, text: string): Promise<void>;
  /** Chooses an option of a `<select>` or a position of a slider. */
  select(control: Locator, index: number): Promise<void>;
}

export const pointer = (action: 'click' | 'tap'): InputDevice => ({
  activate: (target) => target[action](),
  type: (field, text) => field.fill(text),
  async select(control, index) {
    const max = await control.getAttribute('max');
    if (max === null) return void (await control.selectOption({ index }));

    const { width = 0, height = 0 } = (await control.boundingBox()) ?? {};
    await control[action]({ position: { x: 8 + ((width - 16) * index) / Number(max), y: height / 2 } });
  },
});

const MAX_KEYS = 60;

export function keyboard(page: Page): InputDevice {
  async function press(key: string): Promise<void> {
    await page.keyboard.press(key);
    await expectVisibleFocus(page);
  }

  async function reach(target: Locator): Promise<void> {
    await expect(target).toBeEnabled();
    for (let i = 0; i < MAX_KEYS; i++) {
      const key = await target.evaluate(keyTowards);
      if (key === undefined) return;
      await press(key);
    }
    throw new Error(`${MAX_KEYS} keys did not reach ${target}`);
  }

  async function activate(target: Locator): Promise<void> {
    await reach(target);
    await press('Space');
  }

  return {
    activate,
    async type(field, text) {
      await reach(field);
      await page.keyboard.press('ControlOrMeta+a');
      await page.keyboard.insertText(text);
    },
    async select(control, index) {
      await reach(control);
      const { from, keys } = await control.evaluate((element: HTMLSelectElement | HTMLInputElement) =>
        'selectedIndex' in element
          ? { from: element.selectedIndex, keys: { back: 'ArrowUp', on: 'ArrowDown' } }
          : { from: element.valueAsNumber, keys: { back: 'ArrowLeft', on: 'ArrowRight' } },
      );
      for (let i = 0; i < Math.abs(index - from); i++) await press(index < from ? keys.back : keys.on);
    },
  };
}

/** Runs in the page. Returns undefined if the target has the focus. */
function keyTowards(target: Element): string | undefined {
  const focused = document.activeElement ?? document.body;
  if (focused === target) return undefined;

  const isAhead = (focused.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
  const isRadio = target.matches('[role=radio],[type=radio]');
  if (isRadio && target.closest('[role=radiogroup],fieldset')?.contains(focused))
    return isAhead ? 'ArrowDown' : 'ArrowUp';
  return isAhead ? 'Tab' : 'Shift+Tab';
}

/** WCAG 2.4.3, 2.4.7 and 2.4.11: an element has the focus, is outlined, and is neither covered nor scrolled away. */
export async function expectVisibleFocus(page: Page): Promise<void> {
  await expect.poll(() => page.evaluate(findFocusProblem), { intervals: [20, 100] }).toBeUndefined();
}

/** Runs in the page. */
function findFocusProblem(): string | undefined {
  const focused = document.activeElement;
  if (focused === null || focused === document.body) return 'the focus is lost';

  const nameOf = (element: Element) => `${element.tagName} “${element.ariaLabel ?? element.textContent.slice(0, 40)}”`;
  const isOutlined = (element: Element | null) => element !== null && getComputedStyle(element).outlineStyle !== 'none';
  const outlined = [focused, focused.closest('label')].find(isOutlined);
  if (!outlined) return `${nameOf(focused)} has no outline`;

  const { x, y, width, height: fullHeight } = outlined.getClientRects()[0] ?? new DOMRect();
  const height = Math.min(fullHeight, window.innerHeight);
  // A region may be taller than the box in which it scrolls, so only a control must be visible from top to bottom.
  const isRegion = height > window.innerHeight / 3;
  const hits = [0.15, 0.5, 0.85].map((share) => document.elementFromPoint(x + width / 2, y + height * share));
  // Hit testing passes through the unpainted parts of a drawing.
  const own = outlined.closest('svg') ?? outlined;
  const misses = hits.filter((hit) => !own.contains(hit));
  if (misses.length === 0 || (isRegion && misses.length < hits.length)) return undefined;

  return `${nameOf(focused)} is ${misses[0] ? `hidden by ${nameOf(misses[0])}` : 'outside the window'}`;
}
