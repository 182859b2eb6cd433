// Skips the quiet time before the anti-entropy round that repairs a range, so that the round itself can play live.
import { type NodeId, nodeId, usFromMs } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { whyRoundCannotRun } from './merkle-text';

const MIN_STEP_MS = 10;
const MAX_WAIT_US = 300_000_000;
const INSPECTION_INTERVAL_US = 1_000_000;

/** Advances lab time until a round starts between two connected replicas of `range` that differ, or until none differ. */
export async function skipToRepair(lab: ObservableLab, range: string): Promise<'started' | 'equal' | 'none'> {
  const replicas = range.split(',').map(nodeId);
  const until = lab.now() + MAX_WAIT_US;
  for (let inspectedAt = lab.now(); lab.now() < until;) {
    const from = lab.now();
    await lab.runFor(timeWithoutRoundUs(lab.trace.latest(), lab.config, replicas, from) / 1000);
    const started = [...lab.view('merkle').latest.values()].filter(
      (round) =>
        round.range === range &&
        (round.startedAt >= from || round.outcome === 'running') &&
        whyRoundCannotRun(lab.trace.latest(), [round.node, round.peer]) === undefined,
    );
    if (started.length === 0 && lab.now() - inspectedAt < INSPECTION_INTERVAL_US) continue;
    inspectedAt = lab.now();
    const { result } = await lab.inspect({ kind: 'Merkle', changes: lab.view('ring').changes, nodes: replicas });
    const differing = result.differing.filter((one) => one.range === range);
    if (differing.some(({ pair }) => started.some(({ node, peer }) => pair.includes(node) && pair.includes(peer))))
      return 'started';
    if (!result.ranges.some((one) => one.range === range && one.differs)) return 'equal';
  }
  return 'none';
}

/**
 * Returns how far the clock can move without missing the start of a round. A node's rounds start a whole number of
 * tenths of the interval apart (rule 30). Before its first round, the step is one round trip.
 */
function timeWithoutRoundUs(view: ClusterView, settings: Settings, replicas: readonly NodeId[], now: number): number {
  const roundTripUs = usFromMs(Math.max(MIN_STEP_MS, 2 * settings.link.latency.minMs));
  const intervalUs = Math.max(1, Math.round(usFromMs(settings.antiEntropyIntervalMs) / 10));
  const rounds = [...view.merkle.latest.values()];
  const waits = replicas.map((node) => {
    const { state, since = 0 } = view.nodes.get(node) ?? {};
    if (state !== 'live') return INSPECTION_INTERVAL_US;
    const last = rounds.findLast((round) => round.node === node && round.startedAt >= since);
    if (last?.endedAt === undefined) return roundTripUs;
    return intervalUs - ((now - last.startedAt) % intervalUs) + 1;
  });
  return Math.min(...waits);
}
