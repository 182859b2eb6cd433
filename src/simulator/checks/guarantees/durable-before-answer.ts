// Checks that a node acknowledges a write only after storing it in a replica or hint, and deletes a hint only after its
// owner has stored all of it (rules 26, 34). A write that a confirmed purge has deleted need not be stored again
// (rule 28). Must hold at all times.

import { getOrInsert } from '#base/collections.ts';
import type { NodeId, RequestId } from '#base/ids.ts';
import { versionId } from '../../trace/events/causality';
import type { Clock, Dot, EventOf, LabEvent, SiblingSummary } from '../../trace/events/event';
import { versionKey } from '../trace-model/key-history';
import { ReplicaTracker, type TrackedReplica } from '../trace-model/replica-tracker';
import type { Run } from '../trace-model/run';
import type { CheckResult, Subject, Violation } from '../trace-model/verdict';
import { VersionCoverage } from '../trace-model/version-coverage';

/** The highest counters and all versions that one node has ever stored for one key. */
interface EverHeld {
  readonly covered: Map<string, Clock[number]>;
  readonly shown: Map<string, SiblingSummary>;
}

interface CheckState {
  readonly run: Run;
  readonly copies: ReplicaTracker;
  /** By node and key. Entries survive a disk wipe, because a wipe does not invalidate an earlier acknowledgement. */
  readonly everHeld: Map<string, EverHeld>;
  readonly accounted: VersionCoverage;
  /** The versions created for each request. A re-forwarded write may have two. */
  readonly minted: Map<RequestId, readonly Dot[]>;
  /** By key, the versions that no confirmed purge has deleted yet. Kept only under last-write-wins. */
  readonly unpurged: Map<string, Dot[]>;
  /** The `versionKey` of each version that a confirmed purge has deleted. */
  readonly purged: Set<string>;
  readonly examined: Subject[];
}

export function checkDurableBeforeResponse(run: Run): CheckResult {
  const accounted = new VersionCoverage(run);
  const state: CheckState = {
    run,
    copies: new ReplicaTracker(),
    everHeld: new Map(),
    accounted,
    minted: new Map(),
    unpurged: new Map(),
    purged: new Set(),
    examined: [],
  };
  const violations: Violation[] = [];
  for (const event of run.events) {
    violations.push(...checkEvent(state, event));
    state.copies.apply(event);
    if (event.kind === 'VersionStored') recordEverHeld(state, event);
    accounted.apply(event);
    if (run.settings.conflicts === 'last-write-wins') trackPurges(state, event);
    if (event.kind === 'VersionMinted') {
      state.minted.set(event.request, [...(state.minted.get(event.request) ?? []), event.dot]);
    }
  }
  return { examined: state.examined, violations };
}

const replicaKey = (node: string, key: string): string => `${node} ${key}`;

function recordEverHeld({ everHeld }: CheckState, event: EventOf<'VersionStored'>): void {
  const held = getOrInsert(everHeld, replicaKey(event.node, event.key), () => ({
    covered: new Map(),
    shown: new Map(),
  }));
  for (const pair of event.clock) {
    if (pair.counter > (held.covered.get(pair.actor)?.counter ?? 0)) held.covered.set(pair.actor, pair);
  }
  for (const sibling of event.siblings) held.shown.set(versionId(sibling.dot), sibling);
}

// Under last-write-wins, a replica drops a version that its purge record deletes, and stores nothing. The record is on
// disk, and may have come from another node. It spares a write made after the purge, whatever its timestamp.
function trackPurges({ unpurged, purged, accounted }: CheckState, event: LabEvent): void {
  if (event.kind === 'VersionMinted') getOrInsert(unpurged, event.key, () => []).push(event.dot);
  if (event.kind !== 'TombstoneReaped' || event.because !== 'confirmed') return;

  const tombstones = { clock: [], siblings: event.dots.map((dot) => ({ dot, value: undefined })) };
  const left: Dot[] = [];
  for (const dot of unpurged.get(event.key) ?? []) {
    if (accounted.isCoveredByReplica(event.key, tombstones, dot)) purged.add(versionKey(event.key, dot));
    else left.push(dot);
  }
  unpurged.set(event.key, left);
}

const asReplica = ({ covered, shown }: EverHeld): Omit<TrackedReplica, 'since'> => ({
  clock: [...covered.values()],
  siblings: [...shown.values()],
});

function checkEvent(state: CheckState, event: LabEvent): readonly Violation[] {
  if (event.node === 'lab') return [];
  if (event.kind === 'MessageSent' && event.type === 'AcknowledgePut') {
    return checkAcknowledgement(state, event.node, event);
  }
  if (event.kind === 'HintDeleted') return checkHintDeletion(state, event.node, event);
  return [];
}

// Reports a node that acknowledged a write before storing it. Skips requests that created no version, such as the
// write-back of a `cp` read.
function checkAcknowledgement(
  { copies, minted, purged, accounted, examined }: CheckState,
  node: NodeId,
  { at, key, request, to }: EventOf<'MessageSent'>,
): readonly Violation[] {
  const dots = request === undefined ? undefined : minted.get(request);
  if (key === undefined || dots === undefined) return [];
  examined.push({ at, node, key });
  const own = copies.replicaOn(node, key);
  const hints = copies.hintsOf(node, key);
  const durable = dots.some(
    (dot) =>
      purged.has(versionKey(key, dot)) ||
      (own !== undefined && accounted.isCoveredByReplica(key, own, dot)) ||
      hints.some((hint) => accounted.isCoveredByHint(key, hint, dot)),
  );
  if (durable) return [];
  const ids = dots.map(versionId).join(' or ');
  return [{ at, node, key, message: `${node} acknowledged ${request} of ${key} to ${to} before it held ${ids}` }];
}

function checkHintDeletion(
  { copies, everHeld, purged, run, accounted, examined }: CheckState,
  node: NodeId,
  { at, key, owner }: EventOf<'HintDeleted'>,
): readonly Violation[] {
  if (run.olderThanTrace) return [];
  examined.push({ at, node, key });
  const ever = everHeld.get(replicaKey(owner, key));
  const held = ever && asReplica(ever);
  const hint = copies.hintSiblings(node, owner, key) ?? [];
  const missing = hint
    .filter(({ dot }) => !purged.has(versionKey(key, dot)))
    .filter(({ dot }) => held === undefined || !accounted.isCoveredByReplica(key, held, dot));
  return missing.map(({ dot }) => ({
    at,
    node,
    key,
    message: `${node} deleted its hint of ${key} for ${owner}, although ${owner} never stored ${versionId(dot)}`,
  }));
}
