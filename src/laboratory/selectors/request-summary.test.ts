import { describe, expect, it } from 'vitest';
import { labTime, nodeId, requestId } from '#base/ids.ts';
import type { ReplicaView, RequestView } from '#simulator/trace/views/views.ts';
import { failoverText, replicaRows, verdictOf } from './request-summary';

const [n1, n2, n3, n4] = ['n1', 'n2', 'n3', 'n4'].map(nodeId) as [
  ReturnType<typeof nodeId>,
  ReturnType<typeof nodeId>,
  ReturnType<typeof nodeId>,
  ReturnType<typeof nodeId>,
];

const request = (over: Partial<RequestView>): RequestView => ({
  request: requestId('r1'),
  counted: [],
  op: 'put',
  key: 'cart:alice',
  client: undefined,
  value: undefined,
  given: undefined,
  all: false,
  via: n2,
  handedTo: undefined,
  silent: [],
  coordinator: n2,
  startedAt: labTime(0),
  answeredAt: undefined,
  closedAt: undefined,
  preference: [n2, n4, n3],
  targets: [],
  replicas: [],
  skipped: [],
  refusal: undefined,
  answered: 0,
  needed: 2,
  outcome: 'running',
  reason: undefined,
  siblings: undefined,
  merged: undefined,
  context: [],
  minted: undefined,
  overruledBy: undefined,
  missed: undefined,
  ...over,
});

const primary = (node: typeof n1, over: Partial<ReplicaView> = {}): ReplicaView => ({
  node,
  role: 'primary',
  standsInFor: undefined,
  state: 'waiting',
  ms: undefined,
  replacedBy: undefined,
  refusedFor: undefined,
  found: undefined,
  ...over,
});

const fallback = (node: typeof n1, standsInFor: typeof n1, over: Partial<ReplicaView> = {}): ReplicaView =>
  primary(node, { role: 'fallback', standsInFor, ...over });

describe('request outcome text', () => {
  it('counts the responses so far while pending', () => {
    expect(verdictOf(request({ answered: 1 }))).toEqual({ text: 'waiting · 1 ack (W=2)', tone: 'running' });
  });

  it('does not count responses beyond the quorum', () => {
    expect(verdictOf(request({ outcome: 'ok', answered: 3 })).text).toBe('ok · 2 acks (W=2)');
  });

  it('names PW instead of W when PW determines the acknowledgements needed', () => {
    const missedQuorumVerdict = (quorum: NonNullable<RequestView['quorum']>) =>
      verdictOf(request({ outcome: 'unknown', answered: 1, quorum })).text;
    expect(missedQuorumVerdict({ pw: 'quorum' })).toBe('unknown · 1 ack (PW=2)');
    expect(missedQuorumVerdict({ pw: 1 })).toBe('unknown · 1 ack (W=2)');
  });

  it('reports automatically merged siblings', () => {
    const value = { type: 'json', preview: '{}', sizeBytes: 2, digest: '' } as const;
    const siblings = [1, 2].map((counter) => ({ dot: { actor: 'n1', counter }, value }));
    const getVerdict = request({ op: 'get', outcome: 'ok', answered: 2, siblings, merged: { value } });
    expect(verdictOf(getVerdict)).toEqual({ text: 'ok · merged 2 siblings', tone: 'ok' });
  });

  it('reports a missing key if the merge of its siblings is a deletion', () => {
    const value = { type: 'json', preview: '{}', sizeBytes: 2, digest: '' } as const;
    for (const other of [undefined, value]) {
      const siblings = [value, other].map((each, i) => ({ dot: { actor: 'n1', counter: i + 1 }, value: each }));
      const get = request({ op: 'get', outcome: 'ok', answered: 2, siblings, merged: { value: undefined } });
      expect(verdictOf(get).text).toBe('not found · 2 replies (R=2)');
    }
  });

  it('reports siblings and missing keys', () => {
    const value = { type: 'string', preview: 'x', sizeBytes: 1, digest: '' } as const;
    const sibling = { dot: { actor: 'n1', counter: 1 }, value };
    const got = (siblings: RequestView['siblings']) =>
      verdictOf(request({ op: 'get', outcome: 'ok', answered: 2, siblings })).text;
    expect(got([sibling, sibling])).toBe('2 siblings');
    expect(got([sibling])).toBe('ok · 2 replies (R=2)');
    expect(got([])).toBe('not found · 2 replies (R=2)');
    expect(got([{ dot: sibling.dot, value: undefined }])).toBe('not found · 2 replies (R=2)');
  });

  it('distinguishes unavailable, failed and unknown outcomes', () => {
    expect(
      verdictOf(
        request({
          outcome: 'failed',
          reason: 'unavailable: needs 2 of n1 n2 n4, 1 answered',
          reasonCode: 'unavailable',
        }),
      ).text,
    ).toBe('unavailable');
    expect(verdictOf(request({ outcome: 'failed' })).text).toBe('failed');
    expect(verdictOf(request({ outcome: 'unknown', answered: 1 })).text).toBe('unknown · 1 ack (W=2)');
  });
});

describe('the replica table', () => {
  const rows = (over: Partial<RequestView>) =>
    replicaRows(request(over)).map(({ node, role, text }) => `${node} | ${role} | ${text}`);

  it('lists the home replicas in preference order, then the fallbacks', () => {
    const replicas = [
      primary(n2, { state: 'acknowledged', ms: 4 }),
      fallback(n1, n4, { state: 'acknowledged', ms: 112 }),
      primary(n3),
      primary(n4, { state: 'skipped', replacedBy: n1 }),
    ];
    const skipped = [{ node: n4, because: 'down', since: labTime(0), standIn: n1 } as const];
    expect(rows({ replicas, skipped })).toEqual([
      'n2 | coordinator | ✓ 4 ms',
      'n4 | replica | skipped: down',
      'n3 | replica | waiting…',
      'n1 | hint for n4 | ✓ 112 ms',
    ]);
  });

  it('does not show a hint for a fallback that timed out', () => {
    expect(rows({ replicas: [fallback(n1, n3, { state: 'timed-out' })] })).toEqual([
      'n1 | fallback for n3 | timed out',
    ]);
  });

  it('shows “not found” and no hint for a fallback that lacks the key in a read', () => {
    const replicas = [fallback(n1, n3, { state: 'acknowledged', ms: 9, found: false })];
    expect(rows({ op: 'get', replicas })).toEqual(['n1 | fallback for n3 | ✓ 9 ms, not found']);
  });
});

it('the failover text names the nodes that did not respond and the one that took over', () => {
  const search = { silent: [n1, n3], handedTo: n4, coordinator: undefined };
  expect(failoverText(request(search))).toBe('No response from n1, n3; forwarding to n4.');
  expect(failoverText(request({ ...search, coordinator: n4 }))).toBe('No response from n1, n3, so n4 coordinates.');
  expect(failoverText(request({ ...search, handedTo: n3 }))).toBe('No response from n1, n3.');
});
