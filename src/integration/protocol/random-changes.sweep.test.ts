// Changes the ring under load and random faults. After healing, every change must complete and no acknowledged write
// may be missing (rules 5, 32, 33). To rerun a seed:
// `npx vitest run --project sweep protocol/random-changes.sweep -t 'seed 17$'`.
// @module-tag nightly
import { describe, expect, it } from 'vitest';
import { sweep } from '#base/testing/sweep.ts';
import { checkRun, failedVerdicts } from '#simulator/checks/check-registry.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { PRESETS, playRandomHistory } from '../testing/random-history';

const SEEDS = sweep({ whole: 100, sample: 6 });

/** Even seeds turn anti-entropy off and rely on read repair; odd seeds run anti-entropy frequently. */
const repairOf = (seed: number): SettingsInput =>
  seed % 2 === 0 ? { antiEntropy: false } : { antiEntropyIntervalMs: 500 };

const OTHER_SETTINGS: readonly SettingsInput[] = [
  { placement: 'modulo' },
  { placement: 'consistent-hash' },
  { placement: 'equal-partitions' },
  { replication: 'primary-secondary' },
  { consistency: 'ca' },
  { consistency: 'cp' },
  { hintedHandoff: false },
  { versioning: 'plain' },
  { nodes: ['a', 'a', 'b', 'b', 'c'].map((rack, i) => ({ id: `n${i + 1}`, rack })) },
];

async function play(config: SettingsInput, seed: number) {
  const lab = await create(config, { seed });
  const results = await playRandomHistory(lab, seed, PRESETS.ringChanges);
  const verdicts = checkRun(lab.events());
  const violations = failedVerdicts(verdicts).flatMap(({ check, violations: all }) =>
    all.map(({ message }) => `${check}: ${message}`),
  );
  const isPresentSure = verdicts.find(({ check }) => check === 'acknowledged-writes-present')?.kind === 'must';
  const ring = lab.view('ring');
  const nodes = [...lab.view('nodes').values()];
  await lab.close();
  return { violations, isPresentSure, ring, nodes, ok: results.filter(({ outcome }) => outcome === 'ok').length };
}

async function expectConverged(config: SettingsInput, seed: number): Promise<void> {
  const { violations, isPresentSure, ring, nodes, ok } = await play(config, seed);
  expect(violations).toEqual([]);
  expect(isPresentSure).toBe(true);
  expect({ change: ring.change, queue: ring.queue, joining: ring.joining }).toEqual({
    change: undefined,
    queue: [],
    joining: [],
  });
  expect(nodes.map(({ node }) => node).sort()).toEqual(ring.members.map(({ id }) => id).sort());
  expect(ok).toBeGreaterThan(0);
}

describe('no acknowledged write is lost when nodes join and leave under load (rules 5, 32, 33)', () => {
  it.each(SEEDS)('seed %i', (seed) => expectConverged(repairOf(seed), seed));

  describe.each(OTHER_SETTINGS)('with %j', (config) => {
    it.each(sweep({ whole: 12, sample: 1 }))('seed %i', (seed) => expectConverged({ ...repairOf(0), ...config }, seed));
  });
});
