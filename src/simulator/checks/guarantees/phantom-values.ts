// Checks that every value in a response, even a failed one, was written by an earlier put. Must hold at all times.
import { versionId } from '../../trace/events/causality';
import type { ResponseEvent, SiblingSummary } from '../../trace/events/event';
import type { Run } from '../trace-model/run';
import { type CheckResult, nodeOf, type Subject, type Violation } from '../trace-model/verdict';

export function checkPhantomValues({ events, olderThanTrace }: Run): CheckResult {
  const written = new Set<string>();
  const violations: Violation[] = [];
  const examined: Subject[] = [];
  for (const event of events) {
    // After a page reload, disks hold values whose puts are not in this trace. Count every stored value as written.
    if (event.kind === 'VersionStored' && olderThanTrace) {
      for (const sibling of event.siblings) written.add(valueId(event.key, sibling.value?.digest));
    }
    if (event.kind === 'HintsRecovered' && olderThanTrace) {
      for (const { key, siblings = [] } of event.hints)
        for (const { value } of siblings) written.add(valueId(key, value?.digest));
    }
    if (event.kind === 'RequestReceived' && event.op === 'put') written.add(valueId(event.key, event.value?.digest));
    if (event.kind !== 'RequestAnswered' || !event.siblings?.some(({ value }) => value !== undefined)) continue;
    examined.push(event);
    violations.push(...phantomViolations(event, written));
  }
  return { examined, violations };
}

const phantomViolations = (response: ResponseEvent, written: ReadonlySet<string>): readonly Violation[] =>
  (response.siblings ?? [])
    .filter(({ value }) => value !== undefined && !written.has(valueId(response.key, value.digest)))
    .map((sibling) => ({
      at: response.at,
      node: nodeOf(response.node),
      key: response.key,
      message: phantomMessage(response, sibling),
    }));

const valueId = (key: string, digest: string | undefined): string => `${digest ?? ''} ${key}`;

const phantomMessage = ({ op, request, key }: ResponseEvent, { dot, value }: SiblingSummary): string =>
  `${op} ${request} of ${key} returned “${value?.preview ?? ''}” (${versionId(dot)}), which no request had put`;
