// Beats for the steps of a request. With many requests at once, a few are followed and the others are summarised.

import type { NodeId, RequestId } from '#base/ids.ts';
import { covers, versionId } from '../events/causality';
import { LAB } from '../events/event';
import { isCut, isDown, obstacleBetween } from '../facts/faults';
import { homeReplicasOf } from '../facts/home-replicas';
import { overwrittenDots } from '../facts/overwrite';
import { countOfResponse } from '../facts/quorum-count';
import { outranks, responseStatus } from '../facts/replicas';
import { isFillWrite, isMerkleSample, isSampleRequest } from '../facts/sample-writes';
import { pushBounded, setBounded } from '../views/bounded';
import type { Beat } from './beat';
import type { BeatList, Draft } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import { describeResponse, describeRoutineRequest, explainReplacement, type Sentence } from './response-beats';
import type { AfterTimeout, Surplus } from './statements/request-statements';
import type { Statement } from './statements/statement';
import { quorumOf } from './statements/terms';
import {
  decidingResponders,
  entryNodes,
  operationOf,
  responseTexts,
  type StoryRequest,
  wasUnreachable,
} from './story-request';

/** At most this many unanswered requests are followed at once, and one more if it is for the selected key. */
const MAX_FOLLOWED = 2;
/** Followed requests are kept after their response, because slow replicas and hints come later. */
const MAX_KEPT = 16;
const MAX_OPEN = 50_000;
const TIMES_IN_FULL = 2;

