// Paints a log, memtable or SSTable, with what the displayed operation did there.

import { useContext } from 'react';
import { isClientTombstone, type ReadStep } from '#simulator/trace/headlines/read-steps.ts';
import { clientKeyOfRecord, hintOfRecord, recordKeyLabel } from '#simulator/trace/headlines/record-text.ts';
import { entriesText, type StorageHeadline } from '#simulator/trace/headlines/storage-headline.ts';
import type { DiagramPart } from '../../guidance/parts';
import { inBox } from '../picture/picture';
import { moving } from '../picture/picture-motion';
import { SiblingChips } from '../picture/sibling-chips';
import { EntryList, ListedEntries } from './entry-list';
import { CARD, type PlacedCard } from './storage-layout';
import { type Card, entriesOf, entryCount, type StoragePicture, type TableCard } from './storage-picture';
import { diskUseText, keyRangeText, readStepText } from './storage-text';

export interface EngineProps {
  readonly picture: StoragePicture;
  readonly headline: StorageHeadline;
  readonly omitted: readonly DiagramPart[];
  readonly onFollow: (key: string) => void;
}

interface EngineCardProps extends EngineProps {
  readonly placed: PlacedCard;
  readonly namesLevel: boolean;
  /** Whether the read on display has steps to come. */
  readonly isReading: boolean;
}

const PASSED = { frame: 'border-ink-2', badge: 'bg-ink-2', text: '' };
const FAILED = { frame: 'border-bad ring-1 ring-bad', badge: 'bg-bad', text: 'text-bad' };
const LOOKS: Readonly<Record<ReadStep['outcome'], typeof PASSED>> = {
  miss: PASSED,
  filtered: PASSED,
  'over-limit': PASSED,
  'false-positive': { frame: 'border-warn ring-1 ring-warn', badge: 'bg-warn', text: 'text-warn' },
  found: { frame: 'border-ok ring-2 ring-ok', badge: 'bg-ok', text: 'text-ok' },
  corrupt: FAILED,
  unreadable: FAILED,
};
/** A put sets out for the memtable once it has reached the log. */
const PUT_TURNS = 2;
/** A narrower card has no room for its size beside its title. */
const MIN_SIZED_WIDTH = 260;
/** A key of this length fits beside its value even in a narrow card. */
const SHORT_KEY_LENGTH = 4;
const WRITTEN = { frame: 'border-accent ring-1 ring-accent', badge: 'bg-accent', text: '' };
export const FRAME = 'flex flex-col rounded-[0.6em] border-[0.08em] px-2.5 py-1';
export const LINE = 'h-5.25 shrink-0 truncate text-xs leading-5.25';

export function EngineCard(props: EngineCardProps) {
  const { picture, headline, omitted, placed, onFollow } = props;
  const { place, box, lines } = placed;
  const { read } = picture;
  const level = picture.levels.find(({ tables }) => tables.some(({ table }) => table === place));
  const table = level?.tables.find((each) => each.table === place);
  const card = place === 'log' || place === 'memtable' || place === 'immutable' ? picture[place] : table;
  if (card === undefined) return <ErasedMemtable {...props} />;

  const step = read?.steps.find((each) => each.place === place);
  const order: readonly PlacedCard['place'][] = headline.kind === 'put' ? ['log', 'memtable'] : [];
  const number = order.indexOf(place) + 1;
  const tag = tagOf(props);
  const look = step ? LOOKS[step.outcome] : number > 0 || tag ? WRITTEN : undefined;

  const isFreed = place === 'immutable' && picture.immutable?.isFreed;
  const kind = table ? 'table' : place === 'log' ? 'log' : 'memtable';
  const parts = [`${kind} level:${table?.level}`, step?.outcome === 'false-positive' && step.outcome];
  const explains = table !== undefined && !omitted.includes('bloom');
  const title = props.namesLevel && table ? `level ${table.level}` : undefined;

  return (
    <div
      {...moving(`card ${place}`)}
      data-place={place}
      data-table={table?.table}
      data-part={parts.filter(Boolean).join(' ')}
      style={inBox(box)}
      className={`${FRAME} ${isFreed ? 'border-dashed border-ink-2' : `bg-panel ${look?.frame ?? 'border-line-strong'}`}`}
    >
      {look && number > 0 && (
        <b className={`absolute -top-3 -left-3 grid size-7 place-items-center rounded-full text-panel ${look.badge}`}>
          {number}
        </b>
      )}
      <div className={`flex h-6.5 shrink-0 items-center gap-2 ${number > 0 ? 'pl-2' : ''}`}>
        <h3 className={`shrink-0 font-bold ${read && !step ? 'text-ink-2' : ''}`}>{card.title}</h3>
        <span title={card.size} className="ml-auto truncate text-xs text-ink-2">
          {title ?? (box.width >= MIN_SIZED_WIDTH && (lines > 0 || (kind === 'memtable' && !tag)) ? card.size : '')}
        </span>
      </div>
      <Subtitle {...{ card, table, tag }} isLog={place === 'log'} />
      {table && !omitted.includes('range') && <RangeBar span={table.span} marker={picture.keyAt} />}
      {lines > 0 && (
        <EntryList
          {...{ lines, onFollow }}
          listing={card.listing}
          width={box.width}
          focus={picture.focus}
          isLog={place === 'log'}
          isFound={step?.outcome === 'found'}
        />
      )}
      {lines === 0 && place === 'log' && <LogRecords {...props} />}
      {lines === 0 && place === 'memtable' && <MemtableKeys {...props} card={card} />}
      <div className="mt-auto shrink-0">
        {step && (explains || table || lines > 0) && <StepOutcome {...{ step, explains }} hasSlot={lines === 0} />}
        {read && !step && table && !props.isReading && (
          <p className={`${LINE} text-ink-2`}>{table.coversKey ? 'not needed' : 'key out of range'}</p>
        )}
        {lines === 0 && <KeySlot {...props} {...{ card, step }} />}
      </div>
    </div>
  );
}

