// A problem's ring, with its tokens and keys. The owners of the ranges and the search appear only with the feedback.
import type { ReactNode } from 'react';
import { sorted } from '../../../../course/problems/answers';
import { figureText } from '../../../../course/problems/figure-text';
import type { RingFigure } from '../../../../course/problems/problem';
import { nodeColour } from '../../../format/node-colours';

export const RADIUS = 210;
const NODE_RADIUS = 21;
const WALK_RADIUS = RADIUS - 52;
/** The share of a turn that a node's circle needs. */
const MIN_GAP = 1 / 28;
const MAX_TICKS = 100;

interface NumberedRingProps {
  readonly figure: RingFigure;
  readonly isSolved: boolean;
  readonly onTap: ((name: string) => void) | undefined;
  /** Draws inside the ring, in place of its notes. `turnOf` places a token or a hash, from 0 to 1. */
  readonly inside?: (turnOf: (number: number) => number) => ReactNode;
}

export const pointAt = (turn: number, radius: number) => ({
  x: radius * Math.sin(2 * Math.PI * turn),
  y: -radius * Math.cos(2 * Math.PI * turn),
});

export function arcPath(from: number, to: number, radius: number): string {
  const length = (to - from + 1) % 1;
  const start = pointAt(from, radius);
  const end = pointAt(to, radius);
  return `M${start.x} ${start.y}A${radius} ${radius} 0 ${Number(length > 0.5)} 1 ${end.x} ${end.y}`;
}

/** Places each number on the ring, in turns. Numbers that are too close are moved apart, and keep their order. */
function layOut({ range: [low, high], tokens, keys }: RingFigure) {
  const numbers = [...new Set([...tokens, ...keys].map(({ token }) => token))].sort((a, b) => a - b);
  const gap = Math.min(MIN_GAP, 1 / numbers.length);
  const exact = numbers.map((number) => (number - low) / (high - low + 1));
  const turns: number[] = [];
  for (const turn of exact) turns.push(Math.max(turn, (turns.at(-1) ?? -1) + gap));
  const fitted = turns.map((turn, i) => Math.min(turn, (turns[0] ?? 0) + 1 - (turns.length - i) * gap));
  return {
    turnOf: (number: number): number => fitted[numbers.indexOf(number)] ?? 0,
    isToScale: fitted.every((turn, i) => turn === exact[i]),
  };
}

/** A label extends away from the ring. At the top and bottom it is centred, unless a neighbour is on one side. */
function labelAnchor(turn: number, turns: readonly number[]): 'start' | 'middle' | 'end' {
  const { x, y } = pointAt(turn, RADIUS);
  if (Math.abs(x) >= 0.25 * RADIUS) return x > 0 ? 'start' : 'end';
  const near = turns
    .map((other) => pointAt(other, RADIUS))
    .filter((point) => Math.hypot(point.x - x, point.y - y) < 4 * NODE_RADIUS);
  const hasLeft = near.some((point) => point.x < x);
  const hasRight = near.some((point) => point.x > x);
  if (hasLeft === hasRight) return 'middle';
  return hasLeft ? 'start' : 'end';
}

export function NumberedRing({ figure, isSolved, onTap, inside }: NumberedRingProps) {
  const { range, tokens, keys, states, walk = [] } = figure;
  const { turnOf, isToScale } = layOut(figure);
  const names = sorted(tokens.map(({ node }) => node));
  const size = range[1] - range[0] + 1;
  const ticks = isToScale && size <= MAX_TICKS ? Array.from({ length: size }, (_, i) => i / size) : [];
  const tapProps = (name: string) => onTap && { onClick: () => onTap(name), className: 'cursor-pointer' };

  return (
    <svg
      role="img"
      aria-label={figureText(figure)}
      viewBox="-345 -292 690 584"
      textAnchor="middle"
      dominantBaseline="central"
      className="max-h-full w-full max-w-4xl overflow-visible fill-ink text-[19px] select-none max-sm:text-[23px]"
    >
      <circle r={RADIUS} fill="none" strokeWidth={9} className="stroke-line-strong" />
      {isSolved &&
        states === undefined &&
        tokens.map(({ node, token }, i) => (
          <path
            key={token}
            d={arcPath(turnOf(tokens.at(i - 1)?.token ?? 0), turnOf(token), RADIUS)}
            fill="none"
            strokeWidth={9}
            stroke={nodeColour(names.indexOf(node))}
          />
        ))}
      {ticks.map((turn) => (
        <path
          key={turn}
          d={`M0 ${12 - RADIUS}v${turn === 0 ? 14 : 5}`}
          transform={`rotate(${360 * turn})`}
          className="stroke-line-strong"
        />
      ))}
      {inside?.(turnOf) ?? <text className="fill-ink-2">{range.join(' to ')}, clockwise</text>}
      {isSolved && walk.length > 0 && (
        <path
          d={arcPath(turnOf(keys[0]?.token ?? 0), turnOf(walk.at(-1)?.token ?? 0), WALK_RADIUS)}
          fill="none"
          strokeWidth={2}
          className="stroke-ink"
        />
      )}
      {isSolved &&
        walk.map(({ token, rank }) => {
          const { x, y } = pointAt(turnOf(token), WALK_RADIUS);
          return (
            <g key={token} transform={`translate(${x} ${y})`} fontSize={15} fontWeight={600}>
              <circle
                r={rank === undefined ? 20 : 15}
                className={rank === undefined ? 'fill-panel stroke-ink-2' : 'fill-ok'}
              />
              <text className={rank === undefined ? 'fill-ink-2' : 'fill-panel'}>{rank ?? 'skip'}</text>
            </g>
          );
        })}
      {keys.map(({ name, token }, i) => {
        const turn = turnOf(token);
        const earlier = [...tokens, ...keys.slice(0, i)].filter((other) => other.token === token).length;
        const { x, y } = pointAt(turn, RADIUS);
        const label = pointAt(turn, RADIUS + (earlier > 0 ? 38 : 26));
        const side = labelAnchor(
          turn,
          [...tokens, ...keys].map((other) => turnOf(other.token)),
        );
        return (
          <g key={name} {...tapProps(name)}>
            <circle cx={x} cy={y} r={8} />
            <text x={label.x} y={label.y + (y > 0 ? 24 : -24) * earlier} textAnchor={side} fontWeight={600}>
              {name}: {token}
            </text>
          </g>
        );
      })}
      {tokens.map(({ node, token }) => {
        const turn = turnOf(token);
        const state = states?.get(node);
        const { x, y } = pointAt(turn, RADIUS);
        return (
          <g key={token} {...tapProps(node)}>
            <circle
              cx={x}
              cy={y}
              r={NODE_RADIUS}
              strokeWidth={3}
              stroke={nodeColour(names.indexOf(node))}
              strokeDasharray={state && '5 4'}
              className="fill-panel"
            />
            <text x={x} y={y} fontWeight={600} fontSize={Math.min(24, 64 / (node.length + 1))}>
              {node}
            </text>
            <text {...pointAt(turn, RADIUS + 42)}>{token}</text>
            {state !== undefined && inside === undefined && (
              <text
                {...pointAt(turn, RADIUS - 40 - (26 * Math.abs(x)) / RADIUS)}
                fontWeight={600}
                className="fill-bad text-[0.9em]"
              >
                {state}
              </text>
            )}
          </g>
        );
      })}
    </svg>
  );
}
