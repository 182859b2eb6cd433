// Flush, compact and repair through the Lab API: their effects, their outcomes and their replay.
import { describe, expect, it, onTestFinished } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { captureRun, parseRun, serialiseRun } from '#simulator/lab/runs/run-file.ts';
import { runScript, validateScript } from '#simulator/lab/scripts/script.ts';
import type { EventOf, LabEvent } from '#simulator/trace/events/event.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';

const NO_REPAIR = { hintedHandoff: false, readRepair: false, antiEntropy: false };

async function open(config: SettingsInput, seed = 1): Promise<ObservableLab> {
  const lab = await create(config, { seed });
  onTestFinished(() => lab.close());
  return lab;
}

const openSingle = () => open({ nodes: 1, n: 1, r: 1, w: 1 });

const eventsOf = <Kind extends LabEvent['kind']>(lab: ObservableLab, kind: Kind) =>
  lab.events().filter((event): event is EventOf<Kind> => event.kind === kind);

const captionsOf = (lab: ObservableLab) => beatsOf(lab.events()).map(({ text }) => text);

async function restart(lab: ObservableLab, node: string): Promise<void> {
  await lab.kill(node);
  await lab.start(node);
}

/** Reads one node's replica, by cutting it off. */
async function replicaOn(lab: ObservableLab, node: string, key: string) {
  await lab.partition([[node]]);
  const { siblings } = await lab.get(key, { via: node, r: 1 });
  await lab.heal();
  return siblings?.toSorted();
}

describe('flush', () => {
  it('writes a small memtable to an SSTable, from which a restarted node reads', async () => {
    const lab = await openSingle();
    await lab.put('apple', 'red');

    expect(await lab.flush('n1')).toMatchObject({ operation: 'op1', outcome: 'ok' });
    expect(eventsOf(lab, 'TableWritten')).toMatchObject([{ requested: true, smallest: 'd/apple' }]);
    expect((await lab.flush('n1')).outcome).toBe('nothing-to-do');

    await restart(lab, 'n1');
    expect(eventsOf(lab, 'EngineRecovered').at(-1)).toMatchObject({ records: 0, lostBytes: 0, tables: [{ level: 0 }] });
    expect((await lab.get('apple')).siblings).toEqual(['red']);
  });
});

describe('compact', () => {
  it('flushes, merges all tables and drops the overwritten value', async () => {
    const lab = await openSingle();
    const { context } = await lab.put('apple', 'red');
    await lab.flush('n1');
    await lab.put('apple', 'green', { context });

    expect((await lab.compact('n1')).outcome).toBe('ok');
    const [started] = eventsOf(lab, 'CompactionStarted');
    expect(started).toMatchObject({ because: 'requested', inputs: [{ level: 0 }, { level: 0 }], outputLevel: 1 });
    expect(started?.at).toBeGreaterThan(eventsOf(lab, 'TableWritten').at(-1)?.at ?? Number.POSITIVE_INFINITY);
    expect(eventsOf(lab, 'CompactionEnded')).toMatchObject([{ droppedVersions: 1, levels: [{ level: 1, tables: 1 }] }]);

    await restart(lab, 'n1');
    expect((await lab.get('apple')).siblings).toEqual(['green']);
  });

  it('leaves the tables unchanged if one is corrupt', async () => {
    const lab = await open({ nodes: 3, ...NO_REPAIR });
    for (let i = 0; i < 20; i++) await lab.put(`key${i}`, 'v'.repeat(1000));
    await lab.flush('n1');
    await lab.flipBit('n1', 'table');

    expect((await lab.compact('n1')).outcome).toBe('corrupt');
    expect(eventsOf(lab, 'CompactionEnded')).toEqual([]);
  });
});

