// Draws a request waterfall: one line per node, time on the x axis, an arrow for each message, and a marker where the
// quorum was reached.
import type { NodeId } from '../../../base/ids';
import { nodeColour, nodeTextColour } from '../../format/node-colours';
import { durationText } from '../../format/numbers';
import { truncateMiddle } from '../../format/truncate';
import type { Leg, Mark, Waterfall, WaterfallRow } from './waterfall';

interface WaterfallDrawingProps {
  readonly waterfall: Waterfall;
  /** In px. */
  readonly width: number;
  /** The available height in px. If given, the drawing grows towards it. */
  readonly room: number | undefined;
  /** The minimum text scale factor; above 1 in projector mode. */
  readonly scale: number;
  /** The quorum label, e.g. `W = 2`. */
  readonly quorum: string;
  readonly indexOf: (node: NodeId) => number;
}

const ROW = { least: 42, most: 76 } as const;
const HEAD = 30;
const FOOT = 16;
const MAX_SCALE = 2.2;
const CHARACTER = 6.2;
/**
 * A drawing at least this wide, in px, shows each node's outcome in a column on the right instead of below its name.
 */
const WIDE = 480;
const OUTCOME_WIDTH = 160;

export function WaterfallDrawing({ waterfall, width, room = 0, quorum, indexOf, ...props }: WaterfallDrawingProps) {
  const { rows, from, to, now, quorumAt, answeredAt, isOk } = waterfall;
  const fitting = Math.min(MAX_SCALE, width / (WIDE + 20), room / (HEAD + rows.length * ROW.least + FOOT));
  const scale = Math.max(props.scale, fitting);
  const rowHeight = Math.max(
    ROW.least,
    Math.min(ROW.most, (room / scale - HEAD - ROW.least - FOOT) / Math.max(1, rows.length - 1)),
  );
  const inner = width / scale;
  const left = inner >= WIDE ? 88 : Math.min(134, inner * 0.4);
  const right = inner - (inner >= WIDE ? OUTCOME_WIDTH : 8);
  const span = Math.max(1, to - from);
  const height = HEAD + (rows.length - 1) * rowHeight + ROW.least + FOOT;
  const axes: Axes = {
    x: (at = now) => left + ((Math.min(at, to) - from) / span) * (right - left),
    right,
    y: (node) => HEAD + 16 + rows.findIndex((row) => row.node === node) * rowHeight,
  };
  const marker = { height, width: inner };
  const isLater = answeredAt !== undefined && answeredAt !== quorumAt;
  const reached = isOk && quorumAt === answeredAt ? 'reached, response sent' : 'reached';
  return (
    <svg
      role="img"
      aria-label={describeWaterfall(waterfall, quorum)}
      width={width}
      height={height * scale}
      viewBox={`0 0 ${inner} ${height}`}
      className="block"
    >
      {rows.map((row, i) => (
        <NodeLine
          key={row.node}
          {...{ row, axes, left, right }}
          width={inner}
          index={indexOf(row.node)}
          above={rows[i - 1]}
        />
      ))}
      {quorumAt !== undefined && (
        <TimeMarker
          {...marker}
          at={axes.x(quorumAt)}
          y={isLater ? 25 : 11}
          isBefore={isLater}
          text={`${quorum} ${reached} · ${elapsedText(waterfall, quorumAt)}`}
        />
      )}
      {isLater && (
        <TimeMarker
          {...marker}
          at={axes.x(answeredAt)}
          y={11}
          isError={!isOk}
          text={`${isOk ? 'response' : 'error'} sent · ${elapsedText(waterfall, answeredAt)}`}
        />
      )}
      {rows.map(({ node, legs }) => (
        <g key={node} data-part={`node:${node}`}>
          {legs.map((leg) => (
            <MessageArrowOrWorkBar
              key={`${leg.what} ${leg.from} ${leg.peer}`}
              {...{ leg, node, axes }}
              index={indexOf(node)}
            />
          ))}
        </g>
      ))}
      {rows.map((row) => (
        <ReplicaOutcomes key={row.node} {...{ row, from, left, right }} y={axes.y(row.node)} width={inner} />
      ))}
      <text x={left} y={height - 3} fontSize="10.5" fill="var(--ink-2)">
        0 ms
      </text>
      <text x={right} y={height - 3} fontSize="10.5" textAnchor="end" fill="var(--ink-2)">
        {durationText(span / 1000)}
      </text>
    </svg>
  );
}

