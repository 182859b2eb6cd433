// Places all of the Overview's labels, as a pure function of what it shows.
import { mean, range } from 'd3';
import { countOf } from '#base/text/count-of.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import { nodeTextColour } from '#laboratory/format/node-colours.ts';
import { type Label, type PlacedLabel, placeLabels } from '../../picture/geometry/label';
import {
  alongBand,
  around,
  type Box,
  besideBand,
  boxAround,
  centreOf,
  diagramBounds,
  isBoxInside,
  labelPlacer,
} from '../../picture/geometry/label-placement';
import { type Segment, segmentsOf } from '../../picture/geometry/message-paths';
import { angleOf, distance, interpolatePoint, pointAtAngle } from '../../picture/geometry/ring-geometry';
import { LABEL_FONT_PX } from '../../picture/geometry/text-fit';
import { namesTokenOwners } from '../../picture/geometry/token-positions';
import { tokenLabel } from '../../picture/geometry/token-text';
import type { Network } from '../cards/use-network';
import type { Dock } from '../clients/use-docks';
import { hasNodeColours, hasRing, hasShrinkButton, tokensToLabel } from '../layout/network-mode';
import { shrinkButtonBox } from '../layout/stage-layout';
import type { TransferArrow } from '../messages/transfer-lines';
import { QUORUM_COLOURS } from '../nodes/node-groups';
import { regionTextBoxes } from '../regions/region-labels';
import { LINK_SPOTS } from '../scene/link-lines';
import { HANDLE_PX } from '../scene/movable-token';
import { ringFontPx } from '../scene/selected-key';
import type { SideSummary } from '../scene/side-summary';
import type { NetworkScene } from '../scene/use-network-scene';
import { changedRanges } from './changed-ranges';
import { type KeyLabelContext, keyLabels } from './key-labels';
import type { PanelHeading } from './panel-headings';
import type { SideLabel } from './side-labels';

export interface LabelContext extends KeyLabelContext {
  readonly scene: Pick<NetworkScene, 'selectedKey' | 'quorums' | 'joined' | 'shows'>;
  readonly network: Pick<Network, 'points' | 'links' | 'panels'> & {
    readonly partition?: Network['partition'];
    readonly nodes: readonly { readonly box: Box }[];
  };
  readonly summaries: readonly SideSummary[];
  readonly headings: readonly PanelHeading[];
  readonly sideLabels: readonly SideLabel[];
  readonly docks: readonly Pick<Dock, 'box'>[];
  /** The marks of the key's walk. */
  readonly walkBoxes: readonly Box[];
  readonly transfers: readonly TransferArrow[];
  readonly dotLabels?: readonly Label[];
  /** The node whose token has a handle. */
  readonly movable: string | undefined;
}

export interface NetworkLabels {
  readonly headings: readonly PanelHeading[];
  readonly sideLabels: readonly SideLabel[];
  readonly labels: readonly PlacedLabel[];
  /** Everything that the messages' labels must keep clear of. */
  readonly taken: readonly Box[];
}

const CUT_MARK_PX = 22;
const MAX_NAME_CHARACTERS = 12;

export function layOutLabels(context: LabelContext): NetworkLabels {
  const { frame, headings, sideLabels, docks } = context;
  const occupied = [...occupiedBoxes(context), ...[...docks, ...headings, ...sideLabels].map(({ box }) => box)];
  const place = labelPlacer(diagramBounds(frame.layout), occupied, hasRing(frame.mode) ? frame.layout : undefined);

  const onRing = frame.isCompact
    ? []
    : [...keyLabels(context), ...tokenLabels(context), ...rangeLabels(context), ...(context.dotLabels ?? [])];
  const labels = placeLabels(
    [...linkLabels(context), ...onRing, ...quorumLabels(context), ...lineLabels(context)],
    place,
  );
  return { headings, sideLabels, labels, taken: [...occupied, ...labels.map(({ box }) => box)] };
}

function occupiedBoxes({ frame, network, walkBoxes, transfers, movable }: LabelContext): readonly Box[] {
  const { stage, layout } = frame;
  const cuts = network.links.filter(({ cut, crossesPartition }) => cut !== 'no' && !crossesPartition);
  const handles = tokensToLabel(frame).filter(({ node }) => node === movable);

  return [
    ...stage.corners,
    ...stage.clientSlots,
    ...(hasShrinkButton(frame) ? [shrinkButtonBox(stage)] : []),
    ...network.nodes.map(({ box }) => box),
    ...walkBoxes,
    ...cuts.map(({ mark }) => boxAround(mark, CUT_MARK_PX, CUT_MARK_PX)),
    ...transfers.map(({ b }) => boxAround(b, LABEL_FONT_PX, LABEL_FONT_PX)),
    ...handles.map(({ token }) =>
      boxAround(pointAtAngle(layout.centre, layout.outer, angleOf(token)), HANDLE_PX, HANDLE_PX),
    ),
    ...regionTextBoxes(frame.fixed?.panels ?? []),
  ];
}

/** The places at these distances from a line, in px, or on it for 0. */
const besideLine =
  ({ a, b }: Segment, gaps: readonly number[]): Label['zones'][number] =>
  ({ width, height }) => {
    const length = distance(a, b) || 1;
    const across = { x: (a.y - b.y) / length, y: (b.x - a.x) / length };
    const half = (Math.abs(across.x) * width + Math.abs(across.y) * height) / 2;

    return gaps.flatMap((gap) =>
      LINK_SPOTS.map((fraction) => {
        const { x, y } = interpolatePoint(a, b, fraction);
        const away = gap + Math.sign(gap) * half;
        return boxAround({ x: x + across.x * away, y: y + across.y * away }, width, height);
      }),
    );
  };

