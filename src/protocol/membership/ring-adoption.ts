// Ring propagation. A node adopts a newer configuration immediately and acknowledges it to the claimant once it is
// durable. A node that sees a peer with an older configuration sends it the newer one.
import type { NodeId } from '../../base/ids';
import { type Core, send, trace } from '../core';
import { isDiskFull } from '../full-disk';
import {
  isChangeComplete,
  isNewerRing,
  isSameRing,
  type RingConfiguration,
  type RingVersion,
  versionOf,
} from '../ring/configuration';
import { sharedRing } from '../ring/shared-ring';
import { otherMembers, saveRing } from './current-ring';
import { membershipOf } from './membership';
import type { AdoptRing } from './ring-messages';

/** Adopts a newer configuration, unless this node is a voter that has promised a higher term. */
export function adoptRingIfNewer(core: Core, ring: RingConfiguration, from: NodeId): void {
  const { ringState } = core;
  if (isDiskFull(core) || !mayAdoptRing(core, ring)) return; // with a full disk, keep the persisted ring
  installRing(core, ring);
  saveRing(
    core,
    () => traceRing(core),
    () => {
      ringState.isNew = true;
      acknowledgeRing(core, ring, from);
    },
  );
}

/**
 * Persists a configuration created by this node, then adopts and broadcasts it. Persisting first ensures that a crash
 * cannot lead to two different configurations with one version. `beforeBroadcast` and `afterBroadcast` run only if the
 * configuration is adopted.
 */
export function persistAndBroadcastRing(
  core: Core,
  ring: RingConfiguration,
  { beforeBroadcast, afterBroadcast }: { readonly beforeBroadcast: () => void; readonly afterBroadcast: () => void },
): void {
  const { ringState } = core;
  ringState.writing = ring;
  saveRing(
    core,
    () => {},
    () => {
      if (ringState.writing !== ring) return; // this node has since promised a higher term
      installRing(core, ring);
      beforeBroadcast();
      traceRing(core);
      for (const node of otherMembers(core)) send(core, node, { kind: 'AdoptRing', ring });
      ringState.isNew = true;
      acknowledgeRing(core, ring, undefined);
      afterBroadcast();
    },
  );
}

const mayAdoptRing = ({ ringState: { promised, configuration, voting } }: Core, ring: RingConfiguration): boolean =>
  (!voting || ring.term >= promised) && isNewerRing(ring, configuration);

function installRing(core: Core, ring: RingConfiguration): void {
  const { ringState } = core;
  if (ring.joint?.since !== ringState.configuration.joint?.since) ringState.received.clear();
  ringState.configuration = ring;
  ringState.writing = undefined;
  ringState.highestTerm = Math.max(ringState.highestTerm, ringState.promised);
  ringState.promised = ring.term;
  ringState.promisedTo = ring.claimant;
  ringState.promisedIncarnation = undefined;
  ringState.claim = undefined;
  ringState.claimCount = 0;
  ringState.rejectedRing = undefined;
  ringState.contact = undefined;
  ringState.outdatedMs = 0;
  ringState.followers.clear();
  ringState.voteless.clear();
  ringState.fullDiskSince.clear();
  ringState.lastTracedReason = undefined;
  ringState.proposals = ringState.proposals.filter((change) => !isChangeComplete(ring, change));
  applyRingConfiguration(core);
}

export function traceRing(core: Core): void {
  const { term, epoch, claimant, changes, joint, queue } = core.ringState.configuration;
  trace(core, { kind: 'RingAdopted', term, epoch, claimant, changes, change: joint?.change, queue });
}

/** Updates the rings and the membership table to match the configuration. */
export function applyRingConfiguration(core: Core): void {
  const { settings, self, members, ringState } = core;
  const { changes, joint } = ringState.configuration;
  core.ring = sharedRing(settings, changes);
  core.nextRing = joint === undefined ? undefined : sharedRing(settings, [...changes, joint.change]);
  const membership = membershipOf(core.ring, core.nextRing);
  ringState.isMember = membership.places.has(self);
  members.setMembership(membership, core.now);
}

function acknowledgeRing(core: Core, ring: RingConfiguration, from: NodeId | undefined): void {
  const { self, ringState } = core;
  const { voting } = ringState;
  if (voting && isSameRing(ring, ringState.configuration)) ringState.followers.add(self);
  for (const node of new Set([ring.claimant, from ?? ring.claimant])) {
    if (node !== self) send(core, node, { kind: 'AcknowledgeRing', ring: versionOf(ring), voting });
  }
}

export function onAdoptRing(core: Core, from: NodeId, { ring }: AdoptRing): void {
  const { configuration, durable, voting, promised } = core.ringState;
  if (isDiskFull(core) && isNewerRing(ring, configuration)) {
    send(core, from, { kind: 'AcknowledgeRing', ring: versionOf(ring), voting: false, isDiskFull: true });
    return;
  }
  if (isNewerRing(ring, configuration) && voting && ring.term < promised) {
    core.ringState.rejectedRing = ring;
    // This node promised a higher term to a candidate that may never win. Ask the claimant to start a new election.
    if (ring.claimant !== core.self) {
      const { incarnations } = core.ringState;
      const rejection = {
        term: promised,
        granted: false,
        incarnation: core.incarnation,
        incarnations,
        ring: configuration,
      };
      send(core, ring.claimant, { kind: 'PromiseRing', rejectsRing: true, ...rejection });
    }
  } else if (isNewerRing(ring, configuration)) adoptRingIfNewer(core, ring, from);
  else if (isNewerRing(configuration, ring)) send(core, from, { kind: 'AdoptRing', ring: configuration });
  else if (isSameRing(ring, durable)) {
    send(core, from, { kind: 'AcknowledgeRing', ring: versionOf(ring), voting });
  }
}

export const onAskRing = (core: Core, from: NodeId): void =>
  send(core, from, { kind: 'AdoptRing', ring: core.ringState.configuration });

/** Returns true if the peer has the same ring version. Otherwise sends or requests the newer configuration. */
export function syncRingWithPeer(core: Core, from: NodeId, theirs: RingVersion): boolean {
  const mine = core.ringState.configuration;
  if (isSameRing(mine, theirs)) return true;
  if (isNewerRing(mine, theirs)) send(core, from, { kind: 'AdoptRing', ring: mine });
  else send(core, from, { kind: 'AskRing' });
  return false;
}
