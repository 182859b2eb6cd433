// The membership tables, one in each row: with their counters if they fit, or else as squares. The Gossip view's entries
// have more details than the figure's, and can be chosen.

import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { isDown } from '#simulator/trace/facts/faults.ts';
import { type HeartbeatTrail, hasReached } from '#simulator/trace/facts/heartbeat-trail.ts';
import type { Focus } from '#simulator/trace/headlines/gossip-focus.ts';
import { ageText } from '#simulator/trace/headlines/gossip-headline.ts';
import type { FigureRoom } from '../common/figure-frame';
import { estimateWidth } from '../picture/geometry/text-fit';
import { BeliefSquares, orderedBySide, type Tone, toneOf } from './belief-squares';
import { changedAt, type Round } from './gossip-rounds';
import { entryOf, MembershipEntry, silencePercent } from './membership-entry';
import type { ShownGossip } from './shown-gossip';
import { arrivalTexts } from './trail-text';

interface Entry extends ReturnType<typeof entryOf> {
  readonly tone: Tone;
  readonly isChanged: boolean;
  readonly isInQuestion: boolean;
  readonly isFilled?: boolean;
  /** Stands below the counter, if there is room. */
  readonly note?: string | undefined;
}

interface Table {
  readonly observer: NodeId;
  readonly label: 'heard' | 'down' | 'paused';
  readonly entries: readonly Entry[];
}

/** A shorter silence is usual between two rounds of gossip. */
const OVERDUE_PERCENT = 50;
const MAX_COUNTER_COLUMNS = 10;

const NOTES = { own: 'own', unknown: 'no news', suspected: 'suspected', down: 'down' };

function tablesOf(state: ShownGossip, entryIn: (observer: NodeId, subject: NodeId, tone: Tone) => Entry): Table[] {
  const nodes = orderedBySide(state);
  const shownTone = (observer: NodeId, subject: NodeId): Tone => {
    if (state.isBlank(observer, subject)) return 'blank';

    const tone = toneOf(state, observer, subject);
    return (tone === 'risen' && !state.hasExchange) || (tone === 'stopped' && !state.hasStatus) ? 'up' : tone;
  };

  return nodes.map((observer) => {
    const entries = nodes.map((subject) => entryIn(observer, subject, shownTone(observer, subject)));
    const fault = isDown(state.view, observer) ? 'down' : 'paused';
    return { observer, entries, label: entries.some(({ tone }) => tone === 'stopped') ? fault : 'heard' };
  });
}

/** An entry shows its silence only once the heartbeat is overdue. `focus` is the entry that the caption is about. */
export const figureTables = (state: ShownGossip, focus: Focus | undefined): Table[] =>
  tablesOf(state, (observer, subject, tone) => {
    const belief = state.view.membership.get(observer)?.get(subject);
    const percent = belief && tone === 'up' && state.hasSilence ? silencePercent(state, belief) : 0;
    return {
      ...entryOf(state, observer, subject, false),
      tone,
      kind: isDoubt(tone) ? tone : 'up',
      percent: percent >= OVERDUE_PERCENT ? percent : undefined,
      isChanged: tone === 'risen',
      isInQuestion: observer === focus?.observer && subject === focus.subject && isDoubt(tone),
    };
  });

/** Every entry shows its silence. Those that `round` changed stand out, and so do those about `inQuestion`. */
export const detailedTables = (
  state: ShownGossip,
  inQuestion: NodeId,
  round: Round | undefined,
  trail: HeartbeatTrail | undefined,
): Table[] =>
  tablesOf(state, (observer, subject, tone) => {
    const entry = entryOf(state, observer, subject, true);
    const { roseAt = state.at } = state.view.membership.get(observer)?.get(subject) ?? {};
    const age = state.hasSilence ? `${ageText(state.at - roseAt)} ago` : undefined;
    const isFilled = subject === trail?.node && hasReached(trail, observer);
    const upNote = isFilled ? arrivalTexts(trail, observer).at(-1) : age;
    return {
      ...entry,
      tone,
      isFilled,
      note: entry.kind === 'up' ? upNote : NOTES[entry.kind],
      isChanged: changedAt(observer, round, state.view).has(subject),
      isInQuestion: subject === inQuestion,
    };
  }).filter(({ observer }) => state.rows.includes(observer));

