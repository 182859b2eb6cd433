// Draws a compaction's input and output SSTables side by side, each with its key range on a common axis.
import { useMemo } from 'react';
import { addTime, type NodeId } from '../../../base/ids';
import type { StorageView, TableView } from '../../../trace/views/views';
import { useLab } from '../../context/lab-context';
import { bytesText, clockText, countText } from '../../format/numbers';
import { keyAxis } from './storage-picture';
import { entriesText } from './storage-text';

type Compaction = NonNullable<StorageView['lastMerge']>;

const MAX_ROWS = 6;
/** The summary's height in lines of text. */
export const compactionLines = ({ inputs }: Compaction): number => Math.min(MAX_ROWS, inputs.length) + 2;

export function CompactionSummary({ node, merge }: { readonly node: NodeId; readonly merge: Compaction }) {
  const lab = useLab();
  const { at, inputs, outputs, outputLevel, droppedVersions, droppedTombstones } = merge;
  const [before, after] = useMemo(() => {
    const isRetained = at > lab.trace.beginsAt;
    const earlier = isRetained ? lab.trace.at(addTime(at, -1)).storage.get(node)?.tables : undefined;
    // An input may have been written, and an output compacted again, at the same instant.
    const written = lab
      .events({ from: at, to: at, node })
      .flatMap((event): readonly TableView[] =>
        event.kind === 'CompactionEnded' ? event.outputs : event.kind === 'TableWritten' ? [event] : [],
      );
    const find = (table: number) => [...(earlier ?? []), ...written].find((each) => each.table === table) ?? [];
    return [inputs.flatMap(({ table }) => find(table)), outputs.flatMap(find)];
  }, [lab, node, at, inputs, outputs]);

  const shadowed = droppedVersions - droppedTombstones;
  const dropped = [
    ...(shadowed > 0 ? [entriesText(shadowed, 'shadowed ')] : []),
    ...(droppedTombstones > 0 ? [countText(droppedTombstones, 'engine tombstone')] : []),
  ];

  const { spanOf } = keyAxis([...before, ...after], undefined);
  const renderSide = (title: string, count: number, tables: readonly TableView[], colour: string) => {
    const listed = tables.slice(0, count > MAX_ROWS ? MAX_ROWS - 1 : MAX_ROWS);
    return (
      <>
        <h3>
          <strong className="font-semibold">{title}</strong>: {countText(count, 'SSTable')}
          {tables.length === count && `, ${sizeText(tables)}`}
        </h3>
        {listed.map((table) => {
          const [from, to] = spanOf(table);
          return (
            <p key={table.table} className="grid grid-cols-[6em_1fr_5.5em] items-center gap-1.5 whitespace-nowrap">
              SSTable {table.table}
              <span aria-hidden title="Key range" className="relative h-[0.6em] rounded-full bg-line/50">
                <span
                  className={`absolute h-full min-w-1 rounded-full forced-color-adjust-none ${colour}`}
                  style={{ left: `${100 * from}%`, width: `${100 * (to - from)}%` }}
                />
              </span>
              <span className="text-right text-ink-2">{sizeText([table])}</span>
            </p>
          );
        })}
        {listed.length > 0 && count > listed.length && <p className="text-ink-2">and {count - listed.length} more</p>}
      </>
    );
  };

  return (
    <section
      data-part="compaction"
      aria-label={`Compaction at ${clockText(at)}`}
      className="flex flex-wrap gap-x-4 gap-y-1 rounded-lg border border-dashed border-accent px-2 py-1"
    >
      <div className="min-w-0 flex-1 basis-[15em]">
        {renderSide('Before compaction', inputs.length, before, 'bg-line-strong')}
      </div>
      <div className="min-w-0 flex-1 basis-[15em]">
        {renderSide('→ After', outputs.length, after, 'bg-accent')}
        <p className="font-medium text-accent">
          Merged into level {outputLevel}
          {dropped.length > 0 && `, dropping ${dropped.join(' and ')}`}
        </p>
      </div>
    </section>
  );
}

/** The number of entries is unknown for tables that predate the trace. */
function sizeText(tables: readonly TableView[]): string {
  if (tables.some(({ entries }) => entries === undefined))
    return bytesText(tables.reduce((sum, { bytes }) => sum + bytes, 0));
  return entriesText(tables.reduce((sum, { entries = 0 }) => sum + entries, 0));
}
