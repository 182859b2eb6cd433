// Pins the description of every event kind, so that wording changes show up in review.
import { describe, expect, it } from 'vitest';
import type { EventBody, LabEvent } from '../events/event';
import { classOf, EVENT_KINDS, severityOf } from '../events/event-class';
import { type Example, key, request, token } from '../testing/examples/example';
import { GOSSIP_EXAMPLES } from '../testing/examples/gossip-examples';
import { LAB_EXAMPLES } from '../testing/examples/lab-examples';
import { LOAD_EXAMPLES } from '../testing/examples/load-examples';
import { REPLICA_EXAMPLES } from '../testing/examples/replica-examples';
import { REQUEST_EXAMPLES } from '../testing/examples/request-examples';
import { RING_EXAMPLES } from '../testing/examples/ring-examples';
import { STORAGE_EXAMPLES } from '../testing/examples/storage-examples';
import { answered, node, TraceBuilder, value } from '../testing/trace-builder';
import { describeEvent } from './describe-event';

const event = (source: string, body: EventBody, atMs = 4000): LabEvent => {
  const [built] = new TraceBuilder().at(atMs).by(source, body).events;
  if (built === undefined) throw new Error('the builder builds one event');
  return built;
};

const EXAMPLES: readonly Example[] = [
  ...REQUEST_EXAMPLES,
  ...REPLICA_EXAMPLES,
  ...GOSSIP_EXAMPLES,
  ...STORAGE_EXAMPLES,
  ...LAB_EXAMPLES,
  ...LOAD_EXAMPLES,
  ...RING_EXAMPLES,
];

describe('describeEvent', () => {
  it.each(EXAMPLES.map(([source, body, message]) => [message, event(source, body)] as const))(
    'returns: %s',
    (message, one) => {
      expect(describeEvent(one)).toBe(message);
    },
  );

  it('is tested with an example of every event kind', () => {
    const kinds = EXAMPLES.map(([, body]) => body.kind);
    expect([...new Set(kinds)].sort()).toEqual([...EVENT_KINDS].sort());
  });

  it('truncates a long value without otherwise altering it', () => {
    const body: EventBody = {
      kind: 'RequestReceived',
      request,
      op: 'put',
      key,
      token,
      value: value(`<b>${'x'.repeat(300)}`),
      context: undefined,
    };
    const message = describeEvent(event('n1', body));
    expect(message).toContain('“<b>xxx');
    expect(message).toMatch(/…” #\S+/);
    expect(message.length).toBeLessThan(120);
  });
});

describe('event classification', () => {
  it('treats heartbeats and messages as noise, and faults and failed requests as warnings', () => {
    const kinds = EXAMPLES.map(([source, body]) => event(source, body));
    const noise = new Set(kinds.filter((one) => severityOf(one) === 'noise').map((one) => one.kind));
    expect([...noise]).toEqual([
      'UtilisationReported',
      'AntiEntropyStarted',
      'MerkleLevelCompared',
      'HeartbeatRaised',
      'MembershipMerged',
      'LogAppended',
      'ReadServed',
      'MessageSent',
      'MessageDelivered',
      'LoadCounted',
    ]);
    expect(severityOf(event('n1', answered(4, key)))).toBe('plain');
    expect(severityOf(event('n1', answered(4, key, { outcome: 'unknown' })))).toBe('warning');
    expect(classOf(event('lab', { kind: 'NodeKilled', subject: node('n5') }))).toBe('fault');
  });
});
