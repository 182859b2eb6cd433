// Compares the predictor with the table in the PBS paper and with a more precise simulation (test vectors in pbs.json).
// @module-tag long
import { existsSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { quantileOf } from '#base/latency-histogram.ts';
import { type RandomStream, randomStream } from '#base/random.ts';
import { thirdPartyPath } from '#base/testing/fixtures.ts';
import { fractionAtOrBelow, ReadsAfterWrites } from './read-after-write';

const VECTORS = thirdPartyPath('vectors/pbs.json');
const N = 3;
const TRIALS = 400_000;

interface Fit {
  readonly p_pareto: number;
  readonly xm: number;
  readonly alpha: number;
  readonly exp_lambda: number;
}

interface Vectors {
  readonly fits: { readonly 'LNKD-SSD': { readonly 'W=A=R=S': Fit }; readonly 'LNKD-DISK': { readonly W: Fit } };
  readonly table: readonly {
    readonly config: 'LNKD-SSD' | 'LNKD-DISK';
    readonly R: number;
    readonly W: number;
    readonly mc2M: Record<'Lr999' | 'Lw999' | 't999' | 'pConsistentAt0', number>;
  }[];
}

/** Samples a latency from the PBS paper's fitted distribution: a Pareto body with an exponential tail. */
function sampleLatency({ p_pareto, xm, alpha, exp_lambda }: Fit, random: RandomStream): number {
  const rest = random.integer(1, 2 ** 30) / 2 ** 30;
  return random.chance(p_pareto) ? xm * rest ** (-1 / alpha) : -Math.log(rest) / exp_lambda;
}

function simulate(write: Fit, other: Fit): ReadsAfterWrites {
  const random = randomStream(1, 'wars');
  return new ReadsAfterWrites(N, TRIALS, ({ shown, acknowledged, asked, answered }) => {
    for (let i = 0; i < N; i++) {
      const arrival = sampleLatency(write, random);
      const question = sampleLatency(other, random);
      shown[i] = arrival;
      acknowledged[i] = arrival + sampleLatency(other, random);
      asked[i] = question;
      answered[i] = question + sampleLatency(other, random);
    }
  });
}

const missing = !existsSync(VECTORS);
it.skipIf(missing)(
  missing ? `staleness as published: ${VECTORS} is missing` : 'latencies and staleness are as published',
  { tags: 'nightly' },
  () => {
    const { fits, table } = JSON.parse(readFileSync(VECTORS, 'utf8')) as Vectors;
    const ssd = fits['LNKD-SSD']['W=A=R=S'];
    const runs = { 'LNKD-SSD': simulate(ssd, ssd), 'LNKD-DISK': simulate(fits['LNKD-DISK'].W, ssd) };
    const isNear = (value: number, published: number, tolerance: number): boolean =>
      Math.abs(value - published) <= tolerance * published;
    const wrong = table.flatMap(({ config, R, W, mc2M }) => {
      const { readMs, writeMs, freshAfterMs } = runs[config].forQuorums(R, W);
      const found = {
        Lr999: quantileOf(readMs, 0.999),
        Lw999: quantileOf(writeMs, 0.999),
        t999: quantileOf(freshAfterMs, 0.999),
        pConsistentAt0: fractionAtOrBelow(freshAfterMs, 0),
      };
      const near =
        isNear(found.Lr999, mc2M.Lr999, 0.05) &&
        isNear(found.Lw999, mc2M.Lw999, 0.05) &&
        isNear(found.t999, mc2M.t999, 0.15) &&
        Math.abs(found.pConsistentAt0 - mc2M.pConsistentAt0) < 0.005;
      return near ? [] : [{ config, R, W, found, published: mc2M }];
    });
    expect(table).toHaveLength(12);
    expect(wrong).toEqual([]);
  },
);
