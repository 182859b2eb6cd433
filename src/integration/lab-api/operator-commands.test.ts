// Flush, compact and repair through the Lab API: their effects, their outcomes and their replay.
import { describe, expect, it, onTestFinished } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { EventOf, LabEvent } from '#simulator/trace/events/event.ts';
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
});
