// Runs and checks merge functions off the main thread, so that a slow one cannot freeze the page.

import { serveWorker } from '../lab/workers/worker-rpc';
import { sandbox } from '../sandbox/sandbox';
import { type DebugRun, runDebugCall } from './calls/debug-run';
import type { MergeCheckInput } from './checker/check-input';
import { runMergeCheck } from './checker/check-merge';
import { judgeList, type ListInput } from './checker/judge-list';

const api = {
  /** Calls `onStart` once the sandbox has loaded, just before the function runs. */
  async debug(input: MergeCheckInput, onStart: () => unknown): Promise<DebugRun> {
    await sandbox();
    await onStart();
    return runDebugCall(input);
  },
  list: (input: ListInput) => judgeList(input),
  check: (input: MergeCheckInput, onProgress: (fraction: number) => void) => runMergeCheck(input, { onProgress }),
};

export type MergeWorker = typeof api;

serveWorker(api);
