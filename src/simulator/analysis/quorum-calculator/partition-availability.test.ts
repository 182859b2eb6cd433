import { describe, expect, it } from 'vitest';
import type { NodeId } from '#base/ids.ts';
import { type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import { ringOf } from '../../lab/settings/ring-queries';
import { predictAvailability } from './partition-availability';

function predictPartition(given: SettingsInput, apart: readonly string[]) {
  const settings = settingsFrom(given);
  const nodes = settings.nodes.map(({ id }) => id);
  const cut = nodes.flatMap((from) =>
    nodes.filter((to) => apart.includes(from) !== apart.includes(to)).map((to) => `${from}>${to}`),
  );
  return predictAvailability(settings, ringOf(settings), { down: new Set<NodeId>(), cut: new Set(cut) }, ['cart']);
}

describe('predictAvailability', () => {
  it('allows requests in cp mode only on the side with a majority of a key’s replicas', () => {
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

  it('allows writes to every key on both sides in ap mode if each side has W nodes', () => {
    expect(predictPartition({}, ['n1', 'n2']).writtenApart).toBeCloseTo(1);
    expect(predictPartition({}, ['n1']).writtenApart).toBe(0);
  });

  it('treats indirectly connected nodes as one side', () => {
    const settings = settingsFrom({ nodes: 3 });
    const faults = { down: new Set<NodeId>(), cut: new Set(['n1>n2', 'n2>n1']) };
    const { sides } = predictAvailability(settings, ringOf(settings), faults, []);
    expect(sides.map(({ nodes }) => nodes)).toEqual([['n1', 'n2', 'n3']]);
  });
});
