// The main flows of the built page in Chromium, Firefox and WebKitGTK. Selectors use data attributes, never wording.

import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { TeacherClient } from '#course/classroom/client/teacher-client.ts';
import { lessonWith, OPEN_CART, pollWithId } from '#course/classroom/testing/states.ts';
import { randomSecret } from '#course/classroom/wire/random-secret.ts';
import { runComparison } from '#simulator/analysis/comparison/compare.ts';
import { validateComparison } from '#simulator/analysis/comparison/comparison.ts';
import { EXPERIMENTS } from '#simulator/analysis/comparison/experiments.ts';
import { summarise } from '#simulator/analysis/comparison/report.ts';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { decodeRunLink } from '#simulator/lab/runs/run-link.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { findBrowserOfKind } from '../../browsers/browser-kinds.mjs';
import { preferHeadlessShell } from '../../browsers/find-browser.mjs';
import { type PlainBrowser, spawnBrowser, startPlainBrowser } from '../../browsers/plain-browser.mjs';
import { ensureBuild } from '../../build.mjs';
import { type Launch, openRemotePage, type RemotePage } from './remote-page';

const XVFB = '/usr/bin/Xvfb';

/** The path of WebKitGTK's MiniBrowser, or undefined if it or Xvfb is missing. */
function findWebKit(): string | undefined {
  if (!existsSync(XVFB)) return undefined;
  return ['/usr/libexec', '/usr/lib', ...readdirSync('/usr/lib').map((name) => join('/usr/lib', name))]
    .map((folder) => join(folder, 'webkit2gtk-4.1', 'MiniBrowser'))
    .find((path) => existsSync(path));
}

/** Starts MiniBrowser on a virtual display, because it has no headless mode. */
async function startWebKit(path: string, profile: string, address: string): Promise<PlainBrowser> {
  // Xvfb prints a free display number, and exits when its last client does.
  const xvfb = execa(XVFB, ['-displayfd', '1', '-terminate', '-nolisten', 'tcp', '-screen', '0', '1440x960x24']);
  const display = await Promise.race([once(xvfb.stdout, 'data'), xvfb]);
  return spawnBrowser(path, ['--geometry=1440x960', address], {
    DISPLAY: `:${String(display).trim()}`,
    GDK_BACKEND: 'x11',
    NO_AT_BRIDGE: '1',
    DBUS_SESSION_BUS_ADDRESS: 'disabled:',
    WEBKIT_DISABLE_COMPOSITING_MODE: '1', // software OpenGL is slow
    XDG_CACHE_HOME: join(profile, 'cache'),
    XDG_CONFIG_HOME: join(profile, 'config'),
    XDG_DATA_HOME: join(profile, 'data'),
  });
}

function launcherOf(name: 'chromium' | 'firefox', words: readonly string[]): Launch | undefined {
  const kind = findBrowserOfKind(name);
  const preferences = { 'ui.prefersReducedMotion': 1 }; // animation is slow without a GPU
  if (kind === undefined) return undefined;
  const path = name === 'chromium' ? preferHeadlessShell(kind.path) : kind.path;
  return (profile, address) => startPlainBrowser({ ...kind, path, words, preferences }, profile, address);
}

const webKit = findWebKit();
const BROWSERS: readonly (readonly [name: string, packages: string, launch: Launch | undefined])[] = [
  ['Chromium', 'chromium', launcherOf('chromium', ['--window-size=1440,960', '--force-prefers-reduced-motion'])],
  ['Firefox', 'firefox-esr', launcherOf('firefox', ['--width=1440', '--height=960'])],
  ['WebKitGTK', 'webkit2gtk-driver xvfb', webKit === undefined ? undefined : startWebKit.bind(undefined, webKit)],
];

const RELEASED_LINKS = new URL('../../../src/integration/fixtures/released/b12e556/links.txt', import.meta.url);

let page: RemotePage;

const textOf = (selector: string) => page.evaluate((_, css) => document.querySelector(css)?.textContent, selector);

/** A failure quotes the page, because these browsers leave no screenshot. */
/** This only catches hangs. */
const WAIT_MS = 300_000;
const POLL_MS = 50;

