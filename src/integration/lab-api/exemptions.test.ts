// Each exemption of the guarantee checks has a pair of real runs with a violation, which is planted unless the store
// produces it. The exemption covers the first run. The second is nearly equal, but just outside its reach.
// availability-check.test.ts has the pairs for failed requests.
// @module-tag long
import { describe, expect, it } from 'vitest';
import { checkRun, explainedVerdicts, requiredVerdicts } from '#simulator/checks/check-registry.ts';
import { evaluateGuarantees } from '#simulator/checks/guarantee-status.ts';
import { affectsGuarantees } from '#simulator/checks/relevant-events.ts';
import type { CheckReason } from '#simulator/checks/trace-model/check-reasons.ts';
import { runFromTrace } from '#simulator/checks/trace-model/run.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { EventOf, LabEvent } from '#simulator/trace/events/event.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { orderedRing } from '../testing/queries';

type Events = readonly LabEvent[];
type Script = (lab: ObservableLab) => Promise<unknown>;

/** n1, n2 and n3 are the home replicas of the keys `k` and `z`. */
async function traceOf(config: SettingsInput, script: Script): Promise<Events> {
  const ring = { ...orderedRing(5), keyTokens: { k: 5, z: 6 } };
  const lab = await create({ ...ring, antiEntropyIntervalMs: 500, ...config }, { seed: 1 });
  await script(lab);
  await lab.whenIdle();

  const events = lab.events();
  await lab.close();
  return events;
}

const CP = { consistency: 'cp' } as const;
const READ_REPAIR_ONLY = { antiEntropy: false };

async function writeBoth(lab: ObservableLab): Promise<void> {
  for (const key of ['k', 'z']) await lab.put(key, 'first');
  await lab.whenIdle();
}

const writeAndWait: Script = (lab) => writeBoth(lab).then(() => lab.runFor(15_000));
const writeAndRead = (key: string) => (lab: ObservableLab) => writeBoth(lab).then(() => lab.get(key));

async function overwriteAndRead(lab: ObservableLab): Promise<void> {
  const { context = '' } = await lab.put('k', 'first');
  await lab.put('k', 'second', { context });
  await lab.get('k');
}

const lastOf = <Kind extends LabEvent['kind']>(events: Events, kind: Kind) =>
  events.findLast((event) => event.kind === kind) as EventOf<Kind>;

const changed = (events: Events, target: LabEvent | undefined, fields: object): Events =>
  events.map((event) => (event === target ? { ...event, ...fields } : event));

function withSettings(events: Events, changes: SettingsInput): Events {
  const opened = lastOf(events, 'LabOpened');
  return changed(events, opened, { settings: { ...opened.settings, ...changes } });
}

/** Appends an event of n1 at the end of the run. */
const followedBy = (events: Events, body: object): Events => [
  ...events,
  { at: events.at(-1)?.at, seq: 0, node: 'n1', ...body } as LabEvent,
];

/** Plants a bug: the nodes never store the key. */
const neverStoredOn = (events: Events, nodes: string, key = 'k'): Events =>
  events.filter((event) => !(event.kind === 'VersionStored' && event.key === key && nodes.includes(event.node)));

/** Plants a bug: the response, by default the last, shows the first value that its key ever had. */
function showingFirstValue(events: Events, response = lastOf(events, 'RequestAnswered')): Events {
  const first = events.find((event) => event.kind === 'VersionStored' && event.key === response.key);
  return changed(events, response, { siblings: (first as EventOf<'VersionStored'>).siblings });
}

/** Plants a bug: a replica keeps the version that the last write replaced. */
function withFalseSibling(events: Events): Events {
  const stores = events.filter((event) => event.kind === 'VersionStored');
  const last = lastOf(events, 'VersionStored');
  return changed(events, last, { siblings: [...(stores[0]?.siblings ?? []), ...last.siblings] });
}

/** An attempt crosses a slow link, and takes effect after its retry and a later write have succeeded. */
async function retryLate(lab: ObservableLab): Promise<void> {
  const read = () => lab.client('reader').get('key1', { via: 'n1' });
  await lab.put('key1', 'first');
  await lab.put('key1', 'second');
  await read();

  await lab.setLink('n4', 'n1', { latency: 600 });
  const clients = { perSecond: 20, durationMs: 300, keys: 1, prefix: 'key', reads: 0, blind: true, via: ['n4', 'n5'] };
  await lab.startLoad({ ...clients, failover: true, timeoutMs: 100, retries: 2 });
  await lab.runFor(500);
  await lab.put('key1', 'last', { via: 'n1' });
  await lab.whenIdle();
  await read();
}

