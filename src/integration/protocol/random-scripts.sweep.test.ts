// Runs random kills, link cuts, reads and writes. After healing, every acknowledged write must be present or superseded
// on all of its replicas. To rerun a seed:
// `npx vitest run --project sweep protocol/random-scripts.sweep -t 'seed 17$'`.
// @module-tag long
import { describe, expect, it } from 'vitest';
import { sweep } from '#base/testing/sweep.ts';
import { checkRun, failedVerdicts } from '#simulator/checks/check-registry.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { PRESETS, playRandomHistory } from '../testing/random-history';

/** In seed 9400082, no request succeeds. */
const SEEDS = [9400082, ...sweep({ whole: 200, sample: 8 })];

const OTHER_SETTINGS: readonly SettingsInput[] = [
  { versioning: 'plain' },
  { replication: 'primary-secondary' },
  { consistency: 'ca' },
  { placement: 'modulo' },
  { placement: 'consistent-hash' },
  { placement: 'equal-partitions' },
  { hintedHandoff: false },
  { readRepair: false, hintedHandoff: false },
  { antiEntropy: false },
  { n: 5, r: 3, w: 3 },
  { consistency: 'cp' },
  { conflicts: 'last-write-wins' },
  { conflicts: 'merge' },
  { tombstoneGraceMs: 2000 },
  { tombstoneGraceMs: 2000, readRepair: false, hintedHandoff: false },
  { consistency: 'cp', tombstoneGraceMs: 2000 },
  { clockLimit: 1 },
  { clockLimit: 2 },
  { clockLimit: 2, versioning: 'plain' },
];

async function play(config: SettingsInput, seed: number): Promise<{ violations: string[]; ok: number }> {
  const lab = await create({ antiEntropyIntervalMs: 1000, ...config }, { seed });
  const results = await playRandomHistory(lab, seed, {
    ...PRESETS.faults,
    finalReads: config.antiEntropy === false ? 2 : 0,
  });
  const violations = failedVerdicts(checkRun(lab.events())).flatMap(({ check, violations: all }) =>
    all.map(({ message }) => `${check}: ${message}`),
  );
  await lab.close();
  return { violations, ok: results.filter(({ outcome }) => outcome === 'ok').length };
}

describe('no acknowledged write is lost under random faults (rules 10, 12, 17, 25–27, 30)', () => {
  it.each(SEEDS)('seed %i', async (seed) => {
    const first = await play({}, seed);
    expect(first.violations).toEqual([]);

    // Early faults can leave no quorum for any request. Such a run shows nothing, so another one must.
    const { violations, ok } = first.ok > 0 ? first : await play({}, seed + 1_000_000);
    expect(violations).toEqual([]);
    expect(ok).toBeGreaterThan(0);
  });

  describe.each(OTHER_SETTINGS)('with %j', (config) => {
    it.each(sweep({ whole: 20, sample: 1 }))('seed %i', async (seed) => {
      expect((await play(config, seed)).violations).toEqual([]);
    });
  });
});
