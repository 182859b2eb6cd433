// Boots a node from the records that its storage engine recovered. Determines its actor ID, its incarnation, its hints
// and the writes that must be durable before it sends messages (rules 15, 24, 31).

import { labTime, type NodeId } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import type { RandomStream } from '#base/random.ts';
import { MAX_TRACED_KEYS_AT_START } from '#base/trace-limits.ts';
import { newFallbackSearch } from './coordinator/fallback-search-state';
import type { Core } from './core';
import type { RecoveredHint } from './handoff/hint-events';
import { HintIndex } from './handoff/hint-index';
import { DEFAULT_LIMITS, type Limits } from './limits';
import { GossipUpdates } from './membership/gossip-updates';
import { Members } from './membership/members';
import { applyRingConfiguration } from './membership/ring-adoption';
import { encodeRingState, type RingBootSpec, recoverRingState, votesFor } from './membership/ring-state';
import { createProtocolNode, type ProtocolNode } from './node';
import type { Output, WriteEntry } from './outputs';
import {
  decodeHint,
  decodeNumber,
  decodeSet,
  decodeText,
  encodeNumber,
  encodeText,
  FALLBACK_ACTORS_KEY,
  FLOOR_KEY,
  IDENTITY_KEY,
  INCARNATION_KEY,
  parseRecordKey,
  REBUILDING_KEY,
  RING_KEY,
  STREAM_KEY,
} from './records';
import { rebuildsAfterDataLoss } from './repair/amnesia';
import { newAntiEntropyState } from './repair/anti-entropy-state';
import { MerkleIndex } from './repair/merkle-index';
import { recoverPurgedKeys } from './repair/purged-keys';
import { DATA_LOSS_CAUSES, type DataLossCause, type UnverifiedValues } from './repair/rebuilding-state';
import { isTombstone } from './repair/tombstone';
import { TombstoneIndex } from './repair/tombstone-index';
import { markUnverified } from './repair/unverified-values';
import { indexTombstone } from './replica/replica-store';
import { sharedRing } from './ring/shared-ring';
import { newServiceQueue } from './service/service-state';
import type { Settings } from './settings';
import { beginRangeTransfer } from './transfer/range-receiver';
import { newUnownedKeyState } from './transfer/unowned-key-state';
import { beginUnownedScan } from './transfer/unowned-keys';
import type { CustomMerge } from './versions/custom-merge';
import { summariseSiblings, type VersionSet } from './versions/version-set';
import { versioningOf } from './versions/versioning';

export interface BootSpec extends RingBootSpec {
  readonly settings: Settings;
  readonly self: NodeId;
  /** How often the node has started, including now. A higher count stored on disk takes precedence. */
  readonly incarnation: number;
  /** True if an earlier start wrote to disk (a full disk prevents that), so an empty disk now means data loss. */
  readonly hasStored: boolean;
  /** Every record that the engine recovered; empty on a fresh disk. */
  readonly recovered: readonly { readonly key: string; readonly value: Uint8Array }[];
  /** True if the write-ahead log is truncated and durable writes were lost. */
  readonly logWasCut: boolean;
  readonly random: RandomStream;
  /** Overrides of the size limits, set only by tests. */
  readonly limits?: Partial<Limits> | undefined;
  /** The compiled `settings.mergeFunction`. */
  readonly ownMerge?: CustomMerge | undefined;
  /** Builds the hooks that let `settings.customFunction` (user code) replace one of this node's built-in algorithms. */
  readonly overridesOf?: ((core: Core) => Core['overrides']) | undefined;
}

export interface PreparedBoot {
  /** Writes that must be durable before the node starts. If the disk is too full, the host tells `start` instead. */
  readonly writes: readonly WriteEntry[];
  readonly node: ProtocolNode;
  readonly freshDisk: boolean;
}