const isDoubt = (tone: Tone): tone is 'down' | 'suspected' => tone === 'down' || tone === 'suspected';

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
/** Between the entries, and around the table. */
const GAP_PX = { roomy: 3, tight: 2 };
const labelPxOf = ({ fontPx }: FigureRoom): number => Math.max(MIN_FONT_PX, 0.86 * fontPx);
const columnsOf = ([first]: readonly Table[]): readonly NodeId[] => first?.entries.map(({ subject }) => subject) ?? [];
const nameWidthOf = (tables: readonly Table[], px: number): number =>
  Math.max(0, ...columnsOf(tables).map((node) => estimateWidth(node, px)));

/** The sizes do not depend on the beliefs, so that the table keeps its shape when a node is marked down. */
function measureCounters(tables: readonly Table[], room: FigureRoom) {
  const count = columnsOf(tables).length;
  const labelPx = labelPxOf(room);
  const nameWidth = nameWidthOf(tables, labelPx);
  const highest = Math.max(10, ...tables.flatMap(({ entries }) => entries.map(({ heartbeat = 0 }) => heartbeat)));
  const counterEm = 1.45 + 0.65 * String(highest).length;

  const wordWidth = estimateWidth(' paused', labelPx);
  const hasWords = (room.width - nameWidth - wordWidth) / count >= Math.max(counterEm * labelPx, nameWidth) + 4;
  const labelWidth = nameWidth + (hasWords ? wordWidth : 4);
  const headHeight = 1.35 * labelPx;
  const width = Math.min((room.width - labelWidth) / count, 6.5 * room.fontPx);
  const height = Math.min((room.height - headHeight - 2 * GAP_PX.roomy) / tables.length, 3.1 * room.fontPx);
  const gap = GAP_PX[height > 2.2 * room.fontPx ? 'roomy' : 'tight'];

  const counterPx = Math.min(room.fontPx, (width - gap) / counterEm, (height - gap) / 1.1);
  const fits = counterPx >= MIN_FONT_PX && nameWidth <= width && labelPx <= height;
  return { fits, hasWords, labelPx, counterPx, labelWidth, headHeight, width, height, gap };
}

export const fitsCounters = (tables: readonly Table[], room: FigureRoom): boolean =>
  tables.length <= MAX_COUNTER_COLUMNS && measureCounters(tables, room).fits;

const LABEL_LOOKS = { heard: 'font-normal', down: 'font-semibold text-bad', paused: 'font-semibold text-warn' };

/** An entry with a note needs this size, in units of the font. */
const NOTE_EM = { width: 4.2, height: 2.9 };

/** With a `caption`, it is the Gossip view's table, whose entries are buttons. */
export function CounterTable({ tables, room, caption }: TableProps & { readonly caption?: string }) {
  const { hasWords, labelPx, counterPx, labelWidth, headHeight, width, height, gap } = measureCounters(tables, room);
  const columns = columnsOf(tables);
  const hasNotes = width >= NOTE_EM.width * room.fontPx && height >= NOTE_EM.height * room.fontPx;

  return (
    <table
      className="table-fixed border-separate leading-none whitespace-nowrap select-none"
      style={{ width: labelWidth + columns.length * width, borderSpacing: gap, fontSize: labelPx }}
    >
      {caption && <caption className="pb-1 text-left leading-tight font-semibold whitespace-normal">{caption}</caption>}
      <thead>
        <tr style={{ height: headHeight }}>
          <td style={{ width: labelWidth - 2 * gap }} />
          {columns.map((node) => (
            <th key={node} scope="col" data-part={`node:${node}`} className="truncate p-0 leading-tight font-normal">
              {node}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {tables.map(({ observer, label, entries }) => (
          <tr key={observer} data-heard-by={observer} data-part={`row:${observer}`} style={{ height: height - gap }}>
            <th scope="row" className={`p-0 text-left ${LABEL_LOOKS[label]}`}>
              {hasWords ? `${observer} ${label}` : observer}
            </th>
            {entries.map(({ note, ...entry }) => (
              <td
                key={entry.subject}
                data-part={caption && entry.isChanged ? 'exchange' : undefined}
                className="relative p-0"
                style={{ fontSize: counterPx }}
              >
                <MembershipEntry
                  {...entry}
                  note={hasNotes ? note : undefined}
                  isInert={caption === undefined}
                  className="absolute! inset-0 flex-col justify-center leading-none!"
                />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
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
