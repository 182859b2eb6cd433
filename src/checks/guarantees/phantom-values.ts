// Checks that every value returned by a get was written by an earlier put. Must hold at all times.
import { versionId } from '../../trace/events/causality';
import type { ResponseEvent, SiblingSummary } from '../../trace/events/event';
import type { Run } from '../trace-model/run';
import { nodeOf, type Violation } from '../trace-model/verdict';

export function checkPhantomValues({ events, olderThanTrace }: Run): readonly Violation[] {
  const written = new Set<string>();
  const violations: Violation[] = [];
  for (const event of events) {
    // After a page reload, disks hold values whose puts are not in this trace. Count every stored value as written.
    if (event.kind === 'VersionStored' && olderThanTrace) {
      for (const sibling of event.siblings) written.add(valueId(event.key, sibling.value?.digest));
    }
    if (event.kind === 'RequestReceived' && event.op === 'put') written.add(valueId(event.key, event.value?.digest));
    if (event.kind === 'RequestAnswered' && event.op === 'get') violations.push(...phantomViolations(event, written));
  }
  return violations;
}

const phantomViolations = (response: ResponseEvent, written: ReadonlySet<string>): readonly Violation[] =>
  (response.siblings ?? [])
    .filter(({ value }) => value !== undefined && !written.has(valueId(response.key, value.digest)))
    .map((sibling) => ({
      at: response.at,
      node: nodeOf(response.node),
      key: response.key,
      sentence: phantomMessage(response, sibling),
    }));

const valueId = (key: string, digest: string | undefined): string => `${digest ?? ''} ${key}`;

const phantomMessage = ({ request, key }: ResponseEvent, { dot, value }: SiblingSummary): string =>
  `get ${request} of ${key} returned “${value?.preview ?? ''}” (${versionId(dot)}), which no request had put`;