/** Throws LabError `corrupt-record` if a record cannot be decoded, so that the node never starts from corrupt data. */
export function prepareBoot(spec: BootSpec): PreparedBoot {
  const records = new Map(spec.recovered.map(({ key, value }) => [key, value]));
  const storedIncarnation = records.get(INCARNATION_KEY);
  const storedIdentity = records.get(IDENTITY_KEY);
  const incarnation = Math.max(
    spec.incarnation,
    storedIncarnation === undefined ? 1 : decodeNumber(storedIncarnation) + 1,
  );
  const freshIdentity = incarnation === 1 ? spec.self : `${spec.self}~${incarnation}`;
  const identity =
    storedIdentity === undefined ? freshIdentity : chooseActorId(spec, incarnation, decodeText(storedIdentity));

  const merkleIndex = new MerkleIndex(spec.settings);
  const freshDisk = storedIdentity === undefined;
  const dataLoss = detectDataLoss(spec, records.get(REBUILDING_KEY), freshDisk);
  const { hints, tombstones, purged, unverified, events } = indexRecoveredRecords(spec, merkleIndex, dataLoss);
  const storedNumber = (name: string): number => {
    const stored = records.get(name);
    return stored === undefined ? 0 : decodeNumber(stored);
  };
  const counterFloor = storedNumber(FLOOR_KEY);
  const fallbackActors = storedNumber(FALLBACK_ACTORS_KEY);

  const hasLostVotes = freshDisk ? spec.hasStored : spec.logWasCut && !spec.isRingUntouched;
  const ringState = recoverRingState(spec.settings, records.get(RING_KEY), hasLostVotes, {
    ...spec,
    newestRing: dataLoss && spec.newestRing,
  });
  const purgedKeys = recoverPurgedKeys(spec.settings, purged, ringState.configuration.changes.length);

  const core = newCore(spec, {
    incarnation,
    identity,
    counterFloor,
    fallbackActors,
    hints,
    purgedKeys,
    unverified,
    merkleIndex,
    ringState,
  });
  const overrides = spec.overridesOf?.(core);
  if (overrides !== undefined) Object.assign(core, { overrides, versioning: overrides.versioning ?? core.versioning });

  if (votesFor(ringState, ringState.configuration)) ringState.followers.add(spec.self);
  applyRingConfiguration(core);
  beginRangeTransfer(core, dataLoss === undefined ? records.get(STREAM_KEY) : undefined);
  beginUnownedScan(core);
  for (const { key, set } of tombstones) indexTombstone(core, key, set);

  const writes = [
    ...(ringState.voting ? [] : [{ key: RING_KEY, value: encodeRingState(ringState) }]),
    { key: INCARNATION_KEY, value: encodeNumber(incarnation) },
    { key: IDENTITY_KEY, value: encodeText(identity) },
    ...(dataLoss === undefined ? [] : [{ key: REBUILDING_KEY, value: encodeText(dataLoss) }]),
  ];
  const hasLostData = freshDisk ? spec.hasStored : spec.logWasCut;
  return { writes, node: createProtocolNode(core, writes, events, dataLoss, hasLostData), freshDisk };
}

interface RecoveredState {
  readonly hints: HintIndex;
  /** Keys that hold only tombstones. */
  readonly tombstones: readonly { readonly key: string; readonly set: VersionSet }[];
  readonly purged: BootSpec['recovered'];
  readonly unverified: UnverifiedValues;
  /** Trace events for the recovered data. */
  readonly events: Output[];
}

// Returns the node's actor ID for vector clocks. The stored ID stays valid while the disk has every counter issued
// under it (rule 15). A crash is safe, because it loses only writes that no other node has seen. A truncated log may
// have lost published counters or a newer ID, so the node derives a new ID from its incarnation, which never repeats.
// Losing a single key changes the ID at run time (unreadable-records.ts, ownership-handoff.ts).
function chooseActorId({ logWasCut, self }: BootSpec, incarnation: number, stored: string): string {
  if (!logWasCut) return stored;
  probe('identity-after-cut-log');
  return `${self}~${incarnation}`;
}

