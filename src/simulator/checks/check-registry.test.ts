// Tests which checks are mandatory for a run ('must') and which are only informational ('report').
import { describe, expect, it } from 'vitest';
import type { LabEvent, Settings } from '../trace/events/event';
import { answered, node, nodes, put, received, req } from '../trace/testing/trace-builder';
import { checkRun, failedVerdicts } from './check-registry';
import { opened } from './testing/run-check';
import { MAX_VIOLATIONS } from './trace-model/verdict';

const mustHold = (events: readonly LabEvent[]): readonly string[] =>
  checkRun(events).flatMap(({ check, kind }) => (kind === 'must' ? [check] : []));
const reported = (events: readonly LabEvent[]): readonly string[] =>
  checkRun(events).flatMap(({ check, kind, because }) => (kind === 'report' ? [`${check}: ${because}`] : []));

describe('checkRun', () => {
  it('requires every check in ap mode except linearizability and the session guarantees', () => {
    expect(mustHold(opened().events)).toEqual([
      'acknowledged-writes-kept',
      'acknowledged-writes-present',
      'availability',
      'causal-maxima',
      'client-durability',
      'contexts-shown',
      'convergence',
      'counters-unique',
      'durable-before-answer',
      'gossip-sanity',
      'handed-off-everywhere',
      'hint-accounting',
      'merkle-agreement',
      'phantom-values',
      'put-replaces-covered',
      'quorum-accounting',
      'resurrection',
      'ring-agreement',
    ]);
    expect(reported(opened().events)).toEqual([
      "linearizability: 'ap' does not guarantee it",
      "monotonic-reads: 'ap' does not guarantee it",
      "read-your-writes: 'ap' does not guarantee it",
    ]);
  });

  it.each<[string, Partial<Settings>, string[]]>([
    [
      'in cp mode, requires linearizability and the session guarantees',
      { consistency: 'cp' },
      [
        'client-durability: a cp register keeps only its newest version',
        'contexts-shown: a cp register keeps only its newest version',
        'convergence: a register read contacts only a majority, and replicas are not compared automatically: antiEntropy is off',
      ],
    ],
    [
      'with plain vector clocks, does not require the checks that depend on dots',
      { versioning: 'plain' },
      [
        'causal-maxima: plain vector clocks cannot tell which sibling a context covers',
        "linearizability: 'ap' does not guarantee it",
        "monotonic-reads: 'ap' does not guarantee it",
        "read-your-writes: 'ap' does not guarantee it",
        'resurrection: plain vector clocks cannot tell which sibling a context covers',
      ],
    ],
  ])('%s', (_what, settings, expected) => {
    expect(reported(opened(settings).events)).toEqual(expected);
  });

  it('does not require convergence while faults are active or repair is off', () => {
    const cut = opened()
      .by('lab', { kind: 'NodeKilled', subject: node('n1') })
      .by('lab', { kind: 'LinkCut', from: node('n2'), to: node('n3') });
    const because = 'n1 is down; n2 → n3 is cut';
    expect(reported(cut.events)).toContain(`convergence: ${because}`);
    expect(reported(cut.events)).toContain(`acknowledged-writes-present: ${because}`);
    cut
      .by('lab', { kind: 'LinkHealed', from: node('n2'), to: node('n3') })
      .by('lab', { kind: 'NodeStarted', subject: node('n1'), incarnation: 2, freshDisk: false });
    expect(mustHold(cut.events)).toContain('convergence');
    expect(mustHold(opened({ readRepair: false }).events)).not.toContain('convergence');
    const majorities =
      'convergence: a register read contacts only a majority, and replicas are not compared automatically: antiEntropy is off';
    expect(reported(opened({ consistency: 'cp' }).events)).toContain(majorities);
    expect(reported(opened({ consistency: 'cp', antiEntropy: true }).events)).not.toContain(majorities);
  });

  it('requires convergence once every key has been read or anti-entropy has had time to cover all ranges', () => {
    const trace = put(opened(), { request: 1, at: 'n1', key: 'k', text: 'a', dot: 'n1:1', clock: 'n1:1' });
    expect(reported(trace.events)).toContain(
      'convergence: not every key was read from all its home replicas since the last fault or change, for example k',
    );

    trace
      .by('n1', {
        kind: 'CoordinationStarted',
        request: req(2),
        op: 'get',
        key: 'k',
        token: '0',
        needed: 2,
        preference: nodes('n1 n2 n3'),
        targets: [],
      })
      .by('n1', {
        kind: 'RequestClosed',
        request: req(2),
        replicas: nodes('n1 n2 n3 n4').map((replica) => ({
          node: replica,
          role: replica === 'n4' ? 'fallback' : 'primary',
          standsInFor: undefined,
          state: 'acknowledged',
        })),
      });
    expect(mustHold(trace.events)).toContain('convergence');

    const active = opened({ antiEntropy: true, antiEntropyIntervalMs: 1000 })
      .at(1000)
      .by('lab', { kind: 'LinkHealed', from: node('n1'), to: node('n2') })
      .by('n1', {
        kind: 'AntiEntropyStarted',
        round: '1',
        peer: node('n2'),
        range: 'n1,n2,n3',
        keys: 0,
        buckets: 16,
      })
      .at(7000)
      .by('n1', { kind: 'HeartbeatRaised', incarnation: 1, heartbeat: 1 });
    expect(reported(active.events)).toContain(
      'convergence: only 6000 ms have passed since the last fault or change, but anti-entropy takes up to 6500 ms to cover all ranges',
    );

    active.at(7500).by('n1', { kind: 'HeartbeatRaised', incarnation: 1, heartbeat: 2 });
    expect(mustHold(active.events)).toContain('convergence');
  });

  it('allows anti-entropy more time when there are many keys to repair', () => {
    const round = (n: number) =>
      ({
        kind: 'AntiEntropyStarted',
        round: `${n}`,
        peer: node('n2'),
        range: `range ${n}`,
        keys: 1000,
        buckets: 16,
      }) as const;
    const busy = opened({ antiEntropy: true, antiEntropyIntervalMs: 1000 })
      .at(1000)
      .by('lab', { kind: 'LinkHealed', from: node('n1'), to: node('n2') })
      .by('n1', round(1))
      .at(10_000)
      .by('n1', round(2));
    expect(reported(busy.events)).toContain(
      'convergence: only 9000 ms have passed since the last fault or change, but anti-entropy takes up to 32000 ms to cover all ranges',
    );
  });

  it('reports that no check examined anything in a run without activity', () => {
    expect(checkRun(opened().events).filter(({ ok, examined }) => !ok || examined > 0)).toEqual([]);
  });

  it('keeps only the first 100 violations of a failed check', () => {
    const trace = opened();
    for (let i = 1; i <= MAX_VIOLATIONS + 1; i++) trace.by('n1', received(i, 'k')).by('n1', answered(i, 'k'));
    expect(failedVerdicts(checkRun(trace.events))[0]).toMatchObject({
      check: 'acknowledged-writes-present',
      kind: 'must',
    });
    expect(failedVerdicts(checkRun(trace.events))[0]?.violations).toHaveLength(100);
  });

  it('rejects a trace whose beginning is missing', () => {
    expect(() => checkRun(opened().events.slice(1))).toThrow('The trace is incomplete');
  });
});
