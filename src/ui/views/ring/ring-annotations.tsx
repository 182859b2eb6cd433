// The label layer above the ring: replicas, tokens, partition sides' names and summary cards, stored hints and clients.
// Renders only when its content changes.
import { mean } from 'd3';
import { memo } from 'react';
import type { ClusterView } from '../../../trace/views/views';
import type { Size } from '../../browser/use-size';
import { useLab } from '../../context/lab-context';
import { nodeColour, nodeTextColour } from '../../format/node-colours';
import { countText } from '../../format/numbers';
import { useShownLesson, visibleComparisonRuns } from '../../state/lesson-player';
import { useTeaching } from '../../state/teaching';
import { AnnotationPlacer, type Callout, type CalloutStyle } from './annotation-placer';
import {
  type Annotations,
  annotationsOf,
  describeAnnotations,
  type HintAnnotation,
  withoutUserText,
} from './annotations';
import { ClientLabel, clientLabelSize } from './client-label';
import { BADGE_RADIUS } from './key-label';
import { type Box, boxAround, centreOf } from './label-placement';
import { linkLabelBox } from './link-lines';
import { QUORUM_COLOURS } from './node-regions';
import type { Quorum } from './node-status';
import { type Region, regionsOf } from './region-geometry';
import type { ReplicaLabel } from './replica-labels';
import { angleOf, interpolatePoint, pointAtAngle, type Token, TURN } from './ring-geometry';
import { SideCard } from './side-card';
import { LABEL_FONT_PX, textWidth, truncateToWidth } from './text-fit';
import { tokensToLabel } from './token-marks';
import { type RingFrame, type RingScene, useLessonStepScene } from './use-ring-scene';
import { useStableValue } from './use-stable-value';

interface RingAnnotationsProps {
  readonly frame: RingFrame;
  readonly scene: RingScene;
  readonly view: ClusterView;
  readonly scale: number;
}

const HINT_STYLE: CalloutStyle = { gaps: [8, 16, 28, 42], overBandCost: 16, insideRingCost: 0, otherSideCost: 200 };
const CLIENT_STYLE: CalloutStyle = {
  gaps: [18, 32, 48, 64, 80, 100, 125, 150, 180],
  overBandCost: 110,
  insideRingCost: 130,
  otherSideCost: 200,
};
/** If more nodes than this hold hints, the hints get no text labels, because those would hide the ring. */
const MAX_HINT_LABELS = 12;
const MAX_REPLICA_LABELS = 16;
const REPLICA_STYLE: CalloutStyle = {
  gaps: [6, 14, 26, 42, 60],
  overBandCost: 60,
  insideRingCost: 0,
  otherSideCost: 20,
};
const MAX_SLOT_LABELS = 12;
const NAME_FONT_PX = 14;
const CENTRED = { textAnchor: 'middle', dominantBaseline: 'central' } as const;

