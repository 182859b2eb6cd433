// Checks that no counter is reused (rule 15): a dot identifies one write of a key, even after a crash, a wipe or a
// corrupt block. Must hold at all times.
import type { RequestId } from '../../base/ids';
import { versionId } from '../../trace/events/causality';
import type { Run } from '../trace-model/run';
import { nodeOf, type Violation } from '../trace-model/verdict';

export function checkCountersUnique({ events }: Run): readonly Violation[] {
  const requestByDot = new Map<string, RequestId>();
  return events.flatMap((event) => {
    if (event.kind !== 'VersionMinted') return [];
    const { key, dot, request, at, node } = event;
    const id = `${versionId(dot)} ${key}`;
    const earlier = requestByDot.get(id);
    if (earlier === undefined) {
      requestByDot.set(id, request);
      return [];
    }
    const sentence = `${node} created ${versionId(dot)} of ${key} for ${request}, but had created it for ${earlier} before`;
    return [{ at, node: nodeOf(node), key, sentence }];
  });
}
