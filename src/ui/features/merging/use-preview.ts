// Previews a merge function in a worker as the user types.
import { useEffect, useRef, useState } from 'react';
import type { Preview, PreviewRequest } from '../../../analysis/merging/preview';
import { Previewer } from '../../../analysis/merging/previewer';

export interface Previewed<Request> {
  readonly request: Request;
  readonly preview: Preview;
}

/** Returns the last preview. REQUIRES: `request` is memoised. While it is undefined, nothing runs. */
export function usePreview<Request extends PreviewRequest>(request: Request | undefined) {
  const [previewed, setPreviewed] = useState<Previewed<Request>>();
  const previewer = useRef<Previewer<Request>>(undefined);
  useEffect(() => () => previewer.current?.close(), []);
  useEffect(() => {
    previewer.current ??= new Previewer<Request>((done, preview) => setPreviewed({ request: done, preview }));
    if (request !== undefined) previewer.current.request(request);
  }, [request]);
  return { previewed, retry: () => request && previewer.current?.request(request) };
}
