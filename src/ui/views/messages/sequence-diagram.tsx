// Draws a sequence diagram. A message in flight grows towards its receiver with the frame clock.

import { memo, type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import type { MessageId } from '../../../base/ids';
import { frameClock, useFrame } from '../../browser/frame-clock';
import { Button } from '../../components/button';
import { MarkedText } from '../../components/marked-text';
import { WholeValue } from '../../components/whole-value';
import { versionColours } from '../../format/version-colours';
import { textWidth, truncateToWidth } from '../ring/geometry/text-fit';
import { type Arrow, describeItem, isSpan, type Lane, type QuotedValue, type Sequence, type Tone } from './sequence';
import {
  AXIS_WIDTH,
  arrowLabel,
  HEAD_HEIGHT,
  LABEL_HEIGHT,
  layOutSequence,
  type Placed,
  type SequenceLayout,
  type Spacing,
} from './sequence-layout';

interface SequenceDiagramProps {
  readonly sequence: Sequence;
  /** Identifies the diagram for image export. */
  readonly name: string;
  readonly spacing: Spacing;
  readonly showsDisk: boolean;
  /** The space to fill, in px. */
  readonly width: number;
  readonly height: number;
  /** The minimum text scale. The diagram enlarges its text if it has room. */
  readonly scale: number;
  /** The messages of the current beat, and the selected one. */
  readonly emphasised?: readonly MessageId[];
  readonly onSelect?: (message: MessageId) => void;
}

const COLOURS: Readonly<Record<Tone, string>> = {
  request: 'var(--accent)',
  ok: 'var(--ok)',
  warn: 'var(--warn)',
  bad: 'var(--bad)',
  plain: 'var(--ink-2)',
};
const FILLS: Readonly<Record<Tone, string>> = {
  request: 'var(--accent-soft)',
  ok: 'var(--ok-soft)',
  warn: 'var(--warn-soft)',
  bad: 'var(--bad-soft)',
  plain: 'var(--panel)',
};
const BACKGROUND = 'var(--halo, var(--panel))';
/** Keeps text legible where a line crosses it. */
const HALO = { stroke: BACKGROUND, strokeWidth: 4, strokeLinejoin: 'round', paintOrder: 'stroke' } as const;
const WEIGHT = 600;
const MAX_SCALE = 1.5;
/** Text grows beyond its default size in a space larger than this. */
const ROOMY = { width: 680, height: 420 };

export const SequenceDiagram = memo(function SequenceDiagram(props: SequenceDiagramProps) {
  const { sequence, spacing, showsDisk, width, height, emphasised = [], onSelect } = props;
  const scale = Math.max(props.scale, Math.min(MAX_SCALE, width / ROOMY.width, height / ROOMY.height));
  const layout = useMemo(
    () =>
      layOutSequence(sequence, {
        ...{ spacing, showsDisk, width: width / scale, height: height / scale },
        measure: (text) => textWidth(text, WEIGHT),
      }),
    [sequence, spacing, showsDisk, width, height, scale],
  );
  const svg = useMessageMotion(layout);
  const [opened, setOpened] = useState<readonly QuotedValue[]>([]);

  const frame = (rows: number) => ({
    width: Math.floor(layout.width * scale),
    height: Math.floor(rows * scale),
    viewBox: `0 0 ${layout.width} ${rows}`,
    fontSize: 12,
    fontWeight: WEIGHT,
  });
  const heads = sequence.lanes.map((lane) => <LaneHead key={lane.id} lane={lane} layout={layout} />);
  const parts = layout.placed.map((placed, i) => ({ placed, key: `${placed.item.kind} ${i}` }));

  return (
    <>
      {/* A copy of the lane names stays in view while the diagram scrolls. */}
      <div className="pointer-events-none sticky top-0 z-1 h-0">
        <svg aria-hidden="true" {...frame(HEAD_HEIGHT)} className="max-w-none" style={{ background: BACKGROUND }}>
          {heads}
        </svg>
      </div>
      <div data-diagram={props.name} className="w-max">
        <svg
          ref={svg}
          role="img"
          aria-label={sequence.items.flatMap((item) => (item.kind === 'disk' ? [] : describeItem(item))).join('; ')}
          {...frame(layout.height)}
          className="block max-w-none"
        >
          {sequence.lanes.map(({ id, name }) => (
            <path
              key={id}
              data-lane={name}
              d={`M${layout.xOf(id)} ${HEAD_HEIGHT}V${layout.height}`}
              stroke="var(--line-strong)"
              strokeWidth="1.5"
            />
          ))}
          {heads}
          {parts.map(({ placed, key }) => isSpan(placed.item) && <SpanBar key={key} {...placed} />)}
          <TimeAxis layout={layout} />
          {parts.map(({ placed, key }) => {
            const { item } = placed;
            if (item.kind !== 'arrow') return null;
            const isEmphasised = item.id !== undefined && emphasised.includes(item.id);
            return <ArrowLine key={key} {...{ placed, spacing, isEmphasised }} arrow={item} />;
          })}
          {parts.map(({ placed, key }) => (
            <ItemLabel key={key} placed={placed} onSelect={onSelect} onOpen={setOpened} />
          ))}
        </svg>
      </div>
      {opened.length > 0 && (
        <div className="sticky bottom-2 left-0 z-2 h-0">
          <section
            aria-label="Whole value"
            className="absolute right-2 bottom-0 flex max-w-[min(28rem,90%)] items-start gap-3 rounded-lg border border-line bg-panel p-2.5 shadow-raised"
          >
            <div className="min-w-0 space-y-2 self-center">
              {opened.map(({ key, value }, i) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: two siblings can have the same value
                <WholeValue key={i} name={key} value={value} />
              ))}
            </div>
            <Button size="small" onClick={() => setOpened([])}>
              Close
            </Button>
          </section>
        </div>
      )}
    </>
  );
});

