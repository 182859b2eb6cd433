// Beats for the steps of a request. With many requests at once, a few are followed and the others are summarised.
import type { NodeId, RequestId } from '../../base/ids';
import { joinWithAnd } from '../../base/text/format-list';
import { covers, versionId } from '../events/causality';
import { LAB } from '../events/event';
import { isCut, obstacleBetween } from '../facts/faults';
import { overwrittenDots } from '../facts/overwrite';
import { outranks, responseStatus } from '../facts/replicas';
import { clockText } from '../text/shared-text';
import { countText, timeSpanText } from '../text/units';
import { pushBounded, setBounded } from '../views/bounded';
import type { Beat } from './beat';
import type { BeatList, Draft } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import { describeResponse, describeRoutineRequest } from './response-text';
import { entryNodes, operationText, quorumText, type StoryRequest } from './story-request';
import { agree, clientText, nodesText } from './wording';

/** At most this many unanswered requests are followed at once. */
const MAX_FOLLOWED = 2;
/** Followed requests are kept after their response, because slow replicas and hints come later. */
const MAX_KEPT = 16;
const MAX_OPEN = 50_000;
const TIMES_IN_FULL = 2;

type Sentence = Pick<Draft, 'kind' | 'text' | 'tone' | 'nodes' | 'detail'>;

const REJECTIONS = {
  'disk-full': 'the write because its disk is full',
  'no-hint': 'the write because it cannot store a hint',
  overloaded: 'the request because its queue is full',
};

export class RequestBeats {
  /** The unanswered requests. */
  readonly open = new Map<RequestId, StoryRequest>();
  readonly followed: StoryRequest[] = [];
  private readonly timesSeen = new Map<string, number>();
  private latest: NodeEvent<'RequestReceived'> | undefined;
  /** The followed request of each message in flight. */
  private readonly messages = new Map<string, StoryRequest>();
  /** The nodes that the latest beat lists, which further events of the same instant add to. */
  private listed:
    | { readonly beat: Beat; readonly pairs: readonly (readonly [NodeId, NodeId | undefined])[] }
    | undefined;

  constructor(
    private readonly list: BeatList,
    private readonly facts: ClusterFacts,
  ) {}

  add(event: NodeEvent): void {
    if (event.kind === 'LabOpened') {
      this.open.clear();
      this.followed.length = 0;
      this.messages.clear(); // a new session uses the same message ids again
    } else if (event.kind === 'RequestReceived') this.receive(event);
    else if (event.kind === 'MessageLost') this.loseMessage(event);
    else if ('request' in event && event.request !== undefined) {
      const request =
        this.open.get(event.request) ?? this.followed.find((each) => each.received.request === event.request);
      if (request === undefined) return;
      this.track(request, event);
      if (event.kind === 'RequestAnswered') this.answer(request, event);
      else if (request.opening !== undefined) this.narrate(request, event);
    }
  }

  /** Gives the rest of a followed request all its beats, because another beat is about to refer to it. */
  narrateInFull(id: RequestId | undefined): void {
    const request = this.followed.find(({ received }) => received.request === id);
    if (request !== undefined) markUnusual(request);
  }

