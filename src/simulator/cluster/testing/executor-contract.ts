// The contract tests that every executor runs in its real environment.
import { afterEach, describe, expect, it } from 'vitest';
import { labTime, nodeId } from '#base/ids.ts';
import type { LoggedCommand } from '../conductor/commands/command';
import { runLog } from '../conductor/replay/run-log';
import { ClusterRun } from '../conductor/run/cluster-run';
import type { Executor } from '../wire/executor';
import type { LabEvent } from '../wire/lab-event';
import { cut, get, heal, kill, put, randomLog, runOptions, start, wipe } from './scripts';

const SECOND = 1_000_000;

export interface ExecutorContract {
  readonly name: string;
  /** Creates a new executor with empty disks. */
  readonly create: () => Promise<Executor> | Executor;
  /** Returns the reference trace hash from the in-process executor. */
  readonly hashOf: (log: readonly LoggedCommand[], untilUs: number) => Promise<string> | string;
  /** Scales the length of the long tests, from 0 to 1. */
  readonly share: number;
}

async function runTo(run: ClusterRun, timeUs: number): Promise<LabEvent[]> {
  while (await run.advance(labTime(timeUs)));
  return run.takeEvents();
}

export function executorContract({ name, create, hashOf, share }: ExecutorContract): void {
  describe(`executor contract: ${name}`, () => {
    let executor: Executor | undefined;
    const options = runOptions({ nodes: 4, durability: 'relaxed', memtableBytes: 1_000 });

    const createExecutor = async (): Promise<Executor> => {
      executor = await create();
      return executor;
    };

    const runOf = async (log: readonly LoggedCommand[]): Promise<ClusterRun> => {
      const run = new ClusterRun(options, await createExecutor(), log);
      await run.open();
      return run;
    };

    afterEach(async () => {
      await executor?.close();
      for (const { id } of options.settings.nodes) await executor?.wipe(id);
      executor = undefined;
    });

    it('produces the same trace as the in-process executor for a run with faults', async () => {
      const untilUs = Math.round(6 * SECOND * share);
      const log = randomLog(3, options.settings, Math.round(40 * share), untilUs);
      const run = await runLog(options, await createExecutor(), log, labTime(untilUs));
      expect(run.hash()).toBe(await hashOf(log, untilUs));
    });

    it('a value written through one node can be read through another', async () => {
      const run = await runOf([]);
      await run.apply([put(1, 'cart', 'milk', 'n1')]);
      await runTo(run, SECOND);
      await run.apply([get(2, 'cart', 'n4')]);
      await runTo(run, 2 * SECOND);
      const replies = run.takeReplies().filter(({ reply }) => reply.closed);
      expect(replies.map(({ reply }) => [reply.request, reply.outcome])).toEqual([
        ['r1', 'ok'],
        ['r2', 'ok'],
      ]);
      expect(replies[1]?.reply.siblings).toMatchObject([{ value: { type: 'string', text: 'milk' } }]);
    });

    disksContract(async () => ({ run: await runOf([]), executor: executor as Executor }));

    it('keeps a node’s durable data after a kill, and deletes it on a wipe', async () => {
      const run = await runOf([]);
      await run.apply([put(1, 'cart', 'milk', 'n1')]);
      await runTo(run, SECOND);
      await run.apply([kill('n1'), kill('n2'), kill('n3'), kill('n4')]);
      await run.apply([start('n1'), start('n2'), start('n3'), start('n4')]);
      const recovered = (await runTo(run, 2 * SECOND)).filter(
        (event) => event.kind === 'VersionStored' && event.cause === 'recovered',
      );
      expect(recovered).toHaveLength(options.settings.n);
      await run.apply([wipe('n1'), wipe('n2'), wipe('n3'), wipe('n4')]);
      const events = await runTo(run, 3 * SECOND);
      expect(events.filter((event) => event.kind === 'NodeStarted' && event.freshDisk)).toHaveLength(4);
      await run.apply([get(2, 'cart')]);
      await runTo(run, 4 * SECOND);
      expect(run.takeReplies().at(-1)?.reply).toMatchObject({ outcome: 'ok', siblings: [] });
    });

    it('loses a write if the nodes are killed before it reaches their disks', async () => {
      const run = await runOf([]);
      await run.apply([put(1, 'cart', 'milk')]);
      const written = (await runTo(run, 2 * 1000)).filter((event) => event.kind === 'VersionStored');
      expect(written).toEqual([]);
      await run.apply(['n1', 'n2', 'n3', 'n4'].map(kill));
      await run.apply(['n1', 'n2', 'n3', 'n4'].map(start));
      const events = await runTo(run, SECOND);
      expect(events.filter((event) => event.kind === 'VersionStored')).toEqual([]);
    });

    it('produces the same trace when stepped one event at a time', async () => {
      const untilUs = Math.round(1.5 * SECOND * share);
      const log = randomLog(5, options.settings, Math.round(12 * share), untilUs);
      const run = await runOf(log);
      for (let left = 200; run.nextAt < untilUs && left > 0; left--) await run.step();
      await runTo(run, untilUs);
      expect(run.hash()).toBe(await hashOf(log, untilUs));
    });

    it('delivers no messages over a cut link until it is healed', async () => {
      const run = await runOf([]);
      await run.apply([cut('n1>n2', 'n2>n1')]);
      const events = await runTo(run, 3 * SECOND);
      const delivered = events.filter((event) => event.kind === 'MessageDelivered');
      expect(delivered.some(({ from, node }) => from === 'n1' && node === 'n2')).toBe(false);
      expect(delivered.some(({ from, node }) => from === 'n1' && node === 'n3')).toBe(true);
      await run.apply([heal('n1>n2', 'n2>n1')]);
      const healed = await runTo(run, 6 * SECOND);
      expect(
        healed.some((event) => event.kind === 'MessageDelivered' && event.from === 'n1' && event.node === 'n2'),
      ).toBe(true);
    });

    it('ignores a kill of a node that is not running', async () => {
      const run = await runOf([]);
      await run.apply([put(1, 'cart', 'milk', 'n1')]);
      await runTo(run, SECOND);
      await run.apply([kill('n1')]);
      const files = await executor?.exportDisk(nodeId('n1'));
      await executor?.kill(nodeId('n1'));
      await executor?.kill(nodeId('n9')); // never started
      expect(await executor?.exportDisk(nodeId('n1'))).toEqual(files);
      await run.apply([start('n1'), get(2, 'cart', 'n1')]);
      await runTo(run, 2 * SECOND);
      expect(run.takeReplies().at(-1)?.reply).toMatchObject({ request: 'r2', outcome: 'ok' });
    });
  });
}

