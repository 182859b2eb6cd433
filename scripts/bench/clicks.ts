// Times a click, from the click to the first paint that shows its result.
import type { Bench, Figures } from './page-scenes';

type Times = Awaited<ReturnType<Bench['measure']>>;

/** The time that a user takes to find a control. */
const READING_MS = 1500;
const LIMIT_MS = 60_000;

/** Clicks in the page, so that Playwright's searches are not measured. `result` is a selector. */
export async function timeClick(
  { page, measure }: Bench,
  role: 'button' | 'radio',
  name: string | RegExp,
  result: string,
): Promise<Times> {
  const target = await page.getByRole(role, { name, exact: true }).elementHandle();
  if (target === null) throw new Error(`The page has no ${role} named ${name}.`);
  await page.waitForTimeout(READING_MS);

  return measure(() =>
    target.evaluate(
      async (element: HTMLElement, { wanted, limitMs }) => {
        if (document.querySelector(wanted) !== null) throw new Error(`The page showed ${wanted} before the click.`);

        const deadlineMs = performance.now() + limitMs;
        element.click();
        while (document.querySelector(wanted) === null) {
          if (performance.now() > deadlineMs) throw new Error(`The page never showed ${wanted}.`);
          await new Promise((resolve) => setTimeout(resolve, 5));
        }
        await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      },
      { wanted: result, limitMs: LIMIT_MS },
    ),
  );
}

export const clickFigures = (jobs: Readonly<Record<string, Times>>): Figures =>
  Object.fromEntries(
    Object.entries(jobs).flatMap(([name, { wall, browser }]) => [
      [`ms to ${name}`, 1000 * wall],
      [`CPU s to ${name}`, browser],
    ]),
  );
