// Runs and checks merge functions off the main thread, so that a slow one cannot freeze the page.

import { serveWorker } from '#simulator/lab/workers/worker-rpc.ts';
import { runDebugCall } from './calls/debug-run';
import type { MergeCheckInput } from './checker/check-input';
import { runMergeCheck } from './checker/check-merge';
import { judgeList, type ListInput } from './checker/judge-list';

const TRIVIAL_CONFLICT: MergeCheckInput = { mergeFunction: '(base, siblings) => siblings[0]', siblings: [[1], [2]] };

const api = {
  /** Loads the sandbox and runs it once. The browser compiles it on first use, which can take seconds. */
  async warmUp(): Promise<void> {
    await runDebugCall(TRIVIAL_CONFLICT);
  },
  debug: (input: MergeCheckInput) => runDebugCall(input),
  list: (input: ListInput) => judgeList(input),
  check: (input: MergeCheckInput, onProgress: (fraction: number) => void) => runMergeCheck(input, { onProgress }),
};

export type MergeWorker = typeof api;

serveWorker(api);