/** The page runs one command at a time, and `expect.poll` would give up in the middle of one. */
async function waitFor(selector: string, { timeout = WAIT_MS } = {}): Promise<void> {
  const deadline = performance.now() + timeout;
  while ((await textOf(selector)) === undefined) {
    if (performance.now() < deadline) {
      await sleep(POLL_MS);
      continue;
    }

    const hash = await page.evaluate(() => location.hash.slice(0, 40));
    const text = `${(await textOf('[role=dialog], [role=alertdialog]')) ?? ''} ${await textOf('#root, main')}`;
    throw new Error(`Nothing matches ${selector} at “${hash}”. The page says: ${text}`);
  }
}

const waitForNode = (node: string, state: string) => waitFor(`[data-ring] [data-node=${node}][data-state=${state}]`);

const click = (testId: string): Promise<void> => tap(`[data-testid=${testId}]:enabled`);

async function tap(selector: string): Promise<void> {
  await waitFor(selector);
  await page.evaluate((_, css) => document.querySelector<HTMLElement>(css)?.click(), selector);
}

async function createCluster(config: SettingsInput): Promise<void> {
  await waitForNode('n1', 'live');
  expect(await page.evaluate(async (lab, given) => (await lab.create(given)).executor, config)).toBe('workers');
}

/** Runs `scenario` on workers in the browser and in process in Node, and expects the same result and trace hash. */
async function runInBoth<T>(config: SettingsInput, scenario: (lab: Lab) => Promise<T>): Promise<T> {
  await createCluster(config);
  const result = await page.evaluate(scenario);
  const reference = await create(config);
  expect(result).toEqual(await scenario(reference));
  expect(await page.evaluate((lab) => lab.traceHash())).toBe(await reference.traceHash());
  await reference.close();
  return result;
}

async function writeSiblings(lab: Lab): Promise<void> {
  await lab.speed('max');
  await lab.client('laptop').put('cart:alice', ['pen']);
  await lab.client('phone').put('cart:alice', ['ink']);
  await lab.client('phone').get('cart:alice');
}

async function mainJob(): Promise<void> {
  const result = await runInBoth({}, async (lab) => {
    const { context = '' } = await lab.put('cart', 'first');
    await lab.partition([['n1', 'n2']]);
    await lab.put('cart', 'left', { via: 'n1', context });
    await lab.put('cart', 'right', { via: 'n4', context });
    await lab.heal();
    await lab.runFor(12_000);
    await lab.kill('n3');
    const { siblings } = await lab.get('cart');
    const [stored, delivered] = ['HintStored', 'HintDeleted'].map((kind) => lab.events({ kind }).length > 0);
    return { siblings: siblings?.toSorted(), stored, delivered };
  });
  expect(result).toEqual({ siblings: ['left', 'right'], stored: true, delivered: true });
  const read = async (lab: Lab) => {
    await lab.speed('max');
    const { siblings } = await lab.get('cart', { via: 'n3' });
    await lab.pause();
    return siblings?.toSorted();
  };
  await waitForNode('n3', 'dead');
  await page.evaluate((lab) => lab.start('n3'));
  expect(await page.evaluate(read)).toEqual(['left', 'right']);
  await page.load();
  await waitForNode('n3', 'live');
  expect(await page.evaluate(read)).toEqual(['left', 'right']);
  // A worker restores the history from before the reload.
  await expect
    .poll(() => page.evaluate((lab) => lab.events({ from: 0, kind: 'HintStored' }).length))
    .toBeGreaterThan(0);
}

async function reloadAfterStep(): Promise<void> {
  await createCluster({});
  await page.evaluate(async (lab) => {
    await lab.pause();
    void lab.put('cart', 'pen');
    while (lab.events({ kind: 'RequestAnswered' }).length === 0) await lab.step();
  });

  await page.load();
  await waitForNode('n1', 'live');
  await expect.poll(() => page.evaluate((lab) => lab.events({ from: 0, kind: 'RequestAnswered' }).length)).toBe(1);
}