/** With reduced motion, a message in flight is drawn at this share of its path. */
const STILL_PROGRESS = 0.7;

/** Returns a ref for the drawing. Shortens its arrows to the share of their flight that has passed. */
function useMessageMotion(layout: SequenceLayout) {
  const svg = useRef<SVGSVGElement>(null);
  const reducedMotion = useMemo(() => matchMedia('(prefers-reduced-motion: reduce)'), []);
  const draw = (at: number): number => {
    let next = Number.POSITIVE_INFINITY;
    const groups = svg.current?.querySelectorAll<SVGGElement>('[data-arrow]') ?? [];
    const arrows = layout.placed.flatMap(({ item }) => (item.kind === 'arrow' ? item : []));
    for (const [i, { start, end, state }] of arrows.entries()) {
      const isMoving = state === 'in-flight' || (at < end.at && start.at < end.at && !reducedMotion.matches);
      const elapsed = Math.max(0.04, Math.min(0.99, (at - start.at) / (end.at - start.at || 1)));
      const progress = !isMoving ? 1 : reducedMotion.matches ? STILL_PROGRESS : elapsed;
      if (isMoving && at < end.at) next = Math.min(next, Math.max(at, start.at));
      const [line, tip, dot] = groups[i]?.children ?? [];
      if (!(line instanceof SVGPathElement) || (progress === 1 && dot?.getAttribute('r') === '0')) continue;
      const length = line.getTotalLength();
      const { x, y } = line.getPointAtLength(progress * length);
      line.style.strokeDasharray = isMoving ? `${progress * length} ${length}` : '';
      tip?.setAttribute('opacity', isMoving ? '0' : '1');
      dot?.setAttribute('r', isMoving ? '4.5' : '0');
      dot?.setAttribute('transform', `translate(${x} ${y})`);
    }
    return next;
  };
  useFrame(draw);
  useEffect(() => void draw(frameClock.now()));
  return svg;
}

function LaneHead({ lane, layout }: { readonly lane: Lane; readonly layout: SequenceLayout }) {
  const x = layout.xOf(lane.id);
  const name = truncateToWidth(lane.name, layout.laneWidth - 10, WEIGHT);
  const width = Math.min(layout.laneWidth - 3, textWidth(name, WEIGHT) + 20);
  return (
    <g textAnchor="middle" data-part={lane.isClient ? undefined : `node:${lane.id}`}>
      <title>{lane.name}</title>
      <rect
        {...{ x: x - width / 2, y: 2, width, height: 22, rx: lane.isClient ? 4 : 11 }}
        fill="var(--panel)"
        stroke="var(--ink)"
        strokeWidth="1.25"
      />
      <text x={x} y="17.5" fill="var(--ink)">
        {name}
      </text>
      <text x={x} y="36" fontWeight="400" fill="var(--ink-2)">
        {truncateToWidth(lane.role, layout.laneWidth - 2)}
      </text>
    </g>
  );
}

/** The times, and the lines across all lanes. */
function TimeAxis({ layout: { ticks, folds, width, placed } }: { readonly layout: SequenceLayout }) {
  return (
    <g fill="var(--ink-2)" fontWeight="400">
      {ticks.map(({ y, text }) => (
        <text key={y} x={AXIS_WIDTH - 4} y={y + 3.5} textAnchor="end">
          {text}
        </text>
      ))}
      {placed.map(
        ({ item: { kind, tone, start }, y1 }) =>
          (kind === 'banner' || kind === 'quorum') && (
            <path
              key={start.index}
              d={`M${kind === 'quorum' ? AXIS_WIDTH : 0} ${y1}H${width}`}
              stroke={COLOURS[tone]}
              strokeDasharray="2 4"
            />
          ),
      )}
      {folds.map(({ y, text }) => (
        <g key={y} data-fold="">
          <rect y={y - LABEL_HEIGHT / 2} width={width} height={LABEL_HEIGHT} fill={BACKGROUND} />
          <text x={width / 2} y={y + 4} textAnchor="middle">
            · · · {text} · · ·
          </text>
        </g>
      ))}
    </g>
  );
}

