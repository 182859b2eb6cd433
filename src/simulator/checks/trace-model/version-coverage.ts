// Decides whether a replica or hint covers a version, that is, holds it or a version that supersedes it. Under
// last-write-wins, any later write supersedes it (rules 10, 13, 18).
import { covers, versionId } from '../../trace/events/causality';
import type { Dot, LabEvent } from '../../trace/events/event';
import { isLater } from './ancestry';
import { versionKey } from './key-history';
import type { TrackedHint, TrackedReplica } from './replica-tracker';
import type { Run } from './run';

export class VersionCoverage {
  readonly #run: Run;
  /** The last-write-wins timestamp of each version, by key and dot. A version without one counts as covered. */
  readonly #writtenMs = new Map<string, number>();

  constructor(run: Run) {
    this.#run = run;
  }

  /** Must be called with every event, in order. */
  apply(event: LabEvent): void {
    if (!this.#isLastWriteWins) return;
    if (event.kind === 'VersionMinted') this.#writtenMs.set(versionKey(event.key, event.dot), event.writtenMs);
    if (event.kind !== 'WriteOverruled') return;
    for (const { dot, writtenMs } of [event.winner, ...event.losers]) {
      this.#writtenMs.set(versionKey(event.key, dot), writtenMs);
    }
  }

  isCoveredByReplica(key: string, { siblings, clock }: Omit<TrackedReplica, 'since'>, dot: Dot): boolean {
    if (this.#isLastWriteWins) return siblings.some((one) => this.#isAtLeastAsNew(key, one.dot, dot));
    if (this.#run.settings.consistency === 'cp') return siblings.some((one) => !isLater(dot, one.dot));
    return covers(clock, dot);
  }

  /** If the hint's clock is unknown, this uses its siblings and their write contexts. */
  isCoveredByHint(key: string, { siblings, clock }: TrackedHint, dot: Dot): boolean {
    if (clock !== undefined) return this.isCoveredByReplica(key, { siblings, clock }, dot);
    if (this.#isLastWriteWins) return siblings.some((one) => this.#isAtLeastAsNew(key, one.dot, dot));
    const ancestry = this.#run.histories.get(key)?.ancestry;
    return siblings.some(
      (one) => versionId(one.dot) === versionId(dot) || covers(ancestry?.contextOf(one.dot) ?? [], dot),
    );
  }

  get #isLastWriteWins(): boolean {
    return this.#run.settings.conflicts === 'last-write-wins';
  }

  // Equal timestamps are ordered by actor name, then by counter.
  #isAtLeastAsNew(key: string, held: Dot, dot: Dot): boolean {
    const heldMs = this.#writtenMs.get(versionKey(key, held));
    const dotMs = this.#writtenMs.get(versionKey(key, dot));
    if (heldMs === undefined || dotMs === undefined || heldMs > dotMs) return true;
    if (heldMs < dotMs) return false;
    return held.actor === dot.actor ? held.counter >= dot.counter : held.actor > dot.actor;
  }
}
