// Turns trace events into the arrows, notes and spans of a sequence diagram, with their labels.

import { labTime, type MessageId, nodeId, type RequestId } from '#base/ids.ts';
import { type EventOf, LAB, type LabEvent, type MessageKind, type StoreCause } from '#simulator/trace/events/event.ts';
import { returnedValues, returnedVersions } from '#simulator/trace/events/response-values.ts';
import { countOfResponse } from '#simulator/trace/facts/quorum-count.ts';
import { SessionOpening } from '#simulator/trace/facts/session-opening.ts';
import type { Downtime } from '#simulator/trace/log/fault-history.ts';
import type { Held, StoryEvent } from '#simulator/trace/log/story-events.ts';
import { isRequestMessage } from '#simulator/trace/projections/exchanges.ts';
import { MESSAGE_NAMES } from '#simulator/trace/text/message-names.ts';
import { OUTCOME_WORDS } from '#simulator/trace/text/outcome-words.ts';
import type { FactView, RequestView } from '#simulator/trace/views/views.ts';
import { durationText } from '../../format/numbers';
import { quorumName, verdictOf } from '../../selectors/request-summary';
import { type Arrow, clientLane, type Item, isOutage, type Moment, type Note, type Span, type Tone } from './sequence';
import { ValueLabels } from './value-labels';

/** The messages and trace indexes that the story's beats refer to. Other background work is left out. */
export interface Cited {
  readonly messages: ReadonlySet<MessageId>;
  readonly events: ReadonlySet<number>;
}

type Label = Pick<Arrow, 'text' | 'tone' | 'quoted' | 'brief'>;

const FIXED_LABELS: Partial<Readonly<Record<MessageKind, Label>>> = {
  CoordinateWrite: { text: 'forward', tone: 'request' },
  ReadReplica: { text: 'read', tone: 'request' },
  AcknowledgePut: { text: 'ack', tone: 'ok' },
  AcknowledgeHint: { text: 'ack', tone: 'ok' },
  DeliverHint: { text: 'deliver the hint', tone: 'request' },
  RepairReplica: { text: 'read repair', tone: 'request' },
  ExchangeCopies: { text: 'anti-entropy', tone: 'request' },
  ReturnCopies: { text: 'anti-entropy', tone: 'request' },
  AskSuspicion: { text: 'confirm suspicion?', tone: 'warn' },
};
const LOSSES = { loss: 'lost', cut: 'lost: link cut', dead: 'lost', hand: 'dropped' };
/** Messages that name no key, and why their receiver then stores a version. */
const BULK_CAUSES: Partial<Readonly<Record<MessageKind, StoreCause>>> = {
  ExchangeCopies: 'anti-entropy',
  ReturnCopies: 'anti-entropy',
  SendRange: 'streamed',
  SendCopies: 'rebuilt',
};
const MAX_NAMED_LINKS = 3;

const outageKind = ({ why }: Downtime) => (why === 'paused' ? why : 'down');

export function itemsOf(events: readonly StoryEvent[], view: FactView, cited: Cited): readonly Item[] {
  const builder = new ItemBuilder(view, new ValueLabels(view), cited);
  for (const each of events) builder.apply(each);
  return builder.finish();
}