// Returns why the node must rebuild: a lost disk, a truncated log, or a rebuild interrupted by a crash.
function detectDataLoss(
  { settings, hasStored, logWasCut }: BootSpec,
  stored: Uint8Array | undefined,
  freshDisk: boolean,
): DataLossCause | undefined {
  if (!rebuildsAfterDataLoss(settings)) return undefined;
  if (freshDisk) return hasStored ? 'disk-lost' : undefined;
  if (logWasCut) return 'log-cut';
  return stored && DATA_LOSS_CAUSES.find((one) => one === decodeText(stored));
}

function indexRecoveredRecords(
  { recovered }: BootSpec,
  merkleIndex: MerkleIndex,
  dataLoss: DataLossCause | undefined,
): RecoveredState {
  const tombstones: { key: string; set: VersionSet }[] = [];
  const held: RecoveredHint[] = [];
  const purged: { key: string; value: Uint8Array }[] = [];
  const unverified: UnverifiedValues = new Map();
  const events: Output[] = [];
  for (const { key: storageKey, value } of recovered) {
    const name = parseRecordKey(storageKey);
    if (name.kind === 'data') {
      const set = decodeSet(value);
      merkleIndex.put(name.key, set, value.length);
      if (isTombstone(set)) tombstones.push({ key: name.key, set });
      if (dataLoss !== undefined) markUnverified(unverified, name.key, set);
      if (events.length >= MAX_TRACED_KEYS_AT_START) continue;
      const siblings = summariseSiblings(set.siblings);
      events.push({
        kind: 'Event',
        event: { kind: 'VersionStored', key: name.key, cause: 'recovered', clock: set.clock, siblings },
      });
    } else if (name.kind === 'hint') {
      const { key, owner } = name;
      const { storedAtMs, set } = decodeHint(value);
      held.push({
        key,
        owner,
        storedAtMs,
        siblings: held.length < MAX_TRACED_KEYS_AT_START ? summariseSiblings(set.siblings) : undefined,
      });
    } else if (name.kind === 'reaped') {
      purged.push({ key: name.key, value });
    }
  }
  const hints = new HintIndex();
  const byAge = [...held].sort((a, b) => a.storedAtMs - b.storedAtMs);
  for (const { owner, key, storedAtMs } of byAge) hints.put(owner, key, labTime(storedAtMs * 1000));
  events.push({ kind: 'Event', event: { kind: 'HintsRecovered', hints: held } });
  return { hints, tombstones, purged, unverified, events };
}

function newCore(
  { settings, self, random, ownMerge, limits }: BootSpec,
  known: Pick<
    Core,
    | 'incarnation'
    | 'identity'
    | 'counterFloor'
    | 'fallbackActors'
    | 'hints'
    | 'purgedKeys'
    | 'unverified'
    | 'merkleIndex'
    | 'ringState'
  >,
): Core {
  return {
    unlistedPurgeFloor: known.counterFloor,
    settings,
    limits: limits === undefined ? DEFAULT_LIMITS : { ...DEFAULT_LIMITS, ...limits },
    self,
    ring: sharedRing(settings),
    nextRing: undefined,
    rangeTransfer: undefined,
    unownedKeys: newUnownedKeyState(),
    random,
    versioning: versioningOf(settings, ownMerge),
    now: labTime(0),
    clockUs: 0,
    metricsOnly: false,
    outputs: [],
    fullDisk: undefined,
    heartbeat: 0,
    members: new Members(self, settings.confirmations),
    gossipUpdates: new GossipUpdates(),
    lastHeardAt: labTime(0),
    hearingSince: labTime(0),
    isIsolated: false,
    refuting: false,
    coordinated: new Map(),
    forwarded: new Map(),
    seenForwards: new Set(),
    fallbackSearch: newFallbackSearch(),
    service: newServiceQueue(),
    antiEntropy: newAntiEntropyState(),
    tombstones: new TombstoneIndex(),
    purges: { inProgress: new Map(), begun: 0 },
    rebuilding: undefined,
    rebuildCount: 0,
    knownDamage: new Set(),
    unreadableKeys: new Set(),
    locks: new Map(),
    storageWaiters: new Map(),
    nextOp: 1,
    // A leading spread would give each node's state its own hidden class in V8, which slows every access to it.
    ...known,
  };
}
