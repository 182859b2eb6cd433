// The Bloom filter that a read probed: all of its bits, and the ones tested for the key.
import type { TableSearch } from '../../../trace/views/views';

type Bloom = NonNullable<TableSearch['bloom']>;

/** The grid has about this many columns for each row. */
const ASPECT = { featured: 3.5, large: 3.5, small: 20 } as const;
const WIDTHS = { featured: 'mx-auto max-w-[28em]', large: 'max-w-[20em]', small: 'max-w-[30em]' } as const;

export function BloomBits({
  bloom: { bits, probes },
  size,
}: {
  readonly bloom: Bloom;
  readonly size: keyof typeof ASPECT;
}) {
  const columns = 8 * Math.ceil(Math.sqrt(ASPECT[size] * bits.length) / 8);
  const rows = Math.ceil(bits.length / columns);
  const bitPosition = (bit: number) => [bit % columns, Math.floor(bit / columns)] as const;
  const cellsPath = (value: string) =>
    [...bits].map((bit, i) => (bit === value ? `M${bitPosition(i).join(' ')}m.12 .12h.76v.76h-.76z` : '')).join('');
  // Tested bits stay visible in a filter with thousands of bits.
  const mark = Math.max(1.15, columns / 36);
  const tested = [...new Set(probes)];
  return (
    <div data-part="bloom" data-bits={bits} className={`mt-1 px-2 py-1 ${WIDTHS[size]}`}>
      {size === 'featured' && (
        <p className="mb-1 font-semibold">
          Bloom filter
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
              stroke={isSet ? 'var(--panel)' : 'var(--bad)'}
              strokeWidth={mark / (isSet ? 8 : 4)}
            />
          );
        })}
      </svg>
    </div>
  );
}
