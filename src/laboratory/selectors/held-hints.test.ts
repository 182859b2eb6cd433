import { describe, expect, it } from 'vitest';
import { labTime, nodeId } from '#base/ids.ts';
import { defaultSettings } from '#simulator/lab/settings/validate-settings.ts';
import type { HintsView, HintView } from '#simulator/trace/views/views.ts';
import { attemptsText, describePendingHints, hintAge, hintsHeldBy } from './held-hints';

const hint = (holder: string, owner: string, key = 'k', over: Partial<HintView> = {}): HintView => ({
  holder: nodeId(holder),
  owner: nodeId(owner),
  key,
  holds: [],
  storedAt: labTime(1_000_000),
  sentAttempts: 0,
  ...over,
});
const view = (...hints: HintView[]): HintsView => ({
  held: new Map(hints.map((each, i) => [String(i), each])),
  delivered: 0,
  expired: 0,
  refused: 0,
});

describe('hint descriptions', () => {
  it('name the nodes that hold hints for a recipient (rule 26)', () => {
    expect(describePendingHints(view(hint('n4', 'n3')), nodeId('n3'))).toBe('1 hint is pending for n3 at n4');
    expect(describePendingHints(view(hint('n4', 'n3'), hint('n5', 'n3'), hint('n5', 'n3')), nodeId('n3'))).toBe(
      '3 hints are pending for n3: 2 at n5, 1 at n4',
    );
    expect(describePendingHints(view(hint('n4', 'n3')), nodeId('n4'))).toBeUndefined();
    expect(hintsHeldBy(view(hint('n4', 'n3'), hint('n5', 'n3')), nodeId('n5'))).toHaveLength(1);
  });

  it('show a hint’s age, and its expiry after the hint window or a shorter tombstone grace period (rule 26)', () => {
    const settings = { ...defaultSettings(), hintWindowMs: 10_000 };
    expect(hintAge(hint('n4', 'n3'), 4_500_000, settings)).toEqual({ age: '3.5 s', expiresIn: 'expires in 6.5 s' });
    expect(hintAge(hint('n4', 'n3'), 12_000_000, settings).expiresIn).toBe(
      'expired: dropped once enough home replicas have the write',
    );
    const kept = hint('n4', 'n3', 'k', { kept: { primaries: [nodeId('n1')], needed: 2 } });
    expect(hintAge(kept, 12_000_000, settings).expiresIn).toBe(
      'expired, but kept: 1 of 2 required home replicas confirmed the write',
    );
    expect(hintAge(hint('n4', 'n3'), 2_000_000, { ...settings, tombstoneGraceMs: 3000 }).expiresIn).toBe(
      'expires in 2.0 s',
    );
    expect(attemptsText(hint('n4', 'n3', 'k', { sentAttempts: 2 }))).toBe('2 delivery attempts');
  });
});
