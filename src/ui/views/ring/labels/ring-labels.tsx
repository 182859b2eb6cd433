// The few labels on the ring: the selected key, tokens, changed ranges, quorums, partition sides and datacenters. Each
// takes the first free position near its subject, and is left out if there is none.

import { mean } from 'd3';
import { memo, useContext } from 'react';
import type { DiagramPart } from '../../../../course/parts';
import { shortKey } from '../../../../trace/text/short-value';
import type { Size } from '../../../browser/use-size';
import { useLab } from '../../../context/lab-context';
import { nodeTextColour } from '../../../format/node-colours';
import { tokensToLabel } from '../band/token-marks';
import { pointOnCurve, requestArrows } from '../cards/card-routes';
import { HANDLE_PX } from '../controls/token-handle';
import { BADGE_RADIUS } from '../geometry/key-marks';
import { tokenLabel } from '../geometry/key-walk';
import { type Box, boxAround, boxesNear, boxesNearBand, centreOf, firstFreeBox } from '../geometry/label-placement';
import { isInsidePolygon } from '../geometry/link-hits';
import { regionsOf } from '../geometry/region-geometry';
import { angleOf, type Point, pointAtAngle, type Token } from '../geometry/ring-geometry';
import { CENTRED, LABEL_FONT_PX, textWidth, truncateToWidth } from '../geometry/text-fit';
import { QUORUM_COLOURS } from '../nodes/node-regions';
import { type Annotations, describeAnnotations } from '../scene/annotations';
import { linkLabelBox } from '../scene/link-lines';
import { MovableTokenContext } from '../scene/movable-token';
import { availabilityLabel, type SideSummary } from '../scene/side-summary';
import type { RingFrame, RingScene } from '../scene/use-ring-scene';
import { useStableValue } from '../scene/use-stable-value';
import { changedRanges } from './changed-ranges';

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
  readonly within?: readonly Point[] | undefined;
  readonly angle?: number | undefined;
  /** The name of the partition side whose availability it gives. */
  readonly side?: string | undefined;
}

interface RingLabelsProps {
  readonly frame: RingFrame;
  readonly scene: RingScene;
  readonly annotations: Annotations;
  readonly hidden: readonly DiagramPart[];
  readonly isLesson: boolean;
  /** False if the ring is one of several that a lesson compares. */
  readonly isAlone: boolean;
  readonly scale: number;
}

const LINE_PX = 15;
/** Where a label may stand, in order of preference: near its point, beside the band, or further along the band. */
const ZONES = ['point', 'band', 'far'] as const;

