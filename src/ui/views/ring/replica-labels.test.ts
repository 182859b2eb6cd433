import { expect, it } from 'vitest';
import type { ObservableLab } from '../../../lab/api/lab-api';
import { create } from '../../../lab/node-lab';
import { preferenceListOf } from '../../../lab/settings/ring-queries';
import { partitionSides } from './partition-sides';
import { ringHeadline, siblingValuesText, summarizeKeyReplicas } from './replica-labels';
import { layoutRing } from './ring-geometry';

const KEY = 'cart:alice';

function shown(lab: ObservableLab, key?: string) {
  const view = lab.trace.latest();
  const nodes = [...view.nodes.keys()];
  const replicas = key === undefined ? undefined : summarizeKeyReplicas(view, key, preferenceListOf(lab.config, key));
  const frame = { nodes, sides: partitionSides(nodes, view), datacenters: [], layout: layoutRing(600, 600, 5) };
  return [ringHeadline(view, frame, replicas), ...(replicas?.labels ?? []).map(({ node, text }) => `${node} ${text}`)];
}

it('replica labels say which value each replica holds and whether it is current, stale or a sibling', async () => {
  const lab = await create({ hintedHandoff: false, antiEntropy: false, w: 1 }, { seed: 1 });
  const [phone, laptop] = [lab.client('phone'), lab.client('laptop')];
  expect(shown(lab)).toEqual(['5 nodes: each colour marks the ranges of keys that one node owns']);
  expect(shown(lab, KEY)).toEqual(['cart:alice belongs to n1, n3 and n4']);

  await lab.kill('n4');
  await phone.put(KEY, 'pen', { via: 'n1' });
  await lab.runFor(500);
  expect(shown(lab, KEY)).toEqual([
    'n4 is down; n4 lacks the latest value of cart:alice',
    'n1 ✓ pen',
    'n3 ✓ pen',
    'n4 no value',
  ]);

  const plain = summarizeKeyReplicas(lab.trace.latest(), KEY, preferenceListOf(lab.config, KEY), 'value only');
  expect(plain.labels.map(({ text, status }) => `${text} ${status}`)).toEqual([
    'cart:alice = pen stored',
    'cart:alice = pen stored',
    'no value stored',
  ]);

  await lab.start('n4');
  await lab.partition([['n1'], ['n3']]);
  await phone.put(KEY, 'ink', { via: 'n1' });
  expect(shown(lab, KEY).slice(1, 3)).toEqual(['n1 ✓ ink', 'n3 pen · stale']);
  await laptop.put(KEY, 'cup', { via: 'n4' });
  expect(shown(lab, KEY)).toEqual([
    'The network is split into 3 sides; cart:alice has 2 siblings, and n3 is stale',
    'n1 ink · sibling',
    'n3 pen · stale',
    'n4 cup · sibling',
  ]);
  await lab.close();
});

it('a long sibling is not shortened if a short one leaves room for it', async () => {
  const lab = await create({});
  for (const value of ['pen', 'book, pen, cup']) await lab.client(value).put(KEY, value);
  const versions = lab.trace.latest().versions.get(KEY)?.versions.values() ?? [];
  expect(siblingValuesText([...versions])).toBe('pen | book, pen, cup');
  await lab.close();
});
