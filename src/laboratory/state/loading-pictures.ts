// Counts the pictures on screen that are still loading. Playback makes the caption wait for them.
import { useLayoutEffect } from 'react';
import { create } from 'zustand';

export const useLoadingPictures = create<number>()(() => 0);

export function useLoadingPicture(isLoading: boolean): void {
  useLayoutEffect(() => {
    if (!isLoading) return undefined;

    useLoadingPictures.setState((count) => count + 1, true);
    return () => useLoadingPictures.setState((count) => count - 1, true);
  }, [isLoading]);
}
