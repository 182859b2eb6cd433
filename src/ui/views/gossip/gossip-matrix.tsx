// Shows every node's membership table. In each cell, a bar shows how close the suspicion timeout is.
import { type KeyboardEvent, memo, type SyntheticEvent } from 'react';
import { type NodeId, nodeId, usFromMs } from '../../../base/ids';
import {
  type Focus,
  type GossipState,
  MAX_FULLY_MONITORED,
  peerEntriesFor,
} from '../../../trace/headlines/gossip-focus';
import { ageText } from '../../../trace/headlines/gossip-headline';
import type { Exchange } from '../../../trace/log/heartbeat-history';
import type { NodeView } from '../../../trace/views/views';
import { NodeName } from '../../components/node-name';
import { CELL_SHAPES, type CellState, describeMembership, membershipCellState } from './membership-text';

/**
 * How much detail the membership matrix shows. 'words', 'numbers' and 'symbols' need progressively smaller cells.
 * 'column' drops the matrix and lists only the peers' entries for one node.
 */
export type MatrixDetail = 'words' | 'numbers' | 'symbols' | 'column';

const MAX_MATRIX_NODES = 12;
/** Minimum cell width for each level of detail, in px at the default font size. */
const MIN_CELL_WIDTH = { words: 63, numbers: 44, symbols: 24 };
const nameColumnWidth = (nodes: readonly NodeId[]): number =>
  4 + 7.5 * Math.min(7, Math.max(3, ...nodes.map(({ length }) => length)));

export function chooseMatrixDetail(nodes: readonly NodeId[], width: number): MatrixDetail {
  const cellWidth = (width - nameColumnWidth(nodes)) / nodes.length;
  if (nodes.length > MAX_MATRIX_NODES || cellWidth < MIN_CELL_WIDTH.symbols) return 'column';
  if (cellWidth < MIN_CELL_WIDTH.numbers) return 'symbols';
  return cellWidth < MIN_CELL_WIDTH.words ? 'numbers' : 'words';
}

interface GossipMatrixProps {
  readonly state: GossipState;
  readonly focus: Focus;
  readonly exchange: Exchange | undefined;
  readonly detail: MatrixDetail;
  readonly width: number;
  /** Whether to outline the cell that `focus` identifies. */
  readonly marksFocus: boolean;
  readonly onChoose: (subject: NodeId, observer: NodeId) => void;
}

const ARROWS: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};
const COLUMN_CELL_WIDTH = 46;

