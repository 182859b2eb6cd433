// Ring propagation. A node adopts a newer configuration immediately and acknowledges it to the claimant once it is
// durable. A node that sees a peer with an older configuration sends it the newer one.
import type { NodeId } from '#base/ids.ts';
import { type Core, send, trace } from '../core';
import { isDiskFull } from '../full-disk';
import {
  isChangeComplete,
  isNewerRing,
  isSameRing,
  knownRingOf,
  type RingConfiguration,
  type RingVersion,
  versionOf,
} from '../ring/configuration';
import { sharedRing } from '../ring/shared-ring';
import { saveRing } from './current-ring';
import { membershipOf } from './membership';
import type { AdoptRing } from './ring-messages';
import { promiseTerm, votesFor } from './ring-state';

/** Adopts a newer configuration. One from a lower term than this node has promised does not get its vote. */
export function adoptRingIfNewer(core: Core, ring: RingConfiguration, from: NodeId): void {
  const { ringState } = core;
  if (isDiskFull(core) || !isNewerRing(ring, ringState.writing ?? ringState.configuration)) return;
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

export function installRing(core: Core, ring: RingConfiguration): void {
  const { ringState } = core;
  if (ring.joint?.since !== ringState.configuration.joint?.since) ringState.received.clear();
  ringState.configuration = ring;
  if (ring.term >= ringState.promised) promiseTerm(ringState, ring.term, ring.claimant);
  ringState.contact = undefined;
  ringState.outdatedMs = 0;
  ringState.followers.clear();
  ringState.nonVoters.clear();
  ringState.lastTracedReason = undefined;
  ringState.proposals = ringState.proposals.filter((change) => !isChangeComplete(ring, change));
  applyRingConfiguration(core);
}

export const traceRing = (core: Core): void =>
  trace(core, { kind: 'RingAdopted', ...knownRingOf(core.ringState.configuration) });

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

export function acknowledgeRing(core: Core, ring: RingConfiguration, from: NodeId | undefined): void {
  const { self, ringState } = core;
  const voting = votesFor(ringState, ring);
  if (voting && isSameRing(ring, ringState.configuration)) ringState.followers.add(self);
  for (const node of new Set([ring.claimant, from ?? ring.claimant])) {
    if (node !== self) send(core, node, { kind: 'AcknowledgeRing', ring: versionOf(ring), voting });
  }
}

export function onAdoptRing(core: Core, from: NodeId, { ring }: AdoptRing): void {
  const { ringState } = core;
  const acknowledge = (voting: boolean): void =>
    send(core, from, { kind: 'AcknowledgeRing', ring: versionOf(ring), voting });
  if (isNewerRing(ring, ringState.configuration)) {
    if (isDiskFull(core)) acknowledge(false);
    else adoptRingIfNewer(core, ring, from);
  } else if (isNewerRing(ringState.configuration, ring)) onAskRing(core, from);
  else if (isSameRing(ring, ringState.durable)) acknowledge(votesFor(ringState, ring));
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
