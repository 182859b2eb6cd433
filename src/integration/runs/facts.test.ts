// A table of the fates, causes and boundaries in src/simulator/trace/facts, each from the shortest run that shows it.
import { describe, expect, it } from 'vitest';
import { requestId } from '#base/ids.ts';
import { checkRun } from '#simulator/checks/check-registry.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { runScript, validateScript } from '#simulator/lab/scripts/script.ts';
import { keyStateOf, replicaStatus } from '#simulator/trace/facts/replicas.ts';
import {
  findBackwardRead,
  missedVersionOf,
  quorumGaps,
  returnsLaterWrite,
} from '#simulator/trace/facts/stale-reads.ts';
import { fateOfWrite, lostWrites } from '#simulator/trace/facts/write-fate.ts';
import { FactTracker } from '#simulator/trace/projections/fact-tracker.ts';
import { MAX_VERSIONS } from '#simulator/trace/projections/version-graph.ts';
import type { RequestView } from '#simulator/trace/views/views.ts';
import { whyRequest } from '#simulator/trace/why/why.ts';
import { answerLines } from '#simulator/trace/why/why-text.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';

/** The home replicas of `k` are n1, n2 and n3. Its fallbacks are n4 and n5. */
const CLUSTER: SettingsInput = {
  nodes: [1, 2, 3, 4, 5].map((i) => ({ id: `n${i}`, tokens: [10 * i] })),
  tokenRange: [0, 99],
  keyTokens: { k: 5 },
  hintedHandoff: false,
  antiEntropy: false,
};
const LWW: SettingsInput = { conflicts: 'last-write-wins' };
const SLOPPY: SettingsInput = { hintedHandoff: true };
const SINGLE: SettingsInput = { n: 1, r: 1, w: 1 };
const PURGING: SettingsInput = { tombstoneReap: 'grace-only', tombstoneGraceMs: 100 };

const put = (value: string, options = {}) => ({ put: ['k', value], via: 'n1', ...options });
const get = (options = {}) => ({ get: 'k', via: 'n1', ...options });
const remove = (options = {}) => ({ delete: 'k', via: 'n1', ...options });
const isolate = (...nodes: string[]) => ({ partition: [nodes] });
const skew = (node: string, offsetMs: number) => ({ setClock: [node, { offsetMs }] });
const version = (preview: string) => ({ value: { preview } });

const ANN = { client: 'ann' };
const HEAL = { heal: [] };
const WAIT = { runFor: 2500 };
const ONLY_ON_N1 = [isolate('n1'), put('a', { w: 1 })];
const ON_BOTH_SIDES = [...ONLY_ON_N1, put('b', { via: 'n2' }), HEAL];
const MISSED_PURGE = [put('a', ANN), isolate('n3'), remove(ANN), WAIT];

type Row<Expected = object> = readonly [name: string, config: SettingsInput, steps: object[], expected: Expected];

async function play(config: SettingsInput, steps: readonly object[]) {
  const lab = await create({ ...CLUSTER, ...config }, { seed: 1 });
  await runScript(lab, validateScript({ steps: [...steps, { runFor: 50 }] }));
  const events = lab.events();
  await lab.close();

  const tracker = new FactTracker();
  for (const event of events) tracker.apply(event);
  const { view } = tracker;
  return { events, view, trace: lab.trace, last: [...view.requests.recent.values()].at(-1) as RequestView };
}

