// Adds a key's on-disk versions to its version history. The trace lacks versions written by a metrics-only load.
import { type LabTime, labTime } from '#base/ids.ts';
import { summariseSiblings, type VersionSet } from '#store/protocol/versions/version-set.ts';
import type { NodeRecords } from '../../cluster/wire/inspection';
import { versionId } from '../../trace/events/causality';
import { hintKey } from '../../trace/projections/hints';
import { buildUntracedVersion, parentsOf } from '../../trace/projections/version-graph';
import type { ClusterView, HolderView, KeyView, VersionNode } from '../../trace/views/views';

/**
 * Returns a copy of `view` with only the versions and hints of key `name`, updated from the disk records read at `at`.
 * Changes traced after `at` take precedence. A version that the trace lacks is labelled with its dot.
 */
export function withStoredRecords(
  view: ClusterView,
  name: string,
  records: readonly NodeRecords[],
  at: LabTime,
): ClusterView {
  const traced = view.versions.get(name);
  const versions = new Map(traced?.versions);
  const holders = new Map(traced?.holders);
  const held = new Map([...view.hints.held].filter(([, hint]) => hint.key === name));
  const addVersionSet = (set: VersionSet): readonly string[] => addVersions(versions, set, at);
  for (const { node, replica, hints, problem } of records) {
    if (problem !== undefined || (holders.get(node)?.since ?? 0) > at) continue;
    if (replica === undefined) holders.delete(node);
    else holders.set(node, buildHolderView(replica, addVersionSet(replica), holders.get(node), at));
    for (const [id, hint] of held) if (hint.holder === node && hint.storedAt <= at) held.delete(id);
    for (const { owner, storedAtMs, set } of hints) {
      const storedAt = labTime(Math.round(storedAtMs * 1000));
      const hint = { holder: node, owner, key: name, holds: addVersionSet(set), storedAt, sentAttempts: 0 };
      held.set(hintKey(node, owner, name), hint);
    }
  }
  const key: KeyView = { key: name, seen: 0, notes: [], ...traced, versions, holders };
  return { ...view, versions: new Map(versions.size === 0 ? [] : [[name, key]]), hints: { ...view.hints, held } };
}

function addVersions(versions: Map<string, VersionNode>, { clock, siblings }: VersionSet, at: LabTime) {
  const summaries = summariseSiblings(siblings);
  return summaries.map((sibling, i) => {
    const id = versionId(sibling.dot);
    if (versions.has(id)) return id;
    const version = buildUntracedVersion(sibling, { clock, siblings: summaries, at }, id, versions.values());
    const writtenMs = (siblings[i]?.writtenUs ?? 0) / 1000;
    versions.set(id, { ...version, writtenMs, parents: parentsOf(id, version.context, versions.values()) });
    return id;
  });
}

function buildHolderView(
  set: VersionSet,
  holds: readonly string[],
  traced: HolderView | undefined,
  at: LabTime,
): HolderView {
  if (traced !== undefined && traced.holds.join() === holds.join()) return traced;
  const hasValue = set.siblings.some(({ value }) => value !== undefined);
  return { clock: set.clock, holds, falseSiblings: [], hasValue, cause: 'replicated', since: at };
}
