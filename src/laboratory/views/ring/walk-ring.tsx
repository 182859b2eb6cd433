// Draws the whole hash ring, for the Overview's figure and the enlarged ring. It shows the walk from the selected key, or
// from the place that the user points at. Pointing at a bead marks its node's tokens and ranges.
import { type MouseEvent, useEffect, useMemo, useState } from 'react';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { useUiStore } from '../../state/ui-store';
import type { FigureRoom } from '../common/figure-frame';
import { endProbe, type Probe, usePointedNode, useProbe } from '../common/pointed-node';
import { boxStyle } from '../picture/card-text';
import { arcPath } from '../picture/geometry/band-path';
import { boxAround, insetBox } from '../picture/geometry/label-placement';
import { pointAtAngle, TURN } from '../picture/geometry/ring-geometry';
import { CENTRED } from '../picture/geometry/text-fit';
import { type PlacementModel, startProbe } from './use-placement';
import { type KnownKey, layOutBeads, type WalkModel } from './walk/bead-ring';
import { ticksBeside } from './walk/beads';
import { ringTargetAt } from './walk/ring-target';
import { walkOf } from './walk/walk';
import { type WalkLayout, withLabels } from './walk/walk-layout';
import { BeadRing } from './walk-marks';

/** How far labels may reach into the frame's padding, in units of the font size. */
const OVERHANG_EM = { x: 0.9, y: 0.4 };
/** How far a tick reaches to each side of the ring, in px. */
const TICK_PX = { plain: 3.5, marked: 8 };
const HALO_PX = 2;
const MIN_RADIUS_FOR_TEXT_EM = 6.5;
/** The note's box, and the least radius around it. */
const NOTE_EM = { font: 0.9, width: 13.5, height: 6.8, leastRadius: 9.5 };

const NO_KEYS: readonly KnownKey[] = [];

interface WalkRingProps extends FigureRoom {
  readonly model: PlacementModel;
  /** Each gets a dot. */
  readonly keys?: readonly KnownKey[];
  readonly onKey?: (key: string) => void;
  /** Set for the enlarged ring, which draws each token's range, and has this note in its middle if there is room. */
  readonly note?: string;
}

export function WalkRing({ model, keys = NO_KEYS, onKey, note, width, height, fontPx }: WalkRingProps) {
  const isEnlarged = note !== undefined;
  const room = useMemo(() => ({ width, height, fontPx, isEnlarged }), [width, height, fontPx, isEnlarged]);
  const { ring, showsOwners, placement, canProbe } = model;
  const selected = useUiStore((ui) => ui.selectedNode);
  const pointedInNetwork = usePointedNode(({ node }) => node);
  const [pointed, setPointed] = useState<NodeId>();
  const [isOnKey, setOnKey] = useState(false);
  const marked = showsOwners ? (pointed ?? pointedInNetwork ?? selected) : undefined;
  const probe = useProbe((state) => (canProbe ? state.probe : undefined));
  // biome-ignore lint/correctness/useExhaustiveDependencies: a probe's replicas belong to one ring
  useEffect(() => endProbe, [ring, canProbe]);

  const atRest = useMemo(() => {
    const otherKeys = keys.filter(({ key }) => key !== model.placement?.key);
    return drawingOf({ ...model, otherKeys }, room);
  }, [model, keys, room]);
  const { layout, ticks, plainTicks, noteBox } = useMemo(
    () => (probe === undefined ? atRest : drawingOf(probed(model, probe, keys), room)),
    [atRest, probe, model, keys, room],
  );
  const { centre, radius, beads, halfWidth } = layout;

  const hasRanges = isEnlarged && showsOwners && beads.length === ring.tokens.length && ring.slotOf === undefined;

  // The marks move with the probe, so the pointer is compared with their places at rest.
  const targetOf = ({ clientX, clientY, currentTarget }: MouseEvent) => {
    const { x, y } = currentTarget.getBoundingClientRect();
    return ringTargetAt(atRest.layout, keys, { x: clientX - x, y: clientY - y });
  };
  const point = ({ node, key, place }: ReturnType<typeof targetOf>) => {
    setPointed(node);
    setOnKey(key !== undefined);
    if (canProbe && place !== undefined) startProbe(model, place, key?.name);
    else if (probe !== undefined) endProbe();
  };
  const click = (event: MouseEvent) => {
    const { key } = targetOf(event);
    if (key === undefined) return;

    endProbe();
    onKey?.(key.key);
  };

  const drawing = (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the keyboard chooses a key in the network's title
    <svg
      aria-hidden
      {...{ width, height }}
      data-selected-key={placement?.name}
      className={`block shrink-0 touch-pinch-zoom overflow-visible select-none ${isOnKey ? 'cursor-pointer' : 'cursor-default'}`}
      onPointerMove={(event) => point(targetOf(event))}
      onPointerLeave={() => point({})}
      onClick={click}
    >
      {marked !== undefined && !model.hasOnlyWalk && (
        <path
          data-ranges-of={marked}
          d={rangesPath(marked, [...beads, ...ticks], radius)}
          transform={`translate(${centre.x} ${centre.y})`}
          fill="none"
          stroke="var(--ink)"
          strokeOpacity="0.18"
          strokeWidth={2 * halfWidth + 2 * HALO_PX}
        />
      )}
      <BeadRing {...{ layout, hasRanges }}>
        <path data-part="token" d={plainTicks} stroke="var(--field-line)" />
      </BeadRing>
      {(noteBox ?? placement ?? probe ?? keys[0]) === undefined && radius >= MIN_RADIUS_FOR_TEXT_EM * fontPx && (
        <text {...centre} {...CENTRED} fontSize={fontPx} fill="var(--ink-2)">
          {countOf(ring.tokens.length, model.noun)}
        </text>
      )}
      {marked !== undefined && (
        <g data-tokens-of={marked} fill="none" stroke="var(--ink)" strokeWidth="2.5" pointerEvents="none">
          <path d={ticksPath(layout, ownedBy(marked, ticks), TICK_PX.marked)} />
          {ownedBy(marked, beads).map(({ token, label: { box } }) => (
            <rect key={token} {...insetBox(box, -HALO_PX, -HALO_PX)} rx={box.height / 2 + HALO_PX} />
          ))}
        </g>
      )}
    </svg>
  );

  return (
    <>
      {drawing}
      {noteBox && (
        <p
          className="pointer-events-none absolute content-center text-center leading-snug text-ink-2"
          style={boxStyle(noteBox, NOTE_EM.font * fontPx)}
        >
          {note}
          {hasRanges && probe === undefined && (
            <span className="mt-[0.4em] block">Each {model.noun} owns the grey arc before it.</span>
          )}
        </p>
      )}
    </>
  );
}