it.each<Row>([
  ['current', {}, [put('a')], { kind: 'current', undoes: undefined, holders: { length: 3 } }],
  ['current while one holder runs', {}, [put('a'), { kill: 'n1' }, { kill: 'n2' }], { kind: 'current' }],
  ['current behind a partition', {}, ONLY_ON_N1, { kind: 'current', holders: ['n1'] }],
  ['unreachable on a dead node', SINGLE, [put('a'), { kill: 'n1' }], { kind: 'unreachable' }],
  ['unreachable on a paused node', SINGLE, [put('a'), { pauseNode: 'n1' }], { kind: 'unreachable' }],
  ['a sibling', {}, [put('a'), put('b')], { kind: 'sibling', isLosing: false, others: [version('b')] }],
  ['about to lose', LWW, ON_BOTH_SIDES, { kind: 'sibling', isLosing: true, others: [version('b')] }],
  ['replaced', {}, [put('a', ANN), put('b', ANN)], { kind: 'replaced', hadSeen: true, by: version('b') }],
  ['replaced in cp', { consistency: 'cp' }, [put('a'), put('b')], { kind: 'replaced', by: version('b') }],
  ['overwritten', LWW, [put('a'), put('b'), put('c')], { kind: 'replaced', by: version('b') }],
  ['discarded', LWW, [...ON_BOTH_SIDES, get()], { kind: 'discarded', by: version('b'), skewed: undefined }],
  ['lost to a wipe', SINGLE, [put('a'), { wipe: 'n1' }], { kind: 'lost', loss: { nodes: ['n1'] } }],
  [
    'lost with its node',
    SINGLE,
    [put('a'), { kill: 'n1' }, { removeNode: 'n1' }, { whenIdle: true }],
    { kind: 'lost', loss: { nodes: ['n1'] } },
  ],
  ['purged', PURGING, [remove(), WAIT], { kind: 'purged' }],
  ['resurrected', PURGING, MISSED_PURGE, { kind: 'current', holders: ['n3'], undoes: { id: 'n1:2' } }],
])('the first write is %s', async (_name, config, steps, expected) => {
  const { view } = await play(config, steps);
  expect(fateOfWrite(view, 'k', requestId('r1'))).toMatchObject(expected);
});

describe('last-write-wins', () => {
  const lost = (loser: string, winner: string, skewed?: string) => [
    { version: version(loser), by: version(winner), skewed: skewed && version(skewed) },
  ];

  it.each<Row<object[]>>([
    ['nothing to plain puts', {}, [put('a'), put('b', { via: 'n2' }), put('c'), get()], []],
    ['nothing to a plain delete', {}, [put('a'), remove(), put('b'), get()], []],
    ['nothing to a client that read it', {}, [put('a'), get(ANN), put('b', ANN)], []],
    ['a write to a client that read an older one', {}, [put('a', ANN), put('b'), put('c', ANN)], lost('b', 'c')],
    ['a write that the next coordinator lacked', {}, [...ON_BOTH_SIDES, get()], lost('a', 'b')],
    ['a write to a fast clock', {}, [skew('n1', 900), put('a'), put('b', { via: 'n2' })], lost('b', 'a', 'a')],
    ['a write to a slow clock', {}, [put('a'), skew('n2', -900), put('b', { via: 'n2' })], lost('b', 'a', 'b')],
  ])('loses %s, in the facts and the checks', async (_name, config, steps, expected) => {
    const { view, events } = await play({ ...LWW, ...config }, steps);
    const verdicts = checkRun(events);

    expect(lostWrites(view)).toMatchObject(expected);
    expect(verdicts.every(({ ok }) => ok)).toBe(expected.length === 0);
    expect(verdicts.find(({ check }) => check === 'highest-timestamp')).toMatchObject({ kind: 'must', ok: true });
  });

  it('loses a write that a context covers, but that no client read', async () => {
    const { view } = await play({ ...LWW, readRepair: false }, [...ON_BOTH_SIDES, get(ANN), put('c', ANN)]);
    expect(lostWrites(view)).toMatchObject(lost('a', 'b'));
  });

  it('remembers an overwrite after the view has evicted the overwriting version', { tags: 'long' }, async () => {
    const overwrites = Array.from({ length: MAX_VERSIONS + 5 }, (_, i) => put(`v${i}`));
    const { view } = await play(LWW, [put('a'), { kill: 'n3' }, ...overwrites]);

    expect(view.versions.get('k')?.versions.size).toBe(MAX_VERSIONS);
    expect(fateOfWrite(view, 'k', requestId('r1'))).toMatchObject({ kind: 'replaced', holders: ['n3'] });
  });

  it('fails `highest-timestamp` if the replicas keep a lower timestamp', async () => {
    const { events } = await play(LWW, [put('a'), put('b')]);
    const reversed = events.map((one) => (one.kind === 'VersionMinted' ? { ...one, writtenMs: -one.writtenMs } : one));

    const verdict = checkRun(reversed).find(({ check }) => check === 'highest-timestamp');
    expect(verdict).toMatchObject({ kind: 'must', violations: [{ request: 'r1' }] });
  });
});

