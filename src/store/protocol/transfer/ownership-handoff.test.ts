// A node deletes a key that it no longer owns only after every owner has acknowledged it and has not restarted since
// (rule 32).
import { expect, it } from 'vitest';
import { type NodeId, nodeId } from '#base/ids.ts';
import { dataKey, encodeSet } from '../records';
import { createLeavingNode, type LeavingNode, OWNERS, RING_AFTER_REMOVAL } from '../testing/leaving-node';
import type { VersionSet } from '../versions/version-set';
import { EMPTY_SET } from '../versions/version-set';

const set: VersionSet = { ...EMPTY_SET, clock: [{ actor: 'n1', counter: 1, timeMs: 1 }] };
const copy = { key: dataKey('k'), value: encodeSet(set) };

const leavingNode = (): LeavingNode =>
  createLeavingNode([copy], ({ kind }) =>
    kind === 'Scan'
      ? { kind: 'Scanned', records: [copy], next: undefined, damage: [] }
      : { kind: 'Read', values: [copy.value] },
  );

const acknowledge = ({ take }: LeavingNode, owner: NodeId, ms: number, incarnation = 1): void =>
  take(owner, { kind: 'AcknowledgeHandOff', ring: RING_AFTER_REMOVAL, key: 'k', clock: set.clock, incarnation }, ms);

const sentTo = ({ outputs }: LeavingNode): string[] =>
  outputs.flatMap((output) => (output.kind === 'Send' && output.message.kind === 'HandOffKey' ? [output.to] : []));

const isDeleted = ({ outputs }: LeavingNode): boolean =>
  outputs.some((output) => output.kind === 'Event' && output.event.kind === 'KeyHandedOff');

it('a leaving node deletes a key that it no longer owns once all owners have acknowledged it', () => {
  const node = leavingNode();
  for (const ms of [500, 1000]) node.tick(ms);
  expect(sentTo(node).sort()).toEqual([...OWNERS]);
  for (const owner of OWNERS) acknowledge(node, owner, 1010);
  expect(isDeleted(node)).toBe(true);
});

it('a leaving node keeps and resends a handed-off key if an owner restarts after acknowledging it', () => {
  const node = leavingNode();
  for (const ms of [500, 1000]) node.tick(ms);
  const [first, wiped, last] = OWNERS as [NodeId, NodeId, NodeId];
  acknowledge(node, first, 1010);
  acknowledge(node, wiped, 1010);
  const row = { node: nodeId(wiped), incarnation: 2, heartbeat: 1, down: false };
  node.take(first, { kind: 'Gossip', table: [row], ring: RING_AFTER_REMOVAL }, 1020);
  acknowledge(node, last, 1030);
  expect(isDeleted(node)).toBe(false);
  node.tick(2000);
  expect(sentTo(node).filter((to) => to === wiped)).toHaveLength(2);
  acknowledge(node, wiped, 2010, 2);
  expect(isDeleted(node)).toBe(true);
  expect(sentTo(node).filter((to) => to !== wiped)).toHaveLength(2);
});

it('a leaving node hands off all its keys even if there are more than it can track at once (rule 32)', () => {
  const disk = new Map(
    Array.from({ length: 600 }, (_, i): [string, Uint8Array] => [dataKey(String(1000 + i)), copy.value]),
  );
  const node = createLeavingNode([], (command) => {
    if (command.kind === 'Read') return { kind: 'Read', values: command.keys.map((key) => disk.get(key)) };
    if (command.kind !== 'Scan') throw new Error(`Unexpected ${command.kind}`);
    const behind = [...disk].filter(([key]) => key > command.after).map(([key, value]) => ({ key, value }));
    const records = behind.slice(0, command.count);
    const next = records.length === behind.length ? undefined : records.at(-1)?.key;
    return { kind: 'Scanned', records, next, damage: [] };
  });
  let seen = 0;
  const hasLeft = (): boolean => node.outputs.some(({ kind }) => kind === 'Leave');
  for (let ms = 1000; ms < 1_000_000 && !hasLeft(); ms += 1000) {
    node.tick(ms);
    for (; seen < node.outputs.length; seen++) {
      const output = node.outputs[seen];
      if (output?.kind === 'Write')
        for (const { key, value } of output.batch) if (value === undefined) disk.delete(key);
      if (output?.kind !== 'Send' || output.message.kind !== 'HandOffKey') continue;
      const { key } = output.message;
      node.take(
        output.to,
        { kind: 'AcknowledgeHandOff', ring: RING_AFTER_REMOVAL, key, clock: set.clock, incarnation: 1 },
        ms,
      );
    }
  }
  expect(hasLeft()).toBe(true);
  expect(disk.size).toBe(0);
  const handedOff = node.outputs.filter((output) => output.kind === 'Event' && output.event.kind === 'KeyHandedOff');
  expect(handedOff).toHaveLength(600);
});
