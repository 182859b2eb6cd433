// @module-tag long
// Drives the real playback and a real lab with random inputs, and compares them with what the user has asked for.
import { expect, it } from 'vitest';
import { labTime } from '#base/ids.ts';
import { logUniform, pick, randomStream } from '#base/random.ts';
import { sweep } from '#base/testing/sweep.ts';
import type { Hold, Turn } from './playback';
import { openSimulatedPage } from './testing/simulated-page';

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
const INPUTS = 30;
/** A call reaches the conductor within this time. */
const CALL_MS = 15;

async function randomUser(seed: number) {
  const random = randomStream(seed, 'playback');
  const page = await openSimulatedPage({}, seed);
  const { lab, send, change, playback } = page;

  // What the user knows, kept apart from the state under test.
  const user = { hasPaused: false, mayAdvance: false, hasRaced: false, waits: false, isHidden: false, inputAtMs: 0 };
  const reasons = new Set<Hold>();
  const pressed = new Set<string>();
  const begun: string[] = [];
  const interrupted: string[] = [];
  let count = 0;

  const flip = (reason: Hold): boolean => !reasons.delete(reason) && Boolean(reasons.add(reason));
  const isOnStage = () => reasons.size === 0 && !user.isHidden;
  const act = (turn: Omit<Turn, 'name'>, work: () => Promise<unknown>) => {
    if (!isOnStage()) return;
    const name = `action ${++count}`;
    const mayInterrupt = user.hasPaused && turn.kind === 'change';
    const begin = () => {
      begun.push(name);
      const isAnyRunning = page.requests().some(({ outcome }) => outcome === 'running');
      if (isAnyRunning && !mayInterrupt && !user.hasRaced) interrupted.push(name);
      return work();
    };
    pressed.add(name);
    page.act({ ...turn, name }, begin).catch(({ code }) => code === 'too-many-requests' && pressed.delete(name));
  };
  const request = () => {
    const client = pick(random, ['phone', 'laptop']);
    const options = { via: pick(random, NODES) };
    const isPut = random.chance(0.6);
    const by = lab.client(client);
    act({ kind: 'request', client }, () =>
      isPut ? by.put('cart:alice', count, options) : by.get('cart:alice', options),
    );
  };
  const fault = () => {
    const node = pick(random, NODES);
    const toggle = () => (lab.view('nodes').get(node as never)?.state === 'live' ? lab.kill(node) : lab.start(node));
    act({ kind: 'change' }, pick(random, [toggle, toggle, () => lab.partition([[node]]), () => lab.heal()]));
  };
  const leave = (reason: Hold) => {
    const isHeld = flip(reason);
    if (reason === 'history') change({ position: isHeld ? { at: labTime(random.integer(0, lab.now())) } : 'live' });
    else if (reason === 'other-run') change({ isDisplayed: !isHeld });
    else if (reason === 'compare' || reason === 'hidden-embed') send({ kind: isHeld ? 'Hold' : 'Release', reason });
  };
  const setHidden = (isHidden: boolean) => {
    user.isHidden = isHidden;
    change({ isTabHidden: isHidden });
  };
  const comeBack = () => {
    for (const reason of [...reasons]) leave(reason);
    setHidden(false);
  };

  const inputs = [
    ...[request, request, request, request, fault, fault, fault, comeBack, comeBack, comeBack],
    () => leave(pick(random, ['history', 'other-run', 'compare', 'hidden-embed'] as const)),
    () => setHidden(true),
    () => change({ stage: pick(random, ['ring', 'gossip', 'merkle', 'storage'] as const) }),
    () =>
      send({ kind: 'SetSpeed', speed: pick(random, ['auto', 'auto', { messageSeconds: 3 }, 0.01, 1, 'max'] as const) }),
    () => {
      user.waits = !user.waits;
      change({ waitsBetweenActions: user.waits });
    },
    ...Array(2).fill(() => {
      if (!isOnStage()) return;
      user.hasPaused = lab.status().transport === 'playing';
      send({ kind: 'Toggle' });
    }),
    () => {
      user.hasRaced = true;
      send({ kind: 'ActNow' });
      user.hasRaced = false;
    },
    () => {
      user.mayAdvance = true;
      send({ kind: 'AwaitRepair' });
    },
  ];

  const checkClock = () => {
    if (playback.state.queue.wait === undefined) user.mayAdvance = false;
    const mustStop = reasons.size > 0 || (user.hasPaused && !user.mayAdvance);
    if (mustStop) expect(lab.status().transport).toBe('paused');
    if (lab.status().transport === 'playing') return;

    const isAway = page.nowMs() - user.inputAtMs >= 60_000 && user.isHidden;
    const named = [...reasons, user.hasPaused && 'paused', user.waits && 'between-actions', isAway && 'rest'];
    expect(named).toContain(page.mode());
  };

  const giveInput = async () => {
    const wasResting = page.mode() === 'rest';
    user.inputAtMs = page.nowMs();
    send({ kind: 'UserActive' });
    if (wasResting) await page.pass(CALL_MS);
    pick(random, inputs)();

    const { speed } = lab.status();
    const isAway = user.isHidden && speed === 'auto' && random.chance(0.03);
    await page.pass(CALL_MS);
    checkClock();
    await page.pass(lab.status().speed === 'max' ? 0 : logUniform(random, 10, 5000) + (isAway ? 60_000 : 0));
    checkClock();
  };
  return { page, giveInput, comeBack, pressed, begun, interrupted };
}

it.each(sweep({ whole: 1000, sample: 60 }))('random inputs keep order, reasons and pauses: seed %i', async (seed) => {
  const { page, giveInput, comeBack, pressed, begun, interrupted } = await randomUser(seed);
  for (let i = 0; i < INPUTS; i++) await giveInput();

  comeBack();
  page.change({ waitsBetweenActions: false, stage: 'ring' });
  page.send({ kind: 'SetSpeed', speed: 'auto' });
  page.send({ kind: 'Play' });
  for (let left = pressed.size - begun.length; left > 0; left--) await page.pass(2000);

  expect(begun).toEqual([...pressed]);
  expect(interrupted).toEqual([]);

  // No caption holds the clock for good, and each action has reached the lab once.
  const stoppedAt = page.lab.now();
  for (let i = 0; i < 120 && page.lab.now() < stoppedAt + 50_000; i++) await page.pass(1000);
  expect(page.lab.now()).toBeGreaterThanOrEqual(stoppedAt + 50_000);
  expect(page.lab.commandLog()).toHaveLength(pressed.size);
});

it.each(sweep({ whole: 400, sample: 5 }))('the main demonstration shows the conflict: seed %i', async (seed) => {
  const random = randomStream(seed, 'pauses');
  const { lab, put, get, fault, pass, requests } = await openSimulatedPage({}, seed);
  const presses = [
    () => fault('partition', () => lab.partition([['n1', 'n2']])),
    () => put('phone', 'pen', 'n1'),
    () => put('laptop', 'ink', 'n4'),
    () => fault('heal', () => lab.heal()),
    () => get('phone', pick(random, NODES)),
  ];
  for (const press of presses) {
    await pass(logUniform(random, 300, 40_000));
    void press();
  }

  await pass(30_000);
  expect(requests().at(-1)?.siblings).toHaveLength(2);
});