it('blames the read’s fallback first if the write has since reached more home replicas', async () => {
  const steps = [isolate('n1', 'n4'), put('a', { via: 'n2', w: 3 }), get()];
  const { view, last } = await play(SLOPPY, steps);
  const write = view.requests.recent.get(requestId('r1'));

  expect(write && quorumGaps(view, last, write)).toMatchObject([
    { nodes: ['n4'], towards: 'read' },
    { nodes: ['n5'], towards: 'write' },
  ]);
});

it('does not say where a write is stored once an untraced load may have replaced it', async () => {
  const lab = await create({ nodes: 3 }, { seed: 1 });
  await lab.partition([['n1']]);
  await lab.put('k1', 'a', { via: 'n1' });
  const why = () => whyRequest(lab.trace, requestId('r1'));
  expect(why()).toMatchObject({ gap: undefined, writes: [{ storedOn: ['n1'] }] });

  await lab.heal();
  await lab.load({ prefix: 'k', keys: 1, perSecond: 30, durationMs: 300, trace: 'counts' });
  expect(why()).toMatchObject({ gap: 'untraced', writes: [{ storedOn: [] }] });
  await lab.close();
});

it.each([
  ['plain', 'Plain version vectors made false siblings'],
  ['dotted', 'had not seen “b”, so both are kept'],
] as const)('explains siblings by the rule of %s clocks', async (versioning, rule) => {
  const { last, trace } = await play({ versioning }, [put('a', ANN), put('b'), put('c', ANN)]);
  const answer = whyRequest(trace, last.request);
  expect(answer && answerLines(answer).join('\n')).toContain(rule);
});

const HINTS_DELIVERED = [isolate('n2', 'n3'), put('a', { w: 3 }), HEAL, WAIT];

it.each<Row<RegExp>>([
  ['R + W < N', { r: 1, w: 1 }, [isolate('n1'), put('a'), get({ via: 'n2' })], /R \+ W ≤ N/],
  ['R + W = N', {}, [...ONLY_ON_N1, get({ via: 'n2' })], /R \+ W ≤ N/],
  [
    'a fallback in the read, with R + W = N + 1',
    SLOPPY,
    [isolate('n3', 'n5'), put('a', { pw: 2 }), get({ via: 'n3' })],
    /The read counted the fallback n5/,
  ],
  [
    'a fallback in the write',
    SLOPPY,
    [isolate('n1', 'n4'), put('a'), get({ via: 'n2' })],
    /The write counted the fallback n4/,
  ],
  [
    'small quorums, although a later write lost to it',
    LWW,
    [put('first'), ...ONLY_ON_N1, skew('n1', -900), put('b', { w: 1 }), get({ via: 'n2' })],
    /R \+ W ≤ N/,
  ],
  ['a silent node', {}, [...ONLY_ON_N1, get({ via: 'n2', all: true })], /n1 +timed out.*Cut off from n2/],
  ['a wiped replica', {}, [put('a'), { wipe: 'n1' }, get({ r: 1 })], /n1 .*Stored “a”.*Disk wiped/],
  ['a lost write', SINGLE, [put('a'), { wipe: 'n1' }, get()], /Disk wiped[\s\S]*It is lost/],
  [
    'delivered hints',
    SLOPPY,
    [...HINTS_DELIVERED, isolate('n4', 'n5'), get({ via: 'n4' })],
    /The read counted the fallbacks n4 and n5[\s\S]*n4 .*Delivered and deleted the hint/,
  ],
  [
    'new home replicas',
    SINGLE,
    [
      put('a'),
      { kill: 'n1' },
      { removeNode: 'n1' },
      { whenIdle: true },
      isolate('n1'),
      { start: 'n1' },
      get({ via: 'n2' }),
    ],
    /not a home replica then[\s\S]*n1 .*Removed from the ring/,
  ],
  [
    'small quorums, although an unfinished write has overwritten it',
    LWW,
    [...ONLY_ON_N1, put('b'), get({ via: 'n2' })],
    /R \+ W ≤ N/,
  ],
])('a read misses a write because of %s', async (_name, config, steps, cause) => {
  const { view, last, trace } = await play(config, steps);
  const [missed, answer] = [missedVersionOf(view, last), whyRequest(trace, last.request)];
  expect(missed).toMatchObject(version('a'));
  expect(missed && returnsLaterWrite(view, last, missed)).toBe(false);
  expect(answer && answerLines(answer).join('\n')).toMatch(cause);
});

