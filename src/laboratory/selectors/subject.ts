// Decides which nodes, or which round of anti-entropy, a view is about. Where no caption names them, it chooses from the
// selection and the state of the cluster. Playback decides the key and the request.
import type { NodeId } from '#base/ids.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import type { TracedRead } from '#simulator/trace/headlines/read-steps.ts';
import { clientKeyOfRecord } from '#simulator/trace/headlines/record-text.ts';
import type { RoundSubject } from '#simulator/trace/story/beat.ts';
import { cutsBySender } from '#simulator/trace/views/cut-matrix.ts';
import type { ClusterView, MerkleRoundView } from '#simulator/trace/views/views.ts';
import { isLoaded } from './running-load';
import { steadyReplica } from './user-keys';

export interface Selected {
  readonly node?: NodeId | undefined;
  /** The node from whose point of view `node` is shown. */
  readonly peer?: NodeId | undefined;
  readonly key?: string | undefined;
}

/** Returns the node's last storage read, but only if it served a client's get and nothing was written since. */
export function currentClientRead({ storage, requests }: ClusterView, node: NodeId): TracedRead | undefined {
  const { lastRead: read, isOpen } = storage.get(node) ?? {};
  if (read === undefined || read.isOutdated || !isOpen) return undefined;

  const key = clientKeyOfRecord(read.key);
  for (const request of requests.recent.values()) {
    const wasOpen = request.startedAt <= read.at && read.at <= (request.closedAt ?? read.at);
    if (request.key === key && request.op === 'get' && wasOpen) return read;
  }
  return undefined;
}

interface Cluster {
  readonly view: ClusterView;
  readonly nodes: readonly NodeId[];
  readonly settings: Settings;
}

/**
 * Returns the node whose engine the Storage view shows and narrates. In the laboratory, it stays while it is a
 * replica of the user's keys. A lesson has no node picker, so there it follows the requests.
 */
export function storageNode(cluster: Cluster, { node, key }: Selected, isGuided: boolean): NodeId | undefined {
  if (node !== undefined && cluster.nodes.includes(node)) return node;
  return isGuided ? busiestReplica(cluster, key) : steadyReplica(cluster, key);
}

/**
 * Returns the replica that searched the most tables for the latest get, else a node that holds `key`, else one with any
 * data. Under load, requests are ignored, because the choice would change constantly.
 */
function busiestReplica({ view, nodes }: Cluster, key: string | undefined): NodeId | undefined {
  const latest = isLoaded(view) ? undefined : [...view.requests.recent.values()].at(-1);
  const holders = view.versions.get(key ?? latest?.key ?? '')?.holders;
  const scoreOf = (node: NodeId): number => {
    const took = latest?.op === 'get' && latest.replicas.some((replica) => replica.node === node);
    const read = took ? currentClientRead(view, node) : undefined;
    if (read !== undefined && clientKeyOfRecord(read.key) === latest?.key) return 8 + read.tables.length;

    const hasTables = (view.storage.get(node)?.tables.length ?? 0) > 0;
    return (holders?.has(node) ? 4 : 0) + (hasTables ? 2 : 0) + ((view.nodes.get(node)?.keys ?? 0) > 0 ? 1 : 0);
  };

  const scores = nodes.map(scoreOf);
  return nodes[scores.indexOf(Math.max(...scores))];
}

/** Under load, nearly every round finds differences, so the Merkle view follows none. */
const followedRounds = (view: ClusterView, range: string | undefined): readonly MerkleRoundView[] =>
  isLoaded(view) ? [] : [...view.merkle.differed.values()].filter((round) => round.range === (range ?? round.range));

/** Returns a running anti-entropy round that has found a difference, in `range` if one is on display. */
export const runningRound = (view: ClusterView, range?: string): MerkleRoundView | undefined =>
  followedRounds(view, range).find(({ outcome, node }) => outcome === 'running' && !view.nodes.get(node)?.paused);

export const findRound = ({ merkle }: ClusterView, id: string): MerkleRoundView | undefined =>
  merkle.differed.get(id) ?? [...merkle.latest.values()].find(({ round }) => round === id);

/** Returns the round as far as it had come at a caption's step. The live cluster can be ahead of that. */
export function roundAtStep(round: MerkleRoundView, step: RoundSubject['step']): MerkleRoundView {
  if (step === 'ended') return round;

  const running = { ...round, outcome: 'running', endedAt: undefined, hashes: 0, sentBytes: 0 } as const;
  if (typeof step !== 'number') return running;
  return { ...running, levels: round.levels.slice(0, step + 1), bucketsListed: [], keysDiffering: 0, differing: [] };
}

/** Returns the round that last exchanged keys, in `range` if that is given, unless a request or a fault has followed it. */
export function latestRepair(view: ClusterView, range?: string): MerkleRoundView | undefined {
  const last = followedRounds(view, range)
    .toSorted((a, b) => (a.endedAt ?? 0) - (b.endedAt ?? 0))
    .at(-1);
  const endedAt = last?.outcome === 'exchanged' ? last.endedAt : undefined;
  if (endedAt === undefined) return undefined;

  const laterTimes = [
    ...[...view.requests.recent.values()].map(({ startedAt }) => startedAt),
    ...[...view.nodes.values(), ...cutsBySender(view.links.cut).values()].map(({ since }) => since),
  ];
  return laterTimes.some((time) => time >= endedAt) ? undefined : last;
}
