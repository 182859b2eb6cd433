// Plays a compaction key by key: the newest entry of each moves to the new SSTable, and the older ones are dropped.

import { sum } from 'd3';
import { useContext, useLayoutEffect } from 'react';
import { addTime, type NodeId } from '../../../base/ids';
import type { DiagramPart } from '../../../course/parts';
import { isClientTombstone } from '../../../trace/headlines/read-steps';
import { recordKeyLabel } from '../../../trace/headlines/record-text';
import { entriesText, isClientRecord } from '../../../trace/headlines/storage-headline';
import { shortKey, shortValueText } from '../../../trace/text/short-value';
import type { StorageContents, TableView } from '../../../trace/views/views';
import type { Size } from '../../browser/use-size';
import { useViewSelector } from '../../context/lab-context';
import { useInspection } from '../../context/use-inspection';
import { countText } from '../../format/numbers';
import { isLoaded } from '../../selectors/subject';
import { MainDiagram } from '../../session/use-screen';
import { useUiStore } from '../../state/ui-store';
import { useOperationCaption } from '../common/use-subject';
import { Arrow, inBox, Lines, Picture, useFitted } from '../picture/picture';
import { bottomOf } from '../picture/picture-layout';
import { moving, useSteps } from '../picture/picture-motion';
import { type Box, centreOf } from '../ring/geometry/label-placement';
import { type Compaction, excerptOf, type MergedEntry, type MergedKey, newestFirst } from './compaction-excerpt';
import { layOutCompaction } from './compaction-layout';
import { FRAME } from './engine-card';

interface CompactionDiagramProps {
  readonly node: NodeId;
  readonly compaction: Compaction;
  readonly omitted: readonly DiagramPart[];
  readonly room: Size;
  /** Reports whether the picture has yet to reach the result. */
  readonly onPlaying: (isPlaying: boolean) => void;
}

const MAX_KEYS = 10;
/** In a replay, the whole compaction has the time of one caption. */
const STEP_MS = { laboratory: 1800, lesson: 900, replay: 150 };
const VALUE_CHARACTERS = 24;

/** Reads the inputs from the past, since the compaction has deleted them. Under load, that would cost too much. */
function useExcerpt(node: NodeId, compaction: Compaction, isBusy: boolean) {
  const { hasEnded, at } = compaction;
  const key = useUiStore((ui) => ui.selectedKey ?? '');
  const query = isBusy ? undefined : ({ kind: 'Engine', node, key: `d/${key}` } as const);
  const now = useInspection(query);
  const past = useInspection(hasEnded ? query : undefined, addTime(at, -1));

  const keys = excerptOf(compaction, hasEnded ? past.result : now.result, now.result, MAX_KEYS);
  const listed = [past.result, now.result].flatMap((contents) => contents?.tables ?? []);
  return {
    keys,
    listed,
    isOutdated: now.pending,
    isPending: past.pending || (now.pending && now.result === undefined),
  };
}

export function CompactionDiagram({ node, compaction, omitted, room, onPlaying }: CompactionDiagramProps) {
  const { outputs, hasEnded, at } = compaction;
  const isLesson = useContext(MainDiagram);
  const isBusy = useViewSelector(({ view }) => isLoaded(view));
  const pace = useViewSelector(({ live }) => (live ? 'laboratory' : 'replay'));
  const { keys, listed, isPending, isOutdated } = useExcerpt(node, compaction, isBusy);

  // Step 0 shows the inputs, each further step merges one key, and the last deletes the inputs.
  const last = hasEnded && keys.length > 0 ? keys.length + 1 : 0;
  const step = useSteps(`${node} ${at} ${keys.length}`, last, STEP_MS[isLesson ? 'lesson' : pace]);
  const isDone = hasEnded && !isPending && step === last;
  useLayoutEffect(() => onPlaying(!isDone), [isDone, onPlaying]);
  const current = isDone ? undefined : keys[step - 1];
  useOperationCaption(isBusy ? undefined : captionOf(node, compaction, current, isDone), at);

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
    <Picture
      fitted={fitted}
      isStill={isBusy}
      aria-busy={isPending || isOutdated}
      className="mt-0 rounded-[0.7em] bg-(--group)"
    >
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
          rest={restText([input], all.filter(({ table }) => table === input.table).length, listed)}
          box={layout.inputs.get(input.table)}
          side="input"
          look={isDone ? 'border-dashed border-ink-2' : 'border-ink-2 bg-panel'}
        />
      ))}
      <TableFrame
        title={outputs.length > 1 ? `${outputs.length} new SSTables` : `New ${output ? titleOf(output) : 'SSTable'}`}
        note={outputs.length > 1 ? 'one sorted list, split into files by size' : 'sorted by key'}
        rest={hasEnded ? restText(outputs, layout.after.size, listed) : 'Waiting for writes'}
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

function captionOf(node: NodeId, compaction: Compaction, current: MergedKey | undefined, isDone: boolean): string {
  const inputs = countText(compaction.inputs.length, 'SSTable');
  if (!compaction.hasEnded)
    return `The compaction of ${inputs} is waiting for writes. Each write does a share of its work.`;
  if (isDone) return `${node} has dropped ${entriesText(compaction.dropped, 'obsolete ')}, and deleted the ${inputs}.`;
  if (current === undefined) return `${node} merges ${inputs} in key order, so that a get has fewer files to search.`;

  const name = `“${recordKeyLabel(current.key)}”`;
  const kept = current.entries.filter(({ isKept }) => isKept).length;
  if (kept === 0) return `${name} was deleted, so the compaction keeps nothing of it.`;
  if (kept === current.entries.length) return `${name} is copied to the new SSTable.`;
  return `${name} has ${entriesText(current.entries.length)}. The compaction keeps the newest, and drops the rest.`;
}

/** Counts the entries of the tables beyond the `drawn` ones. The node's own records are left out, as on the cards. */
function restText(tables: readonly TableView[], drawn: number, listed: StorageContents['tables']): string {
  if (tables.some(({ entries }) => entries === undefined)) return '';

  const internal = sum(tables, ({ table }) => {
    const { listing } = listed.find((each) => each.table === table) ?? {};
    return listing && 'entries' in listing ? listing.entries.filter((entry) => !isClientRecord(entry)).length : 0;
  });
  const rest = sum(tables, ({ entries }) => entries) - drawn - internal;
  if (drawn === 0) return entriesText(rest);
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
  if (from === undefined) return null;

  const isDropped = isMerged && to === undefined;
  const isTombstone = entry.value === undefined || isClientTombstone(entry);
  const values = entry.value?.siblings.map(({ value }) => shortValueText(value, VALUE_CHARACTERS, [])) ?? [];
  const content = (
    <>
      <b className="max-w-3/5 shrink-0 truncate">{shortKey(recordKeyLabel(entry.key), names, 14).text}</b>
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
