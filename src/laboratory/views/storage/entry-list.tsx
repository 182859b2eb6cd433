// Lists the entries of a log, memtable or SSTable as rows, each with a note on what becomes of it.

import { createContext, type ReactNode, useContext, useState } from 'react';
import { versionId } from '#simulator/trace/events/causality.ts';
import { type Entry, isClientTombstone } from '#simulator/trace/headlines/read-steps.ts';
import { clientKeyOfRecord, hintOfRecord, recordKeyLabel } from '#simulator/trace/headlines/record-text.ts';
import { entriesText } from '#simulator/trace/headlines/storage-headline.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { LABEL_CHARACTERS, labelRoom, type Values, valueLabel } from '#simulator/trace/text/value-label.ts';
import { versionLabel } from '#simulator/trace/text/version-label.ts';
import type { Unlisted } from '#simulator/trace/views/views.ts';
import { Button } from '../../components/button';
import { MarkedText } from '../../components/marked-text';
import { Popover } from '../../components/popover';
import { WholeValue } from '../../components/whole-value';
import { useLab, useViewSelector } from '../../context/lab-context';
import { useHiddenParts } from '../../screen/use-screen';
import { units } from '../picture/picture';
import { estimateWidth, FONT } from '../picture/picture-layout';
import { moving } from '../picture/picture-motion';
import type { Sibling } from '../picture/sibling-chips';
import { valueText } from '../picture/value-text';
import type { PlacedCard } from './storage-layout';
import { type Card, chooseEntries, entryCount, type StoragePicture, type TableCard } from './storage-picture';
import { DROP_NOTES, graceLeftMs, tombstoneNotes } from './storage-text';

interface EntryListProps {
  readonly card: Card | TableCard;
  readonly placed: PlacedCard;
  readonly picture: StoragePicture;
  /** If set, only this record key's entry is listed. */
  readonly only: string | undefined;
  /** What an empty card says. */
  readonly emptyText: string;
  /** Whether the displayed read found its key in this list. */
  readonly isFound: boolean;
  /** Undefined where a row cannot be selected. */
  readonly onSelect: ((key: string) => void) | undefined;
}

/** The entries of all cards by record key. Keys and values are shortened against them. */
export const ListedEntries = createContext<ReadonlyMap<string, readonly Entry[]>>(new Map());

const KEY_CHARACTERS = 18;
const ROW_FONT = 16;
/** A key is bold, and so as wide as plain text of this size. */
const KEY_FONT = 18.5;
/** Of a version's name, such as `D2`. */
const NAME_WIDTH = 28;
/** The paddings and gaps of a card, and of a row. */
const PADDING = { card: 20, row: 36 };
/** A note leaves a value at least this much. */
const MIN_VALUE_WIDTH = 90;

const UNLISTED: Readonly<Record<Unlisted['unlisted'], string>> = {
  'over-limit': 'Not listed: too much data to inspect',
  corrupt: 'Corrupt',
  unreadable: 'Unreadable',
};

