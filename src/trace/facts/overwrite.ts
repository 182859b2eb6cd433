// Under last-write-wins, a write without a context replaces the version that its coordinator held. That is no loss,
// although the coordinator reports it with WriteOverruled like any other decision by timestamp.
import { covers, versionId } from '../events/causality';
import type { Dot, EventOf } from '../events/event';
import type { VersionNode, VersionsView } from '../views/version-views';

/** Returns the versions that a write replaced without a context. There are none in the other modes. */
export const overwrittenDots = ({ context, replaced }: EventOf<'VersionMinted'>): readonly Dot[] =>
  context.length === 0 ? replaced : [];

/** Whether `one` was written to replace `other`: its context covers that version, or it overwrote it. */
export const descendsFrom = (one: VersionNode, other: VersionNode): boolean =>
  covers(one.context, other.dot) || one.overwrote?.includes(other.id) === true;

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
