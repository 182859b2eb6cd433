// Makes a visit reproducible on a machine of any speed. The page's timers and the cluster's playback stand still, and
// advance in fixed steps once the page has finished its downloads, database transactions and calls to workers.

import type { BrowserContext, Page } from '@playwright/test';
import { labReader } from '../../scripts/browsers/observed-lab';

declare global {
  interface Window {
    readonly steppedTime: {
      /** Resolves to false if the page is still working after a minute, as it may be in a search for a seed. */
      whenSettled(): Promise<boolean>;
      /** Advances the page's clock and runs the timers that are due. */
      jump(ms: number): void;
    };
  }
}

/** Call this before the first page loads. REQUIRES: reduced motion, or the page would never stop drawing frames. */
export async function stopTime(context: BrowserContext): Promise<void> {
  await context.addInitScript(`window.steppedTime = (${replaceClock})((${trackPendingWork})())`);

  // The conductor paces playback by this clock.
  await context.route(/\/conductor\.worker-[\w-]+\.js$/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: `performance.now = () => 0;${await response.text()}` });
  });
}

/** Runs a playing cluster for `labMs`, and the page's timers for two seconds. Returns false if the page stays busy. */
export const advanceTime = async (page: Page, labMs: number): Promise<boolean> =>
  page.evaluate(
    async ([lab, ms]) => {
      const { whenSettled, jump } = window.steppedTime;
      if (!(await whenSettled())) return false;

      const { transport, phase } = lab()?.status() ?? {};
      if (transport === 'playing' && phase === 'open' && ms > 0) await lab()?.runFor(ms);

      // The first round of timers refreshes the views, which then set the timers of the second.
      for (let round = 0; round < 2; round++) {
        jump(1000);
        if (!(await whenSettled())) return false;
      }
      return true;
    },
    [await labReader(page), labMs] as const,
  );

/** Runs in the page. Playwright's clock would also stop the short timers with which pending work yields the thread. */
function replaceClock({ track, whenSettled }: ReturnType<typeof trackPendingWork>): Window['steppedTime'] {
  const MAX_YIELD_MS = 7;
  const { setTimeout } = window;
  const timers = new Map<number, { readonly at: number; readonly run: () => void }>();
  let now = 0;
  let lastId = 0;

  const fire = (id: number): void => {
    const timer = timers.get(id);
    timers.delete(id);
    timer?.run();
  };
  const addTimer = (run: () => void, delayMs = 0): number => {
    const id = ++lastId;
    timers.set(id, { at: now + delayMs, run });
    if (delayMs <= MAX_YIELD_MS) {
      setTimeout(() => fire(id), delayMs);
      track(new Promise((resolve) => setTimeout(resolve, delayMs)));
    }
    return id;
  };
  performance.now = () => now;
  Object.assign(window, {
    setTimeout: addTimer,
    requestIdleCallback: (run: () => void) => addTimer(run),
    clearTimeout: (id: number) => timers.delete(id),
  });

  const jump = (ms: number): void => {
    now += ms;
    const due = [...timers].filter(([, { at }]) => at <= now).sort(([, a], [, b]) => a.at - b.at);
    for (const [id] of due) fire(id);
  };
  return { whenSettled, jump };
}

/** Runs in the page. `track` adds other work to wait for. */
function trackPendingWork() {
  const MAX_WAIT_MS = 60_000;
  const QUIET_FRAMES = 2;
  const { fetch } = window;
  const pending = new Set<Promise<unknown>>();
  let changes = 0;

  const track = (work: Promise<unknown>): void => {
    const finish = () => {
      pending.delete(work);
      changes++;
    };
    pending.add(work);
    work.then(finish, finish);
  };
  const eventOf = (target: EventTarget, type: string) =>
    new Promise((resolve) => target.addEventListener(type, resolve));
  const trackUntil = (target: EventTarget, ...types: string[]): void =>
    track(Promise.race(types.map((type) => eventOf(target, type))));

  // The page fetches each chunk before it imports it. An import cannot be observed, so this waits for one of its own.
  window.fetch = (...request) => {
    const response = fetch(...request);
    track(response.then(({ url }) => url.endsWith('.js') && import(url)));
    return response;
  };

  const { open } = IDBFactory.prototype;
  IDBFactory.prototype.open = function (...given) {
    const request = open.apply(this, given);
    trackUntil(request, 'success', 'error');
    return request;
  };
  const { transaction } = IDBDatabase.prototype;
  IDBDatabase.prototype.transaction = function (...given) {
    const started = transaction.apply(this, given);
    trackUntil(started, 'complete', 'abort');
    return started;
  };

  const { postMessage, terminate } = Worker.prototype;
  Worker.prototype.terminate = function () {
    terminate.call(this);
    this.dispatchEvent(new Event('terminate'));
  };
  Worker.prototype.postMessage = function (this: Worker, call, transfer) {
    // A call to the conductor is a Comlink message with the arguments 'call', the method's name and its arguments.
    const [, method, given] = call?.argumentList?.map(({ value }: { value: unknown }) => value) ?? [];
    if (/^(play|setSpeed)$/.test(method) && given[0] === 'max') given[0] = 10; // 'max' would ignore the stopped clock

    const waitsForPlayback = /^(runUntilDone|runUntilIdle)$/.test(method);
    if (call?.id !== undefined && !waitsForPlayback) {
      const reply = new Promise((resolve) => {
        this.addEventListener('message', ({ data }) => data?.id === call.id && resolve(undefined));
        this.addEventListener('terminate', resolve);
      });
      track(reply);
    }
    postMessage.call(this, call, transfer as StructuredSerializeOptions);
  };

  new MutationObserver(() => changes++).observe(document, { subtree: true, childList: true, characterData: true });

  const whenSettled = async (): Promise<boolean> => {
    const limit = AbortSignal.timeout(MAX_WAIT_MS);
    for (let quiet = 0; quiet < QUIET_FRAMES && !limit.aborted;) {
      const before = changes;
      await Promise.race([Promise.allSettled([...pending, document.fonts.ready]), eventOf(limit, 'abort')]);
      await new Promise(requestAnimationFrame);
      quiet = pending.size === 0 && changes === before ? quiet + 1 : 0;
    }
    return !limit.aborted;
  };
  return { track, whenSettled };
}
