// Gives components the captions, and the subject of the screen.
import { createContext, useCallback, useContext, useSyncExternalStore } from 'react';
import { type Narrated, narrated } from '../playback/narrated';
import type { Subject } from '../playback/playback';
import { playbackOf } from '../playback/store';
import { useViewSource } from './lab-context';

/** A slide's picture has its own subject, whatever the user has chosen on the page. */
export const SlideSubject = createContext<Subject | undefined>(undefined);

/** Re-renders only when the identity of the selected value changes. */
export function useNarration<T>(select: (narration: Narrated) => T): T {
  const { store } = playbackOf(useViewSource().narratedLab);
  const subject = useContext(SlideSubject);
  const subscribe = useCallback(
    (listener: () => void) =>
      store.subscribe((now, before) => {
        // Under traffic, playback takes note of events far more often than it reads the story.
        if (now.story !== before.story || now.steppedTo !== before.steppedTo) listener();
      }),
    [store],
  );

  return useSyncExternalStore(subscribe, () => select(narrated(store.getState(), subject)));
}