class ItemBuilder {
  private readonly items: Item[] = [];
  /** Items that are shown only if a later event proves them relevant. */
  private readonly hidden = new Set<Item>();
  /** What each node last responded to a read, by `node request`. */
  private readonly responses = new Map<string, Held>();
  private readonly inFlight = new Map<MessageId, Arrow>();
  /** Unfinished spans, by `kind lane`; disk accesses and waits add the request, and waits also the awaited node. */
  private readonly open = new Map<string, Span>();
  /** The last message that each node received. */
  private readonly received = new Map<string, Arrow>();
  /** The last bulk transfer that each node received, by `node cause`. */
  private readonly transfers = new Map<string, Arrow>();
  /** The request behind a write or read repair that a node is storing, by `node cause`. */
  private readonly storing = new Map<string, RequestId | undefined>();
  /** The sender, receiver and key of each hint delivery, and the first of the attempts that were lost in a row. */
  private readonly hintLinks = new Map<Arrow, string>();
  private readonly lostHints = new Map<string, { readonly arrow: Arrow; count: number }>();
  private readonly lastNotes = new Map<string, Note>();
  /** The coordinator's latest count of each request's responses. */
  private readonly counted = new Map<RequestId, number>();
  private readonly answered = new Set<RequestId>();
  /** The coordinators that have reported a forwarded write's outcome, as `node request`. */
  private readonly reported = new Set<string>();
  private links: { readonly banner: Item; readonly names: Set<string> } | undefined;
  /** The stopped nodes, once each has its span. */
  private drawn: StoryEvent['stopped'] | undefined;
  private readonly opening = new SessionOpening();
  private now: Moment = { at: labTime(0), index: 0, gossip: 0 };

  constructor(
    private readonly facts: FactView,
    private readonly labels: ValueLabels,
    private readonly cited: Cited,
  ) {}

  apply({ event, index, gossip, held, stopped }: StoryEvent): void {
    this.now = { at: event.at, index, gossip };
    const isRestated = this.opening.includes(event);
    this.drawOutages(event, stopped);
    if (held !== undefined && 'request' in event) this.responses.set(`${event.node} ${event.request}`, held);
    if (event.kind === 'MessageSent') this.onSent(event, event.node);
    else if (event.kind === 'MessageCopied') this.onSent(event, event.from);
    else if (event.kind === 'MessageDelivered' || event.kind === 'MessageLost') this.onArrival(event);
    else if (event.kind === 'MessageRetimed') {
      const arrow = this.inFlight.get(event.id);
      if (arrow !== undefined) arrow.end = { ...arrow.end, at: event.due };
    } else if (event.kind === 'RequestStalled') {
      if (event.because === 'paused') this.note(event.via, `a ${event.op} is waiting`, 'warn');
    } else if ('request' in event) {
      const request = this.facts.requests.recent.get(event.request);
      if (request !== undefined) this.onRequestEvent(event, request);
    } else if ('key' in event) this.onKeyEvent(event, held);
    else this.onClusterEvent(event, isRestated);
  }

  finish(): readonly Item[] {
    return this.items.filter((item) => !this.hidden.has(item));
  }

  private drawOutages(event: LabEvent, stopped: StoryEvent['stopped']): void {
    if (stopped === this.drawn) return;
    const { kind } = event;
    for (const [id, span] of this.open) {
      const downtime = stopped.get(nodeId(span.lane));
      if (!isOutage(span) || (downtime !== undefined && outageKind(downtime) === span.kind)) continue;
      this.close(id);
      if (kind === 'NodeStarted' && span.kind === 'down') this.note(span.lane, 'restarts', 'plain');
      if (kind === 'NodeResumed') this.note(span.lane, 'resumes', 'plain');
    }
    // A node also counts as down in the instant before its first start, which is not drawn.
    const subject =
      kind === 'NodeKilled' || kind === 'NodeCrashed' || kind === 'NodePaused' ? event.subject : undefined;
    const outages = [...stopped.values()].filter(({ node, from }) => from < event.at || node === subject);
    for (const outage of outages) this.begin(outageKind(outage), outage.node, outageKind(outage));
    this.drawn = outages.length === stopped.size ? stopped : undefined;
  }

