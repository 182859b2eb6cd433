// A fallback stores hints and a per-key actor ID. Tests when these records are deleted (rules 15, 26).
import { expect, it } from 'vitest';
import { textOf, utf8 } from '#base/bytes.ts';
import { prepareBoot } from '#store/protocol/boot.ts';
import type { Disk } from '#store/storage/disk/disk.ts';
import { memoryDisk } from '#store/storage/disk/memory-disk.ts';
import { openEngine } from '#store/storage/engine/engine.ts';
import { InProcessExecutor } from '../../executors/in-process-executor';
import { expectSync, kill, put, runOptions, runTo, start } from '../../testing/scripts';
import type { LabEvent } from '../../wire/lab-event';
import { ClusterRun } from '../run/cluster-run';

const SECOND = 1_000_000;

it('a fallback deletes its per-key actor ID with the key’s last hint, and never reuses that ID (rule 15)', () => {
  const disks = new Map<string, Disk>();
  const diskOf = (node: string): Disk => {
    const disk = disks.get(node) ?? memoryDisk();
    disks.set(node, disk);
    return disk;
  };

  const options = runOptions({ nodes: 4, r: 1, w: 1, antiEntropy: false });
  const run = new ClusterRun(options, new InProcessExecutor({ boot: prepareBoot, diskOf }));
  const events: LabEvent[] = [];
  const runFor = (us: number): void => {
    runTo(run, run.now + us);
    events.push(...run.takeEvents());
  };

  /** Kills the node, reads the fallback records from its disk and restarts it. */
  const recordsOf = (node: string): string[] => {
    expectSync(run.apply([kill(node)]));
    const engine = expectSync(openEngine(diskOf(node), { onEvent: () => undefined }));
    const found = ['a/', 'h/'].flatMap((prefix) => expectSync(engine.scan(utf8(prefix))).map(([key]) => textOf(key)));
    expectSync(engine.close());
    expectSync(run.apply([start(node)]));
    runFor(5 * SECOND);
    return found;
  };

  expectSync(run.open());
  expectSync(run.apply([put(0, 'cart', 'first')]));
  runFor(SECOND);
  const preference = events.flatMap((event) => (event.kind === 'CoordinationStarted' ? event.preference : []));
  const standIn = ['n1', 'n2', 'n3', 'n4'].find((node) => !preference.some((one) => one === node)) ?? '';

  const putWhileAway = (request: number): string[] => {
    const from = events.length;
    expectSync(run.apply(preference.map((node) => kill(node))));
    runFor(20 * SECOND);
    expectSync(run.apply([put(request, 'cart', `value ${request}`, standIn)]));
    runFor(SECOND);
    return events.slice(from).flatMap((event) => (event.kind === 'VersionMinted' ? [event.dot.actor] : []));
  };

  expect(putWhileAway(1)).toEqual([`${standIn}+1`]);
  expect(recordsOf(standIn)).toEqual(['a/cart', expect.stringMatching(/^h\/n\d\/cart$/)]);

  expectSync(run.apply(preference.map((node) => start(node))));
  runFor(20 * SECOND);
  expect(recordsOf(standIn)).toEqual([]);
  expect(putWhileAway(2)).toEqual([`${standIn}+2`]);
});
