// Tests request behaviour that the scripted transcript tests cannot express: concurrent requests, and events that must
// not occur.
import { describe, expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { validateRun } from '#simulator/lab/runs/run-file.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { extendedPreferenceList } from '../testing/queries';

describe('concurrent writes to one key (rule 12)', () => {
  it('are all kept as siblings when forty blind puts arrive at once through five nodes', async () => {
    const lab = await create({}, { seed: 12 });
    const values = Array.from({ length: 40 }, (_, i) => `v${i}`);
    const puts = await Promise.all(values.map((value, i) => lab.put('k', value, { via: `n${(i % 5) + 1}` })));
    expect(puts.map(({ outcome }) => outcome)).toEqual(values.map(() => 'ok'));
    await lab.runFor(2000);
    const read = await lab.get('k');
    expect([...(read.siblings ?? [])].sort()).toEqual([...values].sort());
    await lab.close();
  });
});

describe('sixty concurrent writes to one key at one cp coordinator (rules 16, 18)', () => {
  it('all succeed, and each gets exactly one response', async () => {
    const lab = await create({ consistency: 'cp' }, { seed: 18 });
    const puts = await Promise.all(Array.from({ length: 60 }, (_, i) => lab.put('k', `v${i}`, { via: 'n1' })));
    const answers = lab.events({ kind: 'RequestAnswered' });
    expect(puts.filter(({ outcome }) => outcome !== 'ok')).toEqual([]);
    expect(answers).toHaveLength(60);
    await lab.close();
  });
});

describe('an operation result', () => {
  it('can be mutated without affecting the replicas or the command log', async () => {
    const lab = await create({}, { seed: 2 });
    const phone = lab.client('phone');
    const answers = [
      await phone.put('cart', ['pen']),
      await phone.get('cart'),
      await phone.put('bytes', Buffer.of(1, 2)),
    ];
    for (const { siblings: [value] = [] } of answers) {
      if (value instanceof Uint8Array) value.fill(9);
      else (value as unknown[]).push('ink');
    }
    await lab.whenIdle();
    const read = async (key: string) => (await lab.get(key, { all: true })).siblings;
    expect([await read('cart'), await read('bytes')]).toEqual([[['pen']], [Uint8Array.of(1, 2)]]);
    expect(validateRun(JSON.parse(JSON.stringify(lab.commandLog()))).commands).toEqual(lab.commandLog());
    await lab.close();
  });

  it('rejects if the lab closes first, but causes no unhandled rejection if it is not awaited', async () => {
    const lab = await create({}, { seed: 2 });
    const phone = lab.client('phone');
    void [lab.put('a', 1), lab.load(), phone.put('b', 2), phone.wait(50)]; // an unhandled rejection would fail this file
    const awaited = phone.wait(1_000_000).catch(({ code }) => code);
    await lab.runFor(1);
    await lab.close();
    expect(await awaited).toBe('closed');
  });
});

describe('a write quorum made up only of fallbacks (rule 17)', () => {
  it('holds hints for distinct home replicas, which receive the write after the partition heals', async () => {
    const lab = await create({}, { seed: 1 });
    await lab.partition([['n1', 'n2']]); // cuts n1 and n2 off from the home replicas n5, n3, n4
    const put = await lab.put('torn', 'v', { via: 'n1' });
    expect(put.outcome).toBe('ok');
    const owners = put.replicas.flatMap(({ state, standsInFor }) => (state === 'acknowledged' ? [standsInFor] : []));
    expect(new Set(owners).size).toBe(2);
    await lab.heal();
    await lab.runFor(20_000);
    expect(lab.view('versions').get('torn')?.holders.size).toBe(2);
    expect((await lab.get('torn')).siblings).toEqual(['v']);
    await lab.close();
  });
});

describe('just after a partition heals, before gossip has caught up (rule 21)', () => {
  const valuesAfterResolving = async (all: boolean): Promise<readonly unknown[]> => {
    const lab = await create({}, { seed: 1 });
    const [first, second, , other] = extendedPreferenceList(lab, 'cart');
    await lab.partition([[first, second]]);
    await lab.runFor(8000);
    await Promise.all([lab.put('cart', 'pen', { via: first }), lab.put('cart', 'ink', { via: other })]);
    await lab.heal();
    const { context = '' } = await lab.get('cart', { via: first, all });
    await lab.put('cart', 'pen and ink', { via: first, context });
    await lab.runFor(20_000);
    const { siblings = [] } = await lab.get('cart');
    await lab.close();
    return siblings;
  };

  it('the context from a quorum read misses one sibling, but the context from an `all` read covers both', async () => {
    expect([...(await valuesAfterResolving(false))].sort()).toEqual(['ink', 'pen and ink']);
    expect(await valuesAfterResolving(true)).toEqual(['pen and ink']);
  });

  it('a get with `all` queries every reachable node, and fails if fewer than R respond', async () => {
    const lab = await create({}, { seed: 1 });
    const [first, second, third, ...fallbacks] = extendedPreferenceList(lab, 'cart');
    await lab.put('cart', 'pen');
    await lab.kill(third);
    const read = await lab.get('cart', { via: first, all: true });
    const answered = read.replicas.filter(({ state }) => state === 'acknowledged').map(({ node }) => node);
    expect([read.outcome, answered]).toEqual(['ok', [first, second, ...fallbacks]]);
    await lab.partition([[first]]);
    expect((await lab.get('cart', { via: first, all: true })).reason).toMatch(/^R=2: 1 of 2 answered/);
    await lab.close();
  });
});

describe('a node failure (rule 25)', () => {
  it('does not change a key’s preference list', async () => {
    const lab = await create({}, { seed: 25 });
    const before = preferenceListOf(lab.config, 'k');
    await lab.put('k', 'v');
    await lab.kill(before[1] ?? '');
    await lab.runFor(9000);
    await lab.put('k', 'w');
    const started = lab
      .events({ kind: 'CoordinationStarted' })
      .map((event) => 'preference' in event && event.preference);
    expect(started).toEqual([before, before]);
    await lab.close();
  });
});

describe('read repair (rule 27)', () => {
  it('repairs nothing when it is disabled', async () => {
    const lab = await create({ readRepair: false, hintedHandoff: false }, { seed: 29 });
    const [first, , third] = extendedPreferenceList(lab, 'k');
    await lab.cut(first, third);
    await lab.put('k', 'v', { via: first });
    await lab.heal();
    await lab.get('k', { via: first });
    await lab.whenIdle();
    expect(lab.events({ kind: 'ReadRepairSent' })).toEqual([]);
    await lab.close();
  });
});
