// The row of the hash ring: which nodes store the key.
import { countOf } from '../../../base/text/count-of';
import { joinWithAnd } from '../../../base/text/format-list';
import { RowContent } from '../common/row-content';
import { arcPath } from '../ring/geometry/band-path';
import { type Placement, usePlacement } from './use-placement';
import { stepColour } from './walk-line';
import { rangesText } from './walk-ring';

const RADIUS = 15.5;
const MAX_CHARACTERS = 40;
/** A walk is usually too short to see, so each of its stops gets this angle. */
const STOP_ANGLE = 0.45;
const MAX_STOPS = 12;

export function RingRow() {
  const { ring, placement } = usePlacement();
  const stops = placement?.walk.steps.filter(({ kind }) => kind !== 'skipped').slice(0, MAX_STOPS) ?? [];
  const overall = `${rangesText(ring)} on ${countOf(ring.nodes.length, 'node')}`;

  return (
    <RowContent finding={placement === undefined || stops.length === 0 ? overall : findingOf(placement)}>
      <g transform="translate(20 20)" fill="none" strokeWidth="5">
        <circle r={RADIUS} stroke="var(--line-strong)" />
        {stops.map((stop, i) => (
          <path
            key={stop.node}
            d={arcPath(RADIUS, { start: (i + 0.5) * STOP_ANGLE, end: (i + 1.35) * STOP_ANGLE })}
            stroke={stepColour(stop)}
          />
        ))}
        {placement && <circle cy={-RADIUS} r="3.6" fill="var(--ink)" />}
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
