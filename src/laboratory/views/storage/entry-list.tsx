// Lists the entries of a log, memtable or SSTable: as many as fit, centred on the key being inspected.

import { createContext, useContext, useState } from 'react';
import type { SiblingSummary } from '#simulator/trace/events/event.ts';
import { type Entry, isClientTombstone } from '#simulator/trace/headlines/read-steps.ts';
import { clientKeyOfRecord, hintOfRecord, recordKeyLabel } from '#simulator/trace/headlines/record-text.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import type { Values } from '#simulator/trace/text/value-label.ts';
import { listedLabel } from '#simulator/trace/text/version-names.ts';
import type { Unlisted } from '#simulator/trace/views/views.ts';
import { Button } from '../../components/button';
import { MarkedText } from '../../components/marked-text';
import { Popover } from '../../components/popover';
import { WholeValue } from '../../components/whole-value';
import { useViewSelector } from '../../context/lab-context';
import { moving } from '../picture/picture-motion';
import type { Card } from './storage-picture';

export interface EntryListProps {
  readonly listing: Card['listing'];
  /** The lines available, including the "+ N more" line. An expanded list scrolls. */
  readonly lines: number;
  /** The card's width, in a picture's units. */
  readonly width: number;
  readonly focus: string | undefined;
  /** True for a write-ahead log, which lists its newest entries. */
  readonly isLog?: boolean;
  /** Whether the displayed read found the `focus` key in this list. */
  readonly isFound?: boolean;
  readonly onFollow: (key: string) => void;
}

/** The entries of all cards by record key. Keys and values are shortened against them. */
export const ListedEntries = createContext<ReadonlyMap<string, readonly Entry[]>>(new Map());

const KEY_CHARACTERS = 18;
/** A narrower card has no room to count the entries before and after its list separately. */
const MIN_TWO_COUNTS_WIDTH = 200;

const UNLISTED: Readonly<Record<Unlisted['unlisted'], string>> = {
  'over-limit': 'Not listed: too much data to inspect',
  corrupt: 'Corrupt',
  unreadable: 'Unreadable',
};

export function EntryList({ listing, lines, width, focus, isLog = false, isFound = false, onFollow }: EntryListProps) {
  const [isExpanded, setExpanded] = useState(false);
  if (listing === undefined) return null;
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

  const { entries, total, hasEarlier, hasLater } = listing;
  if (entries.length === 0) return <p className="text-xs text-ink-2">Empty</p>;
  const isPartial = hasEarlier || hasLater;
  const fitting = Math.min(entries.length, entries.length <= lines && !isPartial ? lines : lines - 1);
  const count = isExpanded ? entries.length : fitting;
  const first = isLog ? entries.length - count : firstVisibleEntryIndex(entries, focus, count);
  const shown = entries.slice(first, first + count);
  const rest = total === undefined ? 'more entries' : `${total - count} ${isLog ? 'earlier' : 'more'}`;
  const startsMidway = !isLog && !isPartial && first > 0 && width >= MIN_TWO_COUNTS_WIDTH;
  const after = entries.length - first - count;
  const omitted = startsMidway ? `${first} before${after > 0 ? `, ${after} after` : ''}` : rest;

  return (
    <div className={`-mx-1 min-h-0 text-xs leading-5.25 ${isExpanded ? 'overflow-y-auto' : ''}`}>
      <ul>
        {shown.map((entry, i) => (
          <EntryRow
            key={entry.sequence + entry.key}
            entry={entry}
            isLog={isLog}
            turn={i}
            look={entry.key !== focus ? '' : isFound && !entry.isShadowed ? 'bg-ok/15 font-semibold' : 'bg-accent/10'}
            onFollow={onFollow}
          />
        ))}
      </ul>
      <p className="flex gap-2 px-1 text-ink-2">
        {count < entries.length ? (
          <Button look="link" onClick={() => setExpanded(true)}>
            + {omitted}
          </Button>
        ) : (
          isPartial && `+ ${omitted}`
        )}
        {count > fitting && (
          <Button look="link" onClick={() => setExpanded(false)}>
            Show fewer
          </Button>
        )}
      </p>
    </div>
  );
}

function firstVisibleEntryIndex(entries: readonly Entry[], focus: string | undefined, count: number): number {
  const next = entries.findIndex(({ key }) => key >= (focus ?? ''));
  const centre = next < 0 ? entries.length : next;
  const before = focus === 'd/' ? 0 : Math.floor(count / 2);
  return Math.max(0, Math.min(entries.length - count, centre - before));
}

