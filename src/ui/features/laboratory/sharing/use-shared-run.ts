// Serialises the displayed run once, when the calling dialog opens.
import { useEffect, useState } from 'react';
import { thrownMessage } from '../../../../base/lab-error';
import { captureRun, type Run } from '../../../../lab/runs/run-file';
import { buildThumbnail, type ThumbnailData } from '../../../../lab/runs/run-thumbnail';
import { useLab } from '../../../context/lab-context';
import { captureViewState } from '../../../state/ui-store';

export type SharedRun =
  | { readonly is: 'loading' }
  | { readonly is: 'ready'; readonly run: Run; readonly sketch: ThumbnailData }
  | { readonly is: 'failed'; readonly message: string };

export function useSharedRun(): SharedRun {
  const lab = useLab();
  const [shared, setShared] = useState<SharedRun>({ is: 'loading' });
  useEffect(() => {
    const shown = captureViewState();
    captureRun(lab, undefined, shown).then(
      (run) => setShared({ is: 'ready', run, sketch: buildThumbnail(lab, shown.at) }),
      (thrown: unknown) => setShared({ is: 'failed', message: thrownMessage(thrown) }),
    );
  }, [lab]);
  return shared;
}