  private onSent(event: EventOf<'MessageSent' | 'MessageCopied'>, from: string): void {
    const { id, to, type, due } = event;
    const request = event.request && this.facts.requests.recent.get(event.request);
    if (event.request !== undefined && request === undefined) return;
    const label = this.labelOf(event, from, request);
    const arrow: Arrow = {
      ...{ kind: 'arrow', id, from, to, ...label, state: 'in-flight', start: this.now },
      text: event.copyOf === undefined ? label.text : `${label.text} (duplicate)`,
      request: type === 'RepairReplica' ? this.storing.get(`${to} read-repair`) : event.request,
      end: { ...this.now, at: due, index: Number.POSITIVE_INFINITY },
    };
    const isBackground = event.request === undefined && event.key === undefined && !this.cited.messages.has(id);
    // The coordinator confirms a forwarded write, and reports again after the last replica has responded.
    const isBookkeeping = type === 'AcceptWrite' || (type === 'ReportWrite' && this.hasReported(arrow));
    const isRetry = type === 'DeliverHint' && this.lostHints.has(`${from} ${to} ${event.key}`);
    this.add(arrow, !isBackground && !isBookkeeping && !isRetry);
    if (type === 'DeliverHint') this.hintLinks.set(arrow, `${from} ${to} ${event.key}`);
    this.inFlight.set(id, arrow);
    if (request === undefined || event.copyOf !== undefined) return;
    if (!isRequestMessage(type)) this.close(`disk ${from} ${request.request}`);
    else this.begin('wait', from, 'waiting', { request: request.request, peer: to });
  }

  private hasReported({ request, from }: Arrow): boolean {
    const id = `${from} ${request}`;
    const hasReported = this.reported.has(id);
    this.reported.add(id);
    return hasReported;
  }

  private labelOf({ type, to }: { type: MessageKind; to: string }, from: string, request?: RequestView): Label {
    const fixed = FIXED_LABELS[type];
    if (fixed !== undefined) return fixed;
    if (type.startsWith('Refuse')) return { text: MESSAGE_NAMES[type], tone: 'bad' };
    if (type === 'ReplicatePut' && request !== undefined) {
      const owner = request.replicas.find(({ node }) => node === to)?.standsInFor;
      if (owner !== undefined) return { text: `hint for ${owner}`, tone: 'request' };
      if (request.op === 'get') return { text: 'write back', tone: 'request' };
      return { ...this.labels.quote(request.key, [request], 'store '), tone: 'request', brief: 'store' };
    }
    if (type === 'ReturnReplica' && request !== undefined) return this.readLabel(from, request);
    return { text: MESSAGE_NAMES[type], tone: type.startsWith('Acknowledge') ? 'ok' : 'plain' };
  }

  private readLabel(node: string, { key, request }: RequestView, found?: boolean): Label {
    const held = this.responses.get(`${node} ${request}`);
    if (found === false) return { text: 'not found', tone: held?.status === 'stale' ? 'warn' : 'plain' };
    if (held === undefined || held.versions.length === 0) return { text: 'response', tone: 'plain' };
    return this.heldLabel(key, held.versions, held.status);
  }

  private heldLabel(
    key: string,
    values: Parameters<ValueLabels['quote']>[1],
    status?: Held['status'],
    how = '',
  ): Label {
    const label = this.labels.quote(
      key,
      values,
      `${how}${status === 'stale' ? 'stale ' : ''}`,
      status === 'losing' ? ', which will lose' : '',
    );
    return { ...label, tone: status === 'stale' || status === 'losing' ? 'warn' : 'ok' };
  }

  private onArrival(event: EventOf<'MessageDelivered' | 'MessageLost'>): void {
    const arrow = this.inFlight.get(event.id);
    if (arrow === undefined) return;
    this.inFlight.delete(event.id);
    arrow.end = this.now;
    const { from, to, request } = arrow;
    if (event.type === 'DeliverHint') this.countHintAttempt(arrow, event.kind === 'MessageLost');
    if (event.kind === 'MessageLost') {
      arrow.state = 'lost';
      arrow.loss = {
        text: LOSSES[event.because],
        isAtReceiver: event.because === 'dead',
        isCut: event.because === 'cut',
      };
      const wait = this.open.get(`wait ${from} ${request} ${to}`) ?? this.open.get(`wait ${to} ${request} ${from}`);
      if (wait !== undefined && !this.hidden.has(arrow)) this.hidden.delete(wait);
      return;
    }
    arrow.state = 'delivered';
    this.received.set(to, arrow);
    const cause = BULK_CAUSES[event.type];
    if (cause !== undefined) this.transfers.set(`${to} ${cause}`, arrow);
    if (event.type === 'ReplicatePut') this.storing.set(`${to} replicated`, request);
    if (event.type === 'AcceptWrite' || event.type === 'ReportWrite') this.close(`wait ${to} ${request} ${from}`);
    if (event.type === 'ReplicatePut') this.begin('disk', to, 'disk write', { request });
    if (event.type === 'ReadReplica') this.begin('disk', to, 'disk read', { request });
  }

