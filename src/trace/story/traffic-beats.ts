// Beats for generated traffic. Its requests are not narrated one by one: each period gets its counts, and the first
// example of each anomaly.
import type { LabTime, RequestId } from '../../base/ids';
import { isLoadRequest } from '../../base/load-request-ids';
import type { EventOf } from '../events/event';
import { fateOfWrite, isLoss } from '../facts/write-fate';
import { countText, timeSpanText } from '../text/units';
import { hasManySiblings, offeredIn, totalsOfRecord, worstResponse } from '../traffic/outcomes';
import { hasFault } from '../traffic/periods';
import { setBounded } from '../views/bounded';
import type { Backlog, RequestRecord, TrafficPeriod, TrafficView } from '../views/views';
import { anomalyOf, writersOf } from './anomaly-text';
import type { Beat } from './beat';
import type { BeatList, Draft } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import { byValue, fateText } from './fate-text';
import { bottleneckText, breakdownText, describeCounts, mainFact, slowdownText } from './traffic-text';
import { shortReason } from './wording';

/** A shorter period within the traffic, such as a quick join, is summarised only if something went wrong. */
const BRIEF_US = 1_000_000;
const DETECTION_EVENTS: ReadonlySet<string> = new Set(['NodeSuspected', 'SuspicionConfirmed', 'NodeDeclaredDown']);
const MAX_HAND_MADE_KEYS = 1_000;

type AttemptEnd = EventOf<'RequestAnswered' | 'ClientTimedOut'>;

export class TrafficBeats {
  /** The start of the period that is being narrated, and the kinds of beat that it has had. */
  private from: LabTime | undefined;
  private readonly said = new Set<string>();
  private bottleneck: Beat | undefined;
  private load: RequestId | undefined;
  /** The keys whose latest request was not a load's. Work on them is narrated as it is without traffic. */
  private readonly handMade = new Map<string, true>();
  /** What the last fault left to repair. A part is 0 once its repair has had a beat. */
  private owed: Backlog = { hints: 0, differing: 0 };
  /** After the first example, a period gets another only if its siblings are many. */
  private hasShownSiblings = false;
  private lastLost: TrafficView['lastLost'];

  constructor(
    private readonly list: BeatList,
    private readonly facts: ClusterFacts,
  ) {
    const { periods, lastLost } = facts.view.traffic;
    this.from = periods.at(-1)?.from;
    this.load = periods.at(-1)?.conditions.load;
    this.lastLost = lastLost;
  }

  /** Whether the event is routine work of the traffic, which gets no beat of its own. */
  absorbs(event: NodeEvent): boolean {
    if ('request' in event && event.request !== undefined) return isLoadRequest(event.request);
    if (this.load === undefined) return false;
    if (DETECTION_EVENTS.has(event.kind)) return true;
    return 'round' in event || ('key' in event && typeof event.key === 'string' && !this.handMade.has(event.key));
  }

  /** REQUIRES: the facts include the event. */
  add(event: NodeEvent): void {
    const { periods, backlog } = this.facts.view.traffic;
    const period = periods.at(-1);
    if (period === undefined) return;

    if (period.from !== this.from) {
      const ended = periods.at(-2);
      const isBrief = ended !== undefined && period.from - ended.from < BRIEF_US && toneOf(ended) === 'success';
      if (!isBrief || period.conditions.load === undefined) this.summarise(ended);
      if (ended?.conditions.load !== undefined && hasFault(ended.conditions)) this.owed = backlog;
      this.from = period.from;
      this.said.clear();
      this.bottleneck = undefined;
    }

    this.narrate(event, period);
    this.load = period.conditions.load;
  }

  /** Narrates losses and finished repairs. Call it after the beats of the event itself, which may be their cause. */
  addEffects(): void {
    const { periods, backlog } = this.facts.view.traffic;
    const conditions = periods.at(-1)?.conditions;
    this.narrateLoss();
    if (conditions?.load !== undefined && !hasFault(conditions)) this.narrateRepair(backlog);
  }

  /** Gives the last period its counts, at the end of the trace. */
  finish(): void {
    this.summarise(this.facts.view.traffic.periods.at(-1));
  }

  private summarise(period: TrafficPeriod | undefined): void {
    if (period === undefined || this.facts.view.loads.all.size === 0) return;
    const hasTraffic = period.conditions.load !== undefined && offeredIn(period.counts) > 0;
    if (!hasTraffic && period.earlierLost === 0) return;

    const { view } = this.facts;
    const { main, others } = describeCounts(period);
    const text = [`${mainFact(view, period)}.`, `In this period, ${main}.`];
    // A beat never changes, but Traffic and Compare add a later loss to the period of its write.
    const soFar = period.counts.lost > 0 && 'These are the losses so far; Traffic also counts later ones.';
    const detail =
      [others, breakdownText(period), soFar, slowdownText(view, period)].filter(Boolean).join(' ') || undefined;
    this.say('traffic-period', toneOf(period), text, { detail });
  }

