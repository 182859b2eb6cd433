import { expect, it } from 'vitest';
import { pick, randomStream } from '#base/random.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { keyStateOf } from '#simulator/trace/facts/replicas.ts';
import { layoutProblems, randomRoom } from '../picture/testing/layout-problems';
import { layOutVersions } from './graph-layout';

it('shows the compared versions of random histories, without overlap or clipping', { tags: 'long' }, async () => {
  const random = randomStream(1, 'versions layout');
  const lab = await create({ nodes: 6, n: 6, antiEntropy: false }, { seed: 1 });
  for (let write = 0; write < 50; write++) {
    const client = lab.client(pick(random, ['phone', 'laptop', 'tablet', 'watch']));
    if (random.chance(0.5)) await client.get('cart');
    await client.put('cart', write, { via: `n${random.integer(1, 6)}` });
    const { key, siblings } = keyStateOf(lab.trace.latest(), 'cart');
    const versions = [...(key?.versions.values() ?? [])];

    for (let trial = 0; trial < 20; trial++) {
      const extent = pick(random, ['fitting', 'fitting', 'whole', 'tiles']);
      const compared = extent === 'tiles' ? [] : random.sample(siblings, 2);
      const clocks = pick(random, ['none', 'whole', 'split']);
      const looks = { hasMergeBox: random.chance(0.5), hasSigns: random.chance(0.5), extraLines: random.integer(0, 2) };
      const request = { ...looks, versions, siblings, compared, extent, clocks, valueWidth: random.integer(40, 400) };

      const layout = layOutVersions({ ...request, fields: random.integer(0, 9) }, randomRoom(random));
      expect(layoutProblems(layout, [...layout.boxes.values(), ...(layout.signs ? [layout.signs] : [])])).toEqual([]);
      expect(layout.versions).toEqual(expect.arrayContaining(compared));
    }
  }
  await lab.close();
});
