// Under last-write-wins, a write without a context replaces the version that its coordinator held. That is no loss,
// although the coordinator reports it with WriteOverruled like any other decision by timestamp.
import { firstAttemptOf } from '#base/attempts.ts';
import { covers, versionId } from '../events/causality';
import type { Dot, EventOf, Settings } from '../events/event';
import type { VersionNode, VersionsView } from '../views/version-views';
import { outranks } from './replicas';

/** Returns the versions that a write replaced without a context. There are none in the other modes. */
export const overwrittenDots = ({ context, replaced }: EventOf<'VersionMinted'>): readonly Dot[] =>
  context.length === 0 ? replaced : [];

type Written = Pick<VersionNode, 'request'> | undefined;

/** Whether both versions come from one request, in the same attempt or in different ones. */
export const isSameWrite = (one: Written, other: Written): boolean =>
  one?.request !== undefined &&
  other?.request !== undefined &&
  firstAttemptOf(one.request) === firstAttemptOf(other.request);

/** Whether `one` is a late repeat of a write that was acknowledged before `other` began. No client wanted that order. */
export const isLateRepeatOver = ({ late }: VersionNode, other: VersionNode): boolean =>
  (late?.repeats?.acknowledgedAt ?? Number.POSITIVE_INFINITY) < (other.acknowledged?.startedAt ?? 0);

/** Whether `one` was written to replace `other`: its context covers that version, or it overwrote it. */
export const descendsFrom = (one: VersionNode, other: VersionNode): boolean =>
  covers(one.context, other.dot) || one.overwrote?.includes(other.id) === true;

/** Returns the versions that a context covers, directly or through their own contexts. `versions` has the oldest first. */
export function ancestorsOf(context: VersionNode['context'], versions: readonly VersionNode[]): readonly VersionNode[] {
  const found: VersionNode[] = [];
  for (const version of versions.toReversed())
    if (covers(context, version.dot) || found.some((later) => covers(later.context, version.dot))) found.push(version);
  return found;
}

/** Returns the ancestors of a write whose entries a replica has dropped from the key's clock (rule 14). */
export function forgottenAncestors(
  { versions }: { readonly versions: VersionsView },
  key: string,
  write: VersionNode,
): readonly VersionNode[] {
  const known = versions.get(key);
  const dropped = known?.notes.flatMap((note) => (note.kind === 'truncated' ? note.dropped : [])) ?? [];
  if (known === undefined || dropped.length === 0) return [];

  return ancestorsOf(write.context, [...known.versions.values()]).filter(({ dot }) =>
    dropped.some((entry) => covers([entry], dot)),
  );
}

/**
 * Returns the version that a new last-write-wins write replaces knowingly, if any. Of the versions that its context
 * covers, its client has read only the one with the highest timestamp.
 */
export function findReplacedVersion(
  versions: Iterable<VersionNode>,
  write: VersionNode,
  settings: Settings | undefined,
): VersionNode | undefined {
  if (settings?.conflicts !== 'last-write-wins') return undefined;

  let known: VersionNode | undefined;
  for (const version of versions) {
    if (!descendsFrom(write, version)) continue;
    if (known === undefined || outranks(version, known, settings) !== false) known = version;
  }
  return known !== undefined && outranks(write, known, settings) !== false ? known : undefined;
}

/** Whether a chain of overwrites leads from `one` back to `other`. */
export function hasOverwritten(
  versions: ReadonlyMap<string, VersionNode>,
  one: VersionNode,
  other: VersionNode,
): boolean {
  const chain = new Set(one.overwrote);
  for (const id of chain) for (const earlier of versions.get(id)?.overwrote ?? []) chain.add(earlier);
  return chain.has(other.id);
}

/** Whether the event only reports an overwrite. */
export function isOverwrite(versions: VersionsView, { key, winner, losers }: EventOf<'WriteOverruled'>): boolean {
  const overwrote = versions.get(key)?.versions.get(versionId(winner.dot))?.overwrote ?? [];
  return losers.every(({ dot }) => overwrote.includes(versionId(dot)));
}
