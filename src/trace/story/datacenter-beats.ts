// Beats for what a datacenter missed while it was unreachable, and for how it caught up. It gets no hints (rule 42).
import type { LabTime, NodeId } from '../../base/ids';
import { covers } from '../events/causality';
import type { Dot, LabEvent, StoreCause } from '../events/event';
import { directionBetween, hasLiveNode, isFullyCut, nodesOfDatacenter } from '../facts/datacenters';
import { changesFaults } from '../facts/faults';
import type { KeyView } from '../views/views';
import type { BeatList } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import type { Mechanism } from './statements/repair-statements';

interface CatchUp {
  readonly since: LabTime;
  readonly nodes: readonly NodeId[];
  /** For each key, the versions that some of the datacenter's replicas still lack. */
  readonly missed: Map<string, readonly Dot[]>;
  /** The number of keys that each mechanism has completed. */
  readonly by: Map<Mechanism, number>;
}

const MECHANISMS: Partial<Record<StoreCause, Mechanism>> = {
  'anti-entropy': 'anti-entropy',
  'read-repair': 'read repair',
  coordinated: 'newer writes',
  replicated: 'newer writes',
};

export class DatacenterBeats {
  private wasSeparated = false;
  private readonly catchUps = new Map<string, CatchUp>();

  constructor(
    private readonly list: BeatList,
    private readonly facts: ClusterFacts,
  ) {}

  /** REQUIRES: the facts include the event. */
  add(event: NodeEvent, next: LabEvent | undefined): void {
    const names = Object.keys(this.facts.settings?.replicasPerDc ?? {});
    if (names.length < 2 || !this.facts.isFullyTraced) return;

    if (event.kind === 'VersionStored') this.noteStored(event);
    const isLastOfBatch = next?.kind !== event.kind || next.at !== event.at;
    if (!changesFaults(event) || !isLastOfBatch) return;

    const { view } = this.facts;
    const isSeparated = names.some(
      (dc) =>
        !hasLiveNode(view, dc) || names.some((other) => other !== dc && isFullyCut(directionBetween(view, dc, other))),
    );
    if (isSeparated) this.catchUps.clear();
    else if (this.wasSeparated) this.reconnect(names, event.at);
    this.wasSeparated = isSeparated;
  }

  private reconnect(names: readonly string[], since: LabTime): void {
    for (const dc of names) {
      const nodes = nodesOfDatacenter(this.facts.view, dc);
      const missed = new Map<string, readonly Dot[]>();
      for (const key of this.facts.view.versions.values()) {
        const dots = acknowledgedDots(key).filter((dot) => countHolders(key, nodes, [dot]) === 0);
        if (dots.length > 0) missed.set(key.key, dots);
      }
      if (missed.size > 0) this.catchUps.set(dc, { since, nodes, missed, by: new Map() });
    }

    const behind = [...this.catchUps].sort(([, a], [, b]) => b.missed.size - a.missed.size);
    if (behind.length === 0) return;

    const regions = behind.map(([dc, { missed }]) => ({ dc, keys: [...missed.keys()] }));
    const details = [{ kind: 'datacenter-repair', by: ['read repair', 'anti-entropy'] }] as const;
    this.list.add({
      statement: { kind: 'datacenter-behind', regions },
      details,
      topic: 'anti-entropy',
      tone: 'waiting',
      nodes: [],
    });
  }

  private noteStored({ node, key, cause, at }: NodeEvent<'VersionStored'>): void {
    const { nodes, versions, cluster } = this.facts.view;
    const dc = nodes.get(node)?.dc ?? '';
    const catchUp = this.catchUps.get(dc);
    const dots = catchUp?.missed.get(key);
    const stored = versions.get(key);
    if (catchUp === undefined || dots === undefined || stored === undefined) return;
    if (countHolders(stored, catchUp.nodes, dots) < (cluster.settings?.replicasPerDc?.[dc] ?? 0)) return;

    const mechanism = MECHANISMS[cause] ?? 'other transfers';
    catchUp.by.set(mechanism, (catchUp.by.get(mechanism) ?? 0) + 1);
    catchUp.missed.delete(key);
    if (catchUp.missed.size > 0) return;

    this.catchUps.delete(dc);
    const statement = {
      kind: 'datacenter-caught-up',
      dc,
      afterUs: at - catchUp.since,
      keysBy: [...catchUp.by],
    } as const;
    this.list.add({ statement, topic: 'anti-entropy', tone: 'success', nodes: [] });
  }
}

/** The acknowledged versions that some node still stores. */
function acknowledgedDots({ holders, versions }: KeyView): readonly Dot[] {
  const held = new Set([...holders.values()].flatMap(({ holds }) => holds));
  return [...held].flatMap((id) => {
    const version = versions.get(id);
    return version?.acknowledged === undefined ? [] : version.dot;
  });
}

/** Counts the nodes that have seen all of these versions. */
const countHolders = ({ holders }: KeyView, nodes: readonly NodeId[], dots: readonly Dot[]): number =>
  nodes.filter((node) => dots.every((dot) => covers(holders.get(node)?.clock ?? [], dot))).length;
