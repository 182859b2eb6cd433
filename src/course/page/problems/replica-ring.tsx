// Draws every replica of a running cluster on its numbered ring, beside a list of what each node stores.
import { countOf } from '#base/text/count-of.ts';
import { useLab, useView } from '#laboratory/context/lab-context.tsx';
import { arcPath } from '#laboratory/views/picture/geometry/band-path.ts';
import { pointAtAngle, TURN } from '#laboratory/views/picture/geometry/ring-geometry.ts';
import { CENTRED, UNTRANSLATED } from '#laboratory/views/picture/geometry/text-fit.ts';
import type { WalkLayout } from '#laboratory/views/ring/walk/walk-layout.ts';
import { clockwiseFrom } from '../../problems/clusters';
import type { RingFigure } from '../../problems/problem';
import { type PlacedReplica, replicaPlacement } from '../../problems/replica-placement';
import { ProblemRing } from './problem-ring';

/** From the beads to the outermost lane. */
const LANE_GAP = 22;
const LANE_WIDTH = 27;
const ALL_LANES_WIDTH = 125;

const LOOKS = {
  kept: { chip: 'border-ink-2 bg-panel', disc: 'fill-panel stroke-ink-2', text: 'fill-ink' },
  new: { chip: 'border-accent bg-accent text-accent-ink', disc: 'fill-accent', text: 'fill-accent-ink' },
  former: {
    chip: 'border-dashed border-ink-2 text-ink-2 line-through',
    disc: 'fill-stage stroke-ink-2 [stroke-dasharray:3_3]',
    text: 'fill-ink-2 line-through',
  },
} as const;

export function ReplicaRing() {
  const { nodes, states, replicas, figure, omittedKeys } = replicaPlacement(useView().view, useLab().config);

  return (
    <div
      data-diagram="replicas"
      className="flex min-h-0 flex-1 items-center justify-center gap-x-6 p-2 max-sm:flex-col sm:px-6"
    >
      {figure !== undefined && (
        <div className="flex size-full min-h-0 max-w-4xl min-w-0 flex-1 justify-center">
          <ProblemRing givens={figure}>{(layout) => <Lanes {...{ figure, replicas, layout }} />}</ProblemRing>
        </div>
      )}
      <div className="max-h-full overflow-y-auto text-xs sm:w-1/3 sm:max-w-sm lg:text-base">
        <ul aria-label="Keys on each node" className="flex flex-wrap gap-x-4 gap-y-1 sm:flex-col sm:gap-y-3">
          {nodes.map((node) => (
            <li key={node} data-node={node} className="flex flex-wrap items-center gap-1">
              <strong className="font-semibold sm:min-w-5">
                {node} {states.get(node)}
              </strong>
              {replicas
                .filter((replica) => replica.node === node)
                .map(({ key, state }) => (
                  <span key={key} className={`rounded-md border px-1.5 ${LOOKS[state].chip}`}>
                    {key}
                    <span className="sr-only"> ({state})</span>
                  </span>
                ))}
            </li>
          ))}
        </ul>
        <p className="mt-1 text-xs text-ink-2 sm:mt-4">
          <span aria-hidden>Filled: a new replica. Struck out: a former one.</span>{' '}
          {omittedKeys > 0 && `Not drawn: ${countOf(omittedKeys, 'key')}.`}
        </p>
      </div>
    </div>
  );
}

interface LanesProps {
  readonly figure: RingFigure;
  readonly replicas: readonly PlacedReplica[];
  readonly layout: WalkLayout;
}

/** Each key has a line that runs clockwise from its hash, with a disc at each node that stores it. */
function Lanes({ figure, replicas, layout }: LanesProps) {
  const { model, centre, beads, drawnAngle, keyAngle = 0 } = layout;
  const outerLane = layout.radius - layout.halfWidth - LANE_GAP;
  const angleOf = (number: number) => beads.find(({ token }) => model.numberOf?.(token) === `${number}`)?.angle ?? 0;
  const pointAt = (angle: number, radius: number) => pointAtAngle({ x: 0, y: 0 }, radius, angle);
  const width = Math.min(LANE_WIDTH, ALL_LANES_WIDTH / figure.keys.length);
  const lanes = figure.keys.map(({ name, token }, i) => {
    const order = clockwiseFrom(figure, token).filter(
      ({ node }, j, all) => all.findIndex((each) => each.node === node) === j,
    );
    const stops = order.flatMap((place) =>
      replicas
        .filter(({ key, node }) => key === name && node === place.node)
        .map((replica) => ({ ...replica, angle: angleOf(place.token) })),
    );
    const place = model.otherKeys?.[i];
    return {
      name,
      start: place ? drawnAngle(place) : keyAngle,
      radius: outerLane - (figure.keys.length - 1 - i) * width,
      stops,
    };
  });

  return (
    <g transform={`translate(${centre.x} ${centre.y})`} {...CENTRED}>
      {lanes.map(({ name, start, radius, stops }) => {
        const { x, y } = pointAt(start, layout.radius);
        const arc = arcPath(radius, { start, end: start + (((stops.at(-1)?.angle ?? start) - start + TURN) % TURN) });
        const colour = stops.some(({ state }) => state === 'new') ? 'stroke-accent' : 'stroke-line-strong';
        return (
          <path key={name} d={`M${x} ${y}${arc.replace('M', 'L')}`} fill="none" strokeWidth={2.5} className={colour} />
        );
      })}
      {lanes.flatMap(({ radius, stops }) =>
        stops.map(({ key, node, state, angle }) => {
          const { x, y } = pointAt(angle, radius);
          return (
            <g
              key={`${key} ${node}`}
              data-replica={`${key}→${node}`}
              data-state={state}
              transform={`translate(${x} ${y})`}
            >
              <circle r={width / 2} className={LOOKS[state].disc} />
              <text
                {...UNTRANSLATED}
                fontSize={(1.3 * width) / (node.length + 1)}
                fontWeight={600}
                className={LOOKS[state].text}
              >
                {node}
              </text>
            </g>
          );
        }),
      )}
    </g>
  );
}
