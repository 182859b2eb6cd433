// Names, lists, copies and replaces the IndexedDB databases of a cluster's nodes.
import { type NodeId, nodeId } from '#base/ids.ts';
import { runSteps } from '#base/maybe-promise.ts';
import type { Disk } from '#store/storage/disk/disk.ts';
import { copyDisk } from '#store/storage/import-export/disk-copy.ts';
import { QUARANTINE_FOLDER } from '#store/storage/import-export/quarantine.ts';
import { indexedDbDisk } from '#store/storage/indexeddb/indexeddb-disk.ts';
import { listDatabases } from '#store/storage/indexeddb/list-databases.ts';
import type { WallClock } from '../wall-clock';
import { isSameDisk, type NodeDiskCopy, type NodeDiskName, type StoredDisks } from '../wire/handover';
import { nodeResourceName } from '../wire/worker-messages';

export class NodeDatabases implements StoredDisks {
  readonly #lab: string;
  readonly #clock: WallClock;

  constructor(lab: string, clock: WallClock) {
    this.#lab = lab;
    this.#clock = clock;
  }

  /** Skips the lab's other databases. Their names start with a dot, which node names cannot. */
  async list(): Promise<readonly NodeDiskName[]> {
    const prefix = nodeResourceName(this.#lab, '');
    return (await listDatabases(prefix)).flatMap((database) => {
      const [node = '', folder] = database.slice(prefix.length).split('/');
      return node.startsWith('.') ? [] : { node: nodeId(node), isQuarantined: folder !== undefined };
    });
  }

  /** Opening a missing database would create it, so a reader checks first. */
  async has(node: NodeId, isQuarantined = false): Promise<boolean> {
    return (await this.list()).some((disk) => isSameDisk(disk, { node, isQuarantined }));
  }

  /** Returns a disk of a stopped node. A disk error rejects the call that is using the disk. */
  diskOf(node: NodeId, isQuarantined = false): Disk {
    const name = nodeResourceName(this.#lab, isQuarantined ? `${node}/${QUARANTINE_FOLDER}` : node);
    return indexedDbDisk({ name, startTimer: this.#clock.after, onError: () => {} });
  }

  async copyAll(maxBytes: number): Promise<readonly NodeDiskCopy[] | undefined> {
    const names = await this.list();
    const copies = await Promise.all(
      names.map(async (name) => {
        const copy = await runSteps(copyDisk(this.diskOf(name.node, name.isQuarantined), maxBytes / names.length));
        return copy && { ...name, copy };
      }),
    );
    return copies.every((copy) => copy !== undefined) ? copies : undefined;
  }

  async destroyAllExcept(kept: readonly NodeDiskName[]): Promise<void> {
    const others = (await this.list()).filter((disk) => !kept.some((each) => isSameDisk(each, disk)));
    await Promise.all(others.map(({ node, isQuarantined }) => this.diskOf(node, isQuarantined).destroy()));
  }

  async write({ node, isQuarantined, copy }: NodeDiskCopy): Promise<void> {
    const session = await this.diskOf(node, isQuarantined).open();
    try {
      await session.commit(copy);
    } finally {
      await session.close();
    }
  }
}
