// The faults, rings and suspicions of a trace up to the last event applied. Each query covers the period from `since`
// until then.
import { countWhile, getOrInsert, groupBy } from '#base/collections.ts';
import { defaultLink } from '#base/default-link.ts';
import { type NodeId, usFromMs } from '#base/ids.ts';
import { isNewerRing } from '#store/protocol/ring/configuration.ts';
import type { LabEvent, LinkSettings } from '../../trace/events/event';
import type { AdoptedRing } from '../trace-model/ring-history';
import type { Run } from '../trace-model/run';

/** The successive values of one property, by node or link. */
class Timelines<Value> {
  readonly #changes = new Map<string, { readonly at: number; readonly value: Value }[]>();

  set(name: string, at: number, value: Value): void {
    getOrInsert(this.#changes, name, () => []).push({ at, value });
  }

  /** Returns the value at `since` and all later ones. */
  valuesSince(name: string, since: number, initial: Value): readonly Value[] {
    const changes = this.#changes.get(name);
    if (changes === undefined) return [initial];

    const earlier = countWhile(changes, ({ at }) => at <= since);
    return [changes[earlier - 1]?.value ?? initial, ...changes.slice(earlier).map(({ value }) => value)];
  }
}

interface Period {
  readonly from: number;
  readonly until: number;
}

const linkName = (from: string, to: string): string => `${from}>${to}`;

export class ClusterHistory {
  readonly #run: Run;
  readonly #stopped = new Timelines<boolean>();
  readonly #full = new Timelines<boolean>();
  readonly #rebuilding = new Timelines<boolean>();
  readonly #diskMs = new Timelines<number>();
  readonly #cut = new Timelines<boolean>();
  readonly #links = new Timelines<LinkSettings>();
  /** By node: the previous disk latency, and until when operations issued with it can delay later ones. */
  readonly #diskBacklog = new Map<NodeId, { readonly diskMs: number; readonly until: number }>();
  /** By link: when the user last dropped or delayed a message. */
  readonly #tamperedAt = new Map<string, number>();
  readonly #rings = new Map<string, AdoptedRing>();
  /** By node: every ring that it adopts in the whole trace. */
  readonly #adoptions: ReadonlyMap<string, readonly LabEvent[]>;
  /** By node: every time that it crashes or is killed in the whole trace. */
  readonly #crashes: ReadonlyMap<string, readonly LabEvent[]>;
  /** By observer and peer: the latest period in which the peer was suspected or marked down. */
  readonly #suspicions = new Map<string, Map<NodeId, Period>>();
  /** By node: when it last sent pings to find fallbacks. */
  readonly #pingedAt = new Map<string, number>();

