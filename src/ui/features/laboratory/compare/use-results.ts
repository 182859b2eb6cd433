// The results of the displayed comparison. They outlast the page, so that returning to it runs nothing again.
import { useEffect } from 'react';
import { create } from 'zustand';
import { type Comparison, seedsOf } from '../../../../analysis/comparison/comparison';
import { DesignPool, isFinished, jobId, type PoolState } from '../../../../analysis/comparison/design-pool';
import { type DesignResult, resultOf } from '../../../../analysis/comparison/report';
import type { Measurement } from '../../../../analysis/comparison/run-design';

const pool: DesignPool = new DesignPool((state) => usePool.setState(state));
const usePool = create<PoolState>()(() => pool.state);
const cancel = (): void => pool.cancel();

export interface RowResult extends DesignResult {
  /** The run of the first seed. */
  readonly drawn: Measurement | undefined;
}

export interface Results {
  /** They have the figures of all seeds once every row has them, and until then those of the first. */
  readonly rows: readonly RowResult[];
  readonly status: 'running' | 'cancelled' | 'finished';
  readonly done: number;
  readonly canRetry: boolean;
  readonly cancel: () => void;
  readonly resume: () => void;
}

/** REQUIRES: one component at a time uses this hook, and `comparison` keeps its identity until it changes. */
export function useResults(comparison: Comparison): Results {
  const { scenario, designs } = comparison;
  useEffect(() => pool.schedule(comparison), [comparison]);
  useEffect(() => cancel, []);

  const runner = usePool();
  const jobs = runner.scenario === scenario ? runner.jobs : undefined;
  const states = designs.map((design) => seedsOf(comparison).map((seed) => jobs?.get(jobId(design, seed))));
  const all = states.flat();
  const isComplete = all.every(isFinished);

  const rows = states.map((row): RowResult => {
    const counted = isComplete ? row : row.slice(0, 1);
    const error = counted.find((state) => state?.error !== undefined)?.error;
    if (error !== undefined) return { samples: [], skipped: [], error, drawn: undefined };

    return { ...resultOf(counted.flatMap((state) => state?.result ?? [])), drawn: row[0]?.drawn };
  });

  const unfinished = runner.isCancelled && jobs ? 'cancelled' : 'running';
  return {
    rows,
    status: isComplete ? 'finished' : unfinished,
    done: all.reduce((sum, state) => sum + (state?.done ?? 0), 0) / all.length,
    canRetry: all.some((state) => state?.canRetry),
    cancel,
    resume: () => pool.schedule(comparison),
  };
}
