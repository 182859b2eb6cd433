// The results of the displayed comparison.
import { useMemo } from 'react';
import { type Comparison, seedsOf } from '#simulator/analysis/comparison/comparison.ts';
import { type DesignResult, resultOf } from '#simulator/analysis/comparison/report.ts';
import type { Measurement } from '#simulator/analysis/comparison/run-design.ts';
import { jobsFor } from '#simulator/analysis/design-pool/design-pool.ts';
import { type Runs, useDesignRuns } from '../context/use-design-runs';

export interface RowResult extends DesignResult {
  /** The run of the first seed. */
  readonly drawn: Measurement | undefined;
}

export interface Results extends Runs {
  /** They have the figures of all seeds once every row has them, and until then those of the first. */
  readonly rows: readonly RowResult[];
}

export function useResults(comparison: Comparison): Results {
  const { scenario, designs, timing } = comparison;
  const jobs = useMemo(() => jobsFor(scenario, timing), [scenario, timing]);
  const [firstSeed = 1, ...laterSeeds] = seedsOf(comparison);
  const [{ first, later }, runs] = useDesignRuns((stateOf) => ({
    first: designs.map((design) => stateOf(jobs.drawn(design, firstSeed))),
    later: designs.map((design) => laterSeeds.map((seed) => stateOf(jobs.counted(design, seed)))),
  }));

  const rows = first.map((drawn, i): RowResult => {
    const counted = [drawn, ...(runs.status === 'finished' ? (later[i] ?? []) : [])];
    const error = counted.find((state) => state.error !== undefined)?.error;
    if (error !== undefined) return { samples: [], skipped: [], error, drawn: undefined };

    return { ...resultOf(counted.flatMap((state) => state.result ?? [])), drawn: drawn.result };
  });
  return { ...runs, rows };
}
