// Creates an executor that runs the nodes in this thread.

import { prepareBoot } from '#store/protocol/boot.ts';
import { InProcessExecutor } from '../../cluster/executors/in-process-executor';
import type { ReplayOptions } from '../../cluster/wire/executor';

/** `onBoot` is called whenever a node starts. */
export function createInProcessExecutor(options?: ReplayOptions, onBoot?: () => void): InProcessExecutor {
  const boot: typeof prepareBoot = (...given) => {
    onBoot?.();
    return prepareBoot(...given);
  };
  return new InProcessExecutor({ boot, ...options });
}
