// The facts about the cluster at the event that the story is reading, and the short names of its keys and values.
import type { LabTime, NodeId, RequestId } from '../../base/ids';
import { covers, versionId } from '../events/causality';
import type { Dot, EventOf, LabEvent, Settings, SiblingSummary, ValueSummary } from '../events/event';
import { isGone, isResponsive } from '../facts/faults';
import { fateOfVersion } from '../facts/write-fate';
import { FactTracker } from '../projections/fact-tracker';
import { type OtherValues, shortKey } from '../text/short-value';
import { setBounded } from '../views/bounded';
import type { ClusterView, VersionNode } from '../views/views';
import { type KeyName, MAX_NAMED_VERSIONS, type Named } from './statements/terms';
import { quoted } from './statements/wording';

/** An event that a node emitted, as opposed to the lab. */
export type NodeEvent<Kind extends LabEvent['kind'] = LabEvent['kind']> = EventOf<Kind> & { readonly node: NodeId };

type Tracker = FactTracker<'loads' | 'traffic'>;

/** Beyond this many stalled requests, the oldest are forgotten and beats about them omit the cause. */
const MAX_REMEMBERED = 5_000;
/** A value is shortened against this many of its key's latest versions, which bounds the cost of a sentence. */
const COMPARED_VERSIONS = 12;

export class ClusterFacts {
  private readonly tracker: Tracker;
  readonly view: Tracker['view'];
  /** When each request that waited at a paused node was sent. */
  readonly stalledAt = new Map<RequestId, LabTime>();
  /** Cached until the next fault. */
  private healthy: boolean | undefined;

  /** `start` is the view before the first event, if that is not the beginning of the run. */
  constructor(start?: ClusterView) {
    this.tracker = new FactTracker(start, ['loads', 'traffic']);
    this.view = this.tracker.view;
  }

  /** False once a load has run without tracing, because the replicas' contents are then unknown. */
  get isFullyTraced(): boolean {
    return this.view.cluster.untracedPrefixes.length === 0;
  }

  get settings(): Settings | undefined {
    return this.view.cluster.settings;
  }

  /** Whether every message can arrive and be handled. */
  get isHealthy(): boolean {
    const { view } = this;
    this.healthy ??=
      view.links.cut.size === 0 &&
      [...view.nodes.keys()].every((node) => isResponsive(view, node) || isGone(view, node));
    return this.healthy;
  }

  /** Returns the versions that the node stores for the key, if the trace shows them. */
  stored(node: NodeId, key: string): readonly VersionNode[] | undefined {
    const known = this.isFullyTraced ? this.view.versions.get(key) : undefined;
    return known?.holders.get(node)?.holds.flatMap((id) => known.versions.get(id) ?? []);
  }

  /** Returns the version with this dot, if the trace shows its creation. */
  write(key: string, dot: Dot): VersionNode | undefined {
    const version = this.view.versions.get(key)?.versions.get(versionId(dot));
    return version?.request === undefined ? undefined : version;
  }

  /** Returns the write that has seen and replaced this version, if there is one. */
  replacementOf(key: string, dot: Dot): VersionNode | undefined {
    const fate = fateOfVersion(this.view, key, versionId(dot));
    return fate?.kind === 'replaced' && covers(fate.by.context, dot) ? fate.by : undefined;
  }

  /** Whether the client of both writes sent `later` without an acknowledgement of `earlier`. */
  wasUnanswered(earlier: VersionNode, later: VersionNode): boolean {
    const [first, second] = [earlier, later].map(({ request }) => request && this.view.requests.recent.get(request));
    if (first?.client === undefined || first.client !== second?.client) return false;

    const sentAt = ({ request, startedAt }: typeof first) => this.stalledAt.get(request) ?? startedAt;
    const wasAcknowledged = first.outcome === 'ok' && (first.answeredAt ?? 0) <= sentAt(second);
    return sentAt(first) <= sentAt(second) && !wasAcknowledged;
  }

  keyName(name: string): KeyName {
    return { name, text: shortKey(name, this.view.versions.keys()).text };
  }

  /** `beside` are values that appear in the same sentence. */
  name(key: string, { dot, value }: Partial<SiblingSummary>, beside: OtherValues = [], characters?: number): Named {
    const text = quoted(value, [...this.latestValues(key), ...beside], characters);
    return { id: dot && versionId(dot), digest: value?.digest, text };
  }

  /** Versions that a sentence only counts get no text. */
  names(key: string, siblings: readonly SiblingSummary[]): readonly Named[] {
    if (siblings.length > MAX_NAMED_VERSIONS)
      return siblings.map(({ dot, value }) => ({ id: versionId(dot), digest: value?.digest, text: '' }));

    const values = siblings.map(({ value }) => value);
    return siblings.map((sibling) => this.name(key, sibling, values));
  }

  apply(event: NodeEvent): void {
    this.tracker.apply(event);
    if (String(event.node) === 'lab' || 'subject' in event || event.kind === 'RingAdopted') this.healthy = undefined;
    if (event.kind === 'RequestStalled') setBounded(this.stalledAt, event.request, event.at, MAX_REMEMBERED);
  }

  private latestValues(key: string): readonly (ValueSummary | undefined)[] {
    return [...(this.view.versions.get(key)?.versions.values() ?? [])]
      .slice(-COMPARED_VERSIONS)
      .map(({ value }) => value);
  }
}