  private narrate(event: NodeEvent, period: TrafficPeriod): void {
    const { node } = event;
    switch (event.kind) {
      case 'LoadStarted': {
        const pace =
          event.perSecond === undefined
            ? countText(event.clients ?? 0, 'client')
            : `${countText(event.perSecond, 'operation')} per second`;
        const writes = event.blind || event.reads === 1 ? '' : ' Each update is a get and then a put.';
        const starts = this.load === undefined ? 'Traffic starts' : 'Another workload starts';
        this.say('load-started', 'neutral', `${starts}: ${pace} on ${countText(event.keys, 'key')}.${writes}`);
        return;
      }
      case 'LoadEnded':
      case 'LabOpened':
        if (this.load !== undefined && period.conditions.load === undefined)
          this.say('load-ended', 'neutral', 'The traffic stops.');
        return;

      case 'RequestReceived':
        if (isLoadRequest(event.request)) this.handMade.delete(event.key);
        else setBounded(this.handMade, event.key, true, MAX_HAND_MADE_KEYS);
        return;
      case 'RequestAnswered':
      case 'ClientTimedOut':
      case 'RequestStalled':
      case 'NodePaused':
        for (const { after } of this.facts.view.records.changes)
          if (isLoadRequest(after.request)) this.narrateRecord(after, event, period);
        return;

      case 'ClientFailedOver': {
        if (this.said.has('traffic-failover')) return;
        const [from, to] = [event.home, event.via].map((each) => this.facts.view.nodes.get(each)?.dc);
        const text = `No node runs in ${from}, so its clients go to ${to}, which adds ${timeSpanText(2 * event.oneWayUs)} to each request.`;
        this.say('traffic-failover', 'waiting', text);
        return;
      }

      case 'HintStored':
        if (!this.absorbs(event) || !hasFault(period.conditions) || this.said.has('traffic-hints')) return;
        this.say(
          'traffic-hints',
          'waiting',
          `Writes that miss a replica wait as hints: ${node} keeps one for ${event.owner}.`,
          { nodes: [node, event.owner] },
        );
        return;
      case 'HintRefused':
        if (!this.absorbs(event) || this.said.has('hint-limit')) return;
        this.say(
          'hint-limit',
          'waiting',
          `${node} has reached the hint limit of ${event.limit}, so it rejects further hints.`,
          { nodes: [node] },
        );
        return;

      case 'NodeDeclaredDown': {
        if (!this.absorbs(event) || this.said.has('marked-down')) return;
        const what = period.conditions.sides.length > 0 ? 'unreachable nodes' : event.of;
        const text = `Gossip marks ${what} as down, so coordinators stop waiting for ${what === event.of ? 'it' : 'them'}.`;
        this.say('marked-down', 'neutral', text, { nodes: [node, event.of] });
        return;
      }
      case 'UtilisationReported':
        this.nameBottleneck(period);
        return;
      default:
    }
  }

  private narrateRecord(record: RequestRecord, event: NodeEvent, period: TrafficPeriod): void {
    if (record.outcome === 'unanswered') this.explainUnanswered(record);
    else if (record.outcome !== 'pending') this.giveExample(record, period);
    else if (event.kind === 'RequestAnswered' || event.kind === 'ClientTimedOut') this.explainRetry(event);
  }

  private explainUnanswered({ request, via, obstacle }: RequestRecord): void {
    if (this.said.has('traffic-unanswered')) return;

    const text =
      obstacle === 'paused'
        ? `Requests via ${via} wait without a response, because ${via} is paused.`
        : `Requests via ${via} get no response: ${via} is down, and this load has no failover.`;
    this.say('traffic-unanswered', 'failure', text, { request });
  }

  private explainRetry(end: AttemptEnd): void {
    if (this.said.has('traffic-retry')) return;

    const { op, key, request } = end;
    const subject = `A ${op} of key ${this.facts.keyText(key)}`;
    const text = [`${subject} is sent again: ${reasonOf(end)}.`, `${subject} does not succeed, so it is sent again.`];
    this.say('traffic-retry', 'waiting', text, { key, request });
  }