function SpanBar({ item, x1, y1, y2 }: Placed) {
  const width = item.kind === 'disk' ? 6 : 10;
  const box = { x: x1 - width / 2, y: y1, width, height: Math.max(3, y2 - y1), rx: 2.5 };
  return (
    <g data-span={item.kind}>
      <title>{describeItem(item)}</title>
      <rect {...box} fill={(item.kind === 'disk' ? COLOURS : FILLS)[item.tone]} stroke={COLOURS[item.tone]} />
    </g>
  );
}

interface ArrowLineProps {
  readonly arrow: Arrow;
  readonly placed: Placed;
  readonly spacing: Spacing;
  readonly isEmphasised: boolean;
}

/** Spaced by order, an arrow bends from where it was sent into the row of its arrival. By time, it is straight. */
function ArrowLine({ arrow, placed: { x1, y1, x2, y2, label }, spacing, isEmphasised }: ArrowLineProps) {
  const direction = Math.sign(x2 - x1);
  const bend = direction * Math.max(14, Math.min(110, Math.abs(x2 - x1) - (label?.width ?? 0) - 14));
  const isStraight = spacing === 'time' || y1 === y2;
  const degrees = (Math.atan2(isStraight ? y2 - y1 : 0, x2 - x1) * 180) / Math.PI;
  const d = `M${x1} ${y1}${isStraight ? '' : `Q${x1 + bend * 0.4} ${y2} ${x1 + bend} ${y2}`}L${x2} ${y2}`;
  const isLost = arrow.state === 'lost';
  const colour = COLOURS[isLost ? 'plain' : arrow.tone];
  return (
    <g data-arrow={arrow.state} data-part={`node:${arrow.from} node:${arrow.to}`} strokeLinecap="round" fill={colour}>
      <path
        d={d}
        fill="none"
        stroke={colour}
        strokeWidth={isEmphasised ? 3 : 1.5}
        strokeDasharray={isLost ? '4 5' : undefined}
      />
      {isLost ? (
        <path d={`M${x2 - 5} ${y2 - 5}l10 10m0 -10l-10 10`} stroke="var(--bad)" strokeWidth="2.5" />
      ) : (
        <path d="M1 0L-9 -4.5V4.5Z" transform={`translate(${x2} ${y2}) rotate(${degrees})`} />
      )}
      <circle />
      {arrow.state === 'in-flight' && <path d={d} fill="none" stroke={colour} strokeOpacity="0.25" />}
    </g>
  );
}

interface ItemLabelProps {
  readonly placed: Placed;
  readonly onSelect: SequenceDiagramProps['onSelect'];
  readonly onOpen: (values: readonly QuotedValue[]) => void;
}

function ItemLabel({ placed: { item, label }, onSelect, onOpen }: ItemLabelProps) {
  const isArrow = item.kind === 'arrow';
  const colour = COLOURS[isArrow && item.state === 'lost' ? 'bad' : item.tone];
  const id = isArrow ? item.id : undefined;
  const { quoted = [] } = item;
  const onClick = () => {
    onOpen(quoted);
    if (id !== undefined) onSelect?.(id);
  };
  const box = label && { x: label.x, y: label.y - LABEL_HEIGHT / 2, width: label.width, height: LABEL_HEIGHT, rx: 8 };
  return (
    <g
      data-item={item.kind}
      data-tone={item.tone}
      {...(((id && onSelect) || quoted.length > 0) && { onClick, className: 'cursor-pointer' })}
    >
      {item.kind === 'note' && box && <rect {...box} fill={FILLS[item.tone]} stroke={colour} />}
      {label && (
        <text
          x={label.x + label.width / 2}
          y={label.y + 4}
          textAnchor="middle"
          fill={colour}
          fontWeight={item.kind === 'disk' ? 400 : undefined}
          {...(item.kind !== 'note' && HALO)}
        >
          {withMarks(isArrow ? arrowLabel(item) : item.text, quoted)}
        </text>
      )}
    </g>
  );
}

/** Marks what differs in each of the values that `text` quotes. */
function withMarks(text: string, [first, ...others]: readonly QuotedValue[]): ReactNode {
  const start = first === undefined ? 0 : text.indexOf(`“${first.short.text}”`) + 1;
  if (first === undefined || start === 0) return text;
  return (
    <>
      {text.slice(0, start)}
      <tspan fill={first.colour === undefined ? undefined : versionColours(first.colour).ink}>
        <MarkedText short={first.short} isSvg />
      </tspan>
      {withMarks(text.slice(start + first.short.text.length), others)}
    </>
  );
}
