import { expect, it } from 'vitest';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import { replay } from '#simulator/lab/node-lab.ts';
import { decodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { withCluster } from './testing';

it('withCluster runs the requested number of seeds and closes each cluster', async () => {
  const labs: Lab[] = [];
  await withCluster({ nodes: 3 }, (lab) => labs.push(lab), { seed: 5, seeds: 3 })();
  expect(labs.map(({ seed }) => seed)).toEqual([5, 6, 7]);
  expect(labs.map((lab) => lab.status().phase)).toEqual(['closed', 'closed', 'closed']);
});

it('withCluster rethrows a failure with the seed, the commands and a replay link', async () => {
  let hash = '';
  const failure = new Error('the ink is gone');
  const test = withCluster(
    {},
    async (lab) => {
      await lab.partition([['n1', 'n2']]);
      await lab.client('phone').put('cart:alice', ['pen'], { via: 'n1' });
      await lab.runFor(0.001);
      hash = await lab.traceHash();
      throw failure;
    },
    { seed: 7, page: 'http://localhost:9/' },
  );
  await expect(test()).rejects.toBe(failure);
  expect(failure.message).toMatch(/^the ink is gone\n\nSeed 7\./);
  expect(failure.message).toContain('0.000  cut: n1, n2 – n3, n4, n5\n');
  expect(failure.message).toContain('phone puts cart:alice ["pen"] via n1 → ok\n');
  expect(failure.stack).toContain(failure.message);
  const [, link = ''] = /Replay this run: (http:\/\/localhost:9\/#run=\S+)/.exec(failure.message) ?? [];
  const run = decodeRunLink(link);
  expect(hash.startsWith(run?.trace ?? 'none')).toBe(true);
  const lab = await replay(run as NonNullable<typeof run>);
  expect((await lab.get('cart:alice', { via: 'n1' })).siblings).toEqual([['pen']]);
  await lab.close();
});

it('withCluster prints each response and each link’s loss, and its link opens on the last key', async () => {
  const test = withCluster({ nodes: 3 }, async (lab) => {
    await lab.get('tab');
    for (const cents of [100, 150]) await lab.put('tab', cents);
    const { siblings = [] } = await lab.get<number>('tab');
    const total = siblings.reduce((sum, cents) => sum + cents, 0);
    for (const node of ['n2', 'n3']) await lab.setLink('n1', node, { loss: 1 });
    await lab.put('card:7', 'x', { via: 'n1' });
    throw new Error(`the total is ${total}`);
  });
  const message = await test().then(String, String);

  expect(message).toMatch(/total is 250.*get tab → ok, not found\n.*get tab → ok, 2 siblings: 1[05]0 and 1[05]0\n/s);
  expect(message.match(/n\d . n\d loses 100.%/g)).toEqual([
    expect.stringContaining('n1 – n2'),
    expect.stringContaining('n1 – n3'),
  ]);
  expect(message).toMatch(/put card:7 x via n1 → unknown: \w/);
  expect(decodeRunLink(/Replay this run: (\S+)/.exec(message)?.[1] ?? '')?.shown?.key).toBe('card:7');
});

it('events warns of an unknown kind, and still returns nothing', async () => {
  const warnings: string[] = [];
  await withCluster({ nodes: 3 }, (lab) => {
    lab.on('warning', (message) => warnings.push(message));
    expect([lab.events({ kind: 'HintStord' }), lab.events({ kind: 'HintStored' })]).toEqual([[], []]);
  })();
  expect(warnings).toEqual([expect.stringMatching(/no event has the kind 'HintStord'.*HintStored/)]);
});

it('withCluster also adds the seed to a DOMException timeout', async () => {
  const test = withCluster({}, () => Promise.reject(new DOMException('Too slow', 'TimeoutError')));
  await expect(test()).rejects.toMatchObject({
    name: 'TimeoutError',
    message: expect.stringMatching(/^Too slow\n\nSeed 1/),
  });
});

it.each([0, Number.NaN])('withCluster rejects a seed count of %d, which would test nothing', (seeds) => {
  expect(() => withCluster({}, () => undefined, { seeds })).toThrow('at least 1');
});

it('withCluster leaves the error unchanged if the test closed its cluster', async () => {
  const test = withCluster({}, async (lab) => {
    await lab.close();
    throw new Error('too late');
  });
  await expect(test()).rejects.toThrow(/^too late$/);
});
