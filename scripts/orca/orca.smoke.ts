// What the screen reader Orca says in a chapter and in the demo: whole sentences, in order.
import type { AddressInfo } from 'node:net';
import { preview } from 'vite';
import { beforeAll, expect, test } from 'vitest';
import { dist, ensureBuild } from '../build.mjs';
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
  await activate('Go on');

  await hear('Step 2 of 6.');
  await activate('Fetch the price');
  await hear('Reading a value is called get.');
  await activate('Go on');

  await hear('Step 3 of 6.');
  await activate('Crash n1');
  await hear('The get fails. While its only server is down, the whole shop is closed.');
  await activate('Next push button');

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
  await activate('Next push button');
  await hear('A key-value store has two operations, put and get.');
  expect(['Not yet', 'Solved. Half'].map(timesHeard)).toEqual([1, 1]);
});

test('the demo tells each step, its result, and then the takeaway', async () => {
  const { hear, timesHeard } = await listenTo(`${site}#lesson=demo`);

  await hear(
    'The blue line is a piece of the ring.',
    'n4 returns “pen” to laptop',
    'A network partition separates n1 and n2 from the other three nodes.',
    'n1 and n2 cannot reach n3, n4 and n5.',
    'Watch n2: it can keep the write as a hint.',
    'n2 keeps “pen, ink” as a hint, to deliver it to n3 later.',
    'On the other side, the laptop adds a cup',
    'n5 keeps “pen, cup” as a hint, to deliver it to n1 later.',
    'Watch where the hints of n2 and n5 go: this is hinted handoff.',
    'n3 has acknowledged the hint, so n2 deletes it.',
    'Each version of the cart has a vector clock.',
    'n1 returns both “pen, ink” and “pen, cup” to phone, which must merge these siblings.',
    'The phone resolves the conflict',
    'n1 tells phone that the put succeeded',
    'The laptop reads the cart again.',
    'n4 returns “pen, ink, cup” to laptop',
    'Both sides accepted writes during the partition, and neither write was lost.',
  );
  expect(timesHeard('Acknowledgements that the next write waits for')).toBe(0);
});
