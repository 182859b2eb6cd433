// Runs a student's design in a worker, and saves the result as their work.
import { useEffect, useRef, useState } from 'react';
import type { Comparison } from '../../../../analysis/comparison/comparison';
import type { Measurement } from '../../../../analysis/comparison/run-design';
import { startDesignWorker } from '../../../../course/design/design-client';
import type { Choices } from '../../../../course/design/design-task';
import { type DesignVerdict, judgeDesign } from '../../../../course/design/judge-design';
import { showError } from '../../../browser/toast';
import { type AssignedDesign, addDesignWork } from './design-work';

export interface DesignRun {
  readonly verdict: DesignVerdict;
  /** The last seed that ran, which is the one that broke a limit if any did. */
  readonly last: { readonly comparison: Comparison; readonly measurement: Measurement } | undefined;
}

/** Outlasts the page, so that returning from the laboratory runs nothing again. */
let latest: { readonly of: string; readonly result: DesignRun } | undefined;

export function useDesignRun(assigned: AssignedDesign) {
  const of = JSON.stringify([assigned.item, assigned.studentId]);
  const [result, setResult] = useState(latest?.of === of ? latest.result : undefined);
  /** Counts the seeds from 1 while a design runs. */
  const [runningSeed, setRunningSeed] = useState<number>();
  const running = useRef<AbortController>(undefined);
  useEffect(() => () => running.current?.abort(), []);

  const run = async (choices: Choices): Promise<void> => {
    running.current?.abort();
    running.current = new AbortController();
    const { signal } = running.current;
    const worker = startDesignWorker(signal);
    let last: DesignRun['last'];
    let seeds = 0;

    try {
      const verdict = await judgeDesign(assigned.item.task, choices, async (scenario, design, seed) => {
        setRunningSeed(++seeds);
        const measurement = await worker.call('runDesign', scenario, design, seed);
        last = { comparison: { scenario, designs: [{ ...design, name: `Seed ${seed}` }] }, measurement };
        return measurement;
      });

      const answer = { choices };
      await addDesignWork(assigned, { attempt: answer, ...(verdict.isPassed && { solution: answer }) }).catch(
        showError,
      );
      latest = { of, result: { verdict, last } };
      setResult(latest.result);
    } catch (thrown) {
      if (!signal.aborted) showError(thrown);
    } finally {
      worker.terminate();
      if (!signal.aborted) setRunningSeed(undefined);
    }
  };

  return { result, runningSeed, run };
}
