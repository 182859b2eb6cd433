// The status changes (marked down, back up) that a node in a large cluster gossips with its heartbeat (rule 22). Recent
// updates spread quickly for a limited time (Demers et al., “Epidemic algorithms for replicated database maintenance”,
// 1987). All updates are also repeated in rotation, for nodes that missed them.
import { addTime, type LabTime } from '#base/ids.ts';
import type { RandomStream } from '#base/random.ts';
import type { MembershipRow } from './membership-row';

/**
 * The row limits of one gossip message: rows with a recent status change, and older rows repeated in rotation. They
 * keep a message small even when a partition has marked thousands of nodes down.
 */
const MAX_RECENT_ROWS = 192;
const MAX_ROTATED_ROWS = 64;

interface RecentUpdate {
  readonly row: MembershipRow;
  readonly until: LabTime;
}

export class GossipUpdates {
  /** Recent updates, oldest first. A row may appear more than once. */
  #recent: RecentUpdate[] = [];
  readonly #all = new Map<MembershipRow['node'], MembershipRow>();
  /** The index in `#all` of the next row to repeat. */
  #cursor = 0;

  /** Records a status change, which counts as recent for `forUs`. */
  add(row: MembershipRow, now: LabTime, forUs: number): void {
    this.#recent.push({ row, until: addTime(now, forUs) });
    this.#all.set(row.node, row);
  }

  hasRecent(now: LabTime): boolean {
    if (this.#recent.length > 0 && (this.#recent[0] as RecentUpdate).until <= now)
      this.#recent = this.#recent.filter(({ until }) => until > now);
    return this.#recent.length > 0;
  }

  /** Returns the rows for the next gossip message. If too many are recent, takes a random slice of them. */
  rowsForNextMessage(now: LabTime, random: RandomStream): ReadonlySet<MembershipRow> {
    const rows = new Set<MembershipRow>();
    if (this.#all.size === 0) return rows;
    if (this.hasRecent(now)) {
      const count = this.#recent.length;
      const first = count > MAX_RECENT_ROWS ? random.integer(0, count - 1) : 0;
      for (let i = 0; i < Math.min(count, MAX_RECENT_ROWS); i++)
        rows.add((this.#recent[(first + i) % count] as RecentUpdate).row);
    }
    const all = [...this.#all.values()];
    for (let i = 0; i < Math.min(all.length, MAX_ROTATED_ROWS); i++)
      rows.add(all[this.#cursor++ % all.length] as MembershipRow);
    return rows;
  }
}