it('a read is stale if it is older than a write that an unfinished one has discarded elsewhere', async () => {
  const discard = [isolate('n3'), put('a'), isolate('n1'), put('b', ANN)];
  const { view, last } = await play(LWW, [put('first', ANN), ...discard, get({ via: 'n3', r: 1 })]);
  expect(missedVersionOf(view, last)).toMatchObject(version('a'));
});

it('a read that returns a later sibling is incomplete rather than old', async () => {
  const { view, last } = await play({}, [...ON_BOTH_SIDES, get({ via: 'n2', r: 1 })]);
  const missed = missedVersionOf(view, last);
  expect(missed).toMatchObject(version('a'));
  expect(missed && returnsLaterWrite(view, last, missed)).toBe(true);
});

it.each<Row<string[] | undefined>>([
  ['goes back if an earlier read returned it', {}, [get({ r: 1 }), get({ via: 'n2' })], ['n1']],
  ['does not go back if no read returned it', {}, [get({ via: 'n2' })], undefined],
  ['does not go back if it returns it again', {}, [get({ r: 1 }), get({ r: 1 })], undefined],
])('a read after an unacknowledged write is not stale, and %s', async (_name, config, reads, holders) => {
  const { view, last } = await play(config, [isolate('n1'), put('a'), ...reads]);

  expect(last.missed).toBeUndefined();
  expect(findBackwardRead(view, last)?.holders).toEqual(holders);
});

it.each<Row<string>>([
  ['no write', {}, [get()], 'empty empty empty'],
  ['a missed write', {}, ONLY_ON_N1, 'current stale stale'],
  ['concurrent writes', {}, ON_BOTH_SIDES, 'sibling sibling sibling'],
  ['concurrent timestamps', LWW, ON_BOTH_SIDES, 'losing current current'],
  ['a missed overwrite', LWW, [put('a'), isolate('n3'), put('b'), put('c')], 'current current stale'],
  ['a purge, and a put by the same coordinator', PURGING, [...MISSED_PURGE, put('b')], 'current current stale'],
  [
    'a purge, and a put by another coordinator',
    PURGING,
    [...MISSED_PURGE, put('b', { via: 'n2' })],
    'sibling sibling sibling',
  ],
])('the status of each home replica after %s', async (_name, config, steps, expected) => {
  const { view, last } = await play(config, steps);
  const state = keyStateOf(view, 'k');
  expect(last.preference.map((node) => replicaStatus(state, node).status).join(' ')).toBe(expected);
});

it.each([
  ['n1', ['b']],
  ['n2', ['a', 'b']],
])('after a missed purge and a put through %s, the current versions are what a read returns', async (via, values) => {
  const steps = [...MISSED_PURGE, put('b', { via }), HEAL, { runFor: 10_000 }, get({ r: 3 })];
  const { view, last } = await play({ ...PURGING, readRepair: false }, steps);

  expect(last.siblings).toMatchObject(values.map(version));
  expect(
    keyStateOf(view, 'k')
      .siblings.map(({ value }) => value?.preview)
      .sort(),
  ).toEqual(values);
});
