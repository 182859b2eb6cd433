// Runs user code in QuickJS (WebAssembly), without access to the network, files or the page. Limits are in steps and
// bytes instead of time, and each run gets a fresh runtime, so results are the same on every machine.
import type { QuickJSContext, QuickJSHandle, QuickJSWASMModule } from 'quickjs-emscripten-core';
import { lazyLoad } from '#base/lazy-load.ts';

/** QuickJS calls the interrupt handler after this many function calls and loop iterations. */
const STEPS_PER_INTERRUPT = 10_000;
const MAX_STEPS = 3_000_000;
const PAGE_BYTES = 64 * 1024;
const INITIAL_MEMORY_BYTES = 16 * 1024 * 1024;
const MAX_MEMORY_BYTES = 64 * 1024 * 1024;
/** The memory limit passed to QuickJS. It does not bound total memory use; MAX_MEMORY_BYTES does. */
const MAX_ALLOCATION_BYTES = 16 * 1024 * 1024;
/**
 * Stack limits for QuickJS. They must be small: QuickJS counts only its stack in WebAssembly memory, while its
 * built-ins and parser use many times as much of the host's stack.
 */
const STACK_BYTES = 256 * 1024;
const SMALL_STACKS_BYTES = [16 * 1024, 8 * 1024, 4 * 1024];

export const SANDBOX_LIMITS = { steps: MAX_STEPS, bytes: MAX_MEMORY_BYTES } as const;

/** An exception from the code, or an exceeded limit. */
export interface SandboxError {
  /** Such as `TypeError`; `InternalError` for an exceeded limit; undefined if the thrown value is not an Error. */
  readonly name: string | undefined;
  readonly message: string;
  /** The line in the user's code, counted from 1; undefined if the error occurred elsewhere. */
  readonly line: number | undefined;
  /** The column in that line, counted from 1. */
  readonly column?: number | undefined;
}

export type SandboxResult =
  { readonly ok: true; readonly text: string } | { readonly ok: false; readonly thrown: SandboxError };

export interface Program {
  /** A prelude script that runs before the user's code. */
  readonly before: string;
  /** The user's code, to which error line numbers refer. Its value is passed to `after`. */
  readonly own: string;
  /** The source of a function of (value of `own`, `given`). It returns a non-empty string or a promise of one. */
  readonly after: string;
  readonly given: string;
}

export type Sandbox = (program: Program) => SandboxResult;

export interface BatchingSandbox extends Sandbox {
  /**
   * Runs a task with a much faster sandbox, which compiles each program once and keeps its globals between calls.
   * Returns undefined if a call exceeds a limit. REQUIRES: the task uses no other sandbox.
   */
  batch<T>(task: (run: Sandbox) => T): T | undefined;
}

export const sandbox = lazyLoad(loadSandbox);

async function loadSandbox(): Promise<BatchingSandbox> {
  const [{ newQuickJSWASMModuleFromVariant, newVariant }, { default: variant }] = await Promise.all([
    import('quickjs-emscripten-core'),
    import('@jitl/quickjs-singlefile-mjs-release-sync'),
  ]);
  const wasmMemory = new WebAssembly.Memory({
    initial: INITIAL_MEMORY_BYTES / PAGE_BYTES,
    maximum: MAX_MEMORY_BYTES / PAGE_BYTES,
  });
  const engine = await newQuickJSWASMModuleFromVariant(newVariant(variant, { wasmMemory }));
  const isolate = createIsolate(engine);
  const runIsolated: Sandbox = (program) =>
    withConsistentStackOverflow((stackBytes) => isolate(() => runProgram(engine, program, stackBytes)));
  return Object.assign(runIsolated, { batch: <T>(task: (run: Sandbox) => T) => isolate(() => runBatch(engine, task)) });
}

class BatchAborted extends Error {}

function runBatch<T>(engine: QuickJSWASMModule, task: (run: Sandbox) => T): T | undefined {
  const runtime = engine.newRuntime({ memoryLimitBytes: MAX_ALLOCATION_BYTES, maxStackSizeBytes: STACK_BYTES });
  let left = 0;
  runtime.setInterruptHandler(() => left-- <= 0);
  const programs: { readonly program: Program; readonly call: Call | SandboxError }[] = [];
  const withLimits = <R>(action: () => R): R | SandboxError => {
    left = MAX_STEPS / STEPS_PER_INTERRUPT;
    try {
      return action();
    } catch (error) {
      if (error instanceof GuestException && error.thrown.name !== 'InternalError') return error.thrown;
      throw new BatchAborted();
    }
  };
  const runInSharedRuntime: Sandbox = (program) => {
    const known = programs.find(
      ({ program: { before, own, after } }) =>
        own === program.own && after === program.after && before === program.before,
    );
    const call = known?.call ?? withLimits(() => compileProgram(runtime.newContext(), program));
    if (known === undefined) programs.push({ program, call });
    const result = typeof call === 'function' ? withLimits(() => call(program.given)) : call;
    if (result === '') throw new BatchAborted();
    return typeof result === 'string' ? { ok: true, text: result } : { ok: false, thrown: result };
  };
  try {
    return task(runInSharedRuntime);
  } catch (error) {
    if (error instanceof BatchAborted) return undefined;
    throw error;
  }
}

const STACK_OVERFLOW = 'stack overflow';
const errorResult = (name: string, message: string): SandboxResult => ({
  ok: false,
  thrown: { name, message, line: undefined },
});

/**
 * Makes stack overflows the same in every browser. Either QuickJS's stack or the host's may overflow first, but only a
 * QuickJS overflow has a line number and can be caught. After either, the program is rerun with a stack limit that
 * QuickJS reaches first.
 */
