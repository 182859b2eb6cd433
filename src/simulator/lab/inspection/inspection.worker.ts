// Worker that replays a run to inspect its past. Each call cancels the one before it.
import type { LabTime } from '#base/ids.ts';
import { realClock } from '../../cluster/wall-clock';
import type { ReplayedRun } from '../runs/replayed-cluster';
import { serveWorker } from '../workers/worker-rpc';
import type { Query } from './queries';
import { type Replayed, ReplayInspector } from './replay-inspector';

let inspector: ReplayInspector | undefined;
let calls = 0;
let last: Promise<unknown> = Promise.resolve();

const inspectionWorker = {
  /** If given, `run` replaces the same lab's run of an earlier call. Returns undefined if the call was cancelled. */
  inspect(run: ReplayedRun | undefined, query: Query, until: LabTime): Promise<Replayed<Query> | undefined> {
    const call = ++calls;
    const isCancelled = (): boolean => call !== calls;
    const answer = last.then(() => {
      if (run !== undefined && inspector !== undefined) inspector.load(run);
      else if (run !== undefined) inspector = new ReplayInspector(run, realClock);
      return isCancelled() ? undefined : inspector?.inspect(query, until, isCancelled);
    });
    last = answer.catch(() => undefined);
    return answer;
  },
};

export type InspectionWorker = typeof inspectionWorker;

serveWorker(inspectionWorker);
