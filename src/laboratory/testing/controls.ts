// Finds and uses the laboratory's controls in a component test.

import { expect } from 'vitest';
import { type Locator, locators, page, userEvent } from 'vitest/browser';

locators.extend({ getByCss: (selector) => `css=${selector}` });
declare module 'vitest/browser' {
  interface LocatorSelectors {
    getByCss(selector: string): Locator;
  }
}

export const button = (name: string | RegExp): Locator => page.getByRole('button', { name, exact: true });
export const region = (name: string): Locator => page.getByRole('region', { name });
export const clientForm = (): Locator => page.getByRole('form', { name: 'Client' });
export const captionLine = (): Locator => page.getByCss('[data-caption]');
export const notice = (): Locator => page.getByCss('[data-sonner-toast]');
export const networkNode = (node: string): Locator => page.getByCss(`[data-ring] [data-node=${node}]`);
export const liveNodes = (): Locator => page.getByCss('[data-ring] [data-node][data-state=live]');

export const nodeRow = (node: string): Locator =>
  region('Nodes')
    .getByRole('listitem')
    .filter({ has: page.getByText(node, { exact: true }) });

/** The story's lines for the requests up to the playhead, oldest first. */
export const requestLines = (): Locator => region('Story').getByCss('[data-request]:not([data-later])');

/** Opens or closes a line of the story. */
export const toggleLine = (line: Locator): Promise<void> => line.getByRole('button').first().click();

export const expectText = (element: Locator, part: string | RegExp): Promise<void> =>
  expect.element(element).toMatchTextContent(part);

/** Expects one element for each entry. A string must be the element's whole text. */
export const expectTexts = (elements: Locator, texts: readonly (string | RegExp)[]): Promise<void> =>
  expect
    .poll(() => elements.elements().map(({ textContent }) => textContent.replace(/\s+/g, ' ').trim()))
    .toEqual(texts.map((text) => (text instanceof RegExp ? expect.stringMatching(text) : text)));

export const expectCount = (elements: Locator, count: number): Promise<void> =>
  expect.poll(() => elements.elements()).toHaveLength(count);

/** Leaves the form's key or value as it is if that is not given. */
export async function send(op: 'Put' | 'Get' | 'Delete', key?: string, value?: string): Promise<void> {
  if (key !== undefined) await clientForm().getByLabelText('Key').fill(key);
  if (value !== undefined) await clientForm().getByLabelText('Value', { exact: true }).fill(value);
  await clientForm().getByRole('button', { name: op, exact: true }).click();
}

export const chooseClient = (name: string): Promise<void> =>
  page.getByRole('tablist', { name: 'Clients' }).getByRole('tab', { name, exact: true }).click();

export async function chooseVia(via: string): Promise<void> {
  await clientForm().getByRole('button', { name: /^via / }).click();
  await page.getByRole('menuitemcheckbox', { name: new RegExp(`^${via}`) }).click();
}

export async function chooseFromMenu(menu: Locator, item: string): Promise<void> {
  await menu.click();
  await page.getByRole('menuitem', { name: item }).click();
}

export const showView = (name: string): Promise<void> =>
  page.getByRole('radiogroup', { name: 'View' }).getByRole('radio', { name, exact: true }).click();

export const showDetails = (): Promise<void> => page.getByRole('checkbox', { name: 'Details' }).click();

/** A click on a node's name opens its menu, whereas one on its values shows them whole. */
export const showNodeDetails = (node: string): Promise<void> =>
  chooseFromMenu(networkNode(node).getByText(node, { exact: true }), 'Show details');

/** Types a command into the palette, and runs the first entry. */
export async function runCommand(command: string): Promise<void> {
  const search = page.getByCss('[cmdk-input]');
  await userEvent.keyboard('{Control>}k{/Control}');
  await search.fill(command);
  await expectText(page.getByRole('option', { selected: true }), new RegExp(command, 'i'));
  await userEvent.keyboard('{Enter}');
  await expectCount(search, 0);
}

/** Presses keys with the focus on an element. `keys` is in the notation of `userEvent.keyboard`. */
export async function press(element: Locator, keys: string): Promise<void> {
  (await element.findElement()).focus();
  await userEvent.keyboard(keys);
}
