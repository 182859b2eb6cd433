// Simulates browser sessions in one thread. Disks and journal outlive each lab, and a lab can crash at any call.
import type { NodeId } from '#base/ids.ts';
import type {
  ConductorPorts,
  LegacyCluster,
  OpenOptions,
  ResumeOptions,
} from '#simulator/cluster/conductor/conductor-api.ts';
import { InProcessExecutor } from '#simulator/cluster/executors/in-process-executor.ts';
import { realClock, type WallClock } from '#simulator/cluster/wall-clock.ts';
import type { DiskSummary, Executor } from '#simulator/cluster/wire/executor.ts';
import { ConductorService } from '#simulator/lab/conductor-client/conductor-service.ts';
import { ClusterLab } from '#simulator/lab/facade/cluster-lab.ts';
import { prepareBoot } from '#store/protocol/boot.ts';
import { type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import type { Disk, DiskSession } from '#store/storage/disk/disk.ts';
import { memoryDisk } from '#store/storage/disk/memory-disk.ts';
import type { DiskCopy } from '#store/storage/import-export/disk-copy.ts';

/** The disk or executor call at which the lab crashes. If `lands` is true, that call still takes effect. */
export interface CrashPoint {
  readonly among: readonly (keyof Executor | keyof DiskSession)[];
  /** Crashes at the n-th matching call, counting from 1. */
  readonly number: number;
  readonly lands: boolean;
}

const clusterOf = (config: SettingsInput, seed: number): OpenOptions['cluster'] => ({
  settings: settingsFrom(config, 'workers'),
  seed,
  executor: 'workers',
});

export class Sessions {
  /** The disk of every node that ever existed. */
  readonly disks = new Map<NodeId, Disk>();
  readonly journal: Disk = memoryDisk();
  /** The simulated free storage quota. */
  freeBytes = Number.POSITIVE_INFINITY;
  /** Every call to the nodes, disks and journal, with its arguments. */
  readonly calls: [name: string, given: readonly unknown[]][] = [];
  readonly #executor: Executor;
  /** Whether the current lab has crashed. */
  #life = { isOver: true };
  #crashPoint: (CrashPoint & { readonly end: () => void }) | undefined;

  constructor(private readonly clock: WallClock = realClock) {
    const diskOf = (node: NodeId): Disk => {
      const disk = memoryDisk();
      this.disks.set(node, disk);
      return disk;
    };
    const executor = new InProcessExecutor({ boot: prepareBoot, diskOf });
    const disks = executor.disks.bind(executor);
    const isThere = ({ node }: DiskSummary): boolean =>
      (executor.copyDisk(node, Number.POSITIVE_INFINITY) as DiskCopy).length > 0;
    this.#executor = Object.assign(executor, {
      close: () => this.#killAll(), // the real close would discard the disks
      disks: () => (disks() as readonly DiskSummary[]).filter(isThere), // a browser does not list deleted databases
    });
  }

  create(config: SettingsInput = {}, seed = 1): Promise<ClusterLab> {
    return this.#open({ name: 'sessions', cluster: clusterOf(config, seed) });
  }

  /** `earlier` is a cluster saved before journals existed. `seen` is the last lab time that the page displayed. */
  resume(earlier?: LegacyCluster, seen?: ResumeOptions['seen'], isUnreadable = false): Promise<ClusterLab> {
    const resume = { earlier, seen, isUnreadable };
    return this.#open({ name: 'sessions', cluster: clusterOf({}, 1), resume });
  }

  /** Simulates a crash: all nodes stop and the lab's pending calls never settle. */
  crash(): void {
    this.#life.isOver = true;
    this.#killAll();
    const crashPoint = this.#crashPoint;
    this.#crashPoint = undefined;
    crashPoint?.end();
  }

  /** Resolves to false if the scenario finishes before the crash point. */
  crashesDuring(scenario: () => Promise<unknown>, crashPoint: CrashPoint): Promise<boolean> {
    return new Promise((resolve, reject) => {
      this.#crashPoint = { ...crashPoint, end: () => resolve(true) };
      scenario().then(() => {
        this.#crashPoint = undefined;
        resolve(false);
      }, reject);
    });
  }

  #killAll(): void {
    for (const node of this.disks.keys()) void this.#executor.kill(node);
  }

  #open(options: OpenOptions): Promise<ClusterLab> {
    const life = { isOver: false };
    this.#life = life;
    const journal: Disk = {
      open: () => this.#crashable(this.journal.open() as DiskSession, life), // in-memory disks are synchronous
      destroy: () => this.journal.destroy(),
    };
    const ports: ConductorPorts = {
      executorFor: ({ executor }, _name, replay) =>
        executor === 'workers'
          ? this.#crashable(this.#executor, life)
          : new InProcessExecutor({ boot: prepareBoot, ...replay }),
      journalDisk: () => this.#crashable(journal, life),
      hasRoomFor: async (contents) => contents.reduce((sum, { length }) => sum + length, 0) <= this.freeBytes,
      clock: this.clock,
    };
    return ClusterLab.open(options, (given, feed) => ConductorService.open(given, feed, ports));
  }

  #crashable<T extends object>(thing: T, life: { readonly isOver: boolean }): T {
    const forEver = new Promise(() => undefined);
    return new Proxy(thing, {
      get: (target, name) => {
        const method: unknown = Reflect.get(target, name);
        if (typeof method !== 'function') return method;
        return (...given: unknown[]) => {
          if (life.isOver) return forEver;
          this.calls.push([String(name), given]);
          const dies = this.#crashesAt(name);
          const answer = dies && this.#crashPoint?.lands === false ? undefined : method.apply(target, given);
          if (!dies) return answer;
          this.crash();
          return forEver;
        };
      },
    });
  }

  #crashesAt(name: string | symbol): boolean {
    const crashPoint = this.#crashPoint;
    if (crashPoint === undefined || !crashPoint.among.some((one) => one === name)) return false;
    this.#crashPoint = { ...crashPoint, number: crashPoint.number - 1 };
    return crashPoint.number === 1;
  }
}
