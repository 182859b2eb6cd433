// Generates clients that give up on slow requests and retry them, on the keys of the workload.
import { requestId } from '#base/ids.ts';
import { logUniform, pick, type RandomStream } from '#base/random.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { LoadPlan } from '../cluster/wire/load';
import type { PlanStep } from './plan';

const PROBABILITY = 0.4;
/** Every `cp` plan retries, because an attempt that takes effect late matters most to a register. */
const PROBABILITY_IN_CP = 1;
/** The load's operations, as a share of the workload's. Each can be two requests of several attempts. */
const SHARE = 0.1;

/** The load ends at `endUs`, and its last attempts soon after. */
export function generateRetries(
  random: RandomStream,
  settings: Settings,
  operations: number,
  endUs: number,
): PlanStep[] {
  if (!random.chance(settings.consistency === 'cp' ? PROBABILITY_IN_CP : PROBABILITY)) return [];

  const at = random.integer(0, Math.floor(endUs / 2));
  const durationMs = Math.max(1, Math.floor((endUs - at) / 1000));
  const plan: LoadPlan = {
    load: requestId('load1'),
    clients: undefined,
    perSecond: (1000 * Math.ceil(operations * SHARE)) / durationMs,
    durationMs,
    reads: pick(random, [0, 0.5]),
    blind: random.chance(settings.consistency === 'cp' ? 0.7 : 0.1),
    keys: random.integer(1, 3),
    prefix: 'key ',
    skew: 'uniform',
    valueBytes: 24, // long enough for the values to differ
    via: undefined,
    trace: 'all',
    failover: true,
    timeoutMs: logUniform(random, Math.ceil(settings.replicaTimeoutMs / 3), settings.requestTimeoutMs),
    retries: random.integer(1, 3),
  };
  return [{ at, command: { kind: 'Load', plan } }];
}
