// The only access to real time in src/simulator/cluster. Other modules receive a WallClock.

export interface WallClock {
  /** Monotonic time in milliseconds, from an arbitrary origin. */
  nowMs(): number;
  epochMs(): number;
  /** Calls `run` once after the delay. Returns a function that cancels the timer. */
  after(delayMs: number, run: () => void): () => void;
  /** Lets pending tasks run, then continues without a timer's minimum delay. */
  yieldToEventLoop(): Promise<void>;
}

interface NodeGlobals {
  readonly process?: { getBuiltinModule?(name: 'node:timers/promises'): { scheduler: { yield(): Promise<void> } } };
}

/** In Node, this is much cheaper than a MessageChannel. Unlike `setImmediate`, a test's fake timers leave it alone. */
const nodeScheduler = (globalThis as NodeGlobals).process?.getBuiltinModule?.('node:timers/promises').scheduler;

export const realClock: WallClock = {
  nowMs: () => performance.now(),
  epochMs: () => Date.now(),
  after(delayMs, run) {
    const timer = setTimeout(run, delayMs);
    return () => clearTimeout(timer);
  },
  yieldToEventLoop() {
    if (nodeScheduler !== undefined) return nodeScheduler.yield();

    return new Promise((resolve) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => {
        port1.close();
        resolve();
      };
      port2.postMessage(undefined);
    });
  },
};