interface Axes {
  /** Returns the x position of a time, or of the displayed time if `at` is undefined. */
  readonly x: (at: number | undefined) => number;
  readonly y: (node: NodeId) => number;
  readonly right: number;
}

/** Keeps text legible where an arrow crosses it. */
const HALO = { stroke: 'var(--halo, var(--panel))', strokeWidth: 3, paintOrder: 'stroke' } as const;

const elapsedText = ({ from }: Waterfall, at: number): string => durationText((at - from) / 1000);

interface TimeMarkerProps {
  readonly at: number;
  readonly y: number;
  readonly height: number;
  readonly width: number;
  readonly text: string;
  readonly isError?: boolean;
  /** Whether the text is to the left of the line, to leave room for a later marker. */
  readonly isBefore?: boolean;
}

function TimeMarker({ at, y, height, width, text, isError = false, isBefore = false }: TimeMarkerProps) {
  const length = text.length * CHARACTER;
  const colour = isError ? 'var(--bad)' : 'var(--accent)';
  const x = Math.max(0, Math.min(width - length, at - (isBefore ? length - 6 : length / 2)));
  return (
    <g>
      <line x1={at} y1={y + 3} x2={at} y2={height - FOOT} stroke={colour} strokeWidth="1.5" strokeDasharray="4 3" />
      <text x={x + length / 2} y={y} fontSize="11" fontWeight="600" textAnchor="middle" fill={colour} {...HALO}>
        {text}
      </text>
    </g>
  );
}

interface RowProps {
  readonly row: WaterfallRow;
  /** The edges of the plot. */
  readonly left: number;
  readonly right: number;
  readonly width: number;
}

interface NodeLineProps extends RowProps {
  readonly above: WaterfallRow | undefined;
  readonly axes: Axes;
  readonly index: number;
}

function NodeLine({ row: { node, role, dc }, above, axes, left, right, width, index }: NodeLineProps) {
  const characters = Math.floor((left - 4) / CHARACTER);
  const y = axes.y(node);
  const top = y - 16;
  return (
    <g data-row={node}>
      {above !== undefined && above.dc !== dc && <line x2={width} y1={top} y2={top} stroke="var(--ink-2)" />}
      <line x1={left} y1={y} x2={right} y2={y} stroke="var(--line-strong)" />
      <text y={y + 3} fontSize="12" fontWeight="650" fill={nodeTextColour(Math.max(0, index))}>
        <title>{dc === undefined ? node : `${node} in ${dc}`}</title>
        {truncateMiddle(node, characters)}
        {dc !== undefined && node.length + 4 <= characters && (
          <tspan fill="var(--ink)"> {truncateMiddle(dc, characters - node.length - 1)}</tspan>
        )}
        {width < WIDE && (
          <tspan fontSize="10.5" fontWeight="400" fill="var(--ink-2)">
            {` ${truncateMiddle(role, Math.max(4, Math.floor(left / 5.4) - `${node} ${dc ?? ''}`.length - 2))}`}
          </tspan>
        )}
      </text>
      {width >= WIDE && (
        <text y={y + 16} fontSize="10.5" fill="var(--ink-2)">
          {truncateMiddle(role, Math.floor(left / 5.4))}
        </text>
      )}
    </g>
  );
}

const MAX_OUTCOME_LINES = 3;

function ReplicaOutcomes({
  row,
  from,
  y,
  left,
  right,
  width,
}: RowProps & { readonly from: number; readonly y: number }) {
  const isColumn = width >= WIDE;
  const texts = outcomeLines(row, from);
  const lines = isColumn ? texts.slice(-MAX_OUTCOME_LINES) : texts.slice(-2);
  const [x, end] = isColumn ? [right + 10, width] : [0, left];
  const first = isColumn ? y + 10 - 6 * lines.length : y + 15;
  return (
    <text fontSize="10.5" fill={outcomeColour(row.marks)} {...HALO}>
      <title>{texts.join(' · ')}</title>
      {lines.map((line, i) => (
        <tspan key={line} x={x} y={first + 12 * i}>
          {truncateMiddle(line, Math.floor((end - x) / 5.1))}
        </tspan>
      ))}
    </text>
  );
}

