// Checks that no counter is reused (rule 15): a dot identifies one write of a key, even after a crash, a wipe or a
// corrupt block. Must hold at all times.
import type { RequestId } from '#base/ids.ts';
import { versionId } from '../../trace/events/causality';
import type { Run } from '../trace-model/run';
import { type CheckResult, nodeOf } from '../trace-model/verdict';

export function checkCountersUnique({ events }: Run): CheckResult {
  const requestByDot = new Map<string, RequestId>();
  const examined = events.filter((event) => event.kind === 'VersionMinted');
  const violations = examined.flatMap((event) => {
    const { key, dot, request, at, node } = event;
    const id = `${versionId(dot)} ${key}`;
    const earlier = requestByDot.get(id);
    if (earlier === undefined) {
      requestByDot.set(id, request);
      return [];
    }
    const message = `${node} created ${versionId(dot)} of ${key} for ${request}, but had created it for ${earlier} before`;
    return [{ at, node: nodeOf(node), key, message }];
  });
  return { examined, violations };
}
