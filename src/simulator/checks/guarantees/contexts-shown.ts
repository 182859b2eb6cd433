// Checks that a returned context covers only versions that the client has seen (rules 8, 9). Otherwise the next put
// could overwrite a sibling that nobody read. Must hold at all times.
import type { RequestId } from '#base/ids.ts';
import { counterOf, versionId } from '../../trace/events/causality';
import type { Clock, ResponseEvent } from '../../trace/events/event';
import type { Ancestry, CreatedVersion } from '../trace-model/ancestry';
import { deletedByPurgedTombstoneTest } from '../trace-model/key-history';
import type { Run } from '../trace-model/run';
import { type CheckResult, nodeOf, type Subject, type Violation } from '../trace-model/verdict';

export function checkContextsShown({ events, histories, settings }: Run): CheckResult {
  const given = new Map<RequestId, Clock>();
  const violations: Violation[] = [];
  const examined: Subject[] = [];
  for (const event of events) {
    if (event.kind === 'RequestReceived' && event.context !== undefined) given.set(event.request, event.context);
    if (event.kind !== 'RequestAnswered') continue;
    const history = histories.get(event.key);
    if (history === undefined || event.context.length === 0) continue;
    examined.push(event);
    const isForgotten = deletedByPurgedTombstoneTest(settings, history);
    const unseen = coveredButUnseenVersions(event, history.ancestry, given.get(event.request) ?? []);
    const violating = unseen.filter(({ dot }) => !isForgotten(dot));
    if (violating.length === 0) continue;
    const { at, node, key, op, request } = event;
    const ids = violating.map(({ dot }) => versionId(dot)).join(', ');
    const message = `the context that ${op} ${request} of ${key} returned covers ${ids}, which that response does not show`;
    violations.push({ at, node: nodeOf(node), key, message });
  }
  return { examined, violations };
}

// Returns the versions that the context covers but the client never saw. A version counts as seen if this request
// returned or wrote it, the client already knew it, or a covered version supersedes it.
function coveredButUnseenVersions(
  { request, context, siblings }: ResponseEvent,
  ancestry: Ancestry,
  given: Clock,
): readonly CreatedVersion[] {
  const superseded = ancestry.ancestorsOfCoveredVersions(context);
  // A write that survived a crash in mid-commit has no creation event in the trace, so its ancestors are unknown.
  const untraced = (siblings ?? []).flatMap(({ dot }) => (ancestry.find(dot) ? [] : [{ ...dot, timeMs: 0 }]));
  const shown = new Set((siblings ?? []).map(({ dot }) => versionId(dot)));
  return context.flatMap(({ actor, counter }) => {
    const known = Math.max(superseded.get(actor) ?? 0, counterOf(given, actor), counterOf(untraced, actor));
    const unknown = ancestry.versionsBetween(actor, known, counter);
    return unknown.filter((version) => version.request !== request && !shown.has(versionId(version.dot)));
  });
}