function drawingOf(
  model: WalkModel,
  { width, height, fontPx, isEnlarged }: FigureRoom & { readonly isEnlarged: boolean },
) {
  const bounds = insetBox({ x: 0, y: 0, width, height }, -OVERHANG_EM.x * fontPx, -OVERHANG_EM.y * fontPx);
  const hasNote = isEnlarged && Math.min(width, height) / 2 >= NOTE_EM.leastRadius * fontPx;
  const beads = layOutBeads(model, { bounds, fontPx, isOutsideTaken: hasNote });
  const noteBox = hasNote ? boxAround(beads.centre, NOTE_EM.width * fontPx, NOTE_EM.height * fontPx) : undefined;

  const layout = withLabels(beads, noteBox && [noteBox]);
  const ticks = model.hasOnlyWalk ? [] : ticksBeside(model.ring.tokens, layout);
  return { layout, ticks, noteBox, plainTicks: ticksPath(layout, ticks, TICK_PX.plain) };
}

/** A probe has no coordinator, so no node is cut off from it. */
function probed(model: PlacementModel, probe: Probe, keys: readonly KnownKey[]): WalkModel {
  const { ring, isPerDatacenter } = model;
  const { replicas, name, start } = probe;
  return {
    ...model,
    walk: walkOf(ring, probe, { replicas, fallbacks: [], isPerDatacenter }),
    keyNames: name === undefined ? ['a key here', 'key'] : [`hash(${name})`, name],
    otherKeys: keys.filter((key) => key.start !== start),
    cutOff: [],
  };
}

/** A node's ranges, each from the previous token's mark to its own. */
function rangesPath(
  owner: NodeId,
  marks: readonly { readonly node: NodeId; readonly angle: number }[],
  radius: number,
) {
  const sorted = marks.map(({ node, angle }) => ({ node, end: (angle + TURN) % TURN })).sort((a, b) => a.end - b.end);
  const ranges = sorted.map((mark, i) => ({ ...mark, start: (sorted.at(i - 1)?.end ?? 0) - (i === 0 ? TURN : 0) }));
  return ownedBy(owner, ranges)
    .map((range) => arcPath(radius, range))
    .join('');
}

const ownedBy = <Mark extends { readonly node: NodeId }>(owner: NodeId, marks: readonly Mark[]) =>
  marks.filter(({ node }) => node === owner);

/** Ticks that are closer than this, in px, are drawn as one. */
const MIN_TICK_GAP_PX = 2;

function ticksPath({ centre, radius }: WalkLayout, ticks: readonly { readonly angle: number }[], reach: number) {
  const step = MIN_TICK_GAP_PX / radius;
  return [...new Set(ticks.map(({ angle }) => Math.round(angle / step) * step))]
    .map((angle) => [radius - reach, radius + reach].map((each) => pointAtAngle(centre, each, angle)))
    .map((ends) => `M${ends.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`)
    .join('');
}
