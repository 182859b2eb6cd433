import { describe, expect, it } from 'vitest';
import { MAX_TRACED_KEYS_AT_START } from '#base/trace-limits.ts';
import { foldOf } from '../testing/plain-view';
import { clock, dot, node, put, req, sibling, stored, TraceBuilder, value } from '../testing/trace-builder';
import { MAX_VERSIONS } from './version-graph';
import { MAX_KEYS } from './versions';

const cart = (trace: TraceBuilder) => foldOf(trace.events).versions.get('cart');
const shape = (trace: TraceBuilder) =>
  [...(cart(trace)?.versions.values() ?? [])].map(({ label, id, parents }) => [label, id, ...parents]);
const mint = (trace: TraceBuilder, key: string, dotText: string) =>
  trace.by('n1', {
    kind: 'VersionMinted',
    request: req(1),
    key,
    dot: dot(dotText),
    context: [],
    clock: clock(dotText),
    value: value('x'),
    writtenMs: 0,
    replaced: [],
  });

// Figure 3 of the Dynamo paper: D1 and D2 at n1, then concurrent D3 at n2 and D4 at n3, reconciled by D5.
const figureThree = () => {
  const trace = new TraceBuilder().at(1);
  put(trace, { request: 1, at: 'n1', key: 'cart', text: 'D1', dot: 'n1:1', clock: 'n1:1' });
  put(trace, { request: 2, at: 'n1', key: 'cart', text: 'D2', dot: 'n1:2', context: 'n1:1', clock: 'n1:2' });
  put(trace, { request: 3, at: 'n2', key: 'cart', text: 'D3', dot: 'n2:1', context: 'n1:2', clock: 'n1:2 n2:1' });
  put(trace, { request: 4, at: 'n3', key: 'cart', text: 'D4', dot: 'n3:1', context: 'n1:2', clock: 'n1:2 n3:1' });
  return put(trace, {
    request: 5,
    at: 'n1',
    key: 'cart',
    text: 'D5',
    dot: 'n1:3',
    context: 'n1:2 n2:1 n3:1',
    clock: 'n1:3 n2:1 n3:1',
  });
};

