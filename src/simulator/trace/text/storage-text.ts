// Describes storage engine events.
import type { StorageEvent } from '#store/storage/storage-event.ts';
import type { EventOf } from '../events/event';
import type { Descriptions } from './shared-text';
import { countText, sizeText } from './units';

export const STORAGE_DESCRIPTIONS: Descriptions<StorageEvent> = {
  LogAppended: (event, who) =>
    `${who} appended ${countText(event.records, 'record')} (${sizeText(event.bytes)}) to its log; the memtable holds ${sizeText(event.memtableBytes)} of ${sizeText(event.memtableLimitBytes)}`,
  MemtableRotated: (event, who) =>
    `${who} ${event.requested ? 'flushes its memtable on request' : 'has a full memtable'} (${countText(event.entries, 'entry', 'entries')}, ${sizeText(event.bytes)}): it is now immutable, and log ${event.newLog} succeeds log ${event.oldLog}`,
  TableWritten: (event, who) =>
    `${who} wrote table ${event.table} at level ${event.level}: ${countText(event.entries, 'entry', 'entries')}, ${sizeText(event.bytes)}, ${event.smallest} to ${event.largest}`,
  CompactionStarted: (event, who) =>
    `${who} compacts ${countText(event.inputs.length, 'table')} (${sizeText(event.bytes)}) into level ${event.outputLevel}: ${compactionReasonText(event)}`,
  CompactionEnded: (event, who) =>
    `${who} compacted ${countText(event.inputs.length, 'table')} into ${countText(event.outputs.length, 'table')} at level ${event.outputLevel}: ${sizeText(event.readBytes)} read, ${sizeText(event.writtenBytes)} written${droppedVersionsText(event)}`,
  CompactionAbandoned: (event, who) =>
    `${who} abandoned the compaction of ${countText(event.inputs.length, 'table')} because ${event.because} is corrupt; the input tables are unchanged`,
  TableMoved: (event, who) =>
    `${who} moved table ${event.table} from level ${event.level} to level ${event.toLevel} without rewriting it: no table there overlaps it`,
  WritesHeld: (event, who) =>
    `${who} has ${countText(event.tables, 'table')} at level 0: ${event.how === 'slowed' ? 'writes are slowed for compaction' : 'writes are stalled until compaction finishes'}`,
  ReadServed: (event, who) => `${who} read ${event.key}: ${readPathText(event)}`,
  LogRecovered: (event, who) =>
    `${who} replayed ${countText(event.records, 'record')} of log ${event.log}${tornTailText(event.droppedBytes)}`,
  EngineRecovered: (event, who) =>
    `${who} opened its engine: ${countText(event.tables.length, 'table')}, ${countText(event.records, 'record')} from ${countText(event.logs, 'log')}${tornTailText(event.droppedBytes)}${lostLogBytesText(event.lostBytes)}${orphansText(event.orphans)}`,
  CorruptionFound: (event, who) => `${who} found corruption: ${event.where} ${event.detail}`,
};

function compactionReasonText({ because, level }: EventOf<'CompactionStarted'>): string {
  if (because === 'requested') return 'a compaction was requested';
  return because === 'level-0-full' ? 'level 0 has too many tables' : `level ${level} is too large`;
}

function readPathText(event: EventOf<'ReadServed'>): string {
  if (event.memtable !== 'miss') return memtableHitText('the memtable', event.memtable);
  if (event.immutable === 'hit' || event.immutable === 'tombstone')
    return memtableHitText('the immutable memtable', event.immutable);
  const asked = event.tables.length;
  const refused = event.tables.filter((table) => table.bloom === 'no').length;
  const blocks = event.tables.filter((table) => table.block !== undefined).length;
  const cached = event.tables.filter((table) => table.cache === 'hit').length;
  const end = event.found ? 'found' : 'not found';
  if (asked === 0) return `${end}; no table was checked`;
  return `${end}; ${countText(asked, 'table')} checked, ${countText(refused, 'bloom filter')} ruled the key out, ${countText(blocks - cached, 'block')} read${cached === 0 ? '' : `, ${countText(cached, 'block')} in the cache`}`;
}

function droppedVersionsText({ droppedVersions, droppedTombstones }: EventOf<'CompactionEnded'>): string {
  if (droppedVersions === 0) return '';
  const tombstones = droppedTombstones === 0 ? '' : `, ${countText(droppedTombstones, 'tombstone')} among them`;
  return `; ${countText(droppedVersions, 'obsolete version')} dropped${tombstones}`;
}

const memtableHitText = (where: string, answer: 'hit' | 'tombstone'): string =>
  answer === 'hit' ? `found in ${where}` : `tombstone found in ${where}`;

const tornTailText = (bytes: number): string => (bytes === 0 ? '' : `; a torn tail of ${sizeText(bytes)} was dropped`);
const lostLogBytesText = (bytes: number): string =>
  bytes === 0 ? '' : `; ${sizeText(bytes)} of durable data are missing at the end of its log`;
const orphansText = (orphans: number): string =>
  orphans === 0 ? '' : `; removed ${countText(orphans, 'file')} orphaned by a crash`;
