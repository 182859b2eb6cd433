// Draws a sequence diagram. A message in flight grows towards its receiver with the frame clock.

import { memo, type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import type { MessageId } from '#base/ids.ts';
import { frameClock, useFrame } from '../../browser/frame-clock';
import { Button } from '../../components/button';
import { WholeValue } from '../../components/whole-value';
import { ValueChip } from '../network/cards/value-chip';
import { centreOf } from '../picture/geometry/label-placement';
import { estimateWidth } from '../picture/geometry/text-fit';
import { NodeBox } from '../picture/node-box';
import { inBox, Lines, Picture, scaledStyle } from '../picture/picture';
import { fitLayout } from '../picture/picture-layout';
import {
  type Arrow,
  describeItem,
  isSpan,
  type Lane,
  type QuotedValue,
  quoteOf,
  type Sequence,
  type Tone,
} from './sequence';
import {
  AXIS_WIDTH,
  FONT_SIZE,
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
  /** The factors by which to enlarge it. The first at which it fits is used, or else the last. */
  readonly scales: readonly number[];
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
const WEIGHT = 600;

export const SequenceDiagram = memo(function SequenceDiagram(props: SequenceDiagramProps) {
  const { sequence, spacing, showsDisk, width, height, scales, emphasised = [], onSelect } = props;
  const { layout, scale } = useMemo(
    () => fitLayout({ width, height }, scales, (room) => layOutSequence(sequence, { ...room, spacing, showsDisk })),
    [sequence, spacing, showsDisk, width, height, scales],
  );
  const drawing = useMessageMotion(layout);
  const [opened, setOpened] = useState<readonly QuotedValue[]>([]);

  const style = scaledStyle(scale, FONT_SIZE);
  const heads = sequence.lanes.map((lane) => <LaneHead key={lane.id} lane={lane} layout={layout} />);
  const parts = layout.placed.map((placed, i) => ({ placed, key: `${placed.item.kind} ${i}` }));

  return (
    <>
      {/* A copy of the lane names stays in view while the diagram scrolls. */}
      {layout.height * scale > height + 1 && (
        <div aria-hidden className="pointer-events-none sticky top-0 z-1 h-0">
          <Picture
            fitted={{ layout: { width: layout.width, height: HEAD_HEIGHT }, scale }}
            style={{ ...style, background: BACKGROUND, boxShadow: `0 1px 0 ${BACKGROUND}, 0 2px 0 var(--line)` }}
          >
            {heads}
          </Picture>
        </div>
      )}
      <Picture
        ref={drawing}
        fitted={{ layout, scale }}
        style={style}
        data-diagram={props.name}
        role="img"
        aria-label={sequence.items.flatMap((item) => (item.kind === 'disk' ? [] : describeItem(item))).join('. ')}
      >
        <Lines size={layout}>
          {sequence.lanes.map(({ id, name }) => (
            <path
              key={id}
              data-lane={name}
              d={`M${layout.xOf(id)} ${HEAD_HEIGHT - 2}V${layout.height}`}
              stroke="var(--line-strong)"
              strokeWidth="1.25"
            />
          ))}
          {parts.map(({ placed, key }) => isSpan(placed.item) && <SpanBar key={key} {...placed} />)}
          <Walls layout={layout} />
          <TimeAxis layout={layout} />
          {parts.map(({ placed, key }) => {
            const { item } = placed;
            if (item.kind === 'note') return <NotePin key={key} {...placed} />;
            if (item.kind !== 'arrow') return null;
            const isEmphasised = item.id !== undefined && emphasised.includes(item.id);
            return <ArrowLine key={key} {...{ placed, spacing, isEmphasised }} arrow={item} />;
          })}
        </Lines>
        {heads}
        {/* Notes come last, so that no label's background covers their frames. */}
        {parts
          .toSorted((a, b) => Number(a.placed.item.kind === 'note') - Number(b.placed.item.kind === 'note'))
          .map(({ placed, key }) => (
            <ItemLabel key={key} placed={placed} onSelect={onSelect} onOpen={setOpened} />
          ))}
      </Picture>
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
  const drawing = useRef<HTMLDivElement>(null);
  const reducedMotion = useMemo(() => matchMedia('(prefers-reduced-motion: reduce)'), []);
  const draw = (at: number): number => {
    let next = Number.POSITIVE_INFINITY;
    const groups = drawing.current?.querySelectorAll<SVGGElement>('[data-arrow]') ?? [];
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
  return drawing;
}

function LaneHead({ lane, layout }: { readonly lane: Lane; readonly layout: SequenceLayout }) {
  const { id, name, role, isClient } = lane;
  const wanted = Math.max(60, estimateWidth(name, 1.15 * FONT_SIZE) + 22, estimateWidth(role, FONT_SIZE) + 14);
  const width = Math.min(layout.widthOf(id) - 8, wanted);
  return (
    <NodeBox
      node={name}
      data-part={isClient ? undefined : `node:${id}`}
      style={inBox({ x: layout.xOf(id) - width / 2, y: 1, width, height: HEAD_HEIGHT - 3 })}
      className={`items-center justify-center px-0! *:h-auto! *:max-w-full *:gap-0! ${isClient ? 'bg-accent-soft!' : ''}`}
    >
      <p title={role} className="truncate text-[max(0.8em,min(14px,1em))] leading-[1.15] text-ink-2 empty:hidden">
        {role}
      </p>
    </NodeBox>
  );
}

/** Draws each border between two sides of a partition as a wall. */
function Walls({ layout: { walls } }: { readonly layout: SequenceLayout }) {
  return walls.map(({ x, top, bottom, isNamed }) => (
    <g key={x} data-part="sides">
      <path
        d={`M${x} ${top}V${bottom - (isNamed ? LABEL_HEIGHT : 0)}`}
        strokeWidth="2.5"
        stroke="var(--bad)"
        strokeDasharray="5 5"
      />
      <text x={x} y={bottom - 5} textAnchor="middle" fontSize={FONT_SIZE} fontWeight={WEIGHT} fill="var(--bad)">
        {isNamed && 'partition'}
      </text>
    </g>
  ));
}

/** Joins a note to its lane. */
function NotePin({ item, x1, label }: Placed) {
  if (label === undefined) return null;

  const { x, y } = centreOf(label);
  return <path d={`M${x1} ${y}H${x}`} stroke={COLOURS[item.tone]} strokeWidth="1.25" />;
}

/** The times, and the lines across all lanes. */
function TimeAxis({ layout: { ticks, folds, width, placed } }: { readonly layout: SequenceLayout }) {
  return (
    <g fill="var(--ink-2)" fontSize={FONT_SIZE} strokeWidth="1">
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
    <g data-span={item.kind} strokeWidth="1" pointerEvents="auto">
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

function ItemLabel({ placed: { item, text, label }, onSelect, onOpen }: ItemLabelProps) {
  if (label === undefined) return null;

  const isArrow = item.kind === 'arrow';
  const isNote = item.kind === 'note';
  const id = isArrow ? item.id : undefined;
  const { quoted = [] } = item;
  const onClick = () => {
    onOpen(quoted);
    if (id !== undefined) onSelect?.(id);
  };

  const color = COLOURS[isArrow && item.state === 'lost' ? 'bad' : item.tone];
  return (
    <div
      translate={isArrow && id === undefined && item.tone === 'request' ? 'no' : undefined} // a client's request names its key
      data-item={item.kind}
      data-tone={item.tone}
      title={text}
      style={{ ...inBox(label), color }}
      className={`flex items-center justify-center ${item.kind === 'disk' ? '' : 'font-semibold'}`}
      {...(((id && onSelect) || quoted.length > 0) && { onClick })}
    >
      <div
        style={{ background: isNote ? FILLS[item.tone] : BACKGROUND }}
        className={`flex max-w-full items-center overflow-hidden leading-[1.15] whitespace-pre ${isNote ? 'h-[1.55em] rounded-[0.5em] border border-current px-[0.35em]' : ''} ${quoted.length > 0 ? 'cursor-pointer' : ''}`}
      >
        {withChips(text, quoted)}
      </div>
    </div>
  );
}

/** Draws the values that `text` quotes as chips. */
function withChips(text: string, [first, ...others]: readonly QuotedValue[]): ReactNode {
  const quote = first === undefined ? '' : quoteOf(first);
  const start = text.indexOf(quote);
  if (first === undefined || start < 0) return text;

  return (
    <>
      {text.slice(0, start)}
      <ValueChip chip={first} className="h-[1.3em]! rounded-[0.3em]! px-[0.35em]!" />
      {withChips(text.slice(start + quote.length), others)}
    </>
  );
}
