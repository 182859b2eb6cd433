// A deliberately naive account of a load's requests, from raw events and the load's schedule. It shares no code with
// the request records, and does not read the events in which the conductor reports a node's stalled clients.
import { randomStream } from '#base/random.ts';
import { createKeyChooser, sampleGapUs } from '#simulator/cluster/wire/load-sampling.ts';
import type { EventOf, LabEvent } from '#simulator/trace/events/event.ts';

export interface NaiveRequest {
  readonly load: string;
  readonly dueAt: number;
  readonly outcome: 'ok' | 'failed' | 'unknown' | 'unanswered';
  readonly attempts: number;
  readonly latencyUs?: number;
}

type Start = EventOf<'LoadStarted'>;

const ofKind = <Kind extends LabEvent['kind']>(events: readonly LabEvent[], kind: Kind) =>
  events.filter((event): event is EventOf<Kind> => event.kind === kind);

/** REQUIRES: one session, no ring change, and no request in flight at a running node at the end. */
export function naiveRequests(events: readonly LabEvent[]): readonly NaiveRequest[] {
  return ofKind(events, 'LoadStarted').flatMap((start) => {
    const own = events.filter((event) => 'request' in event && event.request?.startsWith(`${start.load}/`));
    if ((start.timeoutMs ?? start.retries) !== undefined) return withRetries(start, own);
    if (start.failover)
      return ofKind(own, 'RequestReceived').map((sent) => ended(start, sent.at, responseTo(sent, own)));

    const nodes =
      start.via ?? ofKind(events, 'LabOpened').flatMap(({ settings }) => settings.nodes.map(({ id }) => id));
    return nodes.flatMap((node, i) => onNode(start, node, { index: i, count: nodes.length }, events, own));
  });
}

const responseTo = (sent: EventOf<'RequestReceived'>, events: readonly LabEvent[]) =>
  ofKind(events, 'RequestAnswered').find(
    ({ request, node }) => request === sent.request && (node === sent.node || node === 'lab'),
  );

const ended = ({ load }: Start, dueAt: number, response?: EventOf<'RequestAnswered'>): NaiveRequest =>
  response === undefined
    ? { load, dueAt, outcome: 'unanswered', attempts: 1 }
    : { load, dueAt, outcome: response.outcome, attempts: 1, latencyUs: response.at - dueAt };

/** The lab's own clients leave an event for every attempt, when it is sent. */
function withRetries({ load, retries = 0 }: Start, own: readonly LabEvent[]): NaiveRequest[] {
  const idOf = (event: LabEvent) => ('request' in event ? String(event.request) : '');
  const firsts = [...new Set(own.map(idOf))].filter((id) => !id.includes('.'));

  return firsts.map((first) => {
    const dueAt = own.find((event) => idOf(event) === first)?.at ?? 0;
    let isUnknown = false;

    for (let attempts = 1; ; attempts++) {
      const mine = own.filter((event) => idOf(event) === (attempts === 1 ? first : `${first}.${attempts}`));
      const [sent] = ofKind(mine, 'RequestReceived');
      const response = sent && responseTo(sent, mine);
      const [timeout] = ofKind(mine, 'ClientTimedOut');

      if (timeout === undefined && response === undefined) return { load, dueAt, outcome: 'unanswered', attempts };
      if (timeout === undefined && response?.outcome === 'ok')
        return { load, dueAt, outcome: 'ok', attempts, latencyUs: response.at - dueAt };

      isUnknown ||= timeout === undefined ? response?.outcome === 'unknown' : timeout.op === 'put';
      if (attempts > retries) return { load, dueAt, outcome: isUnknown ? 'unknown' : 'failed', attempts };
    }
  });
}

/** Each start of the node has its own clients and its own schedule. */
function onNode(
  start: Start,
  node: string,
  share: { index: number; count: number },
  events: readonly LabEvent[],
  own: readonly LabEvent[],
): NaiveRequest[] {
  const stop = ofKind(events, 'LoadStopped').find(({ load }) => load === start.load);
  const until = Math.min(start.at + 1000 * start.durationMs, stop?.at ?? Number.POSITIVE_INFINITY);
  const starts = ofKind(events, 'NodeStarted').filter(({ subject }) => subject === node);
  const isAfterLoad = (event: LabEvent) => events.indexOf(event) > events.indexOf(start);

  const isPausedAt = (at: number) => {
    const changes = events.filter((event) => 'subject' in event && event.subject === node && event.at <= at);
    return changes.findLast(({ kind }) => /^Node(Paused|Resumed|Killed|Started)$/.test(kind))?.kind === 'NodePaused';
  };

  return starts.flatMap((started, i) => {
    const next = starts[i + 1];
    if (next !== undefined && !isAfterLoad(next)) return [];

    const from = Math.max(start.at, started.at);
    const to = Math.min(until, next?.at ?? until);
    const seed = ofKind(events, 'LabOpened')[0]?.seed ?? 0;
    const turns = firstTurns(
      start,
      randomStream(seed, `session 1 start ${i + 1} ${start.load} ${node}`),
      share,
      from,
      to,
    );

    const prefix = `${start.load}/${i === 0 ? node : `${node}.${i + 1}`}/`;
    const requests: NaiveRequest[] = [];
    for (const sent of ofKind(own, 'RequestReceived').filter(({ request }) => request.startsWith(prefix))) {
      const [turn] = turns.sort((a, b) => a.at - b.at).splice(0, 1);
      const response = responseTo(sent, own);
      requests.push(ended(start, turn?.at ?? Number.NaN, response));
      if (response === undefined) continue;

      const isOk = response.outcome === 'ok';
      if (start.clients !== undefined) turns.push({ at: response.at + (isOk ? 1 : 10_000) });
      else if (isOk && turn?.willWrite) turns.push({ at: response.at + 1 });
    }

    const unsent = turns.filter(({ at, isArrival }) => at < to && (isArrival || isPausedAt(at)));
    return [...requests, ...unsent.map(({ at }) => ended(start, at))];
  });
}

interface Turn {
  readonly at: number;
  readonly isArrival?: boolean;
  readonly willWrite?: boolean;
}

function firstTurns(
  start: Start,
  random: ReturnType<typeof randomStream>,
  { index, count }: { index: number; count: number },
  from: number,
  to: number,
): Turn[] {
  const { clients = 0, perSecond, reads, blind } = start;
  if (perSecond === undefined)
    return Array.from({ length: clients }, (_, i) => i).flatMap((i) => (i % count === index ? { at: from } : []));

  const turns: Turn[] = [];
  const gapUs = (count * 1e6) / perSecond;
  for (let at = from + sampleGapUs(random, gapUs); at < to;) {
    const next = at + sampleGapUs(random, gapUs);
    createKeyChooser(start)(random);
    turns.push({ at, isArrival: true, willWrite: !random.chance(reads) && !blind });
    at = next;
  }
  return turns;
}
