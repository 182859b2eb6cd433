// The label layer above the ring: replicas, tokens, partition sides' names and summary cards, stored hints and clients.
// Renders only when its content changes.
import { mean } from 'd3';
import { memo } from 'react';
import type { ClusterView } from '../../../trace/views/views';
import type { Size } from '../../browser/use-size';
import { useLab } from '../../context/lab-context';
import { nodeTextColour } from '../../format/node-colours';
import { useShownLesson, visibleComparisonRuns } from '../../state/lesson-player';
import { useRequestSettings } from '../../state/request-quorum';
import { AnnotationPlacer, type CalloutStyle } from './annotation-placer';
import { type Annotations, annotationsOf, describeAnnotations, withoutUserText } from './annotations';
import { type ChangedRange, changedRanges, drawBandLegend } from './changed-ranges';
import { ClientLabel, clientLabelSizes } from './client-label';
import type { FixedLabels } from './draw-flows';
import { BADGE_RADIUS } from './key-label';
import { type Box, boxAround, centreOf } from './label-placement';
import { linkLabelBox } from './link-lines';
import { nodeButtonBoxes } from './node-buttons';
import { drawPills } from './node-pills';
import { QUORUM_COLOURS } from './node-regions';
import type { Quorum } from './node-status';
import { type Region, regionsOf } from './region-geometry';
import type { ReplicaLabel } from './replica-labels';
import { angleOf, interpolatePoint, pointAtAngle, type Token, TURN } from './ring-geometry';
import { SideCard } from './side-card';
import { CENTRED, LABEL_FONT_PX, textWidth, truncateToWidth } from './text-fit';
import { tokensToLabel } from './token-marks';
import { type RingFrame, type RingScene, useLessonStepScene } from './use-ring-scene';
import { useStableValue } from './use-stable-value';

interface RingAnnotationsProps {
  readonly frame: RingFrame;
  readonly scene: RingScene;
  readonly view: ClusterView;
  readonly scale: number;
}

const CLIENT_STYLE: CalloutStyle = {
  gaps: [18, 32, 48, 64, 80, 100, 125, 150, 180],
  overBandCost: 110,
  insideRingCost: 130,
  otherSideCost: 200,
};
const MAX_SLOT_LABELS = 12;
const NAME_FONT_PX = 14;

export function RingAnnotations({ frame, scene, view, scale }: RingAnnotationsProps) {
  const config = useRequestSettings(useLab().config);
  const hidesAvailability = useIsQuestionPending();
  const lesson = useShownLesson();
  // The clients' last requests would distract from the keys that a ring change moves.
  const isMovingKeys = (scene.transfers === 'keys' || scene.beat?.topic === 'ring') && scene.request === undefined;
  const hidden = [...(useLessonStepScene()?.hide ?? []), ...(isMovingKeys ? ['request'] : [])];
  const since = lesson?.story.steps[lesson.step]?.from;
  const narrated = lesson === undefined && scene.request?.request === scene.beat?.request ? scene.request : undefined;
  const shown = annotationsOf(view, config, frame, scene.selectedKey?.name, {
    hidesAvailability,
    since,
    hidden,
    narrated,
  });
  const annotations = useStableValue(scene.hidesUserText ? withoutUserText(shown) : shown);
  const occupied = useStableValue(occupiedBoxes(scene));
  const replicas = useStableValue(hidden.includes('replica') ? [] : (scene.selectedKey?.replicas.labels ?? []));
  const quorums = useStableValue(scene.quorums);
  // The selected key's label is normally on the token band. If a lesson hides the band, name the key in a caption.
  const isAlone = lesson !== undefined && visibleComparisonRuns(lesson).length === 0;
  const caption = isAlone && !frame.hasBand && !frame.isCompact ? scene.selectedKey?.name : undefined;
  const hasRangeLabels = lesson === undefined && frame.hasBand && !frame.isCompact;
  const ranges = useStableValue(hasRangeLabels ? changedRanges(frame, scene.joined) : []);
  return (
    <LabelLayer
      {...{ frame, annotations, replicas, quorums, ranges, caption, occupied, scale }}
      hasButtons={scene.hasNodeButtons}
      isPlain={hidden.includes('quorum')}
    />
  );
}

