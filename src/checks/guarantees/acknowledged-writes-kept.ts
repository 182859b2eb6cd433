// Checks durability: every acknowledged write, or a version that supersedes it, is on at least one disk as a replica or
// a hint. Must hold at all times, regardless of failures, partitions and hint age (rule 26).

import { getOrInsert } from '../../base/collections';
import type { NodeId } from '../../base/ids';
import { versionId } from '../../trace/events/causality';
import type { Dot, SiblingSummary } from '../../trace/events/event';
import { coverageOf } from '../trace-model/key-history';
import { ReplicaTracker } from '../trace-model/replica-tracker';
import type { Run } from '../trace-model/run';
import type { Violation } from '../trace-model/verdict';

export function acknowledgedWritesKept(run: Run): readonly Violation[] {
  const copies = new ReplicaTracker();
  const nodes = new Set<NodeId>();
  for (const event of run.events) {
    copies.apply(event);
    if (event.kind === 'NodeStarted') nodes.add(event.subject);
  }
  const siblingsAnywhere = (key: string): readonly SiblingSummary[] =>
    [...nodes].flatMap((node) => [
      ...(copies.replicaOn(node, key)?.siblings ?? []),
      ...copies.hintsOf(node, key).flat(),
    ]);
  const has = new Map<string, (dot: Dot) => boolean>();
  return run.events.flatMap((event) => {
    if (event.kind !== 'RequestAnswered' || event.op === 'get' || event.outcome !== 'ok') return [];
    const { key, request, op, at } = event;
    const history = run.histories.get(key);
    const versions = history?.byRequest.get(request);
    if (history === undefined || versions === undefined) return [];
    const isKept = getOrInsert(has, key, () => coverageOf(run.settings, history, siblingsAnywhere(key)));
    if (versions.some(({ dot }) => isKept(dot))) return [];
    const ids = versions.map(({ dot }) => versionId(dot)).join(' or ');
    return [{ at, key, sentence: `${op} ${request} of ${key} (${ids}) was acknowledged, but no disk has it any more` }];
  });
}
