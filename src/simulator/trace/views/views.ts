// View types. A view is plain data that describes one aspect of the cluster at one time, computed from the trace by a
// projection. Map and list entries are immutable, so consumers can compare them with `===`.

import type { LabTime, MessageId, NodeId, RequestId } from '#base/ids.ts';
import type { Operation, Outcome, ReplicaState } from '#store/protocol/coordinator/outcome.ts';
import type { DataLossCause } from '#store/protocol/repair/rebuilding-state.ts';
import type { Target } from '#store/protocol/ring/preference.ts';
import type { ServiceReport } from '#store/protocol/service/service-state.ts';
import type { DiskLatency, Settings } from '#store/protocol/settings.ts';
import type { ValueSummary } from '#store/protocol/value.ts';
import type { Clock, Dot } from '#store/protocol/versions/clock.ts';
import type { TimedDot } from '#store/protocol/versions/version-events.ts';
import type { SiblingSummary } from '#store/protocol/versions/version-set.ts';
import type { MessageKind } from '../../cluster/wire/lab-event';
import type { LinkSettings } from '../../cluster/wire/link';
import type { NodeClock } from '../../cluster/wire/node-clock';
import type { QuorumOptions } from '../events/event';
import type { AcknowledgedWrite } from './acknowledged-writes';
import type { Exchange, Rejection } from './exchange-views';
import type { LoadsView } from './load-views';
import type { MembershipView, SuspicionsView } from './membership-views';
import type { MerkleView } from './merkle-views';
import type { RecordsView } from './record-views';
import type { RingView, TransferView } from './ring-views';
import type { StorageView } from './storage-views';
import type { TrafficView } from './traffic-views';
import type { HintsView, VersionNumbers, VersionsView } from './version-views';

export type * from './exchange-views';
export type * from './load-views';
export type * from './membership-views';
export type * from './merkle-views';
export type * from './record-views';
export type * from './ring-views';
export type * from './storage-views';
export type * from './traffic-views';
export type * from './version-views';

/** The whole cluster at one time, with one view per projection. */
export interface ClusterView {
  readonly cluster: ClusterInfoView;
  readonly nodes: ReadonlyMap<NodeId, NodeView>;
  readonly links: LinksView;
  readonly messages: MessagesView;
  readonly membership: MembershipView;
  readonly suspicions: SuspicionsView;
  readonly records: RecordsView;
  readonly requests: RequestsView;
  readonly versions: VersionsView;
  readonly hints: HintsView;
  readonly merkle: MerkleView;
  readonly storage: ReadonlyMap<NodeId, StorageView>;
  readonly counts: CountsView;
  readonly ring: RingView;
  /** Range transfers of the current or last ring change, keyed by sending and receiving node: `n1 n4`. */
  readonly transfers: ReadonlyMap<string, TransferView>;
  readonly loads: LoadsView;
  readonly traffic: TrafficView;
}

/** The views from which src/simulator/trace/facts derives everything. A ClusterView is one. */
export type FactView = Pick<
  ClusterView,
  'cluster' | 'nodes' | 'links' | 'messages' | 'records' | 'requests' | 'versions' | 'hints' | 'ring' | 'transfers'
>;

export type ViewName = keyof ClusterView;

export interface ClusterInfoView {
  readonly settings: Settings | undefined;
  readonly seed: number;
  readonly session: number;
  /** The earliest session that the views cover. Above 1 if the history before a reload is not restored. */
  readonly firstSession: number;
  /** Every node that ever existed, in order of appearance. Names are never reused. */
  readonly everyNode: readonly NodeId[];
  /** A stable number for each node, used to pick its colour. Nodes present at the same time never share one. */
  readonly numbers: ReadonlyMap<NodeId, number>;
  /** The key prefixes of the loads that were not fully traced. The views may not show where such a key is stored. */
  readonly untracedPrefixes: readonly string[];
  /** Set for a replay whose versions take their labels from the original run. */
  readonly versionNumbers?: VersionNumbers;
}

