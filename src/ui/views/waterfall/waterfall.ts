// Builds a request's waterfall from the trace: messages to each replica, latencies, quorum time, late responses and
// read repair.
import { getOrInsert } from '../../../base/collections';
import type { LabTime, NodeId } from '../../../base/ids';
import type { LabEvent, MessageKind } from '../../../trace/events/event';
import type { ClusterView, RequestView } from '../../../trace/views/views';

/**
 * One interval in a node's row: either processing on the node ('works') or a message. An 'answers' message goes from
 * the node to its `peer`; all other messages come from the peer.
 */
export interface Leg {
  readonly what: 'forwarded' | 'asked' | 'works' | 'answers' | 'repaired';
  readonly peer?: NodeId;
  readonly from: LabTime;
  /** Undefined while in progress. */
  readonly to: LabTime | undefined;
  /** When a message that is still in flight will arrive. */
  readonly due?: LabTime;
  readonly isLost: boolean;
}

/** The outcome that the coordinator recorded for a node. */
export interface Mark {
  readonly at: LabTime;
  readonly what: 'counted' | 'late' | 'timed-out' | 'refused' | 'skipped' | 'repaired';
  readonly text: string;
}

export interface WaterfallRow {
  readonly node: NodeId;
  readonly role: string;
  readonly dc: string | undefined;
  readonly legs: readonly Leg[];
  readonly marks: readonly Mark[];
}

export interface Waterfall {
  /** The node that received the client's request comes first. Nodes in the same datacenter are adjacent. */
  readonly rows: readonly WaterfallRow[];
  readonly from: LabTime;
  /** The end of the time axis. It is late enough to show the arrival of messages still in flight. */
  readonly to: LabTime;
  readonly now: LabTime;
  /** When the required number of responses had arrived. */
  readonly quorumAt: LabTime | undefined;
  readonly answeredAt: LabTime | undefined;
  readonly isOk: boolean;
}

/** Request messages, which are drawn in the receiver's row. All other messages are responses, drawn in the sender's. */
const OUTWARD: Partial<Readonly<Record<MessageKind, Leg['what']>>> = {
  CoordinateWrite: 'forwarded',
  ReplicatePut: 'asked',
  ReadReplica: 'asked',
  RepairReplica: 'asked',
};

type OpenLeg = { -readonly [Field in keyof Leg]: Leg[Field] };

interface Row {
  readonly legs: OpenLeg[];
  readonly marks: Mark[];
}

type Layout = Pick<ClusterView, 'nodes' | 'cluster'>;

/** `events` must be in order and span from the request's start to `until`, the displayed time. */
export function waterfallOf(
  request: RequestView,
  events: readonly LabEvent[],
  until: LabTime,
  view: Layout,
): Waterfall {
  const builder = new WaterfallBuilder(request, view);
  for (const event of events) builder.apply(event);
  return builder.toWaterfall(until);
}

class WaterfallBuilder {
  private readonly rows = new Map<NodeId, Row>();
  private readonly inFlight = new Map<string, { readonly row: Row; readonly leg: OpenLeg }>();
  /** Read repair targets whose MessageSent event has not been seen yet. */
  private readonly repairs = new Set<NodeId>();
  private quorumAt: LabTime | undefined;
  private lastAt: LabTime;

  constructor(
    private readonly request: RequestView,
    private readonly view: Layout,
  ) {
    if (request.via !== 'lab') this.rowFor(request.via);
    this.lastAt = request.startedAt;
  }

  apply(event: LabEvent): void {
    if (event.kind === 'MessageSent' && event.node !== 'lab') this.recordSend(event, event.node);
    else if (event.kind === 'MessageDelivered' || event.kind === 'MessageLost') this.recordArrival(event);
    else if ('request' in event && event.request === this.request.request) this.recordCoordinationEvent(event);
  }

  private recordSend(event: Extract<LabEvent, { kind: 'MessageSent' }>, sender: NodeId): void {
    const { at, id, type, to, key, due } = event;
    const isRepair = type === 'RepairReplica' && key === this.request.key && this.repairs.delete(to);
    if (!isRepair && event.request !== this.request.request) return;
    if (this.isBookkeepingMessage(type, at)) return;
    const outward = OUTWARD[type];
    const [node, peer] = outward === undefined ? [sender, to] : [to, sender];
    this.rowFor(peer);
    const row = this.rowFor(node);
    if (outward === undefined) endProcessing(row, at);
    const leg: OpenLeg = {
      what: isRepair ? 'repaired' : (outward ?? 'answers'),
      peer,
      due,
      from: at,
      to: undefined,
      isLost: false,
    };
    row.legs.push(leg);
    this.inFlight.set(id, { row, leg });
  }

  /** True for messages that are not drawn: the ack of a forwarded write, and reports sent after the quorum. */
  private isBookkeepingMessage(type: MessageKind, at: LabTime): boolean {
    return type === 'AcceptWrite' || (type === 'ReportWrite' && at > (this.quorumAt ?? at));
  }

