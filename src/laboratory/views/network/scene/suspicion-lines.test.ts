import { describe, expect, it } from 'vitest';
import { labTime, type NodeId, nodeId } from '#base/ids.ts';
import type { ClusterView, MemberStatusView } from '#simulator/trace/views/views.ts';
import { layoutNetwork } from '../layout/network-layout';
import { suspicionLines } from './suspicion-lines';

const AREA = { x: 0, y: 0, width: 1200, height: 800 };
const names = (count: number): readonly NodeId[] => Array.from({ length: count }, (_, i) => nodeId(`n${i + 1}`));
const belief = (status: MemberStatusView['status']): MemberStatusView => ({
  incarnation: 1,
  heartbeat: 1,
  roseAt: labTime(0),
  status,
  statusSince: labTime(0),
  confirmers: [],
  needed: 0,
});
type Suspicions = readonly (readonly [believer: string, subject: string, status: MemberStatusView['status']])[];

function linesOf(suspicions: Suspicions, focus?: string, count = 5, dead = '') {
  const nodes = names(count);
  const boxes = layoutNetwork({
    area: AREA,
    nodes,
    groups: [],
    fontPx: 15,
    isLargeType: false,
    shape: 'plain',
    isCompact: false,
  }).slots;
  const membership = new Map<NodeId, Map<NodeId, MemberStatusView>>();
  for (const [believer, subject, status] of suspicions) {
    const row = membership.get(nodeId(believer)) ?? new Map<NodeId, MemberStatusView>();
    membership.set(nodeId(believer), row.set(nodeId(subject), belief(status)));
  }
  const states = new Map(nodes.map((node) => [node, { state: node === dead ? 'dead' : 'live' }]));
  const view = { membership, nodes: states } as unknown as Pick<ClusterView, 'membership' | 'nodes'>;
  const lines = suspicionLines(boxes, view, focus === undefined ? undefined : nodeId(focus));
  return lines.map(({ believer, subject, kind }) => `${believer}>${subject} ${kind}`);
}

describe('suspicion lines on the ring', () => {
  it('show every unresolved suspicion, but show “marked down” only for the focused node', () => {
    const suspicions: Suspicions = [
      ['n1', 'n3', 'suspected'],
      ['n2', 'n3', 'up'],
      ['n4', 'n3', 'down'],
      ['n4', 'n5', 'down'],
    ];
    expect(linesOf(suspicions)).toEqual(['n1>n3 suspected']);
    expect(linesOf(suspicions, 'n3')).toEqual(['n1>n3 suspected', 'n4>n3 down']);
  });

  it('omit suspicions held by dead nodes, and show only those of the focused node when there are too many', () => {
    expect(linesOf([['n1', 'n3', 'suspected']], undefined, 5, 'n1')).toEqual([]);
    const all: Suspicions = names(12).flatMap((a) => ['n1', 'n2', 'n3'].map((b) => [a, b, 'suspected'] as const));
    expect(linesOf(all, undefined, 12)).toEqual([]);
    expect(linesOf(all, 'n2', 12)).toHaveLength(11);
  });
});