export interface NodeView {
  readonly node: NodeId;
  readonly state: 'live' | 'dead' | 'crashed';
  readonly reason: string | undefined;
  /** The code of the reason for the node's latest crash. */
  readonly crashCode?: string | undefined;
  readonly since: LabTime;
  /** When the node last started. Unlike `since`, a pause does not change it. */
  readonly startedAt?: LabTime;
  readonly capacity: number;
  readonly rack: string | undefined;
  /** Absent in a cluster without datacenters. */
  readonly dc?: string;
  readonly incarnation: number;
  /** Number of keys that the node holds a value for. Excludes hints and keys evicted from the `versions` view. */
  readonly keys: number;
  /** True if `keys` is only a lower bound, because the trace does not track all of the node's keys. */
  readonly hasMoreKeys: boolean;
  readonly hintsHeld: number;
  readonly selfDoubt: boolean;
  /** The node is alive but processes nothing until it is resumed. */
  readonly paused: boolean;
  /** Clock skew; undefined if there is none. */
  readonly clock: NodeClock | undefined;
  /** Disk latency; undefined if it equals the cluster's setting. */
  readonly disk: DiskLatency | undefined;
  /** Set while a full disk makes the node read-only. */
  readonly full: { readonly reason: string; readonly since: LabTime } | undefined;
  /**
   * Set while the node rebuilds lost data. In `cp` mode the node serves no reads meanwhile, unless the cause is
   * 'disk-replaced' (a corrupt disk was swapped for an empty one).
   */
  readonly rebuilding: { readonly because: DataLossCause | 'disk-replaced'; readonly since: LabTime } | undefined;
  /** True from a disk import until the node has started and reported what the disk holds. */
  readonly hasUnreadImport?: boolean;
  /** How busy the node was in the last lab second. Absent without `serviceRate`, and until the running node has work. */
  readonly service?: ServiceReport | undefined;
}

export interface LinksView {
  /** Both maps are keyed by direction, such as `n1>n2`. */
  readonly cut: ReadonlyMap<string, { readonly from: NodeId; readonly to: NodeId; readonly since: LabTime }>;
  readonly changed: ReadonlyMap<string, { readonly from: NodeId; readonly to: NodeId; readonly link: LinkSettings }>;
  /** When a link was last healed. */
  readonly healedAt?: LabTime;
}

export interface MessageView {
  readonly id: MessageId;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: MessageKind;
  readonly sentAt: LabTime;
  readonly due: LabTime;
  readonly key: string | undefined;
  readonly request: RequestId | undefined;
  readonly copy: boolean;
  /** Undefined while the message is in flight. */
  readonly end: { readonly at: LabTime; readonly how: 'delivered' | 'loss' | 'cut' | 'dead' | 'hand' } | undefined;
}

export interface MessagesView {
  readonly inFlight: ReadonlyMap<MessageId, MessageView>;
  /** The last 4,000 delivered or lost messages, oldest first. The ring's animations draw them. */
  readonly ended: readonly MessageView[];
}

/** One replica's state in a request, as seen by the coordinator. */
export type ReplicaView = ReplicaState & {
  /** Time from the start of the request to the replica's response. */
  readonly ms: number | undefined;
  readonly replacedBy: NodeId | undefined;
  /** For a get, whether the replica had the key. */
  readonly found: boolean | undefined;
  readonly refusedFor: Rejection | undefined;
};

