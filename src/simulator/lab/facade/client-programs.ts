// Schedules client programs: the async functions that use named clients. Each resumes when its response or wake-up time
// arrives. The clock stops until all are blocked again, so the trace does not depend on machine speed. While the lab is
// playing, they resume as responses arrive.

import { insertByTime } from '#base/collections.ts';
import type { LabTime } from '#base/ids.ts';
import type { RequestCommand } from '../../cluster/conductor/commands/command';
import type { WakeConditions } from '../../cluster/conductor/conductor-api';
import type { PendingOperations } from './pending-operations';

interface Sleeper {
  readonly at: LabTime;
  readonly resolve: () => void;
  readonly reject: (reason: unknown) => void;
}

export class ClientPrograms {
  /** Pending `client.wait` calls, sorted by wake-up time. */
  readonly #sleepers: Sleeper[] = [];
  /** Callbacks for responses that have arrived but are not yet delivered. */
  readonly #held: (() => void)[] = [];
  /** Requests made while another call was advancing the clock. */
  readonly #queued: RequestCommand[] = [];
  /** True once a named client exists. */
  active = false;

  constructor(private readonly operations: PendingOperations) {}

  /** The responses and the wake-up time at which the clock must stop; undefined if there are no named clients. */
  get moments(): WakeConditions | undefined {
    return this.active ? { answered: this.operations.byName, at: this.#sleepers[0]?.at } : undefined;
  }

  get waiting(): boolean {
    return this.#sleepers.length > 0 || this.operations.byName.length > 0;
  }

  sleepUntil(at: LabTime): Promise<void> {
    return new Promise((resolve, reject) => {
      insertByTime(this.#sleepers, { at, resolve, reject });
    });
  }

  enqueue(command: RequestCommand): void {
    this.#queued.push(command);
  }

  takeQueued(): readonly RequestCommand[] {
    return this.#queued.splice(0);
  }

  holdResponse(deliver: () => void): void {
    this.#held.push(deliver);
  }

  /** Delivers buffered responses in trace order, then resolves the `client.wait` calls that are due by `now`. */
  wake(now: LabTime): void {
    for (const deliver of this.#held.splice(0)) deliver();
    while ((this.#sleepers[0]?.at ?? Number.POSITIVE_INFINITY) <= now) this.#sleepers.shift()?.resolve();
  }

  abandon(reason: unknown): void {
    for (const { reject } of this.#sleepers.splice(0)) reject(reason);
  }
}
