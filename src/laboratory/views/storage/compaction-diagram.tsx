// Plays a compaction key by key: the newest entry of each moves to the new SSTable, and the older ones are dropped.

import { sum } from 'd3';
import { useContext, useLayoutEffect } from 'react';
import { isClientTombstone } from '#simulator/trace/headlines/read-steps.ts';
import { clientKeyOfRecord, hintOfRecord, recordKeyLabel } from '#simulator/trace/headlines/record-text.ts';
import { entriesText, isClientRecord } from '#simulator/trace/headlines/storage-headline.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { versionLabel } from '#simulator/trace/text/version-label.ts';
import type { StorageContents, TableView } from '#simulator/trace/views/views.ts';
import type { Size } from '../../browser/use-size';
import { useViewSelector } from '../../context/lab-context';
import type { DiagramPart } from '../../guidance/parts';
import { MainDiagram } from '../../screen/use-screen';
import { isLoaded } from '../../selectors/running-load';
import { useLoadingPicture } from '../../state/loading-pictures';
import { type Box, centreOf } from '../picture/geometry/label-placement';
import { Arrow, inBox, Lines, Picture, useFitted } from '../picture/picture';
import { bottomOf } from '../picture/picture-layout';
import { moving, useSteps } from '../picture/picture-motion';
import { type MergedEntry, newestFirst } from './compaction-excerpt';
import { layOutCompaction } from './compaction-layout';
import type { LoadedCompaction } from './compaction-loader';
import { FRAME } from './engine-card';

interface CompactionDiagramProps {
  readonly compaction: LoadedCompaction;
  /** The number of merged keys, if the caption describes one of the compaction's steps. */
  readonly narratedStep: number | undefined;
  readonly omitted: readonly DiagramPart[];
  readonly room: Size;
  /** Reports whether the picture has yet to reach the result. */
  readonly onPlaying: (isPlaying: boolean) => void;
}

/** A lesson has one caption for the whole compaction, which plays by itself. */
const GUIDED_STEP_MS = 900;

export function CompactionDiagram({ compaction, narratedStep, omitted, room, onPlaying }: CompactionDiagramProps) {
  const { outputs, hasEnded, at, keys, listed, isLoading } = compaction;
  useLoadingPicture(isLoading);
  const isGuided = useContext(MainDiagram);
  const isBusy = useViewSelector(({ view }) => isLoaded(view));

  // Step 0 shows the inputs, each further step merges one key, and the last deletes the inputs.
  const last = hasEnded && keys.length > 0 ? keys.length + 1 : 0;
  const played = useSteps(`${at} ${keys.length}`, isGuided ? last : 0, GUIDED_STEP_MS);
  const step = narratedStep ?? (isGuided ? played : last);
  const isDone = hasEnded && narratedStep === undefined && !(isGuided && isLoading) && step === last;
  useLayoutEffect(() => onPlaying(!isDone), [isDone, onPlaying]);
  const current = isDone ? undefined : keys[step - 1];
  const restOf = (tables: readonly TableView[], drawn: number) => (isLoading ? '' : restText(tables, drawn, listed));

  const inputs = newestFirst(compaction.inputs);
  const fitted = useFitted(
    room,
    (within) =>
      layOutCompaction(
        inputs.map(({ table }) => table),
        keys,
        within,
      ),
    room,
    'shrinks',
  );
  const { layout } = fitted;
  const all = keys.flatMap(({ entries }) => entries);
  const titleOf = ({ table }: TableView) =>
    `SSTable ${omitted.includes('numbers') ? inputs.filter((input) => input.table < table).length + 1 : table}`;
  const [output] = outputs;

  return (
    <Picture fitted={fitted} isStill={isBusy} aria-busy={isLoading} className="mt-0 rounded-[0.7em] bg-(--group)">
      <p className="absolute inset-x-3.5 top-1 truncate">
        <b>Disk</b>{' '}
        <span className="text-xs text-ink-2 max-sm:hidden">
          A key can be in several files, which wastes space and slows gets
        </span>
      </p>
      {inputs.map((input, i) => (
        <TableFrame
          key={input.table}
          title={titleOf(input)}
          note={isDone ? 'deleted' : i === 0 ? 'newest' : i === inputs.length - 1 ? 'oldest' : ''}
          rest={restOf([input], all.filter(({ table }) => table === input.table).length)}
          box={layout.inputs.get(input.table)}
          side="input"
          look={isDone ? 'border-dashed border-ink-2' : 'border-ink-2 bg-panel'}
        />
      ))}
      <TableFrame
        title={outputs.length > 1 ? `${outputs.length} new SSTables` : `New ${output ? titleOf(output) : 'SSTable'}`}
        note={outputs.length > 1 ? 'one sorted list, split into files by size' : 'sorted by key'}
        rest={hasEnded ? restOf(outputs, layout.after.size) : 'Waiting for writes'}
        box={layout.output}
        side="output"
        look={`border-accent ${hasEnded ? 'bg-panel ring-1 ring-accent' : 'border-dashed'}`}
      />
      <Lines size={layout}>
        {[...layout.inputs].map(([table, box]) => {
          const from = { x: centreOf(box).x, y: bottomOf(box) };
          const isLowest = layout.output.y - from.y < box.height;
          return (
            isLowest && <Arrow key={table} points={[from, { ...from, y: layout.output.y }]} colour="var(--accent)" />
          );
        })}
      </Lines>
      {keys.flatMap((merged, i) =>
        merged.entries.map((each) => (
          <MovingEntry
            key={each.entry.sequence}
            merged={each}
            names={keys.map(({ key }) => recordKeyLabel(key))}
            from={layout.before.get(each.entry.sequence)}
            to={layout.after.get(each.entry.sequence)}
            isMerged={hasEnded && i < step}
            isCurrent={merged === current}
          />
        )),
      )}
    </Picture>
  );
}

