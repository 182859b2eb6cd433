// Paints an SSTable's Bloom filter, which the engine keeps in memory, with its answer to the displayed read.

import type { ReadStep } from '#simulator/trace/headlines/read-steps.ts';
import type { TableSearch } from '#simulator/trace/views/views.ts';
import { inBox } from '../picture/picture';
import { moving } from '../picture/picture-motion';
import { FRAME, LINE } from './engine-card';
import type { PlacedCard } from './storage-layout';
import type { TableCard } from './storage-picture';

interface FilterCardProps {
  readonly placed: PlacedCard;
  readonly table: TableCard;
  /** Undefined unless the read has asked this filter. */
  readonly step: ReadStep | undefined;
  /** Whether the displayed read has ended. */
  readonly isPassed: boolean;
  readonly hasBits: boolean;
}

/** A narrower card has a small title. */
const ROOMY_WIDTH = 135;
/** A lower card does not say what follows from its answer. */
const ROOMY_HEIGHT = 112;

export function FilterCard({ placed, table, step, isPassed, hasBits }: FilterCardProps) {
  const isAbsent = step?.outcome === 'filtered';
  const bloom = hasBits ? step?.bloom : undefined;

  return (
    <div
      {...moving(`${placed.place}`)}
      data-filter={table.table}
      data-part={`filter${step?.outcome === 'false-positive' ? ' false-positive' : ''}`}
      style={inBox(placed.box)}
      className={`${FRAME} bg-panel py-1! ${step === undefined ? 'border-line-strong' : isAbsent ? 'border-ink-2' : 'border-accent ring-1 ring-accent'}`}
    >
      <h3 className={`h-5.25 shrink-0 truncate font-bold ${placed.box.width < ROOMY_WIDTH ? 'text-xs' : ''}`}>
        Bloom filter<span className="sr-only"> of {table.title}</span>
      </h3>
      <p aria-hidden className={`${LINE} text-ink-2`}>
        of {table.title}
      </p>
      {bloom && <BloomBits bloom={bloom} block={step?.block} />}
      {isPassed && !step && <p className="mt-auto flex h-8.5 items-center text-sm text-ink-2">not asked</p>}
      {step && (
        <div className="mt-auto">
          {bloom && (
            <p className={LINE} title={`Tested bits: ${bloom.probes.join(', ')}`}>
              {isAbsent ? `Bit ${bloom.probes.at(-1)} is 0` : 'Every tested bit is 1'}
            </p>
          )}
          <p className={`flex h-8.5 items-center font-bold ${isAbsent ? '' : 'text-accent'}`}>
            {isAbsent ? '“absent”' : '“maybe”'}
          </p>
          {!bloom && placed.box.height >= ROOMY_HEIGHT && (
            <p className={`${LINE} text-ink-2`}>so {isAbsent ? 'skip' : 'read'} the file</p>
          )}
        </div>
      )}
    </div>
  );
}

const BIT_LOOKS = [
  ['0', 'bg-line'],
  ['1', 'bg-ink-2'],
  ['tested 0', 'border-2 border-accent'],
  ['tested 1', 'bg-accent'],
] as const;

export function BloomLegend() {
  return (
    <span className="whitespace-nowrap">
      Bloom bits:
      {BIT_LOOKS.map(([meaning, look]) => (
        <span key={meaning}>
          <span className={`ml-2 inline-block size-[0.75em] ${look}`} /> {meaning}
        </span>
      ))}
    </span>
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
      <p aria-hidden className={`${LINE} text-ink-2`}>
        Bits{block !== undefined && <span data-part="numbers"> of block {block}</span>}
      </p>
      <svg
        role="img"
        aria-label={`${bits.length} bits. Tested: ${tested.map((bit) => `bit ${bit} is ${bits[bit]}`).join(', ')}`}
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