  private receive(received: NodeEvent<'RequestReceived'>): void {
    const { key } = received;
    if (this.open.has(received.request)) return;
    const isInBatch = this.latest?.at === received.at && this.latest.key !== key;
    const isFollowed =
      this.followed.filter(({ isAnswered }) => !isAnswered).length < MAX_FOLLOWED &&
      ((this.open.size < MAX_FOLLOWED && !isInBatch) || this.list.isSelected(key));
    const isFamiliar = (this.timesSeen.get(kindOf(received)) ?? 0) >= TIMES_IN_FULL && this.facts.isHealthy;
    const request: StoryRequest = {
      received,
      client: clientText(received.client),
      opening: undefined,
      detail: isFamiliar ? 'brief' : 'full',
      isRoutine: true,
      coordinator: undefined,
      needed: 0,
      targets: [],
      replacements: new Set(),
      responders: [],
      returned: new Map(),
      readFromHint: new Set(),
      statuses: new Map(),
      counted: 0,
      write: undefined,
      isClockGiven: false,
      merge: undefined,
      refusal: undefined,
      lostAt: undefined,
      isDecided: false,
      isAnswered: false,
      isClosed: false,
    };
    this.latest = received;
    setBounded(this.open, received.request, request, MAX_OPEN);
    if (!isFollowed) return;
    pushBounded(this.followed, request, MAX_KEPT);
    const nodes = entryNodes(request);
    const text = `${request.client} ${nodes.length === 0 ? 'tries' : `asks ${nodes[0]}`} to ${operationText(request, this.facts)}.`;
    request.opening = this.list.add(draftOf(request, { kind: 'request-sent', text, nodes }));
  }

  /** Records what the response's beat needs, for summarised requests too. */
  private track(request: StoryRequest, event: NodeEvent): void {
    if (event.kind === 'CoordinationStarted') {
      request.coordinator = event.node;
      request.needed = event.needed;
      request.responders = [];
      request.counted = 0;
      request.targets.push(...event.targets);
    } else if (event.kind === 'StorePhaseStarted') {
      request.responders = [...event.held];
      request.counted = event.held.length;
    } else if (event.kind === 'ReplicaAnswered' && !request.isDecided) request.responders.push(event.replica);
    else if (event.kind === 'RequestAnswered') request.isDecided = true;
    else if ((event.kind === 'ReplicaTimedOut' || event.kind === 'ReplicaRefused') && event.replacement !== undefined) {
      request.targets.push({ node: event.replacement, standsInFor: event.replica });
      request.replacements.add(event.replacement);
    } else if (event.kind === 'VersionMinted') request.write = request.opening && this.describeVersion(event);
    else if (event.kind === 'SiblingsMerged') request.merge = event;
    else if (event.kind === 'RequestRefused') request.refusal = event;
    else if (event.kind === 'RequestClosed') request.isClosed ||= event.node === (request.coordinator ?? event.node);
  }

  private describeVersion({
    node,
    key,
    dot,
    value,
    clock,
    replaced,
  }: NodeEvent<'VersionMinted'>): StoryRequest['write'] {
    const { facts } = this;
    const created = facts.write(key, dot);
    const isFallback = !facts.view.requests.recent.get(created?.request as RequestId)?.preference.includes(node);
    const hinted = isFallback ? responseStatus(facts.view, key, node).holds : undefined;
    const own =
      hinted?.flatMap((id) => facts.view.versions.get(key)?.versions.get(id) ?? []) ?? facts.stored(node, key);
    const winner =
      replaced.length === 0 ? own?.find((held) => created && outranks(held, created, facts.settings)) : undefined;
    const old = replaced.map((each) => {
      const version = facts.view.versions.get(key)?.versions.get(versionId(each));
      return version === undefined
        ? versionId(each)
        : `${facts.quoted(key, version.value)} ${clockText(version.clock)}`;
    });
    const name = facts.quoted(key, value);
    const what = old.length > 3 ? `${old.length} siblings` : joinWithAnd(old) || 'nothing';
    const detail = `${value === undefined ? 'The tombstone' : name} has the clock ${clockText(clock)} and replaces ${what} on ${node}.`;
    return { value: name, keeps: winner && facts.quoted(key, winner.value), detail };
  }

