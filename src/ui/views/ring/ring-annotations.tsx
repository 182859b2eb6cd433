// The label layer above the ring: replicas, tokens, side names and cards, stored hints and clients. Renders only when
// its content changes.
import { mean } from 'd3';
import { memo } from 'react';
import type { NodeId } from '../../../base/ids';
import type { ClusterView } from '../../../trace/views/views';
import type { Size } from '../../browser/use-size';
import { useLab } from '../../context/lab-context';
import { nodeTextColour } from '../../format/node-colours';
import { shownBeside, useShownLesson } from '../../state/lesson-player';
import { useTeaching } from '../../state/teaching';
import { AnnotationPlacer, type CalloutStyle } from './annotation-placer';
import { type Annotations, annotationsOf, describeAnnotations, withoutUserText } from './annotations';
import { ClientLabel, clientSize } from './client-label';
import { HintLabel, hintText } from './hint-label';
import { BADGE_RADIUS } from './key-label';
import { type Box, boxAround, centreOf } from './label-placement';
import { linkLabelBox } from './link-lines';
import { QUORUM_COLOURS } from './node-regions';
import type { Quorum } from './node-status';
import { type Region, regionsOf } from './region-geometry';
import type { ReplicaLabel } from './replica-labels';
import { ReplicaPill } from './replica-pill';
import { angleOf, between, polar, TURN } from './ring-geometry';
import { SideCard } from './side-card';
import { fitText, LABEL_FONT_PX, textWidth } from './text-fit';
import { fewTokens } from './token-marks';
import type { RingFrame, RingScene } from './use-ring-scene';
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
/** With more holders, labels would hide the ring. */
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
  const annotations = useStableValue(hidesText ? withoutUserText(all) : all);
  const occupied = useStableValue(occupiedBoxes(scene));
  const replicas = useStableValue(scene.selectedKey?.replicas.labels ?? []);
  const quorums = useStableValue(scene.quorums);
  // Without the band, nothing else names the selected key.
  const isAlone = lesson !== undefined && shownBeside(lesson).length === 0;
  const caption = isAlone && !frame.hasBand && !frame.isCompact ? scene.selectedKey?.name : undefined;
  return (
    <LabelLayer
      {...{ frame, annotations, replicas, quorums, caption, occupied, scale }}
      isLesson={lesson !== undefined}
    />
  );
}

/** Whether this lesson step or the next has an unanswered question, which a predicted outcome could give away. */
function useIsQuestionPending(): boolean {
  const lesson = useShownLesson();
  if (lesson === undefined) return false;
  const { step, story, answers } = lesson;
  const isUnanswered = (index: number) => story.steps[index]?.ask !== undefined && !answers.has(index);
  return lesson.phase === 'asking' || isUnanswered(step + 1);
}

