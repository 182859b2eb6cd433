// Draws a log, memtable or SSTable as a card, including what the displayed read found there.
import { type ReactNode, useState } from 'react';
import { shortKey } from '../../../trace/text/short-value';
import type { TableSearch } from '../../../trace/views/views';
import { Button } from '../../components/button';
import { EntryList, type EntryListProps } from './entry-list';
import type { FollowedRead, ReadStep } from './read-steps';
import { rangeText, recordKeyLabel } from './record-text';
import type { Card } from './storage-picture';
import { readStepText } from './storage-text';

interface EngineCardProps {
  readonly card: Card;
  readonly place: ReadStep['place'] | 'log';
  readonly read: FollowedRead | undefined;
  /** Why the displayed read skipped this log, memtable or table, if it did. */
  readonly passedOver?: string | undefined;
  /** A badge for a recent change, such as `latest flush`. */
  readonly tag?: string | undefined;
  /** A table's smallest and largest key. */
  readonly range?: readonly [string, string];
  /** The entries to list. If they do not fit, the card shows a button that reveals them. */
  readonly list: EntryListProps;
  /** Whether the card's Bloom filter is drawn enlarged and with a caption. */
  readonly isFeatured?: boolean;
  readonly children?: ReactNode;
}

const OPENED_LINES = 8;
/** A card that lists at least this many entries also has room for a large Bloom filter. */
export const ROOMY_LINES = 4;

const LOOKS: Readonly<Record<ReadStep['outcome'], { frame: string; badge: string; text: string }>> = {
  miss: { frame: 'border-line-strong', badge: 'bg-ink-2', text: '' },
  filtered: { frame: 'border-line-strong', badge: 'bg-ink-2', text: '' },
  'false-positive': { frame: 'border-warn outline-1 outline-warn', badge: 'bg-warn', text: 'text-warn' },
  found: { frame: 'border-ok outline-1 outline-ok', badge: 'bg-ok', text: 'text-ok' },
  corrupt: { frame: 'border-bad outline-1 outline-bad', badge: 'bg-bad', text: 'text-bad' },
  unreadable: { frame: 'border-bad', badge: 'bg-bad', text: 'text-bad' },
  'over-limit': { frame: 'border-line-strong', badge: 'bg-ink-2', text: '' },
};

export function EngineCard({ card, place, read, passedOver, tag, range, list, isFeatured, children }: EngineCardProps) {
  const [isOpened, setOpened] = useState(false);
  const isCompact = list.lines === 0;
  const keys = range && (
    <p
      title={`Key range: ${range.map(recordKeyLabel).join(' … ')}`}
      className={`truncate text-ink-2 ${isCompact ? 'flex-1 basis-[7.5em]' : 'w-full'}`}
    >
      {rangeText(...range)
        .map((end, _, ends) => shortKey(end, ends, 18).text)
        .join(' … ')}
    </p>
  );

  const index = read?.steps.findIndex((step) => step.place === place) ?? -1;
  const step = read?.steps[index];
  const kind = typeof place === 'number' ? 'table' : place === 'log' ? 'log' : 'memtable';
  const frame = step ? LOOKS[step.outcome].frame : tag ? 'border-accent' : 'border-line-strong';

  return (
    <div
      data-place={place}
      data-table={kind === 'table' ? place : undefined}
      data-part={step?.outcome === 'false-positive' ? `${kind} false-positive` : kind}
      className={`flex min-w-0 flex-col rounded-lg border bg-panel py-1 ${frame} ${isCompact && !step ? 'self-start' : ''}`}
    >
      <div className="flex flex-wrap items-baseline gap-x-2 px-2">
        <h3 className="text-[1.08em] font-semibold">{card.title}</h3>
        {tag && <span className="text-accent">{tag}</span>}
        {isCompact && keys}
        {!(isCompact && keys) && (
          <span data-optional={tag && ''} className="ml-auto text-ink-2">
            {card.size}
          </span>
        )}
        {!isCompact && keys}
        {isCompact && card.listing !== undefined && (
          <Button
            look="link"
            data-optional=""
            aria-expanded={isOpened}
            aria-label={`Keys in ${card.title}`}
            onClick={() => setOpened(!isOpened)}
          >
            keys
          </Button>
        )}
      </div>
      {children}
      <EntryList {...list} lines={isCompact && isOpened ? OPENED_LINES : list.lines} />
      <div className={isFeatured && step ? undefined : 'mt-auto'}>
        {step?.bloom && (
          <BloomBits
            bloom={step.bloom}
            block={step.block}
            size={isFeatured ? 'featured' : list.lines >= ROOMY_LINES ? 'large' : 'small'}
          />
        )}
        {step && <StepOutcome number={index + 1} step={step} />}
        {read && !step && passedOver && <p className="px-2 pt-1 text-ink-2 italic">{passedOver}</p>}
      </div>
    </div>
  );
}

