// The features' controls that the page and embeds pass to the views.

import { reportUnlessCancelled, withChunkRetry } from '../browser/chunk-retry';
import { prefetchedComponent } from '../browser/lazy-component';
import { showError } from '../browser/toast';
import type { ViewControls } from '../context/view-controls';
import { GuaranteeSlot } from '../features/laboratory/guarantees/guarantee-slot';
import { openDynamoExample } from '../features/laboratory/sharing/dynamo-example';
import { TrafficButton } from '../features/laboratory/traffic/traffic-button';
import { watchRequest } from '../features/laboratory/traffic/watch-request';
import { useRuns } from '../state/runs';

export const FEATURE_CONTROLS: ViewControls = {
  TrafficButton,
  GuaranteeSlot,
  TrafficControls: prefetchedComponent(
    async () => (await import('../features/laboratory/traffic/traffic-controls')).TrafficControls,
  ),
  watchRequest,
  openDynamoExample,

  compareLevels() {
    withChunkRetry(() => import('../features/laboratory/compare/comparison-source'))
      .then((source) => source.compareLevels(useRuns.getState().shown))
      .catch(showError);
  },

  debugVersions(lab, key, ids) {
    withChunkRetry(() => import('#debugger/page/open-siblings.ts')).then(
      ({ debugVersions }) => debugVersions(lab, key, ids),
      reportUnlessCancelled,
    );
  },
};
