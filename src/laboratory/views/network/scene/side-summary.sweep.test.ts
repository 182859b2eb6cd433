// Checks the summary shown for each partition side against real requests, before and after the failure detectors notice
// the partition.
import { expect, it } from 'vitest';
import { randomStream } from '#base/random.ts';
import { sweep } from '#base/testing/sweep.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import { annotationsOf, describeClient } from './annotations';
import { latestQuorums } from './participants';
import { partitionSides } from './partition-sides';

const KEY = 'cart:alice';

function shown(lab: ObservableLab, key = KEY, view = lab.trace.latest()) {
  const ring = ringOf(lab.config);
  const sides = partitionSides([...view.nodes.keys()], view);
  const annotations = annotationsOf(view, lab.config, { ring, sides }, key);
  return { ...annotations, sides, text: annotations.clients.map(describeClient).join(' ') };
}

it.each(['ap', 'cp', 'ca'] as const)(
  'the read and write availability shown for each partition side matches real requests in %s mode',
  { tags: 'long' },
  async (consistency) => {
    const claims = { yes: 0, no: 0, maybe: 0, hidden: 0 };
    const wrong: string[] = [];
    for (const seed of sweep({ whole: 60, sample: 5 })) {
      const random = randomStream(seed, 'sides');
      const lab = await create(
        {
          nodes: seed % 4 === 0 ? 12 : 5,
          consistency,
          r: random.integer(1, 3),
          w: random.integer(1, 3),
          hintedHandoff: random.chance(0.8),
          replication: random.chance(0.8) ? 'peer-to-peer' : 'primary-secondary',
          antiEntropy: false,
        },
        { seed },
      );

      const nodes = lab.config.nodes.map(({ id }) => id);
      const [a = '', b = '', c = '', ...rest] = random.sample(nodes, nodes.length);
      const second = rest.splice(0, random.integer(1, rest.length));
      await lab.partition(rest.length > 0 && random.chance(0.4) ? [second, rest] : [second]);
      if (random.chance(0.25)) await lab.kill(a);
      if (random.chance(0.25)) await lab.cut(b, c, { oneWay: true });

      for (const waitMs of [1, 10_000]) {
        await lab.runFor(waitMs);
        for (const via of random.sample([b, c, ...second, ...rest], 4)) {
          for (const op of ['write', 'read'] as const) {
            const key = `key ${seed} ${waitMs} ${via}`;
            const { sides, summaries } = shown(lab, key);
            const claim =
              summaries[sides.findIndex((side) => side.nodes.some((node) => node === via))]?.[op] ?? 'maybe';
            const { outcome } = await (op === 'write' ? lab.put(key, 1, { via }) : lab.get(key, { via }));
            claims[claim]++;
            if (claim === (outcome === 'ok' ? 'no' : 'yes')) wrong.push(`${key}: ${op} ${claim}, but ${outcome}`);
          }
        }
      }
      await lab.close();
    }

    expect(wrong).toEqual([]);
    expect(Math.min(claims.yes, claims.no)).toBeGreaterThan(0);
    expect(claims.maybe).toBeLessThan((claims.yes + claims.no) / 4);
  },
);

it('the partition summary shows each side’s availability and client, both live and for a past time', async () => {
  const lab = await create({}, { seed: 1 });
  await lab.client('phone').put(KEY, 'pen', { via: 'n1' });
  await lab.client('laptop').get(KEY, { via: 'n4' });
  expect(shown(lab).text).toContain('laptop: get cart:alice via n4: got D1 “pen”. R=2: n4 and n3 responded.');
  await lab.partition([['n1', 'n2']]);
  await lab.runFor(10_000);
  expect(shown(lab).clients.map(({ tone }) => tone)).toEqual(['outdated', 'outdated']);
  await lab.client('phone').put(KEY, 'ink', { via: 'n1' });
  await lab.client('laptop').put(KEY, 'cup', { via: 'n4' });
  await lab.runFor(100);
  const { text, summaries } = shown(lab);
  const index = lab.trace.length;
  expect(summaries).toMatchObject(Array(2).fill({ read: 'yes', write: 'yes' }));
  expect(text).toContain('phone: put cart:alice D2 “ink” via n1: ok.');
  await lab.heal();
  await lab.runFor(10_000);
  expect(shown(lab)).toMatchObject({ sides: [], summaries: [] });
  expect(shown(lab, KEY, lab.trace.atIndex(index))).toMatchObject({ text, summaries });
  await lab.close();
});

