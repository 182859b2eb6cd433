import { expect, it } from 'vitest';
import type { Lab } from '../lab/api/lab-api';
import { replay } from '../lab/node-lab';
import { decodeRunLink } from '../lab/runs/run-link';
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
  expect(failure.message).toContain('phone puts cart:alice ["pen"] via n1\n');
  expect(failure.stack).toContain(failure.message);
  const [, link = ''] = /Replay this run: (http:\/\/localhost:9\/#run=\S+)/.exec(failure.message) ?? [];
  const run = decodeRunLink(link);
  expect(hash.startsWith(run?.trace ?? 'none')).toBe(true);
  const lab = await replay(run as NonNullable<typeof run>);
  expect((await lab.get('cart:alice', { via: 'n1' })).siblings).toEqual([['pen']]);
  await lab.close();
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
