import { describe, expect, it } from 'vitest';
import { labTime, nodeId } from '#base/ids.ts';
import type { MemberStatusView } from '#simulator/trace/views/views.ts';
import { describeMembership, membershipCellState } from './membership-text';

const belief = (change: Partial<MemberStatusView> = {}): MemberStatusView => ({
  incarnation: 1,
  heartbeat: 42,
  roseAt: labTime(10_000_000),
  status: 'up',
  statusSince: labTime(0),
  confirmers: [],
  needed: 0,
  ...change,
});
const cellFor = (value: MemberStatusView | undefined, subject = 'n3') =>
  ({ believer: 'n1', subject, belief: value, believerState: 'live', at: 12_400_000 }) as const;

describe('the text of a membership table cell', () => {
  it('shows the heartbeat age of a node that is up', () => {
    expect(describeMembership(cellFor(belief()))).toBe(
      'n1 considers n3 up: heartbeat 42 of incarnation 1 last increased 2.4 s ago.',
    );
  });

  it('shows who confirmed a suspicion and how many confirmations are needed', () => {
    const suspected = belief({
      status: 'suspected',
      statusSince: labTime(12_000_000),
      confirmers: [nodeId('n2')],
      needed: 2,
    });
    expect(describeMembership(cellFor(suspected))).toBe(
      'n1 has suspected n3 for 0.4 s: heartbeat 42 of incarnation 1 last increased 2.4 s ago; n2 confirmed: 1 of 2.',
    );
  });

  it('says whether a node was marked down by confirmation or by gossip', () => {
    const down = belief({ status: 'down', statusSince: labTime(12_000_000) });
    expect(describeMembership(cellFor(down))).toContain('learned by gossip');
    expect(describeMembership(cellFor({ ...down, confirmers: [nodeId('n4')] }))).toContain('n4 confirmed');
  });

  it('has separate states for a node’s own entry and for a peer that it does not know', () => {
    expect(membershipCellState({ believer: 'n1', subject: 'n1', belief: belief() })).toBe('own');
    expect(describeMembership(cellFor(belief(), 'n1'))).toBe('n1 itself: heartbeat 42 of incarnation 1.');
    expect(membershipCellState(cellFor(undefined))).toBe('unknown');
  });

  it('notes that a dead observer shows its last known view', () => {
    expect(describeMembership({ ...cellFor(belief()), believerState: 'dead' })).toContain('is not running');
  });
});