describe('repair', () => {
  it.each(['ap', 'cp'] as const)('sends a missed write without anti-entropy, in %s', async (consistency) => {
    const lab = await open(
      consistency === 'cp' ? { nodes: 3, consistency, antiEntropy: false } : { nodes: 3, ...NO_REPAIR },
    );
    await lab.partition([['n3']]);
    await lab.put('apple', 'red', { via: 'n1' });
    await lab.heal();

    const totals = { ranges: 1, repairedHere: 1, repairedThere: 0 };
    expect(await lab.repair('n3', 'n1')).toMatchObject({ outcome: 'ok', totals });
    expect((await lab.repair('n3', 'n1')).totals).toEqual({ ...totals, repairedHere: 0 });
    await lab.runFor(20_000);
    expect(eventsOf(lab, 'AntiEntropyStarted')).toMatchObject([{ requested: true }, { requested: true }]);
  });

  it('keeps both of two concurrent versions on both nodes', async () => {
    const lab = await open({ nodes: 3, ...NO_REPAIR });
    await lab.partition([['n3']]);
    await lab.put('apple', 'red', { via: 'n1' });
    await lab.put('apple', 'green', { via: 'n3', w: 1 });
    await lab.heal();
    await lab.repair('n1', 'n3');

    expect(await replicaOn(lab, 'n1', 'apple')).toEqual(['green', 'red']);
    expect(await replicaOn(lab, 'n3', 'apple')).toEqual(['green', 'red']);
    expect(await replicaOn(lab, 'n2', 'apple')).toEqual(['red']);
  });

  it('compares only the shared ranges, and has nothing to do without any', async () => {
    const lab = await open(NO_REPAIR);
    expect((await lab.repair('n1', 'n2')).totals?.ranges).toBe(3);
    expect(eventsOf(lab, 'AntiEntropyEnded').map(({ range }) => range)).toEqual(['n1,n2,n3', 'n1,n2,n4', 'n1,n2,n5']);

    const unreplicated = await open({ nodes: 2, n: 1, r: 1, w: 1 });
    expect((await unreplicated.repair('n1', 'n2')).outcome).toBe('nothing-to-do');
  });

  it('heals nothing, and gives up the other ranges when the peer is silent', async () => {
    const lab = await open(NO_REPAIR);
    await lab.cut('n1', 'n2');

    expect(await lab.repair('n1', 'n2')).toMatchObject({ outcome: 'silent', totals: { ranges: 0 }, at: 300_000 });
    expect(eventsOf(lab, 'AntiEntropyStarted')).toHaveLength(1);
    expect(captionsOf(lab)).toContain('n1 gives up its repair with n2, because no response arrives in time.');
  });

  it('runs one repair at a time, and joins requests that wait for the same peer', async () => {
    const lab = await open({ nodes: 3, ...NO_REPAIR });
    const results = await Promise.all(['n2', 'n3', 'n2', 'n3'].map((peer) => lab.repair('n1', peer)));

    expect(results.map(({ outcome }) => outcome)).toEqual(['ok', 'ok', 'ok', 'ok']);
    expect(eventsOf(lab, 'AntiEntropyStarted').map(({ peer }) => peer)).toEqual(['n2', 'n3', 'n2']);
  });

  it('preempts a scheduled round, which is repeated afterwards', async () => {
    const lab = await open({ nodes: 3, antiEntropyIntervalMs: 1000 });
    const scheduled = () => eventsOf(lab, 'AntiEntropyStarted').filter((each) => each.node === 'n1' && !each.requested);
    while (scheduled().length === 0) await lab.runFor(4);
    const now = lab.now();
    await lab.repair('n1', 'n3');
    await lab.runFor(1000);

    expect(eventsOf(lab, 'AntiEntropyEnded')).toContainEqual(
      expect.objectContaining({ outcome: 'preempted', at: now }),
    );
    expect(eventsOf(lab, 'AntiEntropyStarted').find(({ requested }) => requested)?.at).toBe(now);
    expect(scheduled().map(({ peer }) => peer)).toEqual(['n2', 'n2']);
  });

  it('lets the scheduled rounds go on, even if it outlasts their interval', async () => {
    const lab = await open({ nodes: 3, antiEntropyIntervalMs: 100 });
    await lab.cut('n1', 'n2');
    const { at } = await lab.repair('n1', 'n2');
    await lab.runFor(200);

    const later = eventsOf(lab, 'AntiEntropyStarted').filter((round) => round.node === 'n1' && round.at >= at);
    expect(later).not.toEqual([]);
  });

  it.each([1, 2, 3])('repairs the key before any hint or timer if it comes with a heal, seed %i', async (seed) => {
    const lab = await open({}, seed);
    const [entry, , isolated] = (await lab.put('apple', 'red')).replicas.map(({ node }) => String(node)) as [
      string,
      string,
      string,
    ];
    await lab.partition([[isolated]]);
    await lab.put('apple', 'green', { via: entry });
    await lab.runFor(seed === 1 ? 0 : 8000 + 300 * seed);

    void lab.heal(entry, isolated);
    expect((await lab.repair(entry, isolated)).totals).toMatchObject({ repairedThere: 1 });
    const [heal, repair] = lab.commandLog().slice(-2);
    expect(repair?.at).toBe(heal?.at);
    expect(eventsOf(lab, 'AntiEntropyStarted').find(({ requested }) => requested)?.at).toBe(heal?.at);
  });
});