async function undo(): Promise<void> {
  const read = async (lab: Lab) => {
    await Promise.all([lab.speed(2), lab.play()]);
    return Promise.all(['kept', 'typo', 'later'].map(async (key) => (await lab.get(key)).siblings));
  };
  await createCluster({ nodes: 3 });
  await page.evaluate(async (lab) => {
    for (const key of ['kept', 'typo']) await lab.put(key, 1);
  });

  await tap('[data-undo][aria-label*=typo]');
  await waitFor('[data-undo][aria-label*=kept]');
  expect(await page.evaluate(async (lab) => [(await lab.put('later', 2)).outcome, lab.executor])).toEqual([
    'ok',
    'workers',
  ]);
  await page.load();
  await waitForNode('n1', 'live');
  expect(await page.evaluate(read)).toEqual([[1], [], [2]]);
}

async function stackOverflow(): Promise<void> {
  const mergeFunction = `(base, s) => {
    const recurse = () => recurse();
    if (s.includes('recurse')) return recurse();
    if (s.includes('flat')) { s.push(s); return s.flat(Infinity); }
    if (s.includes('string')) { s.push(s); return String(s); }
    return 'merged';
  }`;
  const siblingCounts = await runInBoth({ nodes: 3, conflicts: 'merge', mergeFunction }, async (lab) => {
    const counts: (number | undefined)[] = [];
    for (const key of ['recurse', 'flat', 'string', 'fine']) {
      await lab.put(key, key, { via: 'n1' });
      await lab.put(key, 'other', { via: 'n1' });
      counts.push((await lab.get(key, { via: 'n1' })).siblings?.length);
    }
    return counts;
  });
  expect(siblingCounts).toEqual([2, 2, 2, 1]);
}

async function mergeEditor(): Promise<void> {
  await createCluster({ nodes: 3 });
  await page.evaluate(writeSiblings);
  await tap('[data-network-key="cart:alice"]'); // an earlier flow may have left another key in the form
  await click('resolve');
  await click('debug-siblings');
  await waitFor('.cm-content');
  await page.evaluate(() => {
    document.querySelector<HTMLElement>('.cm-content')?.focus();
    document.execCommand('selectAll');
    document.execCommand('insertText', false, '(base, siblings) => siblings.flat().sort().join("+")');
  });
  await expect.poll(() => textOf('[data-version=result]')).toContain('ink+pen');
  await page.evaluate(() => history.back());
  await waitForNode('n1', 'live');

  await page.evaluate(() => localStorage.clear());
  await page.load('debug-conflict');
  await expect.poll(() => textOf('[data-version=result]')).toContain('ink+pen');
}

async function releasedLink(): Promise<void> {
  const [link = ''] = readFileSync(RELEASED_LINKS, 'utf8').split(/\s+/);
  await page.load(new URL(link).hash.slice(1));
  await expect
    .poll(() => page.evaluate((lab) => lab.traceHash()))
    .toMatch(new RegExp(`^${decodeRunLink(link)?.trace}`));
}

async function exercise(): Promise<void> {
  await page.load('exercise=two-truths');
  await waitFor('[data-check]');
  await page.evaluate(writeSiblings);
  await page.evaluate((lab) => lab.pause()); // a running lab would compete with grading
  await waitFor('[data-solved=true]');
}

async function comparison(): Promise<void> {
  const experiment = validateComparison(EXPERIMENTS.get('concurrent-updates'));
  const { tradeOff } = summarise(experiment, await runComparison(experiment));
  await page.load('compare/concurrent-updates');
  await waitFor('[data-comparison=finished]');
  const status = await textOf('[data-comparison=finished] [role=status]');
  expect(status?.replaceAll('\u00a0', ' ')).toContain(tradeOff);

  await tap('[data-figure=siblings]');
  await waitFor('[data-stage=traffic] [data-band]');
  await page.evaluate(() => history.back());
  await waitFor('[data-comparison=finished]');
}

/** WebKit throws after 100 history writes in ten seconds, and Firefox after 200. */
async function rapidViewChanges(): Promise<void> {
  await page.evaluate(() => location.assign('#stage=gossip')); // a reload would restore the previous view
  await waitFor('[data-stage=gossip]');
  await page.evaluate(() => {
    const views = document.querySelectorAll<HTMLElement>('[aria-label=View] [role=radio]');
    for (let i = 0; i < 250; i++) views[1 + (i % 2)]?.click();
    views[views.length - 1]?.click();
  });
  await expect.poll(() => page.evaluate(() => location.hash)).toBe('#stage=storage');
  await page.evaluate(() => history.back());
  await expect.poll(() => textOf('[data-stage=storage]')).toBeUndefined();
}