/** The marks of the selected key and of individual links, which labels must not cover. */
function occupiedBoxes({ selectedKey, links }: RingScene): readonly Box[] {
  const marks = selectedKey?.marks;
  const spots = [
    ...(marks === undefined ? [] : [marks.dot, ...marks.badges.map(({ at }) => at)]),
    ...links.filter(({ cut, crossesPartition }) => cut !== 'no' && !crossesPartition).map(({ mark }) => mark),
  ];
  const onChangedLinks = links.flatMap(({ label, a, b }) =>
    label === undefined ? [] : [0.25, 0.75].map((along) => between(a, b, along)),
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
  const tokens = isCompact ? [] : fewTokens(frame);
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
  const scaled = (width: number, height: number) => ({ width: width * scale, height: height * scale });
  const colourOf = (node: NodeId) => nodeTextColour(frame.indexOf(node));
  /** Draws the first of `texts` for which `place` finds room. */
  const label = (
    key: string,
    part: string,
    texts: readonly string[],
    fill: string,
    place: (size: Size) => Box | undefined,
  ) => {
    for (const text of texts) {
      const box = place(scaled(textWidth(text, 600), LABEL_FONT_PX));
      if (box === undefined) continue;
      return (
        <text
          key={key}
          {...centreOf(box)}
          {...CENTRED}
          data-part={part}
          fontSize={LABEL_FONT_PX * scale}
          fontWeight="600"
          fill={fill}
        >
          {text}
        </text>
      );
    }
    return null;
  };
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
      {caption !== undefined &&
        label('caption', 'key', [`Replicas of “${caption}”`, `“${fitText(caption, 90)}”`], 'var(--ink)', (size) =>
          placer.claim({ x: 14 * scale, y: 9 * scale, ...size }),
        )}
      {replicas.slice(0, MAX_REPLICA_LABELS).map((replica) => {
        const placed = placeReplica(placer, frame, replica, scale);
        return placed && <ReplicaPill key={replica.node} replica={replica} {...placed} scale={scale} />;
      })}
      {tokens.map(({ token, node }) => {
        const name = fitText(node, 80);
        const texts = frame.isAtTokens ? [`${name}’s token`, name] : [name];
        return label(`${token}`, 'token', texts, colourOf(node), (size) => placer.atBand(angleOf(token), size));
      })}
      {frame.isAtTokens &&
        tokens.length > 0 &&
        label('wrap', 'wrap', ['hash wraps around', 'wraps'], 'var(--ink-2)', (size) =>
          placer.near(polar(layout.centre, layout.inner - 18 * scale, 0.16), size),
        )}
      {slots.map(({ node }, i) =>
        label(`slot ${i}`, 'remainder', [`hash mod ${slots.length} = ${i}`], colourOf(node), (size) =>
          frame.hasBand
            ? placer.atBand(((i + 0.5) * TURN) / slots.length, size)
            : placer.near(polar(points.get(node) ?? layout.centre, layout.nodeRadius + 10 * scale, TURN / 2), size),
        ),
      )}
      {quorums.map(({ op, nodes }) => {
        const spots = nodes.flatMap((node) => points.get(node) ?? []);
        const middle = { x: mean(spots, ({ x }) => x) ?? 0, y: mean(spots, ({ y }) => y) ?? 0 };
        return label(op, 'quorum-name', [`${op} quorum`], QUORUM_COLOURS[op], (size) =>
          placer.near(
            spots.length > 1 ? middle : polar(middle, 1.6 * layout.nodeRadius + size.width / 2, -TURN / 4),
            size,
          ),
        );
      })}
      {regions.map((region, i) => {
        const { group, border } = region;
        const name = placeName(placer, region, frame, scale);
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
        const size = scaled(textWidth(hintText(hint)) + 12, 18);
        const callout =
          isCompact || hints.length > MAX_HINT_LABELS ? undefined : placer.beside(hint.node, size, HINT_STYLE);
        return <HintLabel key={hint.node} frame={frame} hint={hint} callout={callout} scale={scale} />;
      })}
      {(isCramped ? [] : clients).map((client) => {
        const { width, height } = clientSize(client, isLesson);
        const callout = placer.beside(client.node, scaled(width, height), clientStyle);
        return callout && <ClientLabel key={client.name} client={client} callout={callout} scale={scale} />;
      })}
    </svg>
  );
});

function placeName(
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
    const box = (isOutside ? placer.atBand(outwards, size) : undefined) ?? placer.within(region, size);
    if (box !== undefined) return { text, box };
  }
  return undefined;
}

/** Prefers the node's rim. Elsewhere, a shorter text is better than none. */
function placeReplica(placer: AnnotationPlacer, frame: RingFrame, replica: ReplicaLabel, scale: number) {
  const { node, shortText } = replica;
  const preferred = frame.isCompact ? shortText : replica.text;
  const sizeOf = (text: string) => ({ width: (textWidth(text, 600) + 10) * scale, height: 17 * scale });
  const box = placer.onRim(node, sizeOf(preferred));
  if (box !== undefined) return { text: preferred, box, callout: undefined };
  const prefix = frame.layout.size === 'dot' && !frame.isCompact ? `${fitText(node, 60)}: ` : '';
  for (const text of [prefix + preferred, shortText]) {
    const callout = placer.beside(node, sizeOf(text), REPLICA_STYLE);
    if (callout !== undefined) return { text, box: callout.box, callout };
  }
  return undefined;
}
