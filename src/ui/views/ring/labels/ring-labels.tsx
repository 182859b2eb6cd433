// The few labels in the picture: the selected key, tokens, changed ranges and quorums. Each
// takes the first free position near its subject, and is left out if there is none.

import { mean } from 'd3';
import { memo, useContext } from 'react';
import type { DiagramPart } from '../../../../course/parts';
import { shortKey } from '../../../../trace/text/short-value';
import type { Size } from '../../../browser/use-size';
import { useLab } from '../../../context/lab-context';
import { nodeTextColour } from '../../../format/node-colours';
import { tokensToLabel } from '../band/token-marks';
import { pointOnArrow, type RequestArrow } from '../cards/client-routes';
import type { Network } from '../cards/use-network';
import { HANDLE_PX } from '../controls/token-handle';
import { tokenLabel } from '../geometry/key-walk';
import { type Box, boxAround, boxesNear, boxesNearBand, centreOf, firstFreeBox } from '../geometry/label-placement';
import { angleOf, type Point, pointAtAngle, SMALL_RING_PX, type Token } from '../geometry/ring-geometry';
import { CENTRED, LABEL_FONT_PX, textWidth, truncateToWidth } from '../geometry/text-fit';
import { namesTokenOwners } from '../geometry/token-positions';
import { hasNodeColours, ringSizeIn } from '../layout/ring-mode';
import { QUORUM_COLOURS } from '../nodes/node-groups';
import { regionTextBoxes } from '../regions/region-labels';
import { type Annotations, describeAnnotations } from '../scene/annotations';
import { linkLabelBox } from '../scene/link-lines';
import { MovableTokenContext } from '../scene/movable-token';
import type { RingFrame } from '../scene/use-ring-frame';
import type { RingScene } from '../scene/use-ring-scene';
import { useStableValue } from '../scene/use-stable-value';
import { changedRanges } from './changed-ranges';
import { type PanelHeading, PanelHeadings, panelHeadings } from './panel-headings';

interface Line {
  readonly text: string;
  readonly fill?: string;
  readonly weight?: number;
}

interface Label {
  readonly part: string;
  /** Alternative lines in order of preference; the first that fit are drawn. */
  readonly forms: readonly (readonly Line[])[];
  /** The label stands near this point, or failing that beside the band at `angle`. */
  readonly near?: Point | undefined;
  readonly angle?: number | undefined;
}

interface RingLabelsProps {
  readonly frame: RingFrame;
  readonly scene: RingScene;
  readonly annotations: Annotations;
  readonly hidden: readonly DiagramPart[];
  readonly isLesson: boolean;
  /** False if the ring is one of several that a lesson compares. */
  readonly isAlone: boolean;
  readonly network: Network;
  readonly arrows: readonly RequestArrow[];
}

const LINE_PX = 15;
/** Where a label may stand, in order of preference: near its point, beside the band, or further along the band. */
const ZONES = ['point', 'band', 'far'] as const;

export function RingLabels(props: RingLabelsProps) {
  const { frame, scene, annotations, hidden, isLesson, network } = props;
  const keys = useLab().trace.latest().versions.keys();
  const tokens = tokensToLabel(frame);
  const ranges = isLesson || !hasNodeColours(frame.mode) ? [] : changedRanges(frame, scene.joined);
  const all = [
    ...keyLabel(props, keys),
    ...tokenLabels(frame),
    ...ranges.map(({ angle, text }) => ({ part: 'range', forms: [[{ text }]], angle })),
    ...quorumLabels(network, scene, hidden.includes('quorum')),
  ];
  const description = [
    scene.selectedKey?.isNamed ? `Key ${scene.selectedKey.name}.` : '',
    describeAnnotations(frame, annotations),
    ...scene.quorums.map(({ op, nodes }) => `The ${op} quorum is ${nodes.join(', ')}.`),
    ranges.length === 0 ? '' : `Ranges: ${[...new Set(ranges.map(({ text }) => text))].join(', ')}.`,
    tokens.length === 0 ? '' : `Tokens, clockwise: ${tokens.map((token) => tokenName(frame, token)).join(', ')}.`,
  ]
    .filter((part) => part !== '')
    .join(' ');
  const labels = useStableValue(all.filter(({ part }) => !frame.isCompact || part === 'quorum-name'));
  const movable = useContext(MovableTokenContext)?.node;
  const handles = tokens
    .filter(({ node }) => node === movable)
    .map(({ token }) =>
      boxAround(pointAtAngle(frame.layout.centre, frame.layout.outer, angleOf(token)), HANDLE_PX, HANDLE_PX),
    );
  const tags = props.arrows.flatMap(({ tag }) => tag ?? []);
  const arrows = [...tags, ...arrowBoxes(props.arrows)];
  const requests = isLesson || scene.quorums.length > 0 ? arrows : tags;
  const occupied = useStableValue([...occupiedBoxes(frame, scene, network), ...handles, ...requests]);
  const headings = useStableValue(
    panelHeadings(frame, frame.mode === 'regions' ? [] : network.panels, annotations.summaries, hidden, arrows),
  );
  return <LabelLayer {...{ frame, labels, headings, occupied, description }} />;
}

