// Performs an operator's flush, compaction or repair, and reports its outcome.
import { assert, assertUnreachable } from '#base/assert.ts';
import { type Core, trace } from '../core';
import { isDiskFull } from '../full-disk';
import type { MaintenanceTask } from '../outputs';
import { requestRepair } from '../repair/anti-entropy';
import { type OperatorOutcome, type OperatorRequest, operationEnded } from './operation';

export function onOperatorRequest(core: Core, request: OperatorRequest): void {
  const end = (outcome: OperatorOutcome): void => trace(core, operationEnded(request, outcome));
  if (isDiskFull(core)) {
    end('disk-full');
    return;
  }

  switch (request.action) {
    case 'flush':
      maintainStorage(core, 'flush', end);
      return;
    case 'compact':
      // Two disk operations, so that there is a moment at which all inputs of the merge can be inspected.
      maintainStorage(core, 'prepare-compaction', () => maintainStorage(core, 'compact-all', end));
      return;
    case 'repair':
      requestRepair(core, request);
      return;
    default:
      assertUnreachable(request);
  }
}

function maintainStorage(core: Core, task: MaintenanceTask, then: (outcome: OperatorOutcome) => void): void {
  const op = core.nextOp++;
  core.storageWaiters.set(op, (result) => {
    assert(result.kind === 'Maintained', 'a flush or compaction must report its outcome');
    then(result.outcome);
  });
  core.outputs.push({ kind: 'Maintain', op, task });
}