export interface RequestView {
  readonly request: RequestId;
  readonly op: Operation;
  readonly key: string;
  readonly client: string | undefined;
  readonly value: ValueSummary | undefined;
  /** The context that the client supplied; undefined for a blind write or a read. */
  readonly given: Clock | undefined;
  /** True for a get that waits for all reachable nodes. */
  readonly all: boolean;
  /** Absent if the request uses the cluster's R or W. */
  readonly quorum?: QuorumOptions;
  /** The entry node, which received the request from the client; `lab` if no node could. */
  readonly via: NodeId | 'lab';
  /** The last node that the request was forwarded to; undefined if the entry node coordinates. */
  readonly handedTo: NodeId | undefined;
  /** Nodes that the request was forwarded to before `handedTo`. They did not accept it in time. */
  readonly silent: readonly NodeId[];
  readonly coordinator: NodeId | undefined;
  readonly startedAt: LabTime;
  readonly answeredAt: LabTime | undefined;
  readonly closedAt: LabTime | undefined;
  readonly preference: readonly NodeId[];
  readonly targets: readonly Target[];
  /** The replicas, in the order they became involved in the request. */
  readonly replicas: readonly ReplicaView[];
  readonly skipped: readonly {
    readonly node: NodeId;
    readonly because: 'suspected' | 'down';
    readonly since: LabTime;
    readonly standIn: NodeId | undefined;
  }[];
  /** Set if the coordinator rejected the request for lack of a quorum. `reached` lists the healthy nodes. */
  readonly refusal: { readonly by: NodeId; readonly reached: readonly NodeId[] } | undefined;
  readonly answered: number;
  /** The nodes whose responses counted towards the quorum, in order. See `countOfResponse`. */
  readonly counted: readonly NodeId[];
  readonly needed: number;
  readonly outcome: Outcome | 'running';
  readonly reason: string | undefined;
  readonly reasonCode?: string | undefined;
  readonly siblings: readonly SiblingSummary[] | undefined;
  /** The merged value returned instead of siblings (`conflicts: merge`). `value` is undefined for a tombstone. */
  readonly merged: { readonly value: ValueSummary | undefined } | undefined;
  readonly context: Clock;
  /** The dot of the version that this write created. If two coordinators each created one, this is the later dot. */
  readonly minted: Dot | undefined;
  /** When the first of them created its version. */
  readonly mintedAt?: LabTime;
  /** Under last-write-wins, the concurrent version that caused this write to be discarded. */
  readonly overruledBy: TimedDot | undefined;
  /** Set if `overruledBy` simply replaced this write, so that it is not lost (facts/overwrite.ts). */
  readonly isOverwritten?: true;
  /** For a stale get and for one that went backwards: as in its RequestRecord. */
  readonly missed: AcknowledgedWrite | undefined;
  readonly wentBack?: AcknowledgedWrite;
  /** Set if no node had `missed` when the read returned, so that no quorum could have returned it. */
  readonly missesLostWrite?: true;
}

/** A response that gave a client the key's siblings and context. */
export type ClientContextView = Pick<RequestView, 'request' | 'op' | 'context' | 'merged'> & {
  readonly at: LabTime;
  readonly siblings: readonly SiblingSummary[];
};

export interface RequestsView {
  /** Up to 500 requests, oldest first: those in `own`, and the latest others. */
  readonly recent: ReadonlyMap<RequestId, RequestView>;
  /** The exchanges of such requests with their replicas, each request's in the order of their latest change. */
  readonly exchanges: ReadonlyMap<RequestId, readonly Exchange[]>;
  /** The latest 100 requests that are neither traffic nor sample writes. */
  readonly own: ReadonlySet<RequestId>;
  /** The last response that carried a context, per client and key. Use `lastResponseOf` to look one up. */
  readonly known: ReadonlyMap<string, ClientContextView>;
  /** Where each named client enters the cluster, in the order of their first requests. Traffic does not evict these. */
  readonly entries: ReadonlyMap<string, ClientEntry>;
}

export interface ClientEntry {
  /** Its last request that a node received, and that node. */
  readonly request: RequestId;
  readonly via: NodeId;
  /** The session in which it was sent. */
  readonly session: number;
}

export interface CountsView {
  /** Counts only the current session. */
  readonly events: number;
  readonly messagesSent: number;
  readonly messagesDelivered: number;
  readonly messagesLost: number;
  /** Messages that were ignored because they came from outside this cluster. */
  readonly foreignIgnored: number;
  /** Read repairs that reached a replica and were stored. */
  readonly readRepairs: number;
  readonly readRepairsSent: number;
}
