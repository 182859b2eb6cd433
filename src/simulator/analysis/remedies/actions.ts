// What a client or an operator can do about a request, as edits of its run.
import { addTime, type LabTime, type NodeId, type RequestId, requestId, usFromMs } from '#base/ids.ts';
import type { Command, LoggedCommand, RequestCommand } from '../../cluster/conductor/commands/command';
import { endOfRun } from '../../lab/runs/run-file';
import { type Milestone, milestonesOf, type Order } from '../comparison/player';
import { COMMAND_KINDS } from './command-kinds';

export type Action = (order: Order) => Order;

/** A command, a wait in ms, or a repair of the first node with the second. */
export type Step = Command | number | { readonly repair: readonly [NodeId, NodeId] };

/** Replaces each command by steps. A step waits for a request or repair before it, and a wait delays the rest of the run. */
const rewrite =
  (stepsOf: (command: Command, newId: () => RequestId, at: LabTime) => readonly Step[]): Action =>
  ({ run, awaited, routes }) => {
    const numbers = run.commands.map(
      ({ command }) => (command.kind === 'Request' && Number.parseInt(command.request.request.slice(1), 10)) || 0,
    );
    let lastNumber = numbers.reduce((a, b) => Math.max(a, b), 0);
    const newId = () => requestId(`r${++lastNumber}`);

    let repairs = 0;
    const commandOf = (step: Exclude<Step, number>): Command => {
      if (!('repair' in step)) return step;
      const [node, peer] = step.repair;
      return { kind: 'Repair', operation: requestId(`op0.${++repairs}`), node, peer }; // no session has the number 0
    };

    const commands: LoggedCommand[] = [];
    const waits: (readonly Milestone[])[] = [];
    let pending: readonly Milestone[] = [];
    let delayUs = 0;
    for (const [i, { at, command }] of run.commands.entries()) {
      const steps = stepsOf(command, newId, at);
      pending = [...pending, ...(awaited[i] ?? [])];
      for (const step of steps) {
        if (typeof step === 'number') {
          delayUs += usFromMs(step);
          continue;
        }
        const added = commandOf(step);
        commands.push({ at: addTime(at, delayUs), command: added });
        waits.push(pending);
        pending = added === steps.at(-1) ? [] : milestonesOf(added);
      }
    }

    waits.push([...pending, ...(awaited[run.commands.length] ?? [])]);
    return { run: { ...run, commands, until: addTime(endOfRun(run), delayUs) }, awaited: waits, routes };
  };

export const isRequest = (command: Command, id: RequestId): command is RequestCommand =>
  command.kind === 'Request' && command.request.request === id;

const atRequest = (id: RequestId, stepsOf: (command: RequestCommand, newId: () => RequestId) => readonly Step[]) =>
  rewrite((command, newId) => (isRequest(command, id) ? stepsOf(command, newId) : [command]));

const renamed = (command: RequestCommand, request: RequestId): Command => ({
  ...command,
  request: { ...command.request, request },
});

export const sendThrough = (id: RequestId, via: NodeId): Action => atRequest(id, (command) => [{ ...command, via }]);

export const precede = (id: RequestId, steps: readonly Step[]): Action =>
  atRequest(id, (command) => [...steps, command]);

/** The second attempt keeps the request's id, so that it is the one that is judged. */
export const retryAfter = (id: RequestId, steps: readonly Step[]): Action =>
  atRequest(id, (command, newId) => [renamed(command, newId()), ...steps, command]);

export const retryThrough = (id: RequestId, via: NodeId): Action =>
  atRequest(id, (command, newId) => [renamed(command, newId()), { ...command, via }]);

export const repeatBefore = (id: RequestId, write: RequestCommand): Action =>
  atRequest(id, (command, newId) => [renamed(write, newId()), command]);

/** With `nodes`, the commands for other nodes stay. */
export const leaveOut = (kind: Command['kind'], nodes?: readonly NodeId[]): Action =>
  rewrite((command) => {
    const isOfNodes = nodes === undefined || ('node' in command && nodes.includes(command.node));
    return command.kind === kind && isOfNodes ? [] : [command];
  });

/** Leaves out the requests for other keys. The remaining commands keep their times. */
export const keepOnlyKey =
  (key: string): Action =>
  (order) => {
    const isOther = (command: Command): command is RequestCommand =>
      command.kind === 'Request' && command.request.key !== key;
    const others = new Set(
      order.run.commands.flatMap(({ command }) => (isOther(command) ? command.request.request : [])),
    );
    const awaited = order.awaited.map((milestones) => milestones.filter(({ request }) => !others.has(request)));
    return rewrite((command) => (isOther(command) ? [] : [command]))({ ...order, awaited });
  };

/** Wipes each node before its first restart after the given time. */
export const wipeBeforeRestart =
  (downAt: ReadonlyMap<NodeId, LabTime>): Action =>
  (order) => {
    const pending = new Map(downAt);
    return rewrite((command, _, at) => {
      if (command.kind !== 'Start' || at <= (pending.get(command.node) ?? at)) return [command];

      pending.delete(command.node);
      return [{ kind: 'Wipe', node: command.node }, command];
    })(order);
  };

/** Adds steps after each lost disk, or each ring change. A node that loses its disk while it is down must start first. */
export const followEach =
  (risk: 'disk' | 'ring', steps: readonly Step[]): Action =>
  (order) => {
    const down = new Set<NodeId>();
    const damaged = new Set<NodeId>();

    return rewrite((command) => {
      if (command.kind === 'Kill') down.add(command.node);
      if (command.kind === 'Start') {
        down.delete(command.node);
        return damaged.delete(command.node) ? [command, ...steps] : [command];
      }
      if (COMMAND_KINDS[command.kind].risk !== risk) return [command];
      if (risk === 'ring' || !('node' in command) || !down.has(command.node)) return [command, ...steps];

      damaged.add(command.node);
      return [command];
    })(order);
  };

/** Gives each of these writes the context of a get that its client sends just before. Its value stays the same. */
export const readBefore = (writes: readonly RequestId[]): Action =>
  rewrite((command, newId) => {
    if (command.kind !== 'Request') return [command];
    const { request: write } = command;
    if (write.op === 'get' || !writes.includes(write.request)) return [command];

    const read = { request: newId(), op: 'get', key: write.key, client: write.client } as const;
    return [
      { ...command, request: read },
      { ...command, request: { ...write, context: { answer: read.request } } },
    ];
  });
