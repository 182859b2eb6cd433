// Opens the example of the Dynamo paper's Figure 3 in a cluster of its own, whose nodes are A, B and C.
import { reportUnlessCancelled, withChunkRetry } from '../browser/chunk-retry';

export function openDynamoExample(): void {
  withChunkRetry(() => import('./dynamo-run'))
    .then(({ openDynamoRun }) => openDynamoRun())
    .catch(reportUnlessCancelled);
}
