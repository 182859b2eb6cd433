// What the debugger adds to the laboratory's views. The debugger itself loads on the first click.

import { reportUnlessCancelled, withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import type { ViewControls } from '#laboratory/context/view-controls.ts';

export const DEBUGGER_CONTROLS: Partial<ViewControls> = {
  debugVersions(lab, key, ids) {
    withChunkRetry(() => import('./open-siblings')).then(
      ({ debugVersions }) => debugVersions(lab, key, ids),
      reportUnlessCancelled,
    );
  },
};