  private narrate(request: StoryRequest, event: NodeEvent): void {
    const { node } = event;
    switch (event.kind) {
      case 'RequestForwarded': {
        const isRetry = ({ kind, request }: Beat) =>
          request === event.request && (kind === 'timed-out' || kind === 'replica-rejected');
        if (this.list.current(isRetry) !== undefined) return; // that beat names the next coordinator
        const text = `${node} forwards the write to ${event.to} and asks it to be the coordinator.`;
        this.step(request, { kind: 'request-forwarded', text, nodes: [node, event.to] });
        return;
      }

      case 'VersionMinted': {
        const { write } = request;
        if (write === undefined) return;
        const discards =
          this.facts.settings?.conflicts === 'last-write-wins' &&
          overwrittenDots(event).length === 0 &&
          event.replaced.some((dot) => !covers(event.context, dot));
        if (discards || write.keeps !== undefined) markUnusual(request);
        const text =
          write.keeps === undefined
            ? `${node} stores ${write.value}.`
            : `${node} keeps ${write.keeps}, which has a later timestamp than ${write.value}.`;
        this.step(request, { kind: 'write-stored', text, nodes: [node], detail: write.detail });
        request.isClockGiven = request.detail === 'full';
        return;
      }

      case 'MessageSent':
        this.send(request, event);
        return;
      case 'ReplicaAnswered':
        this.countResponse(request, event);
        return;
      case 'NodeSkipped':
        this.skip(request, event);
        return;

      case 'ReplicaTimedOut':
        this.timeOut(request, event);
        return;
      case 'CoordinatorSilent': {
        const next = retryText(node, event.next, 'forwards it to');
        const text = `${event.asked} has not ${event.accepted ? 'finished' : 'accepted'} the write in ${timeSpanText(event.afterUs)}${next}.`;
        this.setback(request, { kind: 'timed-out', text, nodes: [node, event.asked] });
        return;
      }

      case 'RequestQueued': {
        if (request.isDecided) return;
        const text = `${node} is busy, so the request waits ${timeSpanText(event.waitUs)} in its queue.`;
        this.step(request, { kind: 'request-queued', text, tone: 'waiting', nodes: [node] });
        return;
      }

      case 'ReplicaRefused': {
        const next = retryText(node, event.replacement, 'tries');
        const text = `${event.replica} rejects ${REJECTIONS[event.because]}${next}.`;
        this.setback(request, { kind: 'replica-rejected', text, nodes: [node, event.replica] });
        return;
      }
      case 'ReadRefused':
      case 'RequestOutdated': {
        const why = event.kind === 'ReadRefused' ? 'it has lost data and is rebuilding' : 'it has a newer ring';
        const text = `${event.replica} rejects ${node}’s request because ${why}.`;
        this.setback(request, { kind: 'replica-rejected', text, nodes: [node, event.replica] });
        return;
      }
      default:
    }
  }

  private send(request: StoryRequest, event: NodeEvent<'MessageSent'>): void {
    const { node, to, type } = event;
    setBounded(this.messages, event.id, request, MAX_KEPT * 16);
    if (type === 'ReturnReplica') this.recordRead(request, node);
    if ((type !== 'ReplicatePut' && type !== 'ReadReplica') || request.detail === 'brief') return;
    if (request.replacements.has(to)) return; // the beat of the timeout or rejection names this recipient
    const kind = type === 'ReadReplica' ? 'read-sent' : 'write-stored';
    const earlier = this.list.current(
      (each) => each.request === event.request && each.nodes[0] === node && each.kind === kind,
    );
    const nodes = [...new Set([node, ...(earlier?.nodes ?? []), to])];
    const others = nodesText(nodes.slice(1));
    const key = this.facts.keyText(request.received.key);
    const text =
      type === 'ReadReplica'
        ? [`${node} asks ${others} for ${agree(nodes.slice(1), 'its value', 'their values')} of ${key}.`]
        : replicationText(request, node, others, key);
    this.list.extend(earlier, draftOf(request, { kind, text, nodes }));
  }

  private recordRead({ returned, readFromHint, statuses, received: { key } }: StoryRequest, node: NodeId): void {
    const { view, isFullyTraced } = this.facts;
    if (!isFullyTraced || returned.has(node)) return;

    const { holds, status } = responseStatus(view, key, node);
    const versions = holds.flatMap((id) => view.versions.get(key)?.versions.get(id) ?? []);
    if (versions.length === 0) return;

    returned.set(node, this.facts.versionsText(key, versions));
    statuses.set(node, status);
    if (this.facts.stored(node, key) === undefined) readFromHint.add(node);
  }