export function GossipMatrix({ state, focus, exchange, detail, width, marksFocus, onChoose }: GossipMatrixProps) {
  const { view, at, nodes, settings } = state;
  const rows = detail === 'column' ? singleSubjectRows(state, focus, width) : matrixRows(nodes);
  const isFocus = ([observer, subject]: Pair) => subject === focus.subject && observer === focus.observer;
  const tabStop = rows.flat().find(isFocus) ?? rows[0]?.[0];

  const chooseCell = (event: SyntheticEvent) => {
    const { observer, subject } = cellOf(event)?.dataset ?? {};
    if (observer !== undefined && subject !== undefined) onChoose(nodeId(subject), nodeId(observer));
  };

  const onKeyDown = (event: KeyboardEvent<HTMLTableElement>) => {
    const cell = cellOf(event);
    const step = ARROWS[event.key];
    if (cell === undefined || (step === undefined && event.key !== 'Enter' && event.key !== ' ')) return;
    event.preventDefault();
    event.stopPropagation();
    if (step === undefined) return chooseCell(event);
    const row = (cell.closest('tr')?.sectionRowIndex ?? 0) + step[0];
    event.currentTarget.tBodies[0]?.rows[row]?.cells[cell.cellIndex + step[1]]?.focus();
  };

  const renderCell = (pair: Pair) => {
    const [believer, subject] = pair;
    const belief = view.membership.get(believer)?.get(subject);
    const believerState = view.nodes.get(believer)?.state ?? 'dead';
    const silenceUs = belief === undefined ? 0 : at - belief.roseAt;
    return (
      <Cell
        key={`${believer} ${subject}`}
        observer={believer}
        subject={subject}
        detail={detail}
        kind={membershipCellState({ believer, subject, belief })}
        isFrozen={believerState !== 'live'}
        heartbeat={belief?.heartbeat}
        silence={ageText(silenceUs)}
        percent={Math.min(100, Math.max(0, Math.round((100 * silenceUs) / usFromMs(settings.suspectAfterMs))))}
        description={describeMembership({ believer, subject, belief, believerState, at })}
        isUpdated={exchange?.to === believer && exchange.changes.some(({ node }) => node === subject)}
        isFocus={marksFocus && isFocus(pair)}
        isTabStop={pair === tabStop}
      />
    );
  };

  return (
    <table
      className="h-full w-full table-fixed border-separate border-spacing-0.5 text-center text-xs @2xl:text-base"
      style={{ maxHeight: `${rows.length * (detail === 'words' ? 7 : 3.25) + 2.5}rem` }}
      onClick={chooseCell}
      onKeyDown={onKeyDown}
    >
      <caption className="sr-only">
        {detail === 'column'
          ? `What each peer knows of ${focus.subject}`
          : 'Observers in rows, observed nodes in columns'}
      </caption>
      {detail !== 'column' && (
        <thead>
          <tr className="h-px">
            <th scope="col" style={{ width: `${(nameColumnWidth(nodes) - 4) / 12}em` }}>
              <span className="sr-only">observer</span>
            </th>
            {nodes.map((node) => (
              <ColumnHeader key={node} node={node} actual={actualState(view.nodes.get(node))} detail={detail} />
            ))}
          </tr>
        </thead>
      )}
      <tbody>
        {rows.map((pairs) => {
          const believer = pairs[0]?.[0];
          return (
            <tr
              key={believer}
              {...(detail !== 'column' && { 'data-believer': believer, 'data-part': `row:${believer}` })}
            >
              {detail !== 'column' && believer !== undefined && (
                <th scope="row" title={believer} className="truncate text-left font-semibold">
                  <NodeName node={believer} />
                </th>
              )}
              {pairs.map(renderCell)}
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

type Pair = readonly [observer: NodeId, subject: NodeId];

const matrixRows = (nodes: readonly NodeId[]): readonly (readonly Pair[])[] =>
  nodes.map((observer) => nodes.map((subject) => [observer, subject]));

function singleSubjectRows(state: GossipState, { subject }: Focus, width: number): readonly (readonly Pair[])[] {
  const observers =
    state.nodes.length > MAX_FULLY_MONITORED
      ? peerEntriesFor(state, subject)
          .toSorted((a, b) => Number(b.heartbeat > 0) - Number(a.heartbeat > 0)) // peers that have received a heartbeat come first
          .map(({ observer }) => observer)
      : state.nodes.filter((node) => node !== subject);
  const pairs = observers.slice(0, MAX_FULLY_MONITORED).map((observer): Pair => [observer, subject]);
  const cellWidth = Math.max(COLUMN_CELL_WIDTH, nameColumnWidth(observers) + 18);
  const columns = Math.max(1, Math.min(Math.floor(width / cellWidth), Math.ceil(Math.sqrt(pairs.length))));
  return Array.from({ length: Math.ceil(pairs.length / columns) }, (_, i) =>
    pairs.slice(i * columns, (i + 1) * columns),
  );
}

const cellOf = ({ target }: SyntheticEvent): HTMLTableCellElement | undefined =>
  (target instanceof Element && target.closest<HTMLTableCellElement>('td[data-subject]')) || undefined;

type ActualState = 'running' | 'paused' | 'down';

const actualState = (node: NodeView | undefined): ActualState =>
  node !== undefined && node.state !== 'live' ? 'down' : node?.paused ? 'paused' : 'running';

const ACTUAL_COLOURS = { running: 'text-ink-2', paused: 'text-warn', down: 'font-semibold text-bad' };

interface ColumnHeaderProps {
  readonly node: NodeId;
  readonly actual: ActualState;
  readonly detail: MatrixDetail;
}

const ColumnHeader = memo(function ColumnHeader({ node, actual, detail }: ColumnHeaderProps) {
  const isStruck = detail !== 'words' && actual === 'down';
  return (
    <th scope="col" title={`${node} is ${actual}`} data-part={`node:${node}`} className="truncate leading-tight">
      <NodeName node={node} className={`font-semibold ${isStruck ? 'line-through' : ''}`} />
      <span className={detail === 'words' ? `block font-normal ${ACTUAL_COLOURS[actual]}` : 'sr-only'}>
        {' '}
        is {actual}
      </span>
    </th>
  );
});

interface CellProps {
  readonly observer: NodeId;
  readonly subject: NodeId;
  readonly detail: MatrixDetail;
  readonly kind: CellState;
  /** The observer is not running, so its table no longer changes. */
  readonly isFrozen: boolean;
  readonly heartbeat: number | undefined;
  readonly silence: string;
  /** The time since the heartbeat last increased, as a percentage of the suspicion timeout. */
  readonly percent: number;
  readonly description: string;
  readonly isUpdated: boolean;
  readonly isFocus: boolean;
  readonly isTabStop: boolean;
}

const CELL_LOOKS: Readonly<Record<CellState | 'frozen', string>> = {
  own: 'border-transparent bg-raised text-ink-2',
  frozen: 'border-dashed border-line text-ink-2',
  unknown: 'border-line bg-panel text-ink-2',
  up: 'border-line bg-panel text-ink-2',
  suspected: 'border-warn bg-warn-soft text-warn',
  down: 'border-bad/50 bg-bad-soft text-bad',
};
const WORDS = { own: 'own', frozen: 'frozen', unknown: 'no news', suspected: 'suspected', down: 'marked down' };
const HEIGHTS = { words: 'h-[3.1rem]', numbers: 'h-[1.75rem]', symbols: 'h-[1.25rem]', column: 'h-[1.875rem]' };

const Cell = memo(function Cell(props: CellProps) {
  const { observer, subject, detail, kind, heartbeat, percent, description, isUpdated } = props;
  const look = props.isFrozen ? 'frozen' : kind;
  const symbol = look === 'suspected' || look === 'down' ? CELL_SHAPES[look] : undefined;
  const bar = <SilenceBar percent={percent} kind={kind} />;

  return (
    <td
      data-observer={observer}
      data-subject={subject}
      data-state={kind}
      data-part={`${symbol === undefined ? 'heartbeat' : kind}${observer === subject ? '' : ` of:${subject} by:${observer}`}`}
      tabIndex={props.isTabStop ? 0 : -1}
      aria-label={description}
      className={`cursor-pointer rounded-md border p-0 leading-none tabular-nums -outline-offset-1! hover:border-ink-2 ${HEIGHTS[detail]} ${CELL_LOOKS[look]} ${props.isFocus ? 'outline-2 outline-ink focus-visible:outline-accent' : ''}`}
    >
      {detail === 'words' && (
        <>
          <span
            className={`block font-mono text-[clamp(0.875rem,3.7cqw,1.5rem)] font-semibold ${isUpdated ? 'text-accent' : look === 'frozen' ? '' : 'text-ink'}`}
          >
            {heartbeat ?? '–'}
          </span>
          {(look === 'up' || look === 'suspected') && <span className="block py-1">{bar}</span>}
          <span className={`block tracking-tight ${look === 'down' ? 'px-1' : ''}`}>
            {look === 'up' ? `${props.silence} ago` : WORDS[look]}
          </span>
        </>
      )}
      {detail === 'numbers' && (
        <span className={`block pb-0.5 font-mono font-semibold ${isUpdated ? 'text-accent' : ''}`}>
          {heartbeat ?? '–'}
        </span>
      )}
      {(detail === 'numbers' || detail === 'symbols') && (look === 'up' ? bar : symbol)}
      {detail === 'column' && (
        <>
          <span title={observer} className={`block truncate pb-0.5 ${look === 'frozen' ? 'line-through' : ''}`}>
            {symbol} {observer}
          </span>
          {(look === 'up' || look === 'suspected') && bar}
        </>
      )}
    </td>
  );
});

function SilenceBar({ percent, kind }: Pick<CellProps, 'percent' | 'kind'>) {
  const colour = kind === 'suspected' || percent >= 50 ? 'bg-warn' : 'bg-ok';
  return (
    <span className="mx-[10%] block h-1.5 rounded-full bg-line">
      <span className={`block h-full rounded-full ${colour}`} style={{ width: `${percent}%` }} />
    </span>
  );
}