const traceWithRetries = () => traceOf({ ...CP, keyTokens: { key1: 5 } }, retryLate);

type Pair = () => Promise<readonly [excused: Events, outside: Events]>;

/** The pair in which only the settings differ. */
const bySettings =
  (config: SettingsInput, script: Script, plant: (events: Events) => Events, excusing: SettingsInput): Pair =>
  async () => {
    const events = plant(await traceOf(config, script));
    return [withSettings(events, excusing), events];
  };

const onN3 = (events: Events) => neverStoredOn(events, 'n3');
const failing = (events: Events) => changed(events, lastOf(events, 'RequestAnswered'), { outcome: 'failed' });
const showingNothing = (events: Events) => changed(events, lastOf(events, 'RequestAnswered'), { siblings: [] });

async function wiped(config: SettingsInput, nodes: readonly string[]): Promise<Events> {
  return traceOf({ n: 2, hintedHandoff: false, ...config }, async (lab) => {
    await writeBoth(lab);
    for (const node of nodes) await lab.wipe(node);
    await lab.runFor(10_000);
    await lab.get('k');
  });
}

const PAIRS: Record<Exclude<CheckReason['kind'], 'request-excused'>, readonly [check: string, pair: Pair]> = {
  'no-repair': ['convergence', bySettings(READ_REPAIR_ONLY, writeAndRead('k'), onN3, { readRepair: false })],
  'no-full-repair': [
    'convergence',
    bySettings(CP, (lab) => writeAndWait(lab).then(() => lab.get('k', { r: 3 })), onN3, READ_REPAIR_ONLY),
  ],
  'not-cp': ['linearizability', bySettings(CP, overwriteAndRead, showingFirstValue, { consistency: 'ap' })],
  'plain-clocks': ['causal-maxima', bySettings({}, overwriteAndRead, withFalseSibling, { versioning: 'plain' })],
  'last-write-wins': [
    'causal-maxima',
    bySettings({}, overwriteAndRead, withFalseSibling, { conflicts: 'last-write-wins' }),
  ],
  register: ['contexts-shown', bySettings({}, writeAndRead('k'), showingNothing, CP)],
  'custom-routing': [
    'availability',
    async () => {
      const events = failing(await traceOf({}, writeBoth));
      const using = (name: 'preferenceList' | 'compareClocks') =>
        withSettings(events, { customFunction: { name, source: '' } });
      return [using('preferenceList'), using('compareClocks')];
    },
  ],

  'disks-lost': [
    'acknowledged-writes-kept',
    async () => [await wiped({}, ['n1', 'n2']), neverStoredOn(await wiped({}, ['n1']), 'n1 n2')],
  ],
  'register-lost': [
    'linearizability',
    async () => [await wiped(CP, ['n1', 'n2']), showingNothing(await wiped(CP, ['n1']))],
  ],
  'clock-truncated': [
    'causal-maxima',
    async () => {
      const [opened, ...rest] = withFalseSibling(await traceOf({}, overwriteAndRead)) as [LabEvent, ...LabEvent[]];
      const truncating = (key: string) => [
        ...followedBy([opened], { kind: 'ClockTruncated', key, dropped: [], kept: [] }),
        ...rest,
      ];
      return [truncating('k'), truncating('z')];
    },
  ],
  'grace-only-purge': [
    'resurrection',
    async () => {
      const config = { tombstoneReap: 'grace-only', tombstoneGraceMs: 3000, hintedHandoff: false } as const;
      const events = await traceOf(config, async (lab) => {
        const { context = '' } = await lab.put('k', 'first');
        await lab.whenIdle();
        await lab.kill('n3');
        await lab.delete('k', { context });
        await lab.runFor(8000);
        await lab.start('n3');
        await lab.runFor(15_000);
      });
      return [events, events.filter(({ kind }) => kind !== 'TombstoneReaped')];
    },
  ],
  'purge-forgotten': [
    'resurrection',
    async () => {
      const events = await traceOf({ tombstoneGraceMs: 3000 }, async (lab) => {
        const { context = '' } = await lab.put('k', 'first');
        await lab.whenIdle();
        const backup = await lab.exportDisk('n1');
        await lab.delete('k', { context });
        await lab.runFor(15_000);
        await lab.replaceNode('n2', { id: 'n6' });
        await lab.replaceNode('n3', { id: 'n7' });
        await lab.runFor(15_000);

        await lab.kill('n1');
        await lab.importDisk('n1', backup);
        await lab.start('n1');
        await lab.runFor(15_000);
      });
      const purge = events.find(({ kind, node }) => kind === 'TombstoneReaped' && node === 'n3');
      return [events, changed(events, purge, { node: 'n7' })];
    },
  ],
  'retried-write': [
    'linearizability',
    async () => {
      const events = await traceWithRetries();
      return [events, showingFirstValue(events)];
    },
  ],

  'faults-active': [
    'convergence',
    async () => {
      const events = onN3(await traceOf({}, writeAndWait));
      return [followedBy(events, { kind: 'NodeKilled', node: 'lab', subject: 'n3' }), events];
    },
  ],
  'repair-not-due': [
    'convergence',
    async () => {
      const events = onN3(await traceOf({}, writeAndWait));
      const rejecting = (request: string) =>
        followedBy(events, { kind: 'ReplicaRefused', request, replica: 'n3', because: 'overloaded' });
      return [rejecting('r1'), rejecting('r2')];
    },
  ],
  'key-unread': [
    'convergence',
    async () => [
      onN3(await traceOf(READ_REPAIR_ONLY, writeAndRead('z'))),
      onN3(await traceOf(READ_REPAIR_ONLY, writeAndRead('k'))),
    ],
  ],
  'repair-in-flight': [
    'convergence',
    async () => {
      const events = onN3(await traceOf(READ_REPAIR_ONLY, writeAndRead('k')));
      const repairing = (key: string) => followedBy(events, { kind: 'ReadRepairSent', request: 'r3', key, to: 'n3' });
      return [repairing('k'), repairing('z')];
    },
  ],
  untraced: [
    'linearizability',
    async () => {
      const afterLoad = async (trace: 'all' | 'counts') =>
        showingFirstValue(
          await traceOf(CP, (lab) => lab.load({ durationMs: 100, trace }).then(() => overwriteAndRead(lab))),
        );
      return [await afterLoad('counts'), await afterLoad('all')];
    },
  ],
};