describe.each([
  ['flush', (lab: ObservableLab) => lab.flush('n1')],
  ['compaction', (lab: ObservableLab) => lab.compact('n1')],
  ['repair with n2', (lab: ObservableLab) => lab.repair('n1', 'n2')],
])('a %s', (work, request) => {
  it('does not run on a node that is down', async () => {
    const lab = await open({ nodes: 3 });
    await lab.kill('n1');

    expect(await request(lab)).toMatchObject({ outcome: 'node-down', at: 0 });
    expect(captionsOf(lab)).toContain(`n1 is down, so its ${work} does not run.`);
  });

  it.each([
    ['resumeNode', 'ok'],
    ['kill', 'interrupted'],
  ] as const)('waits for a paused node, and after %s is %s', async (action, outcome) => {
    const lab = await open({ nodes: 3 });
    await lab.pauseNode('n1');
    const result = request(lab);
    await lab.runFor(1000);
    expect(eventsOf(lab, 'OperationEnded')).toEqual([]);
    expect(captionsOf(lab)).toContain(`n1 is paused, so its ${work} waits until it resumes.`);

    await lab[action]('n1');
    await lab.whenIdle();
    expect(eventsOf(lab, 'OperationEnded')).toMatchObject([{ outcome }]);
    expect((await result).outcome).toBe(outcome);
  });
});

it('rejects invalid nodes without logging a command, and an await that a paused node would block forever', async () => {
  const lab = await open({ nodes: 3 });
  await expect(lab.flush('n9')).rejects.toMatchObject({ code: 'no-such-node' });
  await expect(lab.repair('n1', 'n1')).rejects.toMatchObject({ code: 'bad-arguments' });
  expect(lab.commandLog()).toEqual([]);

  await lab.pauseNode('n1');
  await expect(lab.compact('n1')).rejects.toMatchObject({ code: 'paused' });
});

it('saves a script’s commands in a run that replays them, and goes on numbering them', async () => {
  const lab = await open({ nodes: 3 });
  const steps = [{ put: ['apple', 'red'] }, { flush: 'n1' }, { compact: 'n1' }, { repair: ['n1', 'n2'] }];
  await runScript(lab, validateScript({ steps }));
  const run = parseRun(serialiseRun(await captureRun(lab)));
  expect(run.commands.map(({ command }) => command.kind)).toEqual(['Request', 'Flush', 'Compact', 'Repair']);

  const again = await replay(run);
  onTestFinished(() => again.close());
  expect(await again.traceHash()).toBe(await lab.traceHash());
  expect((await again.flush('n2')).operation).toBe('op4');
});