  private recordArrival(event: Extract<LabEvent, { kind: 'MessageDelivered' | 'MessageLost' }>): void {
    const flight = this.inFlight.get(event.id);
    if (flight === undefined) return;
    this.inFlight.delete(event.id);
    this.lastAt = event.at;
    flight.leg.to = event.at;
    flight.leg.isLost = event.kind === 'MessageLost';
    const isRequest = flight.leg.what === 'asked' || flight.leg.what === 'forwarded';
    if (isRequest && !flight.leg.isLost) beginProcessing(flight.row, event.at);
  }

  private recordCoordinationEvent(event: LabEvent): void {
    const { at } = event;
    switch (event.kind) {
      case 'CoordinationStarted':
        if (event.node !== 'lab' && event.targets.some(({ node }) => node === event.node))
          beginProcessing(this.rowFor(event.node), at);
        break;
      case 'StorePhaseStarted':
        this.quorumAt = undefined;
        break;
      case 'ReplicaAnswered': {
        const isLate = this.quorumAt !== undefined;
        const counted = `${this.request.op === 'get' ? 'reply' : 'ack'} ${event.answered} of ${event.needed}`;
        this.recordOutcome(event.replica, {
          at,
          what: isLate ? 'late' : 'counted',
          text: isLate ? 'not waited for' : counted,
        });
        if (event.answered >= event.needed) this.quorumAt ??= at;
        break;
      }
      case 'ReplicaTimedOut':
        this.recordOutcome(event.replica, {
          at,
          what: 'timed-out',
          text: `no response${fallbackText(event.replacement)}`,
        });
        break;
      case 'CoordinatorSilent':
        this.recordOutcome(event.asked, { at, what: 'timed-out', text: `no response${fallbackText(event.next)}` });
        break;
      case 'ReplicaRefused':
        this.recordOutcome(event.replica, { at, what: 'refused', text: `rejected${fallbackText(event.replacement)}` });
        break;
      case 'ReadRefused':
      case 'RequestOutdated':
        this.recordOutcome(event.replica, { at, what: 'refused', text: 'rejected' });
        break;
      case 'NodeSkipped':
        this.recordOutcome(event.skipped, {
          at,
          what: 'skipped',
          text: `${event.because}${fallbackText(event.standIn)}`,
        });
        break;
      case 'ReadRepairSent':
        this.repairs.add(event.to);
        this.recordOutcome(event.to, {
          at,
          what: 'repaired',
          text: `${event.had === undefined ? '' : event.had === 'nothing' ? 'missing, ' : 'stale, '}repair sent`,
        });
        break;
      default:
    }
    this.lastAt = at;
  }

  private recordOutcome(node: NodeId, mark: Mark): void {
    const row = this.rowFor(node);
    row.marks.push(mark);
    // A local replica sends no response message, so end its processing bar here.
    if (mark.what !== 'timed-out') endProcessing(row, mark.at);
  }

  private rowFor(node: NodeId): Row {
    return getOrInsert(this.rows, node, () => ({ legs: [], marks: [] }));
  }

  toWaterfall(until: LabTime): Waterfall {
    const { startedAt, answeredAt, closedAt } = this.request;
    const isOver = closedAt !== undefined && this.inFlight.size === 0;
    const rows = [...this.rows].map(([node, { legs, marks }]) => ({
      node,
      role: this.roleOf(node),
      dc: this.view.nodes.get(node)?.dc,
      legs: legs.filter(({ what, from, to }) => what !== 'works' || from !== to), // the node only forwarded a message
      marks,
    }));
    const arrivals = [...this.inFlight.values()].flatMap(({ leg }) => leg.due ?? []);
    const dcs = rows.map(({ dc }) => dc);
    return {
      rows: rows.sort((a, b) => dcs.indexOf(a.dc) - dcs.indexOf(b.dc)),
      from: startedAt,
      to: (isOver ? Math.max(this.lastAt, closedAt) : Math.max(until, ...arrivals)) as LabTime,
      now: until,
      quorumAt: this.quorumAt,
      answeredAt,
      isOk: this.request.outcome === 'ok',
    };
  }

  private roleOf(node: NodeId): string {
    const { coordinator, via, replicas, preference } = this.request;
    const standsInFor = replicas.find((each) => each.node === node)?.standsInFor;
    const own = preference.includes(node) ? 'replica' : standsInFor === undefined ? '' : `fallback for ${standsInFor}`;
    const { state, since } = this.view.nodes.get(node) ?? { state: 'live', since: 0 };
    if (state !== 'live' && since <= this.request.startedAt && node !== coordinator) return 'down';
    if (own === 'replica' && this.view.cluster.settings?.replication === 'primary-secondary')
      return node === preference[0] ? 'primary' : 'secondary';
    if (node === coordinator) return 'coordinator';
    return own === '' && node === via ? 'entry node' : own;
  }
}

const findUnfinishedProcessing = ({ legs }: Row): OpenLeg | undefined =>
  legs.findLast(({ what, to }) => what === 'works' && to === undefined);

function beginProcessing(row: Row, at: LabTime): void {
  if (findUnfinishedProcessing(row) === undefined)
    row.legs.push({ what: 'works', from: at, to: undefined, isLost: false });
}

function endProcessing(row: Row, at: LabTime): void {
  const work = findUnfinishedProcessing(row);
  if (work !== undefined) work.to = at;
}

const fallbackText = (node: NodeId | undefined): string => (node === undefined ? '' : `; tries ${node} instead`);
