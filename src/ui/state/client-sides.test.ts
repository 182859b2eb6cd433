// On which side of a partition the form's clients are, as `via auto` shows.
import { expect, it, onTestFinished } from 'vitest';
import { create } from '../../lab/node-lab';
import { automaticVia } from './clients';

const KEY = 'cart:alice';
const SIDE_A = ['n1', 'n2'];

async function labWithPut(via: string) {
  const lab = await create({}, { seed: 1 });
  onTestFinished(() => lab.close());
  await lab.client('phone').put(KEY, 'pen', { via });
  await lab.client('laptop').get(KEY, { via });

  const sides = (side = SIDE_A) =>
    ['phone', 'laptop'].map((client) => {
      const entry = automaticVia(lab, client, KEY).via;
      return entry && (side.includes(entry) ? 'A' : 'B');
    });
  return { lab, sides };
}

it.each(['n1', 'n4'])('a partition separates two clients of %s, in their order', async (via) => {
  const { lab, sides } = await labWithPut(via);
  await lab.partition([SIDE_A]);
  expect(sides()).toEqual(['A', 'B']);
});

it('leaves a client that waits for a response with its entry node', async () => {
  const { lab, sides } = await labWithPut('n1');
  await lab.pause();
  const read = lab.client('laptop').get(KEY, { via: 'n2' });
  await lab.runFor(1);
  await lab.partition([SIDE_A]);
  await lab.runFor(1000);
  await read;
  expect(sides()).toEqual(['B', 'A']);
});

it('does not separate the clients if only one side has W running nodes', async () => {
  const { lab, sides } = await labWithPut('n4');
  await lab.kill('n2');
  await lab.partition([SIDE_A]);
  expect(sides()).toEqual(['B', 'B']);
});

it('moves no client for crashes, cuts and requests of others, even at the time of the partition', async () => {
  const { lab, sides } = await labWithPut('n1');
  await lab.partition([SIDE_A]);
  await lab.kill('n3');
  await lab.kill('n4');
  expect(sides()).toEqual(['A', 'B']);

  await lab.cut('n1', 'n2', { oneWay: true });
  await lab.client('phone').get(KEY, { via: 'n5' });
  expect(sides()).toEqual(['B', 'B']);
});

it('remembers a side under traffic, and forgets it at the next partition', { tags: 'long' }, async () => {
  const { lab, sides } = await labWithPut('n1');
  await lab.partition([SIDE_A]);
  await lab.client('laptop').get(KEY, { via: 'n2' });
  await lab.startLoad({ perSecond: 600, durationMs: 1000 });
  await lab.runFor(1500);
  expect([...lab.view('requests').recent.values()].filter(({ client }) => client === 'laptop')).toEqual([]);
  expect(sides()).toEqual(['A', 'A']);

  await lab.heal();
  expect(automaticVia(lab, 'phone', KEY)).toEqual({});
  await lab.partition([SIDE_A]);
  expect(sides()).toEqual(['A', 'B']);
});
