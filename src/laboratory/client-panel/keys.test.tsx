// Choosing keys and clients: the row of recent keys above the network, and the form that follows it.
import { expect, it } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { AddNodeDialog } from '../membership/add-node-dialog';
import { button } from '../testing/controls';
import { createLab, mount, textProblems } from '../testing/mount';
import { mountLaboratory } from '../testing/mount-page';

const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
const field = (name: string) => page.getByRole('textbox', { name, exact: true });
const shownKey = () => all('[data-network-key]')[0]?.dataset.networkKey;
const row = () => all('[aria-label="Recent keys"] button').map((each) => each.getAttribute('aria-label'));

const ADA = { name: 'Ada', city: 'Paris', plan: 'pro' };

async function labWithConflict() {
  const lab = await createLab();
  await lab.client('phone').put('lamp', 7, { via: 'n1' });
  await lab.runFor(100);
  await lab.partition([['n1', 'n2']]);
  await lab.client('laptop').put('tea', { price: 3 }, { via: 'n4' });
  await lab.client('laptop').put('user:42', { ...ADA, city: 'London', plan: 'free' }, { via: 'n4' });
  await lab.client('phone').put('user:42', ADA, { via: 'n1' });
  await lab.runFor(1500);
  return lab;
}

it('marks the recent keys, and choosing one changes the picture and the form', async () => {
  await mountLaboratory({ lab: await labWithConflict(), ui: { selectedKey: 'user:42' } });
  const labels = ['Show lamp', 'Show tea, which has a stale replica', 'Show user:42, which has siblings'];
  await expect.poll(row).toEqual(labels);

  await button('Show lamp').click();
  await expect.poll(shownKey).toBe('lamp');
  await expect.element(field('Key')).toHaveValue('lamp');
  await expect.element(field('Value')).toHaveValue('7');
  await expect.poll(() => all('[data-testid=announcer]')[0]?.dataset.announced, { timeout: 10_000 }).toContain('lamp');
  expect(row()).toEqual(labels);

  await userEvent.keyboard('{Tab}{Enter}');
  await expect.poll(shownKey).toBe('tea');
  await expect.element(field('Value')).toHaveValue('');

  await page.getByRole('tab', { name: 'laptop' }).click();
  await expect.element(field('Key')).toHaveValue('tea');
  await expect.element(field('Value')).toHaveValue('{"price":3}');
});

it('has the other keys in a menu on a phone', async () => {
  await mountLaboratory({ lab: await labWithConflict(), window: [390, 700], ui: { selectedKey: 'user:42' } });
  await button('2 more of the recent keys').click();
  await page.getByRole('menuitem', { name: /^tea/ }).click();
  await expect.poll(shownKey).toBe('tea');
});

it('shows a long key, for which the tip makes room', async () => {
  const lab = await createLab();
  const key = `customer:${'0123456789'.repeat(5)}a`;
  await lab.client('phone').put(key, 'pen');
  await mountLaboratory({ lab, window: [1280, 650], ui: { selectedKey: key } });

  await expect.poll(() => all('[data-network-key]')[0]?.textContent).toMatch(/^customer.*9a$/);
  expect(textProblems(all('[data-ring]')[0])).toEqual([]);
});

it('does not replace siblings with an empty box', async () => {
  const lab = await createLab();
  for (const value of ['pen', 'ink']) await lab.put('cart:alice', value);
  await lab.client('phone').get('cart:alice');
  await mountLaboratory({ lab });
  await expect.element(page.getByTestId('resolve')).toBeVisible();

  await button('Put').click();
  await expect.element(field('Value')).toHaveFocus();
  await expect.element(field('Value')).toHaveValue('');
  expect(lab.commandLog()).toHaveLength(3);
});

it.each([
  ['my node', /^Use only the letters/],
  ['n2', /^The name n2 has been used in this cluster\. .* n6\.$/],
])('says in the field why a new node cannot be called “%s”', async (name, error) => {
  let isClosed = false;
  const close = () => {
    isClosed = true;
  };
  const lab = await mount(<AddNodeDialog replaces={undefined} onClose={close} />);
  await field('Name').fill(name);
  await userEvent.keyboard('{Enter}');

  await expect.element(field('Name')).toHaveAccessibleDescription(error);
  await expect.element(field('Name')).toHaveValue(name);
  expect([isClosed, lab.commandLog()]).toEqual([false, []]);
});
