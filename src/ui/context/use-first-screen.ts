// The simplified screen of a first visit: the welcome card replaces the inspector, and secondary controls are hidden.
import { useEffect } from 'react';
import { MAIN_RUN, useRuns } from '../state/runs';
import { useUiStore } from '../state/ui-store';
import { useViewSelector } from './lab-context';

/** True until the user selects something, leaves the main cluster's ring, or dismisses the welcome card. */
export function useIsFirstScreen(): boolean {
  const isUntouched = useUiStore(
    (ui) =>
      !ui.promptDismissed &&
      ui.stage === 'ring' &&
      (ui.selectedKey ?? ui.selectedNode ?? ui.selectedMessage ?? ui.explained) === undefined,
  );
  return useRuns(({ shown }) => shown === MAIN_RUN) && isUntouched;
}

export function useEndFirstScreenOnRequest(): void {
  const isMainRun = useRuns(({ shown }) => shown === MAIN_RUN);
  const hasRequests = useViewSelector(({ view }) => view.requests.recent.size > 0);
  useEffect(() => {
    if (isMainRun && hasRequests) useUiStore.getState().choose({ promptDismissed: true });
  }, [isMainRun, hasRequests]);
}
