// Creates an executor that runs the nodes in this thread.
import type { NodeId } from '../../base/ids';
import { InProcessExecutor } from '../../cluster/executors/in-process-executor';
import { prepareBoot } from '../../protocol/boot';
import type { Disk } from '../../storage/disk/disk';

/**
 * `diskOf` supplies each node's initial disk; the default is an empty in-memory disk. `onBoot` is called whenever a
 * node starts.
 */
export function createInProcessExecutor(diskOf?: (node: NodeId) => Disk, onBoot?: () => void): InProcessExecutor {
  const boot: typeof prepareBoot = (...given) => {
    onBoot?.();
    return prepareBoot(...given);
  };
  return new InProcessExecutor({ boot, ...(diskOf && { diskOf }) });
}
