// Generates a workload of concurrent clients that access a few keys through different nodes.
import { type NodeId, requestId } from '#base/ids.ts';
import { logUniform, pick, type RandomStream } from '#base/random.ts';
import type { ClientRequest } from '#store/protocol/inputs.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { Value } from '#store/protocol/value.ts';
import type { Features } from './features';
import type { PlanStep } from './plan';

const MAX_LARGE_BYTES = 20_000;
/** Limits writes without a context. More would create so many siblings that they dominate the run. */
const MAX_BLIND_PER_KEY = 12;

export interface Workload {
  readonly steps: readonly PlanStep[];
  readonly endUs: number;
}

export function generateWorkload(
  random: RandomStream,
  features: Features,
  settings: Settings,
  operations: number,
): Workload {
  const clients = generateClients(random, settings);
  const keys = Array.from({ length: random.integer(1, 12) * Math.ceil(operations / 400) }, (_, i) => `key ${i + 1}`);
  const readShare = random.integer(20, 60);
  // Workload durations range from below the suspicion timeout to many times that timeout.
  const lengthUs = logUniform(random, 500, 20_000) * settings.suspectAfterMs;
  const gapUs = Math.ceil(lengthUs / operations);
  const blind = new Map<string, number>();
  const steps: PlanStep[] = [];
  let at = random.integer(0, 50_000);
  for (let i = 1; i <= operations; i++) {
    at += features.has('burst') && random.chance(0.6) ? 0 : random.integer(0, 2 * gapUs);
    const key = features.has('hot-key') && random.chance(0.5) ? (keys[0] ?? '') : pick(random, keys);
    const client = random.integer(0, clients.length - 1);
    const via = features.has('any-node') ? pick(random, settings.nodes).id : clients[client];
    const count = blind.get(key) ?? 0;
    const isBlind = features.has('blind-put') && count < MAX_BLIND_PER_KEY && random.chance(0.1);
    if (isBlind) blind.set(key, count + 1);
    if (features.has('modify') && i < operations && random.chance(0.5)) {
      steps.push({ at, command: { kind: 'Request', request: { request: requestId(`r${i++}`), key, op: 'get' }, via } });
      at += random.integer(0, 4 * gapUs);
    }
    const request = generateRequest(random, features, key, i, readShare);
    const command = { kind: 'Request', request, via } as const;
    steps.push(isBlind && request.op !== 'get' ? { at, command } : { at, command, client });
  }
  return { steps, endUs: at };
}

// Returns each client's entry node; undefined lets the lab choose one.
const generateClients = (random: RandomStream, { nodes }: Settings): (NodeId | undefined)[] =>
  Array.from({ length: random.integer(1, 10) }, () => (random.chance(0.2) ? undefined : pick(random, nodes).id));

function generateRequest(
  random: RandomStream,
  features: Features,
  key: string,
  number: number,
  readShare: number,
): ClientRequest {
  const request = requestId(`r${number}`);
  if (random.integer(1, 100) <= readShare) return { request, key, op: 'get' };
  if (features.has('delete') && random.chance(0.25)) return { request, key, op: 'delete', context: undefined };
  return { request, key, op: 'put', value: generateValue(random, features, number), context: undefined };
}

function generateValue(random: RandomStream, features: Features, number: number): Value {
  if (features.has('large-value') && random.chance(0.1)) {
    return { type: 'string', text: `value ${number} ${'x'.repeat(random.integer(0, MAX_LARGE_BYTES))}` };
  }
  if (random.chance(0.2)) return { type: 'json', json: { number, items: [`item ${number % 7}`] } };
  return { type: 'string', text: `value ${number}` };
}
