// Names, lists, copies and replaces the IndexedDB databases of a cluster's nodes.
import { type NodeId, nodeId } from '../../base/ids';
import { runSteps } from '../../base/maybe-promise';
import type { Disk } from '../../storage/disk/disk';
import { copyDisk } from '../../storage/import-export/disk-copy';
import { QUARANTINE_FOLDER } from '../../storage/import-export/quarantine';
import { indexedDbDisk } from '../../storage/indexeddb/indexeddb-disk';
import { listDatabases } from '../../storage/indexeddb/list-databases';
import type { WallClock } from '../wall-clock';
import type { NodeDiskCopy, StoredDisks } from '../wire/handover';
import { nodeResourceName } from '../wire/worker-messages';

type DiskName = Omit<NodeDiskCopy, 'copy'>;

export class NodeDatabases implements StoredDisks {
  readonly #lab: string;
  readonly #clock: WallClock;

  constructor(lab: string, clock: WallClock) {
    this.#lab = lab;
    this.#clock = clock;
  }

  /** Skips the lab's other databases. Their names start with a dot, which node names cannot. */
  async list(): Promise<readonly DiskName[]> {
    const prefix = nodeResourceName(this.#lab, '');
    return (await listDatabases(prefix)).flatMap((database) => {
      const [node = '', folder] = database.slice(prefix.length).split('/');
      return node.startsWith('.') ? [] : { node: nodeId(node), isQuarantined: folder !== undefined };
    });
  }

  /** Opening a missing database would create it, so a reader checks first. */
  async has(node: NodeId, isQuarantined = false): Promise<boolean> {
    return (await this.list()).some((disk) => disk.node === node && disk.isQuarantined === isQuarantined);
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

  async replaceAll(disks: readonly NodeDiskCopy[]): Promise<void> {
    const old = await this.list();
    await Promise.all(old.map(({ node, isQuarantined }) => this.diskOf(node, isQuarantined).destroy()));

    await Promise.all(
      disks.map(async ({ node, isQuarantined, copy }) => {
        const session = await this.diskOf(node, isQuarantined).open();
        try {
          await session.commit(copy);
        } finally {
          await session.close();
        }
      }),
    );
  }
}
