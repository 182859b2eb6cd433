// The faults and ring changes of the referee's plans.
import { messageId, type NodeId, nodeId, requestId } from '#base/ids.ts';
import { pick, type RandomStream } from '#base/random.ts';
import type { Command, Link } from '#simulator/cluster/conductor/commands/command.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { PlanStep } from '../../plan';

export const SECOND_US = 1_000_000;

export interface Context {
  readonly random: RandomStream;
  readonly settings: Settings;
  readonly nodes: readonly NodeId[];
  readonly regions: readonly string[];
}

/** Returns the steps of a fault that begins at `at` and, unless it is permanent, ends at `until`. */
type Fault = (context: Context, at: number, until: number) => readonly PlanStep[];

/** The index of a client stands for the contexts that it has received. */
export const CLIENTS = ['ann', 'ben'];

export const step = (at: number, command: Command): PlanStep => ({ at, command });

export const linksBetween = (some: readonly NodeId[], all: readonly NodeId[], isBothWays = true): Link[] =>
  some.flatMap((from) =>
    all.flatMap((to) => (some.includes(to) ? [] : [{ from, to }, ...(isBothWays ? [{ from: to, to: from }] : [])])),
  );

export const cut = (links: readonly Link[], at: number, until: number) => [
  step(at, { kind: 'Cut', links }),
  step(until, { kind: 'Heal', links }),
];

const crash: Fault = ({ random, nodes }, at, until) =>
  random
    .sample(nodes, random.integer(1, 2))
    .flatMap((node) => [step(at, { kind: 'Kill', node }), step(until, { kind: 'Start', node })]);

const pause: Fault = ({ random, nodes }, at, until) => {
  const node = pick(random, nodes);
  return [step(at, { kind: 'PauseNode', node }), step(until, { kind: 'ResumeNode', node })];
};

const partition: Fault = ({ random, nodes }, at, until) =>
  cut(linksBetween(random.sample(nodes, random.integer(1, nodes.length >> 1)), nodes, random.chance(0.75)), at, until);

export const FAULTS: readonly Fault[] = [
  ...[crash, pause, partition].flatMap((fault) => Array(4).fill(fault)),
  ({ random, nodes }, at) =>
    random.sample(nodes, random.integer(1, nodes.length)).map((node) => step(at, { kind: 'Wipe', node })),
  ({ random, nodes }, at) =>
    random
      .sample(nodes, 2)
      .map((node, i) => step(at + i * 50_000, { kind: 'FlipBit', node, store: pick(random, ['wal', 'sst']) })),
  ({ random, nodes }, at, until) => {
    const node = pick(random, nodes);
    return [
      { at, node, backup: 'take' },
      { at: until, node, backup: 'put back' },
    ];
  },
  ({ random, nodes }, at, until) => {
    const node = pick(random, nodes);
    return [
      { at, node, disk: { kind: 'Full' } },
      { at: until, node, disk: { kind: 'ClearFaults' } },
    ];
  },
  ({ random, nodes }, at) => {
    const settings = {
      latency: { minMs: 5, maxMs: pick(random, [15, 150]) },
      loss: pick(random, [0, 0.3]),
      duplicate: 0,
    };
    return [step(at, { kind: 'SetLink', links: linksBetween(random.sample(nodes, 1), nodes), settings })];
  },
  ({ random, nodes }, at) => [
    step(at, { kind: 'SetDisk', node: pick(random, nodes), latency: { minMs: 30, maxMs: 120 } }),
  ],
  ({ random, nodes }, at) => [
    step(at >> 2, { kind: 'SetClock', node: pick(random, nodes), offsetMs: pick(random, [-2000, 2000]), driftPpm: 0 }),
  ],
  // Only a message in flight can be changed, so this tries the first message of each link from the first node.
  ({ random, nodes: [from, ...others] }) =>
    others
      .map((to, i) =>
        step(1500 + i, {
          kind: 'Message',
          id: messageId(`${from}>${to}#1`),
          fate: pick(random, ['drop', 'duplicate', 'deliver']),
        }),
      )
      .concat(
        step(1000, {
          kind: 'Request',
          request: { request: requestId(`r${random.integer(1000, 1e6)}`), key: 'k1', op: 'get' },
          via: from,
          meanwhile: true,
        }),
      ),
];

const nodesOfRegion = ({ random, settings, regions }: Context): NodeId[] => {
  const dc = pick(random, regions);
  return settings.nodes.flatMap((node) => (node.dc === dc ? node.id : []));
};

export const REGION_FAULTS: readonly Fault[] = [
  (context, at, until) => cut(linksBetween(nodesOfRegion(context), context.nodes), at, until),
  (context, at, until) => {
    const gapUs = pick(context.random, [0, 400_000]); // the region may return node by node
    return nodesOfRegion(context).flatMap((node, i) => [
      step(at, { kind: 'Kill', node }),
      step(until + i * gapUs, { kind: 'Start', node }),
    ]);
  },
];

const addNode = ({ random, nodes, regions, settings }: Context, at: number, replaces?: NodeId): PlanStep => {
  const dc = regions.length > 0 && (settings.nodes.find(({ id }) => id === replaces)?.dc ?? pick(random, regions));
  const member = { id: nodeId(`m${random.integer(1, 99)}`), capacity: 1, rack: undefined, ...(dc && { dc }) };
  const seed = pick(
    random,
    nodes.filter((node) => node !== replaces),
  );
  return step(at, { kind: 'AddNode', member, seed, replaces });
};

export const RING_CHANGES: readonly Fault[] = [
  (context, at) => [addNode(context, at)],
  ({ random, nodes }, at) => [step(at, { kind: 'RemoveNode', node: pick(random, nodes) })],
  (context, at) => {
    const node = pick(context.random, context.nodes);
    return [step(at >> 1, { kind: 'Kill', node }), addNode(context, (at >> 1) + 1000, node)];
  },
  ({ random, nodes }, at, until) => {
    const node = pick(random, nodes);
    const again = random.chance(0.5) ? [step(until, { kind: 'RemoveNode', node })] : [];
    const back = random.chance(0.4) ? [step(until + 2 * SECOND_US, { kind: 'Start', node })] : [];
    return [step(at >> 2, { kind: 'Kill', node }), step(at >> 1, { kind: 'RemoveNode', node }), ...again, ...back];
  },
];
