// Resuming a cluster whose snapshot is missing or older than its disks.
import { describe, expect, it } from 'vitest';
import { labTime, nodeId } from '#base/ids.ts';
import type { RingChange } from '#store/protocol/ring/configuration.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import type { DiskSummary } from '../../wire/executor';
import { newHostSnapshot } from './cluster-snapshot';
import { defaultSnapshot, inferSettings, reconcileSnapshot } from './resume';

const SETTINGS = settingsFrom({ nodes: 3 });
const SNAPSHOT = {
  ...defaultSnapshot(SETTINGS),
  at: labTime(1000),
  hosts: SETTINGS.nodes.map(({ id }) => ({ ...newHostSnapshot(id), incarnation: 4, hasStored: true })),
};

const disk = (node: string, more: Partial<DiskSummary> = {}): DiskSummary => ({
  node: nodeId(node),
  incarnation: 1,
  ring: undefined,
  proposals: [],
  reach: undefined,
  ...more,
});

const member = (id: string) => ({ id: nodeId(id), capacity: 1, rack: undefined });
const add = (id: string): RingChange => ({ kind: 'add', member: member(id) });
const remove = (id: string): RingChange => ({ kind: 'remove', node: nodeId(id) });
const ringOf = (epoch: number, changes: readonly RingChange[], queue: readonly RingChange[] = []) => ({
  term: 0,
  epoch,
  claimant: nodeId('n2'),
  changes,
  joint: undefined,
  queue,
});

const hostsOf = ({ hosts }: ReturnType<typeof reconcileSnapshot>) =>
  hosts.map(({ node, state, incarnation }) => `${node} ${state} ${incarnation}`);

describe('reconciling a snapshot with the disks', () => {
  it('resumes at the latest lab time recorded on any disk, with each node’s highest known incarnation', () => {
    const reach = { session: 3, start: 1, from: labTime(4990), until: labTime(5000), events: 0, commands: 9, flips: 0 };
    const resumed = reconcileSnapshot(
      SETTINGS,
      SNAPSHOT,
      [disk('n1', { incarnation: 7, reach }), disk('n2'), disk('n3')],
      undefined,
    );
    expect(resumed).toMatchObject({ at: 5000, session: 3 });
    expect(hostsOf(resumed)).toEqual(['n1 up 7', 'n2 up 4', 'n3 up 4']);
  });

  it('includes all members of the newest ring on any disk, and all joining nodes', () => {
    const disks = [
      disk('n1', { ring: ringOf(2, [add('n4')]) }),
      disk('n2', { ring: ringOf(5, [add('n4')], [add('n5')]) }),
      disk('n3'),
      disk('n4'),
    ];
    const resumed = reconcileSnapshot(SETTINGS, SNAPSHOT, disks, undefined);
    expect(hostsOf(resumed)).toEqual(['n1 up 4', 'n2 up 4', 'n3 up 4', 'n4 up 1', 'n5 up 0']);
    expect(resumed.ring).toMatchObject({ epoch: 5, claimant: 'n2' });
    expect(resumed.hosts[3]?.joining).toEqual({ seed: 'n2', change: add('n4') });
    expect(resumed.asked).toEqual([add('n4'), add('n5')]);
  });

  it('drops a requested node removal that no disk has recorded', () => {
    const standing = { ...SNAPSHOT, asked: [add('n4'), remove('n1'), remove('n2')] };
    const resumed = reconcileSnapshot(SETTINGS, standing, [disk('n1', { proposals: [remove('n2')] })], undefined);
    expect(resumed.asked).toEqual([add('n4'), remove('n2')]);
  });

  it("marks a removed node as 'left' if it has no disk to hand off data from", () => {
    const ring = ringOf(9, [add('n4'), remove('n1'), remove('n4'), remove('n3')]);
    const resumed = reconcileSnapshot(SETTINGS, SNAPSHOT, [disk('n2', { ring }), disk('n3')], undefined);
    expect(hostsOf(resumed)).toEqual(['n1 left 4', 'n2 up 4', 'n3 up 4']);
  });

  it('uses the given default incarnation for a node whose disk is missing or records no incarnation', () => {
    const resumed = reconcileSnapshot(
      SETTINGS,
      SNAPSHOT,
      [disk('n1'), disk('n2', { incarnation: undefined })],
      1_800_000_000,
    );
    expect(hostsOf(resumed)).toEqual(['n1 up 4', 'n2 up 1800000000', 'n3 up 1800000000']);
  });
});

describe('resuming a cluster from its disks alone', () => {
  it('infers the cluster’s original nodes in numeric order, including those that have since left', () => {
    const ring = ringOf(3, [add('n12'), { kind: 'replace', node: nodeId('n2'), member: member('n13') }]);
    const disks = [disk('n10', { ring }), disk('n9'), disk('n1'), disk('n12'), disk('n13')];
    const settings = inferSettings(disks, settingsFrom({}));
    expect(settings.nodes.map(({ id }) => id)).toEqual(['n1', 'n2', 'n9', 'n10']);
    const resumed = reconcileSnapshot(settings, defaultSnapshot(settings), disks, 99);
    expect(hostsOf(resumed)).toEqual(['n1 up 1', 'n2 left 0', 'n9 up 1', 'n10 up 1', 'n12 up 1', 'n13 up 1']);
  });

  it('caps N, R and W at the number of nodes', () => {
    expect(inferSettings([disk('n1'), disk('n2')], settingsFrom({}))).toMatchObject({ n: 2, r: 2, w: 2 });
  });
});
