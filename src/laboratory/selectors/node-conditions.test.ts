import { describe, expect, it } from 'vitest';
import { labTime, type NodeId, nodeId } from '#base/ids.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { clockAndDiskLabels, diskFullText, diskLatencyText, ringRole } from './node-conditions';

const member = (id: string) => ({ id: nodeId(id), capacity: 1, rack: undefined });
const ring = (over: Partial<ClusterView['ring']> = {}): Pick<ClusterView, 'ring'> => ({
  ring: { members: ['n1', 'n2', 'n3'].map(member), joining: [] as NodeId[], queue: [], ...over } as ClusterView['ring'],
});

describe('node condition text', () => {
  it('describes clock skew and disk latency', () => {
    const clock = { offsetMs: -2000, driftPpm: 50, setAt: labTime(0) };
    const disk = { minMs: 20, maxMs: 24 };
    expect(clockAndDiskLabels({ clock, disk })).toEqual(['clock −2 s, 50 ppm fast', 'disk 20–24 ms']);
    expect(clockAndDiskLabels({ clock: undefined, disk: undefined })).toEqual([]);
    expect(diskLatencyText({ minMs: 1, maxMs: 1 })).toBe('1 ms');
  });

  it('explains that a node with a full disk is read-only', () => {
    expect(diskFullText({ reason: 'Free disk space.', since: labTime(1_500_000) })).toBe(
      'full since 1.500 s: serves reads but rejects writes until space is freed. Free disk space.',
    );
  });

  it('identifies joining and leaving nodes in active, queued and completed ring changes (rule 32)', () => {
    expect(ringRole(ring(), nodeId('n1'))).toBe('member');
    expect(ringRole(ring({ joining: [nodeId('n4')] }), nodeId('n4'))).toBe('joining');
    expect(ringRole(ring({ change: { kind: 'remove', node: nodeId('n1') } }), nodeId('n1'))).toBe('leaving');
    const replace = { kind: 'replace', node: nodeId('n2'), member: member('n5') } as const;
    expect(ringRole(ring({ queue: [replace] }), nodeId('n2'))).toBe('leaving');
    expect(ringRole(ring(), nodeId('n9'))).toBe('handing off');
  });
});