export function RingAnnotations({ frame, scene, view, scale }: RingAnnotationsProps) {
  const { config } = useLab();
  const hidesAvailability = useIsQuestionPending();
  const lesson = useShownLesson();
  const hidesText = useTeaching(({ hidesStudentText }) => hidesStudentText) && lesson === undefined;
  const all = annotationsOf(
    view,
    config,
    frame,
    scene.selectedKey?.name,
    hidesAvailability,
    lesson?.story.steps[lesson.step]?.from,
  );
  // Drop the labels that the lesson step hides first, so that the remaining labels can use their space.
  const hidden = useLessonStepScene()?.hide ?? [];
  const shown = {
    ...all,
    ...(hidden.includes('hint') && { hints: [] }),
    ...(hidden.includes('request') && { clients: [] }),
  };
  const annotations = useStableValue(hidesText ? withoutUserText(shown) : shown);
  const occupied = useStableValue(occupiedBoxes(scene));
  const replicas = useStableValue(hidden.includes('replica') ? [] : (scene.selectedKey?.replicas.labels ?? []));
  const quorums = useStableValue(scene.quorums);
  // The selected key's label is normally on the token band. If a lesson hides the band, name the key in a caption.
  const isAlone = lesson !== undefined && visibleComparisonRuns(lesson).length === 0;
  const caption = isAlone && !frame.hasBand && !frame.isCompact ? scene.selectedKey?.name : undefined;
  return (
    <LabelLayer
      {...{ frame, annotations, replicas, quorums, caption, occupied, scale }}
      isLesson={lesson !== undefined}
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
  readonly occupied: readonly Box[];
  readonly caption: string | undefined;
  readonly isLesson: boolean;
}

const LabelLayer = memo(function LabelLayer(props: LabelLayerProps) {
  const { frame, annotations, replicas, quorums, caption, occupied, isLesson, scale } = props;
  const { layout, points, groups, cards, isCompact } = frame;
  const { summaries, hints, clients } = annotations;
  const tokens = isCompact ? [] : tokensToLabel(frame);
  const isCramped = isCompact && frame.hasBand;
  const slots =
    isCramped || frame.ring.slotOf === undefined || frame.ring.tokens.length > MAX_SLOT_LABELS ? [] : frame.ring.tokens;
  const description = [
    caption === undefined ? '' : `Replicas of ${caption}.`,
    describeAnnotations(frame, annotations),
    ...replicas.map(({ node, text }) => `Replica ${node}: ${text}.`),
    ...quorums.map(({ op, nodes }) => `The ${op} quorum is ${nodes.join(', ')}.`),
    ...slots.map(({ node }, i) => `Remainder ${i} belongs to ${node}.`),
    tokens.length === 0 ? '' : `Tokens, clockwise: ${tokens.map(({ node }) => node).join(', ')}.`,
  ]
    .filter((part) => part !== '')
    .join(' ');
  if (description === '') return null;
  const regions = regionsOf(layout, frame.angles, groups, frame.isAtTokens);
  const placer = new AnnotationPlacer(layout, points, regions, [...occupied, ...cards.values()]);
  const scaledSize = (width: number, height: number) => ({ width: width * scale, height: height * scale });
  const draw = (label: TextLabel) => drawLabel(placer, label, scale);
  const clientStyle = frame.hasBand
    ? CLIENT_STYLE
    : { ...CLIENT_STYLE, gaps: CLIENT_STYLE.gaps.map((gap) => gap * scale), overBandCost: 0, insideRingCost: 20 };
  return (
    <svg
      role="img"
      aria-label={description}
      width={layout.width}
      height={layout.height}
      fontSize={LABEL_FONT_PX}
      fontWeight="500"
      fill="var(--ink)"
      className={`pointer-events-none absolute inset-0 ${isLesson ? 'z-1' : ''}`}
    >
      {caption !== undefined && draw(captionLabel(caption, scale))}
      {replicas.slice(0, MAX_REPLICA_LABELS).map((replica) => {
        const placed = placeReplicaLabel(placer, frame, replica, scale);
        return placed && <ReplicaPill key={replica.node} replica={replica} {...placed} scale={scale} />;
      })}
      {tokenLabels(frame, tokens, scale).map(draw)}
      {moduloSlotLabels(frame, slots, scale).map(draw)}
      {quorums.map((quorum) => draw(quorumLabel(frame, quorum)))}
      {regions.map((region, i) => {
        const { group, border } = region;
        const name = placeRegionName(placer, region, frame, scale);
        const card = regions[i - 1]?.group === group ? undefined : cards.get(group);
        return (
          <g key={`${border[1].x} ${border[1].y}`}>
            {name !== undefined && (
              <text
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
      {hints.map((hint) => {
        const size = scaledSize(textWidth(hintText(hint)) + 12, 18);
        const callout =
          isCompact || hints.length > MAX_HINT_LABELS ? undefined : placer.placeBesideNode(hint.node, size, HINT_STYLE);
        return <HintLabel key={hint.node} frame={frame} hint={hint} callout={callout} scale={scale} />;
      })}
      {(isCramped ? [] : clients).map((client) => {
        const { width, height } = clientLabelSize(client, isLesson);
        const callout = placer.placeBesideNode(client.node, scaledSize(width, height), clientStyle);
        return callout && <ClientLabel key={client.name} client={client} callout={callout} scale={scale} />;
      })}
    </svg>
  );
});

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

const captionLabel = (key: string, scale: number): TextLabel => ({
  part: 'key',
  texts: [`Replicas of “${key}”`, `“${truncateToWidth(key, 90)}”`],
  fill: 'var(--ink)',
  place: (placer, size) => placer.reserveIfFree({ x: 14 * scale, y: 9 * scale, ...size }),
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
function quorumLabel({ layout, points }: RingFrame, { op, nodes }: Quorum): TextLabel {
  const spots = nodes.flatMap((node) => points.get(node) ?? []);
  const [x = 0, y = 0] = [mean(spots, (at) => at.x), mean(spots, (at) => at.y)];
  return {
    part: 'quorum-name',
    id: op,
    texts: [`${op} quorum`],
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

/** Places a replica's label on the node's rim if possible, or else beside the node, shortened if necessary. */
function placeReplicaLabel(placer: AnnotationPlacer, frame: RingFrame, replica: ReplicaLabel, scale: number) {
  const { node, shortText } = replica;
  const preferred = frame.isCompact ? shortText : replica.text;
  const sizeOf = (text: string) => ({ width: (textWidth(text, 600) + 10) * scale, height: 17 * scale });
  const box = placer.placeOnRim(node, sizeOf(preferred));
  if (box !== undefined) return { text: preferred, box, callout: undefined };
  const prefix = frame.layout.size === 'dot' && !frame.isCompact ? `${truncateToWidth(node, 60)}: ` : '';
  for (const text of [prefix + preferred, shortText]) {
    const callout = placer.placeBesideNode(node, sizeOf(text), REPLICA_STYLE);
    if (callout !== undefined) return { text, box: callout.box, callout };
  }
  return undefined;
}

interface ReplicaPillProps {
  readonly replica: ReplicaLabel;
  readonly text: string;
  readonly box: Box;
  /** Set if the label is beside the node instead of on its rim. */
  readonly callout: Callout | undefined;
  readonly scale: number;
}

const REPLICA_COLOURS = { current: 'var(--ok)', sibling: 'var(--warn)', stale: 'var(--bad)', stored: 'var(--ink-2)' };

function ReplicaPill({ replica: { node, status }, text, box, callout, scale }: ReplicaPillProps) {
  const colour = REPLICA_COLOURS[status];
  return (
    <g data-replica={node} data-status={status} data-part={`replica ${status}`}>
      {callout !== undefined && (
        <path
          d={`M${callout.onNode.x} ${callout.onNode.y}L${callout.onBox.x} ${callout.onBox.y}`}
          stroke={colour}
          strokeWidth="2"
        />
      )}
      <rect {...box} rx={box.height / 2} fill={colour} />
      <text {...centreOf(box)} {...CENTRED} fontSize={LABEL_FONT_PX * scale} fontWeight="600" fill="var(--panel)">
        {text}
      </text>
    </g>
  );
}

interface HintLabelProps {
  readonly frame: RingFrame;
  readonly hint: HintAnnotation;
  /** The position of the text label. Undefined if there is room only for the hint's diamond symbol. */
  readonly callout: Callout | undefined;
  readonly scale: number;
}

function hintText({ owners, count, areKept }: HintAnnotation): string {
  const names =
    owners.length > 3 ? `${owners.length} nodes` : owners.map((owner) => truncateToWidth(owner, 60)).join(', ');
  return `${count === 1 ? 'hint' : countText(count, 'hint')} for ${names}${areKept ? ', kept past expiry' : ''}`;
}

/** The hints that one node holds: a diamond on the node and a label that names their intended owners. */
function HintLabel({ frame: { layout, points, indexOf }, hint, callout, scale }: HintLabelProps) {
  const [owner, ...others] = hint.owners;
  const colour = owner === undefined || others.length > 0 ? 'var(--ink-2)' : nodeColour(indexOf(owner));
  const { x, y } =
    callout?.onNode ??
    interpolatePoint(points.get(hint.node) ?? layout.centre, layout.centre, (layout.nodeRadius + 2) / layout.orbit);
  const reach = layout.size === 'full' ? 7.5 * scale : 5;
  return (
    <g data-hints={hint.node} data-part="hint">
      {callout !== undefined && (
        <>
          <path d={`M${x} ${y}L${callout.onBox.x} ${callout.onBox.y}`} stroke="var(--ink)" strokeWidth="2" />
          <rect {...callout.box} rx="5" fill="var(--ink)" />
          <text {...centreOf(callout.box)} {...CENTRED} fontSize={LABEL_FONT_PX * scale} fill="var(--stage)">
            {hintText(hint)}
          </text>
        </>
      )}
      <path
        d={`M${x} ${y - reach}L${x + reach} ${y}L${x} ${y + reach}L${x - reach} ${y}Z`}
        fill={colour}
        stroke="var(--ink)"
        strokeWidth="1.5"
        strokeLinejoin="round"
      />
    </g>
  );
}
