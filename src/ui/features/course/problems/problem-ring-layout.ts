// Puts a problem's tokens and keys on the hash ring. The owners of the ranges and the walk appear only with the feedback.
import { sorted } from '../../../../course/problems/answers';
import type { RingFigure } from '../../../../course/problems/problem';
import { nodeColour } from '../../../format/node-colours';
import { layOutFigure } from '../../../views/network/layout/figure-layout';
import { colouredLook, NODE_LOOKS } from '../../../views/picture/geometry/label';
import { boxAround } from '../../../views/picture/geometry/label-placement';
import { TURN } from '../../../views/picture/geometry/ring-geometry';
import { ordinal } from '../../../views/picture/geometry/token-text';

export const RING = { width: 690, height: 584, centre: { x: 345, y: 292 }, outer: 216, inner: 204 };
export const FONT_PX = 21;
/** The angle that a node's name needs. */
const MIN_GAP = TURN / 28;
const MAX_TICKS = 100;

/** Returns each number's angle. Numbers that are too close are moved apart and keep their order, without ticks. */
export function numberScale({ range: [low, high], tokens, keys }: RingFigure) {
  const size = high - low + 1;
  const numbers = [...new Set([...tokens, ...keys].map(({ token }) => token))].sort((a, b) => a - b);
  const gap = Math.min(MIN_GAP, TURN / numbers.length);
  const exact = numbers.map((number) => (TURN * (number - low)) / size);

  const spread: number[] = [];
  for (const angle of exact) spread.push(Math.max(angle, (spread.at(-1) ?? -TURN) + gap));
  const fitted = spread.map((angle, i) => Math.min(angle, (spread[0] ?? 0) + TURN - (spread.length - i) * gap));

  const hasTicks = size <= MAX_TICKS && fitted.every((angle, i) => angle === exact[i]);
  return {
    angleOf: (number: number): number => fitted[numbers.indexOf(number)] ?? 0,
    ticks: Array.from({ length: hasTicks ? size : 0 }, (_, i) => (TURN * i) / size),
  };
}

/** `isFilled` keeps the inside of the ring free for the caller. */
export function layOutProblemRing(figure: RingFigure, isSolved: boolean, isFilled: boolean) {
  const { angleOf, ticks } = numberScale(figure);
  const names = sorted(figure.tokens.map(({ node }) => node));
  const indexOf = (node: string) => names.indexOf(node);

  const tokens = figure.tokens.map(({ node, token }) => {
    const state = figure.states?.get(node);
    const states =
      state === undefined || isFilled
        ? []
        : [{ text: state, isProse: true, fill: 'var(--bad)', em: 0.9, isInside: true }];
    return {
      ...colouredLook(nodeColour(indexOf(node)), state !== undefined),
      name: node,
      angle: angleOf(token),
      fontPx: Math.min(24, 60 / (node.length + 1)),
      notes: [{ text: `${token}`, weight: 400 }, ...states],
    };
  });
  const keys = figure.keys.map(({ name, token }) => ({
    name,
    angle: angleOf(token),
    notes: [{ text: `${name}: ${token}` }],
  }));
  const start = keys[0]?.angle ?? 0;
  const walk = (isSolved ? (figure.walk ?? []) : []).map(({ token, rank }) => ({
    ...NODE_LOOKS[rank === undefined ? 'bystander' : 'acting'],
    angle: start + ((angleOf(token) - start + TURN) % TURN),
    text: rank === undefined ? 'skip' : ordinal(rank),
  }));

  const middle = isFilled
    ? boxAround(RING.centre, 1.3 * RING.inner, 1.3 * RING.inner)
    : boxAround(RING.centre, 10 * FONT_PX, FONT_PX);
  const hasOwners = isSolved && figure.states === undefined;
  return {
    ticks,
    indexOf: hasOwners ? indexOf : undefined,
    figure: layOutFigure({ tokens, keys, walk }, RING, FONT_PX, [middle]),
  };
}
