import { describe, expect, it } from 'vitest';
import { labTime } from '#base/ids.ts';
import { openSimulatedPage, type SimulatedPage } from './testing/simulated-page';

const MINUTE_MS = 60_000;
const PAST = { at: labTime(0) };

describe('holds', () => {
  it('the clock runs again once its last hold has ended, unless the user has paused', async () => {
    const { lab, send, change, pass } = await openSimulatedPage();
    const transport = () => pass(0).then(() => lab.status().transport);
    change({ position: PAST });
    send({ kind: 'Hold', reason: 'compare' });
    change({ position: 'live' });
    expect(await transport()).toBe('paused');
    send({ kind: 'Release', reason: 'compare' });
    expect(await transport()).toBe('playing');

    send({ kind: 'Pause' });
    for (const isDisplayed of [false, true]) change({ isDisplayed });
    expect(await transport()).toBe('paused');
  });

  it('two holders with the same reason each release only their own hold', async () => {
    const { playback, mode } = await openSimulatedPage();
    const [first, second] = [playback.hold('restoring'), playback.hold('restoring')];
    first();
    first();
    expect(mode()).toBe('restoring');
    second();
    expect(mode()).toBe('playing');
  });

  it('a teacher’s Play in the history also plays the paused lab of a live class', async () => {
    const { send, change, mode } = await openSimulatedPage();
    send({ kind: 'Pause' });
    change({ position: PAST, hasGuests: true });
    send({ kind: 'Toggle' });
    expect(mode()).toBe('history');
    change({ position: 'live' });
    expect(mode()).toBe('playing');
  });

  it('a program’s pause stays, and its play runs the lab behind the history', async () => {
    const { lab, change, pass, mode } = await openSimulatedPage();
    change({ hasProgram: true });
    await lab.pause();
    for (const position of [PAST, 'live', PAST] as const) change({ position });
    expect(mode()).toBe('paused');

    await lab.play();
    await pass(1000);
    expect([mode(), lab.status().transport]).toEqual(['playing', 'playing']);
  });

  it('restoring the playback after a reload does not undo a pause that came first', async () => {
    const { lab, send, mode } = await openSimulatedPage();
    await lab.pause();
    send({ kind: 'Restore', saved: { speed: 'auto', isPaused: false, isAutoPaused: false } });
    expect(mode()).toBe('paused');
  });

  it('a hidden embed pauses a replay until it is visible again', async () => {
    const { playback, send, change } = await openSimulatedPage();
    send({ kind: 'Hold', reason: 'hidden-embed' });
    change({ position: { ...PAST, playing: true } });
    expect(playback.state.page.position).toEqual(PAST);
    send({ kind: 'Release', reason: 'hidden-embed' });
    expect(playback.state.page.position).toEqual({ ...PAST, playing: true });
  });

  it.each([true, false])('Wait between actions runs each action to its end (narrated: %s)', async (isNarrated) => {
    const { lab, playback, put, change, pass, mode } = await openSimulatedPage();
    if (!isNarrated) playback.setStory(undefined);
    await lab.kill('n3');
    change({ waitsBetweenActions: true });
    void put('phone', 'pen');
    await pass(MINUTE_MS);
    expect([mode(), lab.view('hints').held.size]).toEqual(['between-actions', 1]);
    expect(lab.now()).toBeLessThan(500_000);
  });
});