/** Whether the lesson is asking a question or is about to. A partition side's availability could reveal the answer. */
function useIsQuestionPending(): boolean {
  const lesson = useShownLesson();
  if (lesson === undefined) return false;
  const { step, story, answers } = lesson;
  const isUnanswered = (index: number) => story.steps[index]?.ask !== undefined && !answers.has(index);
  return lesson.phase === 'asking' || isUnanswered(step + 1);
}

/** Returns the areas that labels must not cover: the selected key's dot and badges, cut markers and link labels. */
function occupiedBoxes({ selectedKey, links }: RingScene): readonly Box[] {
  const marks = selectedKey?.marks;
  const spots = [
    ...(marks === undefined ? [] : [marks.dot, ...marks.badges.map(({ at }) => at)]),
    ...links.filter(({ cut, crossesPartition }) => cut !== 'no' && !crossesPartition).map(({ mark }) => mark),
  ];
  const onChangedLinks = links.flatMap(({ label, a, b }) =>
    label === undefined ? [] : [0.25, 0.75].map((along) => interpolatePoint(a, b, along)),
  );
  return [
    ...onChangedLinks.map((at) => boxAround(at, 8, 8)),
    ...spots.map((at) => boxAround(at, 2 * BADGE_RADIUS, 2 * BADGE_RADIUS)),
    ...(marks?.label === undefined ? [] : [marks.label.box]),
    ...links.flatMap(({ label, labelAt }) => (label === undefined ? [] : [linkLabelBox(labelAt, label)])),
  ];
}

interface LabelLayerProps extends Pick<RingAnnotationsProps, 'frame' | 'scale'> {
  readonly annotations: Annotations;
  readonly replicas: readonly ReplicaLabel[];
  readonly quorums: readonly Quorum[];
  readonly ranges: readonly ChangedRange[];
  readonly occupied: readonly Box[];
  readonly caption: string | undefined;
  readonly hasButtons: boolean;
  readonly isPlain: boolean;
}

