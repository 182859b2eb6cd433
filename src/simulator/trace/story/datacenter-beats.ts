// Beats for what a datacenter missed while it was unreachable, and for how it caught up. It gets no hints (rule 42).
import type { LabTime, MessageId } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import { isUnreachable, lacksWrites, nodesOfDatacenter } from '../facts/datacenters';
import { changesFaults } from '../facts/faults';
import { travellingWrites } from '../facts/travelling-writes';
import type { BeatList } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';

/** A datacenter that has come back. */
interface CatchUp {
  /** The writes that were on their way to it then. What it has missed is known once they have arrived or are lost. */
  awaited: readonly MessageId[] | undefined;
  /** The keys that it lacks writes of. */
  readonly missed: Set<string>;
}

export class DatacenterBeats {
  /** Since when each datacenter has been unreachable. */
  private readonly unreachable = new Map<string, LabTime>();
  private readonly catchUps = new Map<string, CatchUp>();
  private isRecovering = false;

  constructor(
    private readonly list: BeatList,
    private readonly facts: ClusterFacts,
  ) {}

  /** REQUIRES: the facts include the event. */
  add(event: NodeEvent, next: LabEvent | undefined): void {
    const names = Object.keys(this.facts.settings?.replicasPerDc ?? {});
    if (names.length < 2 || !this.facts.isFullyTraced) return;

    if (event.kind === 'VersionStored') this.complete(this.facts.view.nodes.get(event.node)?.dc ?? '', event.key);
    if (event.kind === 'RingAdopted')
      for (const [dc, { missed }] of this.catchUps) for (const key of [...missed]) this.complete(dc, key);

    const isLastOfBatch = next?.kind !== event.kind || next.at !== event.at;
    if (changesFaults(event) && isLastOfBatch) for (const dc of names) this.updateReachability(dc, event.at);

    // What a node has recovered from its disk is known only at the last event of its start.
    if (event.kind === 'NodeStarted') this.isRecovering = true;
    if (event.kind === 'HintsRecovered' || event.kind === 'NodeCrashed') this.isRecovering = false;
    if (this.catchUps.size > 0 && !this.isRecovering && next?.at !== event.at) this.announceMissed();
  }

  private updateReachability(dc: string, since: LabTime): void {
    const { view } = this.facts;
    const lostAt = this.unreachable.get(dc);
    if (isUnreachable(view, dc)) {
      this.unreachable.set(dc, lostAt ?? since);
      return;
    }

    this.unreachable.delete(dc);
    if (lostAt === undefined || lostAt === since) return; // a restart that takes no time, as after a wipe, is no outage

    const nodes = nodesOfDatacenter(view, dc);
    const awaited = travellingWrites(this.facts.view).flatMap(({ id, to }) => (nodes.includes(to) ? id : []));
    this.catchUps.set(dc, { awaited, missed: new Set() });
  }

  private announceMissed(): void {
    const regions: { dc: string; keys: readonly string[] }[] = [];
    for (const [dc, catchUp] of this.catchUps) {
      const { awaited } = catchUp;
      if (awaited === undefined || this.unreachable.has(dc)) continue;
      if (travellingWrites(this.facts.view).some(({ id }) => awaited.includes(id))) continue;

      catchUp.awaited = undefined;
      const keys = this.findMissed(dc, catchUp);
      if (keys.length > 0) regions.push({ dc, keys });
      else this.catchUps.delete(dc);
    }
    if (regions.length === 0) return;

    this.list.add({
      statement: { kind: 'datacenter-behind', regions: regions.sort((a, b) => b.keys.length - a.keys.length) },
      topic: 'anti-entropy',
      tone: 'waiting',
      nodes: [],
    });
  }

  private findMissed(dc: string, { missed }: CatchUp): readonly string[] {
    const { view } = this.facts;
    const travelling = travellingWrites(this.facts.view);
    for (const key of view.versions.keys()) if (lacksWrites(view, dc, key, travelling)) missed.add(key);
    return [...missed];
  }

  /** Completes a missed key once all its replicas in the datacenter have it, which a ring change can also bring about. */
  private complete(dc: string, key: string): void {
    const catchUp = this.catchUps.get(dc);
    if (catchUp === undefined || !catchUp.missed.has(key)) return;

    if (lacksWrites(this.facts.view, dc, key, [])) return; // a newer write that is on its way has repaired nothing yet

    catchUp.missed.delete(key);
    // A datacenter that returns node by node may have missed more writes since.
    if (catchUp.missed.size > 0 || this.findMissed(dc, catchUp).length > 0) return;

    this.catchUps.delete(dc);
    this.list.add({
      statement: { kind: 'datacenter-caught-up', dc },
      topic: 'anti-entropy',
      tone: 'success',
      nodes: [],
    });
  }
}