describe('captions', () => {
  it('a story that throws is reported once, and the controls and the queue keep working', async () => {
    const errors: unknown[] = [];
    const { lab, playback, send, put, pass } = await openSimulatedPage({}, 1, (thrown) => void errors.push(thrown));
    playback.setStory(() => {
      throw new Error('no story');
    });
    send({ kind: 'Pause' });
    await pass(0);
    expect(lab.status().transport).toBe('paused');

    const response = put('phone', 'pen');
    send({ kind: 'Play' });
    await pass(MINUTE_MS);
    expect((await response).outcome).toBe('ok');
    expect(errors).toEqual([new Error('no story')]);
  });

  it('a kill waits for the put before it, but not for its captions', async () => {
    const { lab, put, fault, pass, captions, nowMs } = await openSimulatedPage();
    void put('phone', 'pen');
    await pass(500);
    const killedAtMs = fault('kill n4', () => lab.kill('n4')).then(nowMs);
    await pass(2000);

    expect(captions.map(({ kind }) => kind)).toEqual(['request-sent', 'node-crashed']);
    expect(captions[1]?.atMs).toBe(await killedAtMs);
    expect(await killedAtMs).toBeLessThan(750);
  });

  it.each([
    ['a put with a hint', ['n3']],
    ['a put that fails', ['n2', 'n3', 'n4', 'n5']],
  ])('an action that is pressed during %s begins within a quarter of a second', async (_, crashed) => {
    const { lab, put, fault, pass, nowMs } = await openSimulatedPage();
    for (const node of crashed) await lab.kill(node);
    void put('phone', 'pen');
    await pass(500);
    const healedAtMs = fault('heal', () => lab.heal()).then(nowMs);
    await pass(2000);
    expect(await healedAtMs).toBeLessThan(750);
  });

  it('a failed put keeps its moment on the screen, although the next action has begun', async () => {
    const { lab, put, fault, pass, captions } = await openSimulatedPage();
    for (const node of ['n2', 'n3', 'n4', 'n5']) await lab.kill(node);
    void put('phone', 'pen');
    void fault('start n2', () => lab.start('n2'));
    await pass(3000);

    const failure = captions.findIndex(({ kind }) => kind === 'request-unknown');
    expect(Number(captions[failure + 1]?.atMs) - Number(captions[failure]?.atMs)).toBeGreaterThanOrEqual(1200);
  });

  it('an action without a caption leaves the outcome of the put that it overtook', async () => {
    const { put, fault, pass, captions } = await openSimulatedPage();
    void put('phone', 'pen');
    await pass(500);
    void fault('nothing', async () => undefined);
    await pass(2000);
    expect(captions.at(-1)?.kind).toBe('write-succeeded');
  });

  it('a lost write is not skipped, however many faults follow it', async () => {
    const { lab, put, fault, pass, captions } = await openSimulatedPage();
    void put('phone', 'pen');
    for (const node of ['n1', 'n3', 'n4', 'n2', 'n5']) void fault(`wipe ${node}`, () => lab.wipe(node));
    await pass(15_000);
    expect(captions.map(({ kind }) => kind)).toContain('write-lost');
  });

  it('in a paused lab, each fault of one instant gets its caption', async () => {
    const { lab, fault, send, playback } = await openSimulatedPage();
    send({ kind: 'Pause' });
    await fault('kill', () => lab.kill('n5'));
    await fault('partition', () => lab.partition([['n1', 'n2']]));
    expect(playback.state.caption.current?.text).toContain('The network splits');
  });

  it('in a paused lab, a program’s fault gets its caption at once, also at a fixed speed', async () => {
    const { lab, playback } = await openSimulatedPage();
    await lab.pause();
    await lab.speed(1);
    await lab.kill('n5');
    expect(playback.state.caption.current?.text).toBe('n5 crashes.');
  });

  it('the latest caption is shown if the view changes before the story has read its events', async () => {
    const { lab, send, change, playback, pass } = await openSimulatedPage();
    send({ kind: 'SetSpeed', speed: 1 });
    await pass(0);
    await lab.partition([['n1', 'n2']]);
    expect(playback.state.caption.current).toBeUndefined();
    change({ stage: 'versions' });
    expect(playback.state.caption.current?.text).toContain('The network splits');
  });

  it.each([false, true])('a caption holds the clock unless a dialog covers it (covered: %s)', async (isCovered) => {
    const { lab, fault, change, pass } = await openSimulatedPage();
    change({ isCovered });
    await fault('kill', () => lab.kill('n5'));
    const { length } = lab.trace;
    await pass(1000);
    expect(lab.trace.length > length).toBe(isCovered);
  });
});

