// Checks that deleted values stay deleted (rule 28): once the cluster is healed and idle, no home replica holds a
// version covered by an acknowledged delete. Resurrections that `grace-only` permits are reported as exempt,
// even if the value has been overwritten since.

import { getOrInsert } from '#base/collections.ts';
import { labTime } from '#base/ids.ts';
import { covers, versionId } from '../../trace/events/causality';
import type { SiblingSummary } from '../../trace/events/event';
import type { CreatedVersion } from '../trace-model/ancestry';
import { exemptionFields, GRACE_ONLY_PURGE } from '../trace-model/check-reasons';
import { type KeyHistory, versionKey } from '../trace-model/key-history';
import { findResurrections } from '../trace-model/resurrected-values';
import type { Run } from '../trace-model/run';
import type { CheckResult, Violation } from '../trace-model/verdict';

/** A tombstone. Its context covers the versions that were deleted. */
type Deletion = CreatedVersion;

export function checkNoResurrection(run: Run): CheckResult {
  const exempt = permittedResurrections(run);
  const { consistency, antiEntropy, tombstoneReap } = run.settings;
  // A `cp` read stops at a majority, so a replica may never be repaired if it missed a tombstone that was later purged.
  const mayStayUnnoticed = tombstoneReap === 'grace-only' && consistency === 'cp' && !antiEntropy;
  // True if the node may legitimately lack the tombstone. Ring changes must transfer tombstones, so in a run with ring
  // changes the only excuse is a disk wipe after the delete.
  const mayHaveMissedDelete = (node: string, { request }: Deletion): boolean => {
    const deleted = run.events.findIndex((event) => event.kind === 'RequestReceived' && event.request === request);
    const wiped = run.events.findLastIndex((event) => event.kind === 'DiskWiped' && event.subject === node);
    return !run.ringChanges || (deleted !== -1 && wiped > deleted);
  };
  const acknowledged = [...acknowledgedDeletions(run)];
  const violations = acknowledged.flatMap(([history, deletions]) =>
    history.primaries.flatMap((node) => {
      const held = history.held(node);
      return (held?.siblings ?? []).flatMap((sibling) => {
        const deletion = sibling.value === undefined ? undefined : findCoveringDeletion(sibling, deletions);
        if (held === undefined || deletion === undefined) return [];
        if (exempt.has(versionKey(history.key, sibling.dot))) return [];
        const message = `${node} holds ${versionId(sibling.dot)} of ${history.key} (“${sibling.value?.preview}”), which ${deletion.request} had deleted`;
        const violation = { at: held.since, node, key: history.key, request: deletion.request, message };
        const isPermitted = mayStayUnnoticed && history.reaped.length > 0 && mayHaveMissedDelete(node, deletion);
        return [isPermitted ? { ...violation, ...exemptionFields(GRACE_ONLY_PURGE) } : violation];
      });
    }),
  );
  const at = run.events.at(-1)?.at ?? labTime(0);
  const examined = acknowledged.flatMap(([{ key }, deletions]) =>
    deletions.flatMap(({ request, context }) => (context.length === 0 ? [] : { at, key, request })),
  );
  return { examined, violations: [...exempt.values(), ...violations] };
}

/** Returns the first resurrection of each version. */
function permittedResurrections({ events }: Run): ReadonlyMap<string, Violation> {
  const permitted = new Map<string, Violation>();

  for (const { at, key, dots } of findResurrections(events)) {
    for (const dot of dots) {
      const message = `${versionId(dot)} of ${key} had been deleted, and came back`;
      getOrInsert(permitted, versionKey(key, dot), () => ({ at, key, message, ...exemptionFields(GRACE_ONLY_PURGE) }));
    }
  }

  return permitted;
}

const findCoveringDeletion = ({ dot }: SiblingSummary, deletions: readonly Deletion[]): Deletion | undefined =>
  deletions.find(({ context }) => covers(context, dot));

function acknowledgedDeletions({ events, histories }: Run): ReadonlyMap<KeyHistory, readonly Deletion[]> {
  const deletions = new Map<KeyHistory, Deletion[]>();
  for (const event of events) {
    if (event.kind !== 'RequestAnswered' || event.op !== 'delete' || event.outcome !== 'ok') continue;
    const history = histories.get(event.key);
    if (history === undefined) continue;
    getOrInsert(deletions, history, () => []).push(...(history.byRequest.get(event.request) ?? []));
  }
  return deletions;
}
