// Finds the worst effect of a wrong function by comparing its run with the reference solution's on the same commands.
import type { LabTime } from '#base/ids.ts';
import type { LabEvent, SiblingSummary } from '#simulator/trace/events/event.ts';

/** The possible effects of a wrong function, most serious first. */
export const CONSEQUENCES = [
  'Lost write',
  'Misplaced replica',
  'Failed request',
  'Wrong read',
  'Missing replica',
  'Stale replica',
  'Wrong hint',
  'Unnecessary messages',
  'Function error',
  'No visible damage',
] as const;

export interface Consequence {
  readonly kind: (typeof CONSEQUENCES)[number];
  readonly text: string;
  readonly key?: string | undefined;
  /** When the consequence occurs. Undefined means the end of the run. */
  readonly at?: LabTime;
}

type Trace = readonly LabEvent[];
type Detector = (actual: Trace, reference: Trace) => Consequence | undefined;

export function findWorstConsequence(actual: Trace, reference: Trace): Consequence {
  for (const detect of [
    detectLostWrite,
    detectMisplacedReplica,
    detectWrongResponse,
    detectStaleReplica,
    detectWrongHint,
    detectExtraMessages,
  ]) {
    const found = detect(actual, reference);
    if (found !== undefined) return found;
  }
  return {
    kind: 'No visible damage',
    text: 'The result is wrong, but reads and replicas were unaffected in this run.',
  };
}

const eventsOfKind = <Kind extends LabEvent['kind']>(trace: Trace, kind: Kind) =>
  trace.filter((event): event is Extract<LabEvent, { kind: Kind }> => event.kind === kind);

const siblingValueLabels = (siblings: readonly Pick<SiblingSummary, 'value'>[] = []): string[] =>
  siblings
    .map(({ value }) => (value?.type === 'string' ? `"${value.preview}"` : (value?.preview ?? 'a tombstone')))
    .sort();

const valuesText = (siblings?: readonly Pick<SiblingSummary, 'value'>[]): string =>
  siblingValueLabels(siblings).join(' and ') || 'nothing';

/** The last state of every replica and of every undelivered hint. */
function finalReplicasAndHints(trace: Trace) {
  const records = new Map<string, Extract<LabEvent, { kind: 'VersionStored' | 'HintStored' }>>();
  for (const event of trace) {
    if (event.kind === 'VersionStored') records.set(`${event.node} ${event.key}`, event);
    if (event.kind === 'HintStored') records.set(`${event.node}>${event.owner} ${event.key}`, event);
    if (event.kind === 'HintDeleted') records.delete(`${event.node}>${event.owner} ${event.key}`);
  }
  return records;
}

const detectLostWrite: Detector = (actual, reference) => {
  const requests = eventsOfKind(actual, 'RequestReceived');
  const responses = eventsOfKind(actual, 'RequestAnswered');
  const kept = [...finalReplicasAndHints(actual).values()];
  const expected = [...finalReplicasAndHints(reference).values()];
  for (const { request, key, value, client } of requests) {
    const hasValue = (record: { key: string; siblings: readonly SiblingSummary[] | undefined }) =>
      record.key === key && record.siblings?.some((sibling) => sibling.value?.digest === value?.digest);
    if (value === undefined || kept.some(hasValue) || !expected.some(hasValue)) continue;
    const isAcknowledged = responses.some((response) => response.request === request && response.outcome === 'ok');
    // The write is not lost if a client read the value and then overwrote it.
    const isOverwritten = responses.filter(hasValue).some((seen) => {
      const reader = requests.find((one) => one.request === seen.request)?.client;
      return requests.some((one) => one.client === reader && one.key === key && one.op !== 'get' && one.at >= seen.at);
    });
    if (!isAcknowledged || isOverwritten) continue;
    const text = `${client}'s write of ${valuesText([{ value }])} to ${key} was acknowledged and never overwritten, but no node has it at the end of the run.`;
    return { kind: 'Lost write', text, key };
  }
  return undefined;
};

const detectMisplacedReplica: Detector = (actual, reference) => {
  const homes = new Map(eventsOfKind(reference, 'CoordinationStarted').map(({ key, preference }) => [key, preference]));
  const stored = eventsOfKind(actual, 'VersionStored').find(({ key, node }) =>
    homes.get(key)?.every((home) => home !== node),
  );
  if (stored === undefined) return undefined;
  const { node, key, at } = stored;
  const text = `${node} stored ${key} as a replica, but the key's home replicas are ${homes.get(key)?.join(', ')}.`;
  return { kind: 'Misplaced replica', text, key, at };
};

const detectWrongResponse: Detector = (actual, reference) => {
  const expected = new Map(eventsOfKind(reference, 'RequestAnswered').map((response) => [response.request, response]));
  for (const response of eventsOfKind(actual, 'RequestAnswered')) {
    const { request, op, key, at, outcome } = response;
    const correct = expected.get(request);
    if (correct?.outcome !== 'ok') continue;
    if (outcome !== 'ok') {
      const text = `The ${op} of ${key} did not reach its quorum. With a correct function it succeeds.`;
      return { kind: 'Failed request', text, key, at };
    }
    const [got, wanted] = [response, correct].map(({ merged, siblings }) => valuesText(merged ? [merged] : siblings));
    if (op !== 'get' || got === wanted) continue;
    const text = `A get of ${key} returned ${got}. With a correct function it returns ${wanted}.`;
    return { kind: 'Wrong read', text, key, at };
  }
  return undefined;
};

const detectStaleReplica: Detector = (actual, reference) => {
  const records = finalReplicasAndHints(actual);
  for (const [id, { kind, node, key, siblings }] of finalReplicasAndHints(reference)) {
    const got = valuesText(records.get(id)?.siblings);
    const wanted = valuesText(siblings);
    if (kind !== 'VersionStored' || got === wanted) continue;
    const text = `At the end of the run ${node} has ${got} for ${key}. With a correct function it has ${wanted}.`;
    return { kind: records.has(id) ? 'Stale replica' : 'Missing replica', text, key };
  }
  return undefined;
};

const detectWrongHint: Detector = (actual, reference) => {
  const expected = eventsOfKind(reference, 'HintStored');
  const hint = eventsOfKind(actual, 'HintStored').find(
    ({ node, key, owner }) => !expected.some((one) => one.node === node && one.key === key && one.owner === owner),
  );
  if (hint === undefined) return undefined;
  const { node, key, owner, at } = hint;
  const text = `${node} stored ${key} as a hint for ${owner}. With a correct function it does not.`;
  return { kind: 'Wrong hint', text, key, at };
};

const detectExtraMessages: Detector = (actual, reference) => {
  const countMessages = (trace: Trace) =>
    eventsOfKind(trace, 'MessageSent').filter(({ type }) => !/Gossip|Suspicion/.test(type)).length;
  if (countMessages(actual) <= countMessages(reference)) return undefined;
  const text = `The nodes sent ${countMessages(actual)} request and repair messages. With a correct function they send ${countMessages(reference)}.`;
  return { kind: 'Unnecessary messages', text };
};
