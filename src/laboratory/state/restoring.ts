// Whether the displayed lab still lacks its history, or will give way to the branch that was shown before a reload.
import { useSyncExternalStore } from 'react';
import { create } from 'zustand';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { ReplayProgress } from '#simulator/lab/browser-session/replay-progress.ts';
import { historyProgress } from '#simulator/lab/browser-session/restore-history.ts';
import { replayProgressOf, useRuns } from './runs';
import { readMainPlayback } from './workspace-record';

const useAwaitsShownRun = create<boolean>()(() => readMainPlayback() !== undefined);

/** Reports that the run which was displayed before the reload is displayed again, or will not be. */
export const endAwaitingShownRun = (): void => useAwaitsShownRun.setState(false);

export function useWillBeReplaced(lab: ObservableLab): boolean {
  const awaitsShownRun = useAwaitsShownRun();
  return useRuns(({ mainLab }) => awaitsShownRun && mainLab === lab);
}

const subscribeToNothing = () => () => undefined;

/** Returns undefined once the replay has ended. */
export const usePercent = (progress: ReplayProgress | undefined): number | undefined =>
  useSyncExternalStore(progress?.subscribe ?? subscribeToNothing, () => progress?.percent());

export const useReplayProgress = (lab: ObservableLab) => useRuns((runs) => replayProgressOf(lab, runs));

const useIsInProgress = (progress: ReplayProgress | undefined): boolean =>
  useSyncExternalStore(progress?.subscribe ?? subscribeToNothing, () => progress?.percent() !== undefined);

export function useIsRestoring(lab: ObservableLab): boolean {
  const willBeReplaced = useWillBeReplaced(lab);
  return useIsInProgress(historyProgress(lab)) || willBeReplaced;
}