const ARROW_BOXES = { count: 48, sizePx: 6 };

/** Covers the requests' arrows. A name on an arrow would seem to label that request. */
function arrowBoxes(arrows: readonly RequestArrow[]): readonly Box[] {
  const { count, sizePx } = ARROW_BOXES;
  return arrows.flatMap((arrow) =>
    Array.from({ length: count }, (_, i) => boxAround(pointOnArrow(arrow, i / count), sizePx, sizePx)),
  );
}

const CUT_MARK_PX = 22;

/** Returns the areas that labels must not cover: cards, the selected key's marks, cut markers and link labels. */
function occupiedBoxes({ stage, scale }: RingFrame, { selectedKey }: RingScene, { nodes, links }: Network) {
  const cuts = links.filter(({ cut, crossesPartition }) => cut !== 'no' && !crossesPartition);

  return [
    ...stage.corners,
    ...stage.clientSlots,
    ...nodes.map(({ box }) => box),
    ...(selectedKey?.marks?.badges.map(({ box }) => box) ?? []),
    ...cuts.map(({ mark }) => boxAround(mark, CUT_MARK_PX, CUT_MARK_PX)),
    ...links.flatMap(({ label, labelAt }) =>
      label === undefined || labelAt === undefined ? [] : [linkLabelBox(labelAt, label, scale)],
    ),
  ];
}

interface LabelLayerProps {
  readonly frame: RingFrame;
  readonly labels: readonly Label[];
  readonly headings: readonly PanelHeading[];
  readonly occupied: readonly Box[];
  readonly description: string;
}

/** A label stays within this many px of its point. */
const REACH_PX = 200;

const LabelLayer = memo(function LabelLayer({ frame, labels, headings, occupied, description }: LabelLayerProps) {
  const { layout } = frame;
  const hasRing = ringSizeIn(frame.mode) !== 'none';
  const scale = hasRing && layout.outer < SMALL_RING_PX ? 1 : frame.scale;
  const phrases = headings.flatMap((heading) => heading.phrases);
  const boxes = [...occupied, ...regionTextBoxes(frame.fixed?.panels ?? []), ...phrases.map(({ box }) => box)];
  const obstacles = { boxes, band: hasRing ? layout : undefined };

  const place = ({ near, angle }: Label, size: Size, zone: (typeof ZONES)[number]) => {
    if (zone === 'point') return near && firstFreeBox(boxesNear(near, size, REACH_PX), obstacles, layout);
    return angle === undefined
      ? undefined
      : firstFreeBox(boxesNearBand(layout, angle, size, zone === 'far'), obstacles, layout);
  };

  const draw = (label: Label) => {
    for (const zone of ZONES)
      for (const lines of label.forms) {
        const width = Math.max(...lines.map(({ text, weight = 600 }) => textWidth(text, weight))) + 4;
        const box = place(label, { width: width * scale, height: lines.length * LINE_PX * scale }, zone);
        if (box === undefined) continue;
        boxes.push(box);
        return (
          <g key={`${box.x} ${box.y}`} data-part={label.part}>
            {lines.map(({ text, fill = 'var(--ink)', weight = 600 }, i) => (
              <text
                key={text}
                x={centreOf(box).x}
                y={box.y + (i + 0.5) * LINE_PX * scale}
                fill={fill}
                fontWeight={weight}
                {...CENTRED}
              >
                {text}
              </text>
            ))}
          </g>
        );
      }
    return null;
  };

  const drawn = labels.map(draw);
  return (
    <svg
      role="img"
      aria-label={description}
      aria-hidden={description === ''}
      width={layout.width}
      height={layout.height}
      fontSize={LABEL_FONT_PX * scale}
      className="pointer-events-none absolute inset-0"
      // The message canvas keeps its own labels off these boxes.
      data-keep-clear={JSON.stringify(boxes)}
    >
      <PanelHeadings headings={headings} />
      {drawn}
    </svg>
  );
});

