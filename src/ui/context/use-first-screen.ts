// Ends the simplified screen of a first visit when the user acts.
import { useEffect } from 'react';
import { useLastFault } from '../state/fault-history';
import { MAIN_RUN, useRuns } from '../state/runs';
import { useUiStore } from '../state/ui-store';
import { useLab, useViewSelector } from './lab-context';

/** A single cut link does not count as an action, because the welcome card asks for a put after it. */
export function useEndFirstScreenOnAction(): void {
  const isMainRun = useRuns(({ shown }) => shown === MAIN_RUN);
  const hasFault = useLastFault(useLab()) !== undefined;
  const hasActed = useViewSelector(
    ({ view: { requests, ring, links } }) =>
      requests.recent.size > 0 || ring.change !== undefined || (hasFault && links.cut.size !== 2),
  );
  useEffect(() => {
    if (isMainRun && hasActed) useUiStore.getState().choose({ promptDismissed: true });
  }, [isMainRun, hasActed]);
}
