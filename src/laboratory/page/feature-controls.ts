// The features' controls that the page and embeds pass to the views.

import { withChunkRetry } from '../browser/chunk-retry';
import { prefetchedComponent } from '../browser/lazy-component';
import { showError } from '../browser/toast';
import type { ViewControls } from '../context/view-controls';
import { GuaranteeSlot } from '../guarantees/guarantee-slot';
import { openDynamoExample } from '../sharing/dynamo-example';
import { useRuns } from '../state/runs';
import { TrafficButton } from '../traffic/traffic-button';
import { watchRequest } from '../traffic/watch-request';

export const FEATURE_CONTROLS: ViewControls = {
  TrafficButton,
  GuaranteeSlot,
  TrafficControls: prefetchedComponent(async () => (await import('../traffic/traffic-controls')).TrafficControls),
  watchRequest,
  openDynamoExample,

  compareLevels() {
    withChunkRetry(() => import('../compare/comparison-source'))
      .then((source) => source.compareLevels(useRuns.getState().shown))
      .catch(showError);
  },
};
