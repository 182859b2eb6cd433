// The progress of a run that is being replayed. A link can open a run before the rest of the page has loaded.

import { WorkProgress } from '../components/work-progress';
import { useRuns } from '../state/runs';

export function ReplayProgress() {
  const opening = useRuns((runs) => runs.opening);
  if (opening === undefined) return null;

  const { name, activity, done, reached, question, cancel } = opening;
  const label = activity === 'lesson' ? 'Preparing the steps' : `Replaying “${name}”`;
  return (
    <WorkProgress {...{ label, done, question }} onCancel={cancel}>
      {reached === undefined ? label : `Simulated ${reached}`}
    </WorkProgress>
  );
}