it('the partition summary marks a stale read and finds the read and write quorums that did not overlap', async () => {
  const lab = await create({}, { seed: 1 });
  await lab.client('phone').put(KEY, 'pen', { via: 'n1' });
  await lab.runFor(100);
  await lab.partition([['n1', 'n2']]);
  await lab.client('phone').put(KEY, 'ink', { via: 'n3' });
  await lab.client('laptop').get(KEY, { via: 'n1' });
  expect(shown(lab).clients).toMatchObject([
    { written: { name: 'D2', text: 'ink' }, tone: 'ok' },
    { response: 'stale: got pen', tone: 'warn' },
  ]);
  expect(latestQuorums(lab.trace.latest(), KEY).map(({ op, nodes }) => [op, ...nodes.toSorted()])).toEqual([
    ['write', 'n3', 'n4'],
    ['read', 'n1', 'n2'],
  ]);
  await lab.put(KEY, 'cup', { via: 'n3' });
  const started = lab.events().findLast(({ kind }) => kind === 'VersionMinted');
  expect(started && latestQuorums(lab.trace.at(started.at), KEY)).toEqual([]);
  await lab.close();
});

it('nodes are shown as partitioned only if no message can pass between the live nodes of the two sides', async () => {
  const lab = await create({ nodes: 3 });
  await lab.cut('n1', 'n2');
  await lab.cut('n1', 'n3', { oneWay: true });
  expect(shown(lab).sides).toEqual([]);
  await lab.kill('n3');
  expect(shown(lab).sides.map(({ nodes }) => nodes)).toEqual([['n1', 'n3'], ['n2']]);
  await lab.close();
});

it('a partition side with lossy links shows its write availability as “maybe”', async () => {
  const lab = await create({ link: { loss: 0.2 } });
  await lab.partition([['n1']]);
  expect(shown(lab).summaries.map(({ write }) => write)).toEqual(['no', 'maybe']);
  await lab.close();
});

it.each([5, 15])(
  'a side of exactly R of %i nodes can read and write before gossip notices (rule 46)',
  async (nodes) => {
    const lab = await create({ nodes });
    await lab.partition([['n1', 'n2']]);

    const keys = Array.from({ length: 20 }, (_, i) => `key ${i}`);
    for (const key of keys) expect(shown(lab, key).summaries[0]).toMatchObject({ key, read: 'yes', write: 'yes' });

    const results = await Promise.all(
      keys.flatMap((key) => [lab.put(key, 1, { via: 'n2' }), lab.get(key, { via: 'n2' })]),
    );
    expect(results.filter(({ outcome }) => outcome !== 'ok')).toEqual([]);
    await lab.close();
  },
);

it('shows no earlier result while a put waits at a paused node', async () => {
  const lab = await create({}, { seed: 1 });
  const phone = lab.client('phone');
  await phone.put(KEY, 'pen');
  await lab.pauseNode('n1');
  expect(shown(lab).clients).toMatchObject([{ response: 'ok' }]);

  const waiting = phone.put(KEY, 'ink', { via: 'n1' });
  await lab.runFor(100);
  expect(shown(lab).clients).toMatchObject([{ name: 'phone', response: 'no response: n1 is paused' }]);

  await lab.resumeNode('n1');
  await waiting;
  expect(shown(lab).clients).toMatchObject([{ node: 'n1', response: 'ok' }]);
  await lab.close();
});

it('makes no claim about the sides beside a request that needs home replicas', async () => {
  const lab = await create({}, { seed: 1 });
  await lab.partition([['n1', 'n2']]);
  expect((await lab.get(KEY, { via: 'n1', pr: 2 })).outcome).toBe('failed');
  expect(shown(lab).summaries).toEqual([]);

  await lab.get(KEY, { via: 'n1', r: 1 });
  expect(shown(lab).summaries).toHaveLength(2);
  await lab.close();
});
