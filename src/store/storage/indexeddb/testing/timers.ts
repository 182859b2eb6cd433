// The timer for browser tests of the IndexedDB disk.

export function startTimer(delayMs: number, onDue: () => void): () => void {
  const timer = setTimeout(onDue, delayMs);
  return () => clearTimeout(timer);
}
