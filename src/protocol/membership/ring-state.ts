// A node's ring state: its current configuration, the election term it has promised (as in Paxos), and its proposals
// for the claimant. Persisted in the record m/ring.
import type { LabTime, NodeId } from '../../base/ids';
import { decodeText, encodeText } from '../records';
import {
  includesChange,
  initialConfiguration,
  isChangeComplete,
  isInitialRing,
  type RingChange,
  type RingConfiguration,
  type RingOutline,
  type RingVersion,
} from '../ring/configuration';
import type { Settings } from '../settings';
import type { Amendment, Incarnations } from './ring-messages';

export interface Claim {
  readonly term: number;
  /**
   * This node's incarnation when the election began. Voters use it to tell a retry from a request after a disk loss.
   */
  readonly incarnation: number;
  readonly promises: Map<NodeId, ElectionPromise>;
  /** True if a non-voter has promised a competing candidate. This rules out a unanimous win, but not a majority. */
  isOutbid: boolean;
}

export interface ElectionPromise {
  /** The peer's configuration when it promised. */
  readonly ring: RingConfiguration;
  /** The peer's incarnation when it promised. */
  readonly incarnation: number;
  readonly incarnations: Incarnations;
  readonly voteless: boolean;
}

export interface NodeRingState {
  configuration: RingConfiguration;
  durable: RingVersion;
  /** Claimant: the next epoch while it is being persisted. No node, including this one, uses it until it is durable. */
  writing: RingConfiguration | undefined;
  /** The number of pending writes of this state. */
  saves: number;
  /** The promised term. Configurations from lower terms are rejected. */
  promised: number;
  /** The candidate or claimant of the promised term. */
  promisedTo: NodeId;
  /** The incarnation of the candidate that requested the promise; undefined once the election is over. */
  promisedIncarnation: number | undefined;
  /**
   * For each peer, its latest incarnation to which this node made a promise. Candidates use this to detect promises
   * that a peer made before it lost its disk.
   */
  incarnations: Incarnations;
  /** False after a disk loss. The node has forgotten its promises, so it cannot vote until it wins an election. */
  voting: boolean;
  /** True if the user has declared this node permanently lost. It then neither votes nor starts elections. */
  readonly isAbandoned: boolean;
  /**
   * Ring changes proposed through this node, at most `MAX_PROPOSALS`. Each is persisted until it completes or is
   * rejected, because a configuration that merely queues it can still be superseded.
   */
  proposals: readonly RingChange[];
  /** The only node that a joining node knows at first. */
  readonly seed: NodeId | undefined;
  /** A node to poll for the ring until a configuration newer than the stored one arrives. */
  contact: NodeId | undefined;
  /** The nodes that a joining node tries if its seed does not respond. */
  readonly otherContacts: readonly NodeId[];
  /**
   * `cp`, after data loss: the cluster's newest ring when this node started. The node may have known that ring before
   * the loss, so it must reject coordinators with older ones.
   */
  readonly fence: RingOutline | undefined;
  /** Unfinished ring changes that the user has requested. `missingMs` is how long the configuration has lacked one. */
  requests: readonly (RingRequest & { missingMs: number })[];
  /** The members once all requested changes are complete. */
  finalMembers: readonly NodeId[];
  /** How long this node has known none of `finalMembers`. A long time suggests that its configuration is outdated. */
  outdatedMs: number;
  /** Claimant: the amendment to include in the next epoch. It is not persisted, because the requester retries. */
  amendment: Amendment | undefined;

  /** True if this node is in the current ring or in the new ring of a pending change. */
  isMember: boolean;
  /** True if a new configuration became durable while handling the current input. Transfers restart afterwards. */
  isNew: boolean;
  /** The voters that have acknowledged the configuration to this node. */
  readonly followers: Set<NodeId>;
  /** Nodes that acknowledged the configuration but cannot vote, because their disk was lost or is full. */
  readonly voteless: Set<NodeId>;
  /** When a node last acknowledged the configuration with a full disk, unless it has since been asked again. */
  readonly fullDiskSince: Map<NodeId, LabTime>;
  /** Claimant: the new owners that have received their ranges, each with its incarnation at the time. */
  readonly received: Map<NodeId, number>;
  /** Invalid ring changes that the claimant has yet to reject, with the ring version at which it first saw each. */
  readonly pendingRejections: Map<string, RingVersion>;
  claim: Claim | undefined;
  /** The number of elections that this node has started since it last adopted a configuration. */
  claimCount: number;
  /** Claimant: how long its promise to a failed candidate has kept it from changing the ring. */
  stalledMs: number;
  /** The last newer configuration that this node rejected because it has promised a higher term. */
  rejectedRing: RingConfiguration | undefined;
  /** The highest competing term seen. The next election must exceed it. */
  highestTerm: number;
  /** The reason given in the last RingChangeWaits event, kept so that the same reason is not reported twice. */
  lastTracedReason: string | undefined;
}

export interface RingRequest {
  readonly change: RingChange;
  /** The leaving node, if the user has declared it permanently lost, together with its data and its vote. */
  readonly abandons?: NodeId | undefined;
  /** Set with `abandons`: the highest election term that any node has used. The other members may not know it. */
  readonly highestTerm?: number;
}

