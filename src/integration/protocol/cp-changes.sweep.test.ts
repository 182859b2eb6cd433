// Checks that `cp` histories stay linearizable per key while nodes join, leave and are replaced, under link cuts,
// message loss, duplication, slow links and crashes (rules 18, 32). To rerun a seed:
// `npx vitest run --project sweep protocol/cp-changes.sweep -t 'seed 17$'`.
// @module-tag long
import { describe, expect, it } from 'vitest';
import { sweep } from '#base/testing/sweep.ts';
import { checkRun, failedVerdicts } from '#simulator/checks/check-registry.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { PRESETS, playRandomHistory } from '../testing/random-history';

const SEEDS = sweep({ whole: 100, sample: 6 });

describe('cp histories stay linearizable while the ring changes (rules 18, 32)', () => {
  it.each(SEEDS)('seed %i', async (seed) => {
    const timing = { requestTimeoutMs: 500, antiEntropyIntervalMs: 500, readRepair: seed % 2 === 0 };
    const lab = await create({ consistency: 'cp', ...timing }, { seed });
    await lab.pause();
    const results = await playRandomHistory(lab, seed, { ...PRESETS.concurrent, ringChanges: 5, healMs: 60_000 });
    const verdicts = checkRun(lab.events());
    const { changes, change } = lab.view('ring');
    await lab.close();
    expect(verdicts.find(({ check }) => check === 'linearizability')?.kind).toBe('must');
    expect(failedVerdicts(verdicts)).toEqual([]);
    expect(change).toBeUndefined();
    expect(changes.length).toBeGreaterThan(0);
    expect(results.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThan(5);
  });
});