export function EntryList({ card, placed, picture, only, emptyText, isFound, onSelect }: EntryListProps) {
  const [isExpanded, setExpanded] = useState(false);
  const listed = useContext(ListedEntries);
  const { listing } = card;
  const quiet = 'pt-0.75 text-sm whitespace-normal text-ink-2';
  if (listing === undefined) return <p className={quiet}>{card.entries ? entriesText(card.entries) : card.size}</p>;
  if ('unlisted' in listing) {
    return (
      <p
        className={`overflow-auto text-xs whitespace-normal ${listing.detail === undefined ? 'text-ink-2' : 'text-bad'}`}
      >
        {UNLISTED[listing.unlisted]}
        {listing.detail !== undefined && `: ${listing.detail}`}
      </p>
    );
  }

  const { place, lines, box } = placed;
  const count = entryCount(card);
  const isPartial = only === undefined && (listing.hasEarlier || listing.hasLater);
  const entries = only === undefined ? listing.entries : listing.entries.filter(({ key }) => key === only).slice(-1);
  if (entries.length === 0) return <p className={quiet}>{count ? entriesText(count) : isPartial ? '' : emptyText}</p>;

  const columns = Math.min(placed.columns, Math.ceil((entries.length + Number(isPartial)) / lines));
  const cells = lines * columns;
  const fitting = entries.length <= cells && !isPartial ? entries.length : Math.max(1, cells - 1);
  const shown = isExpanded ? entries : chooseEntries(entries, fitting, picture, place === 'log');
  const rest =
    count === undefined || count <= shown.length ? '+ more' : `+ ${(count - shown.length).toLocaleString('en')} more`;

  const width = (box.width - PADDING.card) / columns;
  const keys = Array.from(listed.keys(), recordKeyLabel);
  const characters = Math.min(2 * KEY_CHARACTERS, Math.max(8, Math.floor(width / ROW_FONT)));
  const names = shown.map(({ key }) =>
    shortKey(recordKeyLabel(key), keys, key.startsWith('d/') ? characters : 2 * KEY_CHARACTERS),
  );
  const keyWidth = Math.min(0.55 * width, Math.max(...names.map(({ text }) => estimateWidth(text, KEY_FONT))));

  return (
    <ul
      style={{
        gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))`,
        // Sorted keys read downwards.
        ...(!isExpanded && { gridAutoFlow: 'column', gridTemplateRows: `repeat(${lines}, auto)` }),
      }}
      className={`-mx-0.5 grid min-h-0 content-start gap-x-1 text-sm ${isExpanded ? 'overflow-y-auto' : ''}`}
    >
      {shown.map((entry, i) => (
        <EntryRow
          key={entry.sequence + entry.key}
          {...{ entry, card, place, picture, isFound, keyWidth, onSelect }}
          room={width - keyWidth - PADDING.row}
          turn={i / 3}
        >
          {names[i] && <MarkedText short={names[i]} />}
        </EntryRow>
      ))}
      {(isPartial || shown.length < entries.length || isExpanded) && cells > 1 && (
        <li className="flex h-7 items-center gap-2 px-1 text-xs text-ink-2">
          {shown.length === entries.length && isPartial && <span>{rest}</span>}
          {entries.length > fitting && (
            <Button look="link" className="min-h-0!" onClick={() => setExpanded(!isExpanded)}>
              {isExpanded ? 'Show fewer' : rest}
            </Button>
          )}
        </li>
      )}
    </ul>
  );
}

const LOOKS = {
  current: { row: 'border-line-strong bg-raised', note: 'text-ink-2' },
  selected: { row: 'border-accent bg-accent-soft', note: 'text-ink-2' },
  found: { row: 'border-ok bg-ok-soft', note: 'text-ok' },
  tombstone: { row: 'border-warn bg-warn-soft', note: 'text-warn' },
  outdated: { row: 'border-dashed border-field-line text-ink-2', note: 'font-normal text-ink-2' },
  dropped: { row: 'border-dashed border-bad bg-bad-soft', note: 'text-bad' },
} as const;

interface EntryRowProps extends Pick<EntryListProps, 'card' | 'picture' | 'isFound' | 'onSelect'> {
  readonly entry: Entry;
  readonly place: PlacedCard['place'];
  readonly keyWidth: number;
  /** The width for the value and the note. */
  readonly room: number;
  /** Rows that move together set out one after another. */
  readonly turn: number;
  /** The key's name. */
  readonly children: ReactNode;
}

/** Returns how a row looks, and the wordings of its note, longest first. */
function useRowState({ entry, card, place, picture: { merge, focus }, isFound }: EntryRowProps) {
  const { tombstoneGraceMs, tombstoneReap } = useLab().config;
  const isKey = clientKeyOfRecord(entry.key) !== undefined;
  const stays = isKey && isClientTombstone(entry);
  const leftSeconds = useViewSelector(({ view, at }) =>
    stays ? Math.ceil(graceLeftMs(entry, view, at, tombstoneGraceMs) / 1000) : 0,
  );

  const isInput = 'role' in card && card.role === 'input';
  const fate = isInput ? merge?.fates.get(entry.sequence) : undefined;
  if (fate === 'kept') return { look: LOOKS.outdated, notes: ['newest: kept', 'kept'], fate };
  if (fate !== undefined) return { look: LOOKS.dropped, notes: DROP_NOTES[fate], fate };
  if (entry.isShadowed)
    return { look: LOOKS.outdated, notes: place === 'log' ? [] : ['shadowed by a newer entry', 'shadowed'] };

  const hasNote = place !== 'log' && !isInput;
  if (stays) return { look: LOOKS.tombstone, notes: hasNote ? tombstoneNotes(1000 * leftSeconds, tombstoneReap) : [] };
  if (entry.value === undefined) {
    const notes = isKey && hasNote ? ['purged: the next compaction removes the key', 'purged'] : [];
    return { look: LOOKS.outdated, notes };
  }
  if (entry.key !== focus) return { look: LOOKS.current, notes: [] };
  return { look: isFound ? LOOKS.found : LOOKS.selected, notes: [] };
}

function EntryRow(props: EntryRowProps) {
  const { entry, card, place, picture, keyWidth, room, turn, onSelect, children } = props;
  const { look, notes, fate } = useRowState(props);
  const name = recordKeyLabel(entry.key);
  const key = clientKeyOfRecord(entry.key);
  const isTombstone = entry.value === undefined || isClientTombstone(entry);
  const isFocus = entry.key === picture.focus;

  const word = describeRecord(entry, room);
  const valueWidth = estimateWidth(word ?? entry.value?.siblings[0]?.value?.preview ?? '', ROW_FONT);
  const noteRoom = room - (word ? valueWidth : Math.min(valueWidth, fate ? MIN_VALUE_WIDTH / 2 : MIN_VALUE_WIDTH));
  const note = notes.find((text) => estimateWidth(text, FONT.small) <= noteRoom);
  const isDropped = fate !== undefined && fate !== 'kept';

  // An entry keeps its id when a flush or a compaction moves it. It leaves a copy in the compaction's input.
  const id = `${entry.key} ${entry.sequence}`;
  const motion =
    place === 'log' || fate === 'kept' ? moving(`${place} ${id}`) : moving(id, { turn: picture.merge ? 0 : turn });
  const isOutput = 'role' in card && card.role === 'output';
  const isMerging = entry.key === picture.merge?.current && typeof place === 'number';
  const keyClass = `${word ? 'min-w-0' : 'shrink-0'} truncate text-left ${key === undefined ? 'text-ink-2' : 'font-semibold'}`;
  const keyStyle = { width: units(keyWidth) };

  return (
    <li
      {...motion}
      data-entry={entry.key}
      data-active={isMerging ? '' : undefined}
      data-fate={isDropped ? 'dropped' : isOutput ? 'kept' : undefined}
      data-part={`entry${isTombstone ? ' tombstone' : ''}${isFocus ? ' key' : ''}`}
      title={notes[0]}
      className={`relative mb-0.75 flex h-6.25 items-center gap-2 rounded-[0.4em] border px-1.5 ${look.row} ${isMerging ? 'ring-2 ring-ink' : ''}`}
    >
      {key !== undefined && onSelect ? (
        <button
          type="button"
          translate="no"
          title={`Select ${name}`}
          onClick={() => onSelect(key)}
          style={keyStyle}
          className={`${keyClass} h-7 min-h-0! min-w-6! rounded-sm hover:underline`}
        >
          {children}
        </button>
      ) : (
        <span translate="no" title={name} style={keyStyle} className={keyClass}>
          {children}
        </span>
      )}{' '}
      <span className={`flex ${word ? 'shrink-0 grow' : 'min-w-0 flex-1'} ${isDropped ? 'line-through' : ''}`}>
        {word === undefined ? (
          <EntryValue entry={entry} width={room - (note ? estimateWidth(note, FONT.small) : 0)} />
        ) : (
          <i>{word}</i>
        )}
      </span>{' '}
      {notes.length > 0 && (
        <span className={note ? `shrink-0 text-xs font-semibold ${look.note}` : 'sr-only'}>{note ?? notes[0]}</span>
      )}
    </li>
  );
}

/** Returns undefined for a record with values. */
function describeRecord(entry: Entry, room: number): string | undefined {
  if (entry.value === undefined && clientKeyOfRecord(entry.key) === undefined) return 'deleted';
  if (entry.value === undefined) return room > 2 * MIN_VALUE_WIDTH ? 'engine tombstone' : 'tombstone';
  if (isClientTombstone(entry)) return 'tombstone';
  return entry.value.versions === 0 ? `${entry.value.bytes} B` : undefined;
}

/** A shorter label would have no room for a field's name and value. */
const MIN_LABEL_CHARACTERS = 12;

/** A JSON value that is too wide shows the fields in which it differs from the key's other entries. */
function shortened(text: string, { value }: Sibling, others: Values, width: number): string {
  const share = width / estimateWidth(text, ROW_FONT);
  const hasRival = others.some((other) => other !== undefined && other.digest !== value?.digest);
  if (share >= 1 || value?.type !== 'json' || !hasRival) return text;

  return valueLabel(value, others, Math.max(MIN_LABEL_CHARACTERS, Math.floor(share * text.length)));
}

/** A value that is shortened is a button, which shows the whole. */
function EntryValue({ entry, width }: { readonly entry: Entry; readonly width: number }) {
  const name = clientKeyOfRecord(entry.key) ?? hintOfRecord(entry.key)?.key ?? entry.key;
  const history = useViewSelector(({ view }) => view.versions.get(name));
  const hasNames = !useHiddenParts().includes('label');
  const nearby = useContext(ListedEntries).get(entry.key) ?? [];
  const others = nearby.flatMap(({ value }) => value?.siblings.map((one) => one.value) ?? []);
  const { siblings = [], versions = 0 } = entry.value ?? {};

  const line = { width: width / siblings.length - NAME_WIDTH, fontSize: ROW_FONT };
  const labels = siblings.map((sibling) => versionLabel(history, sibling, others));
  const textOf = (sibling: Sibling, i: number): string => {
    const name = hasNames ? labels[i]?.name : undefined;
    const text = valueText(history, sibling, line, others);
    if (name !== undefined && !labels[i]?.isWhole) return `${name} ${shortened(text, sibling, others, line.width)}`;

    // The story calls a long value, and any object with fields, by its version's name.
    const isNamed = name !== undefined && labelRoom(sibling.value) > LABEL_CHARACTERS;
    const short = shortened(text, sibling, others, line.width + NAME_WIDTH);
    return isNamed && estimateWidth(short, ROW_FONT) <= line.width ? `${name} ${short}` : short;
  };
  const values = siblings.map(textOf).join(' | ');
  const fits = estimateWidth(values, ROW_FONT) <= width && versions === siblings.length;
  const text = fits || versions === 1 ? values : `${versions} siblings`;
  const label = (
    <span translate="no" title={text} className="block truncate">
      {text}
    </span>
  );
  if (fits && labels.every(({ isWhole, text }) => isWhole && values.includes(text))) return label;

  return (
    <Popover
      label="Whole value"
      className="max-h-80 max-w-[min(28rem,calc(100vw-1rem))] space-y-2 overflow-auto p-2.5"
      trigger={
        <button
          type="button"
          className="h-7 min-h-0! min-w-0! rounded-sm text-left [text-decoration:inherit] hover:underline"
        >
          {label}
        </button>
      }
    >
      {() => siblings.map(({ dot, value }) => <WholeValue key={versionId(dot)} name={name} value={value} />)}
    </Popover>
  );
}
