import { labTime } from '#base/ids.ts';
import { prepareBoot } from '#store/protocol/boot.ts';
import { runLog } from '../conductor/replay/run-log';
import { executorContract } from '../testing/executor-contract';
import { expectSync, runOptions } from '../testing/scripts';
import { realClock } from '../wall-clock';
import { InProcessExecutor } from './in-process-executor';
import { WorkersExecutor } from './workers-executor';

let labs = 0;

executorContract({
  name: 'workers',
  create: () => new WorkersExecutor({ lab: `contract ${labs++}`, clock: realClock }),
  hashOf: (log, untilUs) =>
    expectSync(
      runLog(
        runOptions({ nodes: 4, durability: 'relaxed', memtableBytes: 1_000 }),
        new InProcessExecutor({ boot: prepareBoot }),
        log,
        labTime(untilUs),
      ),
    ).hash(),
  share: 1,
});