  constructor(run: Run) {
    this.#run = run;
    this.#adoptions = groupBy(
      run.events.filter(({ kind }) => kind === 'RingAdopted'),
      ({ node }) => node,
    );
    this.#crashes = groupBy(
      run.events.filter((event) => event.kind === 'NodeCrashed' || event.kind === 'NodeKilled'),
      ({ subject }) => subject,
    );
  }

  apply(event: LabEvent): void {
    const { at, node } = event;

    switch (event.kind) {
      case 'NodeStarted':
        // A starting node reports its ring, a full disk and lost data again.
        for (const fault of [this.#stopped, this.#full, this.#rebuilding]) fault.set(event.subject, at, false);
        this.#rings.delete(event.subject);
        this.#suspicions.delete(event.subject);
        break;
      case 'NodeKilled':
      case 'NodeCrashed':
      case 'NodeLeft':
      case 'NodePaused':
      case 'NodeResumed':
        this.#stopped.set(event.subject, at, event.kind !== 'NodeResumed');
        break;
      case 'DiskFull':
      case 'DiskHasRoom':
        this.#full.set(node, at, event.kind === 'DiskFull');
        break;
      case 'CopiesForgotten':
      case 'CopiesRebuilt':
        this.#rebuilding.set(node, at, event.kind === 'CopiesForgotten');
        break;
      case 'DiskChanged': {
        const diskMs = this.slowestDiskMs(event.subject, at);
        this.#diskBacklog.set(event.subject, { diskMs, until: at + usFromMs(diskMs) });
        this.#diskMs.set(event.subject, at, event.latency.maxMs);
        break;
      }
      case 'LinkCut':
      case 'LinkHealed':
        this.#cut.set(linkName(event.from, event.to), at, event.kind === 'LinkCut');
        break;
      case 'LinkChanged':
        this.#links.set(linkName(event.from, event.to), at, event.link);
        break;
      case 'MessageLost':
        if (event.because === 'hand') this.#tamperedAt.set(linkName(event.from, event.to), at);
        break;
      case 'MessageRetimed':
        this.#tamperedAt.set(linkName(event.from, event.to), at);
        break;
      case 'PingsSent':
        this.#pingedAt.set(node, at);
        break;
      case 'RingAdopted':
        this.#rings.set(node, event);
        break;
      case 'NodeSuspected':
      case 'VerdictLearned':
      case 'NodeSeenUp': {
        const from = this.suspectedFrom(node, event.of, at + 1) ?? at;
        const until = event.kind === 'NodeSeenUp' ? at : Number.POSITIVE_INFINITY;
        getOrInsert(this.#suspicions, node, () => new Map()).set(event.of, { from, until });
        break;
      }
      default:
    }
  }

  /** Returns the ring that the node uses, or undefined for the initial one. */
  ringAt(node: string): AdoptedRing | undefined {
    return this.#rings.get(node);
  }

  /**
   * True if the node may have switched rings. It uses a new ring for one disk access before it reports that, and never
   * reports it if it goes down first.
   */
  wasSwitchingRings(node: NodeId, since: number, until: number): boolean {
    const reportedBy = until + usFromMs(this.slowestDiskMs(node, since));
    const isInTime = ({ at }: LabEvent): boolean => at > since && at <= reportedBy;
    if (this.#adoptions.get(node)?.some(isInTime)) return true;

    const own = this.ringAt(node);
    const hasNewerRing = [...this.#rings.values()].some((ring) => own === undefined || isNewerRing(ring, own));
    return hasNewerRing && this.#crashes.get(node)?.some(isInTime) === true;
  }

  /** True if the node was down or paused at any time. */
  wasStopped(node: string, since: number): boolean {
    return this.#stopped.valuesSince(node, since, true).includes(true);
  }

  wasFull(node: NodeId, since: number): boolean {
    return this.#full.valuesSince(node, since, false).includes(true);
  }

  wasRebuilding(node: NodeId, since: number): boolean {
    return this.#rebuilding.valuesSince(node, since, false).includes(true);
  }

  /** True if both nodes ran throughout, and neither direction of their link was cut. */
  wereConnected(a: NodeId, b: NodeId, since: number): boolean {
    const wasCut = (link: string): boolean => this.#cut.valuesSince(link, since, false).includes(true);

    return !(
      this.wasStopped(b, since) ||
      wasCut(linkName(a, b)) ||
      wasCut(linkName(b, a)) ||
      this.wasStopped(a, since)
    );
  }

  slowestDiskMs(node: NodeId, since: number): number {
    const backlog = this.#diskBacklog.get(node);
    const backlogMs = backlog !== undefined && backlog.until > since ? backlog.diskMs : 0;

    return Math.max(backlogMs, ...this.#diskMs.valuesSince(node, since, this.#run.settings.disk.maxMs));
  }

  /** Returns the longest possible network round trip, which is infinite if a message could be lost. */
  slowestRoundTripMs(a: NodeId, b: NodeId, since: number): number {
    return a === b ? 0 : this.#slowestDeliveryMs(a, b, since) + this.#slowestDeliveryMs(b, a, since);
  }

  #slowestDeliveryMs(from: NodeId, to: NodeId, since: number): number {
    const name = linkName(from, to);
    if ((this.#tamperedAt.get(name) ?? -1) >= since) return Number.POSITIVE_INFINITY;

    const { settings, datacenters } = this.#run;
    const links = this.#links.valuesSince(
      name,
      since,
      defaultLink(settings, datacenters.get(from), datacenters.get(to)),
    );
    return Math.max(...links.map(({ loss, latency }) => (loss > 0 ? Number.POSITIVE_INFINITY : latency.maxMs)));
  }

  hasPinged(node: NodeId, since: number): boolean {
    return (this.#pingedAt.get(node) ?? Number.NEGATIVE_INFINITY) >= since;
  }

  /** Counts the peers that the observer suspected or had marked down throughout. */
  countSuspected(observer: NodeId, since: number): number {
    const periods = [...(this.#suspicions.get(observer)?.values() ?? [])];
    return periods.filter(({ from, until }) => from < since && until === Number.POSITIVE_INFINITY).length;
  }

  /** If the observer suspected the peer or had it marked down at any time, returns when that began. */
  suspectedFrom(observer: string, peer: NodeId, since: number): number | undefined {
    const period = this.#suspicions.get(observer)?.get(peer);
    return period !== undefined && period.until >= since ? period.from : undefined;
  }
}