  private countResponse(request: StoryRequest, event: NodeEvent<'ReplicaAnswered'>): void {
    const { node, replica, answered, needed, found } = event;
    const { all = false } = request.received;
    const counts = answered > request.counted;
    request.counted = answered;
    if (request.isDecided || (answered > needed && !all) || (replica === node && found === undefined)) return;
    const nodes = [...new Set([replica, node])];
    const dc = this.facts.view.nodes.get(replica)?.dc;
    const who = dc === undefined ? replica : `${replica} in ${dc}`;
    const surplus = counts || all ? undefined : surplusText(request, replica, dc);
    if (found === undefined) {
      const text = `${who} acknowledges the write${surplus ?? `: ${answered} of the ${needed} that ${node} needs`}.`;
      this.step(request, { kind: 'write-acknowledged', text, tone: 'success', nodes });
      return;
    }
    if (replica === node) this.recordRead(request, node);
    const source = request.readFromHint.has(replica) ? ', held as a hint' : '';
    const held = found ? `${request.returned.get(replica) ?? 'a version'}${source}` : 'no value';
    const count = all ? 'this read waits for every node' : `response ${answered} of the ${needed} needed`;
    const verb = replica === node ? 'itself has' : 'responds with';
    const text = [`${who} ${verb} ${held}`, `${replica} responds`].map(
      (start) => `${start}${surplus ?? `: ${count}`}.`,
    );
    this.step(request, { kind: 'read-answered', text, nodes });
  }

  private skip(request: StoryRequest, { node, skipped, standIn }: NodeEvent<'NodeSkipped'>): void {
    this.listNodes(request, 'node-skipped', node, [skipped, standIn], (silent, fallbacks) => {
      const belief = `${node} believes that ${nodesText(silent)} ${agree(silent, 'is', 'are')} down`;
      if (fallbacks.length === 0) return `${belief}, so it does not contact ${agree(silent, 'it', 'them')}.`;
      return `${belief}, so it uses ${nodesText(fallbacks)} as ${agree(fallbacks, 'a fallback', 'fallbacks')}.`;
    });
  }

  private timeOut(request: StoryRequest, { node, replica, replacement, afterUs }: NodeEvent<'ReplicaTimedOut'>): void {
    const isFallback = request.targets.some((target) => target.node === replica && target.standsInFor !== undefined);
    const obstacle = replacement && obstacleBetween(this.facts.view, node, replacement);
    const isFutile = obstacle === 'down' || obstacle === 'cut';
    // After the user has moved on to another request, only a write's hint is worth a beat.
    const isOver = request.isAnswered && this.followed.at(-1) !== request;
    if (isOver && (isFutile || replacement === undefined || request.received.op === 'get')) return;
    if (isFallback && isFutile) return; // of a series of unreachable fallbacks, only the first and the last are narrated
    this.listNodes(request, 'timed-out', node, [replica, replacement], (silent, fallbacks) => {
      const waited = `${nodesText(silent)} ${agree(silent, 'has', 'have')} not responded in ${timeSpanText(afterUs)}`;
      const isNeeded = !(request.isAnswered && request.received.op === 'get');
      if (fallbacks.length === 0 && !isNeeded) return `${waited}, but the read already has its result.`;
      const { consistency = 'ap', hintedHandoff = true } = this.facts.settings ?? {};
      if (consistency !== 'ap') return `${waited}, and ${consistency} mode never uses fallbacks.`;
      if (!hintedHandoff) return `${waited}, and no fallback is used without hinted handoff.`;
      if (fallbacks.length === 0) return `${waited}, and ${node} has no fallback to try.`;
      const named = fallbacks.map((each) => (each === node ? 'itself' : each));
      const tries = `${waited}, so ${node} tries ${nodesText(named)} instead.`;
      if (request.received.op === 'get') return tries;
      if (isOver) return [`${waited} to the earlier write, so ${node} sends it to ${nodesText(fallbacks)}.`, tries];
      return [`${waited}, so ${node} sends the write to ${nodesText(fallbacks)} as a hint.`, tries];
    });
  }

