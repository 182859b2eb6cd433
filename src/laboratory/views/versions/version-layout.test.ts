import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { keyStateOf } from '#simulator/trace/facts/replicas.ts';
import { layoutGraph, layoutVersionsThatFit, MERGE } from './version-layout';
import { mergedClock } from './version-text';

describe('the version graph layout', () => {
  it('places descendants after ancestors, with no box on another box or on an edge', async () => {
    await fc.assert(
      fc.property(fc.array(fc.array(fc.nat(30), { maxLength: 3 }), { maxLength: 14 }), (picks) => {
        const nodes = picks.map((list, i) => ({ id: `${i}`, parents: i === 0 ? [] : list.map((n) => `${n % i}`) }));
        const leaves = nodes.filter(({ id }) => nodes.every(({ parents }) => !parents.includes(id)));
        const { cells } = layoutGraph(nodes, new Set(leaves.map(({ id }) => id)));
        const boxesAt = (rank: number, track: number) =>
          [...cells.values()].filter((cell) => cell.rank === rank && Math.abs(cell.track - track) < 1).length;
        for (const { id, parents } of nodes) {
          const { rank, track } = cells.get(id) ?? { rank: -1, track: -1 };
          expect(boxesAt(rank, track)).toBe(1);
          for (const parent of parents) {
            const from = cells.get(parent)?.rank ?? rank;
            expect(from).toBeLessThan(rank);
            for (let between = from + 1; between < rank; between++) expect(boxesAt(between, track)).toBe(0);
          }
        }
        expect(new Set(leaves.map(({ id }) => cells.get(id)?.rank)).size).toBeLessThan(2);
      }),
    );
  });

  it('leaves two siblings of different generations in their rank when a version replaces them', () => {
    const siblings = [
      { id: 'D1', parents: [] },
      { id: 'D2', parents: ['D1'] },
      { id: 'D3', parents: [] },
    ];
    const before = layoutGraph([...siblings, { id: MERGE, parents: ['D2', 'D3'] }], new Set(['D2', 'D3'])).cells;
    const after = layoutGraph([...siblings, { id: 'D4', parents: ['D2', 'D3'] }], new Set(['D4'])).cells;
    expect([...after.values()]).toEqual([...before.values()]);
  });

  it('prioritises the compared versions, then the newest siblings, then recent history if space is short', async () => {
    const lab = await create({ nodes: 3 }, { seed: 1 });
    const labels = (pinned: number) => {
      const { key, siblings } = keyStateOf(lab.trace.latest(), 'k');
      const all = [...(key?.versions.values() ?? [])];
      const { versions, cells } = layoutVersionsThatFit(all, siblings, all.slice(0, pinned), { ranks: 3, tracks: 3 });
      return [...versions.map(({ label }) => label), ...(cells.has(MERGE) ? [MERGE] : [])].join(' ');
    };
    for (let i = 0; i < 10; i++) await lab.client('phone').put('k', i);
    expect([labels(0), labels(1)]).toEqual(['D8 D9 D10', 'D1 D8 D9 D10']);
    for (let i = 0; i < 30; i++) await lab.put('k', i);
    expect(labels(0)).toBe('D38 D39 D40 merge');
    await lab.close();
  });
});

it('mergedClock takes the maximum of each actor’s counters', () => {
  const clock = (actor: string, counter: number) => [{ actor, counter, timeMs: 0 }];
  expect(mergedClock([clock('n1', 2), clock('n2', 5), clock('n1', 3)])).toEqual([...clock('n1', 3), ...clock('n2', 5)]);
});
