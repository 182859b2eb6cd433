// Rule 28 under last-write-wins as a reference model of one key. It shares no code with the protocol, and uses each
// write's true time where the protocol has only vector clocks.

export const GRACE_MS = 10_000;

export interface ModelWrite {
  readonly writer: string;
  readonly isDelete: boolean;
  readonly atMs: number;
  /** Unique among a history's writes. */
  readonly timestampMs: number;
}

/** Deletes the writes made until `untilMs` whose timestamp is at most `timestampMs`. */
interface ModelPurge {
  readonly timestampMs: number;
  readonly untilMs: number;
}

export interface ModelReplica {
  readonly version: ModelWrite | undefined;
  /** The writes that have reached the replica since it was last empty. */
  readonly seen: readonly ModelWrite[];
  readonly purges: readonly ModelPurge[];
}

export const EMPTY_REPLICA: ModelReplica = { version: undefined, seen: [], purges: [] };

/** The highest timestamp that no purge deletes wins. Failing that, a copy of a purged tombstone may stay. */
export function merge(a: ModelReplica, b: ModelReplica): ModelReplica {
  const purges = effectivePurges([...a.purges, ...b.purges]);
  const isDeleted = ({ atMs, timestampMs }: ModelWrite) =>
    purges.some((one) => atMs <= one.untilMs && timestampMs <= one.timestampMs);
  const isPurged = ({ timestampMs }: ModelWrite) => purges.some((one) => one.timestampMs === timestampMs);

  const versions = highestFirst([a.version ?? [], b.version ?? []].flat());
  const version = versions.find((one) => !isDeleted(one)) ?? versions.find(isPurged);
  return { version, seen: version === undefined ? [] : highestFirst([...a.seen, ...b.seen]), purges };
}

/** A replica adopts the sender's purges, unless its version beats all the deleted ones anyway. */
export function receive(own: ModelReplica, sender: ModelReplica): ModelReplica {
  const merged = merge(own, sender);
  const { version, purges } = merged;
  const beatsAll = version !== undefined && purges.every((one) => version.timestampMs > one.timestampMs);
  return beatsAll ? { ...merged, purges: own.purges } : merged;
}

export const write = (replica: ModelReplica, version: ModelWrite): ModelReplica =>
  merge(replica, { version, seen: [version], purges: [] });

/** A purge reaches to the end of the grace period, which the deleter's writes restart, or to the key's last change. */
export function purge({ seen, purges }: ModelReplica, { writer, timestampMs }: ModelWrite): ModelReplica {
  const untilMs = Math.max(...seen.map((one) => one.atMs + (one.writer === writer ? GRACE_MS : 0)));
  return { ...EMPTY_REPLICA, purges: effectivePurges([...purges, { timestampMs, untilMs }]) };
}

/** Keeps each tombstone's first purge, unless another purge deletes all that it does. */
function effectivePurges(purges: readonly ModelPurge[]): readonly ModelPurge[] {
  const first = highestFirst(purges.toSorted((a, b) => b.untilMs - a.untilMs));
  return first.filter((one, i) => first.slice(0, i).every((higher) => higher.untilMs < one.untilMs));
}

/** Sorts by timestamp, keeping the last item with each. */
function highestFirst<T extends { readonly timestampMs: number }>(items: readonly T[]): readonly T[] {
  const distinct = new Map(items.map((item) => [item.timestampMs, item]));
  return [...distinct.values()].sort((a, b) => b.timestampMs - a.timestampMs);
}
