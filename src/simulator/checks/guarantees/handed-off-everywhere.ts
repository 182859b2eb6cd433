// Checks that a node deletes a handed-off key only when every owner has its versions (rule 32). An owner does not need
// a version if it holds a newer register value (rule 18) or has purged the tombstone that deleted it (rule 28). An
// owner that loses its disk after acknowledging still counts, because the sender cannot detect the loss.
import { getOrInsert } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { versionId } from '../../trace/events/causality';
import type { EventOf, LabEvent, SiblingSummary } from '../../trace/events/event';
import { ReplicaTracker, type TrackedReplica } from '../trace-model/replica-tracker';
import type { Run } from '../trace-model/run';
import type { CheckResult, Violation } from '../trace-model/verdict';
import { VersionCoverage } from '../trace-model/version-coverage';

type HandOff = EventOf<'KeyHandedOff'>;

export function checkHandedOffEverywhere(run: Run): CheckResult {
  const owners = new Owners(run);
  const violations: Violation[] = [];
  for (const event of run.events) {
    if (event.kind === 'KeyHandedOff' && event.node !== 'lab')
      violations.push(...incompleteHandoffViolations(event, event.node, owners));
    owners.apply(event);
  }
  return { examined: run.events.filter(({ kind }) => kind === 'KeyHandedOff'), violations };
}

function incompleteHandoffViolations(event: HandOff, sender: NodeId, owners: Owners): Violation[] {
  const { at, key, to } = event;
  const given = owners.sentBy(sender, event);
  return to.flatMap((owner) => {
    const missing = given.filter((sibling) => !owners.hasVersion(owner, sender, key, sibling));
    if (missing.length === 0) return [];
    const what = missing.map(({ dot }) => versionId(dot)).join(', ');
    return [{ at, node: sender, key, message: `${sender} deleted ${key} (${what}) although ${owner} did not have it` }];
  });
}

interface Acknowledgement {
  readonly owner: NodeId;
  readonly key: string;
  readonly had: TrackedReplica | undefined;
  /** True if the owner has lost the data since acknowledging it. */
  lost: boolean;
}

/** Tracks what each owner stores now and what it stored when it acknowledged a handoff. */
class Owners {
  readonly #replicas = new ReplicaTracker();
  readonly #coverage: VersionCoverage;
  /** The most recently purged tombstone, by owner and key. */
  readonly #purged = new Map<string, TrackedReplica>();
  /** By key: the tombstones purged with every replica's confirmation. New owners inherit these purge records. */
  readonly #confirmed = new Map<string, TrackedReplica[]>();
  /** The latest acknowledgement, by owner, sender and key. */
  readonly #acknowledged = new Map<string, Acknowledgement>();

  constructor(run: Run) {
    this.#coverage = new VersionCoverage(run);
  }

  sentBy(sender: NodeId, { key, hintFor }: HandOff): readonly SiblingSummary[] {
    if (hintFor !== undefined) return this.#replicas.hintSiblings(sender, hintFor, key) ?? [];
    return this.#replicas.replicaOn(sender, key)?.siblings ?? [];
  }

  hasVersion(owner: NodeId, sender: NodeId, key: string, sibling: SiblingSummary): boolean {
    const acknowledged = this.#acknowledged.get(handoffKey(owner, sender, key));
    const lost = acknowledged?.lost === true ? acknowledged.had : undefined;
    const purged = this.#purged.get(`${owner} ${key}`);
    return [this.#replicas.replicaOn(owner, key), lost, purged, ...(this.#confirmed.get(key) ?? [])].some(
      (copy) => copy !== undefined && this.#isInReplica(copy, key, sibling),
    );
  }

  #isInReplica(copy: TrackedReplica, key: string, { dot }: SiblingSummary): boolean {
    const isShown = copy.siblings.some((one) => versionId(one.dot) === versionId(dot));
    return isShown || this.#coverage.isCoveredByReplica(key, copy, dot);
  }

  apply(event: LabEvent): void {
    if (event.kind === 'TombstoneReaped' && event.node !== 'lab') {
      const tombstone = this.#replicas.replicaOn(event.node, event.key);
      if (tombstone !== undefined) this.#purged.set(`${event.node} ${event.key}`, tombstone);
      if (tombstone !== undefined && event.because === 'confirmed')
        getOrInsert(this.#confirmed, event.key, () => []).push(tombstone);
    }
    this.#replicas.apply(event);
    this.#coverage.apply(event);
    if (event.kind === 'DiskWiped' || event.kind === 'DiskImported') this.#recordDataLoss(event.subject);
    if (event.node === 'lab') return;
    if (event.kind === 'RecordUnreadable' && event.what === 'copy') this.#recordDataLoss(event.node, event.key);
    if (event.kind === 'EngineRecovered' && event.lostBytes > 0) this.#recordDataLoss(event.node);
    if (event.kind === 'MessageSent' && event.type === 'AcknowledgeHandOff' && event.key !== undefined) {
      const { node: owner, to: sender, key } = event;
      const had = this.#replicas.replicaOn(owner, key);
      this.#acknowledged.set(handoffKey(owner, sender, key), { owner, key, had, lost: false });
    }
  }

  #recordDataLoss(owner: NodeId, key?: string): void {
    for (const one of this.#acknowledged.values()) {
      if (one.owner === owner && (key === undefined || one.key === key)) one.lost = true;
    }
  }
}

const handoffKey = (owner: NodeId, sender: NodeId, key: string): string => `${owner} ${sender} ${key}`;