describe('the version graph', () => {
  it('matches figure 3 of the Dynamo paper', () => {
    expect(shape(figureThree())).toEqual([
      ['D1', 'n1:1'],
      ['D2', 'n1:2', 'n1:1'],
      ['D3', 'n2:1', 'n1:2'],
      ['D4', 'n3:1', 'n1:2'],
      ['D5', 'n1:3', 'n2:1', 'n3:1'],
    ]);
    expect(cart(figureThree())?.versions.get('n1:3')).toMatchObject({
      coordinator: 'n1',
      request: 'r5',
      mintedAt: 1000,
      value: value('D5'),
    });
  });

  it('records the named client that wrote a version', () => {
    const trace = new TraceBuilder();
    put(trace, { request: 1, at: 'n1', key: 'cart', text: 'a', dot: 'n1:1', clock: 'n1:1', client: 'phone' });
    put(trace, { request: 2, at: 'n2', key: 'cart', text: 'b', dot: 'n2:1', clock: 'n2:1' });
    expect([...(cart(trace)?.versions.values() ?? [])].map(({ client }) => client)).toEqual(['phone', undefined]);
  });

  it('shows blind writes at one coordinator as siblings, and as parents of the write that resolves them', () => {
    const trace = new TraceBuilder();
    put(trace, { request: 1, at: 'n1', key: 'cart', text: 'a', dot: 'n1:1', clock: 'n1:1' });
    put(trace, {
      request: 2,
      at: 'n1',
      key: 'cart',
      text: 'b',
      dot: 'n1:2',
      clock: 'n1:2',
      siblings: [sibling('n1:1', 'a'), sibling('n1:2', 'b')],
    });
    put(trace, { request: 3, at: 'n1', key: 'cart', text: 'c', dot: 'n1:3', context: 'n1:2', clock: 'n1:3' });
    expect(shape(trace)).toEqual([
      ['D1', 'n1:1'],
      ['D2', 'n1:2'],
      ['D3', 'n1:3', 'n1:1', 'n1:2'],
    ]);
  });

  it('keeps at most 200 versions of a key, and first evicts the oldest that no node holds', () => {
    const trace = new TraceBuilder().by('n1', stored('cart', 'n1:1', [sibling('n1:1', 'held')]));
    for (let i = 2; i <= MAX_VERSIONS + 2; i++) mint(trace, 'cart', `n1:${i}`);
    const ids = [...(cart(trace)?.versions.keys() ?? [])];
    expect([ids.length, ids[0], ids[1]]).toEqual([200, 'n1:1', 'n1:4']);
    expect(cart(trace)?.versions.get('n1:202')?.label).toBe('D202');
  });

  it('keeps every stored sibling, even beyond 200', () => {
    const trace = new TraceBuilder();
    const siblings = Array.from({ length: MAX_VERSIONS + 30 }, (_, i) => sibling(`n1:${i + 1}`, 'x'));
    for (let i = 1; i <= siblings.length; i++)
      mint(trace, 'cart', `n1:${i}`).by('n1', stored('cart', `n1:${i}`, siblings.slice(0, i)));
    const labels = [...(cart(trace)?.versions.values() ?? [])].map(({ label }) => label);
    expect(labels).toEqual(siblings.map((_, i) => `D${i + 1}`));
  });

  it('keeps fewer versions per key when there are many keys', () => {
    const trace = new TraceBuilder();
    for (let i = 0; i < 500; i++) mint(trace, `k${i}`, 'n1:1');
    for (let i = 2; i <= 30; i++) mint(trace, 'k5', `n1:${i}`);
    const { versions } = foldOf(trace.events);
    expect([versions.get('k5')?.versions.size, versions.get('k5')?.seen]).toEqual([20, 30]);
  });

  it('keeps the siblings on both sides of a partition even if they exceed the per-key limit', () => {
    const trace = new TraceBuilder();
    for (let i = 0; i < 1000; i++) mint(trace, `k${i}`, 'n1:1');
    for (let i = 1; i <= 15; i++)
      for (const at of ['n1', 'n3']) {
        const siblings = Array.from({ length: i }, (_, j) => sibling(`${at}:${j + 1}`, 'x'));
        mint(trace, 'cart', `${at}:${i}`).by(at, stored('cart', `${at}:${i}`, siblings));
      }
    const versions = [...(cart(trace)?.versions.values() ?? [])];
    expect(versions.map(({ label }) => label)).toEqual(Array.from({ length: 30 }, (_, i) => `D${i + 1}`));
    expect(versions.filter(({ request }) => request === undefined)).toEqual([]);
  });

  it('applies the per-key limit even to versions whose writes were not traced, but keeps any that a node holds', () => {
    const trace = new TraceBuilder();
    for (let i = 1; i < 500; i++) mint(trace, `k${i}`, 'n1:1');
    for (let i = 1; i <= 300; i++)
      trace.by(i === 1 ? 'n2' : 'n1', stored('cart', `n1:${i}`, [sibling(`n1:${i}`, 'v')]));
    const ids = [...(cart(trace)?.versions.keys() ?? [])];
    expect([ids.length, ids[0], ids.at(-1)]).toEqual([20, 'n1:1', 'n1:300']);
    const many = Array.from({ length: 30 }, (_, i) => sibling(`n3:${i + 1}`, 'v'));
    trace.by('n3', stored('cart', 'n3:30', many));
    expect(cart(trace)?.versions.size).toBe(32);
  });

  it('tracks at most 10,000 keys, and lowers a node’s key count on eviction', { tags: 'long' }, () => {
    const trace = new TraceBuilder();
    for (let i = 0; i < MAX_KEYS; i++) trace.by('n1', stored(`k${i}`, 'n1:1', [sibling('n1:1', 'v')]));
    expect(foldOf(trace.events).nodes.get(node('n1'))?.keys).toBe(10_000);
    mint(trace, 'one more', 'n1:1');
    const { versions, nodes } = foldOf(trace.events);
    expect([versions.size, versions.has('k0'), versions.has('k1'), nodes.get(node('n1'))?.keys]).toEqual([
      10_000,
      false,
      true,
      9_999,
    ]);
  });
});

