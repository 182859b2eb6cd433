// Produces each anomaly in a real run and checks its explanation.
import { describe, expect, it } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { anomalyOf } from '#simulator/trace/story/anomaly-text.ts';
import { byLabel } from '#simulator/trace/story/fate-text.ts';
import { whyRequest } from '#simulator/trace/why/why.ts';
import { answerLines } from '#simulator/trace/why/why-text.ts';

const anomalies = (lab: ObservableLab) => {
  const view = lab.trace.latest();
  return [...view.requests.recent.values()].map((request) => anomalyOf(request, view, byLabel));
};

function whyLast({ trace }: ObservableLab): string {
  const last = [...trace.latest().requests.recent.keys()].at(-1);
  const answer = last && whyRequest(trace, last);
  return answer ? answerLines(answer).join('\n') : '';
}

describe('anomaly detection for successful requests', () => {
  it('explains a stale read by naming the replicas that responded and noting R + W ≤ N', async () => {
    const lab = await create({ r: 1, w: 1, readRepair: false }, { seed: 3 });
    await lab.put('k', 'old');
    const [first, , third] = lab.view('requests').recent.values().next().value?.preference ?? [];
    if (first === undefined || third === undefined) throw new Error('the key has a preference list');
    const { context = '' } = await lab.get('k', { via: first });
    await lab.cut(first, third);
    await lab.put('k', 'new', { context, via: first });
    const read = await lab.get('k', { via: third });
    expect(read).toMatchObject({ outcome: 'ok', siblings: ['old'] });
    const last = anomalies(lab).at(-1);
    expect(last).toMatchObject({ kind: 'stale', label: 'stale' });
    expect(last?.explanation).toBe('The read missed D2, which had been acknowledged');
    expect(whyLast(lab)).toMatch(new RegExp(`R \\+ W ≤ N[\\s\\S]*${third} .*Missed “new”`));
    expect(anomalies(lab).slice(0, -1)).toEqual([undefined, undefined, undefined]);
    await lab.close();
  });

  it('does not blame R when a read of all replicas is stale', async () => {
    const lab = await create({ r: 1, w: 1 }, { seed: 3 });
    await lab.put('k', 'old');
    const [first = '', ...others] = lab.view('requests').recent.values().next().value?.preference ?? [];
    await lab.partition([[first]]);
    await lab.put('k', 'new', { via: first });
    await lab.get('k', { via: others[0] ?? '', all: true });
    const last = anomalies(lab).at(-1);
    expect(last?.label).toBe('stale');
    expect(whyLast(lab)).toMatch(/^[^≤]*counted the fallbacks[^≤]*$/);
    await lab.close();
  });

  it('names the winning write when a write is lost to clock skew', async () => {
    const lab = await create({ conflicts: 'last-write-wins' }, { seed: 3 });
    await lab.put('k', 'first', { via: 'n1' });
    await lab.whenIdle();
    const [coordinator] = lab.view('requests').recent.values().next().value?.preference ?? [];
    await lab.setClock(coordinator ?? '', { offsetMs: -60_000 });
    expect(await lab.put('k', 'second', { via: coordinator ?? '' })).toMatchObject({ outcome: 'ok' });
    await lab.whenIdle();
    expect(anomalies(lab)[1]).toMatchObject({
      kind: 'lost',
      explanation: 'D2 was discarded: D1 has a later timestamp',
    });
    expect(whyLast(lab)).toContain(`${coordinator}’s clock was 60 s behind`);
    expect(anomalies(lab)[0]).toBeUndefined();
    await lab.close();
  });

  it('says that a read misses a lost write, and does not blame fallbacks', async () => {
    const lab = await create({}, { seed: 1 });
    await lab.put('cart', 'pen');
    await lab.runFor(100);
    const home = ['n1', 'n2', 'n5'];
    for (const node of home) await lab.kill(node);
    for (const node of home) await lab.wipe(node);
    for (const node of home) await lab.start(node);
    await lab.get('cart');
    const loss = 'is lost: no node in the ring has a copy';
    expect(anomalies(lab)).toMatchObject([
      { label: 'ok, but lost', explanation: `D1 ${loss}` },
      { label: 'misses a lost write', explanation: 'The read missed D1, which had been acknowledged' },
    ]);
    expect(whyLast(lab)).toMatch(/n5.*Disk wiped(?![\s\S]*fallback)/);
    await lab.close();
  });

  it('flags a blind put that creates siblings, but not a put with a context', async () => {
    const lab = await create();
    await lab.put('k', 'one');
    await lab.put('k', 'two');
    const { context = '' } = await lab.get('k');
    await lab.put('k', 'both', { context });
    expect(anomalies(lab).map((flaw) => flaw?.label)).toEqual([undefined, 'now 2 siblings', undefined, undefined]);
    await lab.close();
  });

  it('flags a delete that leaves the value in place because it has no causal context', async () => {
    const lab = await create();
    await lab.put('k', 'one');
    expect((await lab.delete('k')).note).toMatch(/^A value is still there: /);
    const { context = '' } = await lab.get('k');
    expect((await lab.delete('k', { context })).note).toBeUndefined();
    expect(anomalies(lab).map((flaw) => flaw?.label)).toEqual([undefined, 'a value survives', undefined, undefined]);
    await lab.close();
  });

  it('flags no stale read in cp mode or after a tombstone is purged', async () => {
    const strict = await create({ consistency: 'cp' }, { seed: 5 });
    for (const value of [1, 2, 3]) {
      await strict.put('k', value, { via: `n${value}` });
      await strict.get('k', { via: `n${value + 2}` });
    }
    expect(anomalies(strict).filter((flaw) => flaw !== undefined)).toEqual([]);
    await strict.close();
    const lab = await create({ tombstoneGraceMs: 1000, antiEntropyIntervalMs: 1000 });
    await lab.put('k', 1);
    const { context = '' } = await lab.get('k');
    await lab.delete('k', { context });
    await lab.runFor(60_000);
    expect(lab.events({ kind: 'TombstoneReaped' }).length).toBeGreaterThan(0);
    await lab.get('k');
    expect(anomalies(lab).at(-1)).toBeUndefined();
    await lab.close();
  });
});