/** Says what the headline's change did to a card. */
function tagOf({ picture, headline, placed: { place } }: EngineCardProps): string | undefined {
  if (headline.kind === 'down' && !headline.isEmpty) return 'survived the crash';
  if (headline.kind === 'replayed' && place === 'memtable') return 'refilled from the log';
  if (headline.kind === 'flushed' && place === headline.table) return 'new file, sorted by key';
  if (place === 'immutable' && picture.immutable?.isFreed) return 'emptied, to free its memory';
  if (typeof place !== 'number') return undefined;

  if (headline.kind === 'compacting' && picture.compacting.includes(place)) return 'compacting';
  return headline.kind === 'compacted' && picture.compacted.includes(place) ? 'new, from the merge' : undefined;
}

interface SubtitleProps {
  readonly card: Card & { readonly share?: number };
  readonly table: TableCard | undefined;
  readonly tag: string | undefined;
  readonly isLog: boolean;
}

/** A table's key range, how full a memtable is, or what the log is for. */
function Subtitle({ card, table, tag, isLog }: SubtitleProps) {
  if (tag !== undefined) return <p className={`${LINE} font-semibold text-accent`}>{tag}</p>;
  if (isLog) return <p className={`${LINE} text-ink-2`}>only for recovery</p>;

  if (table !== undefined) {
    const title = `Key range: ${recordKeyLabel(table.smallest)} … ${recordKeyLabel(table.largest)}`;
    return (
      <p
        translate="no"
        role="img"
        aria-label={keyRangeText(table).replace(' … ', ' to ')}
        title={title}
        className={`${LINE} text-ink-2`}
      >
        {keyRangeText(table)}
      </p>
    );
  }

  if (card.share === undefined) return <p className={`${LINE} text-ink-2`}>a later write flushes it</p>;
  return (
    <div aria-hidden className="my-1.25 h-2.75 shrink-0 rounded-sm bg-line">
      <div className="h-full rounded-sm bg-ink-2 forced-color-adjust-none" style={{ width: `${100 * card.share}%` }} />
    </div>
  );
}

function ErasedMemtable({ picture: { log }, placed }: EngineCardProps) {
  const keys = new Set(entriesOf(log).flatMap(({ key }) => clientKeyOfRecord(key) ?? []));
  const names = [...keys].sort().join(', ');
  return (
    <div
      {...moving('card memtable')}
      data-place="memtable"
      style={inBox(placed.box)}
      className={`${FRAME} border-dashed border-bad text-bad`}
    >
      <h3 className="font-bold">Memtable</h3>
      <s
        translate="no"
        role="img"
        aria-label={`Erased keys: ${names || 'none'}`}
        title={names}
        className={`${LINE} font-mono`}
      >
        {names}
      </s>
      <p className="my-auto font-semibold whitespace-normal">Empty: erased by the crash</p>
    </div>
  );
}

/** Counts and names the keys in the memtable, if it has a line to spare. */
function MemtableKeys({ card, placed }: EngineCardProps & { readonly card: Card }) {
  const count = entryCount(card) ?? 0;
  if (count < 2 || placed.box.height < CARD.frame + CARD.title + 2 * CARD.line + CARD.slot) return null;

  const names = [...new Set(entriesOf(card).map(({ key }) => recordKeyLabel(key)))].join(', ');
  return (
    <p title={names} className={`${LINE} text-ink-2`}>
      <span>
        {entriesText(count)}
        {count > entriesOf(card).length && ', counting internal ones'}:
      </span>{' '}
      <span translate="no">{names}</span>
    </p>
  );
}

