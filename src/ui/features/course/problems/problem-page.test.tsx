// What a problem's page shows after the student submits answers.
// @module-tag long
import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { parseAddressFields } from '../../../../course/problems/kinds/parse-address';
import { answerKey } from '../../../../course/problems/marking';
import { problemFrom } from '../../../../course/problems/problem-address';
import { mount } from '../../../testing/mount';
import { ProblemPage } from './problem-page';
import { ProblemBody } from './problem-sheet';

/** Returns a problem with three numeric answers. */
function quorumProblem(seed: number) {
  const fields = `problem=quorum-sizes&seed=${seed}`;
  const { kind, source } = parseAddressFields(new URLSearchParams(fields));
  return { hash: `#${fields}`, kind, problem: problemFrom(kind, source) };
}

async function submit(hash: string, answers: readonly string[]): Promise<void> {
  await mount(<ProblemPage hash={hash} />);
  for (const [i, answer] of answers.entries()) await page.getByRole('textbox').nth(i).fill(answer);
  await page.getByRole('button', { name: 'Check' }).click();
  await expect.element(page.getByRole('button', { name: 'New numbers' })).toBeVisible();
}

it('counts a problem as solved only if every part is correct', async () => {
  const first = quorumProblem(1);
  await submit(first.hash, answerKey(first.problem).with(-1, '99'));
  expect(page.getByRole('banner')).not.toHaveTextContent('solved');

  const second = quorumProblem(2);
  await submit(second.hash, answerKey(second.problem));
  expect(page.getByRole('banner')).toHaveTextContent('1 solved');
});

/** Mounts a problem that the student has answered before. */
async function showChecked({ kind, problem }: ReturnType<typeof quorumProblem>, typed: string[], isWithheld: boolean) {
  const ignore = () => undefined;
  await mount(
    <ProblemBody {...{ kind, problem, typed, isWithheld }} isChecked onType={ignore} onCheck={ignore} next={null} />,
  );
}

it('shows each recorded answer under its own question when the marks are withheld', async () => {
  const quorum = quorumProblem(1);
  const typed = ['7', '8', '9'];
  await showChecked(quorum, typed, true);

  const shown = quorum.problem.parts.map(
    ({ label }) => page.getByText(label).element().nextElementSibling?.textContent,
  );
  expect(shown).toEqual(typed);
});

it('does not draw the solution when the marks are withheld', async () => {
  const solution = page.getByRole('img', { name: /\. Write: / });
  await showChecked(quorumProblem(1), ['7', '8', '9'], false);
  expect(solution.elements()).toHaveLength(1);

  await showChecked(quorumProblem(1), ['7', '8', '9'], true);
  expect(solution.elements()).toEqual([]);
});