describe('the trace’s versions projection', () => {
  it('keeps a dead node’s last stored versions, and clears them after a wipe', () => {
    const trace = figureThree()
      .at(9)
      .by('n2', stored('cart', 'n1:3 n2:1 n3:1', [sibling('n1:3', 'D5')]))
      .by('lab', { kind: 'NodeKilled', subject: node('n2') });
    expect(cart(trace)?.holders.get(node('n2'))).toEqual({
      clock: clock('n1:3 n2:1 n3:1'),
      holds: ['n1:3'],
      falseSiblings: [],
      hasValue: true,
      cause: 'replicated',
      since: 9000,
    });
    trace.by('lab', { kind: 'DiskWiped', subject: node('n2') });
    expect([...(cart(trace)?.holders.keys() ?? [])]).toEqual(['n1', 'n3']);
    trace.by('lab', { kind: 'NodeStarted', subject: node('n3'), incarnation: 2, freshDisk: true });
    expect([...(cart(trace)?.holders.keys() ?? [])]).toEqual(['n1']);
  });

  it('drops the keys that a node lost to a corrupt block, found by a read or at start-up (rule 37)', () => {
    const copy = (key: string, cause: 'replicated' | 'recovered') => stored(key, 'n1:1', [sibling('n1:1', 'v')], cause);
    const trace = new TraceBuilder().at(1);
    for (const key of ['a', 'b', 'c']) trace.by('n1', copy(key, 'replicated'));
    const held = () => {
      const { versions, nodes } = foldOf(trace.events);
      const keys = [...versions.values()].flatMap(({ key, holders }) => (holders.has(node('n1')) ? key : []));
      return [keys.join(' '), nodes.get(node('n1'))?.keys];
    };
    trace.by('n1', { kind: 'RecordUnreadable', key: 'a', what: 'copy', reason: 'block 2 is wrong' });
    expect(held()).toEqual(['b c', 2]);
    trace
      .at(9)
      .by('lab', { kind: 'NodeStarted', subject: node('n1'), incarnation: 2, freshDisk: false })
      .by('n1', copy('c', 'recovered'))
      .by('n1', { kind: 'HintsRecovered', hints: [] });
    expect(held()).toEqual(['c', 1]);
  });

  it('still lists a key on a restarted node if the node had too many keys to report them all', () => {
    const trace = new TraceBuilder().by('n1', stored('z', 'n1:1', [sibling('n1:1', 'v')])).at(9);
    for (let i = 0; i < MAX_TRACED_KEYS_AT_START; i++)
      trace.by('n1', stored(`k${i}`, 'n1:1', [sibling('n1:1', 'v')], 'recovered'));
    const { versions, nodes } = foldOf(trace.by('n1', { kind: 'HintsRecovered', hints: [] }).events);
    expect(versions.get('z')?.holders.has(node('n1'))).toBe(true);
    expect(nodes.get(node('n1'))).toMatchObject({ keys: 2001, hasMoreKeys: true });
  });

  it('marks false siblings when clock truncation hides ancestry (rule 14)', () => {
    const trace = new TraceBuilder();
    put(trace, { request: 1, at: 'n1', key: 'cart', text: 'a', dot: 'n1:1', clock: 'n1:1' });
    put(trace, { request: 2, at: 'n2', key: 'cart', text: 'b', dot: 'n2:1', context: 'n1:1', clock: 'n2:1' });
    put(trace, { request: 3, at: 'n3', key: 'cart', text: 'c', dot: 'n3:1', context: 'n2:1', clock: 'n3:1' });
    put(trace, { request: 4, at: 'n4', key: 'cart', text: 'd', dot: 'n4:1', clock: 'n4:1' });
    const all = [sibling('n1:1', 'a'), sibling('n3:1', 'c'), sibling('n4:1', 'd')];
    trace.by('n5', stored('cart', 'n1:1 n3:1 n4:1', all));
    // n1:1 is a false sibling: n3:1 descends from it via n2:1, but the truncated clocks hide that. n4:1 is a true
    // sibling.
    expect(cart(trace)?.holders.get(node('n5'))?.falseSiblings).toEqual(['n1:1']);
    expect(cart(trace)?.holders.get(node('n3'))?.falseSiblings).toEqual([]);
  });

  it('infers the context of a version written before the trace began, and links its parents later', () => {
    const recovered = (clockText: string, siblings: readonly [string, string][]) =>
      ({
        ...stored(
          'cart',
          clockText,
          siblings.map(([id, text]) => sibling(id, text)),
        ),
        cause: 'recovered',
      }) as const;
    const trace = new TraceBuilder()
      .at(3)
      .by(
        'n1',
        recovered('n1:4 n2:2 n3:1', [
          ['n1:4', 'a'],
          ['n2:2', 'b'],
        ]),
      )
      .by('n2', recovered('n2:1', [['n2:1', 'old']]))
      .by('n2', stored('other', 'n3+1:1 n3~2:1', [sibling('n3+1:1', 'x'), sibling('n3~2:1', 'y')], 'recovered'));

    expect(cart(trace)?.versions.get('n1:4')).toEqual({
      id: 'n1:4',
      label: 'D1',
      name: '“a”',
      dot: dot('n1:4'),
      context: clock('n1:3 n2:1 n3:1'),
      clock: clock('n1:4 n2:1 n3:1'),
      value: value('a'),
      parents: ['n2:1'],
      mintedAt: 3000,
      coordinator: 'n1',
      request: undefined,
    });
    expect(shape(trace)).toEqual([
      ['D1', 'n1:4', 'n2:1'],
      ['D2', 'n2:2', 'n2:1'],
      ['D3', 'n2:1'],
    ]);

    put(trace, {
      request: 1,
      at: 'n1',
      key: 'cart',
      text: 'c',
      dot: 'n1:5',
      context: 'n1:4 n2:2 n3:1',
      clock: 'n1:5 n2:2 n3:1',
    });
    const others = [...(foldOf(trace.events).versions.get('other')?.versions.values() ?? [])];
    expect(others.map(({ coordinator }) => coordinator)).toEqual(['n3', 'n3']);
    expect(shape(trace).at(-1)).toEqual(['D4', 'n1:5', 'n1:4', 'n2:2']);
  });
});