/** Returns the log's last records, if its card has room for more than one. */
function lastLogRecords({ picture: { log }, placed }: EngineCardProps) {
  const count = Math.floor((placed.box.height - CARD.frame - CARD.title - CARD.line - CARD.slot) / CARD.line);
  return count < 2 ? [] : entriesOf(log).slice(-count);
}

function LogRecords(props: EngineCardProps) {
  const records = lastLogRecords(props);
  const hasEarlier = entriesOf(props.picture.log).length > records.length;

  return records.map(({ sequence, key }, i) => (
    <p
      translate="no"
      key={sequence}
      title={recordKeyLabel(key)}
      className={`${LINE} border-l-[0.2em] border-line-strong pl-1.5`}
    >
      {`${hasEarlier && i === 0 ? '… ' : ''}${recordKeyLabel(key)}`}
    </p>
  ));
}

/** Shows the card's entry of the key in question as a chip, or else says why it has none. */
function KeySlot(props: EngineCardProps & { readonly card: Card | TableCard; readonly step: ReadStep | undefined }) {
  const { picture, headline, placed, card, step } = props;
  const listed = useContext(ListedEntries);
  const isLog = placed.place === 'log';

  const record = headline.kind === 'put' ? headline.entry.key : picture.focus;
  const isWritten = headline.kind === 'put' && (isLog || placed.place === 'memtable');
  const entry = isWritten ? headline.entry : entriesOf(card).findLast(({ key }) => key === record);
  const slot = 'flex h-8.5 items-center gap-2';

  // While a read is on its way, a card does not give away what it will find.
  if (entry !== undefined && !(isLog && picture.read) && !(props.isReading && step === undefined)) {
    const name = recordKeyLabel(entry.key);
    const isShort = name.length <= SHORT_KEY_LENGTH;
    const valueShare = isShort ? 0.7 : 0.6;
    const hasRoom = placed.box.width > (isShort ? 150 : 300) && (entry.value?.siblings.length ?? 0) < 2;
    const isNamedAbove = isLog && lastLogRecords(props).at(-1)?.key === entry.key;
    const showsName = hasRoom && !isNamedAbove;
    return (
      <div
        {...moving(
          `${placed.place} ${entry.key} ${entry.sequence}`,
          isWritten ? { from: 'put', turn: isLog ? 0 : PUT_TURNS } : {},
        )}
        data-entry={entry.key}
        data-part="entry key"
        title={name}
        className={`relative rounded-md ${slot}`}
      >
        {showsName && (
          <span translate="no" className="max-w-2/5 shrink-0 truncate text-sm">
            {name}
          </span>
        )}
        {entry.value === undefined || isClientTombstone(entry) ? (
          <b data-part="tombstone">tombstone</b>
        ) : (
          <SiblingChips
            keyName={clientKeyOfRecord(entry.key) ?? hintOfRecord(entry.key)?.key ?? name}
            siblings={entry.value.siblings}
            others={listed.get(entry.key)?.flatMap(({ value }) => value?.siblings ?? [])}
            width={(placed.box.width - 22) * (showsName ? valueShare : 1)}
            isOutdated={entry.isShadowed === true}
            word={entry.isShadowed ? 'older' : undefined}
          />
        )}
      </div>
    );
  }

  if (step === undefined) {
    const count = entryCount(card);
    return <p className={`${slot} text-sm text-ink-2`}>{count === undefined ? card.size : entriesText(count)}</p>;
  }
  return (
    <p
      data-step={'table' in card ? undefined : step.outcome}
      className={`${slot} font-bold ${LOOKS[step.outcome].text}`}
    >
      {readStepText(step)[0]}
    </p>
  );
}

interface StepOutcomeProps {
  readonly step: ReadStep;
  /** Whether to name the block. */
  readonly explains: boolean;
  /** Whether the card shows the outcome below this. */
  readonly hasSlot: boolean;
}

function StepOutcome({ step, explains, hasSlot }: StepOutcomeProps) {
  const [outcome, reason] = readStepText(step);
  const text = explains ? reason : diskUseText(step);

  return (
    <p
      data-part="read"
      data-step={step.outcome}
      title={reason}
      className={explains ? 'pt-1 text-xs whitespace-normal' : `${LINE} font-semibold`}
    >
      {!hasSlot && <b className={LOOKS[step.outcome].text}>{`${outcome}${text && ': '}`}</b>}
      {text}
    </p>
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
