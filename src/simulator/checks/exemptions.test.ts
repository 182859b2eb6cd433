// A fault exempts only the key and the period that it affects.
import { describe, expect, it } from 'vitest';
import type { EventBody, Settings } from '../trace/events/event';
import { answered, node, nodes, put, req, sibling, stored, type TraceBuilder } from '../trace/testing/trace-builder';
import { checkRun } from './check-registry';
import { ClientTrace } from './testing/client-trace';
import { opened, written } from './testing/run-check';

const A = sibling('n1:1', 'a');
const HOLDS_A = stored('k', 'n1:1', [A]);
/** A bug: the node deletes its replica. */
const DROPS: EventBody = { kind: 'KeyHandedOff', key: 'k', to: [], hintFor: undefined };
const verdictOf = (check: string, { events }: TraceBuilder) =>
  checkRun(events).find((verdict) => verdict.check === check);

function wipe(trace: TraceBuilder, names: string): TraceBuilder {
  for (const subject of nodes(names)) trace.by('lab', { kind: 'DiskWiped', subject });
  return trace;
}

describe('disk losses and a missing write', () => {
  const kept = (trace: TraceBuilder) => verdictOf('acknowledged-writes-kept', trace);
  const BROKEN = { kind: 'must', ok: false, examined: 1 };
  const EXEMPT = {
    kind: 'report',
    ok: false,
    because: '2 disks were lost or damaged, enough to lose a write with W = 2',
  };

  it('exempt a write that lost W disks', () => {
    expect(kept(wipe(written('n2').at(5), 'n1 n2'))).toMatchObject(EXEMPT);
  });

  it('count a truncated log and an unreadable record as losses', () => {
    const sizes = {
      logs: 1,
      records: 1,
      droppedBytes: 0,
      entries: 1,
      logBytes: 1,
      memtableBytes: 1,
      memtableLimitBytes: 1,
    };
    const trace = written('n2')
      .at(5)
      .by('n1', { kind: 'RecordUnreadable', key: 'k', what: 'copy', reason: 'damaged' })
      .by('n2', { kind: 'EngineRecovered', ...sizes, tables: [], orphans: 0, lostBytes: 40 })
      .by('n2', { kind: 'HintsRecovered', hints: [] });
    expect(kept(trace)).toMatchObject(EXEMPT);
  });

  it('do not exempt a key that the lost disks never stored', () => {
    expect(kept(wipe(written('n2').at(5), 'n4 n5').by('n1', DROPS).by('n2', DROPS))).toMatchObject(BROKEN);
  });

  it('do not exempt a write that was repaired between two losses', () => {
    const repaired = wipe(written('n2').at(5), 'n1').at(60_000).by('n1', HOLDS_A);
    expect(kept(wipe(repaired, 'n2').by('n1', DROPS))).toMatchObject(BROKEN);
  });

  it('do not exempt a write made after the losses', () => {
    const trace = wipe(written('n2').at(5), 'n1 n2').at(9);
    put(trace, { request: 2, at: 'n3', key: 'k', text: 'b', dot: 'n3:1', clock: 'n3:1' }).by('n3', answered(2, 'k'));
    expect(kept(trace.by('n3', DROPS))).toMatchObject({ ...BROKEN, violations: [{ request: req(2) }] });
  });
});

describe('disk losses and linearizability', () => {
  const storedOnThree = (settings: Partial<Settings> = {}): ClientTrace => {
    const client = new ClientTrace({ consistency: 'cp', ...settings }).request(1, 'put', { text: 'a' });
    client.trace.by('n1', HOLDS_A).by('n2', HOLDS_A).by('n3', HOLDS_A).at(2);
    return client;
  };
  const kindAfterEmptyRead = (client: ClientTrace) => {
    const verdict = verdictOf('linearizability', client.request(9, 'get').trace);
    return verdict?.ok ? 'holds' : verdict?.kind;
  };

  it('exempt a read after the loss of a quorum, but not once the key has been written again', () => {
    const lost = storedOnThree();
    const rewritten = storedOnThree();
    for (const { trace } of [lost, rewritten]) wipe(trace, 'n1 n2 n3');
    expect(kindAfterEmptyRead(lost)).toBe('report');
    expect(kindAfterEmptyRead(rewritten.request(3, 'put', { text: 'b' }))).toBe('must');
  });

  it('ignore losses that only the nodes report', () => {
    const client = storedOnThree();
    for (const name of nodes('n1 n2 n3'))
      client.trace.by(name, { kind: 'RecordUnreadable', key: 'k', what: 'copy', reason: 'damaged' });
    expect(kindAfterEmptyRead(client)).toBe('must');
  });

  it('exempt the loss of half of N only in a run with ring changes', () => {
    const steady = storedOnThree({ r: 3, w: 3 });
    const changing = storedOnThree({ r: 3, w: 3 });
    const ring = { term: 0, epoch: 1, claimant: node('n1'), changes: [], queue: [] };
    changing.trace.by('n1', { kind: 'RingAdopted', ...ring, change: { kind: 'remove', node: node('n5') } });
    for (const { trace } of [steady, changing]) wipe(trace.by('n3', DROPS), 'n1 n2');
    expect([kindAfterEmptyRead(steady), kindAfterEmptyRead(changing)]).toEqual(['must', 'report']);
  });
});

describe('a truncated clock', () => {
  const kindOfFalseSibling = (key: string, truncatedAtMs: number) => {
    const trace = put(opened(), { request: 1, at: 'n1', key: 'k', text: 'a', dot: 'n1:1', clock: 'n1:1' });
    put(trace, { request: 2, at: 'n1', key: 'k', text: 'b', dot: 'n1:2', context: 'n1:1', clock: 'n1:2' });
    trace.at(5).by('n2', stored('k', 'n1:2', [A, sibling('n1:2', 'b')]));
    trace.at(truncatedAtMs).by('n1', { kind: 'ClockTruncated', key, dropped: [], kept: [] });
    return verdictOf('causal-maxima', trace)?.kind;
  };

  it('exempts its own key, from then on', () => {
    expect([kindOfFalseSibling('k', 5), kindOfFalseSibling('k', 6), kindOfFalseSibling('other', 5)]).toEqual([
      'report',
      'must',
      'must',
    ]);
  });
});
