import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { captureRun } from '#simulator/lab/runs/run-file.ts';
import { encodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { storageHeadline } from '#simulator/trace/headlines/storage-headline.ts';
import { writeUntil } from './sample-data';

const node = nodeId('n2');

it.each([{}, { memtableBytes: 512 }, { compaction: 'size-tiered' as const, memtableBytes: 16_384 }])(
  'with %j, writing stops at the node’s flush or compaction, which then stays the headline',
  { tags: 'long' },
  async (config) => {
    const lab = await create(config);
    const headlineLater = async () => {
      await lab.runFor(5000);
      const { result: contents } = await lab.inspect({ kind: 'Engine', node, key: 'd/' });
      return storageHeadline({ view: lab.trace.latest(), node, contents, read: undefined, followsPuts: true });
    };

    await writeUntil(lab, node, 'flush');
    expect(await headlineLater()).toMatchObject({ kind: 'flushed' });
    for (const presses of [1, 2]) {
      await writeUntil(lab, node, 'compaction');
      expect(await headlineLater()).toMatchObject({ kind: 'compacted' });
      expect(lab.events({ kind: 'CompactionEnded', node })).toHaveLength(presses);
      expect(lab.view('storage').get(node)?.lastMerge?.droppedVersions).toBeGreaterThan(0);
    }

    for (const key of lab.view('versions').keys()) expect((await lab.get(key, { all: true })).siblings).toHaveLength(1);
    expect(encodeRunLink(await captureRun(lab)).length).toBeLessThan(11_000);
    await lab.close();
  },
);
