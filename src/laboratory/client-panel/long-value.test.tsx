// @module-tag long
import { expect, it, onTestFinished, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { mount } from '../testing/mount';
import { RequestForm } from './request-form';

const ITEMS = Array.from({ length: 2000 }, (_, i) => `item ${i}`);
const UNCLOSED = JSON.stringify(ITEMS).slice(0, -1);
const NOTE = 'Not valid JSON: it will be stored as text.';

it('parses a long value only when typing pauses, but puts what the box has now', async () => {
  const lab = await mount(<RequestForm />);
  const box = page.getByRole('textbox', { name: 'Value' });
  await box.fill(UNCLOSED);
  await expect.element(page.getByText(NOTE)).toBeVisible();

  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  await userEvent.keyboard(']');
  expect(page.getByText(NOTE).elements()).toHaveLength(1);
  expect(box.element().childNodes).toHaveLength(0);

  box.element().closest('form')?.requestSubmit();
  vi.advanceTimersByTime(1000);
  vi.useRealTimers();
  await expect.element(page.getByText(NOTE)).not.toBeInTheDocument();
  await expect.poll(async () => (await lab.get('cart:alice')).siblings).toEqual([ITEMS]);
});
