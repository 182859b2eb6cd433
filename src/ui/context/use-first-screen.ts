// The simplified screen of a first visit: the welcome card replaces the story, and secondary controls are hidden.
import { useEffect } from 'react';
import { useLastFault } from '../state/fault-history';
import { MAIN_RUN, useRuns } from '../state/runs';
import { useUiStore } from '../state/ui-store';
import { useLab, useViewSelector } from './lab-context';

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