function disksContract(open: () => Promise<{ run: ClusterRun; executor: Executor }>): void {
  it('exports the same files from a running or stopped node, and imports them into another node', async () => {
    const { run, executor } = await open();
    await run.apply([put(1, 'cart', 'milk', 'n1')]);
    await runTo(run, SECOND);
    const running = await executor.exportDisk(nodeId('n1'));
    expect(running.map(([file]) => file)).toContain('CURRENT');
    await run.apply([kill('n1'), kill('n2')]);
    expect(await executor.exportDisk(nodeId('n1'))).toEqual(running);
    await executor.importDisk(nodeId('n2'), running);
    expect(await executor.exportDisk(nodeId('n2'))).toEqual(running);
  });

  it('includes a quarantined disk in exports until the node is wiped', async () => {
    const { run, executor } = await open();
    const n1 = nodeId('n1');
    await run.apply([kill('n1')]);
    const kept = (await executor.quarantine(n1)).map(([name, bytes]) => [`damaged/${name}`, bytes]);
    expect(await executor.exportDisk(n1)).toEqual(kept);
    await run.apply([start('n1')]);
    const both = await executor.exportDisk(n1);
    expect([both[0]?.[0], both.slice(-kept.length)]).toEqual(['CURRENT', kept]);
    await run.apply([kill('n1'), wipe('n1')]);
    expect(await executor.exportDisk(n1)).toEqual([]);
  });
}
