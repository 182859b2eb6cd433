// A browser that is killed during an Undo reopens as before it or as after it, and never mixed.
import { type BrowserContext, chromium, type Page, type Route } from '@playwright/test';
import { nodeId } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { pageLaunchOptions } from '../../scripts/browsers/find-browser.mjs';
import { prepareKill } from '../support/killed-browser';
import { createLab, inPage, liveNodes, openQuiet } from '../support/lab-page';
import { quotaControl } from '../support/quota';
import { seeds } from '../support/samples';
import { expect, test } from '../support/test';

const NODES = ['n1', 'n2', 'n3'].map(nodeId);
const RANDOM_ROUNDS = 10;
/** Nothing but the Undo may change a replica, or repair could hide a mixed state. */
const CONFIG = { nodes: NODES.length, w: 3, antiEntropy: false };
const STOPPED = 'stopped before a step of the commit';
/** The commit opens the journal, writes it, deletes three databases, and then opens and writes each. */
const AFTER_ONE_DELETION = 4;

/** Makes the conductor hang before the `step`th call that opens, deletes or writes a database during the commit. */
function stopBeforeStep(step: number, message: string): void {
  let left = Number.POSITIVE_INFINITY;
  addEventListener('message', ({ data }) => {
    if (data.argumentList?.[1]?.value === 'commitRewind') left = step;
  });

  const count = (owner: object, name: string, counts: (args: unknown[]) => boolean) => {
    const original = Reflect.get(owner, name);
    Reflect.set(owner, name, function (this: unknown, ...args: unknown[]) {
      if (!counts(args) || --left !== 0) return original.apply(this, args);

      // The steps that have begun go on meanwhile, in the browser's storage process.
      console.log(message);
      for (;;);
    });
  };
  const isOfCluster = ([name]: unknown[]) => `${name}`.startsWith('ringside/demo/');
  count(IDBFactory.prototype, 'open', isOfCluster);
  count(IDBFactory.prototype, 'deleteDatabase', isOfCluster);
  count(IDBDatabase.prototype, 'transaction', ([, mode]) => mode === 'readwrite');
}

class KilledLectures {
  private context: BrowserContext | undefined;
  private readonly kept: string[] = [];
  private rounds = 0;
  readonly outcomes: ('before' | 'after')[] = [];

  constructor(
    private readonly profile: string,
    private readonly baseURL: string,
  ) {}

  /** Checks the last round, writes two keys, and kills the browser during the Undo of the second. */
  async round(step: number, whenToKill: (page: Page) => Promise<unknown>): Promise<void> {
    const page = await this.open(step);
    const keys = [`kept-${++this.rounds}.`, `typo-${this.rounds}.`];
    const outcomes = await inPage(
      page,
      async (lab, [first = '', second = '']) => [(await lab.put(first, 1)).outcome, (await lab.put(second, 1)).outcome],
      keys,
    );
    expect(outcomes).toEqual(['ok', 'ok']);
    this.kept.push(keys[0] ?? '');

    const kill = await prepareKill(page.context());
    await Promise.all([whenToKill(page), page.getByRole('button', { name: /^Undo the put of “typo/ }).click()]);
    await kill();
  }

  async finish(): Promise<void> {
    await this.open(0);
  }

  /** Reopens with a quota that leaves no room for any disk. Returns the page, unchecked. */
  async openWithFullDisk(): Promise<Page> {
    const page = await this.launch(0);
    await (await quotaControl(page, this.baseURL)).setQuota(1);
    await page.goto('/');
    return page;
  }

  close = () => this.context?.close();

