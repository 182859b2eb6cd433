// Whether the displayed lab still lacks its history, or will give way to the branch that was shown before a reload.
import { useEffect, useState } from 'react';
import { create } from 'zustand';
import type { ObservableLab } from '../../lab/api/lab-api';
import { pendingHistory } from '../../lab/browser-session/restore-history';
import { useRuns } from './runs';
import { readMainPlayback } from './workspace-record';

const useAwaitsShownRun = create<boolean>()(() => readMainPlayback() !== undefined);

/** Reports that the run which was displayed before the reload is displayed again, or will not be. */
export const endAwaitingShownRun = (): void => useAwaitsShownRun.setState(false);

export function useIsRestoring(lab: ObservableLab): boolean {
  const awaitsShownRun = useAwaitsShownRun();
  const isMainLab = useRuns(({ mainLab }) => mainLab === lab);

  const history = pendingHistory(lab);
  const [, setRestored] = useState<ObservableLab>();
  useEffect(() => void history?.then(() => setRestored(lab)), [history, lab]);

  return history !== undefined || (awaitsShownRun && isMainLab);
}
