// Draws the whole hash ring of the Overview's figure, with the key's walk on it. Pointing at a bead marks its node.
import { type PointerEvent, useMemo, useState } from 'react';
import type { NodeId } from '../../../base/ids';
import { countOf } from '../../../base/text/count-of';
import { useUiStore } from '../../state/ui-store';
import type { FigureRoom } from '../common/figure-frame';
import { usePointedNode } from '../common/pointed-node';
import { WalkMarks } from '../ring/band/walk-marks';
import { insetBox } from '../ring/geometry/label-placement';
import { pointAtAngle } from '../ring/geometry/ring-geometry';
import { CENTRED } from '../ring/geometry/text-fit';
import { layOutBeads } from '../walk/bead-ring';
import { ticksBeside } from '../walk/beads';
import { type WalkLayout, withLabels } from '../walk/walk-layout';
import type { PlacementModel } from './use-placement';

/** How far labels may reach into the frame's padding, in units of the font size. */
const OVERHANG_EM = { x: 0.9, y: 0.4 };
/** How far a tick reaches to each side of the ring, in px. */
const TICK_PX = { plain: 3.5, marked: 8 };
const HALO_PX = 2;
const MIN_RADIUS_FOR_TEXT_EM = 6.5;

export function WalkRing({ model, width, height, fontPx }: FigureRoom & { readonly model: PlacementModel }) {
  const { ring, showsOwners, placement } = model;
  const selected = useUiStore((ui) => ui.selectedNode);
  const pointedInNetwork = usePointedNode(({ node }) => node);
  const [pointed, setPointed] = useState<NodeId>();
  const marked = showsOwners ? (pointed ?? pointedInNetwork ?? selected) : undefined;

  const { layout, ticks, plainTicks } = useMemo(() => {
    const bounds = insetBox({ x: 0, y: 0, width, height }, -OVERHANG_EM.x * fontPx, -OVERHANG_EM.y * fontPx);
    const layout = withLabels(layOutBeads(model, { bounds, fontPx }));
    const ticks = model.hasOnlyWalk ? [] : ticksBeside(model.ring.tokens, layout);
    return { layout, ticks, plainTicks: ticksPath(layout, ticks, TICK_PX.plain) };
  }, [model, width, height, fontPx]);
  const { centre, radius, beads, halfWidth, zero } = layout;

  const point = ({ target }: PointerEvent) => {
    const name = target instanceof Element ? target.closest('[data-bead]')?.getAttribute('data-bead') : undefined;
    setPointed(ring.nodes.find((node) => node === name));
  };

  return (
    <svg
      aria-hidden
      {...{ width, height }}
      data-selected-key={placement?.name}
      className="block shrink-0 cursor-default overflow-visible"
      onPointerOver={point}
      onPointerLeave={() => setPointed(undefined)}
    >
      <circle cx={centre.x} cy={centre.y} r={radius} fill="none" stroke="var(--line-strong)" strokeWidth="2" />
      {zero !== undefined && (
        <path
          data-part="wrap"
          d={ticksPath(layout, [{ angle: 0 }], halfWidth)}
          stroke="var(--ink-2)"
          strokeWidth="1.5"
        />
      )}
      <WalkMarks layout={layout}>
        <path data-part="token" d={plainTicks} stroke="var(--field-line)" />
      </WalkMarks>
      {placement === undefined && radius >= MIN_RADIUS_FOR_TEXT_EM * fontPx && (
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
