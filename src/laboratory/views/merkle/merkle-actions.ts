// What the Merkle view's buttons do: add keys, create a difference, skip ahead to its repair, and replay a round slowly.

import { addTime, type NodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { MerkleSurvey, ReplicaPair } from '#simulator/lab/inspection/queries.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { SAMPLE_CLIENT, SAMPLE_STOCK, sampleDescription, UPDATED_STOCK } from '#simulator/trace/story/sample-writes.ts';
import type { MerkleRoundView } from '#simulator/trace/views/views.ts';
import { actInTurn } from '../../actions/action-runner';
import type { Actions } from '../../actions/actions';
import { withoutPlayback } from '../../actions/sample-data';
import { toast } from '../../browser/toast';
import { playHistory } from '../../playback/replay';
import { holdClock, playbackOf } from '../../playback/store';
import { setKey } from '../../state/selected-key';
import { useUiStore } from '../../state/ui-store';
import { replicasOfRange, whyRoundCannotRun } from './merkle-text';
import { skipToRepair } from './skip-to-repair';

export type NextStep =
  | { readonly kind: 'make-difference' }
  | { readonly kind: 'watch-repair' | 'show-pair'; readonly replicas: ReplicaPair };

/** Returns what the view offers to do. It offers a repair only for the pair on display. */
export function nextStep({ comparison, differing: [other] }: MerkleSurvey): NextStep {
  if (comparison !== undefined && comparison.hashes[0][1] !== comparison.hashes[1][1])
    return { kind: 'watch-repair', replicas: comparison };
  return other === undefined ? { kind: 'make-difference' } : { kind: 'show-pair', replicas: other };
}

export const ADDED_KEYS = 1000;
const MAX_SEARCHED_KEYS = 60_000;

/** Writes new keys into a range. If the range is too narrow to find that many, the rest go elsewhere. */
export async function addKeys(lab: ObservableLab, range: string): Promise<void> {
  const { changes } = lab.view('ring');
  const written = lab.view('versions');
  const replicas = replicasOfRange(range);

  const inside: string[] = [];
  const outside: string[] = [];
  for (let i = 1; i <= MAX_SEARCHED_KEYS && inside.length < ADDED_KEYS; i++) {
    const key = `product:${i}`;
    const isInside = preferenceListOf(lab.config, key, changes).every((node) => replicas.includes(node));
    if (!written.has(key)) (isInside ? inside : outside).push(key);
  }

  const keys = [...inside, ...outside].slice(0, ADDED_KEYS);
  const write = () => withoutPlayback(lab, Promise.all(keys.map((key) => lab.put(key, sampleDescription(key)))));
  await actInTurn(lab, { kind: 'batch', name: 'add keys' }, write);
}

const SAMPLE_KEYS = 12;
const MAX_TRIED_KEYS = 2000;
/** The keys that stay equal are long, so that a full copy costs more than the search. */
const longValue = (key: string) => `${sampleDescription(key)} `.repeat(20).trim();

/**
 * Makes two replicas differ: writes sample keys to one range, cuts off the range's last replica, and then updates one
 * key on the remaining replicas. It prefers the range on display.
 */
export async function makeReplicasDiffer(lab: ObservableLab, actions: Actions, range = ''): Promise<void> {
  const { changes } = lab.view('ring');
  const replicasOf = (key: string): NodeId[] => [...preferenceListOf(lab.config, key, changes)].sort();
  const isUp = (node: NodeId): boolean => lab.view('nodes').get(node)?.state === 'live';
  const names = Array.from({ length: MAX_TRIED_KEYS }, (_, i) => `item:${i + 1}`);
  const writable = names.filter((name) => replicasOf(name).every(isUp));
  const shown = replicasOfRange(range);
  const key =
    writable.find((name) => replicasOf(name).every((node) => shown.includes(node))) ?? writable[0] ?? 'item:1';
  const keys = names.filter((name) => `${replicasOf(name)}` === `${replicasOf(key)}`).slice(0, SAMPLE_KEYS);
  const samples = lab.client(SAMPLE_CLIENT);
  const contextOf = async (name: string) => {
    const { context } = await samples.get(name);
    return context === undefined ? {} : { context };
  };
  const writeSampleValue = async (name: string) => {
    const options = lab.view('versions').has(name) ? await contextOf(name) : {};
    return samples.put(name, name === key ? SAMPLE_STOCK : longValue(name), options);
  };
  const options = await actInTurn(lab, { kind: 'batch', name: 'write sample keys' }, async () => {
    await withoutPlayback(lab, Promise.all(keys.map(writeSampleValue)));
    return withoutPlayback(lab, contextOf(key));
  });
  // Partition off only these replicas. With no fallback node, no hint can repair the key before anti-entropy does.
  const writers = preferenceListOf(lab.config, key, changes).slice(0, -1);
  await actions.partition([writers]);
  toast.dismiss('partition'); // its advice is for the client form
  const update = lab.put(key, UPDATED_STOCK, { ...options, via: writers[0] ?? '' });
  await Promise.all([update, lab.runFor(lab.config.requestTimeoutMs)]); // until the coordinator stops trying the others
  setKey(key);
}

/** Reconnects the two replicas, skips ahead to the round that repairs their range, and plays that round live. */
export async function watchRepair(lab: ObservableLab, actions: Actions, replicas: ReplicaPair): Promise<void> {
  const playback = playbackOf(lab);
  const name = 'watch the repair';

  const outcome = await playback.act({ kind: 'batch', name, skipsRepair: true }, () => {
    const release = holdClock(lab, 'skipping'); // otherwise playback could pass the round's start between two steps
    return reconnectAndSkip(lab, actions, replicas).finally(release);
  });

  if (outcome === 'equal') toast('A hint or a request updated the replica before anti-entropy reached it.');
  else if (outcome === 'none')
    toast('No round repaired this range within five minutes of lab time. Check the links and nodes.');
  else {
    playback.dispatch({ kind: 'Play' });
    await playback.act({ kind: 'immediate', name }, () => whenRoundsEnd(lab, replicas.range));
  }
}

async function reconnectAndSkip(lab: ObservableLab, actions: Actions, replicas: ReplicaPair) {
  for (const node of replicas.pair) {
    const { state, paused } = lab.view('nodes').get(node) ?? {};
    if (state !== 'live') await actions.startNode(node);
    else if (paused) await actions.togglePause(node);
  }

  // The other links heal once the round has begun. Otherwise a third replica could make the repair, in another tree.
  const isCut = whyRoundCannotRun(lab.trace.latest(), replicas.pair) !== undefined;
  if (isCut) await actions.healLink(...replicas.pair);
  const outcome = await skipToRepair(lab, replicas.range);
  if (isCut && lab.trace.latest().links.cut.size > 0) await actions.healAll();
  return outcome;
}

/** Keeps the user's action open during the round, or "Wait between actions" would stop the clock halfway through it. */
function whenRoundsEnd(lab: ObservableLab, range: string): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      const rounds = lab.status().phase === 'open' ? [...lab.view('merkle').latest.values()] : [];
      if (rounds.some((round) => round.range === range && round.outcome === 'running')) return;
      for (const stop of stops) stop();
      resolve();
    };
    const stops = [lab.on('events', check), lab.on('status', check)];
    check();
  });
}

/** The time that a round's replay takes where the story does not narrate it, as beside a lesson. */
const UNNARRATED_SECONDS = 9;

/** Replays a finished round at the pace of its captions, and then returns to the present. */
export function replayRound(
  lab: ObservableLab,
  actions: Actions,
  { startedAt: from, endedAt = from }: MerkleRoundView,
): void {
  const to = addTime(endedAt, 1); // the captions of its last instant are read on the way
  const after = (us: number, seconds: number): number => {
    const { tempo, story } = playbackOf(lab).state;
    const isNarrated = story?.beats.some(({ at, subject }) => subject?.view === 'merkle' && from <= at && at < to);
    return tempo && isNarrated ? tempo.after(us, seconds) : us + (seconds * (to - from)) / UNNARRATED_SECONDS;
  };
  const stretch = { from, to, tempo: { after } };
  playHistory(from, stretch);
  const stop = useUiStore.subscribe(({ viewPosition: position }) => {
    if (position !== 'live' && position.stretch === stretch) return;
    stop();
    if (position !== 'live' && position.at === to) actions.backToNow();
  });
}
