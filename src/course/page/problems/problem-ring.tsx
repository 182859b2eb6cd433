// A problem's hash ring: the Overview's ring, with numbered positions. The owners of the ranges and the walk appear only
// with the feedback. A tap on a node or a key enters its name.
import type { MouseEvent, ReactNode } from 'react';
import { nodeId } from '#base/ids.ts';
import { nodeColour } from '#laboratory/format/node-colours.ts';
import { boxAround, diagramBounds } from '#laboratory/views/picture/geometry/label-placement.ts';
import { angleOf, TURN, tokenAt } from '#laboratory/views/picture/geometry/ring-geometry.ts';
import { CENTRED } from '#laboratory/views/picture/geometry/text-fit.ts';
import { layOutBeads, type WalkModel } from '#laboratory/views/ring/walk/bead-ring.ts';
import { type Place, walkOf } from '#laboratory/views/ring/walk/walk.ts';
import { type WalkLayout, withLabels } from '#laboratory/views/ring/walk/walk-layout.ts';
import { BeadRing } from '#laboratory/views/ring/walk-marks.tsx';
import { sorted } from '../../problems/answers';
import { figureText, walkText } from '../../problems/figure-text';
import type { RingFigure as Givens } from '../../problems/problem';

export const RING_SIZE = { width: 690, height: 584 };
const FONT_PX = 21;
const CIRCLE = { centre: { x: RING_SIZE.width / 2, y: RING_SIZE.height / 2 }, radius: 215 };
/** The sizes of boxes that together cover the inside of the ring, in radii. */
const INSIDE = [
  [1.5, 1.5],
  [1.9, 0.9],
  [0.9, 1.9],
] as const;

function modelOf(givens: Givens, isSolved: boolean): WalkModel {
  const [low, high] = givens.range;
  const tokenOf = (number: number) => tokenAt((TURN * (number - low)) / (high - low + 1));
  const tokens = givens.tokens.map(({ node, token }) => ({ node: nodeId(node), token: tokenOf(token) }));
  const nodes = sorted(tokens.map(({ node }) => node)).map(nodeId);
  const ring = { tokens, nodes, datacenters: new Map() };

  const indexAt = (number: number) =>
    Math.max(
      0,
      givens.tokens.findIndex(({ token }) => token >= number),
    );
  const placeOf = (number: number): Place => ({ start: angleOf(tokenOf(number)), first: indexAt(number) });
  const keys = givens.keys.map(({ name, token }) => ({ key: name, name: `${name}: ${token}`, ...placeOf(token) }));
  const only = keys.length === 1 ? keys[0] : undefined;

  const stops = isSolved ? (givens.walk ?? []).filter(({ rank }) => rank !== undefined) : [];
  const replicas = stops.flatMap(({ token }) => tokens[indexAt(token)]?.node ?? []);
  return {
    ring,
    walk: only && walkOf(ring, only, { replicas, fallbacks: [] }),
    keyNames: only ? [only.name] : [],
    otherKeys: only ? [] : keys,
    down: [],
    states: givens.states,
    zero: givens.tokens[0]?.token === low ? undefined : `${high} | ${low}`,
    numberOf: (token) => String(givens.tokens[tokens.findIndex((each) => each.token === token)]?.token),
    colourOf: (node) => nodeColour(nodes.indexOf(node)),
  };
}

/** `isFilled` keeps the inside of the ring free for the caller. */
export function layOutProblemRing(givens: Givens, isSolved: boolean, isFilled: boolean): WalkLayout {
  const { centre, radius } = CIRCLE;
  const room = { bounds: diagramBounds(RING_SIZE), fontPx: FONT_PX, circle: CIRCLE };
  const middle = isFilled
    ? INSIDE.map(([across, down]) => boxAround(centre, across * radius, down * radius))
    : [boxAround(centre, 10 * FONT_PX, FONT_PX)];
  return withLabels(layOutBeads(modelOf(givens, isSolved), room), middle);
}

interface ProblemRingProps {
  readonly givens: Givens;
  readonly isSolved?: boolean;
  readonly onTap?: ((name: string) => void) | undefined;
  /** Drawn inside the ring, in place of its notes. */
  readonly children?: (layout: WalkLayout) => ReactNode;
}

/** The marks that stand for a node or a key. */
const NAMED = '[data-bead], [data-number], [data-note], [data-key], [data-key-name], [data-part=key]';

export function ProblemRing({ givens, isSolved = false, onTap, children }: ProblemRingProps) {
  const layout = layOutProblemRing(givens, isSolved, children !== undefined);

  const tap = ({ target }: MouseEvent) => {
    const mark = (target as Element).closest<SVGElement>(NAMED);
    if (mark === null) return;

    const { bead, number, note, key, keyName } = mark.dataset;
    onTap?.(bead ?? number ?? note ?? key ?? keyName ?? givens.keys[0]?.name ?? '');
  };

  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the answer's field and its buttons serve the keyboard
    <svg
      role="img"
      aria-label={[figureText(givens), isSolved && walkText(givens)].filter(Boolean).join('. ')}
      viewBox={`0 0 ${RING_SIZE.width} ${RING_SIZE.height}`}
      className={`max-h-full w-full max-w-4xl select-none ${onTap ? '[&_:is([data-bead],[data-key],[data-key-name])]:cursor-pointer' : ''}`}
      onClick={tap}
    >
      <BeadRing layout={layout} hasRanges={isSolved && givens.states === undefined}>
        {children?.(layout) ?? (
          <text {...layout.centre} {...CENTRED} fontSize={FONT_PX} className="fill-ink-2">
            {givens.range.join(' to ')}, clockwise
          </text>
        )}
      </BeadRing>
    </svg>
  );
}