  private async launch(step: number): Promise<Page> {
    const { baseURL } = this;
    this.context = await chromium.launchPersistentContext(this.profile, {
      ...pageLaunchOptions(),
      baseURL,
      serviceWorkers: 'block',
    });
    const prelude = `(${stopBeforeStep})(${step || -1}, ${JSON.stringify(STOPPED)});`;
    const addPrelude = async (route: Route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: `${prelude}\n${await response.text()}` });
    };
    // The browser may be killed while it loads the worker.
    await this.context.route(/conductor\.worker.*\.js/, (route) => addPrelude(route).catch(() => undefined));

    return this.context.newPage();
  }

  private async open(step: number): Promise<Page> {
    const page = await this.launch(step);
    if (this.rounds === 0) {
      await openQuiet(page);
      await createLab(page, CONFIG, { executor: 'workers' });
      return page;
    }

    await page.goto('/');
    await expect(liveNodes(page)).toHaveCount(NODES.length);
    await inPage(page, (lab) => lab.speed(1));
    await this.check(page);
    return page;
  }

  /** The journal, which the page replays as its history, and all three disks must agree on the undone put. */
  private async check(page: Page): Promise<void> {
    const typo = `typo-${this.rounds}.`;
    const keysInHistory = () =>
      inPage(page, (lab) =>
        lab.events({ kind: 'RequestReceived', from: 0 }).map((event) => 'key' in event && event.key),
      );
    await expect.poll(keysInHistory).toEqual(expect.arrayContaining(this.kept));
    const hasTypo = (await keysInHistory()).includes(typo);
    this.outcomes.push(hasTypo ? 'before' : 'after');
    if (hasTypo) this.kept.push(typo);

    const replicaCounts = await inPage(
      page,
      (lab, [nodes, keys]) =>
        Promise.all(
          keys.map(async (key) => {
            const { result } = await (lab as unknown as ObservableLab).inspect({ kind: 'Records', key, nodes });
            return result.nodes.filter(({ replica }) => replica !== undefined).length;
          }),
        ),
      [NODES, [typo, ...this.kept]] as const,
    );
    expect(replicaCounts).toEqual([hasTypo ? NODES.length : 0, ...this.kept.map(() => NODES.length)]);
  }
}

const stopped = (page: Page) => page.waitForEvent('console', (message) => message.text() === STOPPED);
const undone = (page: Page) =>
  page
    .getByText(/^Undone: /)
    .first()
    .waitFor();

async function withLectures(profile: string, baseURL = '', use: (lectures: KilledLectures) => Promise<void>) {
  const lectures = new KilledLectures(profile, baseURL);
  try {
    await use(lectures);
    await lectures.finish();
    return lectures.outcomes;
  } finally {
    await lectures.close();
  }
}

test('a browser that is killed while Undo replaces the disks finishes that once it has room', async ({
  baseURL,
}, info) => {
  const outcomes = await withLectures(info.outputPath('profile'), baseURL, async (lectures) => {
    await lectures.round(AFTER_ONE_DELETION, stopped);

    const page = await lectures.openWithFullDisk();
    await expect(page.getByRole('alert').filter({ hasText: /Simulation.*no room for the nodes’ disks/ })).toBeVisible();
    const read = (key: string) => inPage(page, async (lab, given) => (await lab.get(given)).siblings, key);
    expect([await read('kept-1.'), await read('typo-1.')]).toEqual([[1], []]);
    await lectures.close();
  });
  expect(outcomes).toEqual(['after']);
});

test('a browser can be killed before each step of an Undo', { tag: '@nightly' }, async ({ baseURL }, info) => {
  const outcomes = await withLectures(info.outputPath('profile'), baseURL, async (lectures) => {
    let hasFinished = false;
    for (let step = 1; !hasFinished; step++)
      await lectures.round(step, async (page) => {
        const finishing = undone(page).then(() => true);
        finishing.catch(() => undefined); // the kill ends the wait that is left
        hasFinished = await Promise.race([finishing, stopped(page).then(() => false, Boolean)]);
      });
  });
  expect(outcomes.join(' ')).toMatch(/^(before ){2,}(after ){8,}after$/);
});

for (const seed of seeds([1], 2))
  test(
    `a browser can be killed at any moment of an Undo: seed ${seed}`,
    { tag: '@nightly' },
    async ({ baseURL }, info) => {
      const random = randomStream(seed, 'kills');
      await withLectures(info.outputPath('profile'), baseURL, async (lectures) => {
        let undoMs = 0;
        await lectures.round(0, async (page) => {
          const startMs = performance.now();
          await undone(page);
          undoMs = performance.now() - startMs;
        });
        // The delay is what this test varies.
        for (let round = 0; round < RANDOM_ROUNDS; round++)
          await lectures.round(0, (page) => page.waitForTimeout(random.integer(0, Math.ceil(undoMs))));
      });
    },
  );
