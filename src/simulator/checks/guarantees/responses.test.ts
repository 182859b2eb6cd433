// Passing and failing traces for the checks on responses and acknowledgements (rules 16, 17, 20, 26, 34).
import { describe, expect, it } from 'vitest';
import { labTime } from '#base/ids.ts';
import type { EventBody } from '../../trace/events/event';
import {
  answered,
  clock,
  msg,
  node,
  nodes,
  put,
  req,
  sibling,
  stored,
  type TraceBuilder,
  value,
} from '../../trace/testing/trace-builder';
import { opened, violationMessages, violationsIn } from '../testing/run-check';
import { checkDurableBeforeResponse } from './durable-before-answer';
import { checkQuorumAccounting } from './quorum-accounting';
import { checkMonotonicReads, checkReadYourWrites } from './session-guarantees';

const A = sibling('n1:1', 'a');

/** Builds a trace in which request r1 puts `a` through n1, and the nodes in `holders` store it. */
const written = (holders = ''): TraceBuilder => {
  const trace = put(opened(), { request: 1, at: 'n1', key: 'k', text: 'a', dot: 'n1:1', clock: 'n1:1' });
  for (const holder of nodes(holders).filter((name) => name !== '')) trace.by(holder, stored('k', 'n1:1', [A]));
  return trace;
};

const hintFor = (owner: string): EventBody => ({
  kind: 'HintStored',
  key: 'k',
  owner: node(owner),
  siblings: [A],
  held: 1,
});

const asked = (request: number, op: 'put' | 'get' | 'delete'): EventBody => ({
  kind: 'RequestReceived',
  request: req(request),
  op,
  key: 'k',
  token: '0',
  value: op === 'put' ? value('v') : undefined,
  context: undefined,
});

describe('checkQuorumAccounting (rules 16, 17, 20)', () => {
  it('passes a write acknowledged by two replicas, or by one replica and a fallback', () => {
    expect(violationMessages(written('n2').by('n1', answered(1, 'k')), checkQuorumAccounting)).toEqual([]);
    expect(
      violationMessages(written().by('n5', hintFor('n3')).by('n1', answered(1, 'k')), checkQuorumAccounting),
    ).toEqual([]);
  });

  it("catches an 'ok' write whose quorum is too small, counts a replica twice or includes an unrelated node", () => {
    expect(violationsIn(written().at(6).by('n1', answered(1, 'k')), checkQuorumAccounting)).toEqual([
      {
        at: 6000,
        node: 'n1',
        key: 'k',
        message: 'put r1 of k returned ok, but it was durable for only 1 of W=2 home replicas (n1)',
      },
    ]);
    const twice = written().by('n5', hintFor('n1')).by('n1', answered(1, 'k'));
    expect(violationMessages(twice, checkQuorumAccounting)).toHaveLength(1);
    expect(violationMessages(written('n4').by('n1', answered(1, 'k')), checkQuorumAccounting)).toHaveLength(1);
  });

  it("catches an 'ok' response sent before W replicas had stored the write", () => {
    const late = written()
      .by('n1', answered(1, 'k'))
      .by('n2', stored('k', 'n1:1', [A]));
    expect(violationMessages(late, checkQuorumAccounting)).toHaveLength(1);
  });

  it("catches a write that is reported as 'failed' but creates a version, before or after the response", () => {
    expect(
      violationMessages(written().by('n1', answered(1, 'k', { outcome: 'failed' })), checkQuorumAccounting),
    ).toEqual(['put r1 of k returned failed, meaning nothing was stored, but n1:1 was created for it']);
    const first = opened()
      .by('n1', asked(1, 'put'))
      .by('n1', answered(1, 'k', { outcome: 'failed' }));
    put(first, { request: 1, at: 'n2', key: 'k', text: 'a', dot: 'n2:1', clock: 'n2:1' });
    expect(violationMessages(first, checkQuorumAccounting)).toEqual([
      'n2:1 of k was created for r1, which was reported as failed with nothing stored',
    ]);
    const refused = opened()
      .by('n1', asked(1, 'put'))
      .by('n1', answered(1, 'k', { outcome: 'failed' }));
    expect(violationMessages(refused, checkQuorumAccounting)).toEqual([]);
  });

  const read = (replicas: string): TraceBuilder => {
    const trace = opened()
      .by('n1', asked(2, 'get'))
      .by('n1', {
        kind: 'CoordinationStarted',
        request: req(2),
        op: 'get',
        key: 'k',
        token: '0',
        needed: 2,
        preference: nodes('n1 n2 n3'),
        targets: [
          { node: node('n1'), standsInFor: undefined },
          { node: node('n2'), standsInFor: undefined },
          { node: node('n5'), standsInFor: node('n3') },
        ],
      });
    trace.by('n1', {
      kind: 'ReplicaTimedOut',
      request: req(2),
      replica: node('n2'),
      afterUs: 100_000,
      replacement: node('n4'),
    });
    for (const replica of nodes(replicas)) {
      trace.by('n1', {
        kind: 'ReplicaAnswered',
        request: req(2),
        replica,
        answered: 2,
        needed: 2,
        found: true,
      });
    }
    return trace.by('n1', answered(2, 'k', { op: 'get' }));
  };

  it('counts the read responses of a home replica and of its fallback as one', () => {
    expect(violationMessages(read('n1 n5'), checkQuorumAccounting)).toEqual([]);
    expect(violationMessages(read('n4 n5'), checkQuorumAccounting)).toEqual([]);
    expect(violationMessages(read('n4 n2'), checkQuorumAccounting)).toEqual([
      'get r2 of k returned ok, but only 1 of R=2 replicas had answered (n2)',
    ]);
  });
});

