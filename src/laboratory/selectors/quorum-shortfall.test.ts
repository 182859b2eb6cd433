import { describe, expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { RELOADED } from '#simulator/trace/projections/requests.ts';
import { adviceForMissedQuorum } from './quorum-shortfall';

async function lastAdvice(lab: Awaited<ReturnType<typeof create>>) {
  const request = [...lab.trace.latest().requests.recent.values()].at(-1);
  return request === undefined ? undefined : adviceForMissedQuorum(request, lab.trace.latest());
}

describe('advice for a missed quorum', () => {
  it('blames no replica for a request that a reload has interrupted', async () => {
    const lab = await create({ nodes: 3 }, { seed: 1 });
    await lab.partition([['n1']]);
    await lab.put('k', 'v', { via: 'n1' });
    const view = lab.trace.latest();
    const [request] = view.requests.recent.values();

    expect(request && adviceForMissedQuorum(request, view)).toBeDefined();
    expect(request && adviceForMissedQuorum({ ...request, reason: RELOADED }, view)).toBeUndefined();
    await lab.close();
  });

  it('suggests the majority side in cp mode (rule 18)', async () => {
    const lab = await create({ consistency: 'cp' }, { seed: 3 });
    const { replicas } = await lab.put('cart:alice', 'one');
    const [first, second, third] = replicas.map(({ node }) => node);
    await lab.partition([[first ?? '']]);
    await lab.runFor(8000);
    await lab.put('cart:alice', 'two', { via: first ?? '' });
    expect(await lastAdvice(lab)).toBe(
      `Heal ${first} – ${second} and ${first} – ${third}, or retry via ${second}, which can reach enough replicas.`,
    );
    await lab.heal();
    expect(await lastAdvice(lab)).toMatch(/^Retry via n\d, which can reach enough replicas\.$/);
    await lab.close();
  });

  it('suggests starting the dead replica in ca mode, and warns that the write may be stored (rule 19)', async () => {
    const lab = await create({ consistency: 'ca' }, { seed: 19 });
    const { replicas } = await lab.put('cart:alice', 'one');
    const last = replicas.at(-1)?.node ?? '';
    await lab.kill(last);
    await lab.put('cart:alice', 'two');
    expect(await lastAdvice(lab)).toBe(`Restart ${last}. The write may still have been stored: get the key to check.`);
    await lab.runFor(8000);
    await lab.put('cart:alice', 'three');
    expect(await lastAdvice(lab)).toBe(`Restart ${last}.`);
    await lab.close();
  });

  it('does not suggest a node that has lost data, and says when to retry (rule 18)', async () => {
    const lab = await create({ consistency: 'cp', nodes: 3, antiEntropy: false }, { seed: 18 });
    await lab.put('k', 'kept');
    await lab.kill('n1');
    await lab.wipe('n2');
    await lab.get('k', { via: 'n3' });
    expect(await lastAdvice(lab)).toBe('Restart n1.');
    await lab.start('n1');
    await lab.wipe('n1');
    expect(await lastAdvice(lab)).toBe('Wait until n1 and n2 have rebuilt the lost data.');
    await lab.runFor(20_000);
    expect(await lastAdvice(lab)).toMatch(/^Retry via n\d, which can reach enough replicas\.$/);
    await lab.close();
  });

  it('is omitted for successful requests', async () => {
    const lab = await create();
    await lab.put('cart:alice', 'one');
    expect(await lastAdvice(lab)).toBeUndefined();
    await lab.close();
  });
});
