// The membership tables of the gossip figure, one in each row: with their counters if they fit, or else as squares.

import type { NodeId } from '../../../base/ids';
import { countOf } from '../../../base/text/count-of';
import type { DiagramPart } from '../../../course/parts';
import { isDown } from '../../../trace/facts/faults';
import type { Focus } from '../../../trace/headlines/gossip-focus';
import type { FigureRoom } from '../common/figure-frame';
import { estimateWidth } from '../picture/geometry/text-fit';
import { BeliefSquares, orderedBySide, type Tone, toneOf } from './belief-squares';
import { silencePercent } from './membership-entry';
import { CELL_SHAPES } from './membership-text';
import type { ShownGossip } from './shown-gossip';

interface Entry {
  readonly subject: NodeId;
  readonly tone: Tone;
  /** Zero if the trace has none. */
  readonly heartbeat: number;
  /** How much of the suspicion timeout has passed, in percent. Set only once the heartbeat is overdue. */
  readonly silence: number | undefined;
  /** Whether the caption is about this entry. */
  readonly isInQuestion: boolean;
  readonly parts: readonly DiagramPart[];
}

interface Table {
  readonly observer: NodeId;
  readonly label: 'heard' | 'down' | 'paused';
  readonly entries: readonly Entry[];
}

/** A shorter silence is usual between two rounds of gossip. */
const OVERDUE_PERCENT = 50;
const MAX_COUNTER_COLUMNS = 10;

export function tablesOf(state: ShownGossip, focus: Focus | undefined): Table[] {
  const { view } = state;
  const nodes = orderedBySide(state);

  const entryOf = (observer: NodeId, subject: NodeId): Entry => {
    const belief = view.membership.get(observer)?.get(subject);
    let tone = toneOf(state, observer, subject);
    if ((tone === 'risen' && !state.hasExchange) || (tone === 'stopped' && !state.hasStatus)) tone = 'up';

    const parts: DiagramPart[] = [isDoubt(tone) ? tone : 'heartbeat', `row:${observer}`];
    if (observer !== subject) parts.push(`of:${subject}`, `by:${observer}`);
    if (state.isBlank(observer, subject))
      return { subject, tone: 'blank', heartbeat: 0, silence: undefined, isInQuestion: false, parts: [] };

    const percent = belief && tone === 'up' && state.hasSilence ? silencePercent(state, belief) : 0;
    const silence = percent >= OVERDUE_PERCENT ? percent : undefined;
    const isInQuestion = observer === focus?.observer && subject === focus.subject && isDoubt(tone);
    return { subject, tone, heartbeat: belief?.heartbeat ?? 0, silence, isInQuestion, parts };
  };

  return nodes.map((observer) => {
    const entries = nodes.map((subject) => entryOf(observer, subject));
    const fault = isDown(view, observer) ? 'down' : 'paused';
    return { observer, entries, label: entries.some(({ tone }) => tone === 'stopped') ? fault : 'heard' };
  });
}

const isDoubt = (tone: Tone) => tone === 'down' || tone === 'suspected';

/** The sign that tells a tone apart without its colour. */
export function toneShape(tone: Tone): string | undefined {
  if (tone === 'restarted') return '↻';
  return isDoubt(tone) ? CELL_SHAPES[tone] : undefined;
}

/** Omits the counters, which change too often to be listened to. */
export function describeTables(tables: readonly Table[]): string {
  const overall = `The membership tables of ${countOf(tables.length, 'node')}.`;
  if (tables.length > MAX_COUNTER_COLUMNS) return overall;

  const beliefs = tables.flatMap(({ observer, entries }) => {
    const peers = (wanted: Tone) => entries.flatMap(({ subject, tone }) => (tone === wanted ? subject : [])).join(', ');
    return [
      peers('suspected') && `${observer} suspects ${peers('suspected')}.`,
      peers('down') && `${observer} has marked ${peers('down')} down.`,
    ];
  });
  return [overall, ...beliefs].filter(Boolean).join(' ');
}

interface TableProps {
  readonly tables: readonly Table[];
  readonly room: FigureRoom;
}

const MIN_FONT_PX = 11;
const labelPxOf = ({ fontPx }: FigureRoom): number => Math.max(MIN_FONT_PX, 0.86 * fontPx);
const nameWidthOf = (tables: readonly Table[], px: number): number =>
  Math.max(0, ...tables.map(({ observer }) => estimateWidth(observer, px)));