describe('checkDurableBeforeResponse (rules 26, 34)', () => {
  const acknowledge: EventBody = {
    kind: 'MessageSent',
    id: msg('m1'),
    to: node('n1'),
    type: 'AcknowledgePut',
    due: labTime(0),
    key: 'k',
    request: req(1),
    copyOf: undefined,
  };

  it('passes an acknowledgement sent after the write is stored on a replica or in a hint', () => {
    expect(violationMessages(written('n2').by('n2', acknowledge), checkDurableBeforeResponse)).toEqual([]);
    expect(
      violationMessages(written().by('n5', hintFor('n3')).by('n5', acknowledge), checkDurableBeforeResponse),
    ).toEqual([]);
  });

  it('catches an acknowledgement sent before the write is stored, or after its disk was lost', () => {
    const early = written()
      .at(3)
      .by('n2', acknowledge)
      .by('n2', stored('k', 'n1:1', [A]));
    expect(violationsIn(early, checkDurableBeforeResponse)).toEqual([
      { at: 3000, node: 'n2', key: 'k', message: 'n2 acknowledged r1 of k to n1 before it held n1:1' },
    ]);
    const wiped = written('n2')
      .by('lab', { kind: 'DiskWiped', subject: node('n2') })
      .by('n2', acknowledge);
    expect(violationMessages(wiped, checkDurableBeforeResponse)).toHaveLength(1);
  });

  it('under last-write-wins, lets a node acknowledge a write if the node holds a version with a later timestamp', () => {
    // n5 acknowledges the write n1:1 while its hint holds only n1:3. `second` and `third` are the timestamps of n1:2
    // and n1:3, two concurrent writes that both replace n1:1.
    const times = (second: number, third: number): TraceBuilder => {
      const trace = opened({ conflicts: 'last-write-wins' });
      const at = { at: 'n1', key: 'k', text: 'a', clock: 'n1:3' };
      put(trace, { ...at, request: 1, dot: 'n1:1', writtenMs: 10 });
      put(trace, { ...at, request: 2, dot: 'n1:2', writtenMs: second, context: 'n1:1' });
      put(trace, { ...at, request: 3, dot: 'n1:3', writtenMs: third, context: 'n1:1' });
      const hint = { ...hintFor('n3'), siblings: [sibling('n1:3', 'a')] } as EventBody;
      return trace.by('n5', hint).by('n5', acknowledge);
    };
    expect(violationMessages(times(20, 30), checkDurableBeforeResponse)).toEqual([]);
    // Here the stored n1:3 has an older timestamp than the acknowledged n1:1, as if the clock had gone back.
    expect(violationMessages(times(20, 5), checkDurableBeforeResponse)).toHaveLength(1);
  });

  describe('under last-write-wins, a write that a node neither holds nor stores', () => {
    const write = { at: 'n1', key: 'k', text: 'a', clock: 'n1:2' };
    const late = { ...write, request: 1, dot: 'n1:1', writtenMs: 10 };
    const purge = (because: 'confirmed' | 'grace-only', key = 'k'): EventBody => ({
      kind: 'TombstoneReaped',
      key,
      dots: [sibling('n1:2', 'a').dot],
      because,
    });
    const withTombstone = (writtenMs: number): TraceBuilder => {
      const trace = opened({ conflicts: 'last-write-wins' });
      put(trace, { ...write, request: 2, dot: 'n1:2', writtenMs });
      return trace;
    };
    const violationsAfter = (purged: EventBody, tombstoneMs: number) => {
      const trace = withTombstone(tombstoneMs);
      put(trace, late);
      trace.by('n5', hintFor('n3')).by('n2', purged).by('n2', acknowledge);
      trace.by('n5', { kind: 'HintDeleted', key: 'k', owner: node('n3'), held: 0 });
      return violationMessages(trace, checkDurableBeforeResponse);
    };

    it('may be acknowledged, and its hint deleted, once a confirmed purge has deleted it', () => {
      expect(violationsAfter(purge('confirmed'), 20)).toEqual([]);
    });

    it('is caught if it is newer than the tombstone, or the purge left no record of its key', () => {
      expect(violationsAfter(purge('confirmed'), 5)).toHaveLength(2);
      expect(violationsAfter(purge('grace-only'), 20)).toHaveLength(2);
      expect(violationsAfter(purge('confirmed', 'other'), 20)).toHaveLength(2);
    });

    it('is caught if a node with a slow clock made it after the purge', () => {
      const trace = withTombstone(20).by('n2', purge('confirmed'));
      put(trace, late);
      expect(violationMessages(trace.by('n2', acknowledge), checkDurableBeforeResponse)).toHaveLength(1);
    });
  });

  it('catches a hint that is deleted before its owner has stored the write', () => {
    const gone: EventBody = { kind: 'HintDeleted', key: 'k', owner: node('n3'), held: 0 };
    const delivered = written()
      .by('n5', hintFor('n3'))
      .by('n3', stored('k', 'n1:1', [A], 'hint-delivery'))
      .by('n5', gone);
    expect(violationMessages(delivered, checkDurableBeforeResponse)).toEqual([]);
    expect(violationMessages(written().by('n5', hintFor('n3')).by('n5', gone), checkDurableBeforeResponse)).toEqual([
      'n5 deleted its hint of k for n3, although n3 never stored n1:1',
    ]);
  });
});

