// Runs a student's function on given arguments or in a cluster, and compares each call with the reference solution.
import type { LabTime } from '#base/ids.ts';
import type { LoggedCommand } from '#simulator/cluster/conductor/commands/command.ts';
import { type Arguments, compileValidatedFunction } from '#simulator/cluster/node/custom-function/signatures.ts';
import { prepareReplay, replaySync } from '#simulator/lab/runs/replay-sync.ts';
import type { CallResult } from '#simulator/sandbox/calls/named-function.ts';
import { sandbox } from '#simulator/sandbox/sandbox.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import type { CustomFunctionName } from '#store/protocol/settings.ts';
import type { Json } from '#store/protocol/value.ts';
import type { CodingExercise } from './coding-exercise';
import { type Consequence, findWorstConsequence } from './consequence';
import { buildCodingRun, type FaultRun } from './fault-runs';

type AnyArguments = Arguments[CustomFunctionName];

export interface CheckedCall extends CallResult {
  readonly args: readonly unknown[];
  readonly expected: Json | undefined;
  readonly isCorrect: boolean;
}

/** A failing run and its first wrong call. `run.shown` is the trace position just after that call. */
export interface Failure {
  readonly run: FaultRun;
  readonly node: string;
  readonly at: LabTime;
  readonly call: CheckedCall;
  readonly wrongCalls: number;
  readonly consequence: Consequence;
}

export interface Trial {
  call(args: AnyArguments): CheckedCall;
  /** Replays the fault run for `seed`, or `commands` if given. Returns undefined if every call is correct. */
  run(seed: number, commands?: readonly LoggedCommand[]): Failure | undefined;
}

/**
 * Caches the arguments that the function received in each passing run, by exercise and seed. Runs are deterministic, so
 * another function that is correct on these arguments also passes. When a class is graded, only the first correct
 * submission needs a replay.
 */
const passingInputs = new Map<string, readonly string[]>();

/** Rejects with LabError `bad-config` if the source is too long. */
export async function prepareTrial(exercise: CodingExercise, source: string): Promise<Trial> {
  await prepareReplay(buildCodingRun(exercise, source).settings);
  const student = compileValidatedFunction(await sandbox(), exercise.functionName, source);
  const reference = compileValidatedFunction(await sandbox(), exercise.functionName, exercise.solution);
  const checkCall = (args: AnyArguments): CheckedCall => {
    const { decision, ...result } = student(args);
    const correct = reference(args);
    const isCorrect = decision !== undefined && JSON.stringify(decision) === JSON.stringify(correct.decision);
    return { ...result, args, expected: correct.output, isCorrect };
  };

  return {
    call: checkCall,
    run(seed, commands) {
      const id = `${exercise.name} ${seed}`;
      const known = commands === undefined ? passingInputs.get(id) : undefined;
      if (known?.every((input) => checkCall(JSON.parse(input) as AnyArguments).isCorrect)) return undefined;

      const inputs = new Set<string>();
      const run = buildCodingRun(exercise, source, seed, commands);
      const trace = replaySync(run);
      const wrong = trace.flatMap((event, index) => {
        if (event.kind !== 'CustomFunctionCalled') return [];
        inputs.add(event.input);
        const call = checkCall(JSON.parse(event.input) as AnyArguments);
        return call.isCorrect ? [] : [{ event, index, call }];
      });
      if (wrong[0] === undefined) {
        if (commands === undefined) passingInputs.set(id, [...inputs]);
        return undefined;
      }

      const { event, index, call } = wrong[0];
      const consequence =
        call.error === undefined
          ? findWorstConsequence(trace, replaySync(buildCodingRun(exercise, exercise.solution, seed, commands)))
          : errorConsequence(event);
      const shown = {
        at: event.at,
        index: index + 1,
        key: consequence.key ?? event.key,
        tab: event.name === 'merkleDiff' ? 'merkle' : 'versions',
      };
      return { run: { ...run, shown }, node: event.node, at: event.at, call, wrongCalls: wrong.length, consequence };
    },
  };
}

const errorConsequence = ({ node, at }: LabEvent): Consequence => ({
  kind: 'Function error',
  text: `${node} got no usable result from your function and continued without it.`,
  at,
});
