// Previews a merge function in a worker as the user types.
import { useEffect, useRef, useState } from 'react';
import { Previewer, type PreviewJob } from '../../../analysis/merging/previewer';

interface Previewed<Request, Result> {
  readonly request: Request;
  readonly preview: Result;
}

/** Returns the last preview. REQUIRES: `request` is memoised. While it is undefined, nothing runs. */
export function usePreview<Request, Result>(job: PreviewJob<Request, Result>, request: Request | undefined) {
  const [previewed, setPreviewed] = useState<Previewed<Request, Result>>();
  const previewer = useRef<Previewer<Request, Result>>(undefined);
  useEffect(() => () => previewer.current?.close(), []);
  useEffect(() => {
    previewer.current ??= new Previewer(job, (done, preview) => setPreviewed({ request: done, preview }));
    if (request !== undefined) previewer.current.request(request);
  }, [job, request]);
  return { previewed, retry: () => request && previewer.current?.request(request) };
}
