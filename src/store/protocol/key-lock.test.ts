// Operations on a key wait in a bounded lock queue (rule 12). When a slow disk lets the queue fill up, further
// operations are rejected and the rejection is traced.
import { expect, it } from 'vitest';
import { labTime, nodeId, requestId } from '#base/ids.ts';
import type { Message } from './messages';
import type { Output } from './outputs';
import { encodeHint, encodeSet, hintKey } from './records';
import { settingsFrom } from './settings';
import { freshNode } from './testing/fresh-node';
import { EMPTY_SET } from './versions/version-set';

const LIMIT = 1000;

it('a node rejects operations on a key whose lock queue is full, and notifies the requester (rule 12)', () => {
  const node = freshNode('n3');
  node.start(labTime(0));
  const take = (message: Message): Output[] =>
    node.step({ kind: 'Message', from: nodeId('n2'), message }, labTime(1), 0);
  const copy = { kind: 'RepairReplica', key: 'k', set: EMPTY_SET } as const;
  const kinds = (outputs: readonly Output[]) => outputs.map(({ kind }) => kind);
  expect(kinds(take(copy))).toEqual(['Read']); // this read never completes
  for (let i = 0; i < LIMIT; i++) expect(take(copy)).toEqual([]);
  const overloaded = { kind: 'Event', event: { kind: 'KeyOverloaded', key: 'k', limit: LIMIT } };
  expect(take(copy)).toEqual([overloaded]);
  expect(take({ ...copy, key: 'other' })).toMatchObject([{ kind: 'Read' }]);

  const request = requestId('r1');
  const hint: Message = {
    kind: 'ReplicatePut',
    request,
    key: 'k',
    ring: undefined,
    set: EMPTY_SET,
    hintFor: nodeId('n1'),
  };
  expect(take(hint)).toEqual([{ kind: 'Send', to: 'n2', message: { kind: 'RefuseHint', request, key: 'k' } }]);

  const write: Message = { kind: 'CoordinateWrite', request, key: 'k', value: undefined, context: [] };
  const outputs = take(write);
  expect(outputs).not.toContainEqual(overloaded); // only the first rejection is traced
  expect(outputs.flatMap((output) => (output.kind === 'Send' ? [output.message] : []))).toContainEqual(
    expect.objectContaining({
      kind: 'ReportWrite',
      outcome: 'failed',
      reason: expect.objectContaining({ code: 'key-overloaded', args: [expect.any(String), 'k', 1000] }),
    }),
  );
});

it('anti-entropy skips a key whose lock queue is full (rules 12, 30)', () => {
  const node = freshNode('n3');
  node.start(labTime(0));
  const take = (message: Message): Output[] =>
    node.step({ kind: 'Message', from: nodeId('n2'), message }, labTime(1), 0);
  for (let i = 0; i <= LIMIT; i++) take({ kind: 'RepairReplica', key: 'k', set: EMPTY_SET });
  const begun = node.step({ kind: 'Timer', timer: { kind: 'AntiEntropyTick', number: 1 } }, labTime(2), 0);
  const asked = begun.find((output) => output.kind === 'Send');
  if (asked?.kind !== 'Send' || asked.message.kind !== 'CompareMerkle')
    throw new Error('a round begins with a question');
  const { round, step } = asked.message;
  const entries = [{ key: 'k', set: EMPTY_SET }];
  const answer = { kind: 'ReturnCopies', round, step, entries, repaired: 0, left: [] } as const;
  const outputs = node.step({ kind: 'Message', from: asked.to, message: answer }, labTime(3), 0);
  expect(outputs.at(-1)).toMatchObject({ kind: 'SetTimer', timer: { kind: 'AntiEntropyTick', number: 2 } });
});

it('once a key’s full lock queue drains, the node reports how many operations it rejected (rule 12)', () => {
  const node = freshNode('n3');
  node.start(labTime(0));
  const copy: Message = { kind: 'RepairReplica', key: 'k', set: EMPTY_SET };
  const take = (): Output[] => node.step({ kind: 'Message', from: nodeId('n2'), message: copy }, labTime(1), 0);
  let pending = take();
  for (let i = 0; i < LIMIT + 3; i++) take();
  const events: unknown[] = [];
  while (pending.length > 0) {
    pending = pending.flatMap((output) => {
      if (output.kind === 'Event') events.push(output.event);
      if (output.kind !== 'Read' && output.kind !== 'Write') return [];
      const result =
        output.kind === 'Read' ? ({ kind: 'Read', values: [undefined] } as const) : ({ kind: 'Written' } as const);
      return node.step({ kind: 'StorageDone', op: output.op, result }, labTime(2), 0);
    });
  }
  expect(events).toEqual([{ kind: 'KeyOverloadEnded', key: 'k', refused: 3 }]);
});

it.each<[what: string, hintFor: string | undefined, found: Uint8Array | undefined, answer: Message['kind']]>([
  ['that changes nothing', undefined, encodeSet(EMPTY_SET), 'AcknowledgePut'],
  ['that is rejected', 'n1', undefined, 'RefuseHint'],
])('a put %s releases the key’s lock for the next put (rule 12)', (_, hintFor, found, answer) => {
  const hint = { key: hintKey(nodeId('n1'), 'other'), value: encodeHint({ storedAtMs: 0, set: EMPTY_SET }) };
  const node = freshNode('n3', { settings: settingsFrom({ hintLimit: 1 }), recovered: [hint] });
  node.start(labTime(0));
  const put = (request: string): Output[] => {
    const owner = hintFor === undefined ? undefined : nodeId(hintFor);
    const asked = { request: requestId(request), key: 'k', ring: undefined, set: EMPTY_SET, hintFor: owner };
    return node.step(
      { kind: 'Message', from: nodeId('n2'), message: { kind: 'ReplicatePut', ...asked } },
      labTime(1),
      0,
    );
  };
  const [first] = put('r1');
  if (first?.kind !== 'Read') throw new Error('a put begins with a read');
  expect(put('r2')).toEqual([]);
  const outputs = node.step(
    { kind: 'StorageDone', op: first.op, result: { kind: 'Read', values: [found] } },
    labTime(2),
    0,
  );
  expect(outputs).toContainEqual({ kind: 'Read', op: first.op + 1, keys: first.keys });
  expect(outputs).toContainEqual(expect.objectContaining({ message: expect.objectContaining({ kind: answer }) }));
});
