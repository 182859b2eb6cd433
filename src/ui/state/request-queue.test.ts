import { expect, it } from 'vitest';
import { create } from '../../lab/node-lab';
import { writeOverlapping } from '../../trace/facts/request-progress';
import { giveUp, injectInTurn, pendingRequests, queueText, sendInTurn, sendNow } from './request-queue';

async function pausedLab() {
  const lab = await create({}, { seed: 1 });
  await lab.put('seat', 'free');
  await lab.pause();
  const put = (client: string, value: string, via = 'n1') =>
    sendInTurn(lab, client, 'put', () => lab.client(client).put('seat', value, { via }));
  const states = (client: string) => pendingRequests(lab, client).map(({ name, state }) => `${name} ${state}`);
  const get = (client: string, via = 'n1') =>
    sendInTurn(lab, client, 'get', () => lab.client(client).get('seat', { via }));
  const requests = () => [...lab.view('requests').recent.values()].slice(1);
  const run = async (ms: number) => {
    for (let passed = 0; passed < ms; passed += 10) await lab.runFor(10);
  };
  return { lab, put, get, states, requests, run };
}

it('a request waits until the coordinator has closed the earlier ones, of any client', async () => {
  const { lab, put, get, requests, run } = await pausedLab();
  await lab.kill('n2');
  await lab.kill('n3');
  void get('laptop');
  const written = put('laptop', 'Bob');
  const read = get('phone');
  expect(queueText(lab)).toBe('laptop’s put, phone’s get');

  await run(1500);
  expect([(await written).siblings, (await read).siblings]).toEqual([['Bob'], ['Bob']]);
  for (const [i, { startedAt }] of requests().entries())
    expect(startedAt).toBeGreaterThanOrEqual(i && Number(requests()[i - 1]?.closedAt));
  await lab.close();
});

it('a fault acts at once in the middle of a request, but does not overtake a queued one', async () => {
  const { lab, put, requests, run } = await pausedLab();
  void put('phone', 'Alice');
  await injectInTurn(lab, { name: 'partition', mayInterrupt: true }, () => lab.partition([['n1', 'n2']]));
  void put('laptop', 'Bob', 'n3');
  for (let i = 0; i < 2; i++) void injectInTurn(lab, { name: 'heal', mayInterrupt: true }, () => lab.heal());
  expect(queueText(lab)).toBe('laptop’s put, heal');

  await run(1500);
  expect(lab.events({ kind: 'LinkCut' })[0]?.at).toBeLessThan(Number(requests()[0]?.answeredAt));
  expect(lab.events({ kind: 'LinkHealed' })[0]?.at).toBeGreaterThanOrEqual(Number(requests()[1]?.closedAt));
  await lab.close();
});

it('an action that may not interrupt waits for the running request', async () => {
  const { lab, put, requests, run } = await pausedLab();
  await lab.partition([['n1', 'n2']]);
  void put('phone', 'Alice');
  void injectInTurn(lab, { name: 'heal', mayInterrupt: false }, () => lab.heal());

  await run(1500);
  expect(lab.events({ kind: 'LinkHealed' })[0]?.at).toBeGreaterThanOrEqual(Number(requests()[0]?.closedAt));
  await lab.close();
});

it('nothing waits for a dead coordinator, or for a paused replica', async () => {
  const { lab, put, get, requests, run } = await pausedLab();
  const [coordinator, , replica] = lab.view('requests').recent.values().next().value?.preference ?? [];
  await lab.pauseNode(`${replica}`);
  void put('phone', 'Alice', coordinator);
  void get('laptop', coordinator);
  await run(40);
  expect(requests().map(({ closedAt }) => closedAt)).toEqual([undefined, undefined]);

  await lab.kill(`${coordinator}`);
  const last = get('phone', coordinator);
  await run(10);
  expect((await last).outcome).toBe('failed');
  await lab.close();
});

it('a request at a paused node holds up only its own client', async () => {
  const { lab, put, get, states, run } = await pausedLab();
  await lab.pauseNode('n2');
  void put('phone', 'Alice', 'n2').catch(() => undefined);
  void put('phone', 'Ann').catch(() => undefined);
  const read = get('laptop');
  const killed = injectInTurn(lab, { name: 'kill n4', mayInterrupt: true }, () => lab.kill('n4'));

  await run(500);
  await killed;
  expect((await read).siblings).toEqual(['free']);
  expect(states('phone')).toEqual(['put sent', 'put queued']);
  await lab.close();
});

it('Send now makes a queued request race with the one before it', async () => {
  const { lab, put, get, requests, run } = await pausedLab();
  void put('phone', 'Alice');
  void get('laptop', 'n3');
  sendNow(lab);
  expect(queueText(lab)).toBe('');

  await run(300);
  const [write, read] = requests();
  expect(read && writeOverlapping(read, requests())).toBe(write);

  void get('laptop');
  await run(300);
  expect(requests().map((each) => writeOverlapping(each, requests()) !== undefined)).toEqual([false, true, false]);
  await lab.close();
});

it('giving up on a paused node sends the next request, and the first can still take effect', async () => {
  const { lab, put, states } = await pausedLab();
  await lab.pauseNode('n2');
  const stalled = put('phone', 'Alice', 'n2');
  void put('phone', 'Ann');
  await lab.runFor(1500);
  expect(states('phone')).toEqual(['put sent', 'put queued']);

  giveUp(lab, 'phone');
  await lab.runFor(300);
  expect(states('phone')).toEqual(['put given-up']);

  await lab.resumeNode('n2');
  await lab.runFor(300);
  expect((await stalled).outcome).toBe('ok');
  expect(states('phone')).toEqual([]);
  await lab.close();
});

it('a request that was in flight when the run was opened is waited for too', async () => {
  const { lab, put } = await pausedLab();
  void lab.client('laptop').get('seat');
  await lab.runFor(1);

  const written = put('laptop', 'Bob');
  await lab.runFor(300);
  expect((await written).siblings).toEqual(['Bob']);
  await lab.close();
});

it('a rejected request does not hold up the next, and the queue has a limit', async () => {
  const { lab, put, states, run } = await pausedLab();
  await expect(put('phone', 'Alice', 'n9')).rejects.toThrow('n9');

  const written = Array.from({ length: 8 }, (_, i) => put('phone', `${i}`));
  expect(() => put('phone', 'one more')).toThrow('phone already has 8 requests waiting');
  await run(1000);
  expect((await Promise.all(written)).at(-1)?.siblings).toContain('7');
  expect(states('phone')).toEqual([]);
  await lab.close();
});

it.each([1, 15])('so is another client’s, %i ms after it was sent', async (ms) => {
  const { lab, get, requests, run } = await pausedLab();
  await lab.kill('n2');
  void lab.client('phone').put('seat', 'Alice', { via: 'n1', w: 1 });
  await lab.runFor(ms);

  void get('laptop');
  await run(1500);
  const [write, read] = requests();
  expect(read?.startedAt).toBeGreaterThanOrEqual(Number(write?.closedAt));
  await lab.close();
});
