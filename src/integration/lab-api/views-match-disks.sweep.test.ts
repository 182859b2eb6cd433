// Compares the replicas shown in the views with the actual disk contents after random actions. To rerun a seed:
// `npx vitest run --project sweep views-match-disks -t 'seed 17$'`.
import { unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { labTime, type NodeId } from '#base/ids.ts';
import { expectSync, runSteps } from '#base/maybe-promise.ts';
import { randomStream } from '#base/random.ts';
import { sweep } from '#base/testing/sweep.ts';
import { diskFromFiles, openEngineSync } from '#simulator/cluster/conductor/disk-images/leveldb-files.ts';
import { NodeStorage } from '#simulator/cluster/node/node-storage.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { versionId } from '#simulator/trace/events/causality.ts';
import { decodeHint, decodeSet, parseRecordKey } from '#store/protocol/records.ts';
import type { VersionSet } from '#store/protocol/versions/version-set.ts';
import { PRESETS, playRandomHistory } from '../testing/random-history';

const idsOf = ({ siblings }: VersionSet): string => siblings.map(({ dot }) => versionId(dot)).join(' ');

/** Reads the disk as the node would, skipping corrupt blocks. */
async function onDisk(lab: ObservableLab, node: NodeId): Promise<readonly string[]> {
  const engine = openEngineSync(diskFromFiles(Object.entries(unzipSync(await lab.exportDisk(node)))));
  const random = randomStream(1, 'disk');
  const storage = new NodeStorage(engine, { minMs: 1, maxMs: 1 }, random, labTime(0), () => new Uint8Array(0));
  const records = expectSync(runSteps(storage.readStartupRecords()));
  return records.flatMap(({ key: name, value }) => {
    const record = parseRecordKey(name);
    if (record.kind === 'data') return `${record.key}: ${idsOf(decodeSet(value))}`;
    return record.kind === 'hint' ? `${record.key} for ${record.owner}: ${idsOf(decodeHint(value).set)}` : [];
  });
}

function inViews(lab: ObservableLab, node: NodeId): readonly string[] {
  const copies = [...lab.view('versions').values()].flatMap(({ key, holders }) => {
    const holder = holders.get(node);
    return holder === undefined ? [] : `${key}: ${holder.holds.join(' ')}`;
  });
  const hints = [...lab.view('hints').held.values()].filter(({ holder }) => holder === node);
  return [...copies, ...hints.map(({ key, owner, holds }) => `${key} for ${owner}: ${holds.join(' ')}`)];
}

/** False for a crashed node, or if its disk was imported or corrupted and the node has not started since. */
const isDiskTraced = (lab: ObservableLab, node: NodeId): boolean => {
  const { state } = lab.view('nodes').get(node) ?? {};
  const { imported, flipped } = lab.view('storage').get(node) ?? {};
  return state !== 'crashed' && imported === undefined && flipped === undefined;
};

/** Corrupts table blocks. Only user data is lost, because a node's own metadata is in its log. */
async function damageTables(lab: ObservableLab): Promise<void> {
  for (const [node, { state }] of lab.view('nodes')) if (state === 'live') await lab.flipBit(node, 'table');
}

const SETTINGS = { antiEntropyIntervalMs: 1000, memtableBytes: 40_000, tombstoneGraceMs: 2000 } as const;

/** A node starts twice at one lab time, and loses keys in between. */
const TWO_STARTS = 7520071;

it.each([...sweep({ whole: 100, sample: 1 }), TWO_STARTS])(
  'the replicas and hints reported by lab.view() match the records on each node’s disk: seed %i',
  { tags: 'long' },
  async (seed) => {
    const lab = await create(SETTINGS, { seed });
    const fill = (key: string) => lab.put(key, key.padEnd(3000, '.'));
    await Promise.all(Array.from({ length: 40 }, (_, i) => fill(`filler ${i}`)));
    for (const day of [() => playRandomHistory(lab, seed, PRESETS.chaos), () => damageTables(lab)]) {
      await day();
      for (const [node, { keys, hintsHeld }] of lab.view('nodes')) {
        if (!isDiskTraced(lab, node)) continue;
        const shown = inViews(lab, node);
        expect([node, [...shown].sort()]).toEqual([node, [...(await onDisk(lab, node))].sort()]);
        expect(shown.filter((line) => line.includes(' for '))).toHaveLength(hintsHeld);
        const withValue = [...lab.view('versions').values()].filter(({ holders }) => holders.get(node)?.hasValue);
        expect(withValue).toHaveLength(keys);
      }
    }
    await lab.close();
  },
);
