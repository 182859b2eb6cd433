// Runs the real node as a function from a disk and an input to a disk, for one key on two replicas. Each step reads
// the purge record back from the disk, so its encoding is tested too.
import { assert } from '#base/assert.ts';
import { labTime, type NodeId, nodeId, requestId, usFromMs } from '#base/ids.ts';
import type { Core } from '../../core';
import type { Input, StorageResult } from '../../inputs';
import type { Message } from '../../messages';
import type { Output } from '../../outputs';
import {
  dataKey,
  decodeNumber,
  decodeSet,
  decodeText,
  encodeText,
  FLOOR_KEY,
  IDENTITY_KEY,
  purgedRecordKey,
} from '../../records';
import { rangesOf } from '../../ring/ranges';
import { sharedRing } from '../../ring/shared-ring';
import { settingsFrom } from '../../settings';
import { freshNode } from '../../testing/fresh-node';
import { valueFrom } from '../../value';
import type { VersionSet } from '../../versions/version-set';
import { recoverPurgedKeys } from '../purged-keys';
import { isTombstone } from '../tombstone';
import { GRACE_MS, type ModelWrite } from './purge-model';

const settings = settingsFrom({
  nodes: 2,
  n: 2,
  r: 2,
  w: 1,
  tokensPerNode: 1,
  antiEntropy: false,
  conflicts: 'last-write-wins',
  tombstoneGraceMs: GRACE_MS,
});
const key = 'k';
const request = requestId('r1');
const ring = sharedRing(settings);
const layout = `0 0 ${rangesOf(ring, settings.n).rangeOf(ring.tokenOf(key)).layout}`;

export type Disk = ReadonlyMap<string, Uint8Array>;

/** Every disk runs as SELF. Its actor ID tells the replicas apart. */
const SELF: NodeId = nodeId('n1');
const PEER: NodeId = nodeId('n2');

export const withActor = (disk: Disk, actor: string): Disk => new Map(disk).set(IDENTITY_KEY, encodeText(actor));

export function storedSet(disk: Disk): VersionSet | undefined {
  const bytes = disk.get(dataKey(key));
  return bytes && decodeSet(bytes);
}

// Booting a node for each step would take most of the search's time, so one node reloads its state from each disk.
let core: Core;
const node = freshNode(SELF, {
  settings,
  overridesOf(booted) {
    core = booted;
    return {};
  },
});

function reload(disk: Disk): void {
  const floor = disk.get(FLOOR_KEY);
  core.counterFloor = floor === undefined ? 0 : decodeNumber(floor);
  core.identity = decodeText(disk.get(IDENTITY_KEY) ?? encodeText(SELF));
  core.coordinated.clear();

  const value = disk.get(purgedRecordKey(key));
  core.purgedKeys.clear();
  for (const entry of recoverPurgedKeys(settings, value ? [{ key, value }] : [], 0)) core.purgedKeys.set(...entry);
}

function run(before: Disk, inputs: readonly Input[], atMs = 0, clockMs = atMs) {
  const disk = new Map(before);
  reload(disk);
  const step = (input: Input) => node.step(input, labTime(usFromMs(atMs)), usFromMs(clockMs));

  const outputs: Output[] = inputs.flatMap(step);
  const complete = (op: number, result: StorageResult) => outputs.push(...step({ kind: 'StorageDone', op, result }));
  for (const output of outputs) {
    if (output.kind === 'Read') complete(output.op, { kind: 'Read', values: output.keys.map((one) => disk.get(one)) });
    if (output.kind !== 'Write') continue;

    for (const entry of output.batch) {
      if (entry.value === undefined) disk.delete(entry.key);
      else disk.set(entry.key, entry.value);
    }
    outputs.push(...output.release);
    complete(output.op, { kind: 'Written' });
  }

  const sent = outputs.flatMap((output) => (output.kind === 'Send' ? output.message : []));
  const reply = outputs.find((output) => output.kind === 'Reply')?.reply;
  return { disk, sent, reply };
}

const fromPeer = (message: Message): Input => ({ kind: 'Message', from: PEER, message });

export const receive = (disk: Disk, messages: readonly Message[]): Disk => run(disk, messages.map(fromPeer)).disk;

/** Coordinates a write without a context. `sent` replicates it. */
export function coordinate(disk: Disk, { isDelete, atMs, timestampMs }: ModelWrite) {
  const op = isDelete ? ({ op: 'delete' } as const) : ({ op: 'put', value: valueFrom('v') } as const);
  return run(disk, [{ kind: 'Client', request: { request, key, context: undefined, ...op } }], atMs, timestampMs);
}

export const purgeTombstone = (disk: Disk, set: VersionSet): Disk =>
  receive(disk, [{ kind: 'ReapTombstone', key, number: 1, layout, set }]);

function readResponse(disk: Disk) {
  const [response] = run(disk, [fromPeer({ kind: 'ReadReplica', request, key, ring: undefined })]).sent;
  assert(response?.kind === 'ReturnReplica', 'a replica must respond to a read');
  return response;
}

/** Coordinates a get of both replicas. `sent` includes the peer's read repair. */
export const read = (disk: Disk, peer: Disk) =>
  run(disk, [{ kind: 'Client', request: { request, key, op: 'get' } }, fromPeer(readResponse(peer))]);

/** Returns a message of each kind that can bring this disk's versions to a replica. */
export function messagesFrom(disk: Disk): readonly Message[] {
  const { set, purged } = readResponse(disk);
  if (set === undefined) return [];

  const versions = { key, set, purged };
  return [
    { kind: 'DeliverHint', key, set },
    { kind: 'ReplicatePut', request, ring: undefined, hintFor: undefined, ...versions },
    { kind: 'RepairReplica', ...versions },
    { kind: 'ExchangeCopies', round: 'a1', step: 1, entries: [versions] },
    { kind: 'HandOffKey', ring: { term: 0, epoch: 0 }, ...versions },
    ...(isTombstone(set) ? [{ kind: 'ConfirmTombstone', number: 1, layout, ...versions } as const] : []),
  ];
}