  /** A hint is sent again and again while its owner is unreachable. The lost attempts share one arrow. */
  private countHintAttempt(arrow: Arrow, isLost: boolean): void {
    const link = this.hintLinks.get(arrow) ?? '';
    const first = this.lostHints.get(link);
    if (!isLost) {
      this.hidden.delete(arrow);
      this.lostHints.delete(link);
    } else if (first === undefined) this.lostHints.set(link, { arrow, count: 1 });
    else if (first.arrow.loss !== undefined)
      first.arrow.loss = { ...first.arrow.loss, text: `lost ${++first.count} times` };
  }

  private onRequestEvent(event: LabEvent, view: RequestView): void {
    const { request, op, key } = view;
    const { node } = event;
    switch (event.kind) {
      case 'RequestReceived': {
        const text = `${op} ${this.labels.keyText(key)}`;
        const label = op === 'put' ? this.labels.quote(key, [view], `${text} = `) : { text };
        this.addClientMessage(view, { ...label, tone: 'request' }, clientLane(view.client), view.via);
        break;
      }

      case 'CoordinationStarted':
        this.storing.set(`${node} coordinated`, request);
        this.counted.delete(request);
        if (event.targets.some((target) => target.node === node))
          this.begin('disk', node, op === 'get' ? 'disk read' : 'disk write', { request });
        break;
      case 'StorePhaseStarted':
        this.counted.set(request, event.held.length);
        break;
      case 'ReplicaAnswered':
        this.onReplicaAnswered(event, view);
        break;

      case 'ReplicaTimedOut':
      case 'CoordinatorSilent': {
        const silent = event.kind === 'ReplicaTimedOut' ? event.replica : event.asked;
        const wait = this.close(`wait ${node} ${request} ${silent}`);
        if (wait !== undefined) this.hidden.delete(wait);
        const waitedMs = event.afterUs / 1000;
        this.note(node, `${silent} timed out: ${durationText(waitedMs)}`, 'warn', request).waitedMs = waitedMs;
        break;
      }
      case 'ReplicaRefused':
      case 'ReadRefused':
      case 'RequestOutdated':
        this.close(`wait ${node} ${request} ${event.replica}`);
        if (event.replica === node) this.note(node, 'rejects the request', 'bad', request);
        break;
      case 'NodeSkipped':
        this.note(
          node,
          `skips ${event.skipped}: ${event.because === 'down' ? 'marked down' : event.because}`,
          'warn',
          request,
        );
        break;
      case 'RequestRefused':
        this.note(node, `reaches ${event.reached.length}, needs ${event.needed}`, 'bad', request);
        break;

      case 'ReadRepairSent':
        this.storing.set(`${event.to} read-repair`, request);
        break;
      case 'RequestAnswered':
        // Only the entry node's response reaches the client. If that node died, the lab responds in its place.
        if ((node !== LAB && node !== view.via) || this.answered.has(request)) break;
        this.answered.add(request);
        this.addClientMessage(view, responseLabel(view, event.at, this.labels), node, clientLane(view.client));
        break;
      case 'RequestClosed':
        this.closeAll(({ lane, request: own }) => lane === node && own === request);
        break;
      default:
    }
  }

