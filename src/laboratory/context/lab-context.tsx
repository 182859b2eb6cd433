// React context that provides the lab, its displayed view and its actions.

import { createContext, type ReactNode, useContext, useEffect, useMemo, useSyncExternalStore } from 'react';
import type { LabStatus, ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { type ActionSlots, type Actions, createActions } from '../actions/actions';
import { driveReplay } from '../playback/replay';
import { playbackOf } from '../playback/store';
import { type ShownView, ViewSource } from '../playback/view-source';
import { useScreenSlots } from './screen-slots';

interface LabContextValue {
  readonly lab: ObservableLab;
  readonly source: ViewSource;
  readonly actions: Actions;
}

const LabContext = createContext<LabContextValue | undefined>(undefined);

/** The labs that need other actions than the usual ones, as the other ending of What if does. */
export const replacedActions = new WeakMap<ObservableLab, (slots: ActionSlots) => Actions>();

interface LabProviderProps {
  readonly lab: ObservableLab;
  /** In a side-by-side comparison, `lab` displays the same time as this other lab. */
  readonly leader?: ObservableLab;
  readonly children: ReactNode;
}

export function LabProvider({ lab, leader, children }: LabProviderProps) {
  const slots = useScreenSlots();
  const parts = useMemo(
    () => ({
      lab,
      source: new ViewSource(lab, leader),
      actions: replacedActions.get(lab)?.(slots) ?? createActions(lab, slots),
    }),
    [lab, leader, slots],
  );
  useEffect(() => parts.source.connect(), [parts]);
  useEffect(() => (leader === undefined ? driveReplay(lab, playbackOf(lab)) : undefined), [lab, leader]);
  return <LabContext value={parts}>{children}</LabContext>;
}

function useLabContext(): LabContextValue {
  const parts = useContext(LabContext);
  if (parts === undefined)
    throw new Error('broken invariant: a component that needs a lab was rendered outside LabProvider');
  return parts;
}

export const useLab = (): ObservableLab => useLabContext().lab;

/** Returns the source of the displayed view without subscribing to it, so view changes cause no re-render. */
export const useViewSource = (): ViewSource => useLabContext().source;

export const useActions = (): Actions => useLabContext().actions;

/** Returns the displayed view. Re-renders up to 8 times a second during playback, and immediately on user actions. */
export function useView(): ShownView {
  const { source } = useLabContext();
  return useSyncExternalStore(source.subscribe, source.snapshot);
}

/** Like `useView`, but does not re-render for gossip, Merkle comparisons that find nothing, or the passing of time. */
export function useQuietView(): ShownView {
  useViewSelector(({ revision }) => revision);
  return useViewSource().snapshot();
}

/**
 * Selects a value from the view or status and re-renders only when its identity changes. Select a primitive or an
 * immutable entry, such as a request or a node. Collections change in place, which is not detected.
 */
export function useViewSelector<T>(select: (shown: ShownView, status: LabStatus) => T): T {
  const { source } = useLabContext();
  return useSyncExternalStore(source.subscribe, () => select(source.snapshot(), source.status()));
}

/** Returns the lab's status, updated together with the view. */
export function useStatus(): LabStatus {
  const { source } = useLabContext();
  useSyncExternalStore(source.subscribe, source.snapshot);
  return source.status();
}
