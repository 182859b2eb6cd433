// What the replicas' Merkle trees would show, as far as the trace tells: how many keys differ, and what delays their repair.

import type { NodeId } from '#base/ids.ts';
import { isCutEitherWay, isDown, isResponsive } from '../facts/faults';
import { homeReplicasOf } from '../facts/home-replicas';
import { type Sides, sidesOf } from '../facts/partition';
import { awaitsWrite, hasUnreportedKeys, keyStateOf, replicaStatus } from '../facts/replicas';
import { MAX_KEYS } from '../projections/versions';
import type { ClusterView, HolderView, KeyView } from '../views/views';

export type RepairObstacle =
  { readonly kind: 'disabled' | 'cut' } | { readonly kind: 'down' | 'paused'; readonly node: NodeId };

export type ReplicaDifferences =
  /** `untraced`: the trace lacks some keys or writes. `writing`: replicas lack only writes that are on their way. */
  | { readonly kind: 'empty' | 'unreplicated' | 'untraced' | 'writing' }
  | { readonly kind: 'agree'; readonly keys: number }
  /** The home replicas agree, but only hints have the latest write of these `keys`. */
  | { readonly kind: 'hinted'; readonly keys: readonly string[] }
  /** There is an `obstacle` only if nothing can repair any of the keys now. */
  | { readonly kind: 'differ'; readonly keys: readonly string[]; readonly obstacle: RepairObstacle | undefined };

type Pair = readonly [NodeId, NodeId];

export function replicaDifferences(view: ClusterView): ReplicaDifferences {
  const { settings, untracedPrefixes } = view.cluster;
  if (settings?.n === 1) return { kind: 'unreplicated' };
  if (untracedPrefixes.length > 0 || hasUnreportedKeys(view) || view.versions.size >= MAX_KEYS)
    return { kind: 'untraced' };

  let stored = 0;
  const differing: KeyView[] = [];
  for (const key of view.versions.values()) {
    if (key.holders.size > 0) stored++;
    if (differingPairs(view, key).length > 0) differing.push(key);
  }
  if (differing.length === 0) {
    const hinted = keysOnlyInHints(view);
    if (hinted.length > 0) return { kind: 'hinted', keys: hinted };
    return stored === 0 ? { kind: 'empty' } : { kind: 'agree', keys: stored };
  }

  const lasting = differing.find((key) => !isBeingReplicated(view, key));
  if (lasting === undefined) return { kind: 'writing' };

  const keys = differing.map(({ key }) => key);
  if (settings?.antiEntropy === false) return { kind: 'differ', keys, obstacle: { kind: 'disabled' } };

  const sides = sidesOf([...view.nodes.keys()], view);
  const obstaclesOf = (key: KeyView) => differingPairs(view, key).map((pair) => repairObstacle(view, sides, key, pair));
  const isBlocked = differing.every((key) => !obstaclesOf(key).includes(undefined) || isBeingWritten(view, key));
  return { kind: 'differ', keys, obstacle: isBlocked ? obstaclesOf(lasting).find(Boolean) : undefined };
}

function keysOnlyInHints(view: ClusterView): readonly string[] {
  const hinted = new Set([...view.hints.held.values()].map(({ key }) => key));
  return [...hinted].filter((key) => {
    const state = keyStateOf(view, key);
    return homeReplicasOf(view, key).some((node) => replicaStatus(state, node).lacks.length > 0);
  });
}

/** A cut link delays a repair only if no other way is left: through other nodes, or by a hint on the replica's own side. */
function repairObstacle(view: ClusterView, sides: Sides, { key }: KeyView, pair: Pair): RepairObstacle | undefined {
  const obstacle = roundObstacle(view, pair);
  if (obstacle?.kind !== 'cut') return obstacle;

  const areConnected = (a: NodeId, b: NodeId) => sides.every((side) => side.includes(a) === side.includes(b));
  const hasHintNearby = (owner: NodeId) =>
    (sides.find((side) => side.includes(owner)) ?? []).some((holder) =>
      view.hints.held.has(`${holder} ${owner} ${key}`),
    );
  return areConnected(...pair) || pair.some(hasHintNearby) ? undefined : obstacle;
}

/** Returns the fault that keeps two replicas from running an anti-entropy round, if there is one. */
export function roundObstacle(view: ClusterView, pair: Pair): RepairObstacle | undefined {
  const node = pair.find((each) => !isResponsive(view, each));
  if (node !== undefined) return { kind: isDown(view, node) ? 'down' : 'paused', node };
  return isCutEitherWay(view, ...pair) ? { kind: 'cut' } : undefined;
}

/** A key's view is replaced when it changes, so only the changed keys are compared again. */
const compared = new WeakMap<KeyView, { readonly ringVersion: number; readonly pairs: readonly Pair[] }>();

function differingPairs(view: ClusterView, key: KeyView): readonly Pair[] {
  const ringVersion = view.ring.changes.length;
  const known = compared.get(key);
  if (known?.ringVersion === ringVersion) return known.pairs;

  const home = homeReplicasOf(view, key.key);
  const states = home.map((node) => hashedState(key.holders.get(node)));
  const pairs = home.flatMap((a, i) =>
    home.filter((_, j) => j > i && states[i] !== states[j]).map((b): Pair => [a, b]),
  );
  compared.set(key, { ringVersion, pairs });
  return pairs;
}

/** A Merkle tree hashes a replica's clock and its siblings. */
const hashedState = (holder: HolderView | undefined): string | undefined =>
  holder && `${holder.clock.map(({ actor, counter }) => `${actor}:${counter}`)} ${holder.holds}`;

/** For each home replica that lacks a version, whether that version is still on its way there. */
function awaitedWrites(view: ClusterView, { key }: KeyView): readonly boolean[] {
  const state = keyStateOf(view, key, undefined, []);
  const behind = homeReplicasOf(view, key).filter((node) => replicaStatus(state, node).lacks.length > 0);
  return behind.map((node) => awaitsWrite(view, state, node));
}

const isBeingWritten = (view: ClusterView, key: KeyView): boolean => awaitedWrites(view, key).includes(true);

/** Whether writes that are on their way will remove the key's differences. */
const isBeingReplicated = (view: ClusterView, key: KeyView): boolean =>
  differingPairs(view, key).every((pair) => roundObstacle(view, pair) === undefined) &&
  isBeingWritten(view, key) &&
  !awaitedWrites(view, key).includes(false);