function withConsistentStackOverflow(attempt: (stackBytes: number) => SandboxResult | undefined): SandboxResult {
  const first = attempt(STACK_BYTES);
  if (first !== undefined && (first.ok || first.thrown.message !== STACK_OVERFLOW)) return first;
  for (const stackBytes of SMALL_STACKS_BYTES) {
    const rerun = attempt(stackBytes);
    if (rerun !== undefined) return rerun;
  }
  return errorResult('InternalError', STACK_OVERFLOW);
}

/** Runs a program in a fresh QuickJS runtime. Returns undefined if the host's stack overflowed. */
function runProgram(engine: QuickJSWASMModule, program: Program, stackBytes: number): SandboxResult | undefined {
  const runtime = engine.newRuntime({ memoryLimitBytes: MAX_ALLOCATION_BYTES, maxStackSizeBytes: stackBytes });
  let left = MAX_STEPS / STEPS_PER_INTERRUPT;
  runtime.setInterruptHandler(() => left-- <= 0);
  try {
    const text = compileProgram(runtime.newContext(), program)(program.given);
    // getString returns '' when it runs out of memory while copying the string.
    return text === '' ? errorResult('InternalError', 'out of memory') : { ok: true, text };
  } catch (error) {
    // Firefox calls its stack overflow an InternalError.
    if (error instanceof Error && ['RangeError', 'InternalError'].includes(error.name)) return undefined;
    // Browsers word their errors differently, so that text must stay out of the trace.
    if (!(error instanceof GuestException))
      return errorResult('Error', 'the function crashed the JavaScript interpreter');
    // If the host's stack overflows inside the interrupt handler, the QuickJS binding reports it as an interrupt.
    const { name, message } = error.thrown;
    if (name === 'InternalError' && message === 'interrupted' && left >= 0) return undefined;
    return { ok: false, thrown: error.thrown };
  }
}

const USER_FILE_NAME = 'own';

type Call = (given: string) => string;

function compileProgram(context: QuickJSContext, { before, own, after }: Program): Call {
  const unwrapHandle = (result: ReturnType<QuickJSContext['evalCode']>): QuickJSHandle => {
    if (result.error !== undefined) throw new GuestException(toSandboxError(context.dump(result.error)));
    return result.value;
  };
  const caller = unwrapHandle(context.evalCode(after, 'after'));
  unwrapHandle(context.evalCode(before, 'before'));
  const value = unwrapHandle(context.evalCode(own, USER_FILE_NAME));
  // Runs pending jobs and returns the promise's value. The sandbox has no timers or I/O, so a promise that is still
  // pending then never settles.
  const resolvePromise = (promise: QuickJSHandle): string => {
    const jobs = context.runtime.executePendingJobs();
    const state =
      jobs.error === undefined ? context.getPromiseState(promise) : ({ type: 'rejected', error: jobs.error } as const);
    if (state.type === 'fulfilled') return state.value.consume((text) => context.getString(text));
    if (state.type === 'rejected') throw new GuestException(toSandboxError(context.dump(state.error)));
    throw new GuestException({
      name: 'TypeError',
      message: 'the promise that it returns never settles',
      line: undefined,
    });
  };
  return (given) =>
    context
      .newString(given)
      .consume((argument) => unwrapHandle(context.callFunction(caller, context.undefined, value, argument)))
      .consume((result) => (context.typeof(result) === 'string' ? context.getString(result) : resolvePromise(result)));
}

class GuestException extends Error {
  constructor(readonly thrown: SandboxError) {
    super(thrown.message);
  }
}

export function toSandboxError(dumped: unknown): SandboxError {
  if (typeof dumped === 'bigint') return { name: undefined, message: `${dumped}n`, line: undefined };
  if (typeof dumped !== 'object' || dumped === null || !('message' in dumped))
    return { name: undefined, message: JSON.stringify(dumped) ?? String(dumped), line: undefined };
  const { name, message, stack } = dumped as Readonly<Record<string, unknown>>;
  const [, line, column] = new RegExp(`\\b${USER_FILE_NAME}:(\\d+)(?::(\\d+))?`).exec(String(stack)) ?? [];
  return {
    name: String(name ?? 'Error'),
    message: String(message),
    line: line === undefined ? undefined : Number(line),
    column: column === undefined ? undefined : Number(column),
  };
}

/** Runs a task, then resets the WebAssembly module. The task need not dispose of its handles, and must not keep any. */
type Isolate = <T>(task: () => T) => T;

/**
 * Returns a task runner that restores the WebAssembly heap and stack pointer after every task. A trap, an abort or a
 * host stack overflow leaves both corrupt, and merges are synchronous, so they cannot wait for a new instance.
 * REQUIRES: `engine` has not been used.
 */
function createIsolate(engine: QuickJSWASMModule): Isolate {
  // biome-ignore lint/complexity/useLiteralKeys: the Emscripten module is a protected field
  const emscripten = engine['module'];
  // Snapshot the memory up to the start of the heap. The heap is empty, so a first allocation shows where it starts.
  const end = emscripten._malloc(1) + 1024;
  const snapshot = emscripten.HEAPU8.slice(0, end);
  return <T>(task: () => T): T => {
    let outcome!: { readonly value: T } | { readonly error: unknown };
    const _task = (): void => {
      try {
        outcome = { value: task() };
      } catch (error) {
        outcome = { error };
      }
    };
    // Run the task through cwrap, which restores the stack pointer after any call that passes a string. This build does
    // not export stackSave and stackRestore.
    Object.assign(emscripten, { _task }).cwrap('task', null, ['string'])('');
    emscripten.HEAPU8.set(snapshot);
    if ('error' in outcome) throw outcome.error;
    return outcome.value;
  };
}
