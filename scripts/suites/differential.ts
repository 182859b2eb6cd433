// `npm run differential [operations] [seed]`: differential test of four engine configurations against LevelDB.
// Defaults to a million operations.
import { compareWithLevel } from '#store/storage/testing/differential.ts';

const total = Number(process.argv[2] ?? 1_000_000);
const firstSeed = Number(process.argv[3] ?? 1);
const SETTINGS = [
  { memtableBytes: 16_000, compaction: 'levelled' },
  { memtableBytes: 16_000, compaction: 'size-tiered' },
  { memtableBytes: 64_000, compaction: 'levelled', compression: 'snappy' },
  { memtableBytes: 64_000, compaction: 'size-tiered', cacheBytes: 20_000 },
] as const;

for (const [i, settings] of SETTINGS.entries()) {
  const operations = Math.ceil(total / SETTINGS.length);
  const counts = await compareWithLevel(firstSeed + i, operations, settings);
  console.log(
    `${JSON.stringify(settings)}: ${operations} operations, ${counts.reads} reads and ${counts.entries} range entries matched, ${counts.compactions} compactions, ${counts.finalKeys} final keys read by LevelDB from the export`,
  );
}
