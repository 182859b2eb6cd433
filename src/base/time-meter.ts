// Reports the lab time that this thread simulates, in all its clusters. A replay can block the thread for minutes, so
// no timer could show its progress.

const listeners = new Set<(advancedUs: number) => void>();

/**
 * Calls `listener` after each scheduling window and each start of a node, with the total since this call. Returns a
 * function that stops that.
 */
export function meterLabTime(listener: (totalMs: number) => void): () => void {
  let totalUs = 0;
  const add = (advancedUs: number): void => {
    totalUs += advancedUs;
    listener(totalUs / 1000);
  };

  listeners.add(add);
  return () => void listeners.delete(add);
}

export function reportLabTime(advancedUs: number): void {
  for (const listener of listeners) listener(advancedUs);
}
