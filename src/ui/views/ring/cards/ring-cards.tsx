// The cards of the clients and nodes, and the lines that join them to the ring.

import { memo } from 'react';
import type { NodeId } from '../../../../base/ids';
import type { DiagramPart } from '../../../../course/parts';
import type { ClusterView } from '../../../../trace/views/views';
import { useLab } from '../../../context/lab-context';
import { nodeColour } from '../../../format/node-colours';
import { baseHeight, type CardArea, placeClients } from '../geometry/card-layout';
import type { Box } from '../geometry/label-placement';
import { distanceToSegment } from '../geometry/link-hits';
import { distance, interpolatePoint, type Point } from '../geometry/ring-geometry';
import type { Annotations } from '../scene/annotations';
import type { RingFrame, RingScene } from '../scene/use-ring-scene';
import { useStableValue } from '../scene/use-stable-value';
import { type CardValue, cardNotes, cardValues } from './card-content';
import { ClientCard } from './client-card';
import { NodeCard, type NodeCardContent, valueWidth } from './node-card';

interface RingCardsProps {
  readonly frame: RingFrame;
  readonly area: CardArea;
  readonly scene: RingScene;
  readonly view: ClusterView;
  readonly annotations: Annotations;
  readonly hidden: readonly DiagramPart[];
}

export function RingCards({ frame, area, scene, view, annotations, hidden }: RingCardsProps) {
  const { config } = useLab();
  const values = fittingValues(view, area, scene, hidden);
  const hasColours = frame.hasBand && !hidden.includes('owners');
  const cards = useStableValue(
    [...scene.slots].map(([node, slot]): NodeCardContent => {
      const hint = annotations.hints.find((each) => each.node === node);
      return {
        node,
        slot,
        colour: hasColours ? nodeColour(frame.indexOf(node)) : 'var(--field-line)',
        isLive: view.nodes.get(node)?.state === 'live',
        notes: cardNotes(view, config, frame, scene, node, hint, hidden),
        values: values.get(node) ?? [],
        keyName: scene.hidesUserText ? undefined : scene.selectedKey?.name,
      };
    }),
  );
  const { clients } = annotations;
  const slots = clientSlots(frame, area, clients);
  return (
    <>
      <CardLines {...{ frame, area, cards, clients }} />
      <ul aria-label="Current request" className="pointer-events-none absolute inset-0 empty:hidden">
        {clients.map((client, i) => (
          <ClientCard
            key={client.name}
            {...{ client, area }}
            slot={slots[i] ?? area.first}
            isPlain={hidden.includes('quorum')}
          />
        ))}
      </ul>
      <section aria-label="Nodes" className="pointer-events-none absolute inset-0">
        <ul>
          {cards.map((content) => (
            <NodeCard key={content.node} content={content} area={area} controls={scene.controls} />
          ))}
        </ul>
      </section>
    </>
  );
}

const clientSlots = ({ layout, points }: RingFrame, area: CardArea, clients: Annotations['clients']) =>
  placeClients(
    area,
    layout.centre,
    clients.map(({ node }) => points.get(node)),
  );

/** Shortens all cards' values to the same length, so that equal values look equal and different ones do not. */
function fittingValues(view: ClusterView, area: CardArea, scene: RingScene, hidden: readonly DiagramPart[]) {
  const { selectedKey, slots, hidesUserText } = scene;
  const width = area.first.width / area.scale;
  const room = area.kind === 'rows' ? Math.min(0.72 * width, Math.max(130, width - 180)) : width - 22;
  const naming = hidesUserText ? 'version' : hidden.includes('status') ? 'value only' : 'value';
  const isShown = ({ status }: CardValue) => !hidden.includes(status === 'hint' ? 'hint' : 'replica');
  let values = new Map<NodeId, readonly CardValue[]>();
  if (selectedKey === undefined) return values;
  const { name, replicas } = selectedKey;
  for (let characters = Math.floor(room / 7); characters >= 8; characters -= 3) {
    const options = { lines: Math.max(1, area.lines), characters, naming } as const;
    const valuesOf = (node: NodeId) => cardValues(view, name, node, replicas.home.includes(node), options);
    // A card with one line prefers its replica's value, and names its hint in the heading.
    values = new Map([...slots.keys()].map((node) => [node, valuesOf(node).filter(isShown).slice(0, options.lines)]));
    if ([...values.values()].flat().every((value) => valueWidth(value) <= room)) break;
  }
  return values;
}

