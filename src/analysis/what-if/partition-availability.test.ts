import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../base/ids';
import { ringOf } from '../../lab/settings/ring-queries';
import { type SettingsInput, settingsFrom } from '../../protocol/settings';
import { predictAvailability } from './partition-availability';

function predictPartition(given: SettingsInput, apart: readonly string[]) {
  const settings = settingsFrom(given);
  const nodes = settings.nodes.map(({ id }) => id);
  const cut = nodes.flatMap((from) =>
    nodes.filter((to) => apart.includes(from) !== apart.includes(to)).map((to) => `${from}>${to}`),
  );
  return predictAvailability(settings, ringOf(settings), { down: new Set<NodeId>(), cut: new Set(cut) }, ['cart']);
}

describe('availability on each side of a partition', () => {
  it('lets only the side with a majority of a key’s replicas serve requests in cp mode', () => {
    const { sides, writtenApart } = predictPartition({ consistency: 'cp' }, ['n1', 'n2']);
    expect(sides.map(({ nodes }) => nodes.length)).toEqual([3, 2]);
    expect(writtenApart).toBe(0);
    for (const { groups } of sides) {
      for (const { replicasHere, put, get } of groups) {
        const expected = replicasHere >= 2 ? 'all' : 'none';
        expect([put.through, get.through]).toEqual([expected, expected]);
      }
      expect(groups.reduce((sum, { share }) => sum + share, 0)).toBeCloseTo(1);
      expect(groups.flatMap(({ keys }) => keys)).toEqual(['cart']);
    }
  });

  it('reports that in ap mode both sides can write every key if each has W nodes', () => {
    expect(predictPartition({}, ['n1', 'n2']).writtenApart).toBeCloseTo(1);
    expect(predictPartition({}, ['n1']).writtenApart).toBe(0);
  });

  it('keeps indirectly connected nodes on the same side', () => {
    const settings = settingsFrom({ nodes: 3 });
    const faults = { down: new Set<NodeId>(), cut: new Set(['n1>n2', 'n2>n1']) };
    const { sides } = predictAvailability(settings, ringOf(settings), faults, []);
    expect(sides.map(({ nodes }) => nodes)).toEqual([['n1', 'n2', 'n3']]);
  });
});
