// Names the commands of `flush`, `compact` and `repair`, and gives their outcomes to the callers.
import { type RequestId, requestId } from '#base/ids.ts';
import type { Command, LoggedCommand, OperatorCommand } from '../../cluster/conductor/commands/command';
import type { EventOf } from '../../trace/events/event';
import type { OperatorResult } from '../api/lab-api';

interface Waiting {
  readonly resolve: (result: OperatorResult) => void;
  readonly reject: (reason: unknown) => void;
}

export class OperatorCalls {
  readonly #open = new Map<RequestId, Waiting>();
  #count = 0;

  constructor(
    private readonly session: number,
    private readonly submit: (command: Command) => Promise<void>,
  ) {}

  /** Submits the command at once, so that it shares the lab time of the other commands of this tick. */
  begin(build: (operation: RequestId) => OperatorCommand): { operation: RequestId; result: Promise<OperatorResult> } {
    const operation = requestId(`op${this.session === 1 ? '' : `${this.session}.`}${this.#count + 1}`);
    const command = build(operation);
    this.#count++;

    const result = new Promise<OperatorResult>((resolve, reject) => this.#open.set(operation, { resolve, reject }));
    this.submit(command).catch((thrown: unknown) => this.abandon(thrown, [operation]));
    return { operation, result };
  }

  /** Advances the counter past the operations in a replayed log, so that new ones get unused names. */
  skipUsedNames(log: readonly LoggedCommand[]): void {
    for (const { command } of log)
      if ('operation' in command) this.#count = Math.max(this.#count, Number(/\d+$/.exec(command.operation)?.[0]));
  }

  get someOpen(): boolean {
    return this.#open.size > 0;
  }

  isOpen(operation: RequestId): boolean {
    return this.#open.has(operation);
  }

  end({ operation, outcome, totals, at }: EventOf<'OperationEnded'>): void {
    this.#open.get(operation)?.resolve({ operation, outcome, ...(totals && { totals: { ...totals } }), at });
    this.#open.delete(operation);
  }

  /** Rejects calls that will never get an outcome. */
  abandon(reason: unknown, operations: Iterable<RequestId> = this.#open.keys()): void {
    for (const operation of [...operations]) {
      this.#open.get(operation)?.reject(reason);
      this.#open.delete(operation);
    }
  }
}
