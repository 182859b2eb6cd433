// Tries a task's designs in a worker. The figures are kept, so that changing a limit runs few designs again.
import { useEffect, useRef, useState } from 'react';
import { thrownMessage } from '../../../../base/lab-error';
import { startDesignWorker } from '../../../../course/design/design-client';
import { type DesignTask, designsToTry } from '../../../../course/design/design-task';
import { type DesignVerdict, judgeDesign, type Measure } from '../../../../course/design/judge-design';

export interface Survey {
  readonly status: 'running' | 'finished';
  readonly verdicts: readonly DesignVerdict[];
  /** The number of designs to try. */
  readonly total: number;
  readonly error?: string;
}

const rulesOf = ({ settings, limits, seeds }: DesignTask): string => JSON.stringify([settings, limits, seeds]);

/** `survey` is undefined until `start` is called for the task's current rules. REQUIRES: the scenario never changes. */
export function useSurvey(task: DesignTask) {
  const rules = rulesOf(task);
  const [state, setState] = useState<Survey & { readonly rules: string }>();
  const measured = useRef(new Map<string, Awaited<ReturnType<Measure>>>());
  const running = useRef<AbortController>(undefined);

  // biome-ignore lint/correctness/useExhaustiveDependencies: a change of the rules stops the survey
  useEffect(
    () => () => {
      running.current?.abort();
      setState(undefined);
    },
    [rules],
  );

  const start = async (): Promise<void> => {
    running.current = new AbortController();
    const { signal } = running.current;
    const worker = startDesignWorker(signal);
    const measure: Measure = async (scenario, design, seed) => {
      const id = JSON.stringify([design, seed]);
      const { figures, skipped } = measured.current.get(id) ?? (await worker.call('runDesign', scenario, design, seed));
      measured.current.set(id, { figures, skipped });
      return { figures, skipped };
    };

    const designs = designsToTry(task);
    const verdicts: DesignVerdict[] = [];
    const report = (change: Pick<Survey, 'status' | 'error'>) => {
      if (!signal.aborted) setState({ rules, verdicts: [...verdicts], total: designs.length, ...change });
    };

    try {
      for (const choices of designs) {
        report({ status: 'running' });
        verdicts.push(await judgeDesign(task, choices, measure));
      }
      report({ status: 'finished' });
    } catch (thrown) {
      report({ status: 'finished', error: thrownMessage(thrown) });
    } finally {
      worker.terminate();
    }
  };

  /** Keeps the designs that have been tried, as a sample. */
  const stop = (): void => {
    running.current?.abort();
    setState((now) => (now?.verdicts.length ? { ...now, status: 'finished' } : undefined));
  };

  return { survey: state?.rules === rules ? state : undefined, start, stop };
}
