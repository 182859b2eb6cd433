import type { ComponentType } from 'react';
import { prefetchedComponent } from '../../browser/lazy-component';
import { useLoadingPicture } from '../../state/loading-pictures';

/** Loads a view or a figure when the page is idle. If it is needed sooner, the caption waits for it. */
export const prefetchedPicture = (load: () => Promise<ComponentType>): ComponentType =>
  prefetchedComponent(load, <Loading />);

function Loading() {
  useLoadingPicture(true);
  return null;
}
