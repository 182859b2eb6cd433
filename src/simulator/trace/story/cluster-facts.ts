// The facts about the cluster at the event that the story is reading, and the short names of its keys and values.

import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import { covers, versionId } from '../events/causality';
import type { Dot, EventOf, LabEvent, Settings, SiblingSummary, ValueSummary } from '../events/event';
import { isCut, isGone, isResponsive } from '../facts/faults';
import { sidesOf } from '../facts/partition';
import { fateOfVersion } from '../facts/write-fate';
import { FactTracker } from '../projections/fact-tracker';
import { shortKey } from '../text/short-value';
import { labelledName, putName, valueName, versionName } from '../text/version-names';
import { setBounded } from '../views/bounded';
import type { ClusterView, VersionNode } from '../views/views';
import type { KeyName, Named } from './statements/terms';

/** An event that a node emitted, as opposed to the lab. */
export type NodeEvent<Kind extends LabEvent['kind'] = LabEvent['kind']> = EventOf<Kind> & { readonly node: NodeId };

type Tracker = FactTracker<'storage' | 'loads' | 'traffic'>;

/** Beyond this many stalled requests, the oldest are forgotten and beats about them omit the cause. */
const MAX_REMEMBERED = 5_000;

export class ClusterFacts {
  private readonly tracker: Tracker;
  readonly view: Tracker['view'];
  /** When each request that waited at a paused node was sent. */
  readonly stalledAt = new Map<RequestId, LabTime>();
  /** Cached until the next fault. */
  private healthy: boolean | undefined;

  /** `start` is the view before the first event, if that is not the beginning of the run. */
  constructor(start?: ClusterView) {
    this.tracker = new FactTracker(start, ['storage', 'loads', 'traffic']);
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

  /** Returns the number of sides if a partition separates two running nodes, and otherwise 0. */
  sidesSeparating(a: NodeId, b: NodeId): number {
    if (!isCut(this.view, a, b) || ![a, b].every((node) => isResponsive(this.view, node))) return 0;

    const sides = sidesOf([...this.view.nodes.keys()], this.view);
    return sides.some((side) => side.includes(a) && side.includes(b)) ? 0 : sides.length;
  }

  keyName(name: string): KeyName {
    return { name, text: shortKey(name, this.view.versions.keys()).text };
  }

  /** If one of the versions `beside` it in a sentence has a name such as D2, it gets one too. */
  name(key: string, version: SiblingSummary, beside: readonly SiblingSummary[] = []): Named {
    const label = this.areNumbered(key, beside) ? this.valuedVersion(key, version)?.label : undefined;
    const text = label ?? versionName(this.view.versions.get(key), version);
    return { id: versionId(version.dot), digest: version.value?.digest, text };
  }

  private valuedVersion(key: string, { dot, value }: SiblingSummary): VersionNode | undefined {
    return value && this.view.versions.get(key)?.versions.get(versionId(dot));
  }

  private areNumbered(key: string, versions: readonly SiblingSummary[]): boolean {
    return versions.map((each) => this.valuedVersion(key, each)).some((each) => each && each.name === each.label);
  }

  /** Adds the version's label to its name, for the sentence in which a client writes or reads it. */
  labelled(key: string, version: SiblingSummary): Named {
    return { ...this.name(key, version), text: labelledName(this.view.versions.get(key), version) };
  }

  /** If one of the siblings, or of the versions `beside` them in a sentence, has a name such as D2, they all get one. */
  names(key: string, siblings: readonly SiblingSummary[], beside: readonly SiblingSummary[] = []): readonly Named[] {
    const all = [...siblings, ...beside];
    if (!this.areNumbered(key, all)) return siblings.map((sibling) => this.name(key, sibling));

    return siblings
      .map((sibling) => this.name(key, sibling, all))
      .sort((a, b) => a.text.localeCompare(b.text, 'en', { numeric: true }));
  }

  nameOfPut({ key, request, value }: EventOf<'RequestReceived'>): Named {
    return { id: undefined, digest: value?.digest, text: putName(this.view.versions.get(key), { request, value }) };
  }

  nameOfMerge(key: string, value: ValueSummary, siblings: readonly SiblingSummary[]): Named {
    const parents = siblings.map((sibling) => sibling.value);
    const text = valueName(this.view.versions.get(key), value, parents, 'a merged value');
    return { id: undefined, digest: value.digest, text };
  }

  apply(event: NodeEvent): void {
    this.tracker.apply(event);
    if (String(event.node) === 'lab' || 'subject' in event || event.kind === 'RingAdopted') this.healthy = undefined;
    if (event.kind === 'RequestStalled') setBounded(this.stalledAt, event.request, event.at, MAX_REMEMBERED);
  }
}