  private giveExample(record: RequestRecord, { counts }: TrafficPeriod): void {
    const { view } = this.facts;
    const { end, via } = record;
    if (end === undefined) return;
    if (end.kind === 'RequestAnswered') this.explainDuplicate(end);

    const outcome = worstResponse(totalsOfRecord(record).counts);
    const kind = `traffic-${outcome}`;
    if (outcome === 'ok' || this.said.has(kind)) return;

    const { op, key, request } = end;
    const subject = `A ${op} of key ${this.facts.keyText(key)}${via === 'lab' ? '' : ` via ${via}`}`;
    const about = { key, request };
    if (outcome === 'failed' || end.kind === 'ClientTimedOut') {
      const ends = `${subject} ${record.outcome === 'failed' ? 'fails' : 'has an unknown outcome'}`;
      this.say(kind, 'failure', [`${ends}: ${reasonOf(end)}.`, `${ends}.`], about);
    } else if (outcome === 'stale') {
      const read = view.requests.recent.get(request);
      const explanation = read && anomalyOf(read, view)?.explanation;
      const text = [`${subject} is stale: it misses an acknowledged write.`, `${subject} is stale.`];
      this.say(kind, 'waiting', text, { ...about, detail: explanation && `${explanation}.` });
    } else if (outcome === 'backward') {
      const text = `${subject} goes backwards: it misses a version that an earlier read returned.`;
      this.say(kind, 'waiting', [text, `${subject} goes backwards.`], about);
    } else if (!this.hasShownSiblings || hasManySiblings(counts)) {
      this.hasShownSiblings = true;
      const text = `${subject} returns ${end.siblings?.length} siblings: concurrent versions, which the store keeps.`;
      this.say(kind, 'waiting', text, about);
    }
  }

  private explainDuplicate(response: EventOf<'RequestAnswered'>): void {
    const { key, request, siblings = [] } = response;
    if (siblings.length < 2 || this.said.has('traffic-duplicate')) return;

    const writers = writersOf(this.facts.view, response).filter((writer) => writer !== undefined);
    if (new Set(writers).size === writers.length) return;

    const text = `A retried put of key ${this.facts.keyText(key)} took effect more than once, so its value is now its own sibling.`;
    const detail = 'An attempt that gets no response may still succeed, and the retry has the same context.';
    this.say('traffic-duplicate', 'waiting', text, { key, request, detail });
  }

  /** A period has one such beat, which is rewritten when more nodes become overloaded. */
  private nameBottleneck(period: TrafficPeriod): void {
    const text = bottleneckText(period);
    if (text === undefined || text === this.bottleneck?.text) return;

    if (this.bottleneck !== undefined) this.list.remove(this.bottleneck);
    this.bottleneck = this.list.add({ kind: 'traffic-bottleneck', topic: 'traffic', tone: 'failure', text, nodes: [] });
  }

  private narrateLoss(): void {
    const { view } = this.facts;
    const { lastLost } = view.traffic;
    if (lastLost === this.lastLost) return;
    this.lastLost = lastLost;
    if (lastLost === undefined || !isLoadRequest(lastLost.request) || this.said.has('traffic-lost')) return;

    const { key, request } = lastLost;
    const fate = fateOfWrite(view, key, request);
    if (!isLoss(fate)) return;

    const text = `An acknowledged write of ${this.facts.keyText(key)} is lost.`;
    const why = fateText(fate, byValue(view, key));
    this.say('traffic-lost', 'failure', text, { key, request, detail: why });
  }

  private narrateRepair({ hints, differing }: Backlog): void {
    if (this.owed.hints > 0 && hints === 0) {
      const left = differing ? ' Some replicas still differ.' : '';
      this.say('traffic-hints-drained', 'success', `Hinted handoff has finished: no hint is waiting.${left}`);
      this.owed = { hints: 0, differing };
    } else if (this.owed.differing && hints === 0 && differing === 0) {
      this.say('traffic-converged', 'success', 'The replicas of every key agree again.');
      this.owed = { hints: 0, differing: 0 };
    }
  }

  private say(kind: string, tone: Beat['tone'], text: Draft['text'], more: Partial<Draft> = {}): void {
    this.said.add(kind);
    this.list.add({ kind, topic: 'traffic', tone, text, nodes: [], ...more });
  }
}

const reasonOf = (end: AttemptEnd): string =>
  end.kind === 'ClientTimedOut' ? `its client gave up after ${timeSpanText(1000 * end.afterMs)}` : shortReason(end);

function toneOf({ counts, earlierLost, delayed }: TrafficPeriod): Beat['tone'] {
  if (counts.failed + counts.unanswered + counts.lost + earlierLost > 0) return 'failure';
  return counts.stale + counts.backward + delayed > 0 || hasManySiblings(counts) ? 'waiting' : 'success';
}
