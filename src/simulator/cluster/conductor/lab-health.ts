// Tracks whether the lab is open, stalled on an unresponsive node, failed or closed, so that it never hangs silently.
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { isPromise, type MaybePromise } from '#base/maybe-promise.ts';
import type { WallClock } from '../wall-clock';
import type { ConductorState } from './conductor-api';

export interface HealthPorts {
  readonly clock: WallClock;
  readonly stallAfterMs: number;
  /** Returns the nodes that have not responded yet. */
  readonly awaited: () => ReadonlySet<string>;
  readonly onStall: () => void;
}

export class LabHealth {
  readonly #ports: HealthPorts;
  phase: ConductorState['phase'] = 'open';
  /** The error message for the user while the lab is `stalled` or `failed`. */
  problem: string | undefined;
  /** The error with which calls are rejected after the lab has failed or closed. */
  endError: LabError | undefined;

  constructor(ports: HealthPorts) {
    this.#ports = ports;
  }

  /** Returns `result`. While that is overdue, the lab is marked as stalled. */
  watchForStall<T>(result: MaybePromise<T>): MaybePromise<T> {
    return isPromise(result) ? this.#watch(result) : result;
  }

  async #watch<T>(pending: PromiseLike<T>): Promise<T> {
    const { clock, stallAfterMs, awaited, onStall } = this.#ports;
    const cancel = clock.after(stallAfterMs, () => {
      if (this.phase !== 'open') return;
      this.phase = 'stalled';
      this.problem = stallMessage([...awaited()], stallAfterMs);
      onStall();
    });
    try {
      return await pending;
    } finally {
      cancel();
      if (this.phase === 'stalled') {
        this.phase = 'open';
        this.problem = undefined;
      }
    }
  }

  /** Marks the lab as failed or closed. A failed lab can still be closed. */
  end(phase: 'failed' | 'closed', error: LabError): void {
    this.phase = phase;
    this.problem = phase === 'failed' ? error.message : undefined;
    this.endError = error;
  }
}

/** Returns a LabError unchanged. Anything else is an internal bug and is wrapped as `lab-failed`. */
export const toLabError = (thrown: unknown): LabError =>
  thrown instanceof LabError
    ? thrown
    : new LabError('lab-failed', `The lab has failed: ${thrownMessage(thrown)}`, { cause: thrown });

function stallMessage(nodes: readonly string[], afterMs: number): string {
  const who = nodes.length === 0 ? 'A node that is being started or stopped' : nodes.join(', ');
  const have = nodes.length > 1 ? 'have' : 'has';
  return `${who} ${have} not responded for ${afterMs / 1000} s. Lab time is stopped until a response arrives; if none does, reload the page.`;
}
