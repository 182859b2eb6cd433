// @module-tag long
import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { recordPrediction } from '../../../state/course-progress';
import { mount } from '../../../testing/mount';
import { LESSON_SOURCES } from '../items/lesson-sources';
import { Review } from './review';

it('asks each missed prediction afresh', async () => {
  for (const lesson of ['actor-ids', 'asymmetric-failures']) {
    const { steps } = JSON.parse(LESSON_SOURCES.get(lesson) ?? '');
    recordPrediction(
      lesson,
      steps.findIndex((step: object) => 'ask' in step),
      false,
    );
  }
  await mount(<Review />);
  const heading = page.getByRole('heading', { name: /^Review/ });
  const answer = page.getByRole('radio').first();

  await answer.click();
  await expect.element(answer).toBeDisabled();
  const first = heading.element().textContent;
  await page.getByRole('button', { name: 'Next question' }).click();

  await expect.element(heading).not.toHaveTextContent(first);
  await expect.element(answer).toBeEnabled();
  expect(page.getByText(/^(Correct|Incorrect)\./).query()).toBeNull();
});
