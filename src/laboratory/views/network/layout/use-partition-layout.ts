// Keeps the geometry of partitions out of the first load. It is fetched after the first paint.
import { useEffect, useState } from 'react';
import { isCancellation, withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { firstPaint } from '#laboratory/browser/lazy-component.ts';
import { useRethrow } from '#laboratory/browser/use-rethrow.ts';
import type { layoutPartition } from './partition-layout';

let loaded: typeof layoutPartition | undefined;

async function load(): Promise<void> {
  loaded = (await import('./partition-layout')).layoutPartition;
}

firstPaint.then(load).catch(() => undefined); // a failed load is retried and reported when there is a partition

/** Returns undefined until the function has loaded. */
export function usePartitionLayout(isNeeded: boolean): typeof layoutPartition | undefined {
  const [, setHasLoaded] = useState(false);
  const rethrow = useRethrow();
  const layOut = isNeeded ? loaded : undefined;
  const isMissing = isNeeded && layOut === undefined;

  useEffect(() => {
    if (!isMissing) return;
    withChunkRetry(load, { isBackground: true }).then(
      () => setHasLoaded(true),
      (thrown: unknown) => isCancellation(thrown) || rethrow(thrown),
    );
  }, [isMissing, rethrow]);
  return layOut;
}
