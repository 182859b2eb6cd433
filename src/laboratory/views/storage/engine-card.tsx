// Paints a log, memtable or SSTable, with what the displayed operation did there.

import { type ReactNode, useContext } from 'react';
import type { ReadStep } from '#simulator/trace/headlines/read-steps.ts';
import { clientKeyOfRecord, recordKeyLabel } from '#simulator/trace/headlines/record-text.ts';
import type { StorageHeadline } from '#simulator/trace/headlines/storage-headline.ts';
import type { DiagramPart } from '../../guidance/parts';
import { MainDiagram } from '../../screen/use-screen';
import { inBox, units } from '../picture/picture';
import { moving } from '../picture/picture-motion';
import { EntryList } from './entry-list';
import { CARD, listsEntries, type PlacedCard, ROOMY_WIDTH, verdictLines } from './storage-layout';
import type { ReadProgress } from './storage-model';
import { type Card, entriesOf, type StoragePicture, type TableCard } from './storage-picture';
import { keyRangeText, readStepText, verdictText } from './storage-text';

interface EngineCardProps {
  readonly picture: StoragePicture;
  readonly headline: StorageHeadline;
  readonly omitted: readonly DiagramPart[];
  readonly placed: PlacedCard;
  /** Undefined once the read on display has ended. */
  readonly progress: ReadProgress | undefined;
  /** Stands at the end of a memtable's title. */
  readonly button: ReactNode;
  readonly onSelect: ((key: string) => void) | undefined;
}

const PASSED = { frame: 'border-ink-2', band: 'bg-raised text-ink' };
const SKIPPED = { frame: 'border-dashed border-ink-2', band: 'bg-ink-2 text-panel' };
const FAILED = { frame: 'border-bad ring-1 ring-bad', band: 'bg-bad-soft text-bad' };
const UNTOUCHED = { frame: 'border-line-strong', band: 'text-ink-2' };
const LOOKS: Readonly<Record<ReadStep['outcome'], typeof PASSED>> = {
  miss: PASSED,
  filtered: SKIPPED,
  'over-limit': PASSED,
  'false-positive': { frame: 'border-warn ring-1 ring-warn', band: 'bg-warn-soft text-warn' },
  found: { frame: 'border-ok ring-2 ring-ok', band: 'bg-ok-soft text-ok' },
  corrupt: FAILED,
  unreadable: FAILED,
};
const WRITTEN = 'border-accent ring-1 ring-accent';
/** A narrower memtable has no room for its size beside its title and its button. */
const MIN_SIZED_WIDTH = 520;
export const FRAME = 'flex flex-col rounded-[0.6em] border-[0.08em] px-2.5 py-px';
export const LINE = 'h-5.25 shrink-0 truncate text-xs leading-5.25';

export function EngineCard(props: EngineCardProps) {
  const { picture, headline, omitted, placed, onSelect } = props;
  const { place, box } = placed;
  const isGuided = useContext(MainDiagram);
  const table = picture.levels.flatMap(({ tables }) => tables).find((each) => each.table === place);
  const card = place === 'log' || place === 'memtable' || place === 'immutable' ? picture[place] : table;
  if (card === undefined) return <ErasedMemtable {...props} />;

  const step = picture.read?.steps.find((each) => each.place === place);
  const verdict = table && verdictOf(props, table, step, isGuided);
  const tag = tagOf(props, table);
  const isDeleted = table?.role === 'input' && picture.merge?.isDone;
  const isWritten =
    (headline.kind === 'put' && (place === 'log' || place === 'memtable')) ||
    (tag !== undefined && table?.role !== 'input');
  const frame = (step ? LOOKS[step.outcome] : verdict?.look)?.frame ?? (isWritten ? WRITTEN : UNTOUCHED.frame);

  const kind = table ? `table level:${table.level}` : place === 'log' ? 'log' : 'memtable';
  const parts = [kind, step?.outcome === 'false-positive' && step.outcome, table?.role === 'output' && 'compaction'];
  const isActive = picture.read
    ? step !== undefined && step === picture.read.steps.at(-1)
    : isWritten && place !== 'log' && picture.merge?.isDone !== false;
  const inQuestion = headline.kind === 'put' ? headline.entry.key : (picture.focus ?? '');
  // While a read is on its way, a card that lists only its key does not give away what it will find.
  const isConcealed =
    picture.read !== undefined && (place === 'log' || (props.progress !== undefined && step === undefined));

  return (
    <div
      {...moving(`card ${place}`)}
      data-place={place}
      data-active={isActive ? '' : undefined}
      data-table={table?.table}
      data-compaction={table?.role}
      data-part={parts.filter(Boolean).join(' ')}
      style={inBox(box)}
      className={`${FRAME} ${isDeleted ? 'border-dashed border-ink-2' : `bg-panel ${frame}`}`}
    >
      {table && <TableTitle {...props} {...{ table, tag }} />}
      {place === 'log' && <LogTitle {...{ card, tag }} />}
      {kind === 'memtable' && <MemtableTitle {...props} {...{ card, tag, step }} />}
      <EntryList
        {...{ card, placed, picture, onSelect }}
        only={listsEntries(card, omitted) ? undefined : isConcealed ? '' : inQuestion}
        emptyText={emptyText(props, table)}
        isFound={step?.outcome === 'found'}
      />
      {verdict && (
        <p
          data-part="read"
          data-step={verdict.outcome}
          style={{ minHeight: units(verdictLines(box.width, omitted) * CARD.line) }}
          className={`-mx-1 mt-auto mb-0.75 flex shrink-0 items-center rounded-[0.4em] px-1.5 text-xs whitespace-normal ${verdict.look.band}`}
        >
          <span>
            <b>{verdict.texts[0]}:</b> {verdict.texts[1]}
          </span>
        </p>
      )}
    </div>
  );
}

