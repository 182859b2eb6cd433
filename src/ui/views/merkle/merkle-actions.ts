// What the Merkle view's buttons do: create a difference, run until it is repaired, and replay a round slowly.
import type { NodeId } from '../../../base/ids';
import type { ObservableLab } from '../../../lab/api/lab-api';
import type { ReplicaPair } from '../../../lab/inspection/queries';
import { preferenceListOf } from '../../../lab/settings/ring-queries';
import type { MerkleRoundView } from '../../../trace/views/views';
import type { Actions } from '../../actions/actions';
import { toast } from '../../browser/toast';
import { useUiStore } from '../../state/ui-store';

const SAMPLE_KEYS = 12;
const MAX_TRIED_KEYS = 2000;
const sampleValue = (key: string, stock: number) => ({ stock, about: `Description of ${key}. `.repeat(20).trim() });

/**
 * Makes two replicas differ: writes sample keys to one range, cuts off the range's last replica, and then updates one
 * key on the remaining replicas.
 */
export async function makeReplicasDiffer(lab: ObservableLab, actions: Actions): Promise<void> {
  const { changes } = lab.view('ring');
  const replicasOf = (key: string): NodeId[] => [...preferenceListOf(lab.config, key, changes)].sort();
  const isUp = (node: NodeId): boolean => lab.view('nodes').get(node)?.state === 'live';
  const names = Array.from({ length: MAX_TRIED_KEYS }, (_, i) => `item:${i + 1}`);
  const key = names.find((name) => replicasOf(name).every(isUp)) ?? 'item:1';
  const keys = names.filter((name) => `${replicasOf(name)}` === `${replicasOf(key)}`).slice(0, SAMPLE_KEYS);
  const contextOf = async (name: string) => {
    const { context } = await lab.get(name);
    return context === undefined ? {} : { context };
  };
  const writeSampleValue = async (name: string) =>
    lab.put(name, sampleValue(name, 10), lab.view('versions').has(name) ? await contextOf(name) : {});
  if (lab.status().transport === 'paused') await lab.play();
  await Promise.all(keys.map(writeSampleValue));
  const options = await contextOf(key);
  // Partition off only these replicas. With no fallback node, no hint can repair the key before anti-entropy does.
  const writers = preferenceListOf(lab.config, key, changes).slice(0, -1);
  await actions.partition([writers]);
  useUiStore.getState().select({ selectedKey: key });
  await lab.put(key, sampleValue(key, 9), { ...options, via: writers[0] ?? '' });
}

const STEP_MS = 500;
const MAX_WAIT_MS = 300_000;

/** Advances lab time until the two replicas agree. Returns the round that repaired their range, if one did. */
export async function runUntilRepaired(
  lab: ObservableLab,
  { range, pair }: ReplicaPair,
): Promise<MerkleRoundView | undefined> {
  const from = lab.now();
  const lastRound = () =>
    [...lab.view('merkle').differed.values()].findLast((round) => round.range === range && round.startedAt >= from);
  for (let waitedMs = 0; waitedMs < MAX_WAIT_MS; waitedMs += STEP_MS) {
    await lab.runFor(STEP_MS);
    const round = lastRound();
    if (round?.outcome === 'exchanged') return round;
    const { result } = await lab.inspect({ kind: 'Merkle', changes: lab.view('ring').changes, nodes: pair });
    if (round === undefined && !result.ranges.some((one) => one.range === range && one.differs)) {
      toast('A hint or a request updated the replica before anti-entropy reached it.');
      return undefined;
    }
  }
  toast('No round repaired this range within five minutes of lab time. Check the links and nodes.');
  return undefined;
}

const SECONDS_PER_LEVEL = 0.9;
const EXCHANGE_SECONDS = 2.5;

/** Replays a finished round from start to end, at a steady pace for each tree level. */
export function replayRound(
  lab: ObservableLab,
  { round, node, levels, startedAt: from, endedAt: to = from }: MerkleRoundView,
): void {
  const compared = lab.events({ from, to, node, kind: 'MerkleLevelCompared' });
  const descended = compared.findLast((event) => 'round' in event && event.round === round)?.at ?? from;
  const after = (us: number, seconds: number): number =>
    us < descended
      ? Math.min(descended, us + (seconds * (descended - from)) / (levels.length * SECONDS_PER_LEVEL))
      : Math.min(to, us + (seconds * (to - descended)) / EXCHANGE_SECONDS);
  useUiStore.getState().goTo({ at: from, playing: true, stretch: { from, to, tempo: { after } } });
}
