// Checks that `cp` histories are linearizable per key under link cuts, message loss, duplication, slow links and
// crashes (rule 18). To rerun a seed:
// `npx vitest run --project sweep protocol/cp.sweep -t 'seed 17$'`.
// @module-tag long
import { describe, expect, it } from 'vitest';
import { sweep } from '#base/testing/sweep.ts';
import { checkRun, failedVerdicts } from '#simulator/checks/check-registry.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { PRESETS, playRandomHistory } from '../testing/random-history';

const configOf = (seed: number): SettingsInput => ({
  consistency: 'cp',
  requestTimeoutMs: 500,
  antiEntropyIntervalMs: 500,
  readRepair: seed % 2 === 0,
  // Half of the seeds truncate clocks to one entry (rule 14). This is safe because truncation keeps the newest entry,
  // which decides the register's value.
  clockLimit: seed % 4 < 2 ? 10 : 1,
  // Half of the seeds purge tombstones during the workload; later writes must still be ordered after them (rule 28).
  ...(seed % 8 < 4 ? {} : { tombstoneGraceMs: 300 }),
});

const SEEDS = sweep({ whole: 500, sample: 16 });

describe('cp histories are linearizable per key under random faults (rule 18)', () => {
  // Without read repair, only the write-back phase keeps reads monotonic. Anti-entropy runs throughout, and must not
  // break linearizability by spreading the newest value at arbitrary times.
  it.each(SEEDS)('seed %i', async (seed) => {
    const lab = await create(configOf(seed), { seed });
    await lab.pause();
    const results = await playRandomHistory(lab, seed, PRESETS.concurrent);
    const verdicts = checkRun(lab.events());
    await lab.close();
    expect(verdicts.find(({ check }) => check === 'linearizability')?.kind).toBe('must');
    expect(failedVerdicts(verdicts)).toEqual([]);
    expect(results.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThan(1);
  });
});
