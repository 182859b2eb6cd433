// What the screen reader Orca says in chapters and in the demo: whole sentences, in order.
import type { AddressInfo } from 'node:net';
import { preview } from 'vite';
import { beforeAll, expect, test } from 'vitest';
import { dist, ensureBuild } from '../../build.mjs';
import { listenTo } from './listener';

let site: string;

beforeAll(async () => {
  ensureBuild();
  const server = await preview({ configFile: false, build: { outDir: dist }, preview: { host: '127.0.0.1', port: 0 } });
  site = `http://127.0.0.1:${(server.httpServer.address() as AddressInfo).port}/`;
  return () => server.close();
});

test('chapter 1 can be completed by ear', async () => {
  const { hear, activate, press, timesHeard } = await listenTo(`${site}#chapter=1`);

  await hear('main content');
  await activate('Store it');
  await hear('It is a key-value store, and writing a value is called put.');
  await press('space'); // the focus is on Next

  await hear('Step 2 of 6.');
  await activate('Fetch the price');
  await hear('Reading a value is called get.');
  await press('space');

  await hear('Step 3 of 6.');
  await activate('Crash n1');
  await hear('The get fails. While its only server is down, the whole shop is closed.');
  await press('space');

  await hear('What does a get of the price return?', 'A: An error. B: No value. C: The stored price.');
  await activate('An error');
  await activate('Restart the server');
  await hear(
    'Incorrect. Requests fail only while the server is down. The answer is C: The stored price.',
    'The shop is open again.',
  );
  expect(timesHeard('Incorrect')).toBe(1);
  await press('space'); // the same button is now Next

  await hear('How many keys can customers still get?', 'A: None. B: Six. C: All nine.');
  await activate('None');
  await activate('Crash n2');
  await hear('The answer is B: Six.', 'Servers that share the data form a cluster, and each is called a node.');
  await press('space');

  await hear('Crash as many nodes as you can without breaking checkout.');
  await activate('Crash n3');
  await hear('Not yet. Checkout still works, but a node that it does not need is still running.');
  await activate('Crash n4');
  await hear('Solved. Half the cluster is down and checkout works');
  await press('space');
  await hear('A key-value store has two operations, put and get.');
  expect(['Not yet', 'Solved. Half'].map(timesHeard)).toEqual([1, 1]);
});

test('chapter 3 can be completed by ear, in browse mode', async () => {
  const { hear, activate, press, type } = await listenTo(`${site}#chapter=3`);

  await hear('Which node gets');
  await activate('Choose rome');
  await hear('Running: Choose rome.', 'the ring wraps around');
  await press('space');

  await hear('Choose one, then press “Add paris”.');
  await press('Tab');
  await hear('Only rome');
  await press('Down');
  await hear('Both neighbours of paris');
  await press('space');
  await activate('Add paris');
  await hear('Incorrect.');
  await press('space');

  await hear('Step 3 of 7.');
  await activate('Choose cairo');
  await hear('keys moved, all to the next token.');
  await press('space');

  await hear('Step 4 of 7.');
  await activate('Position of the token');
  await type('26');
  await press('Return');
  await hear('would upset the balance again.');
  await activate('Next push button');

  await hear('Step 5 of 7.');
  await activate('Increase Tokens per node');
  await hear('Tokens per node: 2.', 'Not yet.');
  for (let i = 0; i < 4; i++) await press('space');
  await hear('tokens each');
  await press('space');

  await hear('Step 6 of 7.');
  await activate('Increase');
  await hear('rome has half of all tokens');
  await press('space');

  await hear('Which keys move, and where?');
  await activate('entry');
  await type('pen to A');
  await activate('Check');
  await hear('Correct.');
  await press('space');
  await hear('so a new node takes only its own share.');
});

test('chapter 10 can be completed by ear', async () => {
  const { hear, activate, press } = await listenTo(`${site}#chapter=10`);

  await hear('each node raises its own heartbeat counter');
  await activate('Run two turns');
  await hear('Next push button', 'It now sends its table to n4');
  await press('space');

  await hear('Step 2 of 5.');
  await activate('Crash n3');
  await hear('Nobody is told about the crash.');
  await press('space');

  for (const answer of ['Ask the other nodes first', 'n2 is up']) {
    await hear('Choose one');
    await activate(answer);
    await activate('Let time pass');
    await hear('Correct.');
    await press('space');
  }

  await hear('Fool the cluster');
  for (const node of ['n1', 'n2', 'n3']) {
    await activate(`Cut the link between ${node} and n4`);
    await hear('Running');
  }
  await activate('Wait 8 seconds');
  await hear('Solved.');
  await press('space');
  await hear('Nodes gossip heartbeats and infer a crash from silence.');
});

test('the demo tells each step, its result, and then the takeaway', async () => {
  const { hear, timesHeard } = await listenTo(`${site}#lesson=demo`);

  await hear(
    'Alice’s cart hashes to a point on the ring.',
    'n1 tells phone that the put succeeded',
    'Watch the counters in the table rise.',
    'A network partition cuts off n1 and n2.',
    'n1 and n2 cannot reach n3, n4 and n5.',
    'The phone adds ink.',
    'n2 keeps “pen, ink” as a hint, to deliver it to n3 later.',
    'Her laptop adds a cup on the other side.',
    'n5 keeps “pen, cup” as a hint, to deliver it to n1 later.',
    'The partition heals, and n2 and n5 deliver their hints',
    'n3 has acknowledged the hint, so n2 deletes it.',
    'n1 and n4 compare their Merkle trees.',
    'n4 receives the missing version',
    'The phone reads both siblings, and puts one merged cart.',
    'n1 returns both “pen, ink” and “pen, cup” to phone, which must merge these siblings.',
    'Both sides accepted writes during the partition, and neither write was lost.',
  );
  expect(timesHeard('Acknowledgements that the next write waits for')).toBe(0);
});