async function studentPage(): Promise<void> {
  const teacher = new TeacherClient(page.classroom.url, { secret: randomSecret(), key: page.classroom.key });
  onTestFinished(teacher.close);
  await expect.poll(() => teacher.room).toBeDefined();
  const poll = pollWithId(1);
  await teacher.publish({ activity: lessonWith(poll) });
  await page.load(teacher.room?.invitation, '/join.html');
  await page.evaluate(() => document.querySelector('#name')?.setAttribute('value', 'Ann'));
  await tap('#join:not([hidden]) button');
  await tap('#answers button:nth-child(2)');
  await expect.poll(() => teacher.countVotes(poll)).toEqual([0, 1, 0]);
  await page.load('', '/join.html');
  await waitFor('#answers button:nth-child(2)[aria-pressed=true]');
  await teacher.publish({ activity: OPEN_CART });
  await tap('#suggestions button');
  await expect.poll(() => teacher.students[0]?.request).toEqual({ seq: 1, op: 'add', item: 'pen' });
  const cart = { siblings: 1, items: ['pen'], disputed: [] };
  await teacher.respond({ student: 1, seq: 1, outcome: 'ok', message: '', cart });
  await expect.poll(() => textOf('#items bdi')).toBe('pen');
}

async function playLesson(): Promise<void> {
  await page.load('lesson=key-value-model');
  await waitFor('[data-lesson-done=false]');
  const answerAndAdvance = () => {
    for (const key of ['1', 'PageDown'])
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    return document.querySelector('[data-lesson-done=true]') !== null;
  };
  await expect.poll(() => page.evaluate(answerAndAdvance)).toBe(true);
  expect(await page.evaluate((lab) => lab.events({ kind: 'RequestAnswered' }).length)).toBeGreaterThan(0);
}

/** Runs last, because it stops the server. */
async function offline(): Promise<void> {
  page.deployServiceWorker();
  await page.load('lessons');
  await expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true);
  // A worker handles no request until it is activated. Firefox does not always update the `state` that the page sees.
  expect(await page.evaluate(async () => (await fetch('index.html')).ok)).toBe(true);
  page.stopServer();

  await page.load('debug-conflict');
  await waitFor('.cm-content');
  await waitFor('[data-version=result]'); // the sandbox has run the function
  await playLesson();
}

describe.each(BROWSERS)('%s', (name, packages, launch) => {
  if (launch === undefined) {
    it('is installed', ({ skip }) => {
      const message = `${name} is not installed, so it was not tested. On Debian: apt-get install ${packages}`;
      expect(process.env.CI, message).not.toBe('true');
      process.stdout.write(`SKIPPED: ${message}\n`);
      skip();
    });
    return;
  }
  beforeAll(async () => {
    expect(ensureBuild()).toBe(true);
    page = await openRemotePage(launch);
  });
  afterEach(() => expect(page.uncaughtErrors.splice(0)).toEqual([]));
  afterAll(() => page.close());

  /** Declares a flow that the end-to-end tests cover in Chromium. */
  function outsideChromium(title: string, flow: () => Promise<void>): void {
    if (name !== 'Chromium') it(title, flow);
  }

  it(
    'keeps siblings through a partition, hinted handoff, a restart and a reload, with the same trace as Node.js',
    mainJob,
  );
  it('produces the same trace as Node when a merge function overflows the stack', stackOverflow);
  outsideChromium('keeps a response that was reached by stepping across a reload', reloadAfterStep);
  outsideChromium('undoes a write on its workers, for good', undo);
  outsideChromium('previews a function typed into the merge editor, and keeps it without localStorage', mergeEditor);
  outsideChromium('replays a link from an earlier release to its recorded trace hash', releasedLink);
  outsideChromium('compares designs with the same figures as Node, and opens one in Traffic', comparison);
  outsideChromium('grades an exercise', exercise);
  it('keeps the address and Back working when views change faster than history may', rapidViewChanges);
  it('fails a wait for something that never appears', async () => {
    await expect(waitFor('[data-absent]', { timeout: 0 })).rejects.toThrow(/The page says: .*Ringside/);
  });
  outsideChromium('joins a live class as a student, votes, rejoins and edits the cart', studentPage);
  outsideChromium('runs a merge function, and plays a lesson to its end, with the server stopped', offline);
});
