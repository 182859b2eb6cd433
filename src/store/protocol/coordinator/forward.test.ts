import { describe, expect, it } from 'vitest';
import { labTime, nodeId, requestId } from '#base/ids.ts';
import { reasonFor } from '#base/reasons.ts';
import type { Input } from '../inputs';
import type { Output } from '../outputs';
import { freshNode } from '../testing/fresh-node';
import { valueFrom } from '../value';
import type { Outcome } from './outcome';

// The preference list of cart:alice is n1, n3, n4, so n2 is not a home replica.
const request = requestId('r1');
const put: Input = {
  kind: 'Client',
  request: { request, op: 'put', key: 'cart:alice', value: valueFrom('v'), context: undefined },
};

const silence = (replica: string): Input => ({
  kind: 'Timer',
  timer: { kind: 'ReplicaTimeout', request, replica: nodeId(replica) },
});

const report = (from: string, outcome: Outcome): Input => ({
  kind: 'Message',
  from: nodeId(from),
  message: {
    kind: 'ReportWrite',
    request,
    outcome,
    reason: reasonFor('error', 'unavailable'),
    siblings: undefined,
    context: [],
    replicas: [],
    closed: true,
  },
});

function play(inputs: readonly Input[], gapUs = 100_000): Output[] {
  const node = freshNode('n2');
  node.start(labTime(0));
  return inputs.flatMap((input, i) => node.step(input, labTime(gapUs * i), (gapUs * i) / 1000));
}

const sentTo = (outputs: readonly Output[]): string[] =>
  outputs.flatMap((output) => (output.kind === 'Send' && output.message.kind === 'CoordinateWrite' ? [output.to] : []));
const outcomes = (outputs: readonly Output[]): string[] =>
  outputs.flatMap((output) => (output.kind === 'Reply' ? [output.reply.outcome] : []));

describe('a forwarded write (rules 7, 17)', () => {
  it('goes to the next node in the extended preference list if the first does not accept it', () => {
    expect(sentTo(play([put, silence('n1'), silence('n3')]))).toEqual(['n1', 'n3', 'n4']);
  });

  it('is not forwarded to another node on a timeout once the first node has accepted it', () => {
    const accepted: Input = { kind: 'Message', from: nodeId('n1'), message: { kind: 'AcceptWrite', request } };
    expect(sentTo(play([put, accepted, silence('n1')]))).toEqual(['n1']);
  });
});

describe('the response to a forwarded write (rule 17)', () => {
  it('counts a home replica and its fallback as one acknowledgement', () => {
    const copy = (node: string, standsInFor?: string) => ({
      node: nodeId(node),
      role: standsInFor === undefined ? ('primary' as const) : ('fallback' as const),
      standsInFor: standsInFor === undefined ? undefined : nodeId(standsInFor),
      state: 'acknowledged' as const,
    });
    const done = report('n1', 'ok');
    if (done.kind !== 'Message' || done.message.kind !== 'ReportWrite') throw new Error('broken test');
    const replicas = [copy('n1'), copy('n3'), copy('n5', 'n3')];
    const outputs = play([put, { ...done, message: { ...done.message, replicas } }]);
    const answers = outputs.flatMap((output) =>
      output.kind === 'Event' && output.event.kind === 'RequestAnswered' ? [output.event.answered] : [],
    );
    expect(answers).toEqual([2]);
  });
});

describe('a node that forwards a write (rule 16)', () => {
  it("reports 'failed' if the only node that received the write rejected it", () => {
    expect(outcomes(play([put, report('n1', 'failed')]))).toEqual(['failed']);
  });

  it("reports 'unknown', not 'failed', if a node that it tried earlier never responded", () => {
    expect(outcomes(play([put, silence('n1'), report('n3', 'failed')]))).toEqual(['unknown']);
  });
});

describe('a node at its limit of open requests (rules 7, 20)', () => {
  it('rejects a forwarded write immediately', () => {
    const forwardedWrite = (i: number): Input => ({
      kind: 'Message',
      from: nodeId('n1'),
      message: {
        kind: 'CoordinateWrite',
        request: requestId(`r${i}`),
        key: `key ${i}`,
        value: valueFrom('v'),
        context: [],
      },
    });
    const outputs = play(
      Array.from({ length: 1001 }, (_, i) => forwardedWrite(i)),
      0,
    );
    const reports = outputs.flatMap((output) =>
      output.kind === 'Send' && output.message.kind === 'ReportWrite' ? [output.message] : [],
    );
    expect(reports).toHaveLength(1);
    expect(reports[0]).toMatchObject({ request: 'r1000', outcome: 'failed', closed: true });
    expect(reports[0]?.reason).toEqual(reasonFor('overloaded', 'n2', 1000));
  });
});