/** Says what the displayed read did in a table, or why it did not search it. Undefined until the read gets there. */
function verdictOf(
  { picture, omitted, progress }: EngineCardProps,
  { passedAfter }: TableCard,
  step: ReadStep | undefined,
  isGuided: boolean,
) {
  if (picture.read === undefined) return undefined;
  if (step !== undefined) {
    const texts = omitted.includes('bloom') ? verdictText(step) : readStepText(step);
    return { outcome: step.outcome, look: LOOKS[step.outcome], texts };
  }

  if (passedAfter !== undefined) {
    const isPassed = progress === undefined || progress.step + Number(progress.hasPassed) > passedAfter;
    // The course's problems call a table skipped only if its Bloom filter rules the key out.
    const texts = isGuided ? ['Not searched', 'key out of range'] : ['Skipped', 'the key is outside its key range'];
    return isPassed ? { outcome: 'out-of-range', look: isGuided ? UNTOUCHED : SKIPPED, texts } : undefined;
  }
  return progress
    ? undefined
    : { outcome: 'not-needed', look: UNTOUCHED, texts: ['Not needed', 'a newer entry was found'] };
}

/** Says what the headline's change did to a card. */
function tagOf(
  { picture, headline, placed: { place } }: EngineCardProps,
  table: TableCard | undefined,
): string | undefined {
  if (table?.role === 'input') return picture.merge?.isDone ? 'file deleted' : undefined;
  if (table?.role === 'output') return 'new, from the merge';
  if (headline.kind === 'down' && !headline.isEmpty) return 'survived the crash';
  if (headline.kind === 'replayed' && place === 'memtable') return 'refilled from the log';
  if (headline.kind === 'flushed' && place === headline.table) return 'new, sorted';
  if (typeof place !== 'number') return undefined;

  if (headline.kind === 'compacting' && picture.compacting.includes(place)) return 'compacting';
  return headline.kind === 'compacted' && picture.compacted.includes(place) ? 'new, from the merge' : undefined;
}

function emptyText(
  { picture, headline, placed: { place }, button }: EngineCardProps,
  table: TableCard | undefined,
): string {
  if (table !== undefined) return table.role === 'output' && !picture.merge?.isDone ? '' : 'No client’s keys';
  if (headline.kind === 'flushed')
    return place === 'log' ? 'Empty: discarded after the flush' : 'Empty: flushed to disk';
  return place === 'memtable' && button && headline.kind === 'empty' ? 'Empty. Put a few keys of your own.' : 'Empty';
}

interface TitleProps {
  readonly card: Card & { readonly share?: number };
  readonly tag: string | undefined;
}

const TAG = 'font-semibold text-accent';

function LogTitle({ card, tag }: TitleProps) {
  return (
    <>
      <h3 title={card.size} className="flex h-7 shrink-0 items-center font-bold">
        {card.title}
      </h3>
      <p className={`${LINE} -mt-1 mb-1 ${tag ? TAG : 'text-ink-2'}`}>{tag ?? 'only for recovery'}</p>
    </>
  );
}

