// Builds the ClusterView as a fold over the trace: each event is applied to every projection in a fixed order.

import type { LabEvent } from '../events/event';
import type { ViewName } from '../views/views';
import { type ClusterState, clusterProjection } from './cluster';
import { type CountsState, countsProjection } from './counts';
import { type HintsState, hintsProjection } from './hints';
import { type LinksState, linksProjection } from './links';
import { type LoadsState, loadsProjection } from './loads';
import { type MembershipState, membershipProjection } from './membership';
import { type MerkleState, merkleProjection } from './merkle';
import { type MessagesState, messagesProjection } from './messages';
import { type NodesState, nodesProjection } from './nodes';
import type { Projection } from './projection';
import { type RecordsState, recordsProjection } from './records';
import { type RequestsState, requestsProjection } from './requests';
import { type RingState, ringProjection } from './ring';
import { type StorageState, storageProjection } from './storage';
import { type SuspicionsState, suspicionsProjection } from './suspicions';
import { type TrafficState, trafficProjection } from './traffic';
import { type TransfersState, transfersProjection } from './transfers';
import { type VersionsState, versionsProjection } from './versions';

/** A ClusterView with mutable maps and arrays. */
export interface FoldState {
  readonly cluster: ClusterState;
  readonly nodes: NodesState;
  readonly links: LinksState;
  readonly messages: MessagesState;
  readonly membership: MembershipState;
  readonly suspicions: SuspicionsState;
  readonly records: RecordsState;
  readonly requests: RequestsState;
  readonly versions: VersionsState;
  readonly hints: HintsState;
  readonly merkle: MerkleState;
  readonly storage: StorageState;
  readonly counts: CountsState;
  readonly ring: RingState;
  readonly transfers: TransfersState;
  readonly loads: LoadsState;
  readonly traffic: TrafficState;
}

// Order matters. `nodes` and `storage` need `versions` as it was before the event, to see what a node lost. `versions`
// needs `hints` likewise. `requests` needs the updated `messages` and `records`, `versions` and `loads` need `records`
// and `requests`, and `traffic` needs all updates.
const PROJECTIONS: { readonly [Name in ViewName]: Projection<FoldState[Name]> } = {
  cluster: clusterProjection,
  nodes: nodesProjection,
  links: linksProjection,
  messages: messagesProjection,
  membership: membershipProjection,
  suspicions: suspicionsProjection,
  records: recordsProjection,
  requests: requestsProjection,
  storage: storageProjection,
  versions: versionsProjection,
  hints: hintsProjection,
  merkle: merkleProjection,
  counts: countsProjection,
  ring: ringProjection,
  transfers: transfersProjection,
  loads: loadsProjection,
  traffic: trafficProjection,
};

function buildState(part: <Name extends ViewName>(name: Name) => FoldState[Name]): FoldState {
  const records = part('records');
  return {
    cluster: part('cluster'),
    nodes: part('nodes'),
    links: part('links'),
    messages: part('messages'),
    membership: part('membership'),
    suspicions: part('suspicions'),
    records,
    requests: part('requests'),
    versions: part('versions'),
    hints: part('hints'),
    merkle: part('merkle'),
    storage: part('storage'),
    counts: part('counts'),
    ring: part('ring'),
    transfers: part('transfers'),
    loads: part('loads'),
    traffic: { ...part('traffic'), open: records.open },
  };
}

export const initialState = (): FoldState => buildState((name) => PROJECTIONS[name].initial());

/** Returns an independent copy. Containers are cloned and their immutable entries are shared. */
export const copyState = (state: FoldState): FoldState => buildState((name) => PROJECTIONS[name].copy(state[name]));

const NAMES = Object.keys(PROJECTIONS) as readonly ViewName[];

/** Counts the state's entries, as an estimate of a checkpoint's size. */
export const countStateEntries = (state: FoldState): number =>
  NAMES.reduce((sum, name) => sum + countViewEntries(name, state), 0);

const countViewEntries = <Name extends ViewName>(name: Name, state: FoldState): number =>
  PROJECTIONS[name].weight(state[name]);

/**
 * Applies the event to all views. Most events are messages or gossip, so these go only to the projections that read
 * them, and to `records`, whose `changes` last for one event.
 */
export function applyEvent(state: FoldState, event: LabEvent): void {
  switch (event.kind) {
    case 'MessageSent':
    case 'MessageDelivered':
      messagesProjection.apply(state.messages, event, state);
      recordsProjection.apply(state.records, event, state);
      requestsProjection.apply(state.requests, event, state);
      countsProjection.apply(state.counts, event, state);
      return;
    case 'HeartbeatRaised':
    case 'MembershipMerged':
      nodesProjection.apply(state.nodes, event, state);
      membershipProjection.apply(state.membership, event, state);
      recordsProjection.apply(state.records, event, state);
      countsProjection.apply(state.counts, event, state);
      trafficProjection.apply(state.traffic, event, state);
      return;
    default:
      applyToViews(state, event);
  }
}

/** REQUIRES: `names` are in the order of PROJECTIONS. */
export function applyToViews(state: FoldState, event: LabEvent, names = NAMES): void {
  for (const name of names) applyToProjection(name, state, event);
}

const applyToProjection = <Name extends ViewName>(name: Name, state: FoldState, event: LabEvent): void =>
  PROJECTIONS[name].apply(state[name], event, state);