/** Names the selected key beside its dot or, if a lesson hides the band, in the top left corner. */
function keyLabel({ frame, scene, hidden, isLesson, isAlone }: RingLabelsProps, keys: Iterable<string>): Label[] {
  const { selectedKey } = scene;
  if (selectedKey === undefined || !selectedKey.isNamed || frame.stage.shape === 'wide') return [];
  const others = selectedKey.name.length > 10 ? [...keys] : [];
  const names = [...new Set([24, 16, 10].map((length) => shortKey(selectedKey.name, others, length).text))];
  if (selectedKey.marks === undefined) {
    const title = hidden.includes('quorum') ? 'Key' : 'Replicas of';
    const texts = [`${title} “${names[0]}”`, `“${names.at(-1)}”`];
    const near = { x: 14 + (textWidth(texts[0] ?? '', 600) * frame.scale) / 2, y: 16 * frame.scale };
    return isAlone && (frame.mode === 'network' || (frame.mode === 'regions' && isLesson))
      ? [{ part: 'key', forms: texts.map((text) => [{ text }]), near }]
      : [];
  }
  const hash =
    (isLesson || frame.ring.tokenRange !== undefined) && selectedKey.token !== ''
      ? [{ text: selectedKey.token, fill: 'var(--ink-2)', weight: 400 }]
      : [];
  const forms = [...names.map((text) => [{ text }, ...hash]), ...names.map((text) => [{ text }])];
  return [{ part: 'key', forms, angle: selectedKey.marks.angle }];
}

const tokenName = ({ ring }: RingFrame, { node, token }: Token): string =>
  ring.tokenRange === undefined ? node : `${node} at ${tokenLabel(ring, token)}`;

function tokenLabels(frame: RingFrame): Label[] {
  const { indexOf, layout, ring, scale } = frame;
  const isAtTokens = frame.mode === 'tokens';
  const labels = tokensToLabel(frame).map(({ token, node }): Label => {
    const name = truncateToWidth(node, 80);
    const number = tokenLabel(ring, token);
    const named = isAtTokens ? [[`${name}’s token`], [`${name}’s`, 'token'], [name]] : [[name]];
    const numbered = namesTokenOwners(ring) ? [[`${name} at ${number}`], [name, `at ${number}`], [name]] : [[number]];
    const forms = ring.tokenRange === undefined ? named : numbered;
    const fill = nodeTextColour(indexOf(node));
    return { part: 'token', forms: forms.map((lines) => lines.map((text) => ({ text, fill }))), angle: angleOf(token) };
  });
  const wrap: Label = {
    part: 'wrap',
    forms: [[{ text: 'hash wraps around', fill: 'var(--ink-2)' }]],
    near: pointAtAngle(layout.centre, layout.inner - 18 * scale, 0.16),
  };
  return isAtTokens && labels.length > 0 ? [...labels, wrap] : labels;
}

const quorumLabels = ({ points }: Network, { quorums }: RingScene, isPlain: boolean): Label[] =>
  quorums.map(({ op, nodes }) => {
    const spots = nodes.flatMap((node) => points.get(node) ?? []);
    const text = isPlain ? { read: 'read', write: 'written' }[op] : `${op} quorum`;
    return {
      part: 'quorum-name',
      forms: [[{ text, fill: QUORUM_COLOURS[op] }]],
      near: { x: mean(spots, (at) => at.x) ?? 0, y: mean(spots, (at) => at.y) ?? 0 },
    };
  });
