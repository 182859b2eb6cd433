// Programs of clients with a name, beside each other. Each goes on when an answer or a moment of lab time has come for which
// it waits. Until they are through with it the clock stands still, so that one seed gives one trace, however fast or slow
// the machine; while the lab plays, they go on as the answers come.
import type { LabTime } from '../base/ids';
import type { RequestCommand } from '../cluster/conductor/command';
import type { Moments } from '../cluster/conductor/conductor-api';
import type { Operations } from './operations';

interface Sleeper {
  readonly at: LabTime;
  readonly resolve: () => void;
  readonly reject: (reason: unknown) => void;
}

export class Programs {
  readonly #operations: Operations;
  /** In the order of their times. */
  #sleepers: Sleeper[] = [];
  /** Each tells of an answer that has come, and that no program knows of yet. */
  #held: (() => void)[] = [];
  /** Asked while something else moves the clock. */
  #asked: RequestCommand[] = [];
  /** There is a client with a name. */
  active = false;

  constructor(operations: Operations) {
    this.#operations = operations;
  }

  /** What a run must not pass; undefined when there are no programs. */
  get moments(): Moments | undefined {
    return this.active ? { answered: this.#operations.byName, at: this.#sleepers[0]?.at } : undefined;
  }

  get waiting(): boolean {
    return this.#sleepers.length > 0 || this.#operations.byName.length > 0;
  }

  sleepUntil(at: LabTime): Promise<void> {
    return new Promise((resolve, reject) => {
      const place = this.#sleepers.findIndex((other) => other.at > at);
      this.#sleepers.splice(place === -1 ? this.#sleepers.length : place, 0, { at, resolve, reject });
    });
  }

  ask(command: RequestCommand): void {
    this.#asked.push(command);
  }

  /** What was asked since the last call. */
  takeAsked(): readonly RequestCommand[] {
    const asked = this.#asked;
    this.#asked = [];
    return asked;
  }

  hold(tell: () => void): void {
    this.#held.push(tell);
  }

  /** Programs go on: first with the answers, in the order of the trace, then those that have slept until `now`. */
  wake(now: LabTime): void {
    const held = this.#held;
    this.#held = [];
    for (const tell of held) tell();
    while ((this.#sleepers[0]?.at ?? Number.POSITIVE_INFINITY) <= now) this.#sleepers.shift()?.resolve();
  }

  /** Nothing will come any more. */
  abandon(reason: unknown): void {
    const sleepers = this.#sleepers;
    this.#sleepers = [];
    for (const { reject } of sleepers) reject(reason);
  }
}