describe('repeats', () => {
  /** Returns the wall-clock time from the press until the action's last caption has been read. */
  async function timeOf({ playback, pass, nowMs }: SimulatedPage, press: () => unknown): Promise<number> {
    const pressedAtMs = nowMs();
    press();
    await pass(20_000);
    return playback.state.caption.readAtMs - pressedAtMs;
  }

  it('the fifth healthy put is over in half the time of the first', { tags: 'long' }, async () => {
    const page = await openSimulatedPage();
    const times: number[] = [];
    for (const value of ['pen', 'ink', 'cup', 'map', 'tea'])
      times.push(await timeOf(page, () => page.put('phone', value)));
    expect(times[4]).toBeLessThanOrEqual(Number(times[0]) / 2);
  });

  it('a failure and siblings take their full time, however often they happen', { tags: 'long' }, async () => {
    const { lab, put, get, pass, playback } = await openSimulatedPage();
    for (const client of ['phone', 'laptop', 'tablet']) void put(client, client);
    for (let i = 0; i < 2; i++) void get('phone');
    await pass(10_000);
    for (const node of ['n2', 'n3', 'n4', 'n5']) await lab.kill(node);
    for (let i = 0; i < 2; i++) void put('phone', 'pen');
    await pass(10_000);

    const marksOf = (kind: string) =>
      playback.state.story?.beats.filter((beat) => beat.kind === kind).map(({ isRepeat }) => isRepeat === true);
    expect(marksOf('read-siblings')).toEqual([false, false]);
    expect(marksOf('request-unknown')).toEqual([false, false]);
    expect(marksOf('request-sent')).toContain(true);
  });

  it('only the first hint gets a caption when it leaves', { tags: 'long' }, async () => {
    const { lab, put, fault, pass, captions } = await openSimulatedPage();
    for (const value of ['pen', 'ink']) {
      void fault('kill', () => lab.kill('n3'));
      void put('phone', value);
      await pass(25_000);
      void fault('start', () => lab.start('n3'));
      await pass(25_000);
    }
    const kinds = captions.map(({ kind }) => kind).filter((kind) => /^hint-(sent|delivery)/.test(kind));
    expect(kinds).toEqual(['hint-sent', 'hint-delivery-stored', 'hint-delivery-stored']);
  });
});

describe('rest', () => {
  it('an unattended cluster rests after five minutes, and any input wakes it', { tags: 'long' }, async () => {
    const { lab, send, pass, mode } = await openSimulatedPage();
    await pass(5 * MINUTE_MS - 1000);
    expect(mode()).toBe('playing');
    await pass(2000);
    expect([mode(), lab.status().transport]).toEqual(['rest', 'paused']);

    send({ kind: 'UserActive' });
    await pass(MINUTE_MS);
    expect(lab.status().transport).toBe('playing');
  });

  it('a hidden tab rests after one minute, until a program calls it', async () => {
    const { change, pass, mode } = await openSimulatedPage();
    change({ isTabHidden: true });
    await pass(MINUTE_MS + 1000);
    expect(mode()).toBe('rest');
    change({ hasProgram: true });
    expect(mode()).toBe('playing');
  });

  const KEEPERS: Record<string, (page: SimulatedPage) => unknown> = {
    traffic: ({ lab }) => lab.startLoad({ perSecond: 1 }),
    'a live class': ({ change }) => change({ hasGuests: true }),
    'a program': ({ change }) => change({ hasProgram: true }),
    'a fixed speed': ({ lab }) => lab.speed(0.1),
    'a request': ({ lab }) => {
      void lab.put('cart:alice', 'pen');
      return lab.step();
    },
    'a join': ({ lab }) => lab.addNode({}),
  };
  it.each(Object.keys(KEEPERS))('%s keeps it awake', { tags: 'long' }, async (name) => {
    const page = await openSimulatedPage();
    page.change({ isTabHidden: true });
    await page.pass(MINUTE_MS - 1);
    await KEEPERS[name]?.(page);
    await page.pass(2);
    page.send({ kind: 'Tick' });
    expect(page.mode()).toBe('playing');
  });

  it('a standing fault runs at 1× for two minutes, and then at the idle pace', { tags: 'long' }, async () => {
    const { lab, pass } = await openSimulatedPage({ antiEntropy: false });
    await lab.kill('n3');
    await pass(1.5 * MINUTE_MS);
    expect(lab.status().pace).toBe(1);
    await pass(1.5 * MINUTE_MS);
    expect(lab.status().pace).toBe(0.25);
  });
});