/** The limit on a node's pending proposals. At the limit, user requests are rejected and peers have to retry. */
export const MAX_PROPOSALS = 32;

/** The JSON stored in the record m/ring. Existing disks depend on these field names, so do not rename them. */
interface StoredRingState {
  readonly configuration: RingConfiguration;
  readonly promised: number;
  readonly promisedTo: NodeId;
  readonly promisedLife?: number | undefined;
  readonly lives?: Incarnations;
  readonly voting: boolean;
  readonly proposals: readonly RingChange[];
}

/** Start-up parameters of a joining node: its seed and the change that adds it. */
export interface JoinSpec {
  readonly seed: NodeId;
  readonly change: RingChange;
}

/** Ring information that the lab passes to a starting node. */
export interface RingBootSpec {
  /** Set for a node that was added after the cluster was created. */
  readonly joining: JoinSpec | undefined;
  /** For an added node: the other nodes through which it may join. */
  readonly otherContacts?: readonly NodeId[];
  /** For a removed node: a member to ask for the current ring, in case all the peers it knows have left. */
  readonly contact: NodeId | undefined;
  readonly newestRing?: RingOutline | undefined;
  readonly ringRequests?: readonly RingRequest[];
  readonly finalMembers?: readonly NodeId[];
  /** True if the user has declared this node permanently lost. The ring may have changed without its vote. */
  readonly isAbandoned?: boolean;
}

const decodeRingState = (record: Uint8Array): StoredRingState => JSON.parse(decodeText(record)) as StoredRingState;

export const decodeRingConfiguration = (record: Uint8Array): RingConfiguration => decodeRingState(record).configuration;

/** Decodes a stopped node's m/ring record. `ring` is undefined if the node still has the initial configuration. */
export function decodeStoredRing(record: Uint8Array | undefined): {
  readonly ring: RingConfiguration | undefined;
  readonly proposals: readonly RingChange[];
} {
  if (record === undefined) return { ring: undefined, proposals: [] };
  const { configuration, proposals } = decodeRingState(record);
  return { ring: isInitialRing(configuration) ? undefined : configuration, proposals };
}

/** Restores the ring state at start-up. `hasLostDisk` is true if the node's disk was wiped or replaced by an import. */
export function recoverRingState(
  settings: Settings,
  record: Uint8Array | undefined,
  hasLostDisk: boolean,
  {
    joining,
    contact,
    otherContacts = [],
    newestRing,
    ringRequests = [],
    finalMembers = [],
    isAbandoned = false,
  }: RingBootSpec,
): NodeRingState {
  const first = initialConfiguration(settings);
  const known: StoredRingState =
    record === undefined
      ? { configuration: first, promised: 0, promisedTo: first.claimant, voting: true, proposals: [] }
      : decodeRingState(record);
  const {
    promisedLife,
    lives = {},
    ...stored
  }: StoredRingState = hasLostDisk || isAbandoned ? { ...known, voting: false, proposals: [] } : known;
  const proposals = joining === undefined ? stored.proposals : withProposal(stored.proposals, joining.change);
  return {
    ...stored,
    promisedIncarnation: promisedLife,
    incarnations: lives,
    durable: stored.configuration,
    writing: undefined,
    saves: 0,
    proposals: proposals.filter((change) => !isChangeComplete(stored.configuration, change)),
    seed: joining?.seed,
    contact,
    otherContacts,
    isAbandoned,
    fence: newestRing,
    requests: ringRequests.map((request) => ({ ...request, missingMs: 0 })),
    finalMembers,
    outdatedMs: 0,
    amendment: undefined,
    isMember: false,
    isNew: false,
    followers: new Set(),
    voteless: new Set(),
    fullDiskSince: new Map(),
    received: new Map(),
    pendingRejections: new Map(),
    claim: undefined,
    claimCount: 0,
    stalledMs: 0,
    rejectedRing: undefined,
    highestTerm: 0,
    lastTracedReason: undefined,
  };
}

/** Returns the proposals that are not in the configuration yet and must be sent to the claimant. */
export const pendingProposals = ({
  configuration,
  proposals,
}: Pick<NodeRingState, 'configuration' | 'proposals'>): readonly RingChange[] =>
  proposals.filter((change) => !includesChange(configuration, change));

export const withProposal = (proposals: readonly RingChange[], change: RingChange): readonly RingChange[] =>
  proposals.length >= MAX_PROPOSALS || proposals.some((one) => JSON.stringify(one) === JSON.stringify(change))
    ? proposals
    : [...proposals, change];

export function encodeRingState(
  state: Omit<StoredRingState, 'promisedLife' | 'lives'> &
    Partial<Pick<NodeRingState, 'promisedIncarnation' | 'incarnations'>>,
): Uint8Array {
  const { configuration, promised, promisedTo, promisedIncarnation, incarnations = {}, voting, proposals } = state;
  const stored = {
    configuration,
    promised,
    promisedTo,
    promisedLife: promisedIncarnation,
    lives: incarnations,
    voting,
    proposals,
  } satisfies StoredRingState;
  return encodeText(JSON.stringify(stored));
}
