// Backs up and restores node disks during a swarm run.
import { toBase64 } from '#base/base64.ts';
import type { NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { expectSync } from '#base/maybe-promise.ts';
import type { Command } from '../cluster/conductor/commands/command';
import { loadDiskImageModule } from '../cluster/conductor/disk-images/lazy-disk-image';
import type { Executor } from '../cluster/wire/executor';

/** Loaded up front, because swarm runs are synchronous and cannot await an import. */
const { packDisk, unpackDisk } = await loadDiskImageModule();

export class Backups {
  readonly #executor: Executor;
  readonly #zips = new Map<NodeId, string>();

  constructor(executor: Executor) {
    this.#executor = executor;
  }

  /** Exports the node's disk. Keeps the previous backup if the disk is unreadable or too damaged to import. */
  takeBackup(node: NodeId): void {
    try {
      const zip = packDisk(expectSync(this.#executor.exportDisk(node)));
      unpackDisk(zip, () => true, node);
      this.#zips.set(node, toBase64(zip));
    } catch (thrown) {
      if (!(thrown instanceof LabError)) throw thrown;
    }
  }

  /** Returns the commands that restore the node's latest backup, or none if it has no backup. */
  restoreCommands(node: NodeId): readonly Command[] {
    const zip = this.#zips.get(node);
    if (zip === undefined) return [];
    return [
      { kind: 'Kill', node },
      { kind: 'ImportDisk', node, zip },
      { kind: 'Start', node },
    ];
  }
}
