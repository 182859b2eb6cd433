// Paints a log, memtable or SSTable, with what the displayed operation did there.

import { useContext } from 'react';
import type { DiagramPart } from '../../../course/parts';
import { isClientTombstone, type ReadStep } from '../../../trace/headlines/read-steps';
import { clientKeyOfRecord, hintOfRecord, recordKeyLabel } from '../../../trace/headlines/record-text';
import { entriesText, type StorageHeadline } from '../../../trace/headlines/storage-headline';
import type { TableSearch } from '../../../trace/views/views';
import { inBox } from '../picture/picture';
import { SiblingChips } from '../picture/sibling-chips';
import { EntryList, ListedEntries } from './entry-list';
import { CARD, type PlacedCard } from './storage-layout';
import { type Card, entriesOf, type StoragePicture, type TableCard } from './storage-picture';
import { keyRangeText, readStepText } from './storage-text';

export interface EngineProps {
  readonly picture: StoragePicture;
  readonly headline: StorageHeadline;
  readonly omitted: readonly DiagramPart[];
  readonly onFollow: (key: string) => void;
}

interface EngineCardProps extends EngineProps {
  readonly placed: PlacedCard;
  readonly namesLevel: boolean;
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
const WRITTEN = { frame: 'border-accent ring-1 ring-accent', badge: 'bg-accent', text: '' };
const FRAME =
  'flex flex-col rounded-[0.6em] border-[0.08em] px-2.5 py-1 motion-safe:transition-[top,left] duration-700';
const LINE = 'h-5.25 shrink-0 truncate text-xs leading-5.25';

export function EngineCard(props: EngineCardProps) {
  const { picture, headline, omitted, placed, onFollow } = props;
  const { place, box, lines } = placed;
  const { read } = picture;
  const level = picture.levels.find(({ tables }) => tables.some(({ table }) => table === place));
  const table = level?.tables.find((each) => each.table === place);
  const card = typeof place === 'number' ? table : picture[place];
  if (card === undefined) return <ErasedMemtable {...props} />;

  const step = read?.steps.find((each) => each.place === place);
  const steps = read?.steps.filter((each) => typeof each.place === 'number' || !omitted.includes('memtable'));
  const order: readonly PlacedCard['place'][] =
    steps?.map((each) => each.place) ?? (headline.kind === 'put' ? ['log', 'memtable'] : []);
  const number = order.indexOf(place) + 1;
  const tag = tagOf(props);
  const look = step ? LOOKS[step.outcome] : number > 0 || tag ? WRITTEN : undefined;

  const isInput = level?.level === 'inputs';
  const kind = table ? 'table' : place === 'log' ? 'log' : 'memtable';
  const parts = [
    isInput ? 'compaction' : `${kind} level:${table?.level}`,
    step?.outcome === 'false-positive' && step.outcome,
  ];
  const explains = table !== undefined && !omitted.includes('bloom');
  const title = props.namesLevel && table && !isInput ? `level ${table.level}` : undefined;

  return (
    <div
      data-place={place}
      data-table={table && !isInput ? place : undefined}
      data-part={parts.filter(Boolean).join(' ')}
      style={inBox(box)}
      className={`${FRAME} ${isInput ? 'border-dashed border-ink-2' : `bg-panel ${look?.frame ?? 'border-line-strong'}`}`}
    >
      {look && number > 0 && (
        <b className={`absolute -top-3 -left-3 grid size-7 place-items-center rounded-full text-panel ${look.badge}`}>
          {number}
        </b>
      )}
      <div className={`flex h-6.5 shrink-0 items-center gap-2 ${number > 0 ? 'pl-2' : ''}`}>
        <h3 className={`shrink-0 font-bold ${read && !step ? 'text-ink-2' : ''}`}>{card.title}</h3>
        <span title={card.size} className="ml-auto truncate text-xs text-ink-2">
          {title ?? (lines > 0 || kind === 'memtable' ? card.size : '')}
        </span>
      </div>
      <Subtitle {...{ card, table, tag }} isLog={place === 'log'} />
      {table && !omitted.includes('range') && <RangeBar span={table.span} marker={picture.keyAt} />}
      {lines > 0 && (
        <EntryList
          {...{ lines, onFollow }}
          listing={card.listing}
          focus={picture.focus}
          isLog={place === 'log'}
          isFound={step?.outcome === 'found'}
        />
      )}
      {lines === 0 && place === 'log' && <LogRecords {...props} />}
      <div className="mt-auto shrink-0">
        {step?.bloom && explains && <BloomBits bloom={step.bloom} block={step.block} />}
        {step && (explains || table || lines > 0) && <StepOutcome {...{ step, explains }} hasSlot={lines === 0} />}
        {read && !step && table && (
          <p className={`${LINE} text-ink-2`}>{table.coversKey ? 'not needed' : 'key out of range'}</p>
        )}
        {lines === 0 && !(explains && step && step.outcome !== 'found') && <KeySlot {...props} {...{ card, step }} />}
      </div>
    </div>
  );
}

/** Says what the headline's change did to a card. */
function tagOf({ picture, headline, placed: { place } }: EngineCardProps): string | undefined {
  if (headline.kind === 'down' && place === 'log' && !headline.isEmpty) return 'survived the crash';
  if (headline.kind === 'replayed' && place === 'memtable') return 'refilled from the log';
  if (headline.kind === 'flushed' && place === headline.table) return 'latest flush';
  if (typeof place !== 'number') return undefined;

  if (headline.kind === 'compacting' && picture.compacting.includes(place)) return 'compacting';
  return picture.compacted.includes(place) ? 'new, from the merge' : undefined;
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
      <p title={title} className={`${LINE} text-ink-2`}>
        {keyRangeText(table)}
      </p>
    );
  }

  if (card.share === undefined) return <p className={`${LINE} text-ink-2`}>full, and awaits its flush</p>;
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
    <div data-place="memtable" style={inBox(placed.box)} className={`${FRAME} border-dashed border-bad text-bad`}>
      <h3 className="font-bold">Memtable</h3>
      <s title={names} className={`${LINE} font-mono`}>
        {names}
      </s>
      <p className="my-auto font-semibold whitespace-normal">Empty: erased by the crash</p>
    </div>
  );
}