function outcomeLines({ marks, legs }: WaterfallRow, from: number): readonly string[] {
  if (marks.length > 0) return marks.flatMap((mark) => markText(mark, from).split('; '));
  const open = legs.find(({ to }) => to === undefined);
  if (open?.due !== undefined) return [`in flight, due at ${durationText((open.due - from) / 1000)}`];
  return open === undefined ? [] : ['no response yet'];
}

const markText = ({ what, at, text }: Mark, from: number): string => {
  const sign = what === 'counted' || what === 'late' ? '✓ ' : what === 'timed-out' || what === 'refused' ? '✕ ' : '';
  return what === 'skipped' ? `skipped: ${text}` : `${sign}${durationText((at - from) / 1000)}, ${text}`;
};

function outcomeColour(marks: readonly Mark[]): string {
  if (marks.some(({ what }) => what === 'timed-out' || what === 'refused')) return 'var(--bad)';
  return marks.some(({ what }) => what === 'counted') ? 'var(--ink)' : 'var(--ink-2)';
}

/** A message on a cut link is lost instantly and needs a minimum width to be visible. */
const MIN_LOSS_WIDTH = 30;
/** The fraction of the way to its recipient at which a lost message's arrow ends. */
const LOSS_SHARE = 0.7;
const CAPTIONS: Partial<Readonly<Record<Leg['what'], string>>> = { forwarded: 'forward', repaired: 'read repair' };

interface LegShapeProps {
  readonly leg: Leg;
  readonly node: NodeId;
  readonly axes: Axes;
  readonly index: number;
}

/** Draws a bar for processing or an arrow for a message. A lost message ends in a cross, and one in flight is faint. */
function MessageArrowOrWorkBar({
  leg: { what, from, to, due, isLost, peer },
  node,
  axes: { x, y, right },
  index,
}: LegShapeProps) {
  const colour = nodeColour(Math.max(0, index));
  const x1 = x(from);
  if (peer === undefined)
    return <rect x={x1} y={y(node) - 5} width={Math.max(2, x(to) - x1)} height="10" rx="2" fill={colour} />;
  const [y1, target] = what === 'answers' ? [y(node), y(peer)] : [y(peer), y(node)];
  const [x2, y2] = isLost
    ? [Math.min(right, Math.max(x(to), x1 + MIN_LOSS_WIDTH)), y1 + LOSS_SHARE * (target - y1)]
    : [x(to ?? due), target];
  const degrees = (Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI;
  const loss = x2 + 80 > right ? undefined : `${what === 'answers' ? 'response' : 'request'} lost`;
  const caption = isLost ? loss : CAPTIONS[what];
  const share = Math.min(0.5, 24 / Math.abs(y2 - y1)); // keep the label near the arrowhead, clear of other nodes' lines
  const label = isLost
    ? { x: x2 + 8, y: y2 + 3.5 }
    : { x: Math.min(right - 26, x2 + share * (x1 - x2)), y: y2 + share * (y1 - y2) + 3.5 };
  return (
    <g data-leg={what} stroke={isLost ? 'var(--bad)' : colour} strokeWidth="1.75" strokeLinecap="round" fill="none">
      <line
        {...{ x1, y1, x2, y2 }}
        strokeDasharray={isLost || to === undefined ? '3 4' : undefined}
        opacity={to === undefined ? 0.5 : 1}
      />
      {isLost && <path d={`M${x2 - 4} ${y2 - 4}l8 8m0 -8l-8 8`} />}
      {!isLost && <path d="M-7 -3.5L0 0L-7 3.5" transform={`translate(${x2} ${y2}) rotate(${degrees})`} />}
      {caption !== undefined && (
        <text
          {...label}
          {...HALO}
          fontSize="10.5"
          fontWeight="600"
          textAnchor={isLost ? 'start' : 'middle'}
          fill={isLost ? 'var(--bad)' : 'var(--ink)'}
        >
          {caption}
        </text>
      )}
    </g>
  );
}

function describeWaterfall(waterfall: Waterfall, quorum: string): string {
  const rows = waterfall.rows.map((row) => `${row.node}: ${outcomeLines(row, waterfall.from).join(', ') || row.role}`);
  const reached =
    waterfall.quorumAt === undefined
      ? `${quorum} not reached`
      : `${quorum} reached after ${elapsedText(waterfall, waterfall.quorumAt)}`;
  return [reached, ...rows].join('; ');
}
