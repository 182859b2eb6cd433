// Runs a conductor in a Web Worker with nested node workers, as the page does.
import { expose } from 'comlink';
import { Conductor } from '../conductor/conductor';
import { WorkersExecutor } from '../executors/workers-executor';
import { realClock } from '../wall-clock';

const conductor = new Conductor({
  executorFor: (_cluster, lab) => new WorkersExecutor({ lab, clock: realClock }),
  clock: realClock,
});

expose(conductor);
