// Puts the selected key's walk, as the ring's figure draws it, on a band that is drawn to scale.
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { type Box, boxAround, diagramBounds, labelPlacer } from '../../picture/geometry/label-placement';
import { pointAtAngle } from '../../picture/geometry/ring-geometry';
import { namesTokenOwners } from '../../picture/geometry/token-positions';
import { pathThrough } from '../../picture/picture-layout';
import { layOutWalk } from '../../ring/walk/bead-ring';
import { type WalkLayout, withLabels } from '../../ring/walk/walk-layout';
import { WalkMarks } from '../../ring/walk-marks';
import { hasShrinkButton } from '../layout/network-mode';
import { shrinkButtonBox } from '../layout/stage-layout';
import { ringFontPx } from '../scene/selected-key';
import type { ShownKey } from '../scene/shown-scene';
import type { NetworkFrame } from '../scene/use-network-frame';

/** A magnified walk leaves this much room beside the band, in px. Inside it, that is for the ranges that move. */
const GAP_PX = { inside: 20, outside: 5 };
/** On a ring with at least this radius, marks without names are this much larger than the other labels. */
const MARKED = { leastRadiusPx: 120, scale: 1.2 };
/** On a small ring, it gives way by at most this share of the radius. */
const MAX_INSET = 0.4;

/** Where the tokens have names, the walk is on the band. Otherwise it is magnified beside the band. */
export function layOutBandWalk(frame: NetworkFrame, key: ShownKey | undefined): WalkLayout | undefined {
  if (key?.walk === undefined) return undefined;

  const { ring, mode, layout, stage, fixed } = frame;
  const { centre, inner, outer } = layout;
  const { walk, down, showsDirection } = key;
  const fontPx = ringFontPx(frame);
  const isMarked = mode === 'tokens' || (mode === 'placement' && namesTokenOwners(ring));
  // A heat map has its nodes and its legend inside.
  const beside =
    mode === 'heat' ? outer + GAP_PX.outside + fontPx : inner - Math.min(MAX_INSET * inner, GAP_PX.inside + fontPx);
  const circle = { centre, radius: isMarked ? (inner + outer) / 2 : beside };
  const bounds = diagramBounds(layout);
  const room = {
    bounds,
    fontPx: isMarked && inner >= MARKED.leastRadiusPx ? MARKED.scale * fontPx : fontPx,
    circle,
    isOutsideTaken: mode === 'placement',
  };
  const beads = layOutWalk({ ring, walk, down, showsDirection, keyNames: [] }, room, isMarked ? 'marked' : 'magnified');

  // A key whose hash is a token sits inside that token's circle, instead of hiding it.
  const isAtToken = isMarked && ring.tokens[walk.first]?.token === ring.tokenOf(key.name);
  const onBand = isAtToken ? (outer - inner) / 4 + 1 : (outer - inner) / 2 + 3;
  const keyRadius = isMarked ? onBand : beads.keyRadius;

  const button = hasShrinkButton(frame) ? [shrinkButtonBox(stage)] : [];
  const taken = [...stage.clientSlots, ...button, ...(fixed?.slots.values() ?? [stage.network])];
  const { labels } = withLabels(beads, taken);
  return { ...beads, keyRadius, labels: labels.filter(({ box }) => labelPlacer(bounds, [], layout)([box])) };
}

/** What other labels and the clients must keep clear of. A mark without a name hardly leaves the band. */
export function boxesOfWalk(walk: WalkLayout | undefined): readonly Box[] {
  if (walk === undefined) return [];

  const { beads, labels, lens, centre, radius, keyAngle = 0, keyRadius } = walk;
  const boxes = labels.map(({ box }) => box);
  if (lens === undefined) return boxes;

  const dot = boxAround(pointAtAngle(centre, radius, keyAngle), 2 * keyRadius, 2 * keyRadius);
  return [...boxes, dot, ...beads.map(({ label }) => label.box)];
}

interface BandWalkProps {
  readonly frame: NetworkFrame;
  readonly walk: WalkLayout;
  readonly title: string;
}

export function BandWalk({ frame: { layout }, walk, title }: BandWalkProps) {
  const { centre, radius, keyAngle = 0 } = walk;
  const isBeside = radius < layout.inner || radius > layout.outer;
  const toBand = [radius, radius < layout.inner ? layout.outer : layout.inner].map((each) =>
    pointAtAngle(centre, each, keyAngle),
  );

  return (
    <svg
      aria-hidden
      data-selected-key=""
      className="pointer-events-none absolute inset-0 size-full cursor-pointer [&_:is([data-rank],circle)]:pointer-events-auto"
      onClick={() => useUiStore.getState().choose({ explained: 'key' })}
    >
      <g>
        <title>{`${title.trim()}: click for its preference list`}</title>
        <WalkMarks layout={walk}>
          {isBeside && <path data-part="key" d={pathThrough(toBand)} stroke="var(--ink)" strokeWidth="3" />}
        </WalkMarks>
      </g>
    </svg>
  );
}
