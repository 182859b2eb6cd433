// Opens the example of the Dynamo paper's Figure 3 in a cluster of its own, whose nodes are A, B and C.
import { reportUnlessCancelled, withChunkRetry } from '../../browser/chunk-retry';
import { Button } from '../../components/button';
import { useShows } from '../../session/use-screen';

export function openDynamoExample(): void {
  withChunkRetry(() => import('./dynamo-run'))
    .then(({ openDynamoRun }) => openDynamoRun())
    .catch(reportUnlessCancelled);
}

export function DynamoExampleButton() {
  if (!useShows('view-actions')) return null;

  return (
    <p data-controls="" data-optional="" className="shrink-0 text-xs in-[.lesson-stage]:hidden">
      <Button look="link" className="min-h-6" onClick={openDynamoExample}>
        Open Dynamo’s example, D1 to D5
      </Button>
    </p>
  );
}
