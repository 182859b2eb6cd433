// Validates Lab API arguments: node names, links, durations and speeds. Invalid input throws a LabError (rule 1).

import { z } from 'zod';
import { getOrInsert, isRecord } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { type DiskLatency, latencySchema, linkSchema } from '#store/protocol/settings.ts';
import type { FileStore } from '#store/storage/disk/disk.ts';
import type { Link, MessageFate } from '../../cluster/conductor/commands/command';
import type { LinkSettings } from '../../cluster/wire/link';
import type { ClockChange } from '../../cluster/wire/node-clock';
import { clockPatchSchema, diskPatchSchema, fateSchema, type LinkPatch, linkPatchSchema } from './fault-options';
import type { DamagedFile, ExecutorName, Speed } from './lab-api';

/** Throws LabError `no-such-node`, listing the existing nodes. */
export function requireNode(nodes: readonly NodeId[], name: unknown): NodeId {
  const node = nodes.find((one) => one === name);
  if (node !== undefined) return node;
  const names = nodes.slice(0, 12);
  const more = nodes.length > names.length ? `, … (${nodes.length} in all)` : '';
  throw new LabError(
    'no-such-node',
    `There is no node ${JSON.stringify(name) ?? 'undefined'}; the nodes are ${names.join(', ')}${more}.`,
  );
}

const STORES: Readonly<Record<DamagedFile, FileStore>> = { log: 'wal', manifest: 'manifest', table: 'sst' };

/** Converts an API file kind to the storage engine's name for it. Throws LabError `bad-file`. */
export function parseFileStore(file: unknown): FileStore {
  const named = Object.entries(STORES).find(([name]) => name === file);
  if (named !== undefined) return named[1];
  throw new LabError('bad-file', `The file must be 'log', 'manifest' or 'table'; got ${JSON.stringify(file)}.`);
}

export function linksBetween(nodes: readonly NodeId[], a: unknown, b: unknown, oneWay: boolean): Link[] {
  const from = requireNode(nodes, a);
  const to = requireNode(nodes, b);
  if (from === to) throw new LabError('bad-link', `${from} has no link to itself: name two different nodes.`);

  const forward = { from, to };
  return oneWay ? [forward] : [forward, { from: to, to: from }];
}

export function selectLinks(nodes: readonly NodeId[], a?: unknown, b?: unknown): Link[] {
  if (a !== undefined && b !== undefined) return linksBetween(nodes, a, b, false);
  const one = a ?? b;
  if (one !== undefined) return linksAcrossGroups(nodes, [[one]]);
  return linksFromEach(nodes, (from) => nodes.filter((to) => to !== from));
}

/** Returns the given links without repeats, in the order of `selectLinks`. */
export function sortLinks(nodes: readonly NodeId[], lists: readonly Iterable<Link>[]): Link[] {
  const places = new Map(nodes.map((node, place) => [node, place]));
  const receivers = new Map(nodes.map((node) => [node, new Set<NodeId>()]));
  for (const links of lists) for (const { from, to } of links) receivers.get(from)?.add(to);

  const byPlace = (a: NodeId, b: NodeId) => (places.get(a) ?? 0) - (places.get(b) ?? 0);
  return linksFromEach(nodes, (from) => [...(receivers.get(from) ?? [])].sort(byPlace));
}

function linksFromEach(nodes: readonly NodeId[], receiversOf: (from: NodeId) => readonly NodeId[]): Link[] {
  const links: Link[] = [];
  for (const from of nodes) for (const to of receiversOf(from)) links.push({ from, to });
  return links;
}

/** Returns every link between different groups. Nodes not listed in any group form one extra group. */
export function linksAcrossGroups(nodes: readonly NodeId[], groups: unknown): Link[] {
  const parsed = z.array(z.array(z.unknown())).min(1).safeParse(groups);
  if (!parsed.success)
    throw new LabError(
      'bad-partition',
      "A partition is a list of groups of node names, for example [['n1','n2'],['n3','n4','n5']].",
    );
  const groupOf = new Map<NodeId, number>();
  parsed.data.forEach((group, i) => {
    for (const name of group) {
      const node = requireNode(nodes, name);
      if (groupOf.has(node))
        throw new LabError('bad-partition', `${node} appears in the partition twice: each node must be in one group.`);
      groupOf.set(node, i);
    }
  });

  const outsiders = new Map<number | undefined, readonly NodeId[]>();
  const outsidersOf = (node: NodeId) =>
    getOrInsert(outsiders, groupOf.get(node), () => nodes.filter((other) => groupOf.get(other) !== groupOf.get(node)));
  return linksFromEach(nodes, outsidersOf);
}

export function parseSeed(input: unknown): number {
  if (Number.isSafeInteger(input)) return input as number;
  throw new LabError('bad-seed', `The seed must be a whole number of at most 15 digits; got ${textOf(input)}.`);
}

export function parseExecutor(input: unknown): ExecutorName {
  if (input === 'workers' || input === 'in-process') return input;
  throw new LabError('bad-executor', `The executor must be 'workers' or 'in-process'; got ${textOf(input)}.`);
}

