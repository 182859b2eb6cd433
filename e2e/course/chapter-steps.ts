// Takes a lesson's step as a learner does, following the solution in the lesson's file.
import type { Page } from '@playwright/test';
import { lessonProblem } from '#course/lessons/lesson-problem.ts';
import type { LessonProblem } from '#course/lessons/lesson-schema.ts';
import type { Move } from '#course/lessons/task-schema.ts';
import { firstPartOfWrite } from '#course/lessons/write-steps.ts';
import { answerKey } from '#course/problems/marking.ts';
import type { Problem } from '#course/problems/problem.ts';
import type { InputDevice } from '../support/input-devices';
import { expect } from '../support/test';

export const card = (page: Page) => page.getByRole('region', { name: 'Lesson', exact: true });
export const task = (page: Page) => page.locator('[data-task]');
export const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

interface WrittenControl {
  readonly type: string;
  readonly name: string;
  readonly label: string;
  readonly options?: readonly unknown[];
  readonly go?: string;
}

interface WrittenTask {
  readonly controls: readonly WrittenControl[];
  readonly solution: readonly Move[];
  readonly go?: string;
}

export interface WrittenStep {
  readonly ask?: { readonly go?: string };
  readonly act?: WrittenTask;
  readonly task?: WrittenTask;
  readonly problem?: LessonProblem;
}

/** Answers the step's question or solves its task, and waits for the result. */
export async function solveStep(page: Page, device: InputDevice, step: WrittenStep): Promise<void> {
  const written = step.task ?? step.act;
  const hasGoal = (written ?? step.problem) !== undefined;
  const attribute = step.act === undefined ? 'data-task' : 'data-act';
  const goal = page.locator(`[${attribute}]`);
  if (hasGoal) await expect(goal).toHaveAttribute(attribute, 'open');

  if (step.ask !== undefined) {
    await device.activate(card(page).getByRole('radio').last());
    await device.activate(button(page, step.ask.go ?? 'See what happens'));
  }
  if (step.problem !== undefined) await solveProblem(page, device, lessonProblem(step.problem, 0));
  if (written !== undefined) await enterSolution(page, device, written);

  await skipPlayback(page);
  if (hasGoal) await expect(goal).toHaveAttribute(attribute, 'solved');
}

/** Saves the time of watching the step. It does not move the focus, which stays where a learner who waits has it. */
async function skipPlayback(page: Page): Promise<void> {
  await page.waitForFunction(
    () => {
      const main = document.querySelector<HTMLButtonElement>('[aria-label=Lesson] button[aria-busy=false]:enabled');
      if (main?.textContent === 'Next') return true;
      if (main?.textContent === 'Skip' || main?.textContent === 'Show the result') main.click();
      return false;
    },
    undefined,
    { polling: 100 },
  );
}

async function enterSolution(page: Page, device: InputDevice, { controls, solution, go }: WrittenTask): Promise<void> {
  for (const [i, move] of solution.entries())
    for (const control of controls.filter(({ name }) => name in move)) {
      await setControl(page, device, control, move[control.name], solution[i - 1]?.[control.name]);
      if (control.go !== undefined) await device.activate(button(page, control.go));
    }

  if (go !== undefined) await device.activate(button(page, go));
}

async function setControl(
  page: Page,
  device: InputDevice,
  { type, label, options = [] }: WrittenControl,
  value: unknown,
  previous: unknown,
): Promise<void> {
  const values = [value].flat();
  const indexOf = (wanted: unknown) => options.findIndex((option) => (Object(option).value ?? option) === wanted);
  const press = (name: string | RegExp) => device.activate(button(page, name));

  switch (type) {
    case 'button':
      return press(label);
    case 'choice':
      return press(String(value));
    case 'node':
      return press(Object(options[indexOf(value)]).label ?? `Choose ${value}`);
    case 'crash':
      return press(new RegExp(`^(Crash|Restart) ${value}$`));
    case 'cut':
      return press(new RegExp(`the link between ${values.join(' and ')}$`));
    case 'text':
      return device.type(page.getByRole('textbox', { name: label }), String(value));
    case 'select':
      return device.select(page.getByRole('combobox', { name: label, exact: true }), indexOf(value));
    case 'slider':
      return device.select(page.getByRole('slider', { name: label }), indexOf(value));
    case 'token': {
      const list = page.getByRole('combobox', { name: 'Position of the token' });
      return device.select(list, (await list.locator('option').allTextContents()).indexOf(String(value)));
    }
    case 'stepper':
      for (let i = Math.max(0, indexOf(previous)); i < indexOf(value); i++) await press(`Increase ${label}`);
      return;
    case 'checkboxes':
      for (const each of values) await device.activate(page.getByRole('checkbox', { name: new RegExp(`^${each}\\b`) }));
      return;
    default:
      throw new Error(`The test cannot operate a control of type ${type}.`);
  }
}

export async function enterAnswers(page: Page, device: InputDevice, answers: readonly string[]): Promise<void> {
  await expect(page.locator('[data-answer]')).toHaveCount(answers.length);
  for (const [i, answer] of answers.entries()) {
    const part = page.locator('[data-answer]').nth(i);
    if ((await part.getByRole('radio').count()) > 0) await device.activate(part.getByRole('radio', { name: answer }));
    else await device.type(part.getByRole('textbox'), answer);
  }
  await device.activate(button(page, 'Check'));
}

async function solveProblem(page: Page, device: InputDevice, problem: Problem): Promise<void> {
  const key = answerKey(problem);
  const forms = problem.writes?.map((_, i) => key.slice(firstPartOfWrite(i), firstPartOfWrite(i + 1))) ?? [key];
  for (const answers of forms) await enterAnswers(page, device, answers);
}
