// Checks that, once the cluster is healed and idle, all home replicas of a key have the same versions and the same
// vector clock.
import { type LabTime, labTime, type NodeId } from '#base/ids.ts';
import { MAX_TRACED_KEYS_AT_START } from '#base/trace-limits.ts';
import type { SiblingSummary } from '../../trace/events/event';
import { describeReplica, type KeyHistory, replicaFingerprint } from '../trace-model/key-history';
import type { TrackedReplica } from '../trace-model/replica-tracker';
import type { Run } from '../trace-model/run';
import type { CheckResult, Subject, Violation } from '../trace-model/verdict';

export function checkConvergence(run: Run): CheckResult {
  const partiallyTraced = partiallyTracedNodes(run);
  const started = new Set(run.events.filter((event) => event.kind === 'NodeStarted').map(({ subject }) => subject));
  // A wipe or a ring change can make replicas differ long after their last write.
  const changedAt = run.events.findLast(({ kind }) => kind === 'DiskWiped' || kind === 'RingAdopted')?.at ?? 0;

  const examined: Subject[] = [];
  const violations = [...run.histories.values()].flatMap((history): readonly Violation[] => {
    const { key, primaries } = history;
    const unread = run.olderThanTrace && started.size > 0 ? primaries.filter((node) => !started.has(node)) : [];
    const known = primaries.filter(
      (node) => history.held(node) !== undefined || !(partiallyTraced.has(node) || unread.includes(node)),
    );
    const held = known.flatMap((node) => history.held(node) ?? []);
    const at = labTime(Math.max(changedAt, ...held.map(({ since }) => since)));
    if (held.length > 0) examined.push({ at, key });
    const differences = divergenceViolations(history, known, at, run.settings.consistency === 'cp');
    if (differences.length > 0 || unread.length === 0) return differences;
    const message = `undecided: ${unread.join(', ')} has not run since the reload, so its replica of ${key} is unknown`;
    return [{ at, key, message, undecided: true }];
  });
  return { examined, violations };
}

/** Returns the nodes that hit the limit on keys traced at start-up. They may hold keys that the trace never shows. */
function partiallyTracedNodes({ events, olderThanTrace }: Run): ReadonlySet<string> {
  const tracedKeys = new Map<string, number>();
  for (const event of olderThanTrace ? events : []) {
    if (event.kind === 'VersionStored' && event.cause === 'recovered')
      tracedKeys.set(event.node, (tracedKeys.get(event.node) ?? 0) + 1);
  }
  return new Set([...tracedKeys].flatMap(([node, copies]) => (copies < MAX_TRACED_KEYS_AT_START ? [] : node)));
}

function divergenceViolations(
  history: KeyHistory,
  homeReplicas: readonly NodeId[],
  at: LabTime,
  isRegister: boolean,
): readonly Violation[] {
  const { key, reaped } = history;
  // Replicas purge a tombstone at different times, so after a purge only live values are compared.
  const isCompared = ({ value }: SiblingSummary) => value !== undefined || reaped.length === 0;
  // Replicas of a `cp` register may disagree about overwritten writes, which is harmless, so their clocks are ignored.
  const comparesClocks = !isRegister && reaped.length === 0;
  const contentOf = ({ siblings = [], clock = [] }: Partial<TrackedReplica> = {}) =>
    replicaFingerprint({ siblings: siblings.filter(isCompared), clock: comparesClocks ? clock : [] });

  const contents = new Set(homeReplicas.map((node) => contentOf(history.held(node))));
  if (contents.size <= 1) return [];
  const each = homeReplicas.map((node) => `${node} holds ${describeReplica(history.held(node))}`).join('; ');
  return [{ at, key, message: `the home replicas of ${key} differ: ${each}` }];
}
