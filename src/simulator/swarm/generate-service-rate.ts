// Limits a plan's nodes to a service rate near the plan's own demand, so that queues fill and drain (rule 47).
import { pick, randomStream } from '#base/random.ts';
import { minServiceRate, settingBounds, settingsFrom } from '#store/protocol/settings.ts';
import type { Plan } from './plan';

/** The service rate as a multiple of the mean demand. */
const HEADROOMS = [0.4, 0.7, 1, 2];

/** Keeps the plan's steps, and a service rate that its settings already have. */
export function withServiceRate(plan: Plan): Plan {
  const settings = settingsFrom(plan.config);
  const times = plan.steps.filter((step) => 'command' in step && step.command.kind === 'Request').map(({ at }) => at);

  // Only the first half counts, because scripted requests can come long after the workload.
  const half = Math.floor(times.length / 2);
  const requestsPerSecond = (half * 1_000_000) / Math.max(1, times[half] ?? 0);
  const capacity = settings.nodes.reduce((sum, node) => sum + node.capacity, 0);
  const headroom = pick(randomStream(plan.seed, 'swarm service rate'), HEADROOMS);
  const wanted = Math.round((headroom * requestsPerSecond * settings.n) / capacity);

  const { max = wanted } = settingBounds('serviceRate');
  const serviceRate = Math.max(minServiceRate(settings), Math.min(max, wanted));
  return { ...plan, config: { serviceRate, ...plan.config } };
}
