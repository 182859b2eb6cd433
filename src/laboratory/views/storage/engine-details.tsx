// Describes the engine in text: its last read, flush and compaction, its amplification, and all SSTables.

import type { LabTime } from '#base/ids.ts';
import { spaceAmplification } from '#base/space-amplification.ts';
import { countOf } from '#base/text/count-of.ts';
import { type TracedRead, tracedReadToSteps } from '#simulator/trace/headlines/read-steps.ts';
import { rangeText, recordKeyLabel } from '#simulator/trace/headlines/record-text.ts';
import { readLocationText } from '#simulator/trace/headlines/storage-headline.ts';
import type { StorageView } from '#simulator/trace/views/views.ts';
import { Button } from '../../components/button';
import { GlossaryText } from '../../components/glossary-text';
import { TableHead } from '../../components/table-head';
import { bytesText, clockText } from '../../format/numbers';
import { useUiStore } from '../../state/ui-store';
import { readStepText } from './storage-text';

export function EngineDetails({ storage }: { readonly storage: StorageView }) {
  const { lastRead, lastMerge, lastFlush } = storage;
  const cost = writeAmplificationText(storage.written);
  const space = spaceAmplificationText(storage.tables);
  return (
    <div data-part="details" data-optional="" className="mt-2 space-y-1 text-xs text-ink-2 wrap-anywhere">
      {lastRead !== undefined && <LastRead read={lastRead} />}
      {lastFlush !== undefined && (
        <p>
          last flush: memtable full <SeekLink at={lastFlush.fullAt} />, table {lastFlush.table} written{' '}
          <SeekLink at={lastFlush.at} />, {countOf(lastFlush.entries, 'record')}, {bytesText(lastFlush.bytes)}
        </p>
      )}
      {lastMerge !== undefined && (
        <p>
          last compaction <SeekLink at={lastMerge.at} />: {countOf(lastMerge.inputs.length, 'table')} →{' '}
          {countOf(lastMerge.outputs.length, 'table')} at level {lastMerge.outputLevel}
          {movedTablesText(storage)}, {bytesText(lastMerge.readBytes)} → {bytesText(lastMerge.writtenBytes)},{' '}
          {countOf(lastMerge.droppedVersions, 'obsolete version')} dropped
        </p>
      )}
      {cost !== undefined && (
        <p>
          <GlossaryText text={cost} />
        </p>
      )}
      {space !== undefined && <p>{space}</p>}
      {storage.tables.length > 0 && <TableList tables={storage.tables} />}
    </div>
  );
}

function LastRead({ read }: { readonly read: TracedRead }) {
  return (
    <section aria-label="Last read">
      last read <SeekLink at={read.at} />
      {read.isOutdated && ', before the last write'}:{' '}
      <span translate="no" className="inline-block font-mono">
        {recordKeyLabel(read.key)}
      </span>
      <ol className="list-inside list-decimal">
        {tracedReadToSteps(read).steps.map((step) => (
          <li key={step.place}>
            {[readLocationText(step.place), ...readStepText(step)].filter((part) => part !== '').join(': ')}
          </li>
        ))}
      </ol>
    </section>
  );
}

function TableList({ tables }: { readonly tables: StorageView['tables'] }) {
  return (
    <table aria-label="SSTables" className="w-full text-left whitespace-nowrap [&_:is(td,th)]:pr-3">
      <TableHead names={['SSTable', 'level', 'entries', 'size', 'keys']} className="*:font-medium" />
      <tbody translate="no" className="font-mono">
        {tables
          .toSorted((a, b) => a.level - b.level || b.table - a.table)
          .map(({ table, level, entries, bytes, smallest, largest }) => (
            <tr key={table}>
              <td>{table}</td>
              <td>{level}</td>
              <td title={entries === undefined ? 'Unknown: written before the trace began.' : undefined}>
                {entries ?? '–'}
              </td>
              <td>{bytesText(bytes)}</td>
              <td
                className="w-full max-w-0 truncate"
                title={`${recordKeyLabel(smallest)} … ${recordKeyLabel(largest)}`}
              >
                {rangeText(smallest, largest).join(' … ')}
              </td>
            </tr>
          ))}
      </tbody>
    </table>
  );
}

function SeekLink({ at }: { readonly at: LabTime }) {
  const goTo = useUiStore((ui) => ui.goTo);
  return (
    <Button look="link" title="Go to this moment" onClick={() => goTo({ at })}>
      {clockText(at)}
    </Button>
  );
}

function movedTablesText({ lastMerge, tables }: StorageView): string {
  const moved = tables.filter(
    ({ table, level }) => lastMerge?.outputs.includes(table) && level !== lastMerge.outputLevel,
  ).length;
  return moved === 0 ? '' : ` (${moved} later moved down)`;
}

function spaceAmplificationText(tables: StorageView['tables']): string | undefined {
  if (tables.length === 0) return undefined;
  const bytes = tables.reduce((sum, table) => sum + table.bytes, 0);
  const amplification = spaceAmplification(tables);
  const condition = amplification > 1 ? 'assuming equally sized versions of each key' : 'no duplicate keys';
  return `space: ${bytesText(bytes)} in tables, amplification at most ${amplification.toFixed(1)} (${condition})`;
}

function writeAmplificationText({ logBytes, flushBytes, compactionBytes }: StorageView['written']): string | undefined {
  if (logBytes + flushBytes === 0) return undefined;
  const written = `log ${bytesText(logBytes)}, flushes ${bytesText(flushBytes)}, compactions ${bytesText(compactionBytes)}`;
  const all = logBytes + flushBytes + compactionBytes;
  return `bytes written: ${written}; write amplification ${(all / Math.max(1, logBytes)).toFixed(1)}`;
}
