// A hook that queries the nodes for data that is not in the trace, such as disk contents. It is idle without a query.
import { useEffect, useEffectEvent, useMemo, useSyncExternalStore } from 'react';
import type { LabTime } from '#base/ids.ts';
import type { Query } from '#simulator/lab/inspection/queries.ts';
import { type Inspection, InspectionSource, NOT_INSPECTED } from '../state/inspection-source';
import { useLoadingPicture } from '../state/loading-pictures';
import { createInspector } from '../state/prepared-inspector';
import { useUiStore } from '../state/ui-store';
import { useLab, useViewSource } from './lab-context';

const NO_SOURCE = { subscribe: () => () => undefined, snapshot: () => NOT_INSPECTED };

interface InspectionOptions {
  /** A fixed time, in place of the displayed one. */
  readonly at?: LabTime | undefined;
  /** A change discards the result and repeats the query at once, even during playback. */
  readonly epoch?: string | undefined;
  /** The user's next action may lead to a query about a past time, so the run is replayed in advance. */
  readonly expectsReplay?: boolean;
}

/** Returns the query's result at the displayed time. Queries are compared by value. */
export function useInspection<Q extends Query>(
  query: Q | undefined,
  { at, epoch, expectsReplay = false }: InspectionOptions = {},
): Inspection<Q> {
  const lab = useLab();
  const views = useViewSource();
  const past = useMemo(() => createInspector(lab), [lab]);
  useEffect(() => () => past.close(), [past]);

  // A query about the past is already replaying, and must not be cancelled.
  const isAboutPresent = useEffectEvent(() => at === undefined && views.snapshot().live);
  useEffect(() => {
    if (expectsReplay && isAboutPresent()) past.prepareForFuture();
  }, [past, expectsReplay]);

  const text = query && JSON.stringify({ query, at, epoch });
  const source = useMemo(
    () => (text === undefined ? undefined : new InspectionSource<Q>(lab, past, JSON.parse(text).query)),
    [lab, past, text],
  );
  useEffect(() => {
    if (source === undefined) return;
    const syncWithDisplayedTime = (): void => {
      const shown = views.snapshot();
      const { viewPosition } = useUiStore.getState();
      const live = at === undefined && shown.live;
      const time = at ?? shown.at;
      source.setPosition({
        at: time,
        index: live ? lab.trace.length : lab.trace.indexAfter(time),
        live,
        isPlaying: viewPosition === 'live' ? views.status().transport === 'playing' : viewPosition.playing === true,
        hasLoad: [...shown.view.loads.all.values()].some(({ endedAt }) => endedAt === undefined),
      });
    };
    syncWithDisplayedTime();
    const unsubscribe = at === undefined ? views.subscribe(syncWithDisplayedTime) : undefined;
    return () => {
      unsubscribe?.();
      source.stop();
    };
  }, [lab, views, source, at]);
  const { subscribe, snapshot } = source ?? NO_SOURCE;
  const inspection = useSyncExternalStore<Inspection<Q>>(subscribe, snapshot);
  useLoadingPicture(inspection.pending);
  return inspection;
}
