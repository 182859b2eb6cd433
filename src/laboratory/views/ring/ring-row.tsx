// The row of the hash ring: which nodes store the key.
import { countOf } from '#base/text/count-of.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { RowContent } from '../common/row-content';
import { arcPath } from '../picture/geometry/band-path';
import { pointAtAngle } from '../picture/geometry/ring-geometry';
import { type Placement, ringText, usePlacement } from './use-placement';

const RADIUS = 15;
const ORIGIN = { x: 0, y: 0 };
const MAX_CHARACTERS = 40;
/** A walk is usually too short to see, so each of its stops gets this angle. */
const STOP_ANGLE = 0.56;
const MAX_STOPS = 10;
const STOP_COLOURS = { replica: 'var(--accent)', fallback: 'var(--warn)', skipped: 'none' };

/** As in the figure, zero is at the top and the key is at its own angle. */
export function RingRow() {
  const model = usePlacement();
  const { placement, walk: { start, steps = [] } = {} } = model;
  const stops = steps.filter(({ kind }) => kind !== 'skipped').slice(0, MAX_STOPS);
  const unreachable = [...model.down, ...(model.cutOff ?? [])];
  const dotAt = (angle: number) => {
    const { x, y } = pointAtAngle(ORIGIN, RADIUS, angle);
    return { cx: x, cy: y };
  };

  return (
    <RowContent finding={placement === undefined || stops.length === 0 ? ringText(model) : findingOf(placement)}>
      <g transform="translate(20 20)">
        <circle r={RADIUS} fill="none" stroke="var(--line-strong)" strokeWidth="2.5" />
        {start !== undefined && (
          <>
            <path
              d={arcPath(RADIUS, { start, end: start + stops.length * STOP_ANGLE })}
              stroke="var(--accent)"
              strokeWidth="2.5"
              fill="none"
            />
            {stops.map(({ node, kind }, i) => (
              <circle
                key={node}
                {...dotAt(start + (i + 1) * STOP_ANGLE)}
                r="3.5"
                fill={unreachable.includes(node) ? 'var(--bad)' : STOP_COLOURS[kind]}
              />
            ))}
            <circle data-row-key="" {...dotAt(start)} r="3.5" fill="var(--ink)" />
          </>
        )}
      </g>
    </RowContent>
  );
}

function findingOf({ name, replicas, fallbacks }: Placement): string {
  const named = `${replicas.length === 1 ? 'Replica' : 'Replicas'} ${replicas.join(', ')}`;
  const counted = countOf(replicas.length, 'replica');
  const fits = (text: string) => text.length <= MAX_CHARACTERS;
  if (fallbacks.length === 0)
    return [`${name} belongs on ${joinWithAnd(replicas)}`, named].find(fits) ?? `${name} has ${counted}`;

  const others = countOf(fallbacks.length, 'fallback');
  const whole = `${named}; ${fallbacks.length === 1 ? 'fallback' : 'fallbacks'} ${fallbacks.join(', ')}`;
  return [whole, `${named}; ${others}`].find(fits) ?? `${counted} and ${others}`;
}
