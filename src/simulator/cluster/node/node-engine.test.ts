// Checks that storage settings reach the nodes' engines.
import { describe, expect, it } from 'vitest';
import { prepareBoot } from '#store/protocol/boot.ts';
import { ClusterRun } from '../conductor/run/cluster-run';
import { InProcessExecutor } from '../executors/in-process-executor';
import { expectSync, put, runOptions, runTo } from '../testing/scripts';

describe('the cluster’s storage settings (rule 34)', () => {
  it('decide when a node flushes its memtable', () => {
    const tablesWith = (memtableBytes: number): number => {
      const run = new ClusterRun(runOptions({ nodes: 3, memtableBytes }), new InProcessExecutor({ boot: prepareBoot }));
      expectSync(run.open());
      for (let i = 0; i < 10; i++) {
        expectSync(run.apply([put(i, `key ${i}`, 'x'.repeat(100), 'n1')]));
        runTo(run, 100_000 * (i + 1));
      }
      return run.takeEvents().filter(({ kind }) => kind === 'TableWritten').length;
    };
    expect(tablesWith(262_144)).toBe(0);
    expect(tablesWith(512)).toBeGreaterThan(3);
  });

  it('decide how tables are compressed (rule 35)', { tags: 'long' }, () => {
    const tableBytes = (compression: 'none' | 'snappy'): number => {
      const settings = { nodes: 3, memtableBytes: 2_048, compression };
      const run = new ClusterRun(runOptions(settings), new InProcessExecutor({ boot: prepareBoot }));
      expectSync(run.open());
      for (let i = 0; i < 40; i++) {
        expectSync(run.apply([put(i, `key ${i}`, 'x'.repeat(200), 'n1')]));
        runTo(run, 100_000 * (i + 1));
      }
      return run.takeEvents().reduce((sum, event) => sum + (event.kind === 'TableWritten' ? event.bytes : 0), 0);
    };
    expect(tableBytes('snappy')).toBeGreaterThan(0);
    expect(tableBytes('snappy')).toBeLessThan(0.7 * tableBytes('none'));
  });

  it.each(['levelled', 'size-tiered'] as const)('decide how tables are compacted (%s; rule 36)', (compaction) => {
    const run = new ClusterRun(
      runOptions({ nodes: 3, memtableBytes: 512, compaction }),
      new InProcessExecutor({ boot: prepareBoot }),
    );
    expectSync(run.open());
    for (let i = 0; i < 40; i++) {
      expectSync(run.apply([put(i, `key ${i % 7}`, 'x'.repeat(100), 'n1')]));
      runTo(run, 100_000 * (i + 1));
    }
    const levels = run.takeEvents().flatMap((event) => (event.kind === 'CompactionEnded' ? [event.outputLevel] : []));
    expect(levels[0]).toBe(compaction === 'levelled' ? 1 : 6);
  });
});