export class RequestBeats {
  /** The unanswered requests. */
  readonly open = new Map<RequestId, StoryRequest>();
  readonly followed: StoryRequest[] = [];
  private readonly timesSeen = new Map<string, number>();
  private latest: NodeEvent<'RequestReceived'> | undefined;
  private lastFill: Pick<NodeEvent, 'node' | 'at'> | undefined;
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
    if (event.kind === 'LabOpened') this.endSession();
    else if (event.kind === 'RequestReceived') this.receive(event);
    else if (event.kind === 'MessageLost') this.loseMessage(event);
    else if ('request' in event && event.request !== undefined) {
      const request =
        this.open.get(event.request) ?? this.followed.find((each) => each.received.request === event.request);
      if (request === undefined) return;
      this.track(request, event);
      if (event.kind === 'RequestAnswered') this.answer(request, event);
      else if (request.opening !== undefined) this.narrate(request, event);
      else if (event.kind === 'VersionMinted' && isFillWrite(request.received)) this.announceFilling(event);
    }
  }

  /** Gives the rest of a followed request all its beats, because another beat is about to refer to it. */
  narrateInFull(id: RequestId | undefined): void {
    const request = this.followed.find(({ received }) => received.request === id);
    if (request !== undefined) markUnusual(request);
  }

  private endSession(): void {
    for (const request of this.followed.splice(0)) {
      if (request.isAnswered || request.received.op === 'get') continue;
      const statement = { kind: 'write-interrupted', ...operationOf(request, this.facts) } as const;
      this.list.add(draftOf(request, { statement, tone: 'waiting', nodes: [] }));
    }

    this.open.clear();
    this.messages.clear(); // a new session uses the same message ids again
  }

  private receive(received: NodeEvent<'RequestReceived'>): void {
    const { key } = received;
    if (this.open.has(received.request)) return;
    const isInBatch = this.latest?.at === received.at && this.latest.key !== key;
    if (!isFillWrite(received)) this.lastFill = undefined;
    const isFollowed =
      !isSampleRequest(received) &&
      this.followed.filter(({ isAnswered }) => !isAnswered).length <= MAX_FOLLOWED &&
      ((this.open.size < MAX_FOLLOWED && !isInBatch) || this.list.isSelected(key));
    const isFamiliar = (this.timesSeen.get(kindOf(received)) ?? 0) >= TIMES_IN_FULL && this.facts.isHealthy;
    const request: StoryRequest = {
      received,
      opening: undefined,
      detail: isFamiliar ? 'brief' : 'full',
      isRoutine: true,
      forwarding: undefined,
      coordinator: undefined,
      needed: 0,
      targets: [],
      replacements: new Set(),
      responders: [],
      coordinations: [],
      returned: new Map(),
      hasRaced: false,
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
    const wasStalled = nodes.length > 0 && this.facts.stalledAt.has(received.request);
    const statement = { kind: 'request-sent', ...operationOf(request, this.facts), via: nodes[0], wasStalled } as const;
    request.opening = this.list.add(draftOf(request, { statement, nodes }));
  }

  /** The writes of one press of the button follow each other closely, and share one beat. */
  private announceFilling({ node, at }: NodeEvent): void {
    const maxGapUs = 2000 * (this.facts.settings?.replicaTimeoutMs ?? 0);
    const continues = this.lastFill?.node === node && at - this.lastFill.at <= maxGapUs;
    this.lastFill = { node, at };
    if (!continues) this.list.add({ statement: { kind: 'memtable-filling', node }, topic: 'storage', nodes: [node] });
  }

  /** Records what the response's beat needs, for summarised requests too. */
  private track(request: StoryRequest, event: NodeEvent): void {
    if (event.kind === 'CoordinationStarted') {
      request.coordinations.push({ node: event.node, acknowledged: new Set() });
      request.coordinator = event.node;
      request.needed = event.needed;
      request.counted = 0;
      request.targets.push(...event.targets);
      // The quorum of an earlier coordinator stands, although its report is still on its way.
      request.isDecided ||= request.write !== undefined && request.responders.length >= event.needed;
      if (!request.isDecided) request.responders = [];
    } else if (event.kind === 'StorePhaseStarted') {
      request.responders = [...event.held];
      request.counted = event.held.length;
    } else if (event.kind === 'ReplicaAnswered') {
      // During a ring change, a new owner can respond a second time, as a fallback.
      const { replica } = event;
      const { responders, coordinations } = request;
      if (!request.isDecided && !responders.includes(replica)) responders.push(replica);
      if (event.found === undefined)
        coordinations.findLast(({ node }) => node === event.node)?.acknowledged.add(replica);
    } else if (event.kind === 'RequestAnswered') {
      request.responders = decidingResponders(request, event);
      request.isDecided = true;
    } else if (
      (event.kind === 'ReplicaTimedOut' || event.kind === 'ReplicaRefused') &&
      event.replacement !== undefined
    ) {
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
      const id = versionId(each);
      const version = facts.view.versions.get(key)?.versions.get(id);
      const named = version === undefined ? { id, digest: undefined, text: id } : facts.name(key, version);
      return { ...named, clock: version?.clock };
    });

    return {
      created: { kind: 'version-created', node, version: facts.name(key, { dot, value }), clock, replaced: old },
      labelled: facts.labelled(key, { dot, value }),
      keeps: winner && facts.name(key, winner),
    };
  }

  private narrate(request: StoryRequest, event: NodeEvent): void {
    const { node } = event;
    if (!request.isAnswered && !this.facts.isHealthy && request.detail === 'brief') markUnusual(request); // a fault came

    switch (event.kind) {
      case 'RequestForwarded':
        this.forward(request, event);
        return;

      case 'VersionMinted': {
        const { write } = request;
        if (write === undefined) return;
        const discards =
          this.facts.settings?.conflicts === 'last-write-wins' &&
          overwrittenDots(event).length === 0 &&
          event.replaced.some((dot) => !covers(event.context, dot));
        const reason = request.isClockGiven ? undefined : explainReplacement(request, event, this.facts);
        const isUnread = reason !== undefined && reason.seenIn !== 'get' && !reason.isOwn;
        if (discards || isUnread || write.keeps !== undefined) markUnusual(request);
        if (reason !== undefined) this.list.add(draftOf(request, { statement: reason, nodes: [node] }));

        const statement = this.sending(request, 'ReplicatePut', node, []);
        this.step(request, { statement, nodes: [node], details: [write.created] });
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
        const { asked, accepted: hasAccepted = false, afterUs, next } = event;
        this.setback(request, { kind: 'coordinator-silent', node, asked, hasAccepted, afterUs, next }, [node, asked]);
        return;
      }

      case 'RequestQueued': {
        if (request.isDecided) return;
        const statement = { kind: 'request-queued', node, waitUs: event.waitUs } as const;
        this.step(request, { statement, tone: 'waiting', nodes: [node] });
        return;
      }

      case 'ReplicaRefused': {
        const { replica, because, replacement: next } = event;
        this.setback(request, { kind: 'replica-rejected', node, replica, because, next }, [node, replica]);
        return;
      }
      case 'ReadRefused':
      case 'RequestOutdated': {
        const { replica } = event;
        const because = event.kind === 'ReadRefused' ? 'rebuilding' : 'newer-ring';
        this.setback(request, { kind: 'replica-rejected', node, replica, because, next: undefined }, [node, replica]);
        return;
      }
      default:
    }
  }

  /** Forwarding is routine, but the first forwarded writes are narrated in full even after many others. */
  private forward(request: StoryRequest, { node, to, key, request: id }: NodeEvent<'RequestForwarded'>): void {
    const isRetry = (beat: Beat) =>
      beat.request === id && (beat.kind === 'timed-out' || beat.kind === 'replica-rejected');
    if (this.list.current(isRetry) !== undefined) return; // that beat names the next coordinator
    if (this.list.mention('forwarding') <= TIMES_IN_FULL) request.detail = 'full';

    const { view } = this.facts;
    const replicas = view.ring.change === undefined ? homeReplicasOf(view, key) : [];
    const isNoReplica = replicas.includes(to) && !replicas.includes(node);
    const statement = { kind: 'request-forwarded', node, to, isNoReplica } as const;
    request.forwarding = this.list.add(draftOf(request, { statement, nodes: [node, to] }));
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
    const statement = this.sending(request, type, node, nodes.slice(1));
    this.list.extend(earlier, draftOf(request, { statement, nodes }));
  }

  /** In `cp`, a coordinator also replicates the newest version for a read, or for a write that it rejects. */
  private sending(
    request: StoryRequest,
    type: 'ReadReplica' | 'ReplicatePut',
    node: NodeId,
    to: readonly NodeId[],
  ): Statement {
    const { write, needed, counted, received } = request;
    if (type === 'ReadReplica') return { kind: 'read-sent', node, to, key: this.facts.keyName(received.key) };
    if (write === undefined) {
      const hasMajority = counted >= needed;
      const isAlsoLocal = request.targets.some((each) => each.node === node) && !request.responders.includes(node);
      return { kind: 'newest-sent', node, to, key: this.facts.keyName(received.key), hasMajority, isAlsoLocal };
    }

    const { created, keeps } = write;
    const { settings, isFullyTraced } = this.facts;
    const isUncertain = settings?.conflicts === 'last-write-wins' && !isFullyTraced && created.replaced.length === 0;
    return {
      kind: 'write-stored',
      node,
      value: write.labelled,
      keeps,
      isUncertain,
      to,
      quorum: quorumOf(request.received, needed),
    };
  }

  private recordRead(request: StoryRequest, node: NodeId): void {
    const { returned, readFromHint, statuses } = request;
    const { key, at } = request.received;
    const { view, isFullyTraced } = this.facts;
    if (!isFullyTraced || returned.has(node)) return;

    request.hasRaced ||= (view.versions.get(key)?.holders.get(node)?.since ?? at) > at;
    const { holds, lacks, status } = responseStatus(view, key, node);
    const versions = holds.flatMap((id) => view.versions.get(key)?.versions.get(id) ?? []);
    if (versions.length === 0) return;

    returned.set(node, this.facts.names(key, versions));
    statuses.set(node, status === 'sibling' && lacks.length === 0 ? 'current' : status);
    if (this.facts.stored(node, key) === undefined) readFromHint.add(node);
  }

  private countResponse(request: StoryRequest, event: NodeEvent<'ReplicaAnswered'>): void {
    const { node, replica, answered, needed, found } = event;
    const { all = false } = request.received;
    const count = countOfResponse(event, request.counted, all);
    request.counted = answered;
    if (replica === node && found !== undefined) this.recordRead(request, node);
    if (request.isDecided || (answered > needed && !all) || (replica === node && found === undefined)) return;
    const nodes = [...new Set([replica, node])];
    const dc = this.facts.view.nodes.get(replica)?.dc;
    const surplus = count === 'counted' ? undefined : surplusOf(request, replica);
    const response = { node, replica, dc, answered, needed, surplus };
    if (found === undefined) {
      this.step(request, { statement: { kind: 'write-acknowledged', ...response }, tone: 'success', nodes });
      return;
    }

    const versions = found ? request.returned.get(replica) : [];
    const isHint = request.readFromHint.has(replica);
    this.step(request, {
      statement: { kind: 'read-answered', ...response, versions, isHint, waitsForAll: all },
      nodes,
    });
  }

  private skip(request: StoryRequest, { node, skipped, standIn }: NodeEvent<'NodeSkipped'>): void {
    this.listNodes(request, 'node-skipped', node, [skipped, standIn], (silent, fallbacks) => ({
      kind: 'node-skipped',
      node,
      skipped: silent,
      fallbacks,
    }));
  }

  private timeOut(request: StoryRequest, { node, replica, replacement, afterUs }: NodeEvent<'ReplicaTimedOut'>): void {
    const { view } = this.facts;
    if (view.ring.discarding.has(replica) && !isDown(view, replica)) return; // it may have responded, and been ignored

    const isFallback = request.targets.some((target) => target.node === replica && target.standsInFor !== undefined);
    const obstacle = replacement && obstacleBetween(view, node, replacement);
    const isFutile = obstacle === 'down' || obstacle === 'cut';
    // After the user has moved on to another request, only a write's hint is worth a beat.
    const isOver = request.isAnswered && this.followed.at(-1) !== request;
    if (isOver && (isFutile || replacement === undefined || request.received.op === 'get')) return;
    if (isFallback && isFutile) return; // of a series of unreachable fallbacks, only the first and the last are narrated
    this.listNodes(request, 'timed-out', node, [replica, replacement], (silent, fallbacks) => {
      const next = this.afterTimeout(request, fallbacks.length > 0, isOver);
      const wereUnreachable =
        this.facts.isHealthy && silent.every((each) => each !== node && wasUnreachable(request, each, this.facts));
      const owners = silent.map((each) => ownerOf(request, each));
      const areFallbacks = owners.every((owner) => !silent.includes(owner));
      return {
        kind: 'timed-out',
        node,
        silent,
        owners: areFallbacks ? owners : [],
        wereUnreachable,
        afterUs,
        fallbacks,
        next,
      };
    });
  }

  private afterTimeout(
    { received: { op, request } }: StoryRequest,
    hasFallback: boolean,
    isOver: boolean,
  ): AfterTimeout {
    const { consistency = 'ap', hintedHandoff = true } = this.facts.settings ?? {};
    const hasResult = this.facts.view.requests.recent.get(request)?.outcome === 'ok';
    if (!hasFallback && hasResult && op === 'get') return 'read-done';
    if (consistency !== 'ap') return consistency;
    if (!hintedHandoff) return 'no-handoff';
    if (!hasFallback) return 'no-fallback';
    if (op === 'get') return 'read';
    if (isOver) return 'earlier-write';
    return hasResult ? 'write-done' : 'hint';
  }

  /** Adds an unresponsive replica and its fallback to the request's beat of this kind at this instant. */
  private listNodes(
    request: StoryRequest,
    kind: Beat['kind'],
    coordinator: NodeId,
    pair: readonly [NodeId, NodeId | undefined],
    statementOf: (silent: readonly NodeId[], fallbacks: readonly NodeId[]) => Statement,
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
    const draft = draftOf(request, { statement: statementOf(silent, fallbacks), tone: 'waiting', nodes });
    this.listed = { beat: this.list.extend(earlier, draft), pairs };
  }

  private loseMessage({ id, from, to, type, because, at }: NodeEvent<'MessageLost'>): void {
    const request = this.messages.get(id);
    // The picture does not explain these losses, so they are narrated even after another.
    const hasRestarted = because === 'dead' && !isDown(this.facts.view, to);
    const isHidden = (type === 'AcknowledgePut' || hasRestarted) && request?.isDecided === false;
    if (request === undefined || because === 'hand' || ((request.lostAt ?? at) !== at && !isHidden)) return;
    if (request.isAnswered && this.followed.at(-1) !== request) return; // it would seem to belong to the next request
    request.lostAt = at;
    markUnusual(request);
    const wasCut = because === 'cut';
    const earlier = this.list.current(
      ({ statement: said, request: about }) =>
        said.kind === 'message-lost' && said.from === from && said.type === type && about === request.received.request,
    );
    if (
      earlier !== undefined &&
      !(wasCut && earlier.nodes.slice(1).every((node) => isCut(this.facts.view, from, node)))
    )
      return;
    const targets = [...new Set([...(earlier?.nodes.slice(1) ?? []), to])];
    const isLastWriteWins = this.facts.settings?.conflicts === 'last-write-wins';
    const cause = hasRestarted ? 'restarted' : because;
    const statement = { kind: 'message-lost', from, to: targets, type, because: cause, isLastWriteWins } as const;
    this.list.extend(earlier, draftOf(request, { statement, tone: 'failure', nodes: [from, ...targets] }));
  }

  private answer(request: StoryRequest, event: NodeEvent<'RequestAnswered'>): void {
    const { received, write, opening } = request;
    if (request.isAnswered || (event.node !== received.node && event.node !== LAB)) return;
    request.isAnswered = true;
    request.isClosed ||= event.node === LAB || request.coordinator === undefined;
    this.open.delete(received.request);
    if (opening === undefined) {
      const hasFailed = event.outcome !== 'ok';
      if (hasFailed || !isSampleRequest(received)) this.list.summarise('requests', 'request', hasFailed);
      else if (isMerkleSample(received) && received.op === 'put') this.list.summarise('samples', 'request');
      return;
    }
    const [response, ...causes] = describeResponse(request, event, this.facts);
    if (response.tone !== 'success' || causes.length > 0) markUnusual(request);
    if (request.isRoutine) this.timesSeen.set(kindOf(received), (this.timesSeen.get(kindOf(received)) ?? 0) + 1);
    const details = request.isClockGiven || write === undefined ? [] : [write.created];
    if (request.detail === 'brief') {
      const replaced = [opening, ...(request.forwarding ? [request.forwarding] : [])];
      for (const beat of replaced) this.list.remove(beat);
      this.list.add(
        draftOf(request, { ...describeRoutineRequest(request, event, this.facts), details }),
        replaced.flatMap(({ events }) => events),
      );
      return;
    }
    // The reply that completes the quorum is part of the response's beat, unless it brought a different value.
    const isUnanimous = new Set(responseTexts(request)).size === 1;
    const last = this.list.current(
      ({ kind, request }) =>
        request === received.request && (kind === 'write-acknowledged' || (kind === 'read-answered' && isUnanimous)),
    );
    this.list.extend(last, draftOf(request, { ...response, details }));
    for (const cause of causes) {
      const isBlind = cause.statement.kind === 'siblings-explained' && cause.statement.isBlind;
      const isRepeat = isBlind && this.list.mention(`blind ${received.client} ${received.key}`) > TIMES_IN_FULL;
      if (!isRepeat) this.list.add(draftOf(request, cause));
      else if (received.op !== 'get' && !received.context?.length) this.list.summarise('blind-writes', 'request');
    }
  }

  private step(request: StoryRequest, sentence: Sentence): void {
    if (request.detail === 'full') this.list.add(draftOf(request, sentence));
  }

  private setback(request: StoryRequest, statement: Statement, nodes: readonly NodeId[]): void {
    markUnusual(request);
    this.step(request, { statement, tone: 'waiting', nodes });
  }
}

function surplusOf(request: StoryRequest, replica: NodeId): Surplus {
  const { level, homeLevel } = quorumOf(request.received, request.needed);
  if (homeLevel && request.targets.some(({ node, standsInFor }) => node === replica && standsInFor !== undefined))
    return 'fallback';
  if (!request.targets.some(({ node }) => node === replica)) return 'other'; // it is about to own the key
  if (!homeLevel && level === 'each_quorum') return 'has-majority';
  return !homeLevel && level === 'local_quorum' ? 'remote' : 'other';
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

/** Returns the replica that a node stands in for, also through earlier fallbacks. A replica is its own. */
function ownerOf({ targets }: StoryRequest, node: NodeId): NodeId {
  return targets.reduceRight((owner, target) => (target.node === owner ? (target.standsInFor ?? owner) : owner), node);
}
