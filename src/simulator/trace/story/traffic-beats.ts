// Beats for generated traffic. Its requests are not narrated one by one: each period gets its counts, and the first
// example of each anomaly.
import type { LabTime, RequestId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import type { EventOf } from '../events/event';
import { hasLiveNode } from '../facts/datacenters';
import { isCut } from '../facts/faults';
import { fateOfWrite, isLoss } from '../facts/write-fate';
import { hasManySiblings, isLastRejected, offeredIn, totalsOfRecord, worstResponse } from '../traffic/outcomes';
import { hasFault } from '../traffic/periods';
import { setBounded } from '../views/bounded';
import { isGeneratedKey } from '../views/load-views';
import type { Backlog, RequestRecord, TrafficPeriod, TrafficView } from '../views/views';
import { writersOf } from './anomaly-text';
import type { Beat } from './beat';
import type { BeatList, Draft } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import { lateAttemptOf } from './fate-text';
import { beatKindOf, type Statement } from './statements/statement';
import { attemptEndOf } from './statements/traffic-statements';
import { bottleneckOf, periodInContext } from './statements/traffic-text';

/** A shorter period within the traffic, such as a quick join, is summarised only if something went wrong. */
const BRIEF_US = 1_000_000;
const DETECTION_EVENTS: ReadonlySet<string> = new Set(['NodeSuspected', 'SuspicionConfirmed', 'NodeDeclaredDown']);
const MAX_HAND_MADE_KEYS = 1_000;

type EndEvent = EventOf<'RequestAnswered' | 'ClientTimedOut'>;

export class TrafficBeats {
  /** The start of the period that is being narrated, and the kinds of beat that it has had. */
  private from: LabTime | undefined;
  private readonly said = new Set<string>();
  private bottleneck: { readonly beat: Beat; readonly count: number } | undefined;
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
    /** A lesson uses a load to create the keys that it then narrates. */
    private readonly followsUser: boolean,
  ) {
    const { periods, lastLost } = facts.view.traffic;
    this.from = periods.at(-1)?.from;
    this.load = periods.at(-1)?.conditions.load;
    this.lastLost = lastLost;
  }

  /** Whether the event is routine work of the traffic, which gets no beat of its own. */
  absorbs(event: NodeEvent): boolean {
    if ('request' in event && event.request !== undefined) return isLoadRequest(event.request);
    if (this.load === undefined) return this.isAftermath(event) && !isAntiEntropy(event);
    if (DETECTION_EVENTS.has(event.kind)) return true;
    if ('round' in event) return event.requested !== true;
    return 'key' in event && typeof event.key === 'string' && !this.handMade.has(event.key);
  }

  /** Whether the event is work on a generated key, which the user has not selected, after its traffic has ended. */
  isAftermath(event: NodeEvent): boolean {
    if (!this.followsUser || this.load !== undefined || event.kind === 'ReadServed') return false;
    if (!('key' in event) || typeof event.key !== 'string' || this.handMade.has(event.key)) return false;
    return isGeneratedKey(this.facts.view.loads, event.key) && !this.list.isSelected(event.key);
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
  addEffects({ kind }: NodeEvent): void {
    const { periods, backlog } = this.facts.view.traffic;
    const conditions = periods.at(-1)?.conditions;
    this.narrateLoss();

    // A wipe can empty the backlog too, and other nodes may be wiped at the same instant.
    if (kind === 'DiskWiped') this.owed = { hints: 0, differing: 0 };
    const hasTotals = this.followsUser || conditions?.load !== undefined;
    if (hasTotals && conditions !== undefined && !hasFault(conditions)) this.narrateRepair(backlog);
  }

  /** Gives the last period its counts, at the end of the trace. */
  finish(): void {
    this.summarise(this.facts.view.traffic.periods.at(-1));
  }

  private summarise(period: TrafficPeriod | undefined): void {
    if (period === undefined || this.facts.view.loads.all.size === 0) return;
    const hasTraffic = period.conditions.load !== undefined && offeredIn(period.counts) > 0;
    if (!hasTraffic && period.earlierLost === 0) return;

    const details = [{ kind: 'period-counts', period }] as const;
    this.say({ kind: 'traffic-period', ...periodInContext(this.facts.view, period) }, toneOf(period), { details });

    const { requests, retries } = period.counts;
    if (retries > 0 && bottleneckOf(period) !== undefined)
      this.say({ kind: 'retries-add-load', from: period.from, requests, retries }, 'failure');
  }

  private narrate(event: NodeEvent, period: TrafficPeriod): void {
    const { node } = event;
    switch (event.kind) {
      case 'LoadStarted':
        this.say({ kind: 'load-started', plan: event, isFirst: this.load === undefined }, 'neutral');
        return;
      case 'LoadEnded':
      case 'LabOpened':
        if (this.load !== undefined && period.conditions.load === undefined)
          this.say({ kind: 'load-ended' }, 'neutral');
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

      case 'VersionMinted':
        this.explainLateAttempt(event);
        return;

      case 'ClientFailedOver': {
        const [from = '', to = ''] = [event.home, event.via].map((each) => this.facts.view.nodes.get(each)?.dc);
        if (this.said.has('traffic-failover') || hasLiveNode(this.facts.view, from)) return;

        const isOnlyOther = Object.keys(this.facts.settings?.replicasPerDc ?? {}).length === 2;
        this.say({ kind: 'traffic-failover', from, to, isOnlyOther, addedUs: 2 * event.oneWayUs }, 'waiting');
        return;
      }

      case 'HintStored':
        if (!this.absorbs(event) || !hasFault(period.conditions) || this.said.has('traffic-hints')) return;
        this.say({ kind: 'traffic-hints', node, owner: event.owner }, 'waiting', { nodes: [node, event.owner] });
        return;
      case 'HintRefused':
        if (!this.absorbs(event) || this.said.has('hint-limit')) return;
        this.say({ kind: 'hint-limit', node, limit: event.limit }, 'waiting', { nodes: [node] });
        return;

      case 'NodeDeclaredDown': {
        if (!this.absorbs(event) || this.said.has('marked-down')) return;
        const isPartition = period.conditions.sides.length > 0 && isCut(this.facts.view, event.of, node);
        this.say({ kind: 'gossip-marked-down', node, of: event.of, isPartition }, 'neutral', {
          nodes: [node, event.of],
        });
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
    if (this.said.has('traffic-unanswered') || via === 'lab') return;
    this.say({ kind: 'traffic-unanswered', via, isPaused: obstacle === 'paused' }, 'failure', { request });
  }

  /** A period has at most one example of an attempt that is only late, and one of an attempt that repeats a write. */
  private explainLateAttempt(event: NodeEvent<'VersionMinted'>): void {
    const { key, request } = event;
    const attempt = isLoadRequest(request) ? lateAttemptOf(this.facts.view, event) : undefined;
    if (attempt === undefined || this.said.has(attempt.isRepeat ? 'late-repeat' : 'late-attempt')) return;

    if (attempt.isRepeat) this.said.add('late-repeat');
    this.say({ kind: 'late-attempt', ...attempt }, 'waiting', { key, request });
  }

  private explainRetry(end: EndEvent): void {
    if (this.said.has('traffic-retry')) return;

    const { op, key, request } = end;
    const example = { op, key: this.facts.keyName(key), via: undefined };
    this.say({ kind: 'traffic-retry', ...example, end: attemptEndOf(end) }, 'waiting', { key, request });
  }

  private giveExample(record: RequestRecord, { counts }: TrafficPeriod): void {
    const { end, via } = record;
    if (end === undefined) return;
    if (end.kind === 'RequestAnswered') this.explainDuplicate(end);

    const outcome = worstResponse(totalsOfRecord(record).counts);
    const kind = `traffic-${outcome}`;
    if (outcome === 'ok' || outcome === 'unanswered' || this.said.has(kind)) return;

    const { op, key, request } = end;
    const example = { op, key: this.facts.keyName(key), via: via === 'lab' ? undefined : via };
    const about = { key, request };
    if (outcome === 'failed' || end.kind === 'ClientTimedOut') {
      const ending = { isUnknown: record.outcome !== 'failed', isLastRejected: isLastRejected(record) };
      this.say({ kind: 'traffic-failed', ...example, ...ending, end: attemptEndOf(end) }, 'failure', about);
    } else if (outcome !== 'siblings' || !this.hasShownSiblings || hasManySiblings(counts)) {
      this.hasShownSiblings ||= outcome === 'siblings';
      this.say({ kind: 'traffic-anomaly', ...example, beat: `traffic-${outcome}` }, 'waiting', about);
    }
  }

  private explainDuplicate(response: EventOf<'RequestAnswered'>): void {
    const { key, request, siblings = [] } = response;
    if (siblings.length < 2 || this.said.has('traffic-duplicate')) return;

    const writers = writersOf(this.facts.view, response).filter((writer) => writer !== undefined);
    if (new Set(writers).size === writers.length) return;

    this.say({ kind: 'traffic-duplicate', key: this.facts.keyName(key) }, 'waiting', { key, request });
  }

  /** A period has one such beat, which is rewritten when more nodes become overloaded. */
  private nameBottleneck(period: TrafficPeriod): void {
    const bottleneck = bottleneckOf(period);
    if (bottleneck === undefined || bottleneck.nodes.length === this.bottleneck?.count) return;

    if (this.bottleneck !== undefined) this.list.remove(this.bottleneck.beat);
    const statement = { kind: 'traffic-bottleneck', ...bottleneck } as const;
    const beat = this.list.add({ statement, topic: 'traffic', tone: 'failure', nodes: [] });
    this.bottleneck = { beat, count: bottleneck.nodes.length };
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

    this.say({ kind: 'traffic-lost', key: this.facts.keyName(key), holders: fate.holders }, 'failure', {
      key,
      request,
    });
  }

  private narrateRepair({ hints, differing }: Backlog): void {
    if (this.owed.hints > 0 && hints === 0) {
      this.say({ kind: 'traffic-hints-drained', differ: Boolean(differing) }, 'success');
      this.owed = { hints: 0, differing };
    } else if (this.owed.differing && hints === 0 && differing === 0) {
      this.say({ kind: 'traffic-converged' }, 'success');
      this.owed = { hints: 0, differing: 0 };
    }
  }

  private say(statement: Statement, tone: Beat['tone'], more: Partial<Draft> = {}): void {
    this.said.add(beatKindOf(statement));
    this.list.add({ statement, topic: 'traffic', tone, nodes: [], ...more });
  }
}

export const isAntiEntropy = (event: NodeEvent): boolean =>
  'round' in event || (event.kind === 'VersionStored' && event.cause === 'anti-entropy');

function toneOf({ counts, earlierLost, delayed }: TrafficPeriod): Beat['tone'] {
  if (counts.failed + counts.unanswered + counts.lost + earlierLost > 0) return 'failure';
  return counts.stale + counts.backward + delayed > 0 || hasManySiblings(counts) ? 'waiting' : 'success';
}