function MemtableTitle({
  card,
  tag,
  step,
  placed,
  button,
}: EngineCardProps & TitleProps & { readonly step: ReadStep | undefined }) {
  const { share, size, title } = card;
  const isRoomy = placed.box.width >= MIN_SIZED_WIDTH;
  const remark = tag ?? (share === undefined && isRoomy ? 'a later write flushes it' : undefined);

  return (
    <div className="flex h-9 shrink-0 items-center gap-2.5">
      <h3 className="shrink-0 font-bold">{title}</h3>
      {step && (
        <b
          data-part="read"
          data-step={step.outcome}
          className={`rounded-[0.4em] px-1.5 py-0.5 text-xs ${LOOKS[step.outcome].band}`}
        >
          {readStepText(step)[0]}
        </b>
      )}
      {remark && (
        <span title={remark} className={`truncate text-xs ${tag ? TAG : 'text-ink-2'}`}>
          {remark}
        </span>
      )}
      <span className="ml-auto shrink-0 text-xs text-ink-2">{isRoomy && size}</span>
      {share !== undefined && (isRoomy || !(step || remark)) && (
        <div aria-hidden title="A full memtable is flushed by itself" className="h-2.5 w-24 min-w-0 rounded-sm bg-line">
          <div className="h-full rounded-sm bg-ink-2 forced-color-adjust-none" style={{ width: `${100 * share}%` }} />
        </div>
      )}
      {placed.place === 'memtable' && button}
    </div>
  );
}

/** Names a table's age among the others, and its level where the picture has several. */
function ageOf({ levels, merge }: StoragePicture, table: TableCard, omitted: readonly DiagramPart[]): string {
  const all = merge ? (levels[0]?.tables ?? []) : levels.flatMap(({ tables }) => tables);
  if (table.level > 0) return omitted.includes('numbers') && levels.length === 1 ? '' : `level ${table.level}`;
  if (all.length < 2) return '';
  if (table === all[0]) return 'newest';
  return table === all.at(-1) ? 'oldest' : '';
}

function TableTitle({
  picture,
  omitted,
  placed,
  table,
  tag,
}: EngineCardProps & Pick<TitleProps, 'tag'> & { readonly table: TableCard }) {
  const isRoomy = placed.box.width >= ROOMY_WIDTH;
  const age = ageOf(picture, table, omitted);
  const tagText = tag && (
    <span title={tag} className={table.role === 'input' ? '' : TAG}>
      {tag}
    </span>
  );
  const range = !picture.merge && (
    <span
      translate="no"
      role="img"
      aria-label={keyRangeText(table).replace(' … ', ' to ')}
      title={`Key range: ${recordKeyLabel(table.smallest)} … ${recordKeyLabel(table.largest)}`}
      className={`${LINE} min-w-0 shrink! text-ink-2`}
    >
      {keyRangeText(table)}
    </span>
  );

  return (
    <>
      <div className={`flex h-7 shrink-0 items-center ${isRoomy ? 'gap-2' : 'gap-0.5'}`}>
        <h3 title={table.size} className="shrink-0 font-bold">
          {table.title}
        </h3>
        {isRoomy && (range || <span className="text-xs text-ink-2">{tag && age}</span>)}
        <span className={`ml-auto truncate text-xs text-ink-2 ${isRoomy ? 'shrink-0' : ''}`}>
          {((isRoomy || picture.merge) && tagText) || age}
        </span>
      </div>
      {!isRoomy && range && <p className={`${LINE} -mt-1 mb-1 flex`}>{tagText || range}</p>}
      {range && !omitted.includes('range') && <RangeBar span={table.span} marker={picture.keyAt} />}
    </>
  );
}

function ErasedMemtable({ picture: { log }, placed, button }: EngineCardProps) {
  const keys = new Set(entriesOf(log).flatMap(({ key }) => clientKeyOfRecord(key) ?? []));
  const names = [...keys].sort().join(', ');
  return (
    <div
      {...moving('card memtable')}
      data-place="memtable"
      style={inBox(placed.box)}
      className={`${FRAME} border-dashed border-bad text-bad`}
    >
      <div className="flex h-9 shrink-0 items-center justify-between gap-2">
        <h3 className="font-bold">Memtable</h3>
        {button}
      </div>
      <p className="flex min-h-0 flex-wrap items-baseline gap-x-3 overflow-hidden text-sm">
        <b>Empty: erased by the crash</b>
        <s
          translate="no"
          role="img"
          aria-label={`Erased keys: ${names || 'none'}`}
          title={names}
          className={`${LINE} max-w-full font-mono`}
        >
          {names}
        </s>
      </p>
    </div>
  );
}

/** Draws a table's key range on an axis that all tables share, and marks the read's key. */
function RangeBar({ span: [from, to], marker }: Pick<TableCard, 'span'> & { readonly marker: number | undefined }) {
  return (
    <div aria-hidden data-part="range" className="relative my-0.75 h-1 shrink-0 rounded-full bg-line">
      <div
        className="absolute h-full min-w-0.5 rounded-full bg-accent/60"
        style={{ left: `${100 * from}%`, width: `${100 * (to - from)}%` }}
      />
      {marker !== undefined && (
        <div className="absolute -top-0.5 -ml-1 size-2 rounded-full bg-ink" style={{ left: `${100 * marker}%` }} />
      )}
    </div>
  );
}
