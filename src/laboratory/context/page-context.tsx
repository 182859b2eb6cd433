// React context for page-level operations: replacing the cluster, opening runs and taking over from another tab.

import { createContext, useContext } from 'react';
import type { CreateOptions, RingsideGlobal } from '#simulator/lab/api/lab-api.ts';
import type { StartControl } from '#simulator/lab/conductor-client/worker-conductor.ts';
import { isOpeningOtherRun, useRuns } from '../state/runs';
import { useViewSelector } from './lab-context';

export type ConfigInput = NonNullable<Parameters<RingsideGlobal['create']>[0]>;

export interface Page {
  /** True if this tab is a read-only view of another tab's lab. */
  readonly watching: boolean;
  /** True while a new cluster is being created. The old cluster closes then, which is not an error. */
  readonly replacing: boolean;
  /**
   * Replaces the cluster and erases its disks, so the user must have agreed to that. Rejects with a LabError if the
   * config is invalid or `control` aborts; the old one then stays.
   */
  create(config: ConfigInput, options: CreateOptions, control?: StartControl): Promise<void>;
  /** Runs a Simulation in place of the cluster, which stays stored and returns after a reload. */
  runAsSimulation(config?: ConfigInput, seed?: number): Promise<void>;
  /** Takes the lab over from the tab that owns it. */
  takeOver: (() => Promise<void>) | undefined;
}

export const PageContext = createContext<Page | undefined>(undefined);

export function usePage(): Page {
  const page = useContext(PageContext);
  if (page === undefined) throw new Error('broken invariant: a component was rendered outside PageContext');
  return page;
}

/** Whether buttons that change the cluster are enabled. */
export function useCanAct(): boolean {
  const open = useViewSelector(({ live }, { phase }) => live && phase === 'open');
  const { watching } = usePage();
  const isLeaving = useRuns(isOpeningOtherRun);
  return open && !watching && !isLeaving;
}
