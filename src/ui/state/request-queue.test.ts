import { expect, it } from 'vitest';
import { create } from '../../lab/node-lab';
import { giveUp, pendingRequests, sendInTurn } from './request-queue';

async function pausedLab() {
  const lab = await create({}, { seed: 1 });
  await lab.put('seat', 'free');
  await lab.pause();
  const put = (client: string, value: string, via = 'n1') =>
    sendInTurn(lab, client, 'put', () => lab.client(client).put('seat', value, { via }));
  const states = (client: string) => pendingRequests(lab, client).map(({ name, state }) => `${name} ${state}`);
  return { lab, put, states };
}

it('a put waits for its client’s get and so has its context, while another client does not wait', async () => {
  const { lab, put, states } = await pausedLab();
  void sendInTurn(lab, 'laptop', 'get', () => lab.client('laptop').get('seat'));
  const written = put('laptop', 'Bob');
  void sendInTurn(lab, 'phone', 'get', () => lab.client('phone').get('seat'));
  expect([states('laptop'), states('phone')]).toEqual([['get sent', 'put queued'], ['get sent']]);

  await lab.runFor(300);
  expect((await written).siblings).toEqual(['Bob']);
  expect(states('laptop')).toEqual([]);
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
  const { lab, put, states } = await pausedLab();
  await expect(put('phone', 'Alice', 'n9')).rejects.toThrow('n9');

  const written = Array.from({ length: 8 }, (_, i) => put('phone', `${i}`));
  expect(() => put('phone', 'one more')).toThrow('phone already has 8 requests waiting');
  await lab.runFor(1000);
  expect((await Promise.all(written)).at(-1)?.siblings).toContain('7');
  expect(states('phone')).toEqual([]);
  await lab.close();
});
