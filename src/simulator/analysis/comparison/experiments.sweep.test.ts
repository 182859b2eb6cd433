// Each ready experiment's conclusion holds on every seed.
import { expect, test } from 'vitest';
import { sweepSize } from '#base/testing/sweep.ts';
import type { Figures } from '../../trace/traffic/figures';
import { runComparison } from './compare';
import { validateComparison } from './comparison';
import { EXPERIMENTS } from './experiments';
import { summarise } from './report';

type Row = Readonly<Record<keyof Figures, number>>;

const SEEDS = sweepSize({ whole: 20, sample: 8 });

const CONCLUSIONS: Record<string, { sentence: RegExp; check: (...rows: Row[]) => void }> = {
  partition: {
    sentence: /^“Sloppy quorum” had fewer unsuccessful requests.*but more stale reads/,
    check(sloppy, strict, cp) {
      expect([sloppy.failed, strict.staleReads, cp.staleReads, cp.siblings]).toEqual([0, 0, 0, 0]);
      expect(Math.min(sloppy.staleReads, strict.failed, cp.failed)).toBeGreaterThan(20);
      expect(cp.messagesPerRequest).toBeGreaterThan(strict.messagesPerRequest);
    },
  },
  'backward-reads': {
    sentence: /^“Linearizable” had fewer reads that went backwards.*but a higher p99 latency/,
    check(strict, cp) {
      expect([strict.failed, strict.staleReads, cp.failed, cp.staleReads, cp.backwardReads]).toEqual([0, 0, 0, 0, 0]);
      expect(strict.p99Ms).toBeLessThan(cp.p99Ms);
    },
  },
  repair: {
    sentence: /shorter time until replicas agreed than “Read repair only”.*but more repair messages/,
    check(hints, readRepair, antiEntropy) {
      expect(hints.agreementMs).toBeLessThan(antiEntropy.agreementMs);
      expect(readRepair.agreementMs).toBeNull();
      expect(readRepair.differingKeys).toBeGreaterThan(0);
      expect(readRepair.repairMessages).toBeLessThan(hints.repairMessages);
      expect(hints.repairMessages).toBeLessThan(antiEntropy.repairMessages);
    },
  },
  'slow-disk': {
    sentence: /fewer stale reads than “Wait for one”.*but a higher median latency/,
    check(one, two, all) {
      expect(one.staleReads).toBeGreaterThan(0);
      expect([two.staleReads, all.staleReads]).toEqual([0, 0]);
      expect(10 * one.p50Ms).toBeLessThan(two.p50Ms);
      expect(2 * two.p99Ms).toBeLessThan(all.p99Ms);
    },
  },
  'concurrent-updates': {
    sentence:
      /^“Last write wins” lost acknowledged writes on (\d+) of \1 seeds; “Keep siblings” lost none.*fewer responses with siblings/,
    check(kept, lastWins) {
      expect([kept.lostWrites, lastWins.siblings]).toEqual([0, 0]);
      expect(Math.min(kept.siblings, lastWins.lostWrites)).toBeGreaterThan(0);
    },
  },
  overload: {
    sentence: /^“12 nodes” had fewer unsuccessful requests than “3 nodes”.*; “12 nodes, hot key” had \d\d/,
    check(three, six, twelve, hot) {
      expect(three.failed).toBeGreaterThan(six.failed);
      expect(six.failed).toBeGreaterThanOrEqual(twelve.failed);
      expect(twelve.failed / twelve.requests).toBeLessThan(0.03);
      expect(hot.failed / hot.requests).toBeGreaterThan(0.2);
    },
  },
  regions: {
    sentence: /^“Local quorum” had fewer unsuccessful requests.*but more stale reads/,
    check(local, global) {
      expect([local.failed, global.staleReads]).toEqual([0, 0]);
      expect(Math.min(local.staleReads, global.failed)).toBeGreaterThan(20);
      expect(10 * local.p50Ms).toBeLessThan(global.p50Ms);
    },
  },
};

test.each([...EXPERIMENTS])('%s', { tags: 'nightly' }, async (name, file) => {
  const { sentence, check } = CONCLUSIONS[name] ?? expect.unreachable('the experiment needs a conclusion');
  const comparison = { ...validateComparison(file), seeds: SEEDS };
  const results = await runComparison(comparison);

  expect(results.flatMap(({ skipped, error }) => error ?? skipped)).toEqual([]);
  for (let seed = 0; seed < SEEDS; seed++) check(...results.map(({ samples }) => samples[seed] as Row));
  expect(summarise(comparison, results).tradeOff).toMatch(sentence);
});
