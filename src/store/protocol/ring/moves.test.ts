// Rule 5: how much data a ring change moves.

import { describe, expect, it } from 'vitest';
import { type NodeId, nodeId } from '#base/ids.ts';
import { describeReason, type Reason } from '#base/reasons.ts';
import { type SettingsInput, settingsFrom } from '../settings';
import type { RingChange } from './configuration';
import { membersAfter, nodeShortageError, ringChangeError } from './configuration';
import { type Moves, movesBetween } from './moves';
import { createRing, ownedShares, type Ring } from './ring';

const PLACEMENTS = ['modulo', 'consistent-hash', 'virtual-nodes', 'equal-partitions'] as const;
const MOVING_RANGES = ['consistent-hash', 'virtual-nodes', 'equal-partitions'] as const;

const member = (id: string, capacity = 1) => ({ id: nodeId(id), capacity, rack: undefined });
const add = (id: string, capacity = 1): RingChange => ({ kind: 'add', member: member(id, capacity) });
const remove = (id: string): RingChange => ({ kind: 'remove', node: nodeId(id) });
const replace = (old: string, id: string, capacity = 1): RingChange => ({
  kind: 'replace',
  node: nodeId(old),
  member: member(id, capacity),
});

function change(config: SettingsInput, changes: readonly RingChange[]): { before: Ring; after: Ring; moves: Moves } {
  const settings = settingsFrom(config);
  const before = createRing(settings, changes.slice(0, -1));
  const after = createRing(settings, changes);
  return { before, after, moves: movesBetween(before, after, settings.n) };
}

const newOwners = ({ gains }: Moves): NodeId[] => [...gains.keys()];
const keys = Array.from({ length: 2000 }, (_, i) => `key ${i}`);

describe.each(PLACEMENTS)('with %s placement', (placement) => {
  it('movesBetween reports the same data movement as a key-by-key comparison of the two rings (rule 5)', () => {
    const { before, after, moves } = change({ nodes: 6, placement }, [add('x')]);
    const seen = new Map<NodeId, number>();
    let moved = 0;
    for (const key of keys) {
      const had = before.preference(before.tokenOf(key), 3);
      const has = after.preference(after.tokenOf(key), 3);
      if (had[0] !== has[0]) moved += 1 / keys.length;
      for (const node of has) {
        if (had.includes(node)) continue;
        seen.set(node, (seen.get(node) ?? 0) + 1 / keys.length);
        expect(moves.gains.get(node)?.from.some((list) => list.every((one) => had.includes(one)))).toBe(true);
      }
    }
    expect(Math.abs(moved - moves.ownedShare)).toBeLessThan(0.04);
    for (const [node, { share }] of moves.gains) expect(Math.abs((seen.get(node) ?? 0) - share)).toBeLessThan(0.04);
  });

  it('the preference list is a prefix of the extended preference list (rule 4)', () => {
    const nodes = ['a', 'a', 'a', 'b', 'c', 'c'].map((rack, i) => ({ id: `n${i + 1}`, rack }));
    const ring = createRing(settingsFrom({ nodes, placement }));
    const first = keys.slice(0, 200).map((key) => ring.preference(ring.tokenOf(key), 4));
    const walks = keys.slice(0, 200).map((key) => ring.walk(ring.tokenOf(key)).slice(0, 4));
    expect(first).toEqual(walks);
  });
});

describe('when the ring’s members change (rule 5)', () => {
  it.each(MOVING_RANGES)('%s placement moves data only to a joining node or from a leaving node', (placement) => {
    const joined = change({ nodes: 6, placement }, [add('x')]);
    expect(newOwners(joined.moves)).toEqual(['x']);
    const left = change({ nodes: 7, placement }, [remove('n3')]);
    for (const key of keys) {
      const had = left.before.preference(left.before.tokenOf(key), 3);
      const has = left.after.preference(left.after.tokenOf(key), 3);
      if (!had.includes(nodeId('n3'))) expect(has).toEqual(had);
      else if (had[0] !== 'n3') expect(has[0]).toBe(had[0]);
    }
  });

  it.each(PLACEMENTS)(
    '%s placement gives a replacement of equal capacity exactly the old node’s ranges',
    (placement) => {
      const { before, after, moves } = change({ nodes: 5, placement }, [replace('n2', 'x')]);
      expect(newOwners(moves)).toEqual(['x']);
      const renamed = before.tokens.map(({ token, node }) => ({ token, node: node === 'n2' ? 'x' : node }));
      expect(after.tokens).toEqual(renamed);
    },
  );

  it('modulo placement moves nearly all keys, even between the existing nodes', () => {
    const { moves } = change({ nodes: 6, placement: 'modulo' }, [add('x')]);
    expect(moves.ownedShare).toBeGreaterThan(0.85);
    expect(newOwners(moves)).toHaveLength(7);
  });
});

describe('equal-partitions placement (rule 6)', () => {
  it('keeps each node’s share proportional to its capacity after joins, removals and replacements', () => {
    const settings = settingsFrom({ nodes: 4, placement: 'equal-partitions', partitions: 128 });
    const changes = [add('a', 2), remove('n2'), replace('n3', 'b', 3), add('c'), remove('a'), replace('b', 'd')];
    changes.forEach((_, i) => {
      const done = changes.slice(0, i + 1);
      const members = membersAfter(settings.nodes, done);
      const units = members.reduce((sum, { capacity }) => sum + capacity, 0);
      const shares = ownedShares(createRing(settings, done));
      expect([...shares.keys()]).toEqual(members.map(({ id }) => id));
      for (const { id, capacity } of members) {
        const partitions = Math.round((shares.get(id) ?? 0) * 128);
        expect(Math.abs(partitions - (capacity * 128) / units)).toBeLessThanOrEqual(capacity + 1);
      }
    });
  });
});

describe('an invalid ring change (rule 33)', () => {
  const settings = settingsFrom({ nodes: 3 });

  const textOf = (reason: Reason | undefined) => reason && describeReason(reason);

  it('is rejected with a reason', () => {
    expect(textOf(ringChangeError(settings, [], add('n1')))).toMatch(/the name n1 has been used/);
    expect(textOf(ringChangeError(settings, [add('x'), remove('x')], add('x')))).toMatch(/the name x has been used/);
    expect(textOf(ringChangeError(settings, [], remove('x')))).toBe(
      'x is not a member of the ring, or is already leaving it',
    );
    expect(textOf(nodeShortageError(settings, [], remove('n1')))).toBe(
      'without n1 there are 2 nodes for N=3 replicas: add a node first',
    );
    expect(nodeShortageError(settings, [add('x')], remove('n1'))).toBeUndefined();
    const few = settingsFrom({ nodes: 3, placement: 'equal-partitions', partitions: 4 });
    expect(textOf(ringChangeError(few, [], add('x', 2)))).toMatch(
      /partitions is 4 but the capacities would add up to 5/,
    );
    const hash = settingsFrom({ nodes: 3, placement: 'consistent-hash' });
    expect(textOf(ringChangeError(hash, [], add('x', 2)))).toMatch(/one token, whatever its capacity/);
    const many = Array.from({ length: 1000 }, (_, i) => add(`x${i}`));
    expect(textOf(ringChangeError(settings, many, add('last')))).toMatch(/has had 1000 ring changes/);
  });
});
