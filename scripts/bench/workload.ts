// The fixed benchmark workload: gets, puts with context and blind puts on five gossiping nodes. It is deterministic, so
// every variant does the same work.
import { addTime, requestId } from '#base/ids.ts';
import { expectSync } from '#base/maybe-promise.ts';
import { type RandomStream, randomStream } from '#base/random.ts';
import { ClusterRun } from '#simulator/cluster/conductor/run/cluster-run.ts';
import { newClusterOptions } from '#simulator/cluster/conductor/run/cluster-state.ts';
import { InProcessExecutor } from '#simulator/cluster/executors/in-process-executor.ts';
import type { LabEvent } from '#simulator/cluster/wire/lab-event.ts';
import { prepareBoot } from '#store/protocol/boot.ts';
import type { ClientRequest } from '#store/protocol/inputs.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { valueFrom } from '#store/protocol/value.ts';
import type { Clock } from '#store/protocol/versions/clock.ts';

export interface Workload {
  readonly seed: number;
  readonly operations: number;
  /** Lab time between two operations. */
  readonly gapUs: number;
  readonly keys: number;
  readonly hashing: boolean;
  /** Receives trace events and the number of operations started so far. */
  readonly events: (events: readonly LabEvent[], operations: number) => void;
}

export interface WorkloadResult {
  /** The number of inputs that nodes handled: messages, timers, client requests and storage completions. */
  readonly handled: number;
  readonly events: number;
  readonly operations: number;
  readonly run: ClusterRun;
}

/** Runs the workload until its last operation completes. */
export function runWorkload(mix: Workload): WorkloadResult {
  let handled = 0;
  let events = 0;
  const bootWithInputCounter: typeof prepareBoot = (spec) => {
    const prepared = prepareBoot(spec);
    const { node } = prepared;
    const step: typeof node.step = (input, now, clockUs) => {
      handled++;
      return node.step(input, now, clockUs);
    };
    return { ...prepared, node: { ...node, incarnation: node.incarnation, step } };
  };
  const { seed, hashing, operations } = mix;
  const run = new ClusterRun(
    newClusterOptions(settingsFrom({}), seed, hashing),
    new InProcessExecutor({ boot: bootWithInputCounter }),
  );
  const clients = new Clients(mix);
  const forwardEvents = (begun: number): void => {
    const taken = run.takeEvents();
    events += taken.length;
    mix.events(taken, begun);
    for (const { reply } of run.takeReplies()) clients.rememberContext(reply.request, reply.context);
  };
  expectSync(run.open());
  for (let number = 1; number <= operations; number++) {
    const next = addTime(run.now, mix.gapUs);
    while (expectSync(run.advance(next)));
    forwardEvents(number - 1);
    const command = { kind: 'Request' as const, request: clients.nextRequest(number), via: undefined };
    expectSync(run.checkCanApply([command]));
    expectSync(run.apply([command]));
  }
  while (run.working) expectSync(run.advance(addTime(run.now, mix.gapUs)));
  forwardEvents(operations);
  return { handled, events, operations, run };
}

/** Half of the operations are reads. Two thirds of the writes use the context of the key's last response. */
class Clients {
  private readonly random: RandomStream;
  private readonly contexts = new Map<string, Clock>();
  private readonly keyOf = new Map<string, string>();

  constructor(private readonly mix: Workload) {
    this.random = randomStream(mix.seed, 'bench clients');
  }

  nextRequest(number: number): ClientRequest {
    const request = requestId(`r${number}`);
    const key = `cart:${this.random.integer(1, this.mix.keys)}`;
    this.keyOf.set(request, key);
    if (this.random.chance(0.5)) return { request, key, op: 'get' };
    const context = this.random.chance(2 / 3) ? this.contexts.get(key) : undefined;
    return { request, key, op: 'put', value: valueFrom(`${number} of ${key}`), context };
  }

  rememberContext(request: string, context: Clock): void {
    const key = this.keyOf.get(request);
    if (key === undefined) return;
    this.contexts.set(key, context);
    this.keyOf.delete(request);
  }
}
