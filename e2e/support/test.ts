// Extends Playwright's `test` to fail on console errors, cross-origin requests and controls in live regions.
import { test as base, type ConsoleMessage, expect, type Page, type Request, type WebError } from '@playwright/test';
import type { ExecutorName } from '#simulator/lab/api/lab-api.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { controlsInLiveRegions } from './announcements';
import { contextFor, releaseContext } from './shared-context';

interface Fixtures {
  /** Errors that a test provokes on purpose. */
  readonly allowedErrors: RegExp;
  /** Requests a fresh browser context, for tests that are sensitive to earlier storage usage. */
  readonly ownPage: boolean;
  /** Shows the welcome card, as on a first visit. By default it is closed, as for a returning user. */
  readonly firstVisit: boolean;
  /**
   * Starts the page as a Simulation, so that its lessons and exercises start no node workers either. Use it unless the
   * test depends on workers or on data that survives a reload.
   */
  readonly simulated: boolean;
  readonly watched: undefined;
}

const NONE = /(?!)/;

/** The origins that the page may request. Tests add the servers they start. */
export const ownOrigins = new Set<string>();

/** Returns a saved cluster record (format 1) for localStorage. The page opens the cluster that it describes. */
export const clusterRecord = (executor: ExecutorName, settings: SettingsInput = {}, seed = 1): string =>
  JSON.stringify({ format: 1, settings, seed, executor, session: 1, at: 0, down: [], links: [], starts: [] });

function plantRecord(record: string): void {
  try {
    if (localStorage.getItem('ringside/demo') === null) localStorage.setItem('ringside/demo', record);
  } catch {
    // about:blank and sandboxed frames have no storage
  }
}

/** Does what the option `simulated` does, for a page that the test opens itself. */
export async function startAsSimulation(page: Page): Promise<void> {
  await page.addInitScript(plantRecord, clusterRecord('in-process'));
}

function closeWelcome(): void {
  try {
    if (localStorage.getItem('ringside.choices') === null)
      localStorage.setItem('ringside.choices', '{"promptDismissed":true}');
  } catch {
    // about:blank and sandboxed frames have no storage
  }
}

export const test = base.extend<Fixtures>({
  context: async (
    { browser, baseURL, viewport, hasTouch, isMobile, serviceWorkers, ownPage, firstVisit },
    use,
    info,
  ) => {
    const madeFor = JSON.stringify([hasTouch, isMobile, serviceWorkers, firstVisit, ownPage && info.testId]);
    const createContext = async () => {
      const context = await browser.newContext();
      if (!firstVisit) await context.addInitScript(closeWelcome);
      return context;
    };
    await use(await contextFor(createContext, madeFor, new URL(baseURL ?? '').origin, viewport));
    await releaseContext(info.status === info.expectedStatus);
  },
  page: async ({ context, simulated }, use) => {
    const page = context.pages()[0] ?? (await context.newPage());
    if (simulated) await startAsSimulation(page);
    await use(page);

    // A test may end by closing or leaving its page.
    const controls = await controlsInLiveRegions(page).catch(() => []);
    expect(controls, 'controls in live regions').toEqual([]);
  },
  allowedErrors: [NONE, { option: true }],
  ownPage: [false, { option: true }],
  simulated: [false, { option: true }],
  firstVisit: [false, { option: true }],
  watched: [
    async ({ context, baseURL, allowedErrors }, use) => {
      const problems: string[] = [];
      ownOrigins.add(new URL(baseURL ?? '').origin);
      const onConsole = (message: ConsoleMessage): void => {
        if (message.type() === 'error' && !allowedErrors.test(message.text())) problems.push(message.text());
      };
      const onError = (error: WebError): void => {
        if (!allowedErrors.test(error.error().message)) problems.push(String(error.error().stack));
      };
      const onRequest = (request: Request): void => {
        const url = new URL(request.url());
        if (!ownOrigins.has(url.origin) && url.protocol !== 'data:' && url.protocol !== 'blob:')
          problems.push(request.url());
      };
      context.on('console', onConsole).on('weberror', onError).on('request', onRequest);
      await use(undefined);
      context.off('console', onConsole).off('weberror', onError).off('request', onRequest);
      expect(problems, 'errors in the console, and requests that left the origin').toEqual([]);
    },
    { auto: true },
  ],
});

export { expect };
