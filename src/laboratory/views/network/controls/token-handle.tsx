// The handle with which a token is dragged around the ring, or moved with the arrow keys.
import { MoveHorizontal } from 'lucide-react';
import { type KeyboardEvent, type PointerEvent, useContext } from 'react';
import { nodeId } from '#base/ids.ts';
import { useLab } from '#laboratory/context/lab-context.tsx';
import { nodeColour } from '#laboratory/format/node-colours.ts';
import { pointAtAngle, TURN } from '../../picture/geometry/ring-geometry';
import { HANDLE_PX, MovableTokenContext } from '../scene/movable-token';
import type { NetworkFrame } from '../scene/use-network-frame';

const KEY_STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 };

export function TokenHandle({ frame: { layout, ring, indexOf } }: { readonly frame: NetworkFrame }) {
  const token = useContext(MovableTokenContext);
  const { nodes } = useLab().config;
  if (token === undefined || ring.tokenRange === undefined) return null;

  const { node, position, onMove, onRelease } = token;
  const [low, high] = ring.tokenRange;
  const size = high - low + 1;
  const taken = nodes.flatMap(({ id, tokens = [] }) => (id === node ? [] : tokens));
  const wrap = (number: number) => low + ((number - low + size) % size);

  const drag = ({ currentTarget, pointerId, clientX, clientY }: PointerEvent<HTMLElement>) => {
    const origin = currentTarget.parentElement?.getBoundingClientRect();
    if (origin === undefined || !currentTarget.hasPointerCapture(pointerId)) return;

    const turn = Math.atan2(clientX - origin.x - layout.centre.x, origin.y + layout.centre.y - clientY) / TURN;
    const nearest = wrap(low + Math.round(turn * size));
    if (!taken.includes(nearest)) onMove(nearest);
  };

  const step = (event: KeyboardEvent) => {
    const direction = KEY_STEPS[event.key];
    if (direction === undefined) return;
    event.preventDefault();
    event.stopPropagation(); // the arrow keys also change the lesson's step

    let next = wrap(position + direction);
    while (taken.includes(next)) next = wrap(next + direction);
    onMove(next);
  };

  const angle = (TURN * (position - low)) / size;
  const { x, y } = pointAtAngle(layout.centre, (layout.inner + layout.outer) / 2, angle);
  return (
    <div
      role="slider"
      tabIndex={0}
      aria-label={`${node}’s token`}
      aria-valuemin={low}
      aria-valuemax={high}
      aria-valuenow={position}
      onPointerDown={({ currentTarget, pointerId }) => currentTarget.setPointerCapture(pointerId)}
      onPointerMove={drag}
      onLostPointerCapture={onRelease}
      onKeyDown={step}
      onKeyUp={onRelease}
      onBlur={onRelease}
      style={{ left: x, top: y }}
      className="absolute z-1 grid size-12 -translate-1/2 cursor-grab touch-none place-items-center rounded-full active:cursor-grabbing"
    >
      <MoveHorizontal
        aria-hidden
        size={HANDLE_PX}
        style={{ background: nodeColour(indexOf(nodeId(node))), rotate: `${angle}rad` }}
        className="rounded-full border-2 border-panel p-1 text-bg shadow-md ring-2 ring-ink"
      />
    </div>
  );
}
