// Holds the page's session, and feeds it inputs from the user, the runs and the playhead. The laboratory gets
// its guidance from here.

import { create } from 'zustand';
import { setGuidance } from '#laboratory/guidance/guidance.ts';
import { MAIN_RUN, onRouteChange, useRuns } from '#laboratory/state/runs.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { useTeaching } from '../state/teaching';
import { perform } from './effects';
import type { Input } from './messages';
import { INITIAL_SESSION, type Session } from './session';
import { guidanceOf } from './session-guidance';
import { step } from './step';

export const useSession = create<Session>()(() => INITIAL_SESSION);

const guideLaboratory = (): void => setGuidance(guidanceOf(useSession.getState(), useTeaching.getState()));

// As the first subscriber, it updates the screen before any other listener or effect sees the new session.
useSession.subscribe(guideLaboratory);
useTeaching.subscribe(guideLaboratory);
guideLaboratory(); // a reloaded tab may be in a class

const queue: Input[] = [];

/** Handles the input synchronously. An input that an effect causes waits until the remaining effects have started. */
export function dispatch(input: Input): void {
  queue.push(input);
  if (queue.length > 1) return;

  try {
    for (const next of queue) {
      const { session, effects } = step(useSession.getState(), next);
      useSession.setState(session, true);
      for (const effect of effects) perform(effect, dispatch);
    }
  } finally {
    queue.length = 0;
  }
}

// This input skips the queue, because the views of the new run read the address at once. It never changes the session.
onRouteChange((change) => {
  for (const effect of step(useSession.getState(), { kind: 'RouteChanged', ...change }).effects)
    perform(effect, dispatch);
});

useRuns.subscribe((now, before) => {
  if (now.runs === before.runs && now.shown === before.shown) return;

  const { runs, shown } = useRuns.getState();
  dispatch({
    kind: 'RunsChanged',
    shown: shown === MAIN_RUN ? undefined : shown,
    open: runs.map(({ id }) => id),
    coding: runs.filter(({ activity }) => activity === 'coding').map(({ id }) => id),
  });
});

useUiStore.subscribe(({ viewPosition }, before) => {
  if (viewPosition !== before.viewPosition) dispatch({ kind: 'PlayheadMoved', position: viewPosition });
});