/** Applies a patch to link settings; omitted fields keep their value. Throws LabError `bad-link`. */
export function applyLinkPatch(current: LinkSettings, patch: unknown): LinkSettings {
  const input = linkPatchSchema.safeParse(patch);
  const merged = input.success ? linkSchema.safeParse(patchedLink(current, input.data)) : input;
  if (merged.success) return merged.data as LinkSettings;
  throw new LabError(
    'bad-link',
    `Invalid link settings: ${reasonsText(merged.error.issues)}. Set latency to {minMs, maxMs}, both above 0, and loss and duplicate to numbers from 0 to 1.`,
  );
}

export function parseDiskPatch(patch: unknown): DiskLatency {
  const input = diskPatchSchema.safeParse(patch);
  const checked = input.success ? latencySchema.safeParse(latencyRangeOf(input.data.latency)) : input;
  if (checked.success) return checked.data as DiskLatency;
  throw new LabError(
    'bad-disk',
    `Invalid disk settings: ${reasonsText(checked.error.issues)}. Set latency to [minMs, maxMs], both above 0.`,
  );
}

function reasonsText(issues: readonly { readonly path: readonly PropertyKey[]; readonly message: string }[]): string {
  const reasons = new Map(issues.map(({ path, message }) => [path.join('.'), message]));
  return Array.from(reasons, ([path, message]) => (path === '' ? message : `${path}: ${message}`)).join('; ');
}

const MAX_OFFSET_MS = 365 * 86_400_000;
/** The largest allowed clock drift, 10 %. */
const MAX_DRIFT_PPM = 100_000;

export function parseClockPatch(patch: unknown): ClockChange {
  const input = clockPatchSchema.safeParse(patch);
  const { offsetMs, driftPpm } = input.data ?? {};
  const within = Math.abs(offsetMs ?? 0) <= MAX_OFFSET_MS && Math.abs(driftPpm ?? 0) <= MAX_DRIFT_PPM;
  if (input.success && within && (offsetMs ?? driftPpm) !== undefined) return { offsetMs, driftPpm };
  throw new LabError(
    'bad-clock',
    `Set a clock with {offsetMs}, {driftPpm} or both. The offset is in lab milliseconds (at most ${MAX_OFFSET_MS}; negative is behind), and the drift is in parts per million (at most ${MAX_DRIFT_PPM}).`,
  );
}

export function parseMessageFate(input: unknown): MessageFate {
  const fate = fateSchema.safeParse(input);
  if (fate.success) return fate.data;
  throw new LabError(
    'bad-message',
    `The action on an in-flight message must be 'deliver', 'drop', 'duplicate' or {delayMs: 20}, at most an hour; got ${textOf(input)}.`,
  );
}

function latencyRangeOf(latency: LinkPatch['latency']): { minMs?: number | undefined; maxMs?: number | undefined } {
  const range = typeof latency === 'number' ? [latency, latency] : latency;
  const [minMs, maxMs] = Array.isArray(range) ? range : [range?.minMs, range?.maxMs];
  return { minMs, maxMs };
}

function patchedLink(current: LinkSettings, { latency, loss, duplicate }: LinkPatch): LinkSettings {
  const { minMs, maxMs } = latencyRangeOf(latency);
  return {
    latency: { minMs: minMs ?? current.latency.minMs, maxMs: maxMs ?? current.latency.maxMs },
    loss: loss ?? current.loss,
    duplicate: duplicate ?? current.duplicate,
  };
}

const MAX_RUN_MS = 365 * 86_400_000;

export function parseDurationMs(ms: unknown): number {
  if (typeof ms === 'number' && ms >= 0 && ms <= MAX_RUN_MS) return ms;
  throw new LabError(
    'bad-time',
    `The duration must be a number of lab milliseconds from 0 to ${MAX_RUN_MS}; got ${textOf(ms)}.`,
  );
}

export function parseSpeed(speed: unknown): Speed {
  if (speed === 'auto' || speed === 'max') return speed;
  if (typeof speed === 'number' && speed >= 0.001 && speed <= 1000) return speed;
  const messageSeconds = isRecord(speed) && speed.messageSeconds;
  if (typeof messageSeconds === 'number' && messageSeconds >= 0.1 && messageSeconds <= 60) return { messageSeconds };
  throw new LabError(
    'bad-speed',
    `The speed must be a number from 0.001 to 1000 (lab seconds per second), 'auto', {messageSeconds: 0.1 to 60} or 'max'; got ${textOf(speed)}.`,
  );
}

/** Quotes strings, so that error messages distinguish "5" from 5. */
const textOf = (input: unknown): string =>
  typeof input === 'object' || typeof input === 'string' ? JSON.stringify(input) : String(input);

/** Size limit of an imported disk zip, equal to the limit on its unpacked size. */
export const MAX_ZIP_BYTES = 64 * 1024 * 1024;

export function requireZipBytes(input: unknown): Uint8Array {
  if (!(input instanceof Uint8Array))
    throw new LabError('bad-import', 'To import a disk, pass the bytes of a zip as a Uint8Array.');
  if (input.length <= MAX_ZIP_BYTES) return input;
  throw new LabError(
    'bad-import',
    'This file cannot be imported: it has more than 64 MiB, the limit for a disk image.',
  );
}
