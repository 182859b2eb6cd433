// Generates joins, removals and replacements that overlap with other faults. The joining or leaving node may crash
// during a change. The run skips commands that are no longer valid.

import { dcField } from '#base/dc-field.ts';
import { type NodeId, nodeId } from '#base/ids.ts';
import { logUniform, pick } from '#base/random.ts';
import { tokensField, withTokens } from '#store/protocol/ring/chosen-tokens.ts';
import { datacentersOf } from '#store/protocol/ring/datacenters.ts';
import type { Features } from './features';
import { type GeneratorContext, killAndStart, type PlannedJoin, stepAt } from './generate-faults';
import type { PlanStep } from './plan';

/** Larger clusters slow a run down without adding coverage. */
const MAX_MEMBERS = 14;
const MAX_CHANGES = 4;

export interface MemberChanges {
  readonly steps: readonly PlanStep[];
  /** Members that fail permanently and are removed from the ring. */
  readonly gone: readonly NodeId[];
  readonly joins: readonly PlannedJoin[];
}

/** The expected membership, assuming that every change is accepted immediately. */
interface PlannedMembership extends GeneratorContext {
  members: NodeId[];
  readonly joins: PlannedJoin[];
  readonly datacenters: Map<NodeId, string>;
  readonly gone: NodeId[];
}

export const hasRingChangeFeature = (features: Features): boolean =>
  features.has('join') || features.has('leave') || features.has('replace');

export function generateRingChanges(context: GeneratorContext, features: Features): MemberChanges {
  const { random, settings, endUs } = context;
  const kinds = (['join', 'leave', 'replace'] as const).filter((kind) => features.has(kind));
  if (kinds.length === 0) return { steps: [], gone: [], joins: [] };
  const planned: PlannedMembership = {
    ...context,
    members: settings.nodes.map(({ id }) => id),
    joins: [],
    datacenters: new Map(datacentersOf(settings.nodes)),
    gone: [],
  };
  const times = Array.from({ length: random.integer(1, MAX_CHANGES) }, () => random.integer(0, endUs));
  const inOrder = times.sort((a, b) => a - b);
  const steps = inOrder.flatMap((time, i) => generateChange(planned, pick(random, kinds), time, i === 0));
  return { steps, gone: planned.gone, joins: planned.joins };
}

function generateChange(
  planned: PlannedMembership,
  kind: 'join' | 'leave' | 'replace',
  time: number,
  isFirst: boolean,
): PlanStep[] {
  const { random, settings, members } = planned;
  const leavingNode = kind === 'join' ? undefined : pick(random, members);
  if (kind === 'join' && members.length >= MAX_MEMBERS) return [];
  if (kind === 'leave' && members.length <= settings.n) return [];
  planned.members = members.filter((one) => one !== leavingNode);
  const staying = planned.members;
  const steps = [...(leavingNode === undefined ? [] : generateCrashBeforeRemoval(planned, leavingNode, time, isFirst))];
  if (kind === 'leave') steps.push(stepAt(time, { kind: 'RemoveNode', node: leavingNode as NodeId }));
  else steps.push(...generateJoin(planned, leavingNode, staying, time));
  for (const side of [leavingNode, planned.members.at(-1)]) {
    if (side !== undefined && !planned.gone.includes(side) && random.chance(0.4))
      steps.push(...killAndRestartLater(planned, side, time));
  }
  return steps;
}

/**
 * Sometimes kills a node before it is removed from the ring. The node stays down for good only if it is in `mayLose`
 * and this is the plan's first ring change, because an earlier change could wait forever for the dead node.
 */
function generateCrashBeforeRemoval(
  { random, settings, mayLose, gone }: PlannedMembership,
  leavingNode: NodeId,
  time: number,
  isFirst: boolean,
): PlanStep[] {
  if (!random.chance(0.3)) return [];
  const died = Math.max(0, time - random.integer(0, 3000 * settings.suspectAfterMs));
  const kill = stepAt(died, { kind: 'Kill', node: leavingNode });
  if (mayLose.includes(leavingNode) && random.chance(0.5) && isFirst) {
    gone.push(leavingNode);
    return [kill];
  }
  const back = time + random.integer(0, 5000 * settings.suspectAfterMs);
  return [kill, stepAt(back, { kind: 'Start', node: leavingNode })];
}

function generateJoin(
  planned: PlannedMembership,
  replaces: NodeId | undefined,
  staying: readonly NodeId[],
  time: number,
): PlanStep[] {
  const { random, settings } = planned;
  const id = nodeId(`n${settings.nodes.length + planned.joins.length + 1}`);
  const racks = settings.nodes.flatMap(({ rack }) => (rack === undefined ? [] : [rack]));
  const dc = planned.datacenters.size === 0 ? undefined : planned.datacenters.get(replaces ?? pick(random, staying));
  if (dc !== undefined) planned.datacenters.set(id, dc);
  const earlier = [...settings.nodes, ...planned.joins.map((join) => join.member)];
  const member = withTokens(settings, earlier, {
    id,
    capacity: settings.placement === 'consistent-hash' ? 1 : random.integer(1, 2),
    rack: racks.length === 0 ? undefined : pick(random, racks),
    ...dcField(dc),
    ...tokensField(earlier.find((node) => node.id === replaces)?.tokens),
  });
  planned.members = [...staying, id];
  planned.joins.push({ at: time, member });
  // Tries two seed nodes in case the first is down. If the first join succeeds, the second is rejected as a duplicate.
  const seeds = random.sample(staying, Math.min(2, staying.length));
  return seeds.map((seed) => stepAt(time, { kind: 'AddNode', member, seed, replaces }));
}

function killAndRestartLater({ random, settings }: PlannedMembership, node: NodeId, time: number): PlanStep[] {
  const from = time + logUniform(random, 1000, 1000 * settings.suspectAfterMs);
  const to = from + logUniform(random, 1000, 4000 * settings.suspectAfterMs);
  return killAndStart(node, from, to);
}
