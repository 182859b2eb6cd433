// Command builders for exercise setups and reference solutions.
import { labTime, type NodeId, nodeId, requestId, usFromMs } from '#base/ids.ts';
import type { Command, Link, LoggedCommand } from '#simulator/cluster/conductor/commands/command.ts';
import { quorumField, type ReadQuorum, type WriteQuorum } from '#store/protocol/quorum-levels.ts';
import { valueFrom } from '#store/protocol/value.ts';

/** A command, or a function that builds a client request from its request number. */
export type Step = Command | ((number: number) => Command);

type Request = Extract<Command, { kind: 'Request' }>['request'];
/** A request without its `request` id and `key`. */
type Operation<Each = Request> = Each extends unknown ? Omit<Each, 'request' | 'key'> : never;

const requestStep =
  (client: string, key: string, via: string | undefined, operation: Operation): Step =>
  (number) => ({
    kind: 'Request',
    request: { request: requestId(`r${number}`), client, key, ...operation },
    via: via === undefined ? undefined : nodeId(via),
  });

export const put = (client: string, key: string, value: unknown, via?: string, quorum?: WriteQuorum): Step =>
  requestStep(client, key, via, {
    op: 'put',
    value: valueFrom(value),
    context: 'known',
    ...quorumField('put', quorum),
  });
export const get = (client: string, key: string, via?: string, quorum?: ReadQuorum): Step =>
  requestStep(client, key, via, { op: 'get', ...quorumField('get', quorum) });
export const remove = (client: string, key: string, via?: string): Step =>
  requestStep(client, key, via, { op: 'delete', context: 'known' });

export const kill = (node: string): Step => ({ kind: 'Kill', node: nodeId(node) });
export const start = (node: string): Step => ({ kind: 'Start', node: nodeId(node) });
export const wipe = (node: string): Step => ({ kind: 'Wipe', node: nodeId(node) });
/** Cuts all links in both directions between two space-separated lists of nodes. */
export const cut = (some: string, others: string): Step => ({ kind: 'Cut', links: linksBetween(some, others) });
export const heal = (some: string, others: string): Step => ({ kind: 'Heal', links: linksBetween(some, others) });
export const setLatency = (some: string, others: string, minMs: number, maxMs = minMs): Step => ({
  kind: 'SetLink',
  links: linksBetween(some, others),
  settings: { latency: { minMs, maxMs }, loss: 0, duplicate: 0 },
});
export const setClock = (node: string, offsetMs: number): Step => ({
  kind: 'SetClock',
  node: nodeId(node),
  offsetMs,
  driftPpm: undefined,
});

function linksBetween(some: string, others: string): Link[] {
  const [left, right] = [some, others].map((names) => names.split(' ').map(nodeId)) as [NodeId[], NodeId[]];
  return left.flatMap((a) =>
    right.flatMap((b) => [
      { from: a, to: b },
      { from: b, to: a },
    ]),
  );
}

/** Each step runs the given number of ms after the previous one. Request ids start at `requestCount` + 1. */
export function scheduleSteps(
  steps: readonly (readonly [number, Step])[],
  fromUs = 0,
  requestCount = 0,
): LoggedCommand[] {
  let at = fromUs;
  let number = requestCount;
  return steps.map(([gapMs, step]) => {
    at += usFromMs(gapMs);
    if (typeof step === 'function') number += 1;
    return { at: labTime(at), command: typeof step === 'function' ? step(number) : step };
  });
}
