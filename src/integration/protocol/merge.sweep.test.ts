// Tests `conflicts: merge` under partitions, message loss and crashes. Clients update a counter and a list together,
// which exposes lost or double-counted increments. To rerun a seed:
// `npx vitest run --project sweep protocol/merge.sweep -t 'seed 17$'`.
// @module-tag long
import { describe, expect, it } from 'vitest';
import { type RandomStream, randomStream } from '#base/random.ts';
import { sweep } from '#base/testing/sweep.ts';
import { checkRun, failedVerdicts } from '#simulator/checks/check-registry.ts';
import type { ObservableLab, OperationResult } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';

const SEEDS = sweep({ whole: 60, sample: 6 });
const STEPS = 40;

interface Cart {
  readonly n: number;
  readonly items: readonly number[];
}

const cartIn = ({ siblings }: OperationResult): Cart | undefined =>
  siblings?.length === 1 ? (siblings[0] as unknown as Cart) : undefined;

async function count(lab: ObservableLab, random: RandomStream, add: number): Promise<boolean> {
  const [via = 'n1', other = 'n2'] = random.sample(['n1', 'n2', 'n3', 'n4', 'n5'], 2);
  const read = await lab.get('cart', { via });
  const cart = cartIn(read);
  if (cart === undefined || read.context === undefined) return false;
  const next = { n: cart.n + add, items: [...cart.items, add] };
  const put = await lab.put('cart', next, { via: random.chance(0.7) ? via : other, context: read.context });
  return put.outcome === 'ok';
}

async function injectRandomFault(lab: ObservableLab, random: RandomStream, down: Set<string>): Promise<void> {
  const [a = 'n1', b = 'n2'] = random.sample(['n1', 'n2', 'n3', 'n4', 'n5'], 2);
  switch (random.integer(1, 6)) {
    case 1:
      return lab.cut(a, b, { oneWay: random.chance(0.3) });
    case 2:
      return lab.partition([[a, b]]);
    case 3:
      return lab.setLink(a, b, { loss: 0.2, duplicate: 0.2 });
    case 4:
      return random.chance(0.5) ? lab.heal() : lab.heal(a, b);
    case 5:
      if (down.delete(a)) return lab.start(a);
      if (down.size > 0) return lab.runFor(100);
      down.add(a);
      return lab.kill(a);
    default:
      return lab.runFor(random.integer(100, 8000));
  }
}

async function heal(lab: ObservableLab, down: ReadonlySet<string>): Promise<void> {
  await lab.heal();
  for (const { from, to } of lab.view('links').changed.values()) await lab.setLink(from, to, { loss: 0, duplicate: 0 });
  for (const node of down) await lab.start(node);
  await lab.runFor(30_000);
  for (let i = 0; i < 2; i++) {
    await lab.get('cart');
    await lab.runFor(2000);
  }
  await lab.whenIdle();
}

describe("`conflicts: 'merge'` under random faults", () => {
  it.each(SEEDS)('counts every acknowledged increment exactly once: seed %i', async (seed) => {
    const lab = await create({ conflicts: 'merge' }, { seed });
    const random = randomStream(seed, 'merge');
    const down = new Set<string>();
    await lab.put('cart', { n: 0, items: [] });
    const certain: number[] = [];
    for (let i = 1; i <= STEPS; i++) {
      if (random.chance(0.4)) await injectRandomFault(lab, random, down);
      else if (await count(lab, random, i)) certain.push(i);
    }
    await heal(lab, down);
    const read = await lab.get('cart');
    const violations = failedVerdicts(checkRun(lab.events()));
    const found = cartIn(read);
    await lab.close();
    expect(violations).toEqual([]);
    if (found === undefined) return; // the merge lacked a common ancestor, so siblings remain
    expect(found.items).toEqual(expect.arrayContaining(certain));
    expect(found.n).toBe(found.items.reduce((sum, add) => sum + add, 0));
  });

  // Not every conflict can be merged: a partitioned node may lack the siblings' common ancestor.
  it('merges most conflicts automatically', async () => {
    let merged = 0;
    let kept = 0;
    for (const seed of sweep({ whole: 20, sample: 10 })) {
      const lab = await create({ conflicts: 'merge' }, { seed });
      const random = randomStream(seed, 'merge');
      await lab.put('cart', { n: 0, items: [] });
      const down = new Set<string>();
      for (let i = 1; i <= STEPS; i++) {
        if (random.chance(0.4)) await injectRandomFault(lab, random, down);
        else await count(lab, random, i);
      }
      for (const event of lab.events({ kind: 'SiblingsMerged' })) {
        if (event.kind === 'SiblingsMerged' && event.outcome === 'merged') merged++;
        else kept++;
      }
      await lab.close();
    }
    expect(merged).toBeGreaterThan(kept);
  });
});
