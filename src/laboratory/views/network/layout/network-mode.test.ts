import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { pick, randomStream } from '#base/random.ts';
import { distanceToBox } from '../../picture/geometry/label-placement';
import { evenAngles } from '../../picture/geometry/ring-geometry';
import { layoutProblems } from '../../picture/testing/layout-problems';
import { layoutNetwork } from './network-layout';
import { hasRing, layOutMode } from './network-mode';

it('no mode clips or overlaps its cards, or puts one on the hash ring', { tags: 'long' }, () => {
  const random = randomStream(1, 'ring modes');
  const modes = new Set<string>();

  for (let i = 0; i < 400; i++) {
    const size = { width: random.integer(390, 1700), height: random.integer(440, 900) };
    const ring = pick(random, ['none', 'large'] as const);
    const nodes = Array.from({ length: random.integer(3, 13) }, (_, n) => nodeId(`n${n + 1}`));
    const datacenters = (random.chance(0.3) ? ['us', 'eu', 'asia'] : []).map((name, dc) => ({
      name,
      shortName: name,
      nodes: nodes.filter((_, n) => n % 3 === dc),
    }));
    const looks = { isPair: false, isCompact: false, hasTitle: false, textScale: 1 };
    const { mode, stage, fixed } = layOutMode(
      { ...size, ...looks, ring, toolbar: 'full', hasClients: random.chance(0.8) },
      { nodes, datacenters, angles: random.chance(0.4) ? evenAngles(nodes) : undefined },
    );
    const network = { ...stage, area: stage.network, nodes, groups: [], isCompact: false };
    const cards = [...(fixed ?? layoutNetwork(network)).slots.values()];
    const label = `${mode}, ${nodes.length} nodes, ${size.width}×${size.height}`;

    expect(cards, label).toHaveLength(nodes.length);
    expect(layoutProblems(size, [...cards, ...stage.clientSlots]), label).toEqual([]);
    expect(stage.ring.outer > 0, label).toBe(hasRing(mode));
    if (mode === 'placement')
      expect(Math.min(...cards.map((box) => distanceToBox(box, stage.ring.centre))), label).toBeGreaterThan(
        stage.ring.outer,
      );
    modes.add(mode);
  }
  expect([...modes].sort()).toEqual(['network', 'placement', 'regions', 'tokens']);
});

it.each([
  { width: 489, height: 198, toolbar: 'none' },
  { width: 396, height: 183, toolbar: 'none' },
  { width: 390, height: 230, toolbar: 'full' },
] as const)('a stage of $width×$height has a card for each of five nodes, in any partition', (size) => {
  const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'].map(nodeId);
  const looks = { isPair: false, isCompact: false, hasTitle: false, textScale: 1, hasClients: true };

  for (const cut of [0, 1, 2]) {
    const members = cut === 0 ? [] : [nodes.slice(0, cut), nodes.slice(cut)];
    const sides = members.map((own, i) => ({ name: `Side ${i}`, shortName: `${i}`, nodes: own }));
    const { stage } = layOutMode({ ...size, ...looks, ring: 'none' }, { nodes, datacenters: [], angles: undefined });
    const network = layoutNetwork({
      ...stage,
      area: stage.network,
      nodes,
      groups: sides,
      hasDocks: true,
      isPartition: cut > 0,
      isCompact: false,
    });

    expect(network.card).toBeDefined();
    expect(layoutProblems(size, [...network.slots.values()])).toEqual([]);
  }
});