/** The sizes do not depend on the beliefs, so that the table keeps its shape when a node is marked down. */
function measureCounters(tables: readonly Table[], room: FigureRoom) {
  const count = tables.length;
  const labelPx = labelPxOf(room);
  const nameWidth = nameWidthOf(tables, labelPx);
  const highest = Math.max(10, ...tables.flatMap(({ entries }) => entries.map(({ heartbeat }) => heartbeat)));
  const counterEm = 1.45 + 0.65 * String(highest).length;

  const wordWidth = estimateWidth(' paused', labelPx);
  const hasWords = (room.width - nameWidth - wordWidth) / count >= Math.max(counterEm * labelPx, nameWidth) + 4;
  const labelWidth = nameWidth + (hasWords ? wordWidth : 4);
  const headHeight = 1.35 * labelPx;
  const width = Math.min((room.width - labelWidth) / count, 6.5 * room.fontPx);
  const height = Math.min((room.height - headHeight) / count, 3.1 * room.fontPx);
  const gap = height > 2.2 * room.fontPx ? 3 : 2;

  const counterPx = Math.min(room.fontPx, (width - gap) / counterEm, (height - gap) / 1.1);
  const fits = counterPx >= MIN_FONT_PX && nameWidth <= width && labelPx <= height;
  return { fits, hasWords, labelPx, counterPx, labelWidth, headHeight, width, height, gap };
}

export const fitsCounters = (tables: readonly Table[], room: FigureRoom): boolean =>
  tables.length <= MAX_COUNTER_COLUMNS && measureCounters(tables, room).fits;

const LOOKS: Readonly<Record<Tone, string>> = {
  up: 'bg-raised text-ink',
  risen: 'bg-accent-soft font-bold text-accent',
  restarted: 'bg-raised font-bold text-ink',
  suspected: 'bg-warn-soft font-semibold text-warn',
  down: 'bg-bad-soft font-semibold text-bad',
  stopped: 'border border-dashed border-line-strong',
  blank: 'bg-raised',
};
const LABEL_LOOKS = { heard: '', down: 'font-semibold text-bad', paused: 'font-semibold text-warn' };

export function CounterTable({ tables, room }: TableProps) {
  const { hasWords, labelPx, counterPx, labelWidth, headHeight, width, height, gap } = measureCounters(tables, room);
  const rows = `${headHeight}px repeat(${tables.length}, ${height - gap}px)`;
  const columns = `${labelWidth}px repeat(${tables.length}, ${width - gap}px)`;

  return (
    <div
      className="grid leading-none whitespace-nowrap"
      style={{ gridTemplate: `${rows} / ${columns}`, gap, fontSize: labelPx }}
    >
      <span />
      {tables.map(({ observer }) => (
        <span key={observer} data-part={`node:${observer}`} className="place-self-center">
          {observer}
        </span>
      ))}
      {tables.map(({ observer, label, entries }) => (
        <div key={observer} data-heard-by={observer} className="contents">
          <span className={`self-center ${LABEL_LOOKS[label]}`}>{hasWords ? `${observer} ${label}` : observer}</span>
          {entries.map((entry) => (
            <Counter key={entry.subject} entry={entry} fontSize={counterPx} />
          ))}
        </div>
      ))}
    </div>
  );
}

function Counter({ entry, fontSize }: { readonly entry: Entry; readonly fontSize: number }) {
  const { tone, heartbeat, silence, isInQuestion, parts } = entry;
  const shape = toneShape(tone);

  return (
    <div
      data-tone={tone}
      data-part={parts.join(' ')}
      style={{ fontSize }}
      className={`relative flex items-center justify-center rounded-[0.35em] tabular-nums ${LOOKS[tone]} ${isInQuestion ? 'border-2 border-current' : ''}`}
    >
      {tone !== 'blank' && `${shape === undefined ? '' : `${shape} `}${heartbeat || '–'}`}
      {silence !== undefined && (
        <span data-part="silence" className="absolute inset-x-[15%] bottom-[8%] h-[8%] rounded-full bg-line">
          <span className="block h-full rounded-full bg-ink-2/60" style={{ width: `${silence}%` }} />
        </span>
      )}
    </div>
  );
}

/** Names as many rows and columns as have room. */
export function SquareTable({ tables, room }: TableProps) {
  const count = tables.length;
  const labelPx = labelPxOf(room);
  const nameWidth = nameWidthOf(tables, labelPx);
  const hasNames = nameWidth < room.width / 4;
  const left = hasNames ? nameWidth + 6 : 0;
  const top = hasNames ? 1.35 * labelPx : 0;
  const side = Math.min(room.width - left, room.height - top);
  const pitch = side / Math.max(1, count);

  const named = (spacing: number) =>
    tables
      .map(({ observer }, i) => ({ observer, at: (i + 0.5) * pitch }))
      .filter(({ at }, i) => hasNames && i % Math.ceil(spacing / pitch) === 0 && at + spacing / 2 <= side + 2);
  const tones = tables.flatMap(({ entries }) => entries.map(({ tone }) => tone));

  return (
    <svg aria-hidden width={left + side} height={top + side} fontSize={labelPx} fill="currentColor">
      <g transform={`translate(${left} ${top})`}>
        <BeliefSquares tones={tones} columns={count} pitch={pitch} />
        {named(nameWidth + labelPx).map(({ observer, at }) => (
          <text key={observer} x={at} y={-0.4 * labelPx} textAnchor="middle">
            {observer}
          </text>
        ))}
        {named(count * labelPx < side ? labelPx : 2 * labelPx).map(({ observer, at }) => (
          <text key={observer} x={-6} y={at} textAnchor="end" dominantBaseline="central">
            {observer}
          </text>
        ))}
      </g>
    </svg>
  );
}
