// Tracks open snapshots. Overwritten versions are kept while a snapshot can see them (leveldb db/snapshot.h).
import { LabError } from '#base/lab-error.ts';

/** More open snapshots than this indicates a leak. */
const MAX_SNAPSHOTS = 10_000;

/** The database as it was at one moment. */
export interface Snapshot {
  /** Sequence number of the last visible write. */
  readonly sequence: number;
  /** Idempotent. */
  release(): void;
}

export class SnapshotList {
  /** The open snapshots, oldest first, because sequence numbers only rise. */
  private readonly held: Snapshot[] = [];

  get count(): number {
    return this.held.length;
  }

  /** The oldest snapshot's sequence number, or `fallback` if there is none. */
  oldestSequence(fallback: number): number {
    return this.held[0]?.sequence ?? fallback;
  }

  /** The newest snapshot's sequence number, or 0 if there is none. */
  newestSequence(): number {
    return this.held.at(-1)?.sequence ?? 0;
  }

  take(sequence: number): Snapshot {
    if (this.held.length >= MAX_SNAPSHOTS) {
      throw new LabError(
        'too-many-snapshots',
        `${MAX_SNAPSHOTS} snapshots are open, which is the limit. Release unused snapshots.`,
      );
    }
    const snapshot: Snapshot = {
      sequence,
      release: () => {
        const index = this.held.indexOf(snapshot);
        if (index >= 0) this.held.splice(index, 1);
      },
    };
    this.held.push(snapshot);
    return snapshot;
  }
}