/** Names the log's last records, if it has room for more than one. */
function LogRecords({ picture: { log }, placed }: EngineCardProps) {
  const count = Math.floor((placed.box.height - CARD.frame - CARD.title - CARD.line - CARD.slot) / CARD.line);
  if (count < 2) return null;

  return entriesOf(log)
    .slice(-count)
    .map(({ sequence, key }) => (
      <p key={sequence} title={recordKeyLabel(key)} className={`${LINE} border-l-[0.2em] border-line-strong pl-1.5`}>
        {recordKeyLabel(key)}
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

  if (entry !== undefined && !(isLog && picture.read)) {
    const name = recordKeyLabel(entry.key);
    const hasRoom = placed.box.width > 300 && (entry.value?.siblings.length ?? 0) < 2;
    return (
      <div data-entry={entry.key} data-part="entry key" title={name} className={slot}>
        {hasRoom && <span className="max-w-2/5 shrink-0 truncate text-sm">{name}</span>}
        {entry.value === undefined || isClientTombstone(entry) ? (
          <b data-part="tombstone">tombstone</b>
        ) : (
          <SiblingChips
            keyName={clientKeyOfRecord(entry.key) ?? hintOfRecord(entry.key)?.key ?? name}
            siblings={entry.value.siblings}
            others={listed.get(entry.key)?.flatMap(({ value }) => value?.siblings ?? [])}
            width={(placed.box.width - 22) * (hasRoom ? 0.6 : 1)}
            isOutdated={entry.isShadowed === true}
            word={entry.isShadowed ? 'older' : undefined}
          />
        )}
      </div>
    );
  }

  if (step === undefined) {
    const total = card.listing && 'total' in card.listing ? card.listing.total : undefined;
    const count = total ?? ('entries' in card ? card.entries : undefined);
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
  /** Whether to give the tested bits and the block. */
  readonly explains: boolean;
  /** Whether the card shows the outcome below this. */
  readonly hasSlot: boolean;
}

function StepOutcome({ step, explains, hasSlot }: StepOutcomeProps) {
  const [outcome, reason] = readStepText(step);
  const isFiltered = step.outcome === 'filtered';
  const hasFilter = isFiltered || step.outcome === 'false-positive' || step.outcome === 'found';
  const verdict = hasFilter && typeof step.place === 'number' ? `Bloom filter: ${isFiltered ? 'absent' : 'maybe'}` : '';
  const text = explains ? reason : verdict;

  return (
    <p
      data-part="read"
      data-step={step.outcome}
      title={reason}
      className={explains ? 'pt-1 text-xs whitespace-normal' : `${LINE} font-semibold`}
    >
      {(explains || !hasSlot) && <b className={LOOKS[step.outcome].text}>{`${outcome}${text && ': '}`}</b>}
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

/** The approximate ratio of columns to rows in a Bloom filter's grid of bits. */
const ASPECT = 4;

interface BloomBitsProps {
  readonly bloom: NonNullable<TableSearch['bloom']>;
  readonly block: number | undefined;
}

/** Draws one block's Bloom filter bits and highlights those that the read tested. */
function BloomBits({ bloom: { bits, probes }, block }: BloomBitsProps) {
  const columns = 8 * Math.ceil(Math.sqrt(ASPECT * bits.length) / 8);
  const rows = Math.ceil(bits.length / columns);
  const bitPosition = (bit: number) => [bit % columns, Math.floor(bit / columns)] as const;
  const cellsPath = (value: string) =>
    [...bits].map((bit, i) => (bit === value ? `M${bitPosition(i).join(' ')}m.12 .12h.76v.76h-.76z` : '')).join('');
  // Enlarge the marks of the tested bits, so that they stay visible in a filter with thousands of bits.
  const mark = Math.max(1.15, columns / 36);
  const tested = [...new Set(probes)];

  return (
    <div data-part="bloom" data-bits={bits} className="flex h-15 flex-col pb-1">
      <p className={`${LINE} text-ink-2`}>
        Bloom filter<span data-part="numbers"> of block {block}</span>
      </p>
      <svg
        role="img"
        aria-label={`Bloom filter of ${bits.length} bits, of which ${bits.replaceAll('0', '').length} are 1`}
        viewBox={`0 0 ${columns} ${rows}`}
        preserveAspectRatio="xMinYMid"
        className="min-h-0 w-full flex-1 overflow-visible"
      >
        <path d={cellsPath('0')} fill="var(--line)" />
        <path d={cellsPath('1')} fill="var(--ink-2)" />
        {tested.map((bit) => {
          const [x, y] = bitPosition(bit);
          const isSet = bits[bit] === '1';
          return (
            <rect
              key={bit}
              x={x + 0.5 - mark / 2}
              y={y + 0.5 - mark / 2}
              width={mark}
              height={mark}
              rx={mark / 4}
              fill={isSet ? 'var(--accent)' : 'var(--panel)'}
              stroke={isSet ? 'var(--panel)' : 'var(--accent)'}
              strokeWidth={mark / (isSet ? 8 : 4)}
            />
          );
        })}
      </svg>
    </div>
  );
}
