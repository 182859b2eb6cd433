// Tests the rebuilding of lost replicas one message at a time, on both the receiving and the sending node.

import { describe, expect, it } from 'vitest';
import { labTime, nodeId, usFromMs } from '#base/ids.ts';
import { reasonFields, reasonFor } from '#base/reasons.ts';
import type { Message } from '../messages';
import type { ProtocolNode } from '../node';
import type { Output } from '../outputs';
import { encodeSet } from '../records';
import { initialConfiguration } from '../ring/configuration';
import { settingsFrom } from '../settings';
import { freshNode } from '../testing/fresh-node';
import { EMPTY_SET } from '../versions/version-set';
import type { SendCopies, StreamCopies } from './repair-messages';

const settings = settingsFrom({ nodes: 3, consistency: 'cp', antiEntropy: false });
const MAX_WAITING = 1000;

interface Asked {
  readonly to: string;
  readonly message: StreamCopies;
}

function start(self: string, incarnation: number): ProtocolNode {
  const node = freshNode(self, { settings, incarnation });
  node.start(labTime(0));
  return node;
}

const take = (node: ProtocolNode, from: string, message: Message, ms: number): Output[] =>
  node.step({ kind: 'Message', from: nodeId(from), message }, labTime(usFromMs(ms)), ms);

const sent = <K extends Message['kind']>(outputs: readonly Output[], kind: K): { to: string; message: Message }[] =>
  outputs.flatMap((output) => (output.kind === 'Send' && output.message.kind === kind ? [output] : []));

describe('when a cp node rebuilds its lost replicas (rule 18)', () => {
  it('it requests a batch again if it could not store a key because that key’s lock queue was full', () => {
    const node = start('n1', 2);
    const tick = (ms: number) => node.step({ kind: 'Timer', timer: { kind: 'GossipTick' } }, labTime(usFromMs(ms)), ms);
    const asked = sent(tick(2000), 'StreamCopies');
    expect(asked.map(({ to }) => to)).toEqual(['n2', 'n3']);
    for (let i = 0; i <= MAX_WAITING; i++) take(node, 'n3', { kind: 'RepairReplica', key: 'k', set: EMPTY_SET }, 2001);
    const { rebuilding } = (asked[0] as Asked).message;
    const records = [{ key: 'k', set: EMPTY_SET }];
    const batch = { kind: 'SendCopies', rebuilding, after: '', records, next: undefined } as const;
    const outputs = take(
      node,
      'n2',
      { ...batch, isIncomplete: false, counterFloor: 0, purges: [] } satisfies SendCopies,
      2002,
    );
    expect(outputs).toEqual([{ kind: 'Event', event: { kind: 'KeyOverloaded', key: 'k', limit: MAX_WAITING } }]);
    expect(sent(tick(3000), 'StreamCopies').map(({ to }) => to)).toEqual(['n2', 'n3']);
  });

  it('the sending node drops a batch if the ring’s members changed while it was reading that batch', () => {
    const node = start('n2', 1);
    const ring = initialConfiguration(settings);
    const question = { kind: 'StreamCopies', rebuilding: '2.1', ring, changes: 0, after: '' } as const;
    const answerAfter = (meanwhile: readonly Message[]): number => {
      const [scan] = take(node, 'n3', question, 10);
      expect(scan).toMatchObject({ kind: 'Scan' });
      for (const message of meanwhile) take(node, 'n1', message, 11);
      const op = scan !== undefined && 'op' in scan ? scan.op : 0;
      const result = { kind: 'Scanned', records: [], next: undefined, damage: [] } as const;
      return sent(node.step({ kind: 'StorageDone', op, result }, labTime(usFromMs(12)), 12), 'SendCopies').length;
    };
    expect(answerAfter([])).toBe(1);
    const removed = { kind: 'remove', node: nodeId('n1') } as const;
    expect(answerAfter([{ kind: 'AdoptRing', ring: { ...ring, epoch: 1 } }])).toBe(1); // same members
    expect(answerAfter([{ kind: 'AdoptRing', ring: { ...ring, epoch: 2, changes: [removed] } }])).toBe(0);
  });

  it('it keeps its progress if a new ring version does not change its ranges', () => {
    const node = start('n1', 2);
    const tick = (ms: number) => node.step({ kind: 'Timer', timer: { kind: 'GossipTick' } }, labTime(usFromMs(ms)), ms);
    const asked = sent(tick(2000), 'StreamCopies');
    const { rebuilding } = (asked[0] as Asked).message;
    take(node, 'n2', { kind: 'AdoptRing', ring: { ...initialConfiguration(settings), term: 5 } }, 2001);
    const batch = {
      kind: 'SendCopies',
      rebuilding,
      after: '',
      records: [],
      next: 'k',
      isIncomplete: false,
      counterFloor: 0,
      purges: [],
    };
    const [next] = sent(take(node, 'n2', batch as SendCopies, 2002), 'StreamCopies');
    expect(next).toMatchObject({ to: 'n2', message: { rebuilding, ring: { term: 5 }, after: 'k' } });
    expect(sent(tick(3000), 'StreamCopies').map(({ message }) => (message as StreamCopies).rebuilding)).toEqual([
      rebuilding,
      rebuilding,
    ]);
  });

  it('the sending node skips a damaged block, sends the readable keys and reports its own data loss (rule 37)', () => {
    const node = start('n2', 1);
    const ring = initialConfiguration(settings);
    const question = { kind: 'StreamCopies', rebuilding: '2.1', ring, changes: 0, after: 'k' } as const;
    const answer = (ms: number): Output[] => {
      const [scan] = take(node, 'n3', question, ms);
      const op = scan !== undefined && 'op' in scan ? scan.op : 0;
      const records = [{ key: 'd/m', value: encodeSet(EMPTY_SET) }];
      const result = { kind: 'Scanned', records, next: 'd/m', damage: [reasonFor('block-checksum')] } as const;
      return node.step({ kind: 'StorageDone', op, result }, labTime(usFromMs(ms)), ms);
    };
    const eventsOf = (outputs: readonly Output[]) =>
      outputs.flatMap((output) => (output.kind === 'Event' ? [output.event] : []));
    const first = answer(10);
    expect(eventsOf(first)).toEqual([
      { kind: 'RecordUnreadable', key: 'k', what: 'copy-behind', ...reasonFields(reasonFor('block-checksum')) },
      { kind: 'CopiesForgotten', because: 'unreadable' },
    ]);
    expect(sent(first, 'SendCopies')).toMatchObject([
      { to: 'n3', message: { records: [{ key: 'm' }], next: 'm', isIncomplete: true } },
    ]);
    expect(eventsOf(answer(20))).toEqual([]); // each damaged block is reported once
  });
});