/** A changed link's settings stand beside it, which leaves the line to the messages. A transfer's size is on its arrow. */
function linkLabels({ frame, network, transfers }: LabelContext): Label[] {
  const look = { fontPx: LABEL_FONT_PX * frame.scale, frame: { fill: 'var(--stage)', stroke: 'var(--line)' } };
  const settings = network.links.flatMap(({ label: text, id, a, b }) => {
    if (text === undefined) return [];

    const zones = [besideLine({ a, b }, [-5, 5, -20, 20, -40, 40, -64, 64])];
    const subject = interpolatePoint(a, b, 0.5);
    return {
      ...look,
      forms: [[{ text, fill: 'var(--ink-2)', weight: 500 }]],
      zones,
      subject,
      data: { 'data-link-label': id },
    };
  });
  const sizes = transfers.map((arrow) => ({
    ...look,
    forms: [[{ text: countOf(arrow.keys, 'key'), isProse: true }]],
    zones: [besideLine(arrow, [0, -8, 8])],
  }));
  return [...settings, ...sizes];
}

const LINE_LABEL_STEP_PX = 12;

/** Names the line of a partition, as far as possible from its middle, where the messages are lost. */
function lineLabels({ frame, network: { partition }, setting }: LabelContext): Label[] {
  if (partition === undefined || frame.isCompact || setting === 'lesson') return [];

  const middle = centreOf(partition.area);
  const spots = partition.lines
    .flatMap(segmentsOf)
    .flatMap(({ a, b }) =>
      range(0, 1, LINE_LABEL_STEP_PX / (distance(a, b) || 1)).map((share) => interpolatePoint(a, b, share)),
    )
    .sort((a, b) => distance(b, middle) - distance(a, middle));
  const onLine: Label['zones'][number] = ({ width, height }) =>
    spots.map((at) => boxAround(at, width, height)).filter((box) => isBoxInside(box, partition.area));

  const frameLook = { fill: 'var(--stage)', stroke: 'var(--bad)' };
  const forms = [[{ text: 'Partition', fill: 'var(--bad)', isProse: true }]];
  return [{ fontPx: LABEL_FONT_PX * frame.scale, frame: frameLook, forms, zones: [onLine] }];
}

export const shownTokens = ({ frame, scene }: Pick<LabelContext, 'frame' | 'scene'>) =>
  tokensToLabel(frame).filter(({ node }) => scene.shows.token(node));

export const isSkipped = ({ selectedKey }: LabelContext['scene'], token: bigint): boolean =>
  selectedKey?.walk?.steps.some((step) => step.token === token && step.kind === 'skipped') === true;

function tokenLabels({ frame, scene }: LabelContext): Label[] {
  const { indexOf, layout, ring, scale } = frame;
  const fontPx = ringFontPx(frame);
  const isAtTokens = frame.mode === 'tokens';
  const labels = shownTokens({ frame, scene }).map(({ token, node }): Label => {
    const name = truncateMiddle(node, MAX_NAME_CHARACTERS);
    const number = tokenLabel(ring, token);
    const named = isAtTokens ? [[`${name}’s token`], [`${name}’s`, 'token'], [name]] : [[name]];
    const numbered = namesTokenOwners(ring) ? [[`${name} at ${number}`], [name, `at ${number}`], [name]] : [[number]];
    const fill = nodeTextColour(indexOf(node));
    const note = isSkipped(scene, token) ? [{ text: 'skipped', isProse: true, fill: 'var(--ink-2)' }] : [];
    const forms = (ring.tokenRange === undefined ? named : numbered).map((lines) => [
      ...lines.map((text) => ({ text, fill })),
      ...note,
    ]);
    // A name on two lines at its token is better than one line further along.
    const zones = [besideBand(layout, angleOf(token), [8, 4], [0]), ...alongBand(layout, angleOf(token))];
    return { part: 'token', fontPx, forms, zones };
  });

  const ends = ring.tokenRange?.toReversed().join(' | ');
  const forms = [[{ text: ends ?? 'hash wraps around', isProse: true, fill: 'var(--ink-2)' }]];
  const zones = [around(pointAtAngle(layout.centre, layout.inner - 18 * scale, ends === undefined ? 0.16 : 0))];
  return isAtTokens && scene.shows.wrap && tokensToLabel(frame).length > 0
    ? [...labels, { part: 'wrap', fontPx, forms, zones }]
    : labels;
}

export const rangesToLabel = ({ frame, scene, setting }: Pick<LabelContext, 'frame' | 'scene' | 'setting'>) =>
  setting === 'laboratory' && hasNodeColours(frame.mode) && !frame.join ? changedRanges(frame, scene.joined) : [];

/** The largest ranges that move name their owners. */
function rangeLabels(context: LabelContext): Label[] {
  const { frame } = context;
  const fontPx = ringFontPx(frame);
  return rangesToLabel(context).map(
    ({ angle, text }): Label => ({ part: 'range', fontPx, forms: [[{ text }]], zones: alongBand(frame.layout, angle) }),
  );
}

export const quorumLabel = (op: 'read' | 'write', { shows }: LabelContext['scene']): string =>
  shows.quorums ? `${op} quorum` : { read: 'read', write: 'written' }[op];

const quorumLabels = ({ frame, network, scene }: LabelContext): Label[] =>
  scene.quorums.map(({ op, nodes }) => {
    const spots = nodes.flatMap((node) => network.points.get(node) ?? []);
    const text = quorumLabel(op, scene);
    return {
      part: 'quorum-name',
      fontPx: ringFontPx(frame),
      forms: [[{ text, fill: QUORUM_COLOURS[op], isProse: true }]],
      zones: [around({ x: mean(spots, (at) => at.x) ?? 0, y: mean(spots, (at) => at.y) ?? 0 })],
    };
  });
