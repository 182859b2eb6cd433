// Adds an operator's flushes, compactions and repairs to some plans. Uses a separate random stream, and leaves the
// plan's other steps as they are.
import { type NodeId, requestId } from '#base/ids.ts';
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import type { OperatorCommand } from '../cluster/conductor/commands/command';
import type { Plan, PlanStep } from './plan';

const PROBABILITY = 0.3;
/** An operation that is aimed at a step begins at most this long before it. */
const MAX_LEAD_US = 5000;

export function withOperations(plan: Plan, maxCount: number): Plan {
  const random = randomStream(plan.seed, 'swarm operations');
  if (!random.chance(PROBABILITY)) return plan;

  const joined = plan.steps.flatMap((step) =>
    'command' in step && step.command.kind === 'AddNode' ? step.command.member : [],
  );
  const nodes = [...new Set([...settingsFrom(plan.config).nodes, ...joined].map(({ id }) => id))];
  const faults = plan.steps.filter((step) => !('command' in step) || step.command.kind !== 'Request');

  const added = Array.from({ length: random.integer(1, maxCount) }, (_, i): PlanStep => {
    // An operation is short, so a fault would seldom meet one by chance.
    const fault = faults.length > 0 && random.chance(0.5) ? pick(random, faults) : undefined;
    const at = fault ? Math.max(1, fault.at - random.integer(0, MAX_LEAD_US)) : random.integer(1, plan.healAt - 1);
    const node = (fault && nodeOf(fault)) ?? pick(random, nodes);
    return { at, command: operation(random, i + 1, node, nodes) };
  });
  return { ...plan, steps: [...plan.steps, ...added].toSorted((a, b) => a.at - b.at) };
}

function nodeOf(step: PlanStep): NodeId | undefined {
  if (!('command' in step)) return step.node;
  return 'node' in step.command ? step.command.node : undefined;
}

function operation(random: RandomStream, number: number, node: NodeId, nodes: readonly NodeId[]): OperatorCommand {
  const fields = { operation: requestId(`op${number}`), node };
  const peers = nodes.filter((other) => other !== node);
  if (peers.length > 0 && random.chance(0.4)) return { kind: 'Repair', ...fields, peer: pick(random, peers) };
  return random.chance(0.5) ? { kind: 'Flush', ...fields } : { kind: 'Compact', ...fields };
}