  /** Adds an unresponsive replica and its fallback to the request's beat of this kind at this instant. */
  private listNodes(
    request: StoryRequest,
    kind: string,
    coordinator: NodeId,
    pair: readonly [NodeId, NodeId | undefined],
    text: (silent: readonly NodeId[], fallbacks: readonly NodeId[]) => Draft['text'],
  ): void {
    const id = request.received.request;
    const earlier = this.list.current(
      (each) => each.id === this.listed?.beat.id && each.kind === kind && each.request === id,
    );
    const pairs = [...(earlier === undefined ? [] : (this.listed?.pairs ?? [])), pair];
    const silent = pairs.map(([node]) => node);
    const fallbacks = pairs.flatMap(([, node]) => node ?? []);
    const nodes = [...new Set([coordinator, ...silent, ...fallbacks])];
    markUnusual(request);
    const draft = draftOf(request, { kind, text: text(silent, fallbacks), tone: 'waiting', nodes });
    this.listed = { beat: this.list.extend(earlier, draft), pairs };
  }

  private loseMessage({ id, from, to, type, because, at }: NodeEvent<'MessageLost'>): void {
    const request = this.messages.get(id);
    const isMissedAck = type === 'AcknowledgePut' && request?.isDecided === false;
    if (request === undefined || because === 'hand' || ((request.lostAt ?? at) !== at && !isMissedAck)) return;
    request.lostAt = at;
    markUnusual(request);
    const wasCut = because === 'cut';
    const earlier = this.list.current(
      (each) => each.kind === 'message-lost' && each.request === request.received.request && each.nodes[0] === from,
    );
    if (
      earlier !== undefined &&
      !(wasCut && earlier.nodes.slice(1).every((node) => isCut(this.facts.view, from, node)))
    )
      return;
    const targets = [...new Set([...(earlier?.nodes.slice(1) ?? []), to])];
    const what =
      type === 'ReadReplica'
        ? 'read request'
        : type === 'ReplicatePut' || type === 'CoordinateWrite'
          ? 'write'
          : type === 'ReturnReplica'
            ? 'response'
            : 'message';
    const why = wasCut
      ? agree(targets, 'the link is cut', 'the links are cut')
      : because === 'dead'
        ? `${to} is down`
        : 'the network drops it';
    const stored = this.facts.settings?.conflicts === 'last-write-wins' ? 'received' : 'stored';
    const subject =
      type === 'AcknowledgePut' ? `${from} has ${stored} the write, but its acknowledgement` : `${from}’s ${what}`;
    const text = `${subject} does not reach ${nodesText(targets)}, because ${why}.`;
    this.list.extend(
      earlier,
      draftOf(request, { kind: 'message-lost', text, tone: 'failure', nodes: [from, ...targets] }),
    );
  }

  private answer(request: StoryRequest, event: NodeEvent<'RequestAnswered'>): void {
    const { received, write, opening } = request;
    if (request.isAnswered || (event.node !== received.node && event.node !== LAB)) return;
    request.isAnswered = true;
    request.isClosed ||= event.node === LAB || request.coordinator === undefined;
    this.open.delete(received.request);
    if (opening === undefined) {
      this.summarise(event);
      return;
    }
    const [response, ...causes] = describeResponse(request, event, this.facts);
    if (response.tone !== 'success' || causes.length > 0) markUnusual(request);
    if (request.isRoutine) this.timesSeen.set(kindOf(received), (this.timesSeen.get(kindOf(received)) ?? 0) + 1);
    const detail = request.isClockGiven ? undefined : write?.detail;
    if (request.detail === 'brief') {
      this.list.remove(opening);
      this.list.add(
        draftOf(request, { ...describeRoutineRequest(request, event, this.facts), detail }),
        opening.events,
      );
      return;
    }
    // The reply that completes the quorum is part of the response's beat, unless it brought a different value.
    const isUnanimous = new Set(request.responders.map((node) => request.returned.get(node))).size === 1;
    const last = this.list.current(
      ({ kind, request }) =>
        request === received.request && (kind === 'write-acknowledged' || (kind === 'read-answered' && isUnanimous)),
    );
    this.list.extend(last, draftOf(request, { ...response, detail }));
    for (const cause of causes) this.list.add(draftOf(request, cause));
  }