interface EntryRowProps {
  readonly entry: Entry;
  readonly isLog: boolean;
  /** Its place in the list. */
  readonly turn: number;
  readonly look: string;
  readonly onFollow: (key: string) => void;
}

// Clicking a row shows a read of its key. Keyboard and touch users can do the same through the key input field.
function EntryRow({ entry, isLog, turn, look, onFollow }: EntryRowProps) {
  const name = recordKeyLabel(entry.key);
  const key = clientKeyOfRecord(entry.key);
  const isTombstone = entry.value === undefined || isClientTombstone(entry);
  const listed = useContext(ListedEntries);
  const others = (listed.get(entry.key) ?? []).flatMap(({ value }) => value?.siblings.map((one) => one.value) ?? []);
  const keys = name.length > KEY_CHARACTERS ? Array.from(listed.keys(), recordKeyLabel) : [];
  // An entry keeps its id when a flush moves it from a memtable to a table.
  const id = `${entry.key} ${entry.sequence}`;
  const description = describeRecord(entry);
  const struck = entry.isShadowed ? 'text-ink-2 line-through' : '';
  const tone = isTombstone ? 'italic' : 'text-ink-2';

  return (
    <li
      {...moving(isLog ? `logged ${id}` : id, isLog ? {} : { turn })}
      data-entry={entry.key}
      data-part={`entry${isTombstone ? ' tombstone' : ''}${look === '' ? '' : ' key'}`}
      className={`@container relative flex gap-[0.67em] rounded-sm px-1 ${look}`}
    >
      <button
        type="button"
        tabIndex={-1}
        disabled={key === undefined}
        title={`${name} (sequence number ${entry.sequence})`}
        onClick={() => key !== undefined && onFollow(key)}
        className="flex min-h-0! max-w-2/3 min-w-[3em]! shrink-0 rounded-sm text-left not-disabled:hover:bg-raised pointer-coarse:pointer-events-none"
      >
        <span
          translate="no"
          className={`truncate ${key === undefined ? 'text-ink-2' : 'text-sm leading-5.25 font-semibold'} ${struck}`}
        >
          {key === undefined ? name : <MarkedText short={shortKey(name, keys, KEY_CHARACTERS)} />}
        </span>
      </button>
      <span className={`min-w-0 truncate font-normal ${isTombstone ? 'grow' : 'flex-1'} ${tone} ${struck}`}>
        {description ?? (
          <ValueButton
            name={key ?? hintOfRecord(entry.key)?.key ?? name}
            version={entry.value?.siblings[0] ?? {}}
            tabIndex={-1}
            others={others}
          />
        )}
      </span>
      {entry.isShadowed && <span className="ml-auto text-ink-2 italic @max-[17em]:sr-only">shadowed</span>}
    </li>
  );
}

/** Returns undefined for a record with exactly one value. */
function describeRecord(entry: Entry): string | undefined {
  if (entry.value === undefined) return 'engine tombstone';
  if (isClientTombstone(entry)) return 'client tombstone';
  const { versions, bytes } = entry.value;
  if (versions === 0) return `${bytes} B`;
  return versions === 1 ? undefined : `${versions} siblings`;
}

interface ValueButtonProps {
  /** The value's key. */
  readonly name: string;
  readonly version: Partial<SiblingSummary>;
  /** The key's values that are shown nearby. The trace may lack them. */
  readonly others: Values;
  readonly tabIndex?: number;
}

function ValueButton({ name, version, others, tabIndex }: ValueButtonProps) {
  const { value } = version;
  const history = useViewSelector(({ view }) => view.versions.get(name));
  const label = listedLabel(history, version, others);
  if (value === undefined) return label.text;
  return (
    <Popover
      label="Whole value"
      className="max-w-[min(28rem,calc(100vw-1rem))] p-2.5"
      trigger={
        <button
          type="button"
          title="Show the whole value"
          tabIndex={tabIndex}
          className="min-h-0! max-w-full min-w-0! truncate rounded-sm text-left align-bottom [text-decoration:inherit] hover:bg-raised"
        >
          <span translate="no">{[label.name, label.text].filter(Boolean).join(' ')}</span>
        </button>
      }
    >
      {() => <WholeValue name={name} value={value} />}
    </Popover>
  );
}