/** Counts the entries of the tables beyond the `drawn` ones. The node's own records are left out, as on the cards. */
function restText(tables: readonly TableView[], drawn: number, listed: StorageContents['tables']): string {
  if (tables.some(({ entries }) => entries === undefined)) return '';

  const internal = sum(tables, ({ table }) => {
    const { listing } = listed.find((each) => each.table === table) ?? {};
    return listing && 'entries' in listing ? listing.entries.filter((entry) => !isClientRecord(entry)).length : 0;
  });
  const rest = sum(tables, ({ entries }) => entries) - drawn - internal;
  if (drawn === 0) return `${entriesText(rest)}${listed.length === 0 ? ', counting internal ones' : ''}`;
  return rest > 0 ? `+ ${rest.toLocaleString('en')} more` : '';
}

interface TableFrameProps {
  readonly title: string;
  readonly note: string;
  readonly rest: string;
  readonly box: Box | undefined;
  readonly side: 'input' | 'output';
  readonly look: string;
}

function TableFrame({ title, note, rest, box, side, look }: TableFrameProps) {
  return (
    <div
      data-compaction={side}
      data-part={side === 'output' ? 'compaction' : 'table'}
      style={box && inBox(box)}
      className={`${FRAME} ${look}`}
    >
      <h3 className="flex items-baseline justify-between gap-2 font-bold">
        {title} <span className="truncate text-xs font-normal text-ink-2">{note}</span>
      </h3>
      <p className="mt-auto text-xs text-ink-2">{rest}</p>
    </div>
  );
}

interface MovingEntryProps {
  readonly merged: MergedEntry;
  /** The keys from which this one's shortened name must differ. */
  readonly names: readonly string[];
  readonly from: Box | undefined;
  /** Undefined for an entry that is dropped. */
  readonly to: Box | undefined;
  readonly isMerged: boolean;
  readonly isCurrent: boolean;
}

/** A narrower entry has no room for the word “dropped” beside its value. */
const MIN_WORDED_WIDTH = 200;
const ENTRY = 'z-2 flex items-center gap-2 rounded-[0.42em] border-[0.09em] px-2';

/** An entry that moves leaves a faint copy in its input. */
function MovingEntry({ merged: { entry }, names, from, to, isMerged, isCurrent }: MovingEntryProps) {
  const key = clientKeyOfRecord(entry.key) ?? hintOfRecord(entry.key)?.key;
  const history = useViewSelector(({ view }) => view.versions.get(key ?? ''));
  if (from === undefined) return null;

  const isDropped = isMerged && to === undefined;
  const isTombstone = entry.value === undefined || isClientTombstone(entry);
  const values = entry.value?.siblings.map((sibling) => versionLabel(history, sibling).text) ?? [];
  const content = (
    <>
      <b translate="no" className="max-w-3/5 shrink-0 truncate">
        {shortKey(recordKeyLabel(entry.key), names, 14).text}
      </b>
      <span className={`truncate text-sm ${isDropped ? 'line-through' : ''}`}>
        {isTombstone ? 'tombstone' : values.join(' | ')}
      </span>
    </>
  );
  const look = isDropped ? 'border-dashed border-bad bg-bad-soft' : 'border-accent bg-accent-soft';

  return (
    <>
      {isMerged && !isDropped && (
        <p aria-hidden style={inBox(from)} className={`${ENTRY} border-line-strong text-ink-2`}>
          {content}
        </p>
      )}
      <p
        {...moving(`${entry.sequence}`, { turn: 0 })}
        data-entry={entry.key}
        data-fate={isMerged ? (isDropped ? 'dropped' : 'kept') : undefined}
        style={inBox((isMerged && to) || from)}
        className={`${ENTRY} ${look} ${isCurrent ? 'ring-2 ring-ink' : ''}`}
      >
        {content}
        {isDropped && (
          <b className={from.width < MIN_WORDED_WIDTH ? 'sr-only' : 'ml-auto text-xs text-bad'}>
            {isTombstone ? 'dropped' : 'older: dropped'}
          </b>
        )}
      </p>
    </>
  );
}
