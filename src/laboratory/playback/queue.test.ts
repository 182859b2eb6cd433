import { describe, expect, it } from 'vitest';
import { writeOverlapping } from '#simulator/trace/facts/request-progress.ts';
import { actionText, queuedActions } from './queue';
import { openSimulatedPage, type SimulatedPage } from './testing/simulated-page';

const queued = ({ playback }: SimulatedPage) => queuedActions(playback.state.queue).map(actionText);
const states = ({ playback }: SimulatedPage) => playback.state.queue.actions.map(({ state }) => state);

/** n3 has missed a write, for which n2 holds a hint. */
async function withHint() {
  const page = await openSimulatedPage();
  void page.put('phone', 'old');
  void page.fault('kill n3', () => page.lab.kill('n3'));
  void page.put('phone', 'new');
  await page.pass(20_000);
  return { ...page, start: () => void page.fault('start n3', () => page.lab.start('n3')) };
}

describe('while the lab plays', () => {
  it('a request waits until the coordinator has closed the earlier ones, of any client', async () => {
    const page = await openSimulatedPage();
    await page.lab.kill('n3');
    void page.get('laptop');
    void page.put('laptop', 'Bob');
    const read = page.get('phone');
    expect(queued(page)).toEqual(['laptop’s put', 'phone’s get']);

    await page.pass(20_000);
    expect((await read).siblings).toEqual(['Bob']);
    for (const [i, { startedAt }] of page.requests().entries())
      expect(startedAt).toBeGreaterThanOrEqual(i && Number(page.requests()[i - 1]?.closedAt));
  });

  it.each([0, 500, 3000, 6000])('a kill %i ms after a put waits for it', async (ms) => {
    const { lab, put, fault, pass, requests } = await openSimulatedPage();
    void put('phone', 'pen');
    await pass(ms);
    void fault('kill n1', () => lab.kill('n1'));
    await pass(2000);
    expect(lab.events({ kind: 'NodeKilled' })[0]?.at).toBeGreaterThanOrEqual(Number(requests()[0]?.closedAt));
  });

  it.each(['auto', 0.001, 1] as const)(
    'at the speed %s, a get follows the hint within two seconds',
    { tags: 'long' },
    async (speed) => {
      const { get, start, send, pass, requests } = await withHint();
      send({ kind: 'SetSpeed', speed });
      start();
      const read = get('laptop', 'n3', { r: 1 });
      await pass(2000);
      expect(requests()).toHaveLength(3);
      await pass(20_000);
      expect((await read).siblings).toEqual(['new']);
    },
  );

  it('a get waits for the read repair of the get before it', async () => {
    const { lab, put, get, fault, pass } = await openSimulatedPage({ hintedHandoff: false, antiEntropy: false });
    await lab.kill('n3');
    void put('phone', 'new');
    void fault('start n3', () => lab.start('n3'));
    void get('phone');
    const read = get('laptop', 'n3', { r: 1 });
    await pass(20_000);
    expect((await read).siblings).toEqual(['new']);
  });

  it('a repair that cannot end is awaited for five lab seconds', async () => {
    const { lab, get, start, pass, requests } = await withHint();
    await lab.setLink('n2', 'n3', { loss: 1 });
    const startedAt = lab.now();
    start();
    void get('laptop');
    await pass(2000);
    expect(Math.floor((Number(requests()[2]?.startedAt) - startedAt) / 1e6)).toBe(5);
  });

  it.each(['traffic', 'class', 'exercise'])('nothing waits for a repair in this case: %s', async (reason) => {
    const page = await withHint();
    if (reason === 'traffic') await page.lab.startLoad({ perSecond: 5 });
    page.change({ hasGuests: reason === 'class' });
    await page.pass(200);
    page.start();
    await page.pass(0);
    void page.act({ kind: 'change', name: 'kill', skipsRepair: reason === 'exercise' }, () => page.lab.kill('n2'));
    expect(queued(page)).toEqual([]);
    expect(page.lab.view('hints').held.size).toBeGreaterThan(0);
  });

  it('nothing waits for a paused replica', async () => {
    const { lab, put, get, pass, requests } = await openSimulatedPage();
    await lab.pauseNode('n4');
    void put('phone', 'Alice');
    void get('laptop');
    await pass(2000);
    expect(requests().map(({ closedAt }) => closedAt)).toEqual([undefined, undefined]);
  });

  it('a request at a paused node holds up only its own client, which can give it up', async () => {
    const page = await openSimulatedPage();
    await page.lab.pauseNode('n2');
    const stalled = page.put('phone', 'Alice', 'n2');
    void page.put('phone', 'Ann');
    const read = page.get('laptop');
    await page.pass(15_000);
    expect((await read).siblings).toEqual([]);
    expect([...states(page), page.playback.state.queue.wait?.phase]).toEqual(['sent', 'queued', 'stuck']);

    page.send({ kind: 'GiveUp', client: 'phone' });
    await page.pass(15_000);
    expect(states(page)).toEqual(['given-up']);

    await page.lab.resumeNode('n2');
    await page.pass(40_000);
    expect((await stalled).outcome).toBe('ok');
    expect(states(page)).toEqual([]);
  });

  it('a request that the page did not send is waited for too', async () => {
    const { lab, get, pass, requests } = await openSimulatedPage();
    void lab.client('phone').put('cart:alice', 'Alice', { w: 1 });
    await pass(300);
    void get('laptop');
    await pass(2000);
    expect(requests()[1]?.startedAt).toBeGreaterThanOrEqual(Number(requests()[0]?.closedAt));
  });

  it('an action that cannot be queued is rejected with the reason, and a second wait is kept', async () => {
    const page = await openSimulatedPage();
    await expect(page.put('phone', 'Alice', 'n9')).rejects.toThrow('n9');
    await page.pass(0);
    for (let i = 0; i < 8; i++) void page.put('phone', `${i}`);
    await expect(page.put('phone', 'one more')).rejects.toThrow('phone already has 8 requests waiting');

    const kill = () => page.fault('kill n2', () => page.lab.kill('n2'));
    void kill();
    await expect(kill()).rejects.toThrow('“kill n2” is already waiting');

    let waits = 0;
    for (let i = 0; i < 2; i++)
      void page.act({ kind: 'change', name: 'wait 5 s', isRepeatable: true }, async () => waits++);
    await page.pass(4000);
    expect([page.requests().length, waits]).toEqual([8, 2]);
  });

  it('closing the lab ends every queued action', async () => {
    const { lab, put } = await openSimulatedPage();
    const results = Promise.allSettled([put('phone', 'a'), put('phone', 'b'), put('laptop', 'c')]);
    await lab.close();
    expect((await results).map(({ status }) => status)).toEqual(Array(3).fill('rejected'));
  });
});

