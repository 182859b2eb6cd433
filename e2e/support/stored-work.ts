// Reads the work that the page has saved, and empties localStorage as Moodle does when the login changes.
import type { Frame, Page } from '@playwright/test';

/** Returns a record of `ringside-work` as JSON, or '' if there is none. */
export const storedWork = (page: Page | Frame, key: string, store = 'documents'): Promise<string> =>
  page.evaluate(
    async (wanted) => {
      const resultOf = <T>(request: IDBRequest<T>) =>
        new Promise<T>((resolve) => request.addEventListener('success', () => resolve(request.result)));
      if (!(await indexedDB.databases()).some(({ name }) => name === 'ringside-work')) return '';

      const database = await resultOf(indexedDB.open('ringside-work'));
      const record = await resultOf(database.transaction(wanted.store).objectStore(wanted.store).get(wanted.key));
      database.close();
      return JSON.stringify(record) ?? '';
    },
    { key, store },
  );

/** Opens a page of Ringside's origin that is not Ringside. */
async function openOtherPage(page: Page, origin = ''): Promise<void> {
  const body = '<link rel="icon" href="data:,">';
  await page.route('**/login', (route) => route.fulfill({ contentType: 'text/html', body }), { times: 1 });
  await page.goto(`${origin}/login`);
}

/** Closes the tab, and then empties localStorage from a new one, which it returns. */
export async function logInAgain(page: Page): Promise<Page> {
  const next = await page.context().newPage();
  await page.close();
  await openOtherPage(next, new URL(page.url()).origin);
  await next.evaluate(() => localStorage.clear());
  return next;
}

/** Whether the browser would ask before it closes the tab. */
export const asksBeforeClosing = (page: Page): Promise<boolean> =>
  page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));
