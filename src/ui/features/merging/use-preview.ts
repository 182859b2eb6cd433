// Previews a merge function in a worker as the user types.
import { useEffect, useRef, useState } from 'react';
import type { Preview, PreviewRequest } from '../../../analysis/merging/preview';
import { Previewer } from '../../../analysis/merging/previewer';

export function usePreview({ text, orders, root }: PreviewRequest) {
  const [preview, setPreview] = useState<Preview>();
  const previewer = useRef<Previewer>(undefined);
  useEffect(() => () => previewer.current?.close(), []);
  useEffect(() => {
    previewer.current ??= new Previewer(setPreview);
    previewer.current.request({ text, orders, root });
  }, [text, orders, root]);
  return { preview, retry: () => previewer.current?.request({ text, orders, root }) };
}