describe('while the clock is stopped', () => {
  it('between actions, a second fault does not let the repair run', async () => {
    const { lab, fault, start, change, pass } = await withHint();
    change({ waitsBetweenActions: true });
    start();
    void fault('kill n5', () => lab.kill('n5'));
    await pass(10_000);
    expect([lab.events({ kind: 'NodeKilled' }).length, lab.view('hints').held.size]).toEqual([2, 1]);
  });

  it('a fault acts at once, so it can kill a coordinator in mid-write', async () => {
    const { lab, put, fault, send, pass } = await openSimulatedPage();
    const written = put('phone', 'pen');
    await pass(1000);
    send({ kind: 'Pause' });
    await fault('kill n1', () => lab.kill('n1'));
    send({ kind: 'Play' });
    await pass(10_000);
    expect((await written).outcome).toBe('unknown');
  });

  it('a fault does not overtake a queued request, and Send now makes that race', async () => {
    const page = await openSimulatedPage();
    page.send({ kind: 'Pause' });
    void page.put('phone', 'Alice');
    void page.get('laptop', 'n3');
    void page.fault('kill n5', () => page.lab.kill('n5'));
    expect(queued(page)).toEqual(['laptop’s get', 'kill n5']);

    page.send({ kind: 'ActNow' });
    expect(queued(page)).toEqual(['kill n5']);
    page.send({ kind: 'Play' });
    await page.pass(2000);
    const [write, read] = page.requests();
    expect(read && writeOverlapping(read, page.requests())).toBe(write);
  });

  it.each([
    ['paused', 'ActNow', 'old'],
    ['paused', 'AwaitRepair', 'new'],
    ['between-actions', 'ActNow', 'old'],
    ['between-actions', 'AwaitRepair', 'new'],
  ] as const)('in the mode %s, a get asks about the repair: %s reads %s', async (stopped, kind, value) => {
    const { lab, get, start, send, change, pass, mode, playback } = await withHint();
    if (stopped === 'paused') send({ kind: 'Pause' });
    else change({ waitsBetweenActions: true });
    start();
    const read = get('laptop', 'n3', { r: 1 });
    await pass(60_000);
    expect([mode(), playback.state.queue.wait?.after, lab.view('hints').held.size]).toEqual([stopped, 'repair', 1]);

    send({ kind });
    await pass(60_000);
    expect([mode(), playback.state.queue.wait]).toEqual([stopped, undefined]);
    send({ kind: 'Play' });
    await pass(10_000);
    expect((await read).siblings).toEqual([value]);
  });
});
