// Short descriptions of a node's clock and disk faults and its role in a ring change.
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import type { ClusterView, NodeView } from '#simulator/trace/views/views.ts';
import { clockText, durationText } from '../format/numbers';

type Clock = NonNullable<NodeView['clock']>;
type Disk = NonNullable<NodeView['disk']>;

/** Formats a node clock's initial offset from lab time and its drift, e.g. `−2 s, 50 ppm fast`. */
export function clockOffsetText({ offsetMs, driftPpm }: Pick<Clock, 'offsetMs' | 'driftPpm'>): string {
  const offset = `${offsetMs < 0 ? '−' : '+'}${durationText(Math.abs(Math.round(offsetMs)))}`;
  if (driftPpm === 0) return offset;
  return `${offset}, ${Math.abs(driftPpm).toLocaleString('en')} ppm ${driftPpm > 0 ? 'fast' : 'slow'}`;
}

/** Formats disk latency, e.g. `50–80 ms`. */
export const diskLatencyText = ({ minMs, maxMs }: Disk): string =>
  minMs === maxMs ? durationText(minMs) : `${minMs}–${durationText(maxMs)}`;

/** Returns a short label for the node's clock skew and one for its disk latency, where they are set. */
export const clockAndDiskLabels = ({ clock, disk }: Pick<NodeView, 'clock' | 'disk'>): readonly string[] => [
  ...(clock === undefined ? [] : [`clock ${clockOffsetText(clock)}`]),
  ...(disk === undefined ? [] : [`disk ${diskLatencyText(disk)}`]),
];

/** Formats the key count, e.g. `12 keys`, or `2,000+ keys` if the trace omits some. */
export const keyCountText = ({ keys, hasMoreKeys }: Pick<NodeView, 'keys' | 'hasMoreKeys'>): string =>
  countOf(keys, 'key').replace(' ', hasMoreKeys ? '+ ' : ' ');

type Rebuilding = NonNullable<NodeView['rebuilding']>;

const DATA_LOSS_CAUSES: Readonly<Record<Exclude<Rebuilding['because'], 'disk-replaced'>, string>> = {
  'disk-lost': 'when its disk was lost',
  'log-cut': 'when its log was truncated',
  unreadable: 'to disk corruption',
};

/** Describes a node that is recovering lost data. In `cp` mode, such a node does not count towards read quorums. */
export const rebuildingText = ({ because, since }: Rebuilding): string =>
  because === 'disk-replaced'
    ? `its corrupt disk was replaced with an empty one at ${clockText(since)}: restoring data from the other replicas`
    : `lost data ${DATA_LOSS_CAUSES[because]}: rebuilding from the other home replicas since ${clockText(since)}, and serving no reads until that completes`;

/** Describes a node that is read-only because its disk is full. */
export const diskFullText = ({ reason, since }: NonNullable<NodeView['full']>): string =>
  `full since ${clockText(since)}: serves reads but rejects writes until space is freed. ${reason}`;

export type RingRole = 'member' | 'joining' | 'leaving' | 'handing off';

/** A node that has left the ring is 'handing off' its data until it stops. */
export function ringRole({ ring }: Pick<ClusterView, 'ring'>, node: NodeId): RingRole {
  if (ring.joining.includes(node)) return 'joining';
  const pendingChanges = [...(ring.change === undefined ? [] : [ring.change]), ...ring.queue];
  if (pendingChanges.some((change) => change.kind !== 'add' && change.node === node)) return 'leaving';
  return isRemoved({ ring }, node) ? 'handing off' : 'member';
}

/** Whether the node's removal is complete. The node stays listed until it has handed off its data. */
export const isRemoved = ({ ring: { members, joining } }: Pick<ClusterView, 'ring'>, node: NodeId): boolean =>
  members.length > 0 && !joining.includes(node) && !members.some(({ id }) => id === node);

/** Whether the node hears from none of its peers. The only member of a ring has no peers to hear from. */
export const isIsolated = ({ nodes, ring }: ClusterView, node: NodeId): boolean =>
  nodes.get(node)?.selfDoubt === true && ring.members.some(({ id }) => id !== node);

export { isResponsive } from '#simulator/trace/facts/faults.ts';

/** Returns the label of a node's power button. */
export const powerVerb = (isLive: boolean): string => (isLive ? 'Crash' : 'Restart');
