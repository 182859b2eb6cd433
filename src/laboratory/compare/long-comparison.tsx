// Asks before a comparison starts that would take very long.
import { type ReactNode, useMemo, useState } from 'react';
import type { Comparison } from '#simulator/analysis/comparison/comparison.ts';
import { longWorkWarning, workOfRun } from '#simulator/lab/runs/replay-work.ts';
import { workOfScript } from '#simulator/lab/scripts/script-work.ts';
import { WorkProgress } from '../components/work-progress';

interface LongComparisonProps {
  readonly comparison: Comparison;
  readonly onCancel?: () => void;
  /** Runs the comparison. */
  readonly children: ReactNode;
}

export function LongComparison({ comparison: { scenario }, onCancel, children }: LongComparisonProps) {
  const [accepted, setAccepted] = useState<string>();
  const warning = useMemo(
    () => longWorkWarning('scenario', 'steps' in scenario ? workOfScript(scenario) : workOfRun(scenario)),
    [scenario],
  );
  if (warning === undefined || warning === accepted) return children;

  return (
    <main className="m-auto flex max-w-md p-4">
      <WorkProgress
        label="Running the designs"
        done={0}
        question={{ warning, start: () => setAccepted(warning) }}
        onCancel={onCancel}
      />
    </main>
  );
}
