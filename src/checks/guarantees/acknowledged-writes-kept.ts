// Checks durability: every acknowledged write, or a version that supersedes it, is on at least one disk as a replica or
// a hint. Must hold at all times, regardless of failures, partitions and hint age (rule 26).
import type { NodeId } from '../../base/ids';
import { versionId } from '../../trace/events/causality';
import type { Dot, SiblingSummary } from '../../trace/events/event';
import { accountedFor, type KeyHistory } from '../trace-model/key-history';
import { isLater } from '../trace-model/register-order';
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
  const has = new Map<string, (dot: Dot) => boolean>();
  return run.events.flatMap((event) => {
    if (event.kind !== 'RequestAnswered' || event.op === 'get' || event.outcome !== 'ok') return [];
    const { key, request, op, at } = event;
    const history = run.histories.get(key);
    const versions = history?.byRequest.get(request);
    if (history === undefined || versions === undefined) return [];
    const isKept = has.get(key) ?? keptAnywhere(run, history, copies, nodes);
    has.set(key, isKept);
    if (versions.some(({ dot }) => isKept(dot))) return [];
    const ids = versions.map(({ dot }) => versionId(dot)).join(' or ');
    return [{ at, key, sentence: `${op} ${request} of ${key} (${ids}) was acknowledged, but no disk has it any more` }];
  });
}

function keptAnywhere(
  { settings }: Run,
  history: KeyHistory,
  copies: ReplicaTracker,
  nodes: ReadonlySet<NodeId>,
): (dot: Dot) => boolean {
  const siblings: readonly SiblingSummary[] = [...nodes].flatMap((node) => [
    ...(copies.replicaOn(node, history.key)?.siblings ?? []),
    ...copies.hintsOf(node, history.key).flat(),
  ]);
  if (settings.consistency !== 'cp') return accountedFor(history, siblings);
  const newest = [...siblings.map(({ dot }) => dot), ...history.reaped];
  return (dot) => newest.some((one) => !isLater(dot, one));
}
