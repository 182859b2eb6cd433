import { expect, it } from 'vitest';
import { nodeId } from '../../../../base/ids';
import { pick, randomStream } from '../../../../base/random';
import { layoutProblems } from '../../picture/testing/layout-problems';
import { distanceToBox } from '../geometry/label-placement';
import { evenAngles } from '../geometry/ring-geometry';
import { layoutNetwork } from './network-layout';
import { layOutMode, ringSizeIn } from './ring-mode';

it('no mode clips or overlaps its cards, or puts one on the hash ring', { tags: 'long' }, () => {
  const random = randomStream(1, 'ring modes');
  const modes = new Set<string>();

  for (let i = 0; i < 400; i++) {
    const size = { width: random.integer(390, 1700), height: random.integer(440, 900) };
    const ring = pick(random, ['none', 'beside', 'large'] as const);
    const nodes = Array.from({ length: random.integer(3, 13) }, (_, n) => nodeId(`n${n + 1}`));
    const datacenters = (random.chance(0.3) ? ['us', 'eu', 'asia'] : []).map((name, dc) => ({
      name,
      shortName: name,
      nodes: nodes.filter((_, n) => n % 3 === dc),
    }));
    const looks = { isPair: false, isCompact: false, hasTitle: false, textScale: 1 };
    const { mode, stage, fixed } = layOutMode(
      { ...size, ...looks, ring, toolbar: 'full', hasClients: random.chance(0.8) },
      { nodeCount: nodes.length, datacenters, angles: random.chance(0.4) ? evenAngles(nodes) : undefined },
    );
    const network = { ...stage, area: stage.network, nodes, groups: [], featured: nodes.slice(0, 3), isCompact: false };
    const cards = [...(fixed ?? layoutNetwork(network)).slots.values()];
    const label = `${mode}, ${nodes.length} nodes, ${size.width}×${size.height}`;

    expect(cards, label).toHaveLength(nodes.length);
    expect(layoutProblems(size, [...cards, ...stage.clientSlots]), label).toEqual([]);
    expect(stage.ring.outer > 0, label).toBe(ringSizeIn(mode) !== 'none');
    if (mode === 'beside' || mode === 'placement')
      expect(Math.min(...cards.map((box) => distanceToBox(box, stage.ring.centre))), label).toBeGreaterThan(
        stage.ring.outer,
      );
    modes.add(mode);
  }
  expect([...modes].sort()).toEqual(['beside', 'network', 'placement', 'regions', 'tokens']);
});
