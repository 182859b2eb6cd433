// A disk that can move to another backend while it is open, as from memory to IndexedDB.
import { assert } from '#base/assert.ts';
import { type MaybePromise, runSteps, type Steps, wait } from '#base/maybe-promise.ts';
import type { Disk, DiskSession } from './disk';

export class SwitchableDisk implements Disk {
  #disk: Disk;
  #session: DiskSession | undefined;

  constructor(disk: Disk) {
    this.#disk = disk;
  }

  /** The open session of the current backend. */
  get session(): DiskSession {
    assert(this.#session !== undefined, 'a switchable disk must be open');
    return this.#session;
  }

  /** REQUIRES: `session` is open on `disk`, which has the same contents as this disk, and no call is pending. */
  switchTo(disk: Disk, session: DiskSession): void {
    this.#disk = disk;
    this.#session = session;
  }

  open(): MaybePromise<DiskSession> {
    return runSteps(this.#open());
  }

  destroy(): MaybePromise<void> {
    return this.#disk.destroy();
  }

  *#open(): Steps<DiskSession> {
    this.#session = yield* wait(this.#disk.open());
    return {
      readMeta: (name) => this.session.readMeta(name),
      readChunks: (...range) => this.session.readChunks(...range),
      listFiles: (store) => this.session.listFiles(store),
      commit: (writes) => this.session.commit(writes),
      close: () => this.session.close(),
    };
  }
}
