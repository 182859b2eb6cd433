// Chooses a few stored keys to illustrate a ring change, because drawing every stream at once cannot be read.
import type { NodeId } from '../../../../base/ids';
import { ringOf } from '../../../../lab/settings/ring-queries';
import type { RingChange, Settings } from '../../../../trace/events/event';
import type { ClusterView } from '../../../../trace/views/views';

export interface MovingKey {
  readonly key: string;
  readonly from: NodeId;
  readonly to: NodeId;
}

const MAX_MOVING_KEYS = 3;
const MAX_EXAMINED_KEYS = 200;

/** Returns keys that the current or last ring change copies, each from a different node. The selected key is first. */
export function movingKeys(view: ClusterView, settings: Settings, selected: string | undefined): readonly MovingKey[] {
  const { change, changes } = view.ring;
  const after: readonly RingChange[] = change === undefined ? changes : [...changes, change];
  const oldRing = ringOf(settings, after.slice(0, -1));
  const newRing = ringOf(settings, after);
  const transfers = [...view.transfers.values()];
  const begunAt = Math.min(...transfers.map(({ startedAt }) => startedAt));
  const moving: MovingKey[] = [];
  const examine = (key: string) => {
    const [first] = view.versions.get(key)?.versions.values() ?? [];
    if (first === undefined || first.mintedAt > begunAt || moving.some((other) => other.key === key)) return;
    const [had = [], has = []] = [oldRing, newRing].map((ring) => ring.walk(ring.tokenOf(key)).slice(0, settings.n));
    const to = has.find((node) => !had.includes(node));
    // Every old replica streams the key. Prefer the one that gives it up.
    const from = [...had.filter((node) => !has.includes(node)), ...had].find(
      (node) =>
        view.transfers.has(`${node} ${to}`) &&
        view.nodes.get(node)?.state === 'live' &&
        !moving.some((other) => other.from === node || (other.from === to && other.to === node)),
    );
    if (from !== undefined && to !== undefined) moving.push({ key, from, to });
  };
  if (selected !== undefined) examine(selected);
  let examined = 0;
  for (const key of view.versions.keys()) {
    if (moving.length === MAX_MOVING_KEYS || examined++ === MAX_EXAMINED_KEYS) break;
    examine(key);
  }
  return moving;
}
