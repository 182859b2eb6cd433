// A space-time diagram, virtualised to handle thousands of rows.
import { useEffect, useState } from 'react';
import { truncateMiddle } from '#base/text/truncate.ts';
import type { SpaceTime } from '#simulator/interop/histories/space-time.ts';
import { useSize } from '../../browser/use-size';

const ROW = 22;
/** Extra rows rendered outside the viewport for smooth scrolling. */
const OVERSCAN_ROWS = 12;
const HEIGHT = 'min(50dvh, 34rem)';
const VISIBLE_ROWS = 36;
/** Minimum column width for showing host names, in px. */
const MIN_LABELLED_WIDTH = 44;

interface SpaceTimeDiagramProps {
  readonly diagram: SpaceTime;
  readonly marked: ReadonlySet<number>;
}

/** Host columns take under half of the available width, leaving the rest for event text. */
const columnWidth = (hosts: number, room: number): number =>
  Math.max(
    3,
    Math.min(hosts <= 6 ? 56 : hosts <= 12 ? MIN_LABELLED_WIDTH : hosts <= 30 ? 16 : 9, (0.4 * room) / hosts),
  );

export function SpaceTimeDiagram({ diagram, marked }: SpaceTimeDiagramProps) {
  const { hosts, rows } = diagram;
  const [frame, size] = useSize<HTMLDivElement>();
  const [top, setTop] = useState(0);
  useEffect(() => {
    const first = [...marked].reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
    if (Number.isFinite(first)) frame.current?.scrollTo({ top: Math.max(0, first - 4) * ROW });
  }, [frame, marked]);

  const width = columnWidth(hosts.length, size?.width ?? 0);
  const from = Math.max(0, Math.floor(top / ROW) - OVERSCAN_ROWS);
  const to = Math.min(rows.length, from + VISIBLE_ROWS + 2 * OVERSCAN_ROWS);

  return (
    <div
      ref={frame}
      onScroll={({ currentTarget }) => setTop(currentTarget.scrollTop)}
      className="relative overflow-auto rounded-md border border-line"
      style={{ maxHeight: HEIGHT }}
    >
      {width >= MIN_LABELLED_WIDTH && (
        <div aria-hidden className="sticky top-0 z-10 flex w-max min-w-full border-b border-line bg-panel text-xs">
          {hosts.map((host) => (
            <span
              key={host}
              title={host}
              className="overflow-hidden py-1 text-center whitespace-nowrap"
              style={{ width }}
            >
              {truncateMiddle(host, Math.floor(width / 7.5))}
            </span>
          ))}
        </div>
      )}
      <div className="relative w-max min-w-full" style={{ height: rows.length * ROW }}>
        <DiagramLines diagram={diagram} marked={marked} width={width} from={from} to={to} />
        <ol className="absolute inset-0 text-xs" style={{ paddingLeft: hosts.length * width + 8 }}>
          {rows.slice(from, to).map(({ host, text }, i) => {
            const row = from + i;
            return (
              <li
                key={row}
                data-marked={marked.has(row) || undefined}
                className="absolute flex max-w-[60rem] items-center gap-2 whitespace-pre data-marked:font-semibold data-marked:text-bad"
                style={{ top: row * ROW, height: ROW }}
              >
                <span className="text-ink-2">{hosts[host]}</span>
                <span translate="no" className="font-mono">
                  {truncateMiddle(text, 240)}
                </span>
              </li>
            );
          })}
        </ol>
      </div>
    </div>
  );
}

interface LinesProps extends SpaceTimeDiagramProps {
  readonly width: number;
  readonly from: number;
  readonly to: number;
}

function DiagramLines({ diagram: { hosts, rows, arrows, spans }, marked, width, from, to }: LinesProps) {
  const hostX = (row: number): number => ((rows[row]?.host ?? 0) + 0.5) * width;
  const rowY = (row: number): number => (row - from + 0.5) * ROW;
  const height = (to - from) * ROW;
  const colourOf = (row: number): string => {
    if (marked.size === 0) return 'var(--accent)';
    return marked.has(row) ? 'var(--bad)' : 'var(--line-strong)';
  };
  const isVisible = (begin: number, end: number): boolean => begin < to && end >= from;

  return (
    <svg
      aria-hidden="true"
      className="absolute left-0"
      style={{ top: from * ROW }}
      width={hosts.length * width}
      height={height}
    >
      {hosts.map((host, i) => (
        <line key={host} x1={(i + 0.5) * width} x2={(i + 0.5) * width} y1={0} y2={height} stroke="var(--line-strong)" />
      ))}
      {spans
        .filter((span) => isVisible(span.from, span.to ?? span.from))
        .map((span) => (
          <line
            key={span.from}
            x1={hostX(span.from)}
            x2={hostX(span.from)}
            y1={rowY(span.from)}
            y2={rowY(span.to ?? span.from) + (span.to === undefined ? ROW / 2 : 0)}
            stroke={colourOf(span.from)}
            strokeWidth={Math.min(7, width / 2)}
            strokeDasharray={span.to === undefined ? '2 2' : undefined}
          />
        ))}
      {arrows
        .filter((arrow) => isVisible(arrow.from, arrow.to))
        .map((arrow) => (
          <line
            key={`${arrow.from} ${arrow.to}`}
            x1={hostX(arrow.from)}
            x2={hostX(arrow.to)}
            y1={rowY(arrow.from)}
            y2={rowY(arrow.to)}
            stroke="var(--ink-2)"
          />
        ))}
      {rows.slice(from, to).map((_, i) => (
        <circle
          // biome-ignore lint/suspicious/noArrayIndexKey: a row is identified by its index
          key={from + i}
          cx={hostX(from + i)}
          cy={rowY(from + i)}
          r={Math.min(4, width / 3)}
          fill={colourOf(from + i)}
        />
      ))}
    </svg>
  );
}
