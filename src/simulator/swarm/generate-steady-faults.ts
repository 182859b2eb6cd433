// Generates one fault that stays unchanged from before gossip notices it until well after, with requests throughout.
// It often leaves a side with exactly a quorum, where every working node is needed (rule 46).
import { type NodeId, usFromMs } from '#base/ids.ts';
import { pick, type RandomStream } from '#base/random.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { cutBetween, killAndStart } from './generate-faults';
import type { Plan, PlanStep } from './plan';
import { requestStep } from './scenario-script';

const PROBABILITY = 0.3;
/** The `suspectAfterMs` periods in which the plan's random faults end, and for which the steady fault then lasts. */
const PERIODS = 4;
const REQUESTS = 40;
const KEYS = 8;

/** Returns steps that follow the plan's workload, or none if this seed gets no steady fault. */
export function generateSteadyFaults(random: RandomStream, settings: Settings, { healAt, gone }: Plan): PlanStep[] {
  const present = settings.nodes.map(({ id }) => id).filter((id) => !gone.includes(id));
  if (present.length < 2 || !random.chance(PROBABILITY)) return [];

  const nodes = random.sample(present, present.length);
  const size = Math.min(nodes.length - 1, pick(random, [settings.r, settings.w, random.integer(1, nodes.length)]));
  const side = nodes.slice(0, size);

  const periodUs = usFromMs(settings.suspectAfterMs);
  const from = healAt + PERIODS * periodUs;
  const to = from + PERIODS * periodUs;

  const requests = Array.from({ length: REQUESTS }, (_, i) => {
    const at = random.integer(from, i % 2 === 0 ? from + periodUs : to);
    const op = random.chance(0.5) ? 'get' : { put: `steady value ${i}` };
    const via = pick(random, random.chance(0.8) ? side : nodes);
    return requestStep(at, `steady${i}`, `steady key ${random.integer(1, KEYS)}`, op, via);
  });

  return [...separate(random, side, nodes.slice(size), from, to), ...requests];
}

function separate(random: RandomStream, side: NodeId[], rest: NodeId[], from: number, to: number): PlanStep[] {
  if (random.chance(0.25)) return rest.flatMap((node) => killAndStart(node, from, to));

  return cutBetween(random.chance(0.5) ? [side, rest] : [rest, side], from, to, random.chance(0.7));
}