interface CardLinesProps extends Pick<RingCardsProps, 'frame' | 'area'>, Pick<Annotations, 'clients'> {
  readonly cards: readonly NodeCardContent[];
}

const CardLines = memo(function CardLines({ frame, area, cards, clients }: CardLinesProps) {
  const { layout, points } = frame;
  const isRows = area.kind === 'rows';
  const anchorOf = ({ x, y, width }: Box): Point =>
    isRows ? { x: x + width / 4, y } : { x: x < layout.centre.x ? x + width : x, y: y + baseHeight(area) / 2 };
  return (
    <svg aria-hidden width={layout.width} height={layout.height} fill="none" className="absolute inset-0 -z-1">
      {(isRows ? [] : cards).map(({ node, slot, colour }) => {
        const [from, to] = [anchorOf(slot), points.get(node)];
        return (
          to && (
            <path
              key={node}
              d={route(frame, from, to).path}
              stroke={colour}
              strokeWidth="1.6"
              strokeLinecap="round"
              strokeDasharray="0 5"
              className={GLIDES}
            />
          )
        );
      })}
      {clients.map(({ name, node, isCurrent }, i) => {
        const to = points.get(node);
        // From a row, the arrow would cross the whole ring.
        if (to === undefined || !isCurrent || (isRows && frame.hasBand)) return null;
        const { path, via, end } = route(frame, anchorOf(clientSlots(frame, area, clients)[i] ?? area.first), to);
        const degrees = (Math.atan2(end.y - via.y, end.x - via.x) * 180) / Math.PI;
        return (
          <g key={name} data-request-arrow={name} data-part="request" stroke="var(--accent)" strokeWidth="1.8">
            <path d={path} />
            <path
              d="M-2 0l-8 -4v8Z"
              fill="var(--accent)"
              transform={`translate(${end.x} ${end.y}) rotate(${degrees})`}
            />
          </g>
        );
      })}
    </svg>
  );
});

const GLIDES = 'ease-in-out motion-safe:transition-[d] motion-safe:duration-700';
const BENDS = [0, 0.2, -0.2, 0.4, -0.4, 0.6, -0.6];

/** Returns a line from a card to the rim of its node, bent if it would otherwise pass through another node. */
function route({ points, layout: { nodeRadius, size } }: RingFrame, from: Point, to: Point) {
  const middle = interpolatePoint(from, to, 0.5);
  const controls = BENDS.map((bend) => ({
    x: middle.x + bend * (to.y - from.y),
    y: middle.y - bend * (to.x - from.x),
  }));
  const others = size === 'heat' ? [] : [...points.values()].filter((at) => at !== to);
  const isClear = (control: Point) => {
    const along = (t: number) =>
      interpolatePoint(interpolatePoint(from, control, t), interpolatePoint(control, to, t), t);
    const isCrossed = (at: Point) =>
      [0, 0.25, 0.5, 0.75].some((t) => distanceToSegment(at, along(t), along(t + 0.25)).distance < nodeRadius + 6);
    return !others.some(isCrossed);
  };
  const via = controls.find(isClear) ?? middle;
  const end = interpolatePoint(to, via, (nodeRadius + 1) / distance(to, via));
  const text = ({ x, y }: Point) => `${x.toFixed(1)} ${y.toFixed(1)}`;
  return { via, end, path: `M${text(from)}Q${text(via)} ${text(end)}` };
}