export function RingLabels(props: RingLabelsProps) {
  const { frame, scene, annotations, hidden, isLesson, scale } = props;
  const keys = useLab().trace.latest().versions.keys();
  const tokens = tokensToLabel(frame);
  const ranges = isLesson || !frame.hasBand ? [] : changedRanges(frame, scene.joined);
  const all = [
    ...keyLabel(props, keys),
    ...groupLabels(frame, annotations.summaries, hidden),
    ...tokenLabels(frame, scale),
    ...ranges.map(({ angle, text }) => ({ part: 'range', forms: [[{ text }]], angle })),
    ...quorumLabels(frame, scene, hidden.includes('quorum')),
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
  const arrows = scene.quorums.length > 0 ? arrowBoxes(frame, annotations) : [];
  const occupied = useStableValue([...occupiedBoxes(frame, scene), ...handles, ...arrows]);
  return <LabelLayer {...{ frame, labels, occupied, description, scale }} />;
}

const ARROW_BOXES = { count: 24, sizePx: 10 };

/** Covers the requests' arrows. A quorum's name on an arrow would seem to label that request. */
function arrowBoxes(frame: RingFrame, { clients }: Annotations): readonly Box[] {
  const { count, sizePx } = ARROW_BOXES;
  return requestArrows(frame, clients).flatMap(({ from, via, end }) =>
    Array.from({ length: count }, (_, i) => boxAround(pointOnCurve(from, via, end, i / count), sizePx, sizePx)),
  );
}

/** Returns the areas that labels must not cover: cards, the selected key's marks, cut markers and link labels. */
function occupiedBoxes({ cards }: RingFrame, { selectedKey, links, slots }: RingScene): readonly Box[] {
  const marks = selectedKey?.marks;
  const spots = [
    ...(marks?.badges.map(({ at }) => at) ?? []),
    ...links.filter(({ cut, crossesPartition }) => cut !== 'no' && !crossesPartition).map(({ mark }) => mark),
  ];
  return [
    ...[cards?.corners ?? [], cards?.clientSlots ?? [], [...slots.values()]].flat().filter(({ width }) => width > 0),
    ...(marks === undefined ? [] : [boxAround(marks.dot, 12, 12)]),
    ...spots.map((at) => boxAround(at, 2 * BADGE_RADIUS + 2, 2 * BADGE_RADIUS + 2)),
    ...links.flatMap(({ label, labelAt }) => (label === undefined ? [] : [linkLabelBox(labelAt, label)])),
  ];
}

interface LabelLayerProps extends Pick<RingLabelsProps, 'frame' | 'scale'> {
  readonly labels: readonly Label[];
  readonly occupied: readonly Box[];
  readonly description: string;
}

const LabelLayer = memo(function LabelLayer({ frame, labels, occupied, description, scale }: LabelLayerProps) {
  const { layout, points } = frame;
  const boxes = [...occupied];
  // At the 'dot' size, the nodes' names stand outside their circles.
  const radius = layout.nodeRadius + (layout.size === 'dot' ? 26 : 4);
  const discs = [...points.values()].map((centre) => ({ centre, radius }));
  const obstacles = { boxes, discs, band: frame.hasBand ? layout : undefined };

  const place = ({ near, within, angle }: Label, size: Size, zone: (typeof ZONES)[number]) => {
    if (zone !== 'point')
      return angle === undefined
        ? undefined
        : firstFreeBox(boxesNearBand(layout, angle, size, zone === 'far'), obstacles, layout);
    const isAllowed = ({ x, y, width, height }: Box) =>
      within === undefined ||
      [x - 6, x + width + 6].every((left) =>
        [y - 6, y + height + 6].every((top) => isInsidePolygon({ x: left, y: top }, within)),
      );
    return near && firstFreeBox(boxesNear(near, size, layout.inner).filter(isAllowed), obstacles, layout);
  };

  const draw = (label: Label) => {
    for (const zone of ZONES)
      for (const lines of label.forms) {
        const width = Math.max(...lines.map(({ text, weight = 600 }) => textWidth(text, weight))) + 4;
        const box = place(label, { width: width * scale, height: lines.length * LINE_PX * scale }, zone);
        if (box === undefined) continue;
        boxes.push(box);
        return (
          <g key={`${box.x} ${box.y}`} data-part={label.part} data-side={label.side}>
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
      {drawn}
    </svg>
  );
});

/** Names the selected key beside its dot or, if a lesson hides the band, in the top left corner. */
function keyLabel(
  { frame, scene, hidden, isLesson, isAlone, scale }: RingLabelsProps,
  keys: Iterable<string>,
): Label[] {
  const { selectedKey } = scene;
  if (selectedKey === undefined || !selectedKey.isNamed || frame.cards?.kind === 'pair') return [];
  const others = selectedKey.name.length > 10 ? [...keys] : [];
  const names = [...new Set([24, 16, 10].map((length) => shortKey(selectedKey.name, others, length).text))];
  if (selectedKey.marks === undefined) {
    const title = hidden.includes('quorum') ? 'Key' : 'Replicas of';
    const texts = [`${title} “${names[0]}”`, `“${names.at(-1)}”`];
    const near = { x: 14 + (textWidth(texts[0] ?? '', 600) * scale) / 2, y: 18 * scale };
    return isAlone && !frame.hasBand ? [{ part: 'key', forms: texts.map((text) => [{ text }]), near }] : [];
  }
  const hash =
    (isLesson || frame.ring.tokenRange !== undefined) && selectedKey.token !== ''
      ? [{ text: selectedKey.token, fill: 'var(--ink-2)', weight: 400 }]
      : [];
  const forms = [...names.map((text) => [{ text }, ...hash]), ...names.map((text) => [{ text }])];
  return [{ part: 'key', forms, angle: selectedKey.marks.angle }];
}

const AVAILABILITY_MARKS = { hidden: '?', yes: '✓', no: '✕', maybe: '?' };
const AVAILABILITY_COLOURS = { hidden: 'var(--ink-2)', yes: 'var(--ink-2)', no: 'var(--bad)', maybe: 'var(--warn)' };

function availabilityLines(summary: SideSummary | undefined, isShort: boolean): readonly Line[] {
  if (summary === undefined) return [];
  return (['read', 'write'] as const).map((op) => ({
    text: isShort ? `${op} ${AVAILABILITY_MARKS[summary[op]]}` : availabilityLabel(op, summary),
    fill: AVAILABILITY_COLOURS[summary[op]],
    weight: 500,
  }));
}

/** Names each datacenter, or each side of a partition with whether it can read and write. */
function groupLabels(frame: RingFrame, summaries: readonly SideSummary[], hidden: readonly DiagramPart[]): Label[] {
  const { layout, angles, groups, sides, isAtTokens } = frame;
  const regions = regionsOf(layout, angles, groups, isAtTokens);
  return regions.flatMap(({ group, labelAt, outline }, i) => {
    const isFirst = regions[i - 1]?.group !== group;
    const summary = isFirst ? summaries[groups.indexOf(group)] : undefined;
    const availability = availabilityLines(summary, false);
    const marks = availabilityLines(summary, true);
    const names = sides.length === 0 ? [`Datacenter ${group.name}`, group.name, group.shortName] : [group.name];
    const titles = hidden.includes('side-name') ? [[]] : names.map((text) => [{ text, weight: 700 }]);
    const forms = [...titles.map((title) => [...title, ...availability]), availability, marks].filter(
      (lines) => lines.length > 0,
    );
    return {
      part: 'side',
      forms,
      near: labelAt,
      within: outline,
      angle: Math.atan2(labelAt.x - layout.centre.x, layout.centre.y - labelAt.y),
      side: sides.length > 0 && isFirst && !hidden.includes('sides') ? group.name : undefined,
    };
  });
}

const tokenName = ({ ring }: RingFrame, { node, token }: Token): string =>
  ring.tokenRange === undefined ? node : `${node} at ${tokenLabel(ring, token)}`;

function tokenLabels(frame: RingFrame, scale: number): Label[] {
  const { isAtTokens, indexOf, layout, ring } = frame;
  const labels = tokensToLabel(frame).map(({ token, node }): Label => {
    const name = truncateToWidth(node, 80);
    const number = tokenLabel(ring, token);
    const named = isAtTokens ? [[`${name}’s token`], [`${name}’s`, 'token'], [name]] : [[name]];
    const forms = ring.tokenRange === undefined ? named : [[`${name} at ${number}`], [name, `at ${number}`], [number]];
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

const quorumLabels = ({ points }: RingFrame, { quorums }: RingScene, isPlain: boolean): Label[] =>
  quorums.map(({ op, nodes }) => {
    const spots = nodes.flatMap((node) => points.get(node) ?? []);
    const text = isPlain ? { read: 'read', write: 'written' }[op] : `${op} quorum`;
    return {
      part: 'quorum-name',
      forms: [[{ text, fill: QUORUM_COLOURS[op] }]],
      near: { x: mean(spots, (at) => at.x) ?? 0, y: mean(spots, (at) => at.y) ?? 0 },
    };
  });
