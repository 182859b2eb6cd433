// @module-tag long
import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { mount } from '../testing/mount';
import { ArrivalHeading } from './arrival-heading';

it.each([
  { what: 'a new question takes the focus', isKnown: false },
  { what: 'a question that the user has met before leaves the focus alone', isKnown: true },
])('$what', async ({ isKnown }) => {
  window.focus(); // a question does not take the focus from the page around its frame
  await mount(
    <ArrivalHeading label="Question" isKnown={isKnown}>
      Does the put succeed?
    </ArrivalHeading>,
  );
  const question = page.getByRole('group', { name: 'Question' }).element();
  expect(document.activeElement).toBe(isKnown ? document.body : question);
});
