// The middle of the ring during a join: one key's preference list, into which the new node pushes.
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import { NODE_LOOKS } from '../../picture/geometry/label';
import { CENTRED, UNTRANSLATED } from '../../picture/geometry/text-fit';
import { Arrow } from '../../picture/picture';
import type { LayerProps } from '../cards/use-network';
import { JOIN_COLOUR } from '../scene/join';
import { hasHandedOff, keyChip, type MovingKey } from '../scene/moving-keys';

/** The drawing's units: the ring's inner radius is `RADIUS`, and its centre the origin. */
const RADIUS = 165;
const ROW = { y: 22, width: 232, height: 36, gap: 8 };
const FONT = { large: 20, small: 17 };
const MAX_NAME_CHARACTERS = 4;

const hasStreamed = ({ transfers }: LayerProps['view']): boolean => transfers.size > 0;

export function JoinWalk({ frame: { join, layout }, scene, view }: Pick<LayerProps, 'frame' | 'scene' | 'view'>) {
  const followed = scene.samples.find(({ isFollowed }) => isFollowed);
  if (join === undefined) return null;

  const { centre, inner } = layout;
  const hasRacks = view.ring.members.some(({ rack }) => rack !== undefined);
  const walkText = ({ has }: MovingKey) => (hasRacks ? 'nodes, by rack' : `${countOf(has.length, 'node')} clockwise`);

  return (
    <g
      transform={`translate(${centre.x} ${centre.y}) scale(${inner / RADIUS})`}
      fontSize={FONT.large}
      fontWeight={600}
      fill="var(--ink)"
      pointerEvents="none"
      {...CENTRED}
    >
      <text y={join.ranges.length === 0 ? 0 : -118} fill="var(--ink-2)" fontWeight={400}>
        Hash ring
      </text>
      {join.ranges.length > 0 && (
        <text y={-90} fill={JOIN_COLOUR} fontSize={FONT.small}>
          Blue: {truncateMiddle(join.node, 8)}’s tokens, ranges
        </text>
      )}
      {followed && (
        <g data-sample={followed.key}>
          <text y={-46}>
            <tspan {...UNTRANSLATED} fill={JOIN_COLOUR}>
              {keyChip(view, followed.key).text}
            </tspan>{' '}
            {hasStreamed(view) ? 'is on the next' : 'is still on'}
          </text>
          <text y={-21}>{hasStreamed(view) ? walkText(followed) : 'its old replicas'}</text>
          <PreferenceRow moving={followed} view={view} />
        </g>
      )}
    </g>
  );
}

/** Shows the old list until the streaming starts. The node that drops out then stands behind the new list. */
function PreferenceRow({ moving: { key, to, had, has }, view }: Pick<LayerProps, 'view'> & { moving: MovingKey }) {
  const dropped = had.find((node) => !has.includes(node));
  const hasStarted = hasStreamed(view);
  const row = hasStarted ? [...has, ...(dropped === undefined ? [] : [dropped])] : had;
  const pitch = ROW.width / (has.length + 1);
  const left = 14 - ROW.width / 2;
  const below = ROW.y + ROW.height / 2 + 8;
  const xOf = (node: NodeId) => left + pitch * (row.indexOf(node) + 0.5);

  return (
    <>
      <Arrow points={[-132, 142].map((x) => ({ x, y: ROW.y }))} colour="var(--line-strong)" />
      <circle cx={-132} cy={ROW.y} r={7} />
      {[...new Set([...had, ...row])].map((node) => {
        const look = node === to ? 'acting' : hasStarted && node === dropped ? 'down' : 'plain';
        const { ink, frame } = NODE_LOOKS[look];
        const width = pitch - ROW.gap;
        return (
          <g
            key={node}
            style={{ transform: `translate(${xOf(node)}px, ${ROW.y}px)` }}
            className="motion-safe:transition-transform motion-safe:duration-700"
          >
            <rect
              x={-width / 2}
              y={-ROW.height / 2}
              width={width}
              height={ROW.height}
              rx={7}
              fill={frame.fill}
              stroke={frame.stroke}
              strokeWidth={2}
            />
            <text {...UNTRANSLATED} fill={ink}>
              {truncateMiddle(node, MAX_NAME_CHARACTERS)}
            </text>
          </g>
        );
      })}
      <path
        d={`M${left + 4} ${below}v7h${pitch * has.length - ROW.gap}v-7`}
        fill="none"
        stroke="var(--ink)"
        strokeWidth={2}
      />
      <text x={left + (pitch * has.length) / 2} y={below + 22} fontSize={FONT.small}>
        {countOf(has.length, 'replica')}
      </text>
      {hasStarted && dropped !== undefined && (
        <text y={below + 52} fill="var(--bad)" fontSize={FONT.small}>
          {truncateMiddle(dropped, 8)} {hasHandedOff(view, key, dropped) ? 'has deleted its copy' : 'is pushed out'}
        </text>
      )}
    </>
  );
}
