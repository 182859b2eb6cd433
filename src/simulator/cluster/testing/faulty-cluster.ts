// An in-process cluster whose disks fail on demand.
import { prepareBoot } from '#store/protocol/boot.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import type { Disk } from '#store/storage/disk/disk.ts';
import { type DiskFault, type FaultyDisk, faultyDisk } from '#store/storage/disk/faulty-disk.ts';
import { memoryDisk } from '#store/storage/disk/memory-disk.ts';
import type { Command } from '../conductor/commands/command';
import { ClusterRun } from '../conductor/run/cluster-run';
import { InProcessExecutor } from '../executors/in-process-executor';
import type { LabEvent } from '../wire/lab-event';
import { expectSync, kill, runOptions, runTo, start } from './scripts';

export interface FaultyCluster {
  readonly run: ClusterRun;
  submit(...commands: Command[]): void;
  inject(node: string, fault: DiskFault): void;
  /** Runs for `us` µs of lab time and returns the events since the last call. */
  runFor(us: number): LabEvent[];
}

/** Opens a cluster with a fault-injecting disk on each node. `createInnerDisk` creates the disk that each one wraps. */
export function faultyCluster(config: SettingsInput = {}, createInnerDisk: () => Disk = memoryDisk): FaultyCluster {
  const disks = new Map<string, FaultyDisk>();
  const diskOf = (node: string): FaultyDisk => {
    const disk = faultyDisk(createInnerDisk());
    disks.set(node, disk);
    return disk;
  };
  const run = new ClusterRun(runOptions(config), new InProcessExecutor({ boot: prepareBoot, diskOf }));
  expectSync(run.open());
  return {
    run,
    submit: (...commands) => expectSync(run.apply(commands)),
    inject: (node, fault) => disks.get(node)?.inject(fault),
    runFor(us) {
      runTo(run, run.now + us);
      return run.takeEvents();
    },
  };
}

/** Corrupts a block of the first SSTable, sparing the node's metadata. Restarts the node to empty its cache. */
export function damageTable({ submit, inject }: FaultyCluster, node: string): void {
  submit(kill(node));
  inject(node, { kind: 'Damage', store: 'sst', how: 'flipped', chunk: 0, offset: 0.4 });
  submit(start(node));
}
