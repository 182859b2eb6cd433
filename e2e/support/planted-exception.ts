// Makes a component throw without a hook in the page: React sets an element's attributes while it renders its component.
import type { Page } from '@playwright/test';

export const PLANTED = 'planted exception';

/**
 * Throws whenever the page creates an element that matches `selector`, until the returned function is called. The
 * selector cannot name ancestors, because the element has none yet.
 */
export async function plantException(page: Page, selector: string): Promise<() => Promise<void>> {
  const restore = await page.evaluateHandle(
    ({ matching, message }) => {
      const { setAttribute } = Element.prototype;
      Element.prototype.setAttribute = function (name, value) {
        setAttribute.call(this, name, value);
        if (!this.isConnected && this.matches(matching)) throw new Error(message);
      };
      return () => void Object.assign(Element.prototype, { setAttribute });
    },
    { matching: selector, message: PLANTED },
  );
  return () => restore.evaluate((run) => run());
}
