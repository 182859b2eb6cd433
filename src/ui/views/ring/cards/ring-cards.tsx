// The cards of the clients and nodes, and the lines that join them to the ring.

import { memo, useMemo } from 'react';
import type { NodeId } from '../../../../base/ids';
import type { DiagramPart } from '../../../../course/parts';
import type { ClusterView } from '../../../../trace/views/views';
import { useLab } from '../../../context/lab-context';
import { nodeColour } from '../../../format/node-colours';
import { useScreen } from '../../../session/use-screen';
import type { CardArea } from '../geometry/card-layout';
import { QUORUM_COLOURS } from '../nodes/node-regions';
import type { Annotations } from '../scene/annotations';
import { keyLoadOf } from '../scene/key-load';
import type { RingFrame, RingScene } from '../scene/use-ring-scene';
import { useStableValue } from '../scene/use-stable-value';
import { type CardValue, cardNotes, cardValues, loadNote } from './card-content';
import { anchorOf, clientSlots, requestArrows, route } from './card-routes';
import { ClientCard } from './client-card';
import { ContextCard } from './context-card';
import { lostValues, valuesGoneSince } from './former-values';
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
  const before = useViewAtStepStart(scene.highlights.includes('copies'));
  const values = fittingValues(view, before, area, scene, hidden);
  const hasColours = frame.hasBand && !hidden.includes('owners');
  const cards = useStableValue(
    [...scene.slots].map(([node, slot]): NodeCardContent => {
      const hint = annotations.hints.find((each) => each.node === node);
      const hasLoad = scene.highlights.includes('load') && scene.dots.length > 0 && frame.ring.nodes.includes(node);
      const load = hasLoad ? keyLoadOf(scene.dots, node, frame.ring.nodes.length) : undefined;
      return {
        node,
        load,
        slot,
        colour: hasColours ? nodeColour(frame.indexOf(node)) : 'var(--field-line)',
        isLive: view.nodes.get(node)?.state === 'live',
        notes: load ? [loadNote(load)] : cardNotes(view, config, frame, scene, node, hint, hidden),
        values: values.get(node) ?? [],
        keyName: scene.hidesUserText ? undefined : scene.selectedKey?.name,
      };
    }),
  );

  const { clients } = annotations;
  const slots = clientSlots(frame, area, clients);
  return (
    <>
      <CardLines {...{ frame, area, cards, clients }} hasQuorums={scene.quorums.length > 0} />
      <ul aria-label="Current request" className="pointer-events-none absolute inset-0 empty:hidden">
        {clients.map((client, i) => {
          const placed = { client, area, slot: slots[i] ?? area.first };
          if (area.kind === 'pair') return <ContextCard key={client.name} {...placed} view={view} />;
          return <ClientCard key={client.name} {...placed} isPlain={hidden.includes('quorum')} />;
        })}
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

function useViewAtStepStart(isNeeded: boolean): ClusterView | undefined {
  const { trace } = useLab();
  const from = useScreen(({ guide }) => guide?.story.steps[guide.step]?.from);
  const count = isNeeded && from !== undefined ? trace.indexAfter(from) : undefined;
  return useMemo(() => (count === undefined ? undefined : trace.copyAtIndex(count)), [trace, count]);
}

/** Shortens all cards' values to the same length, so that equal values look equal and different ones do not. */
function fittingValues(
  view: ClusterView,
  before: ClusterView | undefined,
  area: CardArea,
  scene: RingScene,
  hidden: readonly DiagramPart[],
) {
  const { selectedKey, slots, hidesUserText } = scene;
  const width = area.first.width / area.scale;
  const room = area.kind === 'rows' ? Math.min(0.72 * width, Math.max(130, width - 180)) : width - 22;
  const naming = hidesUserText ? 'version' : hidden.includes('status') ? 'value only' : 'value';
  const isShown = ({ status }: CardValue) => !hidden.includes(status === 'hint' ? 'hint' : 'replica');
  let values = new Map<NodeId, readonly CardValue[]>();
  if (selectedKey === undefined) return values;
  const { name, replicas } = selectedKey;
  const formerOf = (node: NodeId) => [
    ...(area.kind === 'pair' ? lostValues(view, name, node) : []),
    ...(before === undefined ? [] : valuesGoneSince(before, view, name, node)),
  ];
  const style = {
    // A lesson's client may request another key than the cards show.
    namesKey: scene.timed !== undefined && scene.timed.key !== name && scene.controls === 'none',
    hasStamps: area.kind === 'pair',
    marksConflicts: scene.highlights.includes('divergence'),
  };

  for (let characters = Math.floor(room / 7); characters >= 8; characters -= 3) {
    const options = { lines: Math.max(1, area.lines), characters, naming, ...style } as const;
    const valuesOf = (node: NodeId) =>
      cardValues(view, name, node, replicas.home.includes(node), options, formerOf(node));
    // A card with one line prefers its replica's value, and names its hint in the heading.
    values = new Map([...slots.keys()].map((node) => [node, valuesOf(node).filter(isShown).slice(0, options.lines)]));
    if (area.kind === 'pair' || [...values.values()].flat().every((value) => valueWidth(value) <= room)) break;
  }
  return values;
}

interface CardLinesProps extends Pick<RingCardsProps, 'frame' | 'area'>, Pick<Annotations, 'clients'> {
  readonly cards: readonly NodeCardContent[];
  /** Gives a get's arrow the colour of the read quorum. */
  readonly hasQuorums: boolean;
}

const CardLines = memo(function CardLines({ frame, area, cards, clients, hasQuorums }: CardLinesProps) {
  const { layout, points } = frame;
  const isRows = area.kind === 'rows';
  return (
    <svg aria-hidden width={layout.width} height={layout.height} fill="none" className="absolute inset-0 -z-1">
      {(isRows ? [] : cards).map(({ node, slot, colour }) => {
        const from = anchorOf(frame, area, slot);
        const to = points.get(node);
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
      {requestArrows(frame, clients).map(({ client: { name, isRead }, path, via, end }) => {
        const colour = hasQuorums && isRead ? QUORUM_COLOURS.read : 'var(--accent)';
        const degrees = (Math.atan2(end.y - via.y, end.x - via.x) * 180) / Math.PI;
        return (
          <g key={name} data-request-arrow={name} data-part="request" stroke={colour} strokeWidth="1.8">
            <path d={path} />
            <path d="M-2 0l-8 -4v8Z" fill={colour} transform={`translate(${end.x} ${end.y}) rotate(${degrees})`} />
          </g>
        );
      })}
    </svg>
  );
});

const GLIDES = 'ease-in-out motion-safe:transition-[d] motion-safe:duration-700';