const LabelLayer = memo(function LabelLayer(props: LabelLayerProps) {
  const { frame, annotations, replicas, quorums, ranges, caption, occupied, hasButtons, isPlain, scale } = props;
  const { layout, points, groups, cards, isCompact } = frame;
  const { summaries, hints, clients } = annotations;
  const tokens = isCompact ? [] : tokensToLabel(frame);
  const isCramped = isCompact && frame.hasBand;
  const slots =
    isCramped || frame.ring.slotOf === undefined || frame.ring.tokens.length > MAX_SLOT_LABELS ? [] : frame.ring.tokens;
  const description = [
    caption === undefined ? '' : `${isPlain ? 'Key' : 'Replicas of'} ${caption}.`,
    describeAnnotations(frame, annotations),
    ...replicas.map(({ node, text }) => `${isPlain ? 'On' : 'Replica'} ${node}: ${text}.`),
    ...quorums.map(({ op, nodes }) => `The ${op} quorum is ${nodes.join(', ')}.`),
    ranges.length === 0 ? '' : `Ranges: ${[...new Set(ranges.map(({ text }) => text))].join(', ')}.`,
    ...slots.map(({ node }, i) => `Remainder ${i} belongs to ${node}.`),
    tokens.length === 0 ? '' : `Tokens, clockwise: ${tokens.map(({ node }) => node).join(', ')}.`,
  ]
    .filter((part) => part !== '')
    .join(' ');
  if (description === '') return null;
  const regions = regionsOf(layout, frame.angles, groups, frame.isAtTokens);
  const buttons = hasButtons ? frame.nodes.flatMap((node) => nodeButtonBoxes(frame, node, scale)) : [];
  const placer = new AnnotationPlacer(layout, points, regions, [...occupied, ...cards.values()], buttons);
  const scaledSize = (width: number, height: number) => ({ width: width * scale, height: height * scale });
  const draw = (label: TextLabel) => drawLabel(placer, label, scale);
  const clientStyles = frame.hasBand ? [CLIENT_STYLE] : clientStylesWithoutBand(scale);
  const title = caption !== undefined && draw(captionLabel(caption, isPlain, scale));
  // The pills are placed first, to get the best positions, and drawn last, above the clients' arrows.
  const pills = drawPills(placer, frame, replicas, hints, scale);
  return (
    <svg
      role="img"
      aria-label={description}
      width={layout.width}
      height={layout.height}
      fontSize={LABEL_FONT_PX}
      fontWeight="500"
      fill="var(--ink)"
      className="pointer-events-none absolute inset-0"
    >
      {title}
      {ranges.length > 0 && drawBandLegend(placer, layout, frame.moves.length > 0, scale)}
      {ranges.map((range) => draw(rangeLabel(range)))}
      {tokenLabels(frame, tokens, scale).map(draw)}
      {moduloSlotLabels(frame, slots, scale).map(draw)}
      {quorums.map((quorum) => draw(quorumLabel(frame, quorum, isPlain)))}
      {regions.map((region, i) => {
        const { group, border } = region;
        const name = placeRegionName(placer, region, frame, scale);
        const card = regions[i - 1]?.group === group ? undefined : cards.get(group);
        return (
          <g key={`${border[1].x} ${border[1].y}`}>
            {name !== undefined && (
              <text
                data-part="side-name"
                {...centreOf(name.box)}
                {...CENTRED}
                fontSize={NAME_FONT_PX * scale}
                fontWeight="700"
                stroke={frame.sides.length === 0 ? 'var(--stage)' : 'none'}
                strokeWidth="4"
                paintOrder="stroke"
              >
                {name.text}
              </text>
            )}
            {card !== undefined && (
              <SideCard region={region} summary={summaries[groups.indexOf(group)]} box={card} scale={scale} />
            )}
          </g>
        );
      })}
      {(isCramped ? [] : clients).map((client) => {
        for (const style of clientStyles)
          for (const { width, height } of clientLabelSizes(client, isPlain)) {
            const callout = placer.placeBesideNode(client.node, scaledSize(width, height), style);
            if (callout !== undefined)
              return <ClientLabel key={client.name} {...{ client, callout, isPlain, scale }} />;
          }
        return null;
      })}
      {pills}
      {/* Last, because it lists every label above. The message canvas keeps its own labels off these boxes. */}
      <g
        data-keep-clear={JSON.stringify({
          texts: placer.placed,
          marks: [...occupied, ...cards.values(), ...buttons],
        } satisfies FixedLabels)}
      />
    </svg>
  );
});

/** In order of preference. A lesson's card shrinks before it moves to the other side of a partition. */
function clientStylesWithoutBand(scale: number): readonly CalloutStyle[] {
  const style = {
    ...CLIENT_STYLE,
    gaps: CLIENT_STYLE.gaps.map((gap) => gap * scale),
    overBandCost: 0,
    insideRingCost: 20,
    overLinkCost: 90 * scale,
  };
  return [{ ...style, otherSideCost: Number.POSITIVE_INFINITY }, style];
}

interface TextLabel {
  readonly part: string;
  readonly id?: string;
  /** Alternative texts in order of preference; the first that fits is drawn. */
  readonly texts: readonly string[];
  readonly fill: string;
  readonly place: (placer: AnnotationPlacer, size: Size) => Box | undefined;
}

function drawLabel(placer: AnnotationPlacer, { part, id = part, texts, fill, place }: TextLabel, scale: number) {
  const height = LABEL_FONT_PX * scale;
  for (const text of texts) {
    const box = place(placer, { width: textWidth(text, 600) * scale, height });
    if (box === undefined) continue;
    return (
      <text key={id} {...centreOf(box)} {...CENTRED} data-part={part} fontSize={height} fontWeight="600" fill={fill}>
        {text}
      </text>
    );
  }
  return null;
}

