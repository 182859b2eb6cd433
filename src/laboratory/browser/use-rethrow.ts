// Error boundaries see only the exceptions of rendering and effects, not those of frames, timers and promises.
import { useCallback, useState } from 'react';

/** Returns a stable function that passes an exception to the calling component's error boundary. */
export function useRethrow(): (thrown: unknown) => void {
  const [failure, setFailure] = useState<{ readonly thrown: unknown }>();
  const rethrow = useCallback((thrown: unknown) => setFailure({ thrown }), []);
  if (failure !== undefined) throw failure.thrown;
  return rethrow;
}