  private onReplicaAnswered(event: EventOf<'ReplicaAnswered'>, view: RequestView): void {
    const { node, replica, answered, needed, found } = event;
    const { request } = view;
    this.close(replica === node ? `disk ${node} ${request}` : `wait ${node} ${request} ${replica}`);
    const read = found === undefined ? undefined : this.readLabel(replica, view, found);
    let response: Arrow | Note | undefined = this.received.get(node);
    if (replica === node) {
      const stored = this.lastNotes.get(node);
      const isStored = read === undefined && stored?.request === request && stored.tone === 'ok';
      response = isStored ? stored : this.note(node, read ?? 'ack', read?.tone ?? 'ok', request);
    } else if (found === false && response !== undefined) Object.assign(response, read);

    const count = countOfResponse(event, this.counted.get(request) ?? 0, view.all);
    this.counted.set(request, answered);
    if (view.all) return; // it has no quorum to reach

    const countTexts = { counted: `${answered} of ${needed}`, surplus: 'not counted', late: 'late' };
    if (response?.request === request) response.text += ` · ${countTexts[count]}`;
    if (count === 'late' || answered < needed) return;

    const text = `${quorumName(view)} = ${needed} reached`;
    this.add({ kind: 'quorum', lane: node, text, tone: 'ok', request, start: this.now });
  }

  private addClientMessage({ request, client }: RequestView, label: Label, from: string, to: string): void {
    const { now } = this;
    if (from === LAB || to === LAB) this.note(clientLane(client), label, label.tone, request);
    else
      this.add({ kind: 'arrow', id: undefined, from, to, ...label, request, start: now, end: now, state: 'delivered' });
  }

  private onKeyEvent(event: LabEvent, held: Held | undefined): void {
    const { node } = event;
    switch (event.kind) {
      case 'VersionStored': {
        const transfer = this.transfers.get(`${node} ${event.cause}`);
        if (transfer !== undefined) this.hidden.delete(transfer);
        const request = this.storing.get(`${node} ${event.cause}`);
        const isLocalRepair =
          event.cause === 'read-repair' && request && this.facts.requests.recent.get(request)?.coordinator === node;
        const how = event.cause === 'recovered' ? 'recovers ' : isLocalRepair ? 'read repair: ' : '';
        const label = this.heldLabel(event.key, event.siblings, held?.status, how);
        this.note(node, label, label.tone, request);
        break;
      }
      case 'HintStored': {
        const label = this.labels.quote(event.key, event.siblings, 'hint ', ` for ${event.owner}`);
        const note = this.note(node, label, 'warn', this.storing.get(`${node} replicated`));
        note.brief = this.labels.quote(event.key, event.siblings, 'hint ').text; // its arrow names the owner
        break;
      }
      case 'HintDeleted':
        this.note(node, 'deletes the hint', 'plain');
        break;
      case 'HintExpired':
        this.note(node, 'the hint expires', 'warn');
        break;
      case 'HintLost':
        this.note(node, 'the hint is lost', 'bad');
        break;
      case 'WriteOverruled':
        this.note(node, 'last write wins', 'warn', this.storing.get(`${node} replicated`));
        break;
      case 'TombstoneReaped':
        this.note(node, 'purges the tombstone', 'plain');
        break;
      default:
    }
  }

  private onClusterEvent(event: LabEvent, isRestated: boolean): void {
    switch (event.kind) {
      case 'LabOpened':
        this.add({ kind: 'banner', text: 'page reloaded', tone: 'plain', start: this.now });
        break;
      case 'NodeKilled':
      case 'NodeCrashed':
        this.closeAll(({ lane, kind }) => lane === event.subject && kind !== 'down');
        this.note(event.subject, 'crashes', 'bad');
        break;
      case 'NodeStarted':
        this.lostHints.clear(); // the next attempt is news
        break;
      case 'NodePaused':
        if (!isRestated) this.note(event.subject, 'pauses', 'warn');
        break;
      case 'NodeAdded':
        if (!isRestated) this.note(event.subject, 'joins', 'plain');
        break;
      case 'NodeLeft':
        if (!isRestated) this.note(event.subject, 'leaves', 'plain');
        break;
      case 'DiskWiped':
        this.note(event.subject, 'disk wiped', 'bad');
        break;
      case 'NodeSuspected':
        if (this.cited.events.has(this.now.index)) this.note(event.node, `suspects ${event.of}`, 'warn');
        break;
      case 'NodeDeclaredDown':
        if (this.cited.events.has(this.now.index)) this.note(event.node, `marks ${event.of} down`, 'bad');
        break;
      case 'LinkCut':
      case 'LinkHealed':
        this.lostHints.clear();
        this.onLinkChange(event, isRestated);
        break;
      default:
    }
  }

