// Rule 17: `ap` does not guarantee linearizability, and the checker finds the violations.
import { describe, expect, it } from 'vitest';
import { checkRun } from '#simulator/checks/check-registry.ts';
import type { Verdict } from '#simulator/checks/trace-model/verdict.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';

const SIDES = [
  ['n1', 'n2'],
  ['n3', 'n4', 'n5'],
];

const linearizability = (lab: ObservableLab): Verdict | undefined =>
  checkRun(lab.events()).find(({ check }) => check === 'linearizability');

describe('the history of a sloppy quorum (rule 17)', () => {
  it('is linearizable when nothing fails', async () => {
    const lab = await create({ consistency: 'ap' }, { seed: 17 });
    let { context } = await lab.put('k', 'v0');
    for (const i of [1, 2, 3]) {
      const via = `n${i}`;
      const seen = await lab.get('k', { via });
      expect(seen.siblings).toEqual([`v${i - 1}`]);
      ({ context } = await lab.put('k', `v${i}`, { via, ...(context === undefined ? {} : { context }) }));
    }
    expect(linearizability(lab)).toMatchObject({ kind: 'report', ok: true, violations: [] });
    await lab.close();
  });

  it('is not linearizable when a read on one side of a partition misses a write on the other', async () => {
    const lab = await create({ consistency: 'ap' }, { seed: 17 });
    await lab.partition(SIDES);
    const left = await lab.put('k', 'left', { via: 'n1' });
    const right = await lab.put('k', 'right', { via: 'n5' });
    expect([left.outcome, right.outcome]).toEqual(['ok', 'ok']);
    const stale = await lab.get('k', { via: 'n1' });
    expect(stale.siblings).toEqual(['left']);
    const violations = linearizability(lab)?.violations;
    expect(violations).toEqual([{ at: stale.at, node: 'n1', key: 'k', message: expect.any(String) }]);
    expect(violations?.[0]?.message).toContain('get r3 of k through n1, which returned “left”: no order of');
    await lab.close();
  });

  it('is not linearizable when a read returns siblings after a partition heals', async () => {
    const lab = await create({ consistency: 'ap' }, { seed: 17 });
    await lab.partition(SIDES);
    await lab.put('k', 'left', { via: 'n1' });
    await lab.put('k', 'right', { via: 'n5' });
    await lab.heal();
    await lab.runFor(20_000);
    const both = await lab.get('k');
    expect([...(both.siblings ?? [])].sort()).toEqual(['left', 'right']);
    expect(linearizability(lab)?.violations[0]?.message).toContain(
      'these are siblings, and a register holds one value at a time',
    );
    await lab.close();
  });
});
