// The shape of a scripted scenario, and the steps that scripts are built from.
import { type NodeId, nodeId, requestId } from '#base/ids.ts';
import { pick, type RandomStream } from '#base/random.ts';
import type { Settings, SettingsInput } from '#store/protocol/settings.ts';
import type { Command } from '../cluster/conductor/commands/command';
import type { Plan, PlanStep } from './plan';

interface Scene {
  readonly random: RandomStream;
  readonly settings: Settings;
  /** The initial nodes, in random order. */
  readonly nodes: readonly NodeId[];
  /** A random time during the workload. */
  readonly start: number;
  readonly suspectUs: number;
}

interface Script extends Pick<Plan, 'steps' | 'limits' | 'staysDown'> {
  /** Nodes that the steps wipe or whose data may be discarded. */
  readonly mayLose?: readonly NodeId[];
  /** If true, the plan's random faults are left out. */
  readonly isQuiet?: boolean;
}

export interface Scenario {
  /** Returns overrides for the random settings. */
  configure(random: RandomStream, settings: Settings): SettingsInput;
  script(scene: Scene): Script;
}

export const stepAt = (time: number, command: Command): PlanStep => ({ at: Math.round(time), command });

/** Tries the join through every seed node, because some may be down. After one succeeds, the rest are skipped. */
export const joinSteps = (time: number, id: string, seeds: readonly NodeId[], replaces?: NodeId): PlanStep[] =>
  seeds.map((seed) =>
    stepAt(time, { kind: 'AddNode', member: { id: nodeId(id), capacity: 1, rack: undefined }, seed, replaces }),
  );

/** Builds a request step. All such steps share one client, so that a delete uses the context of the preceding get. */
export function requestStep(
  time: number,
  id: string,
  key: string,
  op: 'get' | 'delete' | { put: string; w?: number },
  via?: NodeId,
): PlanStep {
  const common = { request: requestId(id), key, context: undefined };
  const asked =
    typeof op === 'string'
      ? { ...common, op }
      : {
          ...common,
          op: 'put' as const,
          value: { type: 'string' as const, text: op.put },
          ...(op.w && { quorum: { w: op.w } }),
        };
  return { ...stepAt(time, { kind: 'Request', request: asked, via }), client: 99 };
}

/** Returns settings with at least five nodes, and quorums that usually tolerate the loss of one or two nodes. */
export function tolerantClusterSettings(random: RandomStream, { nodes }: Settings): SettingsInput {
  const count = Math.min(8, Math.max(nodes.length, random.integer(5, 6)));
  const [n, w] = pick(random, [
    [3, 2],
    [3, 2],
    [3, 3],
    [4, 3],
    [5, 3],
    [2, 2],
    [1, 1],
  ] as const);
  return { nodes: count, n, r: random.integer(Math.min(2, n), n), w };
}
