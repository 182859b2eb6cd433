// Chooses a few stored keys to illustrate a ring change, because drawing every stream at once cannot be read.
import type { NodeId } from '#base/ids.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import type { RingChange, Settings } from '#simulator/trace/events/event.ts';
import { isFillKey } from '#simulator/trace/facts/sample-writes.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { type Chip, neutralChip } from './value-chips';

export interface MovingKey {
  readonly key: string;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The key's preference lists before and after the change. */
  readonly had: readonly NodeId[];
  readonly has: readonly NodeId[];
  /** The other keys that `from` gives up to `to`. Empty if there are too many keys to examine. */
  readonly others: readonly string[];
  /** Set for the one key whose preference list the picture of a join shows. */
  readonly isFollowed?: boolean;
}

const MAX_MOVING_KEYS = 5;
const MAX_EXAMINED_KEYS = 200;
const KEY_CHARACTERS = 10;

export const isHeldBy = ({ versions }: Pick<ClusterView, 'versions'>, key: string, node: NodeId): boolean =>
  (versions.get(key)?.holders.get(node)?.holds.length ?? 0) > 0;

/** Lacking the key is not enough, because the node may have missed the write or lost its disk. */
export const hasHandedOff = (view: ClusterView, key: string, node: NodeId): boolean =>
  view.ring.moves?.handedOffBy.has(node) === true && !isHeldBy(view, key, node);

export const keyChip = (view: ClusterView, key: string): Chip =>
  neutralChip(shortKey(key, view.versions.keys(), KEY_CHARACTERS).text);

/** The chip for a key and the others that move with it. */
export const batchChip = (view: ClusterView, { key, others, isFollowed = false }: MovingKey): Chip => ({
  ...neutralChip(`${keyChip(view, key).text}${others.length === 0 ? '' : ', …'}`),
  isAccented: isFollowed,
});

/**
 * Returns keys that the current or last ring change copies, each from a different node. The selected key is first,
 * and keys that only filled a memtable are last.
 */
export function movingKeys(view: ClusterView, settings: Settings, selected: string | undefined): readonly MovingKey[] {
  const { change, changes } = view.ring;
  const after: readonly RingChange[] = change === undefined ? changes : [...changes, change];
  const oldRing = ringOf(settings, after.slice(0, -1));
  const newRing = ringOf(settings, after);
  const transfers = [...view.transfers.values()];
  const begunAt = Math.min(...transfers.map(({ startedAt }) => startedAt));

  const examined = [...new Set([selected, ...view.versions.keys()])].slice(0, MAX_EXAMINED_KEYS);
  const isFiller = (key: string | undefined) => key !== selected && key !== undefined && isFillKey(view, key);
  const stored = examined.toSorted((a, b) => Number(isFiller(a)) - Number(isFiller(b)));
  const moves = stored.flatMap((key) => {
    const [first] = (key !== undefined && view.versions.get(key)?.versions.values()) || [];
    if (key === undefined || first === undefined || first.mintedAt > begunAt) return [];

    const [had = [], has = []] = [oldRing, newRing].map((ring) => ring.walk(ring.tokenOf(key)).slice(0, settings.n));
    const to = has.find((node) => !had.includes(node));
    return to === undefined ? [] : { key, to, had, has, giver: had.find((node) => !has.includes(node)) };
  });

  // Every old replica streams a key. The one that gives it up is drawn, or another if that one sends nothing.
  const sends = (from: NodeId, to: NodeId) =>
    (transfers.length === 0 || view.transfers.has(`${from} ${to}`)) && view.nodes.get(from)?.state === 'live';
  const isComplete = view.versions.size < MAX_EXAMINED_KEYS && view.cluster.untracedPrefixes.length === 0;
  const moving: MovingKey[] = [];
  for (const { key, to, had, has, giver } of moves) {
    const isFree = (node: NodeId) =>
      sends(node, to) && !moving.some((other) => other.from === node || (other.from === to && other.to === node));
    const from = (giver !== undefined && sends(giver, to) ? [giver] : had).find(isFree);
    if (from === undefined || moving.length === MAX_MOVING_KEYS) continue;

    const given = moves.filter((move) => move.giver === from && move.to === to && move.key !== key);
    moving.push({ key, from, to, had, has, others: isComplete ? given.map((move) => move.key) : [] });
  }
  return moving;
}