const verdictOf = (check: string, events: Events) => checkRun(events).find((verdict) => verdict.check === check);
const BROKEN = { kind: 'must', ok: false };
const EXEMPT = { kind: 'report', ok: false };

it.each(Object.entries(PAIRS))('%s exempts one run, but not a nearly equal one', async (kind, [check, pair]) => {
  const [excused, outside] = await pair();
  const explained = explainedVerdicts(runFromTrace(excused)).find(({ verdict }) => verdict.check === check);

  expect(explained?.verdict).toMatchObject(EXEMPT);
  expect(explained?.reasons.map(({ reason }) => reason.kind)).toContain(kind);
  expect(verdictOf(check, outside)).toMatchObject(BROKEN);
});

describe('a retried write', () => {
  it('excuses no stale read, before or after the retry (rule 18)', async () => {
    const events = await traceWithRetries();
    const reads = events.filter((event) => event.kind === 'RequestAnswered').filter(({ op }) => op === 'get');

    expect(reads).toHaveLength(2);
    for (const read of reads) {
      const altered = showingFirstValue(events, read);
      expect(verdictOf('linearizability', altered)).toMatchObject(BROKEN);
      expect(evaluateGuarantees(altered.filter(affectsGuarantees)).map(({ state }) => state)).toContain('broken');
    }
  });

  it.each([
    ['acknowledged-writes-kept', {}],
    ['acknowledged-writes-present', {}],
    ['client-durability', {}],
    ['highest-timestamp', { conflicts: 'last-write-wins' }],
  ] as const)('must satisfy %s even if its client gave up before the acknowledgement', async (check, config) => {
    const events = await traceOf({ ...config, keyTokens: { key1: 5 } }, async (lab) => {
      await lab.load({ clients: 1, durationMs: 1, keys: 1, prefix: 'key', reads: 0, blind: true, timeoutMs: 1 });
      await lab.runFor(15_000);
      await lab.get('key1', { all: true });
    });
    expect(runFromTrace(events).acknowledgements).toEqual([]);
    expect(verdictOf(check, events)).toMatchObject({ ok: true });

    expect(verdictOf(check, showingNothing(neverStoredOn(events, 'n1 n2 n3', 'key1')))).toMatchObject(BROKEN);
  });

  it('must keep the version of the acknowledged attempt, even if an earlier attempt has the same value', async () => {
    const events = await traceOf({ keyTokens: { key1: 5 } }, async (lab) => {
      await lab.setDisk('n1', { latency: 60 });
      const client = { clients: 1, durationMs: 1, keys: 1, prefix: 'key', reads: 0, blind: true, via: ['n1'] };
      const load = lab.startLoad({ ...client, timeoutMs: 100, retries: 1 });
      await load.then(() => lab.runFor(90)).then(() => lab.setDisk('n1', { latency: 1 }));
    });
    const { request, dot } = lastOf(events, 'VersionMinted');
    expect(runFromTrace(events).acknowledgements).toMatchObject([{ request }]);

    const withoutIt = events.map((event) =>
      event.kind === 'VersionStored'
        ? { ...event, siblings: event.siblings.filter((version) => version.dot.counter !== dot.counter) }
        : event,
    );
    expect(lastOf(withoutIt, 'VersionStored').siblings).toHaveLength(1);
    expect(verdictOf('acknowledged-writes-kept', withoutIt)).toMatchObject(BROKEN);
  });
});

