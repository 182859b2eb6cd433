// A node's disk for replaying a session that ended when the page closed. The real disk's watermark (a record of how far
// the node had run) identifies its last stored write. This disk also accepts later writes, but keeps a copy without
// them.
import type { Disk, DiskSession } from '#store/storage/disk/disk.ts';
import type { CopyableDisk } from '#store/storage/disk/memory-disk.ts';
import { MARK } from '#store/storage/format/integrity-records.ts';
import { decodeWatermark, type Watermark } from '../../wire/watermark';

export class CutoffDisk implements Disk {
  readonly #disk: CopyableDisk;
  readonly #session: number;
  readonly #realWatermark: Watermark | undefined;
  /**
   * A copy of this disk after the last write that the real disk also stored. Undefined until `startCheckingWatermark`
   * is called, because all earlier writes are known to be durable.
   */
  #lastDurable: { readonly disk: CopyableDisk; readonly reach: Watermark | undefined } | undefined;
  readonly #position: () => number;
  /** Trace position of the first write that never reached the real disk, or Infinity if all did. */
  firstLostPosition = Number.POSITIVE_INFINITY;

  /** `found` is the real disk's watermark at the end of the session. `position` returns the current trace position. */
  constructor(disk: CopyableDisk, session: number, found: Watermark | undefined, position: () => number) {
    this.#disk = disk;
    this.#session = session;
    this.#realWatermark = found;
    this.#position = position;
  }

  /** From now on, checks whether the real disk also stored each write. */
  startCheckingWatermark(): void {
    this.#lastDurable = copyWithWatermark(this.#disk);
  }

  /** The disk's contents at the end of the session. */
  get finalDisk(): CopyableDisk {
    return this.#lastDurable?.disk ?? this.#disk;
  }

  /** True if the real disk has writes from the session's last instant that the replay has not made yet. */
  get isBehind(): boolean {
    const { session, until, events } = this.#realWatermark ?? { session: 0, until: 0, events: 0 };
    if (session !== this.#session || events === 0 || this.firstLostPosition < Number.POSITIVE_INFINITY) return false;
    const reach = this.#lastDurable?.reach;
    return reach?.until !== until || reach.events !== events;
  }

  open(): DiskSession {
    const session = this.#disk.open() as DiskSession; // memory disks are synchronous
    return {
      readMeta: (name) => session.readMeta(name),
      readChunks: (...place) => session.readChunks(...place),
      listFiles: (store) => session.listFiles(store),
      close: () => session.close(),
      commit: (writes) => {
        void session.commit(writes);
        this.#checkWatermark();
      },
    };
  }

  destroy(): void {
    void this.#disk.destroy();
    this.#checkWatermark();
  }

  #checkWatermark(): void {
    if (this.#lastDurable === undefined) return;
    const state = copyWithWatermark(this.#disk);
    if (this.#wasDurable(state.reach)) {
      this.#lastDurable = state;
      this.firstLostPosition = Number.POSITIVE_INFINITY;
    } else this.firstLostPosition = Math.min(this.firstLostPosition, this.#position());
  }

  #wasDurable(reach: Watermark | undefined): boolean {
    const found = this.#realWatermark;
    if (found === undefined || reach === undefined) return found === reach;
    if (reach.session !== found.session || reach.start !== found.start || reach.flips > found.flips) return false;
    if (found.session !== this.#session) return true; // the node was not started in this session
    return reach.until < found.until || (reach.until === found.until && reach.events <= found.events);
  }
}

function copyWithWatermark(disk: CopyableDisk): { readonly disk: CopyableDisk; readonly reach: Watermark | undefined } {
  const copy = disk.copy();
  const mark = (copy.open() as DiskSession).readMeta(MARK) as Uint8Array | undefined;
  return { disk: copy, reach: mark?.length ? decodeWatermark(mark) : undefined };
}