  private summarise({ outcome }: NodeEvent<'RequestAnswered'>): void {
    const text = (count: number, failures: number) =>
      failures === 0
        ? `${countText(count, 'other request succeeds', 'other requests succeed')}.`
        : `Of ${countText(count, 'other request')}, ${countText(failures, 'fails or times', 'fail or time')} out.`;
    this.list.summarise('requests-summarised', 'request', text, outcome !== 'ok');
  }

  private step(request: StoryRequest, sentence: Sentence): void {
    if (request.detail === 'full') this.list.add(draftOf(request, sentence));
  }

  private setback(request: StoryRequest, sentence: Sentence): void {
    markUnusual(request);
    this.step(request, { tone: 'waiting', ...sentence });
  }
}

/** Ends a sentence with the node that `node` turns to next, which for a forwarded write may be itself. */
function retryText(node: NodeId, next: NodeId | undefined, verb: string): string {
  if (next === undefined) return '';
  return `, so ${node} ${next === node ? 'coordinates the write itself' : `${verb} ${next}`}`;
}

function replicationText(request: StoryRequest, node: NodeId, others: string, key: string): readonly string[] {
  const { write, needed } = request;
  if (write === undefined)
    return request.counted >= needed
      ? [
          `${node} also sends the newest version of ${key} to ${others}, without waiting: a majority already has it.`,
          `${node} also sends the newest version to ${others}, without waiting: a majority has it.`,
        ]
      : [`${node} sends the newest version of ${key} to ${others} before it responds.`];
  if (write.keeps !== undefined)
    return [
      `${node} keeps ${write.keeps}, which has a later timestamp than ${write.value}, and sends that to ${others}.`,
      `${node} keeps its own version, which has a later timestamp, and sends that to ${others}.`,
    ];
  const { w, pw } = request.received.quorum ?? {};
  const need =
    w === 'each_quorum' || w === 'local_quorum'
      ? `a majority in ${w === 'each_quorum' ? 'every' : 'the local'} datacenter`
      : `${quorumText(request, needed)}${pw ? '' : ` ${agree({ length: needed }, 'copy', 'copies')} stored`}`;
  const sends = `${node} stores ${write.value} and sends it to ${others}.`;
  return [`${sends} It needs ${need}.`, sends, `${node} stores the write and sends it to ${others}.`];
}

/** Ends the sentence for a response that brings the request no closer to its quorum. */
function surplusText(
  { received: { op, quorum }, targets }: StoryRequest,
  replica: NodeId,
  dc: string | undefined,
): string {
  const [name, any, home] = op === 'get' ? ['R', quorum?.r, quorum?.pr] : ['W', quorum?.w, quorum?.pw];
  if (home && targets.some(({ node, standsInFor }) => node === replica && standsInFor !== undefined))
    return `, but a fallback does not count towards P${name}`;
  if (!home && any === 'each_quorum') return `, but ${dc} already has its majority`;
  if (!home && any === 'local_quorum') return ', but only the local datacenter counts';
  return ', but the quorum needs other replicas';
}

const kindOf = ({ op, quorum, all }: NodeEvent<'RequestReceived'>): string => JSON.stringify([op, quorum, all]);

function markUnusual(request: StoryRequest): void {
  request.isRoutine = false;
  request.detail = 'full';
}

const draftOf = ({ received: { key, request } }: StoryRequest, sentence: Sentence): Draft => ({
  ...sentence,
  topic: 'request',
  key,
  request,
});
