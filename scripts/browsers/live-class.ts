// Drives a live class in real pages, for the end-to-end tests and the test of the installed package. Each step waits
// for what the user should see, and fails if it does not appear.
import type { Browser, Locator, Page } from 'playwright';

const TIMEOUT_MS = 90_000;

export const waitForText = (where: Page | Locator, text: string | RegExp): Promise<void> =>
  where.getByText(text).filter({ visible: true }).first().waitFor();
export const clickButton = (where: Page | Locator, name: string | RegExp): Promise<void> =>
  where.getByRole('button', { name }).click();
export const classBar = (teacher: Page): Locator => teacher.getByRole('region', { name: 'Live class' });

/** Opens the teacher link and returns the join code. Leaves the invitation open. */
export async function startTeaching(teacher: Page, link: string): Promise<string> {
  teacher.setDefaultTimeout(TIMEOUT_MS);
  await teacher.goto(link);
  return (await teacher.getByTestId('join-code').textContent()) ?? '';
}

/** Joins the class from an emulated phone with its own storage. Without `code`, `address` must be an invite link. */
export async function joinClass(browser: Browser, address: string, name: string, code?: string): Promise<Page> {
  const phone = await browser.newPage({ viewport: { width: 390, height: 760 }, hasTouch: true, isMobile: true });
  phone.setDefaultTimeout(TIMEOUT_MS);
  await phone.goto(address);
  if (code !== undefined) await phone.getByLabel('Join code').fill(code.toLowerCase());
  await phone.getByLabel('Your name').fill(name);
  await clickButton(phone, 'Join');
  await waitForText(phone.getByRole('banner'), name);
  return phone;
}

export async function addItem(phone: Page, item: string): Promise<void> {
  await phone.getByLabel('Item', { exact: true }).fill(item);
  await clickButton(phone, /^Add$/);
  await waitForText(phone.getByRole('listitem'), item);
}
