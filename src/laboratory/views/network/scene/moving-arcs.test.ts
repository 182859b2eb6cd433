import { describe, expect, it } from 'vitest';
import { labTime, nodeId } from '#base/ids.ts';
import { describeKeyMovement, movedKeyFraction } from '#laboratory/selectors/ring-change-summary.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import { defaultSettings } from '#simulator/lab/settings/validate-settings.ts';
import { TURN } from '../../picture/geometry/ring-geometry';
import { arcsMovedByRingChange, arcsWithChangedOwner, showsRingChange } from './moving-arcs';

const token = (turns: number, node: string) => ({
  token: BigInt.asIntN(64, BigInt(Math.round(turns * 1000)) * ((1n << 64n) / 1000n) - (1n << 63n)),
  node: nodeId(node),
});
const settings = defaultSettings();
const member = { id: nodeId('n6'), capacity: 1, rack: undefined };
const add = { kind: 'add', member } as const;

describe('ranges moved by a ring change', () => {
  it('end at each new token and move from their previous owner to the new node (rule 5)', () => {
    const before = [token(0.25, 'n1'), token(0.75, 'n2')];
    const moves = arcsWithChangedOwner(before, [...before.slice(0, 1), token(0.5, 'n3'), ...before.slice(1)]);
    expect(moves).toHaveLength(1);
    expect(moves[0]).toMatchObject({ from: 'n2', to: 'n3' });
    expect(moves[0]?.start).toBeCloseTo(0.25 * TURN, 2);
    expect(moves[0]?.end).toBeCloseTo(0.5 * TURN, 2);
    expect(arcsWithChangedOwner(before, before)).toEqual([]);
    expect(arcsWithChangedOwner([], before)).toEqual([]);
  });

  it('go only to the added node, and their share of the ring matches the share of keys moved (rule 5)', () => {
    const before = ringOf(settings);
    const after = ringOf(settings, [add]);
    const moves = arcsMovedByRingChange(before, after);
    expect(new Set(moves.map(({ to }) => to))).toEqual(new Set(['n6']));
    const share = moves.reduce((sum, { start, end }) => sum + (end - start), 0) / TURN;
    expect(share).toBeGreaterThan(0.08);
    expect(share).toBeLessThan(0.3);
    expect(movedKeyFraction(before, after)).toBeCloseTo(share, 1);
  });

  it('are reported as a share of keys, alongside the share that modulo placement would move (rule 5)', () => {
    expect(describeKeyMovement(settings, [], add)).toMatch(
      /^(1|2)\d\s% of the keys change owner; modulo would move [78]\d\s%\.$/,
    );
    const modulo = { ...settings, placement: 'modulo' } as const;
    expect(describeKeyMovement(modulo, [], add)).toMatch(
      /^[78]\d\s% of the keys .*: modulo placement moves nearly all keys\.$/,
    );
    expect(arcsMovedByRingChange(ringOf(modulo), ringOf(modulo, [add]))).toEqual([]);
  });
});

it('shows a finished ring change with its total and during the clean-up, but not long after it', () => {
  const total = { topic: 'ring', kind: 'ring-changed', at: labTime(1_000_000) } as const;
  expect(showsRingChange(total, 1_500_000)).toBe(true);
  expect(showsRingChange(total, 20_000_000)).toBe(false);
  expect(showsRingChange({ ...total, kind: 'key-handed-off' }, 1_500_000)).toBe(true);
});
