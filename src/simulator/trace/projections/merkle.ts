// Projects anti-entropy rounds: the trees compared, the depth reached, the keys exchanged and the cost relative to a
// full copy (rules 29, 30).
import type { LabTime, NodeId } from '#base/ids.ts';
import { type DifferingKey, type EventOf, LAB, type LabEvent } from '../events/event';
import { setBounded } from '../views/bounded';
import type { MerkleRoundView, MerkleView } from '../views/views';
import type { Mutable, Projection } from './projection';

/** Limit on the (node, peer, range) entries in `latest`. The least recently active entry is evicted. */
const MAX_PAIRS = 1000;
export const MAX_DIFFERED = 100;
const MAX_NAMED_KEYS = 200;

export interface MerkleState extends Mutable<MerkleView> {
  readonly latest: Map<string, MerkleRoundView>;
  readonly differed: Map<string, MerkleRoundView>;
}

type RoundEvent = EventOf<'MerkleLevelCompared' | 'BucketsExchanged' | 'AntiEntropyEnded'>;

export const merkleProjection: Projection<MerkleState> = {
  initial: () => ({
    latest: new Map(),
    differed: new Map(),
    rounds: 0,
    agreed: 0,
    walked: 0,
    repaired: 0,
    hashes: 0,
    sentBytes: 0,
    fullCopyBytes: 0,
    tombstonesReaped: 0,
  }),
  copy: (state) => ({ ...state, latest: new Map(state.latest), differed: new Map(state.differed) }),
  weight: (state) => state.latest.size + state.differed.size + 7,
  apply(state: MerkleState, event: LabEvent): void {
    if (event.kind === 'NodeKilled' || event.kind === 'NodeCrashed' || event.kind === 'NodeLeft')
      abortRounds(state, event.subject, event.at);
    if (event.kind === 'LabOpened') abortRounds(state, undefined, event.at);
    if (event.node === LAB) return;
    switch (event.kind) {
      case 'AntiEntropyStarted':
        beginRound(state, event, event.node);
        return;
      case 'AntiEntropyEnded':
        addRoundToTotals(state, event);
        advanceRound(state, event, event.node);
        return;
      case 'MerkleLevelCompared':
      case 'BucketsExchanged':
        advanceRound(state, event, event.node);
        return;
      case 'TombstoneReaped':
        state.tombstonesReaped++;
        return;
      default:
    }
  },
};

/** Returns the map key `node peer range`, which is unambiguous because no part contains a space. */
export const pairKey = (node: NodeId, peer: NodeId, range: string): string => `${node} ${peer} ${range}`;

// Records a new round. It is inserted at the end of `latest`, so that the least recently active pair is evicted first.
function beginRound(state: MerkleState, event: EventOf<'AntiEntropyStarted'>, node: NodeId): void {
  const { round, peer, range, keys, buckets, at } = event;
  const view: MerkleRoundView = {
    round,
    node,
    peer,
    range,
    keysHere: keys,
    buckets,
    startedAt: at,
    endedAt: undefined,
    outcome: 'running',
    levels: [],
    bucketsListed: [],
    keysListed: 0,
    keysDiffering: 0,
    differing: [],
    repairedHere: 0,
    repairedThere: 0,
    hashes: 0,
    sentBytes: 0,
    fullCopyBytes: 0,
  };
  const pair = pairKey(node, peer, range);
  state.latest.delete(pair);
  setBounded(state.latest, pair, view, MAX_PAIRS);
}

/** Ends a stopped node's running rounds, since it will emit no end event for them. */
function abortRounds({ latest, differed }: MerkleState, node: NodeId | undefined, at: LabTime): void {
  for (const [pair, view] of latest) {
    if ((node !== undefined && view.node !== node) || view.outcome !== 'running') continue;
    const ended: MerkleRoundView = { ...view, outcome: 'cut-short', endedAt: at };
    latest.set(pair, ended);
    if (differed.has(view.round)) differed.set(view.round, ended);
  }
}

function addRoundToTotals(state: MerkleState, event: EventOf<'AntiEntropyEnded'>): void {
  state.rounds++;
  if (event.outcome === 'agreed') state.agreed++;
  state.repaired += event.repairedHere + event.repairedThere;
  state.hashes += event.hashes;
  state.sentBytes += event.sentBytes;
  if (event.outcome !== 'exchanged') return;
  state.walked++;
  state.fullCopyBytes += event.fullCopyBytes;
}

function advanceRound(state: MerkleState, event: RoundEvent, node: NodeId): void {
  const pair = pairKey(node, event.peer, event.range);
  const view = state.latest.get(pair);
  if (view === undefined || view.round !== event.round) return;
  const next = applyRoundEvent(view, event);
  state.latest.set(pair, next);
  if (next.levels[0]?.nodes.some(({ mine, theirs }) => mine !== theirs))
    setBounded(state.differed, next.round, next, MAX_DIFFERED);
}

function applyRoundEvent(view: MerkleRoundView, event: RoundEvent): MerkleRoundView {
  switch (event.kind) {
    case 'MerkleLevelCompared':
      return { ...view, levels: [...view.levels, { level: event.level, nodes: event.nodes }] };
    case 'BucketsExchanged':
      return {
        ...view,
        bucketsListed: [...new Set([...view.bucketsListed, ...event.buckets])],
        keysListed: view.keysListed + event.keys,
        keysDiffering: view.keysDiffering + event.differing.length,
        differing: appendDifferingKeys(view.differing, event.differing),
      };
    case 'AntiEntropyEnded': {
      const { outcome, repairedHere, repairedThere, hashes, sentBytes, fullCopyBytes, at } = event;
      return { ...view, endedAt: at, outcome, repairedHere, repairedThere, hashes, sentBytes, fullCopyBytes };
    }
  }
}

const appendDifferingKeys = (known: readonly DifferingKey[], more: readonly DifferingKey[]): readonly DifferingKey[] =>
  known.length >= MAX_NAMED_KEYS ? known : [...known, ...more].slice(0, MAX_NAMED_KEYS);
