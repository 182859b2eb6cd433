import { labTime } from '#base/ids.ts';
import { prepareBoot } from '#store/protocol/boot.ts';
import { runLog } from '../conductor/replay/run-log';
import { executorContract } from '../testing/executor-contract';
import { expectSync, runOptions } from '../testing/scripts';
import { InProcessExecutor } from './in-process-executor';

const create = () => new InProcessExecutor({ boot: prepareBoot });

executorContract({
  name: 'in process',
  create,
  hashOf: (log, untilUs) =>
    expectSync(
      runLog(runOptions({ nodes: 4, durability: 'relaxed', memtableBytes: 1_000 }), create(), log, labTime(untilUs)),
    ).hash(),
  share: 1,
});
