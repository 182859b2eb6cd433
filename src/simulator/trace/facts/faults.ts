// The table of faults: which are in force at one time, which events change them, and what they prevent. The compiler
// rejects a new lab event, or a new field of a node, until this file says whether it is a fault.

import type { NodeId } from '#base/ids.ts';
import type { ConductorEvent, LabEvent } from '../events/event';
import { CutMatrix } from '../views/cut-matrix';
import type { ClusterView, NodeView } from '../views/views';

/** The fields of a node that describe no fault. */
type Neutral = 'node' | 'reason' | 'crashCode' | 'since' | 'startedAt' | 'capacity' | 'rack' | 'dc' | 'incarnation';
type Observed = 'keys' | 'hasMoreKeys' | 'hintsHeld' | 'hasUnreadImport' | 'selfDoubt' | 'service';

/** For every other field, the lasting fault that it shows, if any. */
const NODE_FAULTS = {
  state: ({ state }) => (state === 'live' ? undefined : state === 'crashed' ? 'crashed' : 'down'),
  paused: ({ paused }) => (paused ? 'paused' : undefined),
  full: ({ full }) => full && 'full',
  rebuilding: ({ state, rebuilding }) => (state === 'live' && rebuilding !== undefined ? 'rebuilding' : undefined),
  disk: ({ disk }) => disk && 'disk-latency',
  clock: ({ clock }) => clock && 'clock-skew',
} as const satisfies Record<Exclude<keyof NodeView, Neutral | Observed>, (node: NodeView) => string | undefined>;

/** Whether an event can begin or end a lasting fault. Every event of the lab is listed, and four that nodes report. */
const CHANGES_FAULTS: Readonly<Partial<Record<LabEvent['kind'], boolean>> & Record<ConductorEvent['kind'], boolean>> = {
  LabOpened: true,
  NodeAdded: true,
  NodeLeft: true,
  NodeStarted: true,
  NodeKilled: true,
  NodeCrashed: true,
  NodePaused: true,
  NodeResumed: true,
  NodeClockSet: true,
  DiskChanged: true,
  DiskWiped: true,
  DiskPutAside: true,
  DiskRebuilt: true,
  LinkCut: true,
  LinkHealed: true,
  LinkChanged: true,
  BitFlipped: false,
  DiskKept: false,
  DiskImported: false,
  ClaimantAppointed: false,
  OperationRequested: false,
  DiskFull: true,
  DiskHasRoom: true,
  CopiesForgotten: true,
  CopiesRebuilt: true,
};

export const changesFaults = ({ kind }: LabEvent): boolean => CHANGES_FAULTS[kind] === true;

export type NodeFaultKind = NonNullable<ReturnType<(typeof NODE_FAULTS)[keyof typeof NODE_FAULTS]>>;

export const faultsOfNode = (node: NodeView): readonly NodeFaultKind[] =>
  Object.values(NODE_FAULTS).flatMap((faultOf) => faultOf(node) ?? []);

/** Whether a node with this fault handles no messages. */
export const stopsNode = (kind: string): boolean => kind === 'down' || kind === 'crashed' || kind === 'paused';

type Cluster = Pick<ClusterView, 'nodes' | 'links' | 'ring'>;

export const isDown = ({ nodes }: Pick<Cluster, 'nodes'>, node: NodeId): boolean => nodes.get(node)?.state !== 'live';

/** Whether the node is no longer in the ring, and is down or will discard its data. Its disk does not count. */
export const isGone = (view: Pick<Cluster, 'nodes' | 'ring'>, node: NodeId): boolean =>
  view.ring.removed.has(node) && (isDown(view, node) || view.ring.discarding.has(node));

/** Whether the node is live and not paused. */
export const isResponsive = (view: Pick<Cluster, 'nodes'>, node: NodeId): boolean =>
  !isDown(view, node) && view.nodes.get(node)?.paused === false;

/** Whether the link is cut in this direction. */
export const isCut = ({ links }: Pick<Cluster, 'links'>, from: NodeId, to: NodeId): boolean =>
  links.cut instanceof CutMatrix ? links.cut.isCut(from, to) : links.cut.has(`${from}>${to}`);

export const isCutEitherWay = (view: Pick<Cluster, 'links'>, a: NodeId, b: NodeId): boolean =>
  isCut(view, a, b) || isCut(view, b, a);

/** Returns the fault that keeps `to` from handling a message that `from` sends now, if there is one. */
export function obstacleBetween(view: Cluster, from: NodeId, to: NodeId): 'down' | 'cut' | 'paused' | undefined {
  if (isDown(view, to)) return 'down';
  if (isCut(view, from, to)) return 'cut';
  return isResponsive(view, to) ? undefined : 'paused';
}

export const hasCutLink = (view: Cluster, node: NodeId): boolean =>
  [...view.nodes.keys()].some((other) => isCutEitherWay(view, node, other));