const captionLabel = (key: string, isPlain: boolean, scale: number): TextLabel => ({
  part: 'key',
  texts: [`${isPlain ? 'Key' : 'Replicas of'} “${key}”`, `“${truncateToWidth(key, 90)}”`],
  fill: 'var(--ink)',
  place: (placer, size) => placer.reserveIfFree({ x: 14 * scale, y: 9 * scale, ...size }),
});

const rangeLabel = ({ angle, text }: ChangedRange): TextLabel => ({
  part: 'range',
  id: `range ${angle}`,
  texts: [text],
  fill: 'var(--ink)',
  place: (placer, size) => placer.placeNearBand(angle, size),
});

function tokenLabels({ isAtTokens, indexOf, layout }: RingFrame, tokens: readonly Token[], scale: number) {
  const labels = tokens.map(({ token, node }): TextLabel => {
    const name = truncateToWidth(node, 80);
    return {
      part: 'token',
      id: String(token),
      texts: isAtTokens ? [`${name}’s token`, name] : [name],
      fill: nodeTextColour(indexOf(node)),
      place: (placer, size) => placer.placeNearBand(angleOf(token), size),
    };
  });
  const wrap: TextLabel = {
    part: 'wrap',
    texts: ['hash wraps around'],
    fill: 'var(--ink-2)',
    place: (placer, size) => placer.placeNear(pointAtAngle(layout.centre, layout.inner - 18 * scale, 0.16), size),
  };
  return isAtTokens && tokens.length > 0 ? [...labels, wrap] : labels;
}

/** For `modulo` placement, labels each node with its hash remainder, on the token band or else below the node. */
const moduloSlotLabels = ({ hasBand, indexOf, layout, points }: RingFrame, slots: readonly Token[], scale: number) =>
  slots.map(
    ({ node }, i): TextLabel => ({
      part: 'remainder',
      id: String(i),
      texts: [`hash mod ${slots.length} = ${i}`],
      fill: nodeTextColour(indexOf(node)),
      place: (placer, size) =>
        hasBand
          ? placer.placeNearBand(((i + 0.5) * TURN) / slots.length, size)
          : placer.placeNear(
              pointAtAngle(points.get(node) ?? layout.centre, layout.nodeRadius + 10 * scale, TURN / 2),
              size,
            ),
    }),
  );

/** Places a quorum's label between its nodes, or to the left of its only node. */
function quorumLabel({ layout, points }: RingFrame, { op, nodes }: Quorum, isPlain: boolean): TextLabel {
  const spots = nodes.flatMap((node) => points.get(node) ?? []);
  const [x = 0, y = 0] = [mean(spots, (at) => at.x), mean(spots, (at) => at.y)];
  return {
    part: 'quorum-name',
    id: op,
    texts: [isPlain ? { read: 'read', write: 'written' }[op] : `${op} quorum`],
    fill: QUORUM_COLOURS[op],
    place: (placer, size) =>
      placer.placeNear({ x: spots.length > 1 ? x : x - 1.6 * layout.nodeRadius - size.width / 2, y }, size),
  };
}

function placeRegionName(
  placer: AnnotationPlacer,
  region: Region,
  { sides, isCompact, hasBand, layout }: RingFrame,
  scale: number,
) {
  const height = NAME_FONT_PX * scale;
  const { name, shortName } = region.group;
  const isOutside = !hasBand && sides.length === 0;
  const outwards = Math.atan2(region.labelAt.x - layout.centre.x, layout.centre.y - region.labelAt.y);
  const texts = sides.length === 0 ? [`Datacenter ${name}`, name, shortName] : [name, shortName];
  for (const text of texts.slice(isCompact ? 1 : 0)) {
    const size = { width: (textWidth(text, 700) * height) / LABEL_FONT_PX, height };
    const box = (isOutside ? placer.placeNearBand(outwards, size) : undefined) ?? placer.placeInRegion(region, size);
    if (box !== undefined) return { text, box };
  }
  return undefined;
}