describe('the session guarantee checks (rule 17)', () => {
  const get = (trace: TraceBuilder, request: number, via: string, context: string, siblings = [A]): TraceBuilder =>
    trace
      .by(via, asked(request, 'get'))
      .by(via, answered(request, 'k', { op: 'get', context: clock(context), siblings }));

  it('checkMonotonicReads passes if each client’s reads are monotonic, even if another client reads older data', () => {
    expect(violationMessages(get(get(written(), 2, 'n1', 'n1:1'), 3, 'n1', 'n1:1 n2:1'), checkMonotonicReads)).toEqual(
      [],
    );
    expect(violationMessages(get(get(written(), 2, 'n1', 'n1:1'), 3, 'n2', '', []), checkMonotonicReads)).toEqual([]);
  });

  it('checkMonotonicReads catches a read that returns older data than the same client’s previous read', () => {
    const falling = get(get(written(), 2, 'n1', 'n1:1').at(5), 3, 'n1', '', []);
    expect(violationsIn(falling, checkMonotonicReads)).toEqual([
      {
        at: 5000,
        node: 'n1',
        key: 'k',
        message: 'get r3 of k through n1 misses n1:1, which its client had already read or written in get r2',
      },
    ]);
  });

  it('in cp mode, checkMonotonicReads compares the versions that reads return, not their contexts (rule 18)', () => {
    const older = sibling('n1:1', 'a');
    const newer = sibling('n2:2', 'b');
    const cp = (): TraceBuilder => opened({ consistency: 'cp' });
    const rising = get(get(cp(), 2, 'n1', 'n1:1', [older]), 3, 'n1', 'n2:2', [newer]);
    expect(violationMessages(rising, checkMonotonicReads)).toEqual([]);
    const falling = get(get(cp(), 2, 'n1', 'n1:1 n2:2', [newer]), 3, 'n1', 'n1:1 n2:2', [older]);
    expect(violationMessages(falling, checkMonotonicReads)).toHaveLength(1);
  });

  it('checkMonotonicReads ignores reads that overlap in time', () => {
    const beside = written().by('n1', asked(3, 'get'));
    get(beside, 2, 'n1', 'n1:1').by('n1', answered(3, 'k', { op: 'get', siblings: [] }));
    expect(violationMessages(beside, checkMonotonicReads)).toEqual([]);
  });

  it('checkReadYourWrites passes a read that includes the client’s write, and catches one that misses it', () => {
    const acknowledgedWrite = (): TraceBuilder => written('n2').by('n1', answered(1, 'k'));
    expect(violationMessages(get(acknowledgedWrite(), 2, 'n1', 'n1:1'), checkReadYourWrites)).toEqual([]);
    expect(violationMessages(get(acknowledgedWrite(), 2, 'n3', '', []), checkReadYourWrites)).toEqual([]);
    expect(violationMessages(get(acknowledgedWrite(), 2, 'n1', '', []), checkReadYourWrites)).toEqual([
      'get r2 of k through n1 misses n1:1, which its client had already read or written in put r1',
    ]);
  });
});
