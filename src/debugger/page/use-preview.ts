// Previews a merge function in a worker as the user types.
import { useEffect, useState } from 'react';
import type { DebugRun } from '../conflicts/calls/debug-run';
import type { MergeCheckInput } from '../conflicts/checker/check-input';
import { Previewer } from '../conflicts/previewer';

/** Returns the last preview. REQUIRES: `request` is memoised. While it is undefined, nothing runs. */
export function usePreview(request: MergeCheckInput | undefined) {
  const [previewed, setPreviewed] = useState<{ readonly request: MergeCheckInput; readonly preview: DebugRun }>();
  const [previewer] = useState(() => new Previewer((done, preview) => setPreviewed({ request: done, preview })));
  useEffect(() => () => previewer.close(), [previewer]);
  useEffect(() => request && previewer.request(request), [previewer, request]);
  return { previewed, retry: () => request && previewer.request(request) };
}