  /** Links that change at the same time share one banner. */
  private onLinkChange({ kind, from, to, at }: EventOf<'LinkCut' | 'LinkHealed'>, isRestated: boolean): void {
    const cut = isRestated ? 'still cut' : 'cut';
    const [verb, tone] = kind === 'LinkCut' ? ([cut, 'bad'] as const) : (['healed', 'ok'] as const);
    if (
      this.links?.banner !== this.items.at(-1) ||
      this.links?.banner.start.at !== at ||
      this.links.banner.tone !== tone
    )
      this.links = { banner: this.add({ kind: 'banner', text: '', tone, start: this.now }), names: new Set() };
    const { banner, names } = this.links;
    if (!names.has(`${to}–${from}`)) names.add(`${from}–${to}`);
    const noun = names.size === 1 ? 'link' : 'links';
    banner.text =
      names.size > MAX_NAMED_LINKS ? `${names.size} links ${verb}` : `${noun} ${verb}: ${[...names].join(', ')}`;
  }

  private add<Added extends Item>(item: Added, isShown = true): Added {
    this.items.push(item);
    if (!isShown) this.hidden.add(item);
    return item;
  }

  private note(lane: string, words: string | Omit<Label, 'tone'>, tone: Tone, request?: RequestId): Note {
    const label = typeof words === 'string' ? { text: words } : words;
    const note = this.add<Note>({ kind: 'note', lane, ...label, tone, request, start: this.now });
    this.lastNotes.set(lane, note);
    return note;
  }

  /** A wait is shown only once a message is lost or it times out. */
  private begin(
    kind: Span['kind'],
    lane: string,
    text: string,
    of: { request?: RequestId | undefined; peer?: string } = {},
  ) {
    const id = [kind, lane, of.request, of.peer].filter((part) => part !== undefined).join(' ');
    if (this.open.has(id)) return;
    const tone = kind === 'down' ? 'bad' : kind === 'disk' ? 'plain' : 'warn';
    const span: Span = { kind, lane, text, tone, request: of.request, start: this.now, end: undefined };
    this.open.set(id, this.add(span, kind !== 'wait'));
  }

  private close(id: string): Span | undefined {
    const span = this.open.get(id);
    this.open.delete(id);
    if (span === undefined) return undefined;
    span.end = this.now;
    if (span.kind === 'disk') span.text += ` ${durationText((span.end.at - span.start.at) / 1000)}`;
    return span;
  }

  private closeAll(matches: (span: Span) => boolean): void {
    for (const [id, span] of this.open) if (matches(span)) this.close(id);
  }
}

function responseLabel(request: RequestView, at: number, labels: ValueLabels): Label {
  const { op, key, outcome, missed, startedAt } = request;
  const took = durationText((at - startedAt) / 1000);
  if (outcome === 'failed') return { text: `${verdictOf(request).text} · ${took}`, tone: 'bad' };
  if (outcome !== 'ok') return { text: `${OUTCOME_WORDS.unknown.label} · ${took}`, tone: 'warn' };
  if (op !== 'get') return { text: `ok · ${took}`, tone: 'ok' };
  const values = returnedVersions(request);
  const miss = request.missesLostWrite ? 'misses a lost write: ' : 'stale: ';
  const prefix = missed !== undefined ? miss : values.length === 2 ? 'siblings ' : '';
  const tone = missed !== undefined || values.length > 1 ? 'warn' : 'ok';
  if (returnedValues(request).length === 0) return { text: `${prefix}not found · ${took}`, tone };
  return { ...labels.quote(key, values, prefix, ` · ${took}`), tone };
}