describe('a flipped bit', () => {
  // The newest table has only the key. `b` is in an older one, and `a` in the memtable.
  it.each(['k', 'k\\é\n'])('exempts %j, which its table holds, but no key outside the table', async (key) => {
    const events = await traceOf(
      { nodes: [{ id: 'n1', tokens: [10] }], n: 1, r: 1, w: 1, memtableBytes: 2000 },
      async (lab) => {
        for (const each of ['b', key]) await lab.put(each, 'x'.repeat(3000));
        await lab.put('a', 'first');
        await lab.kill('n1');
        await lab.start('n1'); // its recovery writes the table
        await lab.flipBit('n1', 'table');
        await lab.get(key);
      },
    );
    const lost = (each: Events) => verdictOf('acknowledged-writes-kept', each);
    expect(lost(events)).toMatchObject({ ...EXEMPT, violations: [{ key }] });

    for (const other of ['a', 'b']) {
      const dropped = followedBy(events, { kind: 'KeyHandedOff', key: other, to: [] });
      expect(lost(dropped)).toMatchObject({ ...BROKEN, violations: [{ key: other }] });
    }
    expect(lost(events.filter(affectsGuarantees))).toMatchObject(EXEMPT);
  });
});

it('a full disk delays the convergence only of the keys that its node stores', async () => {
  const events = onN3(await traceOf({}, writeAndWait));

  expect(verdictOf('convergence', followedBy(events, { kind: 'DiskHasRoom', node: 'n3' }))).toMatchObject(EXEMPT);
  expect(verdictOf('convergence', followedBy(events, { kind: 'DiskHasRoom', node: 'n4' }))).toMatchObject(BROKEN);
});

it('a write after the last complete read exempts its own key from convergence, and no other', async () => {
  const writingAgain = async (key: string) =>
    onN3(
      await traceOf(READ_REPAIR_ONLY, (lab) =>
        writeAndRead('k')(lab)
          .then(() => lab.whenIdle())
          .then(() => lab.put(key, 'second')),
      ),
    );

  expect(verdictOf('convergence', await writingAgain('k'))).toMatchObject(EXEMPT);
  expect(verdictOf('convergence', await writingAgain('z'))).toMatchObject(BROKEN);
});

it('damage that the swarm hides from the trace exempts its own disk, from then on', async () => {
  const events = withFalseSibling(await traceOf({}, overwriteAndRead));
  const { node, at } = lastOf(events, 'VersionStored');
  const holds = (damaged: string, since: number) =>
    requiredVerdicts(runFromTrace(events, new Map([[damaged, since]])), ['causal-maxima'])[0]?.ok;

  expect([holds(node, at), holds(node, at + 1), holds('n5', at)]).toEqual([true, false, false]);
});

it('a crash during a commit may purge a tombstone without an event, but only one that was due', async () => {
  const events = await traceOf({ tombstoneGraceMs: 20_000, n: 1, r: 1, w: 1 }, async (lab) => {
    const { context = '' } = await lab.put('k', 'first');
    await lab.delete('k', { context });
  });
  const crashingAt = (at: number) =>
    [
      { kind: 'NodeCrashed', node: 'lab', subject: 'n1', code: 'disk-failed' },
      { kind: 'NodeStarted', node: 'lab', subject: 'n1' },
      { kind: 'HintsRecovered', hints: [] },
    ].reduce<Events>((all, body) => followedBy(all, { ...body, at }), events);

  expect(verdictOf('acknowledged-writes-kept', crashingAt(21_000_000))).toMatchObject({ kind: 'must', ok: true });
  expect(verdictOf('acknowledged-writes-kept', crashingAt(19_000_000))).toMatchObject(BROKEN);
});