function StepOutcome({ number, step }: { readonly number: number; readonly step: ReadStep }) {
  const { badge, text } = LOOKS[step.outcome];
  const [outcome, reason] = readStepText(step);
  return (
    <p
      data-part="read"
      data-step={step.outcome}
      className="mt-1 flex items-center gap-1.5 border-t border-line px-2 pt-1"
    >
      <span className={`grid size-[1.6em] shrink-0 place-items-center rounded-full font-semibold text-panel ${badge}`}>
        {number}
      </span>
      <span className="leading-tight">
        <strong className={`font-semibold ${text}`}>{outcome}</strong>
        {reason !== '' && `: ${reason}`}
      </span>
    </p>
  );
}

type Bloom = NonNullable<TableSearch['bloom']>;

/** The approximate ratio of columns to rows in the Bloom filter's grid of bits, for each display size. */
const ASPECT = { featured: 3.5, large: 3.5, small: 20 } as const;
const WIDTHS = {
  featured: 'mx-auto max-w-[28em] rounded-lg border border-dashed border-accent bg-accent/5',
  large: 'max-w-[20em]',
  small: 'max-w-[30em]',
} as const;

interface BloomBitsProps {
  readonly bloom: Bloom;
  readonly block: number | undefined;
  readonly size: keyof typeof ASPECT;
}

/** Draws one block's Bloom filter bits and highlights those that the read tested. */
function BloomBits({ bloom: { bits, probes }, block, size }: BloomBitsProps) {
  const columns = 8 * Math.ceil(Math.sqrt(ASPECT[size] * bits.length) / 8);
  const rows = Math.ceil(bits.length / columns);
  const bitPosition = (bit: number) => [bit % columns, Math.floor(bit / columns)] as const;
  const cellsPath = (value: string) =>
    [...bits].map((bit, i) => (bit === value ? `M${bitPosition(i).join(' ')}m.12 .12h.76v.76h-.76z` : '')).join('');
  // Enlarge the marks of the tested bits, so that they stay visible in a filter with thousands of bits.
  const mark = Math.max(1.15, columns / 36);
  const tested = [...new Set(probes)];

  return (
    <div data-part="bloom" data-bits={bits} className={`mt-1 px-2 py-1 ${WIDTHS[size]}`}>
      {size !== 'featured' ? (
        <p className="text-ink-2 max-sm:in-[.lesson-stage]:hidden">
          Bloom filter<span data-part="numbers"> of block {block}</span>
        </p>
      ) : (
        <p className="mb-1 font-semibold">
          Bloom filter
          <span data-part="numbers" className="font-normal text-ink-2">
            {' '}
            of block {block}
          </span>
          <span className="block text-[0.75em] font-normal text-ink-2">solid: 1 · faint: 0 · coloured: tested bit</span>
        </p>
      )}
      <svg
        role="img"
        aria-label={`Bloom filter of ${bits.length} bits, of which ${bits.replaceAll('0', '').length} are 1`}
        viewBox={`0 0 ${columns} ${rows}`}
        className="block w-full overflow-visible"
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
