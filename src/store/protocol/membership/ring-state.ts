// A node's ring state: its current configuration, the election term it has promised (as in Paxos), and its proposals
// for the claimant. Persisted in the record m/ring.
import type { LabTime, NodeId } from '#base/ids.ts';
import { decodeText, encodeText } from '../records';
import {
  configurationOf,
  includesChange,
  initialConfiguration,
  isChangeComplete,
  isInitialRing,
  type KnownRing,
  type RingChange,
  type RingConfiguration,
  type RingOutline,
  type RingVersion,
} from '../ring/configuration';
import type { Settings } from '../settings';
import type { Incarnations, PromiseRing } from './ring-messages';

export interface Claim {
  readonly term: number;
  /**
   * This node's incarnation when the election began. Voters use it to tell a retry from a request after a disk loss.
   */
  readonly incarnation: number;
  readonly promises: Map<NodeId, Pick<PromiseRing, 'ring' | 'incarnation' | 'incarnations'>>;
  /** The highest term for which a voter has rejected this candidate, or 0. */
  outbidBy: number;
}

export interface NodeRingState {
  configuration: RingConfiguration;
  durable: RingVersion;
  /** Claimant: the next epoch while it is being persisted. No node, including this one, uses it until it is durable. */
  writing: RingConfiguration | undefined;
  /** The number of pending writes of this state. */
  saves: number;
  /** The promised term. This node does not vote for configurations of lower terms. */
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
  /** False after a disk loss. The node has forgotten its promises, so it cannot vote until a new term restores that. */
  voting: boolean;
  /** The ring of the lab's last recovery, which this node adopts unless it has a newer one. */
  recovery: RingConfiguration | undefined;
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
  requests: readonly { readonly change: RingChange; missingMs: number }[];
  /** The members once all requested changes are complete. */
  finalMembers: readonly NodeId[];
  /** How long this node has known none of `finalMembers`. A long time suggests that its configuration is outdated. */
  outdatedMs: number;
  /** Claimant: the `expired` count for the next epoch. It is not persisted, because the requester retries. */
  expire: number;

  /** True if this node is in the current ring or in the new ring of a pending change. */
  isMember: boolean;
  /** True if a new configuration became durable while handling the current input. Transfers restart afterwards. */
  isNew: boolean;
  /** The voters that have acknowledged the configuration to this node. */
  readonly followers: Set<NodeId>;
  /** Nodes that acknowledged the configuration without voting for it, and when they last did. */
  readonly nonVoters: Map<NodeId, LabTime>;
  /** Claimant: the new owners that have received their ranges, each with its incarnation at the time. */
  readonly received: Map<NodeId, number>;
  /** Invalid ring changes that the claimant has yet to reject, with the ring version at which it first saw each. */
  readonly pendingRejections: Map<string, RingVersion>;
  claim: Claim | undefined;
  /** How long this node has waited for a configuration of the promised term. */
  stalledMs: number;
  /** The reason given in the last RingChangeWaits event, kept so that the same reason is not reported twice. */
  lastTracedReason: string | undefined;
}

export type Vote = Readonly<Pick<NodeRingState, 'voting' | 'promised'>>;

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
  readonly ringRequests?: readonly RingChange[];
  readonly finalMembers?: readonly NodeId[];
  readonly recovery?: KnownRing | undefined;
  /** True if no ring change or election has begun, so that a truncated log cannot have lost a vote. */
  readonly isRingUntouched?: boolean;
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

/** Restores the ring state at start-up. `hasLostVotes` is true if the disk may have lost promises or configurations. */
export function recoverRingState(
  settings: Settings,
  record: Uint8Array | undefined,
  hasLostVotes: boolean,
  { joining, contact, otherContacts = [], newestRing, ringRequests = [], finalMembers = [], recovery }: RingBootSpec,
): NodeRingState {
  const first = initialConfiguration(settings);
  const known: StoredRingState =
    record === undefined
      ? { configuration: first, promised: 0, promisedTo: first.claimant, voting: true, proposals: [] }
      : decodeRingState(record);
  const { promisedLife, lives = {}, ...stored } = hasLostVotes ? { ...known, voting: false, proposals: [] } : known;
  const proposals = joining === undefined ? stored.proposals : withProposal(stored.proposals, joining.change);

  const state: NodeRingState = {
    configuration: stored.configuration,
    promised: stored.promised,
    promisedTo: stored.promisedTo,
    voting: stored.voting,
    promisedIncarnation: promisedLife,
    incarnations: lives,
    durable: stored.configuration,
    writing: undefined,
    saves: 0,
    proposals: proposals.filter((change) => !isChangeComplete(stored.configuration, change)),
    seed: joining?.seed,
    contact,
    otherContacts,
    recovery: undefined,
    fence: newestRing,
    requests: ringRequests.map((change) => ({ change, missingMs: 0 })),
    finalMembers,
    outdatedMs: 0,
    expire: 0,
    isMember: false,
    isNew: false,
    followers: new Set(),
    nonVoters: new Map(),
    received: new Map(),
    pendingRejections: new Map(),
    claim: undefined,
    stalledMs: 0,
    lastTracedReason: undefined,
  };

  if (recovery !== undefined) acceptRecovery(state, recovery);
  return state;
}

/** Promises a term, which ends this node's work as claimant or candidate of any other. The caller persists it. */
export function promiseTerm(state: NodeRingState, term: number, to: NodeId, incarnation?: number): void {
  state.promised = term;
  state.promisedTo = to;
  state.promisedIncarnation = incarnation;
  state.claim = undefined;
  state.writing = undefined;
  state.stalledMs = 0;
}

/** Stops voting in the terms before a recovery. The node adopts the recovery's ring at its next tick. */
export function acceptRecovery(state: NodeRingState, recovery: KnownRing): void {
  state.recovery = configurationOf(recovery);
  if (state.promised < recovery.term) promiseTerm(state, recovery.term, recovery.claimant);
}

/** True if this node's acknowledgement of the configuration counts towards its majority. */
export const votesFor = ({ voting, promised }: NodeRingState, { term }: RingVersion): boolean =>
  voting && promised === term;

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
