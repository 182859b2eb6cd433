// A scene fixes the order of a plan's steps. The seed chooses the nodes, the times and the number of keys.
import { type NodeId, requestId } from '#base/ids.ts';
import { pick, type RandomStream } from '#base/random.ts';
import { sharedRing } from '#store/protocol/ring/shared-ring.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { valueFrom } from '#store/protocol/value.ts';
import type { PlanStep } from '../../plan';
import { CLIENTS, type Context, cut, linksBetween, step } from './story-faults';

export interface Scene {
  readonly config: (random: RandomStream) => SettingsInput;
  readonly steps: (context: Context) => readonly PlanStep[];
  readonly reloadAt?: number;
}

/** Times are in milliseconds. */
class Script {
  readonly steps: PlanStep[] = [];
  readonly nodes: readonly [NodeId, NodeId, NodeId, ...NodeId[]];
  readonly #keys: readonly string[];

  constructor(
    readonly context: Context,
    mostKeys: number,
  ) {
    const { random, nodes } = context;
    this.nodes = random.sample(nodes, nodes.length) as [NodeId, NodeId, NodeId];
    this.#keys = Array.from({ length: pick(random, [1, mostKeys]) }, (_, i) => `k${i + 1}`);
  }

  /** Sends the request for each key. A put writes one field of an object. */
  send(ms: number, op: 'get' | 'put' | 'delete', via: NodeId, client = 'ann', field = client): void {
    for (const [i, key] of this.#keys.entries()) {
      const request = requestId(`r${this.steps.length + 1}`);
      const common = { request, key, client };
      const write = { ...common, context: undefined };
      const value = valueFrom({ [field]: request });
      const sent = op === 'get' ? { ...common, op } : op === 'put' ? { ...write, op, value } : { ...write, op };
      const command = { kind: 'Request', request: sent, via, meanwhile: true } as const;
      this.steps.push({ at: 1000 * ms + 500 * i, command, client: CLIENTS.indexOf(client) });
    }
  }

  apply(
    ms: number,
    kind: 'Kill' | 'Start' | 'Wipe' | 'PauseNode' | 'ResumeNode' | 'RemoveNode',
    ...nodes: NodeId[]
  ): void {
    this.steps.push(...nodes.map((node) => step(1000 * ms, { kind, node })));
  }

  isolate(node: NodeId, fromMs: number, untilMs: number): void {
    this.steps.push(...cut(linksBetween([node], this.nodes), 1000 * fromMs, 1000 * untilMs));
  }
}

export function homeReplicasOf({ settings }: Context, key: string): readonly NodeId[] {
  const ring = sharedRing(settings);
  return ring.preference(ring.tokenOf(key), settings.n);
}

export function scene(
  config: Scene['config'],
  mostKeys: number,
  write: (script: Script, random: RandomStream) => void,
): Scene {
  return {
    config: (random) => ({
      nodes: 3,
      antiEntropyIntervalMs: 400,
      merkleBuckets: 8,
      tokensPerNode: 2,
      ...config(random),
    }),
    steps: (context) => {
      const script = new Script(context, mostKeys);
      write(script, context.random);
      return script.steps;
    },
  };
}
