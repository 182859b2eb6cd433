// The progress of a run that is being replayed. A link can open a run before the rest of the page has loaded.

import { Loader } from 'lucide-react';
import { Button } from '../../components/button';
import { useRuns } from '../../state/runs';

export function ReplayProgress() {
  const opening = useRuns((runs) => runs.opening);
  if (opening === undefined) return null;
  const label = `Replaying “${opening.name}”`;
  return (
    <div className="flex min-w-0 flex-1 items-center gap-3">
      <Loader aria-hidden size="1rem" className="shrink-0 text-ink-2" />
      <p className="min-w-0 truncate">{label}</p>
      <div
        role="progressbar"
        aria-label={label}
        aria-valuenow={Math.round(opening.done * 100)}
        className="h-1.5 min-w-16 flex-1 overflow-hidden rounded-full bg-line"
      >
        <div className="h-full bg-accent" style={{ width: `${opening.done * 100}%` }} />
      </div>
      <Button onClick={opening.cancel}>Cancel</Button>
    </div>
  );
}
