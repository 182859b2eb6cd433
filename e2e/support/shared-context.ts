// Reuses one browser context across tests and resets it in between, because creating one dominates the cost of a short
// test. The context is discarded when a test changes it in a way that cannot be reset.
import type { BrowserContext, ViewportSize } from '@playwright/test';

/** Context methods whose effects cannot be reset. */
const IRREVERSIBLE_METHODS = [
  'newPage',
  'newCDPSession',
  'route',
  'grantPermissions',
  'setOffline',
  'exposeFunction',
] as const;

interface SharedContext {
  readonly context: BrowserContext;
  readonly madeFor: string;
  /** The current test's viewport. */
  viewport: ViewportSize | null;
  /** Resets the context. Undefined after an irreversible change. */
  renew: (() => Promise<void>) | undefined;
}

let shared: SharedContext | undefined;

/** Returns the shared context. Replaces it first if `madeFor`, which encodes the context options, has changed. */
export async function contextFor(
  make: () => Promise<BrowserContext>,
  madeFor: string,
  origin: string,
  viewport: ViewportSize | null,
): Promise<BrowserContext> {
  if (shared?.madeFor !== madeFor) {
    await closeContext();
    shared = await share(await make(), madeFor, origin);
  }

  shared.viewport = viewport;
  if (viewport !== null) await shared.context.pages()[0]?.setViewportSize(viewport);
  return shared.context;
}

async function share(context: BrowserContext, madeFor: string, origin: string): Promise<SharedContext> {
  const page = await context.newPage();
  const cleaner = await context.newCDPSession(page);
  const scripts = new Set<{ dispose(): Promise<void> }>(); // init scripts that have not been disposed

  const created: SharedContext = {
    context,
    madeFor,
    viewport: null,
    renew: async () => {
      for (const script of scripts) await script.dispose();
      await page.goto('about:blank');
      await cleaner.send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' });
      await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce', forcedColors: 'none' });
      await page.mouse.move(0, 0);
    },
  };

  const markDirty = () => {
    created.renew = undefined;
  };
  for (const name of IRREVERSIBLE_METHODS) onCall(context, name, markDirty);
  onCall(page, 'route', markDirty);
  page.once('close', markDirty);

  // The context's own viewport is that of its first test.
  const newPage = context.newPage.bind(context);
  context.newPage = async () => {
    const opened = await newPage();
    if (created.viewport !== null) await opened.setViewportSize(created.viewport);
    return opened;
  };

  const add = page.addInitScript.bind(page);
  page.addInitScript = async (...args) => {
    const script = await add(...args);
    const dispose = script.dispose.bind(script);
    scripts.add(script);
    script.dispose = async () => {
      await dispose();
      scripts.delete(script);
    };
    return script;
  };

  return created;
}

/** Resets the context after a test, or closes it if the test failed or changed it irreversibly. */
export async function releaseContext(passed: boolean): Promise<void> {
  if (passed && shared?.renew !== undefined) await shared.renew();
  else await closeContext();
}

async function closeContext(): Promise<void> {
  const { context } = shared ?? {};
  shared = undefined;
  await context?.close();
}

function onCall<Name extends string>(
  target: Readonly<Record<Name, (...args: never[]) => unknown>>,
  name: Name,
  note: () => void,
): void {
  const call = target[name].bind(target);
  Object.assign(target, {
    [name]: (...args: never[]) => {
      note();
      return call(...args);
    },
  });
}
