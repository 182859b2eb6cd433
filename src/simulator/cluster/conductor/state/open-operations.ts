// Sends an operator's commands to their nodes, and reports the outcomes that a stopped node cannot.
import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import { type OperatorRequest, operationEnded } from '#store/protocol/operator/operation.ts';
import type { OperatorCommand } from '../commands/command';
import type { Roster } from './roster';
import type { TraceRecorder } from './trace-recorder';

export class OpenOperations {
  readonly #open = new Map<RequestId, OperatorRequest>();

  constructor(
    private readonly roster: Roster,
    private readonly recorder: TraceRecorder,
  ) {}

  get requests(): readonly OperatorRequest[] {
    return [...this.#open.values()];
  }

  isOpen(operation: RequestId): boolean {
    return this.#open.has(operation);
  }

  /** Returns the operation's node if it is paused. */
  blockingPausedNode(operation: RequestId): NodeId | undefined {
    const node = this.#open.get(operation)?.subject;
    return node !== undefined && this.roster.isPaused(node) ? node : undefined;
  }

  submit(command: OperatorCommand, at: LabTime): void {
    const { roster, recorder } = this;
    const request = requestOf(command);
    recorder.recordLabEvent(at, { kind: 'OperationRequested', ...request });
    if (!roster.isLive(command.node)) {
      recorder.recordLabEvent(at, operationEnded(request, 'node-down'));
      return;
    }

    this.#open.set(request.operation, request);
    roster.enqueue(roster.recordOf(command.node), { kind: 'Operate', at, request });
  }

  /** Call this when the node has reported the outcome. */
  close(operation: RequestId): void {
    this.#open.delete(operation);
  }

  interruptOn(node: NodeId, at: LabTime): void {
    for (const request of this.requests) {
      if (request.subject !== node) continue;
      this.close(request.operation);
      this.recorder.recordLabEvent(at, operationEnded(request, 'interrupted'));
    }
  }
}

function requestOf(command: OperatorCommand): OperatorRequest {
  const { operation, node: subject } = command;
  if (command.kind === 'Repair') return { operation, subject, action: 'repair', peer: command.peer };
  return { operation, subject, action: command.kind === 'Flush' ? 'flush' : 'compact' };
}
